import { expect, test } from "vitest";
import { formatDuration } from "../../../../src/kernel/units.ts";
import { membershipPicture } from "../../../../src/report/run/charts/chart-membership.ts";
import { buildReport } from "../../../../src/report/run/report.ts";
import { terminalSummary } from "../../../../src/report/run/summary/terminal.ts";
import { measured } from "../../../measure/support.ts";
import { parse } from "../../../scenario/support.ts";
import { noCourse } from "../../make-measurements.ts";

test.each([4, 5])("the table, the label and the curve of %s seeds have the same median", (count) => {
  const seeds = Array.from({ length: count }, (_, index) => index + 1);
  const scenario = parse(
    `name: x\nduration: 8 s\nseeds: ${count}\ncluster: { nodes: 6, join: { random: 1 } }\nnetwork: { sites: { latency: 5 ms } }\n`,
  );
  const report = buildReport(
    scenario,
    seeds.map((seed) => ({
      seed,
      fingerprint: `${seed}`,
      course: noCourse,
      measurements: measured(scenario, { seed }).measurements,
    })),
  );
  const times = report.runs.map(({ measurements }) => measurements.membership.time ?? Number.POSITIVE_INFINITY);
  const median = times.sort((a, b) => a - b)[Math.ceil(count / 2) - 1]!;

  const row = terminalSummary(report, 100)
    .split("\n")
    .find((line) => line.startsWith("  start-up "));
  expect(row).toMatch(new RegExp(`start-up +${formatDuration(median)} `));
  const [panel] = membershipPicture(report)!.panels;
  expect(panel!.marks!.map(({ label }) => label)).toContain(`start-up ${formatDuration(median)} (median)`);
  const curve = panel!.curves.find(({ label }) => label.includes("median"))!;
  expect(curve.points.find(({ y }) => y === 1)!.x).toBe(median);
});
