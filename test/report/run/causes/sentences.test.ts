import { expect, test } from "vitest";
import { htmlText, prose } from "../../../../src/report/blocks/text.ts";
import { faultsClause } from "../../../../src/report/planned-faults.ts";
import { causeInRun, formatUnsettled } from "../../../../src/report/run/causes/causes.ts";
import { withUnitsTied, wrap } from "../../../../src/report/text-layout.ts";
import { parseScenario } from "../../../../src/scenario/parse.ts";
import { reportOf } from "../../simulated-report.ts";
import { namedBy } from "./named.ts";

test("a line to paste stays as it is, in a terminal of any width and on a page", () => {
  const line = "`expect: { dissemination.delivered: { min: 3 % }, dissemination.deliveries: { min: 0 } }`";
  const text = `after 5 s, add ${line}. Then run it again`;
  for (let width = 10; width < 140; width++) {
    expect(wrap(text, width).join("\n")).toContain(line);
    expect(wrap(text, width).join(" ")).toBe(text);
  }
  expect(htmlText(prose(text)).text).toContain(`<code>${line.slice(1, -1)}</code>`);
  expect(withUnitsTied("after 5 s")).toBe("after 5\u00A0s");
});

test.each([
  [["", ""], ""],
  [["{ at: 2 s, for: 3 s, partition: [[1], [2]] }"], "; partition from 2 s to 5 s"],
  [
    ["{ at: 2 s, partition: [[1], [2]] }, { at: 4 s, heal: all }, { at: 6 s, heal: all }"],
    "; partition from 2 s to 4 s",
  ],
  [
    ["{ at: 2 s, partition: [[1], [2]] }, { at: 3 s, heal: all }, { at: 5 s, for: 1 s, partition: [[1], [2]] }"],
    "; partition from 2 s to 3 s and partition from 5 s to 6 s",
  ],
  [["{ at: 2 s, crash: 1 }", "{ at: 2 s, crash: 1 }"], "; crash of node 1 at 2 s"],
  [["{ at: 2 s, crash: { random: 1 } }"], "; crash at 2 s"],
  [["{ at: 2 s, crash: 1 }", "{ at: 3 s, crash: 1 }"], "; faults: crash"],
  [["", "{ at: 3 s, crash: 1 }"], "; faults on some sides: crash"],
])("a heading names the faults %j", (sides, clause) => {
  const texts = sides.map(
    (fault) => `version: 2\nnetwork: { sites: { latency: 1 ms } }\ncluster: { nodes: 2 }\nfaults: [${fault}]`,
  );
  expect(faultsClause(texts.map((text) => parseScenario({ file: "a.yaml", text })))).toBe(clause);
});

test.for([
  [
    "cluster: { nodes: 6, overlay: { edges: [[1, 2], [2, 3], [3, b]] } }\nfaults: [{ at: 3 s, crash: 3 }, { at: 9 s, pause: 2, for: 50 ms }]",
    ["crash of node 3", " b "],
  ],
  [
    "protocol: { preset: memberlist-lan }\ncluster: { nodes: 6 }\nfaults: [{ at: 4 s, for: 25990 ms, partition: [[a], [b]] }]",
    ["partition of a from b", "10 ms"],
  ],
])("a side's cause names its fault: %s", { tags: "slow" }, ([fields, items]) => {
  const { runs, scenario } = reportOf(
    `duration: 30 s\nnetwork: { sites: { names: [a, b], latency: 20 ms } }\n${fields}`,
  );
  for (const item of items) expect(causeInRun(runs[0].measurements, scenario)).toContain(item);
});

test("a hub that is offered 40 KiB/s for an uplink of 12 is overloaded, and the cause names its link", () => {
  const [slow, fast] = ["100 kbit/s", "1 Mbit/s"].map((up) =>
    reportOf(`version: 2\nseeds: 1\nduration: 20 s\ncluster: { nodes: 5, overlay: star }
network: { sites: { latency: 5 ms }, host: { up: ${up} } }
workload: [{ key: "k:{seq}", from: 1, every: 1 s, size: 10 KiB }]`),
  );
  expect(namedBy(slow)).toEqual({ faults: [], nodes: [1], keys: [], settings: ["network.host.up"] });
  expect([slow, fast].map(({ runs, scenario }) => causeInRun(runs[0].measurements, scenario))).toEqual([
    expect.stringContaining("`network.host.up`"),
    null,
  ]);
});

test("a crash loop leaves connections unsettled, and a lasting split is not called so", () => {
  const [loop, split] = ["crash: 4, restart: 1 s, every: 10 s", "partition: [[1, 2], [3, 4]]"].map((fault) =>
    reportOf(`version: 2\nseeds: 1\nduration: 30 s\ncluster: { nodes: 4, overlay: line }
network: { sites: { latency: 5 ms } }\nfaults: [{ at: 5 s, ${fault} }]`),
  );
  expect([loop, split].map(({ runs }) => runs[0].measurements.settled.time)).toEqual([null, null]);
  expect([loop, split].map(formatUnsettled)).toEqual([expect.stringContaining("`measure.settle`"), null]);
});

test("one large update beside a light recurring workload is no overload, and arrives", { tags: "slow" }, () => {
  const report = reportOf(`version: 2
duration: 20 s
cluster: { nodes: 3, overlay: line }
network: { latency: 5 ms, host: 1 Mbit/s }
workload: [{ key: "load:{node}", every: 1 s, size: 64 B }, { key: image, from: 1, size: 3 MiB }]`);
  expect(report.runs[0].measurements.saturated[0].atEnd).toBe(true);
  expect(report.runs[0].metrics).toMatchObject({ overloaded: 0, "dissemination.delivered": 1 });
});
