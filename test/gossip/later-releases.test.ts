import { describe, expect, test } from "vitest";
import { backgrounds, changeRelease, releases } from "../../src/gossip/releases/versions.ts";
import { encodeStoreDescriptor } from "../../src/gossip/wire/descriptors.ts";
import { Random } from "../../src/kernel/random.ts";
import { framedSnappyLength } from "../../src/node/compression/framed-length.ts";
import { changesUntilPublished } from "../../src/scenario/cockroach/store-changes.ts";
import { connectedNode, deltas, dials, forwardFrom, hangUp, reasons, responseFrom, zero } from "./conversation.ts";
import { addressOf, descriptor, info, second, TestNode } from "./support.ts";

const options = releases["cockroach-25.4"];

/** A node that has dialled node 2 by a call, so that no loop dials again. */
function caller(nodeId = 1) {
  const node = new TestNode({ nodeId, options });
  const dial = () => {
    node.gossip.connect(addressOf(2));
    node.environment.settle();
  };
  dial();
  return { node, dial };
}

describe("L1: the breaker of the RPC layer", () => {
  test("fails the dial that starts a probe, however late, and lets the next one through", () => {
    const { node, dial } = caller();
    hangUp(node, node.lastDialled, "connection refused");
    node.environment.advance(600 * second);
    expect(dials(node)).toHaveLength(1);
    dial();
    dial();
    expect(reasons(node)).toEqual(["connection refused", "breaker open", "breaker open"]);
    expect(dials(node)).toHaveLength(2);
    const probe = node.lastDialled;
    probe.handler.opened();
    expect(probe.sent).toEqual([]);
    dial();
    node.lastDialled.handler.opened();
    expect(node.lastDialled.sent).toHaveLength(1);
  });

  test("stays open after a probe that fails", () => {
    const { node, dial } = caller();
    for (let round = 0; round < 2; round++) {
      hangUp(node, node.lastDialled, "connection refused");
      dial();
    }
    expect(reasons(node)).toEqual(["connection refused", "breaker open", "breaker open"]);
    expect(dials(node)).toHaveLength(3);
  });

  test.each([
    ["keepalive timed out", 1, true],
    ["duplicate connection from node at host1:26257", 1, false],
    ["connection refused", 0, false],
  ])("after %s at node %i, it is open: %s", (reason, nodeId, isOpen) => {
    const { node, dial } = caller(nodeId);
    node.lastDialled.handler.opened();
    hangUp(node, node.lastDialled, reason);
    dial();
    expect(reasons(node).includes("breaker open")).toBe(isOpen);
  });
});

test("L6: a client that waits for its batch sends it before it notices a refusal, and reads nothing more", () => {
  const { node, stream } = connectedNode({ options });
  node.environment.advance(options.batchDelay);
  node.gossip.addInfo("news", zero, 0);
  node.environment.advance(options.batchDelay / 2);
  stream.handler.received(forwardFrom(2, 3));
  stream.handler.received(responseFrom(2, [info({ key: "late", nodeId: 2 })]));
  node.environment.settle();
  expect(reasons(node)).toEqual([]);
  node.environment.advance(options.batchDelay / 2);
  expect(deltas(stream).at(-1)).toEqual(["news"]);
  expect(reasons(node)).toEqual(["forwarded to node 3"]);
  expect(dials(node)).toEqual([addressOf(2), addressOf(3)]);
  expect(node.gossip.getInfo("late")).toBeUndefined();
});

test("T2: from 21.2 on, a join address that does not resolve costs a bootstrap interval", () => {
  const firstDials = (release: keyof typeof releases) => {
    const node = new TestNode({ options: releases[release] });
    node.environment.unresolvable.add("gone:1");
    node.gossip.start(["gone:1", addressOf(2)]);
    return dials(node);
  };
  expect(firstDials("cockroach-19.2")).toEqual([addressOf(2)]);
  expect(firstDials("cockroach-21.2")).toEqual(["gone:1"]);
});

test("F: a rollback loses the options that only the later release has", () => {
  const [from, to] = [releases["cockroach-25.4"], releases["cockroach-2.1"]];
  expect(changeRelease({ ...from, maxHops: 2 }, from, to)).toEqual({ ...to, maxHops: 2 });
});

describe("B.12: changes until a store publishes early", () => {
  const mean = (release: keyof typeof backgrounds, rangesPerStore: number) => {
    const random = new Random("test");
    const given = { ...backgrounds[release], rangesPerStore };
    return Array.from({ length: 400 }, () => changesUntilPublished(given, random)).reduce((a, b) => a + b) / 400;
  };

  test("up to 22.2, ranges and leases are counted separately", () => {
    // 3 of ranges or 100 of leases, and every other change is one of ranges.
    expect(mean("cockroach-2.1", 30_000) / 6).toBeCloseTo(1, 1);
  });

  test.each([
    [300, 10],
    [3_000_000, 100_000],
  ])("from 23.1 on they cancel: with %i ranges the leases walk about %i away", (ranges, distance) => {
    const ratio = mean("cockroach-24.1", ranges) / (2 * distance * distance);
    expect(ratio).toBeGreaterThan(0.85);
    expect(ratio).toBeLessThan(1.15);
  });
});

test("A.1: a store descriptor hardly compresses alone, and much better beside those of other stores", () => {
  const ratio = (count: number) => {
    const stores = Array.from({ length: count }, (_, index) => {
      const node = descriptor(index + 1, addressOf(index + 1));
      return encodeStoreDescriptor({ storeId: index + 1, node, fields: "22.1", size: 700, changes: 7 * index });
    });
    return framedSnappyLength(Buffer.concat(stores)) / (700 * count);
  };
  expect(ratio(1)).toBeGreaterThan(0.7);
  expect(ratio(20)).toBeGreaterThan(0.15);
  expect(ratio(20)).toBeLessThan(0.35);
});

test("after a change of release, options are those of the new one, but for those that were set to something else", () => {
  const [from, to] = [releases["cockroach-23.1"], releases["cockroach-25.4"]];
  expect(changeRelease(from, from, to)).toEqual(to);
  const own = { cullInterval: 5, batchDelay: 7 };
  expect(changeRelease({ ...from, ...own }, from, to)).toEqual({ ...to, ...own });
  // What is not an option of releases stays.
  expect(changeRelease({ ...from, mine: 1 } as typeof from, from, to)).toEqual({ ...to, mine: 1 });
});

test("an option that only the old release has goes with it, and the others keep their order", () => {
  const options = { b: 1, mine: 1, old: 1, a: 1 };
  const changed = changeRelease<object>(options, { a: 1, b: 1, old: 1 }, { a: 2, b: 2, new: 2 });
  expect(Object.entries(changed).join(" ")).toBe("b,2 mine,1 a,2 new,2");
});
