import { describe, expect, test } from "vitest";
import type { LinkFacts } from "../../../src/gossip/policy/link-policy.ts";
import type { KnownNode, NodeFacts } from "../../../src/gossip/policy/policy.ts";
import { RegionalOverlay } from "../../../src/gossip/policy/regional/overlay.ts";
import { regionalPolicy } from "../../../src/gossip/policy/regional/regional.ts";
import { parseLocality } from "../../../src/gossip/wire/locality.ts";
import { current, ms } from "./support.ts";

/** Ids from 1, by their localities. */
const nodesAt = (localities: readonly string[]): KnownNode[] =>
  localities.map((text, index) => ({
    nodeId: index + 1,
    address: `n${index + 1}`,
    locality: parseLocality(text)!,
    policy: `regional-${1200 * ms}`,
  }));

const regions = (...sizes: number[]) => nodesAt(sizes.flatMap((size, index) => Array(size).fill(`region=${index}`)));
const ids = (nodes: Iterable<KnownNode>) => [...nodes].map(({ nodeId }) => nodeId);
const overlayOf = (nodes: KnownNode[], id: number) => new RegionalOverlay(nodes, nodes[id - 1]!, 4);

describe("the overlay", () => {
  test.each([
    [
      ["cloud=a,region=x,zone=1", "cloud=a,region=x,zone=2", "cloud=a,region=y", "cloud=b,region=x"],
      [[3], [4]],
    ],
    [
      ["dc=x,rack=1", "dc=x,rack=2", "dc=y", "", ""],
      [[3], [4, 5]],
    ],
    [Array.from({ length: 25 }, (_, index) => `region=${index}`), []],
  ])("R1: localities make regions (%#)", (localities, abroad) => {
    expect(overlayOf(nodesAt(localities), 1).abroad.map(ids)).toEqual(abroad);
  });

  test("R2: a root has fewer children where there are other regions", () => {
    const parents = (nodes: KnownNode[]) =>
      [2, 3, 4, 5, 6, 7, 8, 12].map((id) => ids(overlayOf(nodes, id).uplinks())[0]);
    expect(parents(regions(12))).toEqual([1, 1, 1, 1, 2, 2, 2, 3]);
    expect(parents(regions(12, 1))).toEqual([1, 1, 2, 2, 2, 2, 3, 4]);
  });

  test("R3: elder siblings stand in for a parent, then its parent, and at last any lower id", () => {
    expect(ids(overlayOf(regions(12), 12).uplinks())).toEqual([3, 10, 11, 1, 2, 4, 5, 6, 7, 8, 9]);
  });
});

/** The policy of one node, with facts that the test sets. Times are milliseconds. */
function member(nodes: KnownNode[], id: number) {
  const state = { now: 0, version: 1, hasSentinel: true, links: [] as LinkFacts[], admitted: [] as number[] };
  const facts = {
    options: current,
    nodeId: () => id,
    elapsed: () => state.now * ms,
    uniform: () => 0,
    nodes: () => nodes,
    nodeOf: (nodeId: number) => nodes[nodeId - 1] ?? null,
    nodesVersion: () => state.version,
    links: () => state.links,
    hasSentinel: () => state.hasSentinel,
    outgoingCount: () => 0,
    isDialled: () => false,
    admitted: () => state.admitted.map((peerId) => ({ peerId, address: `n${peerId}` })),
    hasIncomingSpace: () => state.admitted.length < 64,
  };
  const policy = regionalPolicy({ linkTimeout: 1200 * ms, rootDelay: 40 * ms })(facts as unknown as NodeFacts);
  const silent = new Set<number>();
  const self = {
    state,
    policy,
    silent,
    /** Reviews after this time. */
    peersAfter(time: number) {
      state.now += time;
      for (const link of state.links) if (!silent.has(link.peerId)) Object.assign(link, { heardAt: state.now * ms });
      return policy.peers().join(" ");
    },
    link(peerId: number, own: Partial<LinkFacts> = {}) {
      const now = state.now * ms;
      const times = { since: now, heardAt: now, sentAt: now, deltaSentAt: now };
      const link = { peerId, address: `n${peerId}`, isOutgoing: true, isShared: true, ...times, ...own };
      state.links.push(link);
      return link;
    },
    /** How long an info from that peer waits on the link. */
    waits(link: LinkFacts, from: number, on = policy.link!(link)) {
      return on.dueAt({ key: "", origin: from, from, since: state.now * ms }) / ms - state.now;
    },
  };
  self.peersAfter(0);
  self.peersAfter(400);
  return self;
}

describe("choosing peers", () => {
  test("R1: a node plans when descriptors have stopped coming, or have not for a while", () => {
    const nodes = regions(1, 1).slice(0, 1);
    const node = member(nodes, 1);
    nodes.push(regions(1, 1)[1]!, { ...regions(1, 1, 1)[2]!, policy: null });
    const busy = Array.from({ length: 9 }, () => {
      node.state.version++;
      return node.peersAfter(300);
    });
    expect(busy).toEqual([...Array(8).fill(""), "n2"]);
  });

  test("R3: a silent parent is bypassed, kept, and taken again when it speaks", () => {
    const node = member(regions(12), 7);
    const parent = node.link(2);
    node.silent.add(2);
    expect([1199, 1, 299, 1].map(node.peersAfter)).toEqual(["", "n6", "n6", "n6 n1"]);
    const standIn = node.link(6);
    node.peersAfter(5000);
    expect([node.policy.keeps!(parent), node.policy.keeps!(standIn)]).toEqual([true, true]);
    node.silent.clear();
    const kept = [0, 3599, 1].map((time) => node.peersAfter(time) + node.policy.keeps!(standIn));
    expect(kept).toEqual(["true", "true", "false"]);
  });

  test("R3: a parent that refuses is tried again after a pause; one that does not share the policy is never silent", () => {
    const node = member(regions(12), 7);
    node.policy.hungUp!("n2", "culled");
    expect(node.peersAfter(0)).toBe("n2");
    node.policy.hungUp!("n2", "connection refused");
    expect([node.peersAfter(149), node.peersAfter(1)]).toEqual(["n6", "n2 n6"]);
    node.link(2, { isShared: false });
    node.silent.add(2);
    expect(node.peersAfter(5000)).toBe("");
  });

  test("R3: a node with nobody above it stands in for the root", () => {
    const node = member(regions(2, 2, 1), 2);
    expect([2399, 1, 300].map(node.peersAfter)).toEqual(["n1", "n1 n3 n5", "n1 n3 n4 n5"]);
  });

  test("R3: without other regions, a stand-in links to each branch that has not come to it", () => {
    expect(overlayOf(regions(15), 6).otherBranches().map(ids)).toEqual([
      [10, 11, 12, 13],
      [14, 15],
    ]);
    const node = member(regions(12), 2);
    node.link(4);
    expect([2400, 599, 1, 300].map(node.peersAfter)).toEqual(["n1", "n1", "n1 n3 n5", "n1 n3 n10 n5"]);
    const bridge = node.link(10);
    for (const time of [0, 60_000])
      expect([node.peersAfter(time), node.policy.keeps!(bridge)]).toEqual(["n1 n5", true]);
  });

  test("R3: a root that no other region reaches dials past the children that stay away", () => {
    const [alone, inMesh] = [member(regions(12), 1), member(regions(12, 1), 1)];
    alone.link(2);
    inMesh.link(13);
    expect([alone.peersAfter(2399), alone.peersAfter(1)]).toEqual(["", "n10"]);
    expect([inMesh.peersAfter(0), inMesh.peersAfter(5000)]).toEqual(["", ""]);
  });

  test("R3: congestion does not make a node dial everybody", () => {
    const dialling = member(regions(12), 12);
    expect(Array.from({ length: 12 }, () => dialling.peersAfter(2400)).at(-1)).toBe("n3 n10 n11 n1 n2 n4 n5 n6");
    const linked = member(regions(12), 12);
    for (const id of [3, 10]) linked.silent.add(linked.link(id).peerId);
    expect(linked.peersAfter(1200)).toBe("");
  });

  test("R6: a stalled node looks in other regions, over two spare links at a time", () => {
    const { policy, state, link, peersAfter } = member(regions(3, 3), 2);
    link(1);
    peersAfter(0);
    expect(policy.bootstraps()).toBe(false);
    state.hasSentinel = false;
    const spare = link(4);
    const addresses = ["n1", "n3", "n4", "n5", "unknown"];
    expect(addresses.filter((address) => policy.bootstrapsAt!(address))).toEqual(["n5", "unknown"]);
    expect([policy.bootstraps(), link(5) && policy.bootstraps()]).toEqual([true, false]);
    expect([0, 5999, 1].map((time) => peersAfter(time) + policy.keeps!(spare))).toEqual(["true", "true", "false"]);
    state.hasSentinel = true;
    expect([3599, 1].map((time) => peersAfter(time) + policy.keeps!(spare))).toEqual(["true", "false"]);
  });

  test("R6: nodes of other policies keep their links, within the shipped limits", () => {
    const { policy, state, link, peersAfter } = member(regions(3), 1);
    const links = [link(21), link(22)];
    expect([0, 60_000].map((time) => peersAfter(time) + policy.keeps!(links[0]!))).toEqual(["true", "true"]);
    expect([policy.cull(), link(23) && policy.cull()]).toEqual([null, 23]);
    const answer = (peerId: number) => policy.admit({ peerId, address: "" });
    state.admitted = [2, 31, 32];
    expect(answer(33)).toBe("accept");
    state.admitted.push(33);
    expect([answer(34), answer(3)]).toEqual([{ forwardTo: { peerId: 2, address: "n2" } }, "accept"]);
  });
});

describe("sending", () => {
  test("R4: infos wait at the root, and below it only for the root's next batch", () => {
    const [root, inner, alone] = [member(regions(9, 1), 1), member(regions(9, 1), 2), member(regions(9), 1)];
    const [up, down] = [inner.link(1), inner.link(4)];
    inner.peersAfter(0);
    expect([root.waits(root.link(2), 10), alone.waits(alone.link(2), 0)]).toEqual([40, 24]);
    expect([inner.waits(down, 1), inner.waits(down, 5), inner.waits(up, 5)]).toEqual([0, 50, 5]);
    expect(root.waits(root.link(99), 0)).toBe(0);
  });

  test("R5: a root relays between regions only after the direct way has failed, and longer each time", () => {
    const root = member(regions(2, 1, 1), 1);
    const [to] = [root.link(3), root.link(4)];
    const policy = root.policy.link!(to!);
    const isLazy = (after: number, from = 4) => root.peersAfter(after) === "" && root.waits(to!, from, policy) === 1200;
    const repair = (age: number) =>
      policy.overdue!({ key: "", origin: 4, from: 4, since: (root.state.now - age) * ms });
    expect([isLazy(1199), isLazy(1), isLazy(0, 2)]).toEqual([false, true, false]);
    repair(1199);
    expect(isLazy(0)).toBe(true);
    repair(1200);
    expect([isLazy(7199), isLazy(1)]).toEqual([false, true]);
    repair(1200);
    expect([isLazy(14_399), isLazy(1)]).toEqual([false, true]);
  });

  test("R3, R5: heartbeats go down the tree, and stamps only between regions", () => {
    const node = member(regions(9, 1), 2);
    const policies = [1, 4, 10].map((id) => node.policy.link!(node.link(id)));
    const beats = () => policies.map((policy) => policy.heartbeatAt!() / ms - node.state.now);
    expect(beats()).toEqual([Number.POSITIVE_INFINITY, 600, 400]);
    node.peersAfter(200);
    expect(policies.map((policy) => policy.stamps!())).toEqual(["none", "none", "unimplied"]);
    expect(policies[2]!.stamps!()).toBe("none");
    expect(beats()[2]).toBe(400);
  });
});
