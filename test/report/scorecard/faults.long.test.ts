// A fault adds rows to the table, and removes none.

import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { sideBySide } from "../../../src/report/compare/sides.ts";
import { runScorecard } from "../../../src/report/run/summary/run-scorecard.ts";
import { shownRows } from "../../../src/report/scorecard/layout.ts";
import { folderWith, gossipsim } from "../../cli/support.ts";
import { reportOf } from "../../measure/support.ts";

const regions = { sites: { names: ["eu", "us"], latency: "40 ms", within: "0.5 ms" }, pricePerGB: 0.02 };
const once = { key: "config", size: "200 B" };
const events = { key: "e:{seq}", from: 2, every: "1 s", size: "200 B" };
const loads = { key: "load:{node}", every: "2 s", size: "100 B" };

const ask = (fields) => reportOf({ version: 2, nodes: 12, network: { latency: "5 ms" }, ...fields });
const compared = (reports) => sideBySide(Object.entries(reports).map(([name, report]) => ({ name, report }))).scorecard;
const rowsIn = (card, group) => shownRows(card).filter((row) => row.group === group);
const textsOf = (card, group, label) =>
  rowsIn(card, group)
    .find((row) => row.label === label)
    ?.cells.map(({ text }) => text);

const clusters = {
  // With a fault, `auto` would add descriptors, and so make another cluster.
  "one update in a star": { cluster: { overlay: "star", descriptors: true }, workload: [once] },
  "loads in a ring": { cluster: { overlay: "ring" }, workload: [loads] },
  "two kinds of key in two regions": { network: regions, workload: [loads, events] },
  "an idle CockroachDB": { workload: [] },
  "the library": { protocol: "gossipsim", workload: [loads] },
  memberlist: { protocol: "memberlist-lan", nodes: 6, workload: [events] },
  "a module": { protocol: { module: "push-pull.mjs" }, workload: [events] },
};
const at = "120 s";
const faults = {
  "a crash": { crash: 1, at },
  "a partition": { partition: ["1-3", "rest"], at, for: "20 s" },
  "a rolling restart": { stop: "1-4", at, each: "5 s", restart: "2 s" },
};

describe.for(Object.entries(clusters))("%s", ([, fields]) => {
  test.for(Object.entries(faults))("has the rows and values of the run without %s", ([, fault]) => {
    const calm = shownRows(runScorecard(ask({ ...fields, duration: at }))).filter(({ group }) => group !== "delivery");
    const before = rowsIn(runScorecard(ask({ ...fields, duration: "180 s", faults: [fault] })), "before the fault");
    expect(before.map(({ label }) => label)).toEqual(expect.arrayContaining(calm.map(({ label }) => label)));
    for (const row of calm) {
      const { label } = row;
      // The two differ only in the updates that are under way when the fault strikes.
      const [wanted, found] = [row, before.find((other) => other.label === label)].map(
        ({ cells: [{ value, text }] }) => value ?? Number(text),
      );
      expect(Math.abs(found - wanted), label).toBeLessThanOrEqual(0.02 * wanted);
    }
  });
});

test("a side without a fault keeps its times beside one with a fault", () => {
  const ring = { nodes: 10, cluster: { overlay: "ring" }, workload: [{ ...loads, every: "1 s", size: "64 B" }] };
  const card = compared({ calm: ask(ring), crash: ask({ ...ring, faults: [{ crash: 3, at: "20 s" }] }) });
  // Five hops of 5 ms, each after 10 ms of batching.
  const times = rowsIn(card, "before the fault").find(({ label }) => label === "median update").cells;
  expect(times.map(({ value }) => Math.floor(value / 1e6))).toEqual([75, 75]);
  expect(textsOf(card, "fault", "slowest update")).toEqual(["–", expect.stringMatching(/ ms$/)]);
  expect(textsOf(card, "fault", "all nodes, afterwards")).toEqual(["–", expect.stringMatching(/B\/s$/)]);
  expect(card.footnotes.join()).not.toContain("no update");
});

test("the peak is the fault's, also where the traffic grows long after it", () => {
  const fields = { protocol: "serf-lan", workload: [events], faults: [{ crash: 3, at: "40 s", restart: "10 s" }] };
  const [short, long] = ["150 s", "450 s"].map((duration) => ask({ ...fields, duration }).metrics);
  expect(long["steady.wirePerSecond"]).toBeGreaterThan(1.2 * short["steady.wirePerSecond"]);
  expect(long["fault.peakWirePerSecond"]).toBe(short["fault.peakWirePerSecond"]);
});

test("an update that comes before the fault is timed, and a line says that none met the fault", () => {
  const fields = { nodes: 10, workload: [{ ...once, from: 1 }], faults: [{ crash: 1, at: "20 s", restart: "30 s" }] };
  const [star, ring] = ["star", "ring"].map((overlay) => ask({ ...fields, cluster: { overlay } }));
  const card = compared({ star, ring });
  expect(textsOf(card, "before the fault", "update time")).toEqual(["15.6 ms", "75.6 ms"]);
  expect(card.footnotes.filter((note) => note.startsWith("no update met the fault"))).toHaveLength(1);
});

test("a fault before any update leaves the usual times empty, and a line says so", () => {
  const card = runScorecard(
    ask({ workload: [{ ...events, at: "30 s" }], faults: [{ pause: 3, at: "20 s", for: "20 s" }] }),
  );
  expect(textsOf(card, "before the fault", "median update")).toBeUndefined();
  expect(textsOf(card, "fault", "slowest update")).toEqual([expect.stringMatching(/^10\.\d s$/)]);
  expect(card.footnotes).toContain("no update was timed before the fault");
});

test("a permanent split takes the ratios of the fault's rows, and leaves those before it", () => {
  const fields = { workload: [events], faults: [{ crash: 1, at: "20 s" }] };
  const [star, line] = ["star", "line"].map((overlay) => ask({ ...fields, cluster: { overlay } }));
  const card = compared({ star, line });
  const ratiosIn = (group) => rowsIn(card, group).flatMap(({ cells }) => cells.flatMap(({ ratio }) => ratio ?? []));
  expect(textsOf(card, "whole run", "ends connected")).toEqual(["0 %", "100 %"]);
  expect(ratiosIn("fault")).toEqual([]);
  expect(ratiosIn("before the fault").some((ratio) => ratio.endsWith("×"))).toBe(true);
});

test("updates that were overdue before the fault are unfinished there too", () => {
  const network = { sites: { names: ["a", "b"], latency: "5 ms" }, links: [{ between: ["a", "b"], loss: "100 %" }] };
  const fields = { cluster: { overlay: "line" }, network, workload: [events], duration: "60 s" };
  const card = runScorecard(ask({ ...fields, faults: [{ pause: 3, at: "40 s", for: "2 s" }] }));
  expect(textsOf(card, "before the fault", "median update")).toEqual([expect.stringMatching(/^> /)]);
});

test("rates that the time before the fault is too short for are marked, with the time that they need", () => {
  const fields = { protocol: "memberlist-lan", workload: [events] };
  const early = runScorecard(ask({ ...fields, faults: [{ crash: 3, at: "20 s" }] }));
  const marksIn = (card) =>
    rowsIn(card, "before the fault").flatMap(({ label, cells }) =>
      /steady/.test(label) ? cells[0].text[0] === "~" : [],
    );
  expect(marksIn(early)).toEqual([true, true, true]);
  const [, advised] = /move the fault to (\d+ s)/.exec(early.footnotes.join());
  expect(marksIn(runScorecard(ask({ ...fields, faults: [{ crash: 3, at: advised }] })))).toEqual([false, false, false]);
});

test("nodes that drain are part of the fault, and a time of 0 leaves its row without ratios", () => {
  const [abrupt, drained] = ["0 s", "1 s"].map((drain) =>
    ask({ protocol: "memberlist-lan", duration: "60 s", faults: [{ stop: 7, at: "20 s", drain }] }),
  );
  const card = compared({ abrupt, drained });
  for (const { label, cells } of rowsIn(card, "before the fault")) expect(cells[1].text, label).toBe(cells[0].text);
  const { cells } = rowsIn(card, "fault").find(({ label }) => label === "noticed after");
  expect(cells).toMatchObject([{ value: expect.toSatisfy((time) => time > 1e9) }, { value: 0 }]);
  expect(cells.filter(({ ratio }) => ratio)).toEqual([]);
});

test("a row before the fault has no note on what the fault did", () => {
  const card = runScorecard(ask({ workload: [events], faults: [{ partition: ["1-6", "rest"], at: "10 s" }] }));
  expect(rowsIn(card, "before the fault").flatMap(({ notes = [] }) => notes)).toEqual(["to 99 % of the nodes"]);
});

test("a report that did not measure the time before its fault shows the whole run, and claims nothing of that time", () => {
  const report = ask({ cluster: { overlay: "ring" }, workload: [events], faults: [{ crash: 3, at: "20 s" }] });
  const runs = report.runs.map((run) => ({ ...run, measurements: { ...run.measurements, beforeFaults: undefined } }));
  const old = { ...report, runs };
  expect(rowsIn(runScorecard(old), "before the fault")).toEqual([]);
  const card = compared({ old, report });
  const [was, is] = textsOf(card, "whole run", "median update");
  expect([was, textsOf(card, "before the fault", "median update")[0]]).toEqual([is, "–"]);
  expect(card.footnotes.join()).not.toContain("no update");
});

test("a label in expect limits the whole run, and the table says so", () => {
  const fields = { workload: [events], faults: [{ partition: ["1-6", "rest"], at: "20 s", for: "20 s" }] };
  const report = ask({ ...fields, expect: { "slow update (p99)": { max: "1 s" } } });
  const card = runScorecard(report);
  expect(report.verdicts.map(({ met }) => met)).toEqual([false]);
  expect(textsOf(card, "before the fault", "slow update (p99)")).toEqual([expect.stringMatching(/ ms$/)]);
  expect(card.footnotes).toContain("`expect` limits the whole run, fault included");
});

describe("a design review", () => {
  const review = `version: 2
name: review
nodes: 12
network: { sites: { names: [eu, us, asia], latency: 40 ms, within: 1 ms } }
workload: [{ key: "load:{node}", every: 2 s, size: 64 B }]
sweep:
  cluster.overlay: [self-organizing, random, two-level]
`;
  const conditions = `  together:
    - labels: [no fault, hub lost, partition]
      faults: [[], [{ crash: 1, at: 20 s, restart: 10 s }], [{ partition: [eu, rest], at: 20 s, for: 10 s }]]
`;

  async function cardOf(command, text) {
    const folder = folderWith({ "review.yaml": text });
    const { code, out, err } = await gossipsim(folder, [command, "review.yaml", "--no-charts", "--no-html"]);
    expect(code, err).toBe(0);
    const written = /reports\/[^/\s]+/.exec(out)[0];
    const json = command === "sweep" ? "sweep.json" : "comparison.json";
    const card = JSON.parse(readFileSync(join(folder, written, json), "utf8")).scorecard;
    const groups = [...new Set(shownRows(card).map(({ group }) => group))];
    const summary = readFileSync(join(folder, written, "summary.md"), "utf8");
    for (const group of groups) expect([out.includes(group), summary.includes(`**${group}**`)]).toEqual([true, true]);
    return { ...card, groups };
  }

  test.for(["sweep", "compare"])(
    "has a column for each topology in %s, and a group for each fault",
    async (command) => {
      const card = await cardOf(command, review + conditions);
      expect([card.sides, card.groups]).toEqual([
        ["self-organizing", "random", "two-level"],
        ["no fault", "hub lost", "partition"],
      ]);
      const groupsWith = (label) => shownRows(card).flatMap((row) => (row.label === label ? row.group : []));
      expect(groupsWith("bytes per update")).toEqual(["no fault"]);
      expect(groupsWith("slowest update")).toEqual(["hub lost", "partition"]);
      for (const { label, cells } of card.rows.filter(({ metric }) => metric !== null)) {
        const lowest = Math.min(...cells.map(({ value }) => value ?? Infinity));
        for (const { value, ratio } of cells)
          if (ratio?.endsWith("×")) expect(Number.parseFloat(ratio) / (value / lowest), label).toBeCloseTo(1, 0.9);
      }
    },
  );

  test("has the usual rows once, where every condition is a fault", async () => {
    const card = await cardOf("sweep", review + conditions.replace("no fault, ", "").replace("[[], ", "["));
    expect(card.groups).toEqual(["before the fault", "hub lost", "partition"]);
  });

  test("has a group for each size", async () => {
    const card = await cardOf("sweep", `${review}  nodes: [6, 12]\n`);
    expect([card.sides.length, card.groups]).toEqual([3, ["6 nodes", "12 nodes"]]);
  });

  test("has the levels of a condition as columns, where nothing else varies", async () => {
    const card = await cardOf("sweep", review.replace(/ {2}cluster\.overlay.*\n/, "") + conditions);
    expect([card.sides, card.groups]).toEqual([
      ["no fault", "hub lost", "partition"],
      ["whole run", "before the fault", "fault"],
    ]);
  });
});
