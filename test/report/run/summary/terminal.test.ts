import { describe, expect, it, test } from "vitest";
import { formatMembership } from "../../../../src/report/run/summary/rows.ts";
import { briefSummary, terminalSummary } from "../../../../src/report/run/summary/terminal.ts";
import { wrap } from "../../../../src/report/text-layout.ts";
import { undecidedText } from "../../../../src/tools/explain/report/undecided-text.ts";
import { madeReport, madeReports } from "../../made-reports.ts";
import { makeMeasurements } from "../../make-measurements.ts";
import { reportOf } from "../../simulated-report.ts";

it.each(Object.keys(madeReports))("the terminal's summary reads well: %s", async (name) => {
  const text = terminalSummary(madeReport(name), 100);
  for (const line of text.split("\n").slice(1)) expect(line.length).toBeLessThanOrEqual(100);
  expect(text).not.toMatch(/NaN|undefined|null|Infinity| $/m);
  await expect(text).toMatchFileSnapshot(`snapshots/terminal-${name}.txt`);
});

describe("formatMembership", () => {
  const { membership } = makeMeasurements();

  it("states the largest share if membership was never complete", () => {
    const series = [
      { time: 0, share: 0.1 },
      { time: 5, share: 0.91 },
      { time: 9, share: 0.87 },
    ];
    const never = { ...membership, time: null, complete: false, series };
    expect(formatMembership(makeMeasurements({ membership: never }))).toBe(
      "never complete: at best 91 %, 87 % known at the end",
    );
  });

  it("gives the number of losses if there are many", () => {
    const changes = Array.from({ length: 9 }, (_, index) => ({ time: (index + 1) * 1e8, complete: index % 2 === 1 }));
    const lost = { ...membership, changes, complete: false, series: [{ time: 9e8, share: 0.98 }] };
    expect(formatMembership(makeMeasurements({ membership: lost }))).toBe(
      "complete at 310 ms, then lost 5 times, last change at 900 ms; not complete at the end (98 % known)",
    );
  });
});

const isNoAdvice = (line: string) => !line.startsWith("  advice");
const network = "network: { sites: { latency: 5 ms } }";
const quiet = `duration: 12 s\n${network}`;

test("a healthy run answers in a few lines", () => {
  const expectations = "expect: { membership.time: { max: 5 s }, bytes.total: { max: 1 KiB } }";
  const text = briefSummary(reportOf(`${quiet}\ncluster: { nodes: 4 }\n${expectations}`), 100, [["report", "a.html"]]);
  expect(text.trimEnd().split("\n")).toEqual([
    "small: 4 nodes, seed 1, 12 s of virtual time; cockroach-2.1 with database traffic, no fixed topology, version 1",
    "",
    expect.stringMatching(/^ {2}delivery +delivered +100 %$/),
    expect.stringMatching(/^ {2}time +median update +[\d.]+ ms {2}to 99 % of the nodes$/),
    expect.stringMatching(/^ {12}start-up +[\d.]+ m?s$/),
    expect.stringMatching(/^ {2}traffic +cold-start bytes +[\d.]+ KiB$/),
    expect.stringMatching(/^ {12}all nodes, steady +[\d.]+ KiB\/s$/),
    expect.stringMatching(/^ {12}busiest node, steady +node 1: [\d.]+ (Ki)?B\/s$/),
    "  one seed cannot show noise; for more, add `--seeds 10`",
    "",
    expect.stringMatching(/^ {2}✓ start-up: /),
    expect.stringMatching(/^ {2}✗ payload: /),
    "  report          a.html",
  ]);
});

test("`scorecard` adds a row, keeps the others, and changes no event", { tags: "slow" }, () => {
  const [usual, added] = ["", "scorecard: hops.max"].map((more) =>
    reportOf(`${quiet}\ncluster: { nodes: 4, overlay: line }\n${more}`),
  );
  const [before, after] = [usual, added].map((report) => briefSummary(report, 100, []));
  expect(after).toMatch(/\n {2}other +hops at arrival, max +3\n/);
  expect(after.replace(/.*hops at arrival.*\n/, "")).toBe(before);
  expect(added.runs[0].fingerprint).toBe(usual.runs[0].fingerprint);
});

test("a number is never parted from its unit", () => {
  const withUnits = ["> 55 s", "2 min 5 s", "3.71 KiB/s", "99 %", "4.43 ×", "60 µs"];
  const quantities = [...withUnits, "node 3", "a: { b: c, d: e }", "b ::error::"];
  for (let room = 1; room < 60; room++) {
    const text = wrap(quantities.join(", and "), room).join("\n");
    for (const quantity of quantities) expect(text).toContain(quantity);
  }
});

test("a client without an id that only listens has a connection", () => {
  const report = reportOf(
    `${quiet}\ncluster: { nodes: 2, descriptors: false }\nworkload: [{ key: x, from: 1, at: 5 s, size: 9 B }]`,
  );
  expect(terminalSummary(report, 100)).toContain("1 opened; 1 open at the end, diameter 1");
});

test("a refused value is named with its key and node", () => {
  const report = reportOf(`${quiet}
cluster: { nodes: 3 }
workload:
  - { use: cockroach-25.4 }
  - { key: "setting:a", from: 3, at: 4 s, size: 20 B }
  - { key: "setting:a", from: 1, at: 6 s, size: 30 B }
faults: [{ at: 3 s, clock: { node: 3, offset: 8 s } }]`);
  for (const text of [briefSummary(report, 100, []), terminalSummary(report, 100)])
    expect(text).toMatch(/\n {2}refused +node 1 could not publish "setting:a" at 6 s/);
});

describe("when membership never completes, the last line and explain have the cause", () => {
  test.each([
    ["duration: 3 s\ncluster: { nodes: 16, join: ring }", "of 16 nodes"],
    ["duration: 3 s\ncluster: { nodes: 16, join: ring, start: { ids: at-start } }", "% of the members"],
    ["duration: 20 ms\ncluster: { nodes: 9, start: { within: 0 s, ids: at-start } }", "20 ms"],
    ["cluster: { nodes: 4, join: { lists: { 1: [2], 2: [1], 3: [4], 4: [3] } } }", "2 of 4 nodes"],
    ["cluster: { nodes: 5, join: { lists: { 1: [2], 2: [1], 3: [4, 1], 4: [5], 5: [4] } } }", "2 of 5 nodes"],
    ["cluster: { nodes: 4 }\nfaults: [{ at: 0 s, partition: [[1, 2], [3, 4]] }]", "partition of nodes 1–2"],
    ["cluster: { nodes: 4 }\nfaults: [{ at: 0 s, crash: [1] }]", "crash of node 1"],
    ["cluster: { nodes: 9 }\nnetwork: { loss: 70 %, sites: { latency: 5 ms } }", "of 9 nodes"],
    ["cluster: { nodes: 3 }\nnetwork: { connectTimeout: 1 s, sites: { latency: 600 ms } }", "2 of 3 nodes"],
    ["cluster: { nodes: 6 }\nnetwork: { host: { up: 2 kbit/s }, sites: { latency: 5 ms } }", "`network.host.up`"],
  ])("%j", (fields, cause) => {
    const defaults = [fields.includes("duration") ? "" : "duration: 12 s", fields.includes("network") ? "" : network];
    const report = reportOf([...defaults, fields].join("\n"));
    const last = briefSummary(report, 1000, [["report", "a.html"]])
      .trimEnd()
      .split("\n")
      .findLast(isNoAdvice);
    expect(last).toMatch(/^ {2}cause /);
    expect(last).toContain(cause);
    expect(undecidedText(report, "membership.time", 1000)).toContain(cause);
    expect(terminalSummary(report, 1000)).toContain(cause);
  });
});

test.each([
  ["{ at: 6 s, partition: [[1, 2], [3, 4]] }", "partition of nodes 1–2 from nodes 3–4"],
  ["{ at: 6 s, pause: [4] }", "pause of node 4"],
])("the last line names %s if updates are missed", (fault, name) => {
  const report = reportOf(`duration: 30 s\n${network}\ncluster: { nodes: 4 }\nfaults: [${fault}]`);
  const last = briefSummary(report, 1000, []).trimEnd().split("\n").findLast(isNoAdvice);
  expect(last).toMatch(new RegExp(`^ {2}cause .*updates.*${name}`));
});

test("nodes without a sentinel never settle, which --verbose and explain say", () => {
  const report = reportOf(
    `${quiet}\ncluster: { nodes: 4, autoSentinel: false }\nworkload: [{ key: a, from: 1, size: 10 B }]`,
  );
  for (const text of [terminalSummary(report, 1000), undecidedText(report, "settled.time", 1000)])
    expect(text).toContain("`measure.settle`");
});

test("updates that arrive after the user's deadline are called late, not lost", () => {
  const report = reportOf(`${quiet}\ncluster: { nodes: 2 }\nmeasure: { deadline: 1 ms }`);
  expect(briefSummary(report, 1000, [])).toMatch(/every node in time\n[\s\S]*cause .* every node in time: /);
});
