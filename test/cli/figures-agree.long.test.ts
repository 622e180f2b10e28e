import { readFileSync } from "node:fs";
import { join } from "node:path";
import Papa from "papaparse";
import { expect, test } from "vitest";
import { runScorecard } from "../../src/report/run/summary/run-scorecard.ts";
import type { Scorecard } from "../../src/report/scorecard/scorecard.ts";
import fc from "../property.ts";
import { isRelease, sampleSeed } from "../tier.ts";
import { folderWith, gossipsim } from "./support.ts";

const overlays = ["ring", "star"];

const faults = [
  "[{ at: 8 s, for: 3 s, partition: [[eu], [us]] }]",
  "[{ at: 6.5 s, crash: { random: 2, of: 3-8 } }]",
  "[]",
  "[{ at: 8 s, crash: 1, restart: 2 s }]",
];

const windows = [
  "version: 2\nwarmup: 4 s",
  "version: 2\nwarmup: 4 s\nmeasure: { to: 12 s }",
  "measure: { from: 5 s }",
  "",
];

const drawn = fc.record({
  preset: fc.constantFrom("cockroach-25.4", "cockroach-2.1", "memberlist-lan"),
  nodes: fc.integer({ min: 8, max: 12 }),
  latency: fc.integer({ min: 2, max: 60 }),
  size: fc.integer({ min: 10, max: 600 }),
  key: fc.constantFrom('"k:{node}", from: all, every: 2 s', '"k:{seq}", from: 2, every: 700 ms', "k, from: 2, at: 9 s"),
  seed: fc.integer({ min: 1, max: 1000 }),
});

// Faults and windows take turns, so that a small sample has each of them.
const scenarios = (await fc.sample(drawn, { seed: sampleSeed, numRuns: isRelease ? 32 : 4 })).map(
  ({ preset, nodes, latency, size, key, seed }, index) => `name: s
${windows[(index + (index >> 2)) % 4]}
duration: 15 s
seeds: [${seed}, ${seed + 1}, ${seed + 2}]
protocol: { preset: ${preset} }
cluster: { nodes: ${nodes}, overlay: ring }
network: { sites: { names: [eu, us], latency: ${latency} ms, within: 1 ms } }
workload: [{ key: ${key}, size: ${size} B }]
faults: ${faults[index % 4]}
sweep: { cluster.overlay: [${overlays}] }
charts: { width: 700 }
`,
);

async function written(text: string, command: string, folder: string, ...flags: string[]) {
  const cwd = folderWith({ "s.yaml": text });
  const { code, err } = await gossipsim(cwd, [command, "s.yaml", "-q", "--no-html", ...flags]);
  expect(code, err).toBeLessThan(2);
  const path = (file: string) => join(cwd, "reports", folder, file);
  const rows = (figure: string) =>
    Papa.parse(readFileSync(path(`${figure}.csv`), "utf8").trim(), { header: true, dynamicTyping: true }).data;
  return {
    rows,
    json: (file: string) => JSON.parse(readFileSync(path(`${file}.json`), "utf8")),
    /** The rows of one series that have a value in the column. */
    curve: (figure: string, series: string, column: string) =>
      rows(figure).filter((row) => row.series === series && row[column] != null),
  };
}

const cellsOf = (card: Scorecard, side: number) => (metric: string) =>
  card.rows.find((row) => row.metric === metric)?.cells[side]?.value;

type Written = Awaited<ReturnType<typeof written>>;
type Cells = ReturnType<typeof cellsOf>;

function expectShares({ curve }: Written, series: string, cell: Cells): void {
  const last = curve("convergence", series, "deliveries_made_share").at(-1);
  expect(last.deliveries_made_share).toBeCloseTo(cell("dissemination.delivered"), 3);
}

/** The area below a curve of steps is the window's total. A step across its edge may have its bytes on either side. */
function expectArea(steps: Record<string, number>[], column: string, { from = 0, to = Infinity }, total: number): void {
  let [inside, touching] = [0, 0];
  for (const [index, step] of steps.slice(0, -1).entries()) {
    const [start, end] = [step.virtual_time_ns, steps[index + 1].virtual_time_ns];
    const bytes = (step[column] * (end - start)) / 1e9;
    if (start >= from && end <= to) inside += bytes;
    if (end > from && start < to) touching += bytes;
  }
  expect(total).toBeGreaterThan(inside - 0.5);
  expect(total).toBeLessThan(touching + 0.5);
}

test.each(scenarios)("the default figures say what the scorecard says: scenario %#", async (text) => {
  const run = await written(text, "run", "s");
  const report = run.json("report");
  const [own, window] = [cellsOf(runScorecard(report), 0), report.scenario.measure];
  expectShares(run, "s", own);
  const sent = "sent_bytes_per_second";
  expectArea(run.curve("bandwidth", "total on the wire", sent), sent, window, own("bytes.wire"));
  const rate = "wire_bytes_sent_bytes_per_second";
  const rates = run.curve("bytes-per-node", "sent", rate).map((row) => row[rate]);
  expect(Math.max(...rates)).toBeCloseTo(own("bytes.wirePerSecondPerNode.max"), 3);

  const compared = await written(text, "compare", "s-compared");
  const swept = await written(text, "sweep", "s-sweep");
  for (const [side, series] of overlays.entries()) {
    const [ofCompare, ofSweep] = [compared.json("comparison"), swept.json("sweep")].map(({ scorecard }) =>
      cellsOf(scorecard, side),
    );
    for (const [files, cell] of [
      [compared, ofCompare],
      [swept, ofSweep],
    ] as const) {
      expectShares(files, series, cell);
      // The curve also counts what lies outside the measured window.
      const total = files.curve("convergence", series, "wire_bytes").at(-1).wire_bytes;
      if (window.from || window.to) expect(total).toBeGreaterThan(cell("bytes.wire"));
      else expect(total).toBeCloseTo(cell("bytes.wire"), 3);
    }
    const parts = ["updates", "background"].map((part) => `${part}_sent_bytes_per_second`);
    const [updates, background] = parts.map((column) => compared.curve("comparison", series, column));
    const steps = updates.map((row, at) => ({ ...row, [rate]: row[parts[0]] + background[at][parts[1]] }));
    expectArea(
      steps.length > 0 ? steps : compared.curve("comparison", series, rate),
      rate,
      window,
      ofCompare("bytes.wire"),
    );
    for (const metric of swept.json("sweep").drawn.slice(0, 2)) {
      const [, , , value] = swept
        .rows(metric)
        .map(Object.values)
        .find(([, name, level]) => name === metric && level === series);
      // Where only some seeds finished, the cell has no value, and the figure a marked lower bound.
      const mean = ofSweep(metric) ?? swept.json("sweep").points[side].metrics[metric].mean;
      expect(value / mean).toBeCloseTo(1, 6);
    }
  }
});

const regions = `version: 2
name: s
duration: 20 s
cluster: { nodes: 6 }
network: { sites: { names: [eu, us], latency: 40 ms, within: 1 ms } }
workload: [{ key: "k:{seq}", from: 1, every: 50 ms, size: 10 B }]
faults: [{ at: 10 s, for: 4 s, partition: [[eu], [us]] }]
`;

test("a run's `convergence` shows a partition on the user's keys, and keeps membership in its CSV", async () => {
  const run = await written(regions, "run", "s");
  const updates = run.curve("convergence", "s", "update_time_ns");
  const during = updates.filter(({ time_of_publication_ns: at }) => at >= 10e9 && at < 14e9);
  expect(during.length).toBeGreaterThan(10);
  expect(updates.length).toBeLessThanOrEqual(128);
  for (const row of during) expect(row.time_of_publication_ns + row.update_time_ns).toBeGreaterThan(14e9);
  expect(Math.max(...updates.map((row) => row.update_time_ns))).toBe(
    run.json("report").runs[0].metrics["dissemination.t99.max"],
  );
  expect(run.curve("convergence", "s", "membership_known_share")).not.toEqual([]);
});

test("a sweep draws every alternative, says what it leaves out, and keeps shares linear", async () => {
  const text = `version: 2
name: s
cluster: { nodes: 12 }
network: { sites: { latency: 5 ms } }
workload: [{ key: k, from: 1, at: 7 s, size: 10 B }]
faults: [{ at: 6 s, crash: { random: 10 %, of: 2-12 } }]
sweep:
  faults.0.crash.random: [5 %, 10 %, 20 %, 40 %, 80 %]
  cluster.overlay: [ring, grid, random]
  metrics: [dissemination.delivered]
charts: { figures: [bytes] }
`;
  const { pictures } = (await written(text, "sweep", "s-sweep")).json("figures");
  const [curves, shares] = ["convergence", "dissemination.delivered"].map((name) =>
    pictures.find(({ file }) => file === name),
  );
  const bytes = curves.panels.find(({ name }) => name === "bytes");
  expect(bytes.curves.map(({ label }) => label)).toEqual(
    [5, 20, 80].flatMap((share) => ["ring", "grid", "random"].map((shape) => `${share} % · ${shape}`)),
  );
  expect(curves.notes[1]).toMatch(/9 of 15 points are drawn, without 10 %, 40 %/);
  expect(bytes.bands.map(({ label }) => label)).toEqual(["warm-up", "crash, for good"]);
  expect(shares.panels[0]).toMatchObject({ x: { logarithmic: false }, y: { from: 0, to: 1 } });
  expect(shares.panels[0].y.logarithmic).toBeUndefined();
});

test("a sweep draws the time of each kind of key that its table has", async () => {
  const text = `version: 2
cluster: { nodes: 4, overlay: line }
network: { sites: { latency: 20 ms } }
workload: [{ key: "beat:{node}", from: all, every: 1 s, size: 9 B }, { key: big, from: 1, every: 3 s, size: 50 kB }]
sweep: { network.host.up: [5 Mbit/s, 50 Mbit/s] }
charts: { figures: [dissemination.t99.p50] }
`;
  const swept = await written(text, "sweep", "s-sweep");
  const median = "dissemination.t99.p50";
  for (const [panel, kind] of [
    ["beat", "beat:*"],
    ["big", "big"],
  ]) {
    const { cells } = swept.json("sweep").scorecard.rows.find(({ metric }) => metric === `${median}.${kind}`);
    const drawn = swept.rows(median).filter(({ figure }) => figure === `${median}.${panel}`);
    expect(drawn.map((row) => row.time_by_kind_ns)).toEqual(cells.map(({ value }) => value));
  }
});
