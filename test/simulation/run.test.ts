import { describe, expect, test } from "vitest";
import { run } from "../running.ts";
import { millisecond, record, type ScenarioParts, scenario, second } from "./support.ts";

const background = ["{ use: cockroach-2.1 }"];
const nodeKeys = (count: number) => Array.from({ length: count }, (_, i) => `node:${i + 1}`);
/** When every one of the nodes has every node's descriptor. */
const fullAt = (recorder: ReturnType<typeof record>, nodes: number, after = 0) =>
  Math.max(
    ...nodeKeys(nodes).flatMap((key) => Array.from({ length: nodes }, (_, i) => recorder.storedAt(i + 1, key, after))),
  );
describe("two and three nodes", () => {
  const keys = ['{ key: "local", from: 1, size: 8 B }', '{ key: "remote", from: 2, size: 8 B }'];
  // Node 1 knows nobody, node 2 knows node 1.
  const two: ScenarioParts = { nodes: 2, join: "line", workload: keys };

  test("D.3 27: two nodes exchange infos over one stream, and notice when the other stops", () => {
    const recorder = record({ ...two, faults: ["{ crash: 1, at: 0.5 s }"] });
    expect(recorder.storedAt(1, "remote")).toBeLessThan(20 * millisecond);
    expect(recorder.storedAt(2, "local")).toBeLessThan(20 * millisecond);
    const [end] = recorder.events("hung-up").filter(({ node, time }) => node === 2 && time > 0.5 * second);
    expect(end!.event.peerId).toBe(1);
    expect(end!.time).toBeLessThan(502 * millisecond);
  });

  test("D.3 30: a node that dials itself closes the connection, and dials a learned address 1.0 s after its start", () => {
    const recorder = record({ nodes: 2, workload: background });
    const [first, next] = recorder.events("dialled").filter(({ node }) => node === 1);
    expect(first).toMatchObject({ time: 0, event: { address: "node00001:26257" } });
    expect(recorder.events("hung-up").find(({ node }) => node === 1)!.event.reason).toBe("loopback");
    expect(recorder.events("accepted").some(({ node, event }) => node === event.peerId)).toBe(false);
    expect(next!.event.address).toBe("node00002:26257");
    expect(Math.abs(next!.time - second)).toBeLessThan(millisecond);
  });

  test("D.3 31: of mutual connections, the one from the lower id to the higher is kept", () => {
    const recorder = record({ nodes: 2, workload: background });
    expect(recorder.edges(0.9 * second)).toEqual(["2->1"]);
    expect(recorder.edges()).toEqual(["1->2"]);
    expect(recorder.events("hung-up").filter(({ node }) => node === 2)).toMatchObject([
      { event: { reason: "redundant", peerId: 1 } },
    ]);
  });

  test("D.3 32: a second client from one node to another is closed as a duplicate", () => {
    // Without a sentinel all dial on, also whom a forward has led them to already (T3).
    const recorder = record({ nodes: 6, duration: "5 s" });
    const duplicates = recorder.events("duplicate");
    expect(duplicates.length).toBeGreaterThan(0);
    const reasons = recorder.events("hung-up").filter(({ event }) => event.reason.startsWith("duplicate connection"));
    expect(reasons.length).toBeGreaterThan(0);
    for (const { time, node, event } of duplicates) expect(recorder.edges(time)).toContain(`${event.peerId}->${node}`);
  });

  test("D.3 33: three nodes that all have node 1 in their join list", () => {
    const recorder = record({ nodes: 3, workload: background, duration: "0.9 s" });
    expect(recorder.edges()).toEqual(["2->1", "3->1"]);
  });
});

test.each([10, 24])(
  "D.3 43, D.3 44: %i nodes that know node 1 all learn about each other, and refusals stop",
  { tags: "slow" },
  (nodes) => {
    const recorder = record({ nodes, workload: background, duration: "60 s" });
    expect(fullAt(recorder, nodes)).toBeLessThan(0.5 * second);
    const refusals = recorder.events("refused");
    expect(refusals.length).toBeGreaterThanOrEqual(nodes - 4);
    expect(refusals.length).toBeLessThan(6 * nodes);
    expect(refusals.filter(({ time }) => time > 30 * second)).toEqual([]);
  },
);

describe("faults", () => {
  const withFault = (nodes: number, duration: string, fault: string) =>
    record({ nodes, workload: background, duration, faults: [fault] });

  test("a crashed node returns without memory, and knows all nodes again within seconds", () => {
    const recorder = withFault(5, "30 s", "{ crash: 3, at: 10 s, restart: 5 s }");
    expect(recorder.faults.map(({ time, active }) => [time / second, active])).toEqual([
      [10, true],
      [15, false],
    ]);
    expect(recorder.infos.some(({ time, node }) => node === 3 && time > 10 * second && time < 15 * second)).toBe(false);
    expect(recorder.sent.some(({ time, node }) => node === 3 && time > 10 * second && time < 15 * second)).toBe(false);
    for (const key of nodeKeys(5)) expect(recorder.storedAt(3, key, 15 * second)).toBeLessThan(17 * second);
    for (const node of [1, 2, 4, 5]) expect(recorder.storedAt(node, "node:3", 15 * second)).toBeLessThan(17 * second);
  });

  test("D.3 39: a node whose peers all crash dials them immediately and repeatedly until one returns", () => {
    const recorder = withFault(3, "40 s", "{ crash: [1, 2], at: 10 s, restart: 5 s }");
    for (const node of [1, 2]) expect(recorder.storedAt(node, "node:3", 15 * second)).toBeLessThan(18 * second);
  });

  test("B.14: a partition is noticed after 6 to 9 s, and the sides reconnect when it heals", { tags: "slow" }, () => {
    const recorder = withFault(6, "60 s", "{ partition: [[1, 2, 3], [4, 5, 6]], at: 10.5 s, for: 20 s }");
    const ends = recorder.events("hung-up").filter(({ event }) => event.reason === "keepalive timed out");
    expect(ends.length).toBeGreaterThan(0);
    const first = Math.min(...ends.map(({ time }) => time));
    expect(first).toBeGreaterThan(16.5 * second);
    expect(first).toBeLessThan(19.6 * second);
    const key = (node: number) => `gossip-clients:${node}`;
    const crossed = recorder.infos.filter(
      ({ time, node, info }) => time > 10.6 * second && time < 30.5 * second && info.nodeId <= 3 !== node <= 3,
    );
    // What had crossed before the cut may go round on the other side for a moment, but nothing made after it is there.
    expect(crossed.filter(({ info }) => info.value.time > 10.5 * second)).toEqual([]);
    for (let node = 1; node <= 6; node++) {
      const other = node <= 3 ? 5 : 2;
      expect(recorder.storedAt(node, key(other), 30.5 * second)).toBeLessThan(40 * second);
    }
  });

  test("B.14: a partition shorter than the keepalive timeout breaks no connection, and all messages arrive", () => {
    const faults = ["{ partition: [[1], [2]], at: 10.5 s, for: 1 s }"];
    const workload = [...background, '{ key: "said", from: 1, at: 11 s, size: 8 B }'];
    const recorder = record({ nodes: 2, workload, duration: "15 s", faults });
    expect(recorder.events("hung-up").filter(({ time }) => time > 5 * second)).toEqual([]);
    expect(recorder.storedAt(2, "said")).toBeGreaterThan(11.5 * second);
    expect(recorder.storedAt(2, "said")).toBeLessThan(12.5 * second);
    expect(recorder.wire.retransmitted).toBeGreaterThan(0);
  });
});

describe("determinism", () => {
  const parts: ScenarioParts = {
    nodes: 9,
    within: "500 ms",
    workload: background,
    duration: "15 s",
    network: "jitter: { kind: lognormal, sigma: 0.2 }",
    faults: ["{ crash: { random: 2 }, at: 5 s, restart: 2 s }"],
  };

  test("probes and progress reports do not change the number of events", { tags: "slow" }, () => {
    const without = run(scenario(parts), { seed: 1, probes: [] });
    const seen: number[] = [];
    const with_ = run(scenario(parts), {
      seed: 1,
      probes: [{ stored: () => {} }],
      onProgress: (_, share) => seen.push(share),
    });
    expect(with_).toEqual(without);
    expect(record(parts, { onProgress: () => {} }).fingerprint()).toBe(record(parts, { probes: [{}] }).fingerprint());
    expect(seen.every((share) => share >= 0 && share <= 1)).toBe(true);
  });
});

describe("the end of a run", () => {
  test("is after its duration", () => {
    expect(run(scenario({ duration: "1.5 s" }), { seed: 1, probes: [] }).endTime).toBe(1.5 * second);
  });

  test("or when membership has been complete for the settle time and all faults have ended", () => {
    const parts = { nodes: 4, duration: "60 s", workload: background, stop: "{ when: membership, settle: 2 s }" };
    const plain = record(parts);
    expect(plain.endTime).toBe(fullAt(plain, 4) + 2 * second);
    const faulty = record({ ...parts, faults: ["{ crash: 2, at: 10 s, restart: 1 s }"] });
    const again = Math.max(...nodeKeys(4).map((key) => faulty.storedAt(2, key, 11 * second)));
    expect(faulty.endTime).toBe(again + 2 * second);
  });
});
