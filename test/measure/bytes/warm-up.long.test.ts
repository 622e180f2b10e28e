import { describe, expect, test } from "vitest";
import { carefulAnswer, offBy, plainAnswer } from "../../../bench/first-answers/answers.mjs";
import { question } from "../../../bench/first-answers/questions.mjs";
import { defineScenario, Simulation, simulate } from "../../../src/index.ts";
import { buildReport } from "../../../src/report/run/report.ts";
import { runHeading, runMethod } from "../../../src/report/run/summary/rows.ts";
import { runScorecard } from "../../../src/report/run/summary/run-scorecard.ts";
import fc, { cases } from "../../property.ts";
import { ring, star } from "../support.ts";

const [s, KiB] = [1e9, 1024];
const lan = { sites: { latency: "1 ms" } };
const onLan = (cluster: object, workload: object[]) => ({ version: 2, cluster, network: lan, workload });
const released = { name: "old", protocol: { preset: "cockroach-25.4" } };

function shown(fields: object, options = {}) {
  const scenario = defineScenario(fields);
  const run = simulate(scenario, options);
  const report = buildReport(scenario, [run]);
  const { rows, sentences } = runScorecard(report);
  const byLabel = (some) => Object.fromEntries(some.map(({ label, cells }) => [label, cells[0]]));
  const cells = byLabel(rows.filter(({ isDetail }) => !isDetail));
  const heading = `${runHeading(report)}\n${runMethod(report)}`;
  return { ...run, cells, all: byLabel(rows), sentences, heading, verdicts: report.verdicts };
}

test("the table adds up over the window in its heading, and the warm-up has the other bytes", async () => {
  const worlds = fc.record({
    version: fc.constantFrom({ version: 2 }, { version: 2, duration: "19.5 s" }, { name: "old", duration: "11.5 s" }),
    nodes: fc.integer({ min: 3, max: 12 }),
    preset: fc.constantFrom("cockroach-2.1", "cockroach-25.4", "gossipsim", "memberlist-lan"),
    overlay: fc.constantFrom(undefined, "ring", "star", "random"),
    links: fc.constantFrom({}, { loss: "2 %" }, { host: { up: "1 Mbit/s" } }),
    item: fc.record({
      from: fc.constantFrom(1, "all"),
      every: fc.constantFrom(undefined, "700 ms"),
      at: fc.constantFrom(undefined, "2.5 s"),
    }),
    faults: fc.constantFrom([], [{ at: "500 ms", crash: 2 }], [{ at: "8 s", crash: 3, restart: "1 s" }]),
  });
  const property = fc.property(worlds, ({ version, nodes, preset, overlay, links, item, faults }) => {
    const { all, heading, measurements, metrics } = shown({
      ...{ ...version, faults, protocol: { preset }, cluster: { nodes, overlay } },
      network: { sites: { names: ["a", "b"], latency: "5 ms" }, ...links },
      workload: [{ key: "k:{node}", size: "100 B", ...item }],
    });
    const [, from, to] = /seed 1, .+ of virtual time.*\nmeasured from (.+?) to ([^;]+)/.exec(heading);
    const seconds = (text: string) =>
      [...text.matchAll(/([\d.]+) (ms|s|min)/g)].reduce(
        (sum, [, number, unit]) => sum + number * { ms: 0.001, s: 1, min: 60 }[unit],
        0,
      );
    const value = (label: string) => all[label]?.value ?? 0;
    expect(value("wire bytes") / (seconds(to) - seconds(from))).toBeCloseTo(value("all nodes"), 3);
    expect(value("all nodes") / nodes).toBeCloseTo(value("mean per node"), 0);
    expect(value("mean per node")).toBeLessThanOrEqual(value("busiest node") + 1e-6);
    expect(value("across sites")).toBeLessThanOrEqual(value("all nodes") + 1e-6);
    expect((metrics["warmup.wire"] ?? 0) + value("wire bytes")).toBeCloseTo(
      measurements.bytes.perSecond.wire.reduce((a, b) => a + b),
      -1,
    );
  });
  await fc.assert(property, { numRuns: cases(400) });
});

test("silence before the workload does not lower the busiest node", () => {
  const { cells, all, verdicts } = shown({
    ...{ version: 2, duration: "20 s", cluster: { nodes: 12, overlay: "ring" }, network: lan },
    workload: [{ key: "load:{node}", from: "all", at: "10 s", every: "500 ms", size: "1 KiB" }],
    expect: { "bytes.wirePerSecondPerNode.max": { max: "20 KiB/s" } },
  });
  for (const cell of [all["busiest node"], cells["busiest node, steady"]])
    expect(cell.value / KiB).toBeCloseTo(30.2, 0);
  expect([all["updates published"].value, cells["updates a minute"].value]).toEqual([12 * 20, 12 * 120]);
  expect(verdicts[0].met).toBe(false);
});

describe("a steady rate", () => {
  const blob = { key: "blob", from: 1, at: "2 s", size: "500 KiB" };
  const transfer = {
    ...{ ...released, duration: "20 s", cluster: { nodes: 16, overlay: "star" }, workload: [blob] },
    network: { sites: { names: ["eu", "us"], latency: "2 ms", within: "1 ms" }, host: { up: "10 Mbit/s" } },
  };

  test.each([
    {},
    { version: 2, duration: undefined },
    { cluster: { nodes: 16, overlay: "random" } },
    { workload: [blob, { ...blob, key: "small", at: "1 s", size: "1 B" }], measure: { keys: "small" } },
  ])("after one transfer is that of an idle cluster, with %j", (change) => {
    const { all, metrics } = shown({ ...transfer, ...change });
    const idle = shown({ ...transfer, ...change, duration: "20 s", workload: [], measure: { from: "10 s" } }).all;
    expect(all["all nodes, steady"].value / idle["all nodes"].value).toBeCloseTo(1, 1);
    expect(all["across sites a month"].text).toBe(idle["across sites a month"].text);
    expect(metrics["dissemination.late"]).toBe(0);
  });

  test("that a transfer has not left time for is marked, and gives no monthly figure", () => {
    const { all } = shown({ ...transfer, duration: "8 s" });
    expect([all["all nodes, steady"].text[0], all["across sites a month"]]).toEqual(["~", undefined]);
  });

  test("includes faults that recur until the end, and no others", () => {
    const fault = { at: "20 s", every: "30 s", crash: 2, restart: "2 s" };
    const fields = onLan(star(3), [blob]);
    const steady = (faults: object[]) => shown({ ...fields, faults }).metrics["steady.wirePerSecond"];
    const longRun = shown({ ...fields, faults: [fault], duration: "620 s", measure: { from: "20 s" } }).all["all nodes"]
      .value;
    expect(steady([fault]) / longRun).toBeCloseTo(1, 1);
    expect(steady([{ ...fault, times: 2 }]) / steady([])).toBeCloseTo(1, 1);
  });

  test("includes endless churn", () => {
    const faults = [{ at: "10 s", churn: { every: "1 min", down: "2 s" } }];
    const fields = { ...onLan(star(3), [blob]), faults };
    const { all, metrics } = shown({ ...fields, duration: "6010 s", measure: { from: "10 s", bin: "10 s" } });
    expect(metrics["steady.wirePerSecond"] / all["all nodes"].value).toBeCloseTo(1, 1);
  });

  test.each([
    [[{ at: "10 s", every: "60 s", crash: 3, restart: "50 s" }]],
    [
      [
        { at: "10 s", every: "60 s", pause: 3, for: "30 s" },
        { at: "5 s", every: "17 s", pause: 2, for: "16 s" },
      ],
    ],
  ])("is measured over whole cycles of long, endless faults: %j", (faults) => {
    const scenario = defineScenario({ ...onLan(ring(4), [blob]), faults });
    expect((scenario.duration / s - 10) % 60).toBe(0);
    expect(simulate(scenario).measurements.bytes.steady.to).toBe(scenario.duration);
  });

  test.each([{}, { at: "20 s" }, { at: "50 s" }])("includes what a delayed group publishes: %j", (times) => {
    const groups = [
      { name: "early", nodes: 2 },
      { name: "late", nodes: 2, startDelay: "40 s" },
    ];
    const workload = [{ key: "big:{node}", from: "all", every: "1 s", size: "10 KiB", ...times }];
    const { metrics } = shown(onLan({ groups, overlay: "star" }, workload));
    // Each of four values crosses three links a second.
    expect(metrics["steady.bytesPerSecond"] / (4 * 3 * 10 * KiB)).toBeCloseTo(1, 1);
  });

  test("begins with the workload", () => {
    const protocol = {
      name: "flood",
      start: (host) => ({
        publish: (item) => host.neighbours.map((peer) => host.send(peer, item, { bytes: item.bytes, items: [item] })),
        receive: (from, item) => host.deliver(item, from),
      }),
    };
    const workload = [{ key: "block:{seq}", from: 1, at: "10 s", every: "5 s", size: "50 kB" }];
    const { metrics } = shown(
      { name: "old", duration: "30 s", cluster: { nodes: 50, overlay: "star" }, network: lan, workload },
      { protocol },
    );
    expect([metrics["steady.bytesPerSecond"], metrics["steady.needs"]]).toEqual([(49 * 50_000) / 5, 0]);
  });

  test("says if the rate before the faults was another, and version 2 knows the regions", () => {
    const bill = {
      ...{ name: "bill", duration: "90 s", protocol: { preset: "gossipsim" }, cluster: { nodes: 40 } },
      network: { sites: { names: ["eu", "us"], latency: "40 ms", within: "0.5 ms" } },
      workload: [{ key: "load:{node}", from: "all", every: "10 s", phase: "random", size: "64 B" }],
    };
    const healthy = shown(bill).metrics["steady.crossSiteWirePerSecond"];
    const { all } = shown({ ...bill, faults: [{ partition: [["eu"], ["us"]], at: "20 s", for: "10 s" }] });
    expect(all["across sites before faults"].value / healthy).toBeCloseTo(1, 0);
    expect(all).toHaveProperty(["across sites a month, with faults"]);
    expect(shown({ ...bill, version: 2 }).metrics["steady.crossSiteWirePerSecond"]).toBeLessThan(healthy / 4);
  });
});

test.each(["cockroach-2.0", "cockroach-25.4"])("%s keeps its members for hours", (preset) => {
  const workload = [{ key: "config", from: 1, at: "5 s", every: "10 min", size: "100 B" }];
  const { metrics } = shown({
    name: "hours",
    duration: "190 min",
    protocol: { preset },
    cluster: { nodes: 3, overlay: "line" },
    network: lan,
    workload,
  });
  expect(metrics["membership.share"]).toBe(1);
});

describe("the warm-up", () => {
  const plain = onLan({ nodes: 6 }, []);

  test("gives the times of an application that writes only at its start, and labels them", () => {
    const { cells, all } = shown(plain, { app: (node) => void node.addInfo(`hello:${node.id}`, 1) });
    expect(cells["median update at start-up"].value).toBeGreaterThan(0);
    expect([all["updates published"].value, cells.delivered.value]).toEqual([6, 1]);
  });

  test("keeps first writes out of the times of later ones", () => {
    const app = (node, host) => {
      for (const kind of ["hello", "load"]) node.addInfo(`${kind}:${node.id}`, 0);
      host.every("1 s", () => node.addInfo(`load:${node.id}`, 1));
    };
    const { cells, all } = shown({ ...plain, cluster: { nodes: 6, start: { within: "2 s" } } }, { app });
    expect(all["slow update (p99), load:*"].value).toBeLessThan(0.1 * s);
    expect(cells).toHaveProperty(["median update, hello:* at start-up"]);
  });

  test("counts an update that is lost in it, unless `measure.from` is later", () => {
    const app = (node, host) => {
      host.after("2 s", () => node.addInfo(`brief:${node.id}`, 0, { ttl: "1 ms" }));
      host.every("1 s", () => node.addInfo(`load:${node.id}`, 1));
    };
    const fields = { ...plain, warmup: "4 s", network: { sites: { latency: "20 ms" } } };
    expect(shown(fields, { app }).metrics["dissemination.incomplete"]).toBe(6);
    expect(shown({ ...fields, measure: { from: "5 s" } }, { app }).metrics["dissemination.incomplete"]).toBe(0);
  });

  test("that was too short gets the value to set", () => {
    const fields = {
      ...plain,
      cluster: { nodes: 12, start: { within: "6 s", order: "ids" } },
      workload: [{ key: "a", from: "all", size: "1 B" }],
    };
    const [, warmup] = /set `warmup: (.+?)`/.exec(shown({ ...fields, warmup: "2 s" }).sentences[0]);
    expect([shown({ ...fields, warmup }).sentences, shown(fields).sentences]).toEqual([[], []]);
  });

  test("is not cut short by `stop`", () => {
    const fields = {
      ...plain,
      warmup: "9 s",
      stop: { when: "membership", settle: "1 s" },
      workload: [{ key: "a", from: 1, size: "1 B" }],
    };
    expect(shown(fields).measurements).toMatchObject({ endTime: 10 * s, dissemination: { complete: 1 } });
  });

  test.each([
    ["random", { sites: { latency: "5 ms" } }],
    ["small-world", { sites: { latency: "0.1 ms" } }],
    ["random", { sites: { latency: "5 ms" }, loss: "1 %" }],
    ["scale-free", { sites: { latency: "5 ms" }, host: { up: "10 Mbit/s" } }],
  ])("lets a %s overlay on %j do without descriptors", (overlay, network) => {
    const workload = [{ key: "k:{node}", from: [3, 37], every: "1 s", size: "500 B" }];
    const [quick, full] = ["auto", true].map((descriptors) => {
      const scenario = defineScenario({ version: 2, cluster: { nodes: 60, overlay, descriptors }, network, workload });
      expect(scenario.cluster.descriptors).toBe(descriptors === true);
      return [1, 2, 3, 4, 5, 6].map((seed) => simulate(scenario, { seed }).metrics);
    });
    for (const name of ["dissemination.arrival.mean", "bytes.wire"]) {
      const [a, b] = [quick, full].map((runs) => runs.reduce((sum, metrics) => sum + metrics[name], 0));
      expect(Math.abs(a / b - 1), name).toBeLessThan(0.03);
    }
  });
});

test("first answers are near those of a careful experiment", () => {
  const answers = [1, 2, 3, 4, 5, 6].map(question).map((asked) => plainAnswer(asked, carefulAnswer(asked)));
  expect(answers.filter((rows) => offBy(rows, 1.25).length > 0).length).toBeLessThanOrEqual(1);
  expect(offBy(answers.flat(), 2)).toEqual([]);
});

test("the window covers what a test or an app writes before the scenario's first update", async () => {
  const workload = [{ key: "k", from: 2, at: "20 s", size: "1 B" }];
  const fields = onLan(star(6), workload);
  const value = "x".repeat(50_000);
  const simulation = await Simulation.start(fields);
  await simulation.advance("5 s");
  await simulation.node(3).addInfo("big", value);
  await simulation.advance("5 s");
  const app = (node, host) => void host.after("5 s", () => node.id === 3 && node.addInfo("big", value));
  for (const { metrics } of [await simulation.stop(), simulate(defineScenario(fields), { app })])
    expect(metrics["bytes.total"]).toBeGreaterThan(5 * value.length);
});

test("a monthly figure names a fault that came too early for a healthy rate", () => {
  const { all } = shown({
    version: 2,
    cluster: { nodes: 10, overlay: "ring" },
    network: { sites: { names: ["eu", "us"], latency: "40 ms" } },
    workload: [{ key: "load:{node}", from: "all", every: "2 s", size: "100 B" }],
    faults: [{ at: "5 s", crash: 5 }],
  });
  expect(Object.keys(all)).toContain("across sites a month, with faults");
});

test("a new key a second is 60 a minute, whoever publishes it", () => {
  const workload = [{ key: "news:{seq}", from: "random", every: "1 s", size: "10 B" }];
  const { metrics } = shown({ ...onLan(star(100), workload), duration: "60 s" });
  expect(metrics["readable.growth"] / 60).toBeCloseTo(1, 1);
});
