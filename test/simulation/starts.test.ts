import { expect, test } from "vitest";
import { membershipShare } from "../../src/measure/metrics/metric-values.ts";
import { measured } from "../measure/support.ts";
import { run } from "../running.ts";
import { parse } from "../scenario/support.ts";
import { record, second } from "./support.ts";

const cluster = (text: string, more = "") =>
  parse(`name: x\nduration: 30 s\ncluster: ${text}\nnetwork: { sites: { latency: 0.5 ms } }\n${more}`);

/** When membership was complete, in seconds. */
const complete = (text: string, more = "") => {
  const { time } = measured(cluster(text, more)).measurements.membership;
  return time === null ? null : time / second;
};

test("a new cluster is complete one to two seconds after a late first node", () => {
  const late = "{ groups: [{ name: first, nodes: 1, startDelay: 12 s }, { name: rest, nodes: 4 }] }";
  expect(complete(late)).toBeGreaterThan(12);
  expect(complete(late)).toBeLessThan(14.2);
});

test("a joining node publishes nothing before it has an id, which takes a round trip to the first range", () => {
  const starts = (ids: string) => {
    const { recorded } = measured(cluster(`{ nodes: 2, start: { within: 0 s, listen: early, ids: ${ids} } }`));
    const own = recorded.stored.filter(({ node, info }) => node === 2 && info.hops === 0);
    const connected = recorded.stored.find(({ node, info }) => node === 2 && info.key === "cluster-id")!.time;
    return own[0]!.time - connected;
  };
  // A node may be busy with a message when its id comes.
  expect(Math.abs(starts("20 ms") - starts("0 ms") - 20e6)).toBeLessThan(0.2e6);
  expect(Math.abs(starts("round-trip") - starts("0 ms") - 1e6)).toBeLessThan(0.2e6);
});

test("restarting nodes know each other's addresses, whatever their join list", () => {
  const lists = "join: { lists: { 1: [2], 2: [1], 3: [1], 4: [3], 5: [4] } }";
  const late = "groups: [{ name: first, nodes: 1, startDelay: 12 s }, { name: rest, nodes: 4 }]";
  // Without node 1 the others cannot be a new cluster, but they can go on being one.
  const share = (start: string) => {
    const { recorded } = measured(cluster(`{ ${late}, ${lists}, start: { ${start} } }`));
    return recorded.stored.some(({ time, node, info }) => node === 5 && info.key === "node:2" && time < 11 * second);
  };
  expect([share("as: new"), share("as: restart")]).toEqual([false, true]);
});

test("nothing that was published before a restart of all nodes outlives it", () => {
  const { recorded } = measured(cluster("{ nodes: 3, start: { as: restart } }"));
  const publishedBy = (node: number, time: number) =>
    recorded.stored.some((own) => own.node === node && own.info.hops === 0 && own.time <= time);
  expect(recorded.stored.every(({ time, info }) => publishedBy(info.nodeId, time))).toBe(true);
});

test("a node ignores its own address in its join list, unless `dialSelf` is set", () => {
  const dialled = (start: string) =>
    record(cluster(`{ nodes: 1, start: { ${start} } }`))
      .events("dialled")
      .map(({ event }) => event.address);
  expect(dialled("within: 0 s")).toEqual([]);
  expect(dialled("within: 0 s, dialSelf: true")[0]).toBe("node00001:26257");
});

test("a start with several join addresses is no slower than one with a single address", { tags: "slow" }, () => {
  const start = "start: { within: 1 ms, order: ids, listen: early }";
  const one = complete(`{ nodes: 5, join: { nodes: [1] }, ${start} }`);
  expect(one).toBeLessThan(0.02);
  // Nodes that have no id either send a joining one on to its next address.
  for (const list of ["[1, 2, 3]", "[3, 2, 1]", "[5, 4, 3, 2, 1]"])
    expect(complete(`{ nodes: 5, join: { nodes: ${list} }, ${start} }`)).toBeLessThan(0.03);
});

test("a cluster that starts with other addresses than that of its first node comes together", { tags: "slow" }, () => {
  const lists = "{ lists: { 1: [2, 3], 2: [1], 4: [1], 5: [2] } }";
  for (const join of ["{ nodes: [2, 3] }", "{ nodes: [5, 4] }", "{ random: 1 }", "ring", "line", lists])
    expect(complete(`{ nodes: 5, join: ${join} }`)).toBeLessThan(4);
});

test("a node that was never up does not count", () => {
  const { measurements } = measured(
    cluster("{ nodes: 3 }", "stop: { when: membership, settle: 1 s }\nfaults: [{ at: 0 s, crash: 3 }]\n"),
  );
  expect(measurements.membership.time).toBeLessThan(2 * second);
  expect(measurements.endTime).toBeLessThan(4 * second);
  expect(measurements.membership.down).toBe(1);
  expect(measurements.connections.overlay.diameter).toBe(1);
});

test("the share known at the end covers live nodes", () => {
  const { measurements } = measured(cluster("{ nodes: 4 }", "faults: [{ at: 10 s, crash: 1 }]\n"));
  expect(membershipShare(measurements)).toBe(1);
  expect(measurements.membership.down).toBe(1);
});

test("a start or a restart is no resumption", () => {
  const resumed = [];
  const faults = "faults: [{ crash: 2, at: 5 s, restart: 1 s }, { pause: 2, at: 10 s, for: 1 s }]";
  run(cluster("{ nodes: 2 }", faults), { seed: 1, probes: [{ resumed: (time, node) => resumed.push([time, node]) }] });
  expect(resumed).toEqual([[11 * second, 2]]);
});

test("a new node waits for its id while the first range has no majority", () => {
  const late = "{ groups: [{ name: old, nodes: 3 }, { name: new, nodes: 1, startDelay: 12 s }] }";
  const more = "workload: [{ use: cockroach-25.4 }]\nfaults: [{ partition: [[1, 4], [2], [3]], at: 8 s, for: 12 s }]";
  const { stored } = measured(cluster(late, more)).recorded;
  const ofNew = stored.filter(({ node }) => node === 4);
  expect(ofNew[0].time).toBeLessThan(15 * second);
  expect(ofNew.find(({ info }) => info.hops === 0).time).toBeGreaterThanOrEqual(20 * second);
});
