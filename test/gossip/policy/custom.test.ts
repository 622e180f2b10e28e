import { expect, test } from "vitest";
import { checkedPolicy, customPolicy } from "../../../src/gossip/policy/custom.ts";
import { CustomFacts } from "../../../src/gossip/policy/custom-facts.ts";
import type { LinkFacts, WaitingInfo } from "../../../src/gossip/policy/link-policy.ts";
import type { NodeFacts, Policy } from "../../../src/gossip/policy/policy.ts";
import { parseLocality } from "../../../src/gossip/wire/locality.ts";
import { nodeInfo } from "../conversation.ts";
import { addressOf, second, TestNode } from "../support.ts";
import { clientOf, current, ms } from "./support.ts";

const admitted = { peerId: 2, address: "b" };
const info = { key: "k", origin: 1, from: 0, since: 7 };

/** The checked form of these members, and the messages of its failures. */
function guarded(own: unknown, otherFacts: object = {}) {
  const failures: string[] = [];
  const facts = {
    options: current,
    admitted: () => [admitted],
    hasIncomingSpace: () => true,
    elapsed: () => 0,
    nodeId: () => 1,
    addressOf: () => "own:1",
    isDialled: (address: string) => address === "dialled:1",
    ...otherFacts,
  } as unknown as NodeFacts;
  const given = { name: "own", start: () => own as Partial<Policy> };
  const policy = customPolicy(given, {}, (error) => failures.push((error as Error).message))(facts);
  return { policy, failures };
}

/** Whether the answer of a method passes unchanged. */
function accepts(method: string, answer: unknown): boolean {
  const isOfLink = ["dueAt", "goesAlong", "stamps", "heartbeatAt"].includes(method);
  const own = { [method]: () => answer };
  const { policy, failures } = guarded(isOfLink ? { link: () => ({ dueAt: () => 0, ...own }) } : own);
  const owner = isOfLink ? policy.link!({} as LinkFacts) : policy;
  try {
    return Reflect.get(owner, method)(info) === answer && failures.length === 0;
  } catch {
    // The shipped policy's answer needs more facts.
    return failures.length === 0;
  }
}

test.each([
  ["peers", [[], ["a:1"]], [null, [""], ["a:1", 1]]],
  ["bootstraps", [true, false], [1, undefined]],
  ["shortcut", [null, "a:1"], [undefined, 1]],
  ["cull", [null, 3], ["3", undefined]],
  ["admit", ["accept", "reject", { forwardTo: admitted }], [true, { forwardTo: { peerId: 9, address: "x" } }]],
  ["limits", [{ outgoing: 1, incoming: 1 }], [{ outgoing: 0, incoming: 1 }, { outgoing: 1, incoming: 0 }, null]],
  ["hungUp", [undefined, 1], [Promise.resolve()]],
  ["dueAt", [0, -1, Number.POSITIVE_INFINITY], [Number.NaN, "1 s", undefined]],
  ["stamps", ["changed", "unimplied", "none"], ["all"]],
])("P5: the answers of %s are checked", (method, right: unknown[], wrong: unknown[]) => {
  expect(right.filter((answer) => !accepts(method, answer))).toEqual([]);
  expect(wrong.filter((answer) => accepts(method, answer))).toEqual([]);
});

test("P5: what a policy leaves out, or fails at, is decided as shipped", () => {
  const broken = () => {
    throw new Error("broken");
  };
  const { policy, failures } = guarded({ admit: broken, link: () => ({ dueAt: broken }), longestWait: 0 });
  expect([policy.peers(), policy.admit(admitted)]).toEqual([[], "accept"]);
  expect(policy.link!({} as LinkFacts).dueAt(info)).toBe(7);
  expect([policy.name, policy.longestWait, policy.keeps]).toEqual(["own", 0, undefined]);
  expect(failures).toEqual(["broken", "broken"]);
  expect(guarded({}).policy.link).toBeUndefined();
});

test.each([
  [null, "start: expected an object with the policy's methods, found null"],
  [Promise.resolve({}), "start: expected an object with the policy's methods, found a promise"],
  [{ longestWait: -1 }, "longestWait: expected nanoseconds, 0 or more, found -1"],
  [{ reviewInterval: "1 s" }, 'reviewInterval: expected nanoseconds, 0 or more, found "1 s"'],
  [{ peers: [1, { a: 1, b: 2 }, 3, 4, 5] }, "peers: expected a function, found [1, { a, b }, 3, 4]"],
  [{ admits() {}, count: 0, cull: undefined }, "unknown method admits; expected peers, bootstraps, "],
])("P5: a start that returns %j is a mistake", (own, message) => {
  expect(guarded(own).failures).toEqual([expect.stringContaining(message)]);
});

test("P5: a method beside start is a mistake, and so is asking about a node that is being built", () => {
  const failuresOf = (given: object) => {
    const failures: string[] = [];
    const policy = customPolicy({ name: "own", start: () => ({}), ...given }, {}, (error) => failures.push(`${error}`));
    new TestNode({ options: current, policy });
    return failures[0];
  };
  expect(failuresOf({ admit: () => "reject" })).toMatch(/admit: belongs in the object that start returns/);
  expect(failuresOf({ start: (node: NodeFacts) => node.nodes() })).toMatch(/node\.nodes\(\) has no answer yet/);
  expect(failuresOf({ start: (node: NodeFacts) => ({ limits: () => node.links() }) })).toMatch(
    /node\.links\(\) has no/,
  );
  expect(failuresOf({ start: () => Promise.reject(new Error("unheard")) })).toMatch(/found a promise/);
  expect(failuresOf({ start: (node: NodeFacts) => ({ since: node.elapsed() + node.uniform() }) })).toBeUndefined();
});

test("P5: a shortcut is dialled only where there is no connection, and at most every 100 ms", () => {
  const toward = (address: string) => guarded({ shortcut: () => address }).policy;
  expect(["own:1", "dialled:1", "b"].map((address) => toward(address).shortcut())).toEqual([null, null, null]);
  let now = 0;
  const { policy } = guarded({ shortcut: () => "a:1" }, { elapsed: () => now, addressOf: () => null });
  const answers = [0, 99 * ms, 100 * ms].map((time) => {
    now = time;
    return policy.shortcut();
  });
  expect(answers).toEqual(["a:1", null, "a:1"]);
});

test("P5: without a shortcut of its own, a policy takes the shipped ones, which need no pause", () => {
  const distant = { mostHops: () => 9, mostDistant: () => ({ nodeId: 2, hops: 9 }), hasOutgoingSpace: () => true };
  const { policy } = guarded({}, { ...distant, addressOf });
  expect([policy.shortcut(), policy.shortcut()]).toEqual([addressOf(2), addressOf(2)]);
});

test("P5: a policy gets a copy of each tier of a locality", () => {
  const known = { nodeId: 2, address: "b", locality: [{ key: "region", value: "eu" }], policy: null };
  const { node } = new CustomFacts({ options: current, nodes: () => [known] } as unknown as NodeFacts);
  expect(node.nodes()).toEqual([known]);
  expect(node.nodes()[0]!.locality[0]).not.toBe(known.locality[0]);
});

test("P5: a policy cannot change what it is shown", () => {
  let facts!: NodeFacts;
  const seen = new Set<LinkFacts>();
  const infos: WaitingInfo[] = [];
  const start = (node: NodeFacts) => {
    facts = node;
    return { link: (link: LinkFacts) => seen.add(link) && { dueAt: (info: WaitingInfo) => infos.push(info) } };
  };
  const node = new TestNode({ options: current, policy: customPolicy({ name: "test", start }, {}, () => {}) });
  clientOf(node, 2).send({ delta: [nodeInfo(2)] });
  node.describe(1, addressOf(1));
  node.environment.settle();
  for (const list of [facts.links(), facts.admitted(), facts.nodeOf(2)!.locality]) (list as unknown[]).push(0);
  expect([facts.links(), facts.admitted(), facts.nodeOf(2)!.locality].map(({ length }) => length)).toEqual([1, 1, 0]);
  const [link] = facts.links();
  expect(seen.has(link!)).toBe(true);
  expect(() => Object.assign(link!, { isShared: false })).toThrow("link.isShared: a link is read-only");
  expect([facts.options, facts.admitted()[0], infos[0] ?? {}].map(Object.isFrozen)).toEqual([true, true, true]);
  expect(Object.isFrozen(current)).toBe(false);
});

test("P1: a policy has a plain name that is not taken", () => {
  const start = () => ({});
  for (const name of ["a", "my-regional", "regional-x", "v1.2"]) expect(checkedPolicy({ name, start }).name).toBe(name);
  for (const name of ["", "1a", "a b", "a".repeat(41)])
    expect(() => checkedPolicy({ name, start })).toThrow("name: expected up to 40");
  for (const name of ["shipped", "regional", "regional-700"])
    expect(() => checkedPolicy({ name, start })).toThrow("is reserved");
  for (const value of [null, { name: "a" }, { start }]) expect(() => checkedPolicy(value)).toThrow("expected a policy");
});

test("P1: a policy sees its links, and the nodes that are neither expired nor known to be dead, with their policies", () => {
  let facts!: NodeFacts;
  const start = (node: NodeFacts) => {
    facts = node;
    return {};
  };
  const policy = customPolicy({ name: "test", start }, {}, () => {});
  const node = new TestNode({ nodeId: 3, options: { ...current, descriptorTtl: second }, policy });
  node.describe(3, addressOf(3));
  node.gossip.avoid((id) => id >= 3);
  const peer = clientOf(node, 2);
  peer.send({ delta: [nodeInfo(2), nodeInfo(4)] });
  expect(facts.nodes()).toEqual([
    { nodeId: 2, address: addressOf(2), locality: [], policy: null },
    { nodeId: 3, address: addressOf(3), locality: [], policy: "test" },
  ]);
  expect([facts.nodeId(), facts.nodesVersion(), facts.nodeOf(9)]).toEqual([3, 3, null]);
  expect(facts.links()).toMatchObject([{ peerId: 2, address: addressOf(2), isOutgoing: false, isShared: true }]);
  expect([node.gossip.policyName, node.gossip.pacesLinks, node.gossip.longestWait]).toEqual(["test", false, 0]);
  peer.stream.handler.closed(null);
  node.environment.advance(2 * second);
  expect([facts.links(), facts.nodeOf(3)]).toEqual([[], null]);
});

test("D6: a locality is a list of tiers", () => {
  expect(parseLocality("region=eu,zone=a=1")).toEqual([
    { key: "region", value: "eu" },
    { key: "zone", value: "a=1" },
  ]);
  expect(["", "eu", "=eu", "region=", "a=b,"].map(parseLocality)).toEqual([[], null, null, null, null]);
});
