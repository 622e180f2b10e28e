import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { simulate } from "../../../src/index.ts";
import { formatGaugeEnd } from "../../../src/measure/gauges/gauge.ts";
import { Gauge, gaugesProbe } from "../../../src/measure/gauges/gauges-probe.ts";
import { folderWith, gossipsim } from "../../cli/support.ts";
import fc from "../../property.ts";
import { example, scenarioOf } from "../../protocols/support.ts";
import { pairsOf, start } from "../rig.ts";

const base = (nodes: number, more = "") =>
  `name: a\nduration: 60 s\ncluster: { nodes: ${nodes}, start: { within: 0 s } }\nnetwork: { sites: { latency: 1 ms } }\n${more}\n`;
const pushSum = (more = "") => base(9, `protocol: { module: ./push-sum.mjs }\nworkload: []\n${more}`);
const metricsOf = (text: string) => simulate(scenarioOf(text), { allowCode: true }).metrics;

const criteria: [string, (values: number[]) => boolean][] = [
  ["{ absoluteTolerance: 2 }", (all) => all.every((a) => all.every((b) => a - b <= 2))],
  ["{ tolerance: 50 % }", (all) => all.every((a) => all.every((b) => all.some((c) => a - b <= Math.abs(c) / 2)))],
  ["{ target: -2, tolerance: 100 % }", (all) => all.every((a) => a >= -4 && a <= 0)],
];

test.for(criteria)("agrees with a scan of every moment for %s", async ([settings, holds]) => {
  const scenario = scenarioOf(base(4, `measure: { gauges: { x: ${settings} } }`));
  const action = fc.oneof(
    fc.integer({ min: -5, max: 2 }),
    fc.integer({ min: -3, max: -2 }),
    fc.constantFrom("down", Number.NaN),
  );
  const moments = fc.array(fc.array(fc.tuple(fc.integer({ min: 1, max: 4 }), action)), { minLength: 1 });
  await fc.assert(
    fc.property(moments, (history) => {
      const probe = gaugesProbe(scenario);
      const held = new Map<number, number>();
      const timeOf = (index: number) => 500e9 + index * 0.5e9;
      const states = history.map((actions, index) => {
        for (const [node, value] of actions) {
          if (!held.has(node)) probe.nodeUp!(timeOf(index), node, null as never, null as never);
          held.set(node, Number(value));
          if (typeof value === "number") probe.gauged!(timeOf(index), node, "x", value);
          else if (held.delete(node)) probe.nodeDown!(timeOf(index), node);
        }
        return [...held.values()];
      });
      const { time, series } = probe.measurement()[0]!;
      const from = states.findLastIndex((values) => values.length === 0 || !holds(values)) + 1;
      expect(time).toBe(from === states.length ? null : timeOf(from));
      for (let index = 0; index < states.length; index += 2) {
        const sorted = states[index]!.filter(Number.isFinite).sort((a, b) => a - b);
        const point = series.findLast((point) => point.time <= timeOf(index));
        expect([point?.min, point?.median, point?.max].map((value) => value ?? undefined)).toEqual([
          sorted[0],
          sorted[Math.ceil(sorted.length / 2) - 1],
          sorted.at(-1),
        ]);
      }
    }),
  );
});

test.for([1, 100])("a value that changes for %i days keeps a bounded series", (days) => {
  const probe = gaugesProbe(scenarioOf(base(1).replace("60 s", `${days} d`)));
  probe.nodeUp!(0, 1, null as never, null as never);
  for (let step = 0; step < 50_000; step++) probe.gauged!(step * days * 1.728e9, 1, "x", step);
  expect(probe.measurement()[0]!.series.length).toBeLessThanOrEqual(12_800);
});

test.for(["full-mesh", "grid", "line"])(
  "the limit of push-sum on a %s is the true mean",
  { tags: "slow" },
  (overlay) => {
    const metrics = metricsOf(pushSum().replace("60 s", "20 min").replace("nodes: 9", `nodes: 9, overlay: ${overlay}`));
    for (const part of ["min", "max"]) expect(metrics[`gauge.estimate.${part}`]).toBeCloseTo(45 / 9, 9);
  },
);

test("nodes that agree on a wrong value have not reached the target", () => {
  const crash = "faults: [{ at: 0.5 s, crash: 9 }]";
  expect(metricsOf(pushSum(crash))["gauges.converged"]).toBe(1);
  expect(metricsOf(pushSum(`${crash}\nmeasure: { gauges: { estimate: { target: 5 } } }`))).toMatchObject({
    "gauges.converged": 0,
    "gauge.estimate.time": null,
  });
});

test.for([
  ["", null],
  ["measure: { gauges: { x: { nodes: 1-2 } } }", 2],
  ["faults: [{ at: 4 s, pause: 3 }]", null],
  ["faults: [{ at: 4 s, crash: 3 }]", 4],
] as const)("an application whose third node sets no value, with '%s'", ([more, seconds]) => {
  const { metrics } = simulate(scenarioOf(base(3, more).replace("60 s", "6 s")), {
    app: (node, host) => void (node.id < 3 && host.after(1000 * node.id, () => host.gauge("x", 7))),
  });
  const time = metrics["gauge.x.time"];
  expect(time && Math.round(time / 1e9)).toBe(seconds);
});

test("a limit can be negative, and holds for no gauge that some node lacks", () => {
  const text = base(2, "workload: [{ appKeys: [k] }]\nexpect: { gauge.x.max: { max: -1 } }").replace("60 s", "2 s");
  const judged = (second: number) =>
    simulate(scenarioOf(text), { app: (node, host) => host.gauge("x", node.id === 1 ? -5 : second) }).measurements
      .expected;
  expect(judged(-3)).toEqual([{ value: -3 }]);
  expect(judged(Infinity)).toMatchObject([{ value: null }]);
});

test("the fingerprint covers the values of gauges", () => {
  const scenario = scenarioOf(base(1).replace("60 s", "1 s"));
  const of = (value: number) => simulate(scenario, { app: (_, host) => host.gauge("x", value) }).fingerprint;
  expect(new Set([0.1, 0.1, 0.2].map(of)).size).toBe(2);
});

test("a node that keeps its memory through a crash counts again once it is back", () => {
  const text = base(2, "faults: [{ at: 2 s, crash: 2, restart: 2 s, memory: kept }]").replace("60 s", "6 s");
  const { measurements } = simulate(scenarioOf(text), { app: (node, host) => host.gauge("x", node.id) });
  expect(measurements.gauges![0]!.series.slice(-2)).toMatchObject([
    { time: 2e9, max: 1 },
    { time: 4e9, max: 2 },
  ]);
});

describe("on the command line", { tags: "slow" }, () => {
  const folderOf = (more = "", code = example("push-sum.mjs")) =>
    folderWith({ "a.yaml": pushSum(more), "push-sum.mjs": code });
  const cli = (folder: string, command: string, ...args: string[]) =>
    gossipsim(folder, [command, "a.yaml", "--allow-code", ...args]);
  const read = (folder: string, file: string) => readFileSync(join(folder, "reports", file), "utf8");

  test("run judges, charts and exports it", async () => {
    const folder = folderOf(
      "expect:\n  gauge.estimate.time: { max: 1 s }\n  gauge: { estimat: { time: { max: 1 s } } }",
    );
    const { code, out } = await cli(folder, "run", "--set", "expect.gauge.estimate.min.min=-1");
    expect(code).toBe(1);
    expect(out).toMatch(/✗ estimate converged: \d/);
    expect(out).toContain("✓ gauge.estimate.min: 5, at least -1 expected");
    expect(out).toMatch(/no node set this gauge.*"estimate"/);
    expect(read(folder, "a/summary.md")).toContain("(gauge.estimate.png)");
    expect(read(folder, "a/series.csv")).toMatch(
      /gauge.estimate.min,gauge.estimate.median,gauge.estimate.max\s+.*,1,5,9\s/,
    );
  });

  test("compare and sweep rank by it", async () => {
    const folder = folderOf("seeds: 8\nsweep: { cluster.overlay: [line, full-mesh] }");
    const compared = await cli(folder, "compare", "--no-charts");
    for (const { out, err } of [compared, await cli(folder, "sweep", "--no-charts")])
      expect(out, err).toMatch(/line +full-mesh\n[\s\S]*estimate converged +never.* [\d.]+ m?s\n/);
  });

  test("a gate fails when saving bytes stops it from converging", async () => {
    const folder = folderOf("seeds: 5\nbaseline: { threshold: 5 % }");
    await cli(folder, "check", "--update");
    const { code, out } = await cli(folder, "check", "--set", "protocol.options.interval=30s");
    expect({ code, out }).toEqual({ code: 1, out: expect.stringContaining("gauges ended within") });
    writeFileSync(join(folder, "push-sum.mjs"), example("push-sum.mjs").replaceAll("host.gauge", "void "));
    expect((await cli(folder, "check")).code).toBe(1);
  });

  test.for([
    ['host.gauge("a b", 1)', 'a name of letters, digits and hyphens, found "a b"'],
    ['host.gauge("a", "1")', 'a number for "a", found string'],
    ['host.gauge("a" + host.id, 1), host.gauge("b" + host.id, 1)', "the limit of 16 gauges"],
  ])("%s is refused", async ([call, message]) => {
    const module = `export default { name: "a", start: (host) => (${call}, { publish() {} }) };`;
    expect(await cli(folderOf("", module), "run")).toMatchObject({ code: 2, err: expect.stringContaining(message!) });
  });
});

test.for([
  [[], 0, "no node set this gauge"],
  [[{ min: null, median: null, max: null }], 2, "no live node has a value at the end"],
  [[{ min: 12345678, median: 12345678, max: 12345678 }], 0, "12345678 at the end"],
  [[{ min: 1 / 3, median: 2, max: 3 }], 1, "0.333333 to 3 at the end, median 2; no value at 1 of the live nodes"],
])("the series %j with %i silent nodes reads '%s'", ([series, silent, text]) => {
  expect(formatGaugeEnd({ series, silent })).toBe(text);
});

test("16 gauges are listed by name, and the first beyond them is an error", () => {
  const probe = gaugesProbe(scenarioOf(base(1)));
  for (const name of "ponmabcdlkjihgfee") probe.gauged!(0, 1, name, 1);
  expect(probe.measurement().map(({ name }) => name)).toEqual([..."abcdefghijklmnop"]);
  for (const name of "qr") probe.gauged!(0, 1, name, 1);
  expect(probe.measurement).toThrow('"q" exceeds the limit of 16');
});

test("within a bin, only changes that last beyond 2 % after the previous point are kept", () => {
  const probe = gaugesProbe(scenarioOf(base(3)));
  start(probe, [1, 2, 3]);
  probe.nodeDown!(0, 3);
  for (const [time, value] of pairsOf("1000-1 1010-2 1020-3 1030-4 2000-4"))
    for (const node of [1, 3]) probe.gauged!(time, node, "x", node * value);
  expect(probe.measurement()).toMatchObject([
    {
      silent: 1,
      series: [
        { time: 1000, max: 1 },
        { time: 1020, max: 3 },
        { time: 1030, max: 4 },
      ],
    },
  ]);
});

test.for([
  [7, null],
  [8, 5],
  [12, 5],
  [13, null],
])("a value of %i is within 2 of the target 10 from %s", ([value, time]) => {
  const gauge = new Gauge({ target: 10, tolerance: 2, isRelative: false, nodes: [1] }, { nodes: 2, bin: 10 });
  for (const node of [1, 2]) gauge.setLive(0, node, true);
  gauge.set(5, 1, value);
  expect(gauge.measurement().time).toBe(time);
});

test.each([
  [{ target: 8, tolerance: 2 }, 6, 10],
  [{ target: 8, tolerance: 0.25, isRelative: true }, 6, 10],
  [{ target: -8, tolerance: 0.25, isRelative: true }, -10, -6],
  [{ target: null, tolerance: 2 }, 6, 8],
  [{ target: null, tolerance: 0.25, isRelative: true }, -8, -6],
])("a gauge with %j converges between %d and %d, and no further", (settings, low, high) => {
  /** Each step has the values of two nodes, and lasts 1 ns. */
  const convergence = (...steps: number[][]) => {
    const gauge = new Gauge({ name: "g", nodes: null, isRelative: false, ...settings }, { nodes: 2, bin: 10 });
    for (const node of [1, 2]) gauge.setLive(0, node, true);
    for (const [time, values] of steps.entries()) for (const node of [1, 2]) gauge.set(time, node, values[node - 1]);
    return gauge.measurement().time;
  };
  const within = [low, high];
  const below = [low - 0.01, high];
  const above = [low, high + 0.01];
  expect([convergence(within), convergence(below), convergence(above)]).toEqual([0, null, null]);
  expect(convergence(within, above, within, below, within, within)).toBe(4);
});
