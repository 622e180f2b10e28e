import { describe, expect, test } from "vitest";
import { againstLongWindow, againstTwin } from "../../../bench/update-cost/answers.mjs";
import { boundedProtocols, fieldsOf, question, repairingProtocols } from "../../../bench/update-cost/questions.mjs";
import { defineScenario, simulate } from "../../../src/index.ts";
import { withKindMetrics } from "../../../src/measure/metrics/kind-metrics.ts";
import { buildReport } from "../../../src/report/run/report.ts";
import { runScorecard } from "../../../src/report/run/summary/run-scorecard.ts";
import fc, { cases } from "../../property.ts";

const KiB = 1024;
const lan = (latency) => ({ sites: { latency } });

function shown(fields, options = {}) {
  const scenario = defineScenario({ version: 2, name: "costs", ...fields });
  const run = simulate(scenario, options);
  const rows = runScorecard(buildReport(scenario, [run])).rows.filter(({ isDetail }) => !isDetail);
  return { ...withKindMetrics(run), cells: Object.fromEntries(rows.map(({ label, cells }) => [label, cells[0]])) };
}

test("updates, background and start-up add up to all bytes sent, and follow the messages", async () => {
  const protocols = [...new Set([...boundedProtocols, ...repairingProtocols])];
  const fault = fc.constantFrom(
    { crash: 2, restart: "2 s" },
    { pause: 1, for: "3 s" },
    { partition: [["1-2"], ["3-6"]], for: "4 s" },
    { degrade: { nodes: 3, loss: "20 %", duplicate: "10 %" }, for: "5 s" },
  );
  const drawn = fc.record({
    number: fc.nat(10_000),
    faults: fc.array(fault, { maxLength: 2 }),
    host: fc.constantFrom({}, { up: "200 kbit/s" }),
    warmup: fc.constantFrom("0 s", "2500 ms", "4 s"),
  });
  const property = fc.property(drawn, ({ number, faults, host, warmup }) => {
    const fields = fieldsOf({ ...question(number, protocols), nodes: 6 });
    // A node that is down cannot crash again.
    const timed = faults.map((one, index) => ({
      ...one,
      ...(one.crash && { crash: 2 + index }),
      at: `${5 + index} s`,
    }));
    const scenario = defineScenario({
      ...fields,
      warmup,
      duration: "20 s",
      network: { ...fields.network, host },
      faults: timed,
    });
    const { metrics, measurements } = simulate(scenario, { seed: number, allowCode: true });
    const { costs, perSecond } = measurements.bytes;
    const sent = metrics["bytes.wire"] + (metrics["warmup.wire"] ?? 0);
    const parts = [costs.updates, costs.background, costs.startUp];
    expect(parts.reduce((a, b) => a + b)).toBe(sent);
    expect(Math.min(...parts)).toBeGreaterThanOrEqual(0);
    expect(perSecond.updates.every((bytes, bin) => bytes >= 0 && bytes <= perSecond.wire[bin])).toBe(true);
    if (host.up !== undefined) return;
    // Where no link holds bytes back, each part agrees with a count that knows nothing of updates.
    expect(costs.startUp).toBe(metrics["warmup.wire"] ?? 0);
    expect(costs.background).toBeGreaterThanOrEqual(metrics["wire.heartbeat"] ?? 0);
    const seconds = metrics["bytes.wire"] / metrics["bytes.wireRate"];
    expect(Math.abs(metrics["bytes.backgroundWireRate"] * seconds - costs.background)).toBeLessThan(2);
    if (metrics["dissemination.deliveries"] > 0) expect(costs.updates).toBeGreaterThan(0);
  });
  await fc.assert(property, { numRuns: cases(600) });
});

// The whole benchmark is `npm run bench -- update-cost`, which allows a tenth to miss.
test("a sample of plain scenarios agrees with twin runs", () => {
  const numbers = Array.from({ length: 12 }, (_, index) => index + 1);
  const ratios = numbers
    .map((number) => againstTwin(fieldsOf(question(number))))
    .map(({ measured, twin }) => measured / twin);
  expect(ratios.filter((ratio) => Math.abs(ratio - 1) <= 0.15).length).toBeGreaterThanOrEqual(0.9 * numbers.length);
});

test.for([
  ["cockroach-25.4", { key: "config", from: 1, size: "200 B" }],
  ["cockroach-25.4", { key: "load:{node}", from: "all", size: "64 B", every: "5 s" }],
  ["memberlist-lan", { key: "config", from: 1, size: "200 B" }],
  ["gossipsim", { key: "config", from: 1, size: "200 B", every: "1 s" }],
  ["push-pull", { key: "config", from: 1, size: "200 B" }],
  ["rumour", { key: "config", from: 1, size: "400 B", every: "10 s" }],
])("no traffic row of %s depends on the window, with %o", ([protocol, item]) => {
  const sites = { names: ["a", "b"], latency: "40 ms" };
  const rows = againstLongWindow({
    ...fieldsOf({ nodes: 10, protocol, overlay: null, sites, loss: "0 %", item }),
    seeds: 5,
  });
  expect(rows.filter(({ ratio, isMarked }) => !isMarked && !(Math.abs(ratio - 1) <= 0.1))).toEqual([]);
  expect(rows.find(({ label }) => label === "bytes per update")).toMatchObject({ isMarked: false });
  const labels = rows.map(({ label }) => label);
  const parts = item.every
    ? ["all nodes, steady", "busiest node, steady", "across sites, steady"]
    : ["busiest node per update", "across sites per update"];
  expect(labels).toEqual(expect.arrayContaining(parts));
  expect(labels).not.toContain("wire bytes");
});

test.for([
  ["consul-lan", true],
  ["memberlist-lan", false],
  ["cockroach-25.4", false],
])("four seconds after an update, %s can still send a copy: %s", ([preset, isBound]) => {
  const workload = [{ key: "config", from: 1, at: "16 s", size: "200 B" }];
  const fields = { cluster: { nodes: 4 }, network: lan("1 ms"), warmup: "15 s", duration: "20 s", workload };
  expect(shown({ ...fields, protocol: { preset } }).cells["bytes per update"].text.includes(">")).toBe(isBound);
});

describe("one update among 50 nodes", () => {
  const fields = (size, more) => ({ network: lan("5 ms"), workload: [{ key: "config", from: 1, size }], ...more });

  // The references are the differences of twin runs.
  test.for([
    ["cockroach-25.4", 19.3, 44.9],
    ["memberlist-lan", 90.7, 8.7],
  ])("with %s costs %d KiB, beside a background of %d KiB/s", ([preset, update, background]) => {
    const { cells } = shown(fields("200 B", { cluster: { nodes: 50 }, protocol: { preset } }));
    expect(cells["bytes per update"].value / (update * KiB)).toBeCloseTo(1, 1);
    expect(cells["background, steady"].value / (background * KiB)).toBeCloseTo(1, 1);
  });

  test("in a tree costs one message and its acknowledgement for each link", () => {
    // Between two heartbeats, which would carry some of the acknowledgements.
    const workload = [{ key: "config", from: 1, size: "1 KiB", at: "1.5 s" }];
    const { metrics } = shown(fields("1 KiB", { cluster: { nodes: 50, overlay: "tree" }, workload }));
    expect(metrics["bytes.messages"]).toBe(49);
    // gRPC's framing, and the headers of a segment and of an acknowledgement.
    const compressed = metrics["bytes.total"] + metrics["wire.compression"];
    expect(metrics["bytes.wirePerUpdate"]).toBe(compressed + 49 * (14 + 2 * 52));
    expect(metrics["bytes.wirePerUpdate"] / (57 * KiB)).toBeCloseTo(1, 1);
  });
});

test("what an application writes at its start has a cost, and the start-up bytes are shown", () => {
  const service = (kib) => (node, host) => {
    node.addInfo(
      `table:${node.id}`,
      Uint8Array.from({ length: kib * KiB }, () => host.random() * 256),
    );
    host.every("1 s", () => node.addInfo(`load:${node.id}`, host.random()));
  };
  const [small, large] = [5, 50].map((kib) =>
    shown({ cluster: { nodes: 8 }, network: lan("1 ms") }, { app: service(kib) }),
  );
  expect(large.cells["start-up bytes"].value).toBe(large.metrics["warmup.wire"]);
  expect(large.cells["start-up bytes"].value).toBeGreaterThan(8 * 7 * 50 * KiB);
  // Each of the other seven nodes gets a copy, and the headers add about 5 %.
  expect(large.cells["bytes per update, table:* at start-up"].value / (7 * 50 * KiB)).toBeCloseTo(1.05, 1);
  expect(large.metrics["bytes.wirePerUpdate.load:*"] / small.metrics["bytes.wirePerUpdate.load:*"]).toBeCloseTo(1, 1);
  const { updates, startUp } = large.measurements.bytes.costs;
  expect(updates).toBeGreaterThan(8 * 7 * 50 * KiB);
  expect(startUp).toBeLessThan(0.1 * large.metrics["warmup.wire"]);
});

test.for(["cockroach-25.4", "gossipsim"])("costs are the same with encoded messages, for %s", (preset) => {
  const workload = [{ key: "blob:{node}", from: [1, 2], size: "150 KiB" }];
  const scenario = defineScenario({
    version: 2,
    name: "costs",
    protocol: { preset },
    cluster: { nodes: 4 },
    network: lan("1 ms"),
    workload,
  });
  const [counted, encoded] = ["counted", "encoded"].map(
    (wire) => simulate(scenario, { wire }).measurements.bytes.costs,
  );
  expect(encoded).toEqual(counted);
  expect(counted.perUpdate.bytes).toBeGreaterThan(3 * 150 * KiB);
});
