import { describe, expect, test } from "vitest";
import { formatSettings } from "../../src/report/run/summary/settings.ts";
import { byDegree } from "../../src/simulation/faults/faults.ts";
import { reportOf, scenarioOf } from "../measure/support.ts";
import { measuredRun } from "../running.ts";
import { millisecond, type Recorder, record, type ScenarioParts, scenario, second } from "./support.ts";

const hungUp = (log: Recorder, from: number) =>
  log
    .events("hung-up")
    .flatMap(({ time, node, event }) => (time >= from ? [{ time, node, reason: event.reason }] : []));

/** With it, connected nodes look for no others (Q1). */
const sentinel = "{ key: sentinel, from: 1, size: 16 B }";
const within = (from: number, to: number) => (event: { readonly time: number }) =>
  event.time >= from && event.time < to;
const ticking = (node: number) => `{ key: "tick:${node}", from: ${node}, every: 1 s, size: 8 B }`;

describe("partitions", () => {
  test("one-way: messages from one side are lost, and the other stalls for lack of acknowledgements", () => {
    const faults = ["{ at: 5 s, for: 3 s, partition: { from: 2, to: 1 } }"];
    const log = record({ nodes: 2, duration: "20 s", faults, workload: [sentinel, ticking(1), ticking(2)] });
    const during = within(5 * second, 8 * second);
    const heard = (node: number) => log.received.filter((event) => event.node === node && during(event)).length;
    expect(heard(1)).toBe(0);
    expect(heard(2)).toBe(1);
    expect(hungUp(log, 5 * second)).toEqual([]);
    expect(
      log.infos.filter(({ node, info }) => node === 1 && info.key === "tick:2").map(({ time }) => time),
    ).toContainEqual(expect.closeTo(9 * second, -8));
  });

  test("can be healed early by name, or all together", () => {
    const faults = [
      "{ at: 1 s, for: 8 s, partition: [[1], [2]], name: first }",
      "{ at: 2 s, partition: [[1], [3]] }",
      "{ at: 3 s, heal: first }",
      "{ at: 4 s, heal: all }",
    ];
    const first = { kind: "partition", sides: [[1], [2]] };
    const other = { kind: "partition", sides: [[1], [3]] };
    expect(record({ duration: "10 s", faults }).faults).toEqual([
      { time: second, effect: first, active: true },
      { time: 2 * second, effect: other, active: true },
      { time: 3 * second, effect: first, active: false },
      { time: 4 * second, effect: other, active: false },
    ]);
  });

  test("can be repeated before they end, and each one heals by itself", () => {
    const faults = ["{ at: 1 s, for: 3 s, partition: [[1], [2]], every: 2 s, times: 2 }"];
    const log = record({ nodes: 2, duration: "10 s", faults, workload: [ticking(1)] });
    const arrivals = log.received.filter(
      ({ node, time }) => node === 2 && within(second + 2 * millisecond, 6 * second)({ time }),
    );
    expect(arrivals).toEqual([]);
    expect(log.received.some(({ node, time }) => node === 2 && time > 6 * second)).toBe(true);
  });
});

describe("a pause", () => {
  const paused = (span: string) =>
    record({
      duration: "30 s",
      faults: [`{ at: 5.5 s, for: ${span}, pause: 2 }`],
      workload: [sentinel, ticking(1), ticking(2)],
    });

  test("that is short keeps connections: the node is silent, then processes what arrived and publishes each key once", () => {
    const log = paused("2 s");
    const during = within(5.5 * second + 1, 7.5 * second);
    expect(log.sent.filter(({ node }) => node === 2).filter(during)).toEqual([]);
    expect(log.received.filter(({ node }) => node === 2).filter(during)).toEqual([]);
    expect(hungUp(log, 5 * second)).toEqual([]);
    expect(log.downs).toEqual([]);
    const published = log.infos.filter(({ info }) => info.key === "tick:2" && info.peerId === 0).slice(5, 8);
    expect(published.map(({ time }) => Math.round(time / (second / 10)) / 10)).toEqual([5, 7.5, 8]);
    // All that node 1 said meanwhile.
    const ticks = log.infos.filter(({ node, info }) => node === 2 && info.key === "tick:1");
    expect(ticks.filter(within(7.5 * second, 7.6 * second)).length).toBe(2);
  });

  test("that is long closes connections, and the node keeps its memory", () => {
    const log = paused("12 s");
    const ends = log.connections.filter(({ event: { type } }) => type === "left" || type === "hung-up");
    const noticed = ends.filter(({ time, node }) => time > 5.5 * second && node !== 2);
    // Six to nine seconds after the last sign of life (B.14).
    expect(noticed[0]!.time).toBeGreaterThan(11.4 * second);
    expect(noticed[0]!.time).toBeLessThan(14.6 * second);
    expect(ends.filter(({ node }) => node === 2).filter(within(5.5 * second, 17.5 * second))).toEqual([]);
    expect(log.ups.filter(({ node }) => node === 2)).toHaveLength(1);
    const ticks = log.infos.filter(({ node, info, time }) => node === 1 && info.key === "tick:2" && time > 18 * second);
    expect(ticks.length).toBeGreaterThan(5);
  });
});

describe("crashes and stops", () => {
  test("a crashed node that keeps its memory notices its lost connections when it returns, and still has infos that no other node has", () => {
    const faults = ["{ at: 2 s, crash: 1, restart: 4 s, memory: kept }", "{ at: 2 s, crash: 2, restart: 1 s }"];
    const workload = ["{ key: old, from: 1, at: 1 s, size: 8 B }"];
    const log = record({ nodes: 2, duration: "20 s", faults, workload });
    expect(log.downs.map(({ node }) => node)).toEqual([2]);
    expect(log.sent.filter(({ node }) => node === 1).filter(within(2 * second + 1, 6 * second))).toEqual([]);
    const again = log.infos.filter(({ node, info, time }) => node === 2 && info.key === "old" && time > 2 * second);
    expect(again.length).toBe(1);
    expect(again[0]!.time).toBeGreaterThan(6 * second);
  });

  test("the same holds for a stopped node that keeps its memory", () => {
    const faults = ["{ at: 3 s, stop: 1, restart: 2 s, memory: kept }"];
    const log = record({ nodes: 2, join: "line", duration: "8 s", faults, workload: [sentinel] });
    const left = log.connections.filter(({ event: { type } }) => type === "left");
    expect(left[0]).toEqual({ time: 5 * second, node: 1, event: { type: "left", peerId: 2 } });
  });

  test("B.14, L6: a stop closes streams gracefully, and a crash resets them", () => {
    const reasons = (kind: string) => {
      const faults = [`{ at: 3 s, ${kind}: 1 }`];
      const log = record({ nodes: 2, join: "line", duration: "6 s", faults, workload: [sentinel] });
      expect(log.downs).toEqual([{ time: 3 * second, node: 1 }]);
      return hungUp(log, 3 * second)[0];
    };
    expect(reasons("stop")).toEqual({ time: 3 * second + millisecond, node: 2, reason: "closed by the server" });
    expect(reasons("crash")).toEqual({ time: 3 * second + millisecond, node: 2, reason: "connection reset" });
  });

  test("B.12: a node publishes that it is draining before it stops", () => {
    const faults = ["{ at: 3 s, stop: 2, drain: 1 s, restart: 1 s }"];
    const log = record({ duration: "8 s", faults, workload: ["{ use: cockroach-2.1 }"] });
    expect(log.downs).toEqual([{ time: 4 * second, node: 2 }]);
    expect(log.ups.at(-1)).toEqual({ time: 5 * second, node: 2 });
    const heard = log.infos.filter(({ node, info }) => node === 1 && info.key === "distsql-draining:2");
    expect(heard.filter(within(3 * second, 3.1 * second))).toHaveLength(1);
  });

  test("a killed process is noticed immediately, a machine without power by its silence", () => {
    const noticed = (fault: string) => {
      const faults = [`{ at: 10 s, ${fault}: 2, restart: 20 s }`];
      const log = record({ nodes: 2, duration: "40 s", faults, workload: [sentinel] });
      const ends = log.connections.filter(({ node, time, event }) => {
        return node === 1 && time >= 10 * second && (event.type === "left" || event.type === "hung-up");
      });
      expect(log.ups.at(-1)).toEqual({ time: 30 * second, node: 2 });
      return ends[0]!.time - 10 * second;
    };
    expect(noticed("crash")).toBeLessThan(5 * millisecond);
    expect(noticed("powerOff")).toBeGreaterThan(5.9 * second);
    expect(noticed("powerOff")).toBeLessThan(9.1 * second);
  });

  test("nodes can be restarted one after the other", () => {
    const faults = ["{ at: 2 s, stop: all, each: 3 s, restart: 1 s }"];
    const log = record({ duration: "20 s", faults });
    expect(log.downs).toEqual([1, 2, 3].map((node) => ({ time: (2 + 3 * (node - 1)) * second, node })));
    expect(log.ups.slice(3)).toEqual([1, 2, 3].map((node) => ({ time: (3 + 3 * (node - 1)) * second, node })));
  });

  test("a node is down while any fault says so, and returns paused if another one says so", () => {
    const faults = [
      "{ at: 2 s, crash: 2, restart: 5 s }",
      "{ at: 3 s, stop: [2, 3], restart: 6 s }",
      "{ at: 4 s, pause: 2, for: 8 s }",
    ];
    const log = record({ duration: "20 s", faults });
    expect(log.downs.filter(({ node }) => node === 2)).toEqual([{ time: 2 * second, node: 2 }]);
    expect(log.ups.filter(({ node }) => node === 2).at(-1)).toEqual({ time: 9 * second, node: 2 });
    const sent = log.sent.filter(({ node, time }) => node === 2 && time > 2 * second);
    expect(sent[0]!.time).toBeGreaterThanOrEqual(12 * second);
  });

  test("a node that is down at its start time starts afterwards", () => {
    const log = record({ faults: ["{ at: 0 s, crash: 3, restart: 2 s }"], within: "100 ms" });
    expect(log.ups.filter(({ node }) => node === 3)).toEqual([{ time: 2 * second, node: 3 }]);
  });
});

test("churn leaves `keep` of its nodes up", () => {
  const faults = ["{ at: 100 ms, churn: { every: 10 ms, down: 9 s, nodes: [1, 2, 3], keep: 2 } }"];
  expect(record({ nodes: 4, duration: "1 s", faults }).downs).toHaveLength(1);
});

test("a slow node takes longer by the given factor until the fault ends", () => {
  const faults = ["{ at: 3 s, for: 3 s, slow: { node: 2, factor: x100 } }"];
  const host = "{ processing: { message: 1 ms, info: 0 us } }";
  const log = record({
    nodes: 2,
    join: "line",
    protocol: "clientsInterval: off",
    duration: "10 s",
    faults,
    host,
    workload: [sentinel, ticking(1)],
  });
  /** From the moment at which node 1 has published. */
  const took = (tick: number) =>
    log.infos.find(({ node, info, time }) => node === 2 && info.key === "tick:1" && time > tick * second)!.time -
    tick * second;
  // Node 1 sends, 1 ms; 1 ms on the way; node 2 takes it in.
  expect(took(2)).toBe(3 * millisecond);
  expect(took(4)).toBe(102 * millisecond);
  expect(took(8)).toBe(3 * millisecond);
});

describe("clocks", () => {
  const stamps = (fault: string) => {
    const log = record({ nodes: 2, duration: "10 s", faults: [fault], workload: [ticking(2)] });
    const own = log.infos.filter(({ node, info }) => node === 2 && info.key === "tick:2" && info.peerId === 0);
    return own.map(({ time, info }) => ({ time, stamp: Number(info.value.time) }));
  };

  test("an offset and a drift appear in the stamps, and disappear when they end", () => {
    const ahead = stamps("{ at: 2.5 s, for: 4 s, clock: { node: 2, offset: 250 ms, drift: 50 ppm } }");
    for (const { time, stamp } of ahead) {
      const isWrong = time > 2.5 * second && time < 6.5 * second;
      const error = isWrong ? 250 * millisecond + (time - 2.5 * second) * 0.00005 : 0;
      // Looks within one moment count up by a nanosecond each (C3).
      expect(stamp - time - error).toBeGreaterThanOrEqual(-1);
      expect(stamp - time - error).toBeLessThan(1000);
    }
  });

  test("C1: setting a clock back does not lead to earlier stamps: they increase by one until the clock has caught up", () => {
    const back = stamps("{ at: 2.5 s, clock: { node: 2, offset: -3 s } }");
    const stamped = back.map(({ stamp }) => stamp);
    expect(stamped).toEqual([...stamped].sort((a, b) => a - b));
    expect(new Set(stamped).size).toBe(stamped.length);
    const caughtUp = back.filter(({ time }) => time > 6 * second);
    expect(caughtUp.every(({ time, stamp }) => Math.abs(stamp - time + 3 * second) < 1000)).toBe(true);
  });

  test("S2: a node whose clock is ahead treats infos as expired earlier, and stops passing them on", () => {
    const workload = [sentinel, "{ key: short, from: 1, at: 4 s, size: 8 B, ttl: 1 s }"];
    const faults = ["{ at: 3 s, clock: { node: 2, offset: 2 s } }", "{ at: 4.5 s, crash: 3, restart: 100 ms }"];
    const chain = { nodes: 3, join: "line", duration: "10 s", workload, within: "0 s" };
    const reached = (parts: ScenarioParts) =>
      record(parts).infos.filter(({ node, info }) => node === 3 && info.key === "short").length;
    expect(reached({ ...chain, faults: [faults[1]!] })).toBe(2);
    expect(reached({ ...chain, faults })).toBe(0);
  });
});

describe("times", () => {
  const times = (when: string, seed = 1) =>
    record({ duration: "60 s", faults: [`{ ${when}, crash: 2, restart: 1 s }`] }, { seed }).downs.map(
      ({ time }) => time,
    );

  test("can be random within bounds", { tags: "slow" }, () => {
    const drawn = [1, 2, 3, 4, 5, 6].map((seed) => times("at: { random: [10 s, 20 s] }", seed)[0]!);
    expect(new Set(drawn).size).toBe(6);
    expect(drawn.every((time) => time >= 10 * second && time < 20 * second)).toBe(true);
  });

  test("repeated", { tags: "slow" }, () => {
    expect(times("at: 10 s, every: 15 s")).toEqual([10, 25, 40, 55].map((time) => time * second));
    expect(times("at: 10 s, every: 15 s, times: 2")).toEqual([10, 25].map((time) => time * second));
    expect(times("at: 10 s, every: 15 s, until: 40 s")).toEqual([10, 25].map((time) => time * second));
    const drawn = times("at: { random: [10 s, 12 s] }, every: 15 s");
    const offsets = drawn.map((time, index) => time - (10 + 15 * index) * second);
    expect(offsets.every((offset) => offset >= 0 && offset < 2 * second)).toBe(true);
    expect(new Set(offsets).size).toBe(4);
  });
});

test("a run that stops at complete membership waits for all faults to end", { tags: "slow" }, () => {
  const parts = { duration: "100 s", stop: "{ when: membership, settle: 1 s }" };
  const endOf = (...faults: string[]) => record({ ...parts, faults }).endTime / second;
  expect(endOf("{ at: 10 s, for: 20 s, slow: { node: 1, factor: x2 } }")).toBe(31);
  expect(endOf("{ at: 10 s, for: 20 s, clock: { node: 1, offset: 1 ms } }")).toBe(31);
  expect(endOf("{ at: 10 s, every: 5 s, times: 3, pause: 1, for: 1 s }")).toBe(22);
  expect(endOf("{ at: 10 s, partition: [[1], [2]] }", "{ at: 20 s, heal: all }")).toBe(21);
  expect(endOf("{ at: 10 s, slow: { node: 1, factor: x2 } }")).toBe(11);
  expect(endOf("{ churn: { every: 1 s, down: 5 s }, until: 20 s }")).toBeGreaterThan(20);
});

test("faults that are still active at the end are in the measurements", () => {
  const faults = [
    "{ at: 1 s, partition: { from: 1, to: [2, 3] } }",
    "{ at: 1 s, pause: [2, 3] }",
    "{ at: 1 s, stop: 1 }",
    "{ at: 1 s, slow: { node: 2, factor: x10 } }",
    "{ at: 1 s, clock: { node: 2, offset: -250 ms, drift: 50 ppm } }",
    // Two of one kind, one of which is over.
    "{ at: 1 s, slow: { node: 3, factor: x3 } }",
    "{ at: 1 s, for: 1 s, slow: { node: 3, factor: x3 } }",
  ];
  const open = measuredRun(scenario({ faults })).measurements.faults.filter(({ to }) => to === null);
  expect([...new Set(open.map(({ words }) => words))]).toEqual([
    "partition one way, node 1 to nodes 2–3",
    "pause of nodes 2–3",
    "stop of node 1",
    "slow node 2, ×10",
    "clock of node 2 off by -250 ms and drifting by 50 ppm",
    "slow node 3, ×3",
  ]);
});

const fieldsOf = (cluster: object, ...faults: object[]) => ({
  duration: "4 s",
  protocol: { preset: "cockroach-25.4" },
  cluster,
  workload: [],
  faults: faults.map((fault) => ({ at: "3 s", ...fault })),
});
const victims = (fields: object) => reportOf(fields).measurements.faults.map(({ impact }) => impact?.nodes);

/** The nodes with the most connections at the end of a run without faults. */
function bestConnected(fields: object, count: number): number[] {
  const { degrees } = reportOf({ ...fields, duration: "3 s", faults: [] }).measurements.connections.overlay;
  const ids = degrees.map((_, index) => index + 1);
  return ids.sort((a, b) => degrees[b - 1]! - degrees[a - 1]!).slice(0, count);
}

test.each([
  { live: [5, 4, 3, 2, 1], ranking: [2, 3, 4, 1, 5] },
  { live: [1, 2, 3, 4], ranking: [2, 3, 1, 4] },
  { live: [2, 3, 4, 5], ranking: [3, 4, 2, 5] },
])("the nodes $live of a line rank by their live neighbours, and then by id", ({ live, ranking }) => {
  const connections = [1, 2, 3, 4].map((id) => [id, id + 1]);
  expect(byDegree(live, { live: () => live, scenario: { cluster: { overlay: { connections } } } })).toEqual(ranking);
});

describe("hubs", { tags: "slow" }, () => {
  test("the 30 hubs of a scale-free graph cut off as many nodes as networkx finds", () => {
    const report = reportOf(
      fieldsOf({ nodes: 200, descriptors: false, overlay: "scale-free" }, { crash: { hubs: "15 %" } }),
    );
    expect(report.measurements.faults[0]?.impact?.cutOff?.atEnd).toHaveLength(116);
    expect(formatSettings(report.scenario).find(({ topic }) => topic === "Faults")?.text).toContain(
      "the 30 best-connected nodes",
    );
  });

  test.each([2, 3])("are those of the run's own overlay, in seed %d", (seed) => {
    for (const overlay of [{ kind: "scale-free", seed: "run" }, undefined]) {
      const fields = { ...fieldsOf({ nodes: 16, overlay }, { crash: { hubs: 5 } }), seed };
      expect(victims(fields)).toEqual([bestConnected(fields, 5)]);
    }
  });

  test("only live neighbours count, and `of` narrows the choice", () => {
    const line = { nodes: 7, overlay: "line" };
    expect(victims(fieldsOf(line, { crash: { hubs: 1 }, every: "100 ms", times: 3 }))).toEqual([[2], [4], [6]]);
    expect(victims(fieldsOf(line, { pause: { hubs: 1, of: [1, 5, 7] } }))).toEqual([[5]]);
  });

  test("a protocol without connections needs an overlay", () => {
    const consul = (cluster: object) => ({
      ...fieldsOf(cluster, { crash: { hubs: 1 } }),
      protocol: { preset: "consul-lan" },
    });
    expect(victims(consul({ nodes: 3, overlay: "line" }))).toEqual([[2]]);
    expect(() => scenarioOf(consul({ nodes: 3 }))).toThrow("hubs without a `cluster.overlay`");
  });

  test.each([
    [{ hubs: 4 }, "there are 3 nodes, found 4"],
    ["hub", "{ hubs: 1 }"],
  ])("refuses %j", (crash, message) => {
    expect(() => scenarioOf(fieldsOf({ nodes: 3 }, { crash }))).toThrow(message);
  });
});

/** Node 3 publishes with a clock that is 8 s ahead, and node 1 publishes under the same key 1 s later. */
function refusals(first: string, then: string) {
  const refused: unknown[] = [];
  const workload = [`{ key: setting, from: 3, at: 2 s, ${first} }`, `{ key: setting, from: 1, at: 3 s, ${then} }`];
  const faults = ["{ at: 1 s, clock: { node: 3, offset: 8 s } }"];
  record({ workload, faults }, { probes: [{ refused: (...event) => void refused.push(event) }] });
  return refused;
}

test("S4: a value that loses to an older one from a clock that is ahead is reported as refused", () => {
  expect(refusals("size: 20 B", "size: 30 B")).toEqual([[3 * second, 1, "setting"]]);
});

test("S4: the same value is no loss, unless it would have lived longer", () => {
  expect(refusals("size: 0 B", "size: 0 B")).toEqual([]);
  expect(refusals("size: 0 B, ttl: 5 s", "size: 0 B")).toHaveLength(1);
});
