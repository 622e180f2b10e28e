import { describe, expect, it } from "vitest";
import { second } from "../../../../src/kernel/time.ts";
import { formatDuration } from "../../../../src/kernel/units.ts";
import type { Picture } from "../../../../src/report/charts/picture.ts";
import { comparisonPicture } from "../../../../src/report/compare/chart-comparison.ts";
import { membershipPicture } from "../../../../src/report/run/charts/chart-membership.ts";
import { runPictures } from "../../../../src/report/run/charts/charts.ts";
import { buildReport, type Report } from "../../../../src/report/run/report.ts";
import { terminalSummary } from "../../../../src/report/run/summary/terminal.ts";
import { reportOf as simulatedReport } from "../../../measure/support.ts";
import { outlineOf } from "../../charts/outline.ts";
import { madeReport } from "../../made-reports.ts";
import { makeMeasurements, makeScenario, runWith } from "../../make-measurements.ts";

const files = (report: Report) => runPictures(report).map(({ file }) => file);
const pictureOf = (report: Report, file: string) =>
  runPictures(report).find((picture) => picture.file === file) as Picture;

const side = (report: Report, label: string) => ({ ...report, label, look: { colour: "#0072b2" } });

function reportOf(...measurements: ReturnType<typeof makeMeasurements>[]): Report {
  const seeds = measurements.map((_, index) => index + 1);
  const runs = measurements.map((one, index) => runWith(one, index + 1));
  return buildReport(makeScenario({ seeds }), runs);
}

describe("the charts of a run", () => {
  it("show the measurements", async () => {
    const outlines = ["partition", "several-seeds"].flatMap((name) => runPictures(madeReport(name)).map(outlineOf));
    await expect(`${outlines.join("\n\n")}\n`).toMatchFileSnapshot("snapshots/charts.txt");
  });

  it("are left out if there is nothing to show", { tags: "slow" }, () => {
    expect(files(madeReport("never-complete"))).toEqual(["convergence", "membership"]);
    const keysOnly = runPictures(madeReport("no-descriptors"));
    expect(keysOnly.map(({ file }) => file)).not.toContain("membership");
    expect(keysOnly.find(({ file }) => file === "convergence")?.panels[0]?.y.title).toBe("deliveries made");
    expect(files(madeReport("regions"))).toContain("bandwidth-steady");
  });

  it("label totals with the measured window", () => {
    const whole = madeReport("regions");
    const measure = { ...whole.scenario.measure, from: 20 * second, to: 40 * second };
    const windowed = { ...whole, scenario: { ...whole.scenario, measure } };
    expect(pictureOf(windowed, "bytes-per-node").panels[0]!.y.title).toBe("payload, from 20 s to 40 s");
    const { panels } = comparisonPicture(side(whole, "a"), side(windowed, "b"));
    expect(panels.at(-1)!.y.title).toBe("whole run / from 20 s to 40 s");
  });

  it("stack the components up to the total bytes", () => {
    const report = madeReport("regions");
    const { perSecond } = report.runs[0]!.measurements.bytes;
    const [infos] = pictureOf(report, "bandwidth").panels[0]!.curves;
    expect(infos!.points).toHaveLength(61);
    expect(infos!.points[7]!.y).toBeCloseTo(perSecond.infos[7]!, 6);
  });

  it("do not count the last nanoseconds of a run as a second", () => {
    const made = makeMeasurements({}, { nodes: 10 });
    const { bin, ...series } = made.bytes.perSecond;
    const longer = Object.fromEntries(Object.entries(series).map(([name, values]) => [name, [...values, 5000]]));
    const bytes = { ...made.bytes, perSecond: { bin, ...(longer as unknown as typeof series) } };
    const { curves } = pictureOf(reportOf({ ...made, endTime: made.endTime + 3, bytes }), "bandwidth").panels[0]!;
    expect(Math.max(...curves.flatMap(({ points }) => points.map(({ y }) => y)))).toBeLessThan(1e6);
  });

  it("shorten long names of sites in the labels of faults so that they can be told apart", () => {
    const [one, other] = ["europe-west-frankfurt-am-main-rack-17-a", "europe-west-frankfurt-am-main-rack-17-b"];
    const fault = { from: second, to: 2 * second, words: `partition of ${one} from ${other}`, recovery: null };
    const made = makeMeasurements({ faults: [fault] }, { endTime: 10 * second, bin: second });
    const [band] = pictureOf(reportOf(made), "convergence").panels[0]!.bands ?? [];
    expect(band?.label).toBe("partition of europe-west-…n-rack-17-a from europe-west-…n-rack-17-b");
  });

  it("mark faults as named bands in all charts over time", () => {
    const fault = { from: 2 * second, to: 5 * second, words: "partition of eu from us", recovery: null };
    const forGood = { from: 7 * second, to: null, words: "crash of node 3", recovery: null };
    const made = makeMeasurements({ faults: [fault, forGood] }, { endTime: 10 * second, bin: second });
    const expected = [
      { from: 2 * second, to: 5 * second, label: "partition of eu from us" },
      { from: 7 * second, to: 10 * second, label: "crash of node 3, for good" },
    ];
    for (const file of ["convergence", "bandwidth"])
      expect(pictureOf(reportOf(made), file).panels[0]!.bands).toEqual(expected);
    const { panels } = comparisonPicture(side(reportOf(made), "a"), side(reportOf(made), "b"));
    expect(panels.find(({ name }) => name === "bandwidth")!.bands).toEqual(expected);
    const { bands } = pictureOf(reportOf(made, { ...made, faults: [fault] }), "bandwidth").panels[0]!;
    expect(bands!.map(({ label }) => label.endsWith(", in some runs"))).toEqual([false, true]);
  });
});

describe("the median of several seeds", () => {
  const runOf = (time: number | null) => {
    const series = [{ time: 0, share: 0 }, ...(time === null ? [] : [{ time, share: 1 }])];
    const membership = { time, complete: time !== null, changes: [], series, down: 0 };
    return makeMeasurements({ membership }, { endTime: 10 * second, bin: second });
  };
  const runs = [4.78, 1.2, 4.09, 5.48].map((seconds) => runOf(seconds * second));

  it.each([
    ["of an even number", runs, "4.09 s"],
    ["with seeds that never get there", [...runs, runOf(null), runOf(null)], "4.78 s"],
  ])("%s is the same in label, curve and table", (_, runs, expected) => {
    const report = reportOf(...runs);
    const { marks, curves } = pictureOf(report, "convergence").panels[0]!;
    expect(marks![0]!.label).toContain(`start-up ${expected} (median`);
    expect(curves.find(({ label }) => label.endsWith("median"))!.points.find(({ y }) => y === 1)!.x).toBe(marks![0]!.x);
    const row = terminalSummary(report, 100).match(/^ {2}start-up +(\S+ \S+)/m);
    expect(row![1]).toBe(expected);
  });

  it.each([4, 5])("of %i simulated runs is the same in label, curve and table", (seeds) => {
    const cluster = { nodes: 6, join: { random: 1 } };
    const report = simulatedReport({ duration: "8 s", seeds, cluster, network: { sites: { latency: "5 ms" } } });
    const times = report.runs.map(({ measurements }) => measurements.membership.time ?? Number.POSITIVE_INFINITY);
    const median = times.sort((a, b) => a - b)[Math.ceil(seeds / 2) - 1]!;
    const { marks, curves } = membershipPicture(report)!.panels[0]!;
    expect(marks!.map(({ label }) => label)).toContain(`start-up ${formatDuration(median)} (median)`);
    expect(curves.find(({ label }) => label.includes("median"))!.points.find(({ y }) => y === 1)!.x).toBe(median);
    const [row] = terminalSummary(report, 100).match(/^ {2}start-up .*/m)!;
    expect(row).toMatch(new RegExp(`start-up +${formatDuration(median)} `));
  });
});

describe("the chart of a comparison", () => {
  it("names the setting that was compared, or the reports", () => {
    const [a, b] = ["full", "delta"].map((highWaterStamps) => {
      const made = makeScenario();
      const protocol = { ...made.protocol, highWaterStamps } as typeof made.protocol;
      return buildReport({ ...made, protocol }, [runWith(makeMeasurements())]);
    });
    const picture = comparisonPicture(side(a!, "a.yaml"), side(b!, "b.yaml"));
    expect(picture.heading).toBe("made-up\nhigh water stamps: full against delta");
    expect(picture.panels[1]!.curves.map(({ label }) => label)).toEqual(["a.yaml", "b.yaml"]);
    expect(comparisonPicture(side(a!, "a.yaml"), side(a!, "b.yaml")).heading).toBe("a.yaml against b.yaml");
  });

  it("has membership, dissemination, bytes over time and by component", async () => {
    const [a, b] = [madeReport("partition"), madeReport("several-seeds")];
    const outline = outlineOf(comparisonPicture(side(a, "before"), side(b, "after")));
    await expect(`${outline}\n`).toMatchFileSnapshot("snapshots/chart-comparison.txt");
  });
});
