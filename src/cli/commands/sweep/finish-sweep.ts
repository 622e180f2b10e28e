import { resolve } from "node:path";
import { assertDefined } from "../../../kernel/assert.ts";
import { formatDuration } from "../../../kernel/units.ts";
import { renderPage } from "../../../report/html/page.ts";
import { settingRemarks } from "../../../report/run/remarks.ts";
import { visibleText } from "../../../report/safe-text.ts";
import { formatSubject } from "../../../report/subject.ts";
import { pageTemplate } from "../../../runner/files/page-template.ts";
import { writeReportFolder } from "../../../runner/files/report-folder.ts";
import type { Io } from "../../../runner/io.ts";
import { hasUsualScope } from "../../../runner/jobs/run-expectations.ts";
import { shellCommand } from "../../../runner/shell-command.ts";
import type { MetricName } from "../../../scenario/metrics/catalog.ts";
import { dueMetrics } from "../../../scenario/metrics/meaning.ts";
import { isOverlayRemark } from "../../../scenario/overlay/file/named-graph.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { judgePoint } from "../../../studies/sweep/plan/judge-point.ts";
import type { Plan, PlannedRun } from "../../../studies/sweep/plan/plan.ts";
import { analyseSweep } from "../../../studies/sweep/report/analysis.ts";
import { sweepJson } from "../../../studies/sweep/report/json.ts";
import { runsTable } from "../../../studies/sweep/report/runs-table.ts";
import { sizeAxisOf } from "../../../studies/sweep/report/size-axis.ts";
import { sweepMarkdown } from "../../../studies/sweep/report/summary.ts";
import type { FailedSweepRun, SweepResult, SweepRun } from "../../../studies/sweep/report/sweep.ts";
import { sweepTerminal } from "../../../studies/sweep/report/terminal.ts";
import { type ChartFormat, drawCharts } from "../draw-charts.ts";
import { tableFiles } from "../table-files.ts";

export interface SweepOutput {
  /** Folder of the report, as the user would name it. */
  readonly folder: string;
  readonly charts: ChartFormat;
  /** Whether to write sweep.csv as Parquet, too. */
  readonly parquet: boolean;
  /** Whether to write the interactive report. */
  readonly html: boolean;
  /** How many points get a page of their run beside it. */
  readonly pages: number;
  /** Print nothing but errors, and the JSON asked for. */
  readonly quiet: boolean;
  /** Print sweep.json instead of the summary. */
  readonly json: boolean;
}

/** What a journal holds of a run. */
export type FinishedSweepRun = Omit<SweepRun, "seed">;

interface SweepOutcome {
  /** Null for a run that no journal holds. */
  readonly finished: (run: PlannedRun) => FinishedSweepRun | null;
  readonly failed: readonly FailedSweepRun[];
}

/** Writes the report on the runs of a plan that the journals hold, and prints its summary. */
export async function finishSweep(plan: Plan, outcome: SweepOutcome, output: SweepOutput, io: Io): Promise<void> {
  const { folder, quiet } = output;
  const result = resultOf(plan, outcome);
  const analysis = analyseSweep(result);
  const files = new Map<string, string | Uint8Array | Iterable<string | Uint8Array>>();
  // An interrupted sweep still ends with a report.
  const interrupted = new AbortController().signal;
  const warn = (warning: string): void => {
    if (!quiet) io.err(`gossipsim: ${warning}\n`);
  };
  const json = sweepJson(analysis);
  for (const [name, content] of await tableFiles("sweep", () => runsTable(result), output)) files.set(name, content);
  files.set("sweep.json", json);
  const makePictures = async () => (await import("../../../studies/sweep/report/charts.ts")).sweepPictures(analysis);
  const charts = await drawCharts(makePictures, files, {
    charts: output.charts,
    chartSettings: plan.study.charts,
    interrupted,
    warn,
  });
  const commands = { command: plan.command, commandOf: plan.commandFor, setLine };
  files.set("summary.md", sweepMarkdown(analysis, { charts, ...commands }));
  if (output.html) {
    const { sweepPage } = await import("../../../studies/sweep/report/sweep-page.ts");
    const { makeRunPages } = await import("./run-pages.ts");
    const pages = await makeRunPages(plan, analysis, output, io);
    for (const { file, text } of pages.values()) files.set(file, text);
    const pictures = charts.map(({ title, file }) => ({ title, png: files.get(file) as Uint8Array }));
    const pageOf = (point: number) => pages.get(point)?.file ?? null;
    const page = sweepPage(analysis, { pictures, pageOf, ...commands });
    files.set("report.html", renderPage(pageTemplate(), page));
  }
  await writeReportFolder(resolve(io.cwd, folder), folder, files, interrupted);
  if (output.json) io.out(json);
  else if (!quiet) io.out(visibleText(`${sweepTerminal(analysis, io.textWidth(), setLine)}  report: ${folder}\n`));
}

function setLine(settings: readonly string[]): string {
  return shellCommand(settings.flatMap((setting) => ["--set", setting]));
}

function resultOf({ study, seeds, runs }: Plan, { finished, failed }: SweepOutcome): SweepResult {
  const { scenario, sweep } = study;
  const { points } = sweep;
  // Points may differ in their protocols, but the runs of one point do not.
  const measured = points.flatMap((_, point) => {
    for (const index of seeds.keys()) {
      const run = finished(assertDefined(runs[index * points.length + point]));
      if (run !== null) return dueMetrics(run.metrics);
    }
    return [];
  });
  const kinds = kindsOfPoints(study);
  return {
    name: scenario.name,
    subject: formatSubject(kinds),
    remarks: [...new Set(kinds.flatMap((kind) => remarksOn(kind, sweep)))].slice(0, 2),
    description: scenario.description,
    axes: sweep.axes.map(({ written: _, ...axis }) => axis),
    points,
    seeds,
    metrics: sweep.metrics ?? usualMetrics(kinds),
    runsOf: (point) =>
      seeds.flatMap((seed, index) => {
        const run = finished(assertDefined(runs[index * points.length + point]));
        return run === null ? [] : [{ ...run, seed, metrics: { ...unrecorded(run), ...run.metrics } }];
      }),
    measured: [...new Set(measured)],
    failed,
    ...(scenario.expect.length === 0 && scenario.invariants === null
      ? {}
      : {
          expect: {
            limits: scenario.expect.filter(
              (expectation) => expectation.share === undefined && hasUsualScope(expectation, scenario),
            ),
            judge: (point, runs) => judgePoint(study, point, runs),
          },
        }),
  };
}

function remarksOn(scenario: Scenario, { axes, metrics }: Plan["study"]["sweep"]): string[] {
  const { start, overlay, descriptors } = scenario.cluster;
  const isFitted = (sizeAxisOf(axes)?.nodes.length ?? 0) > 2 && (metrics?.includes("membership.time") ?? descriptors);
  // On a fixed overlay, gossip often takes less time than the nodes take to start.
  const isFlattened = isFitted && overlay !== undefined && start.within > 0;
  const flattened = `membership.time includes the ${formatDuration(start.within)} within which nodes start, which lowers its exponent; --set cluster.start.within=0s leaves that out`;
  return [
    ...scenario.remarks.filter(isOverlayRemark),
    ...settingRemarks(scenario),
    ...(isFlattened ? [flattened] : []),
  ];
}

/** A run of an older version has no value for newer metrics. */
function unrecorded({ metrics }: FinishedSweepRun): Record<string, null> {
  return Object.fromEntries(dueMetrics(metrics).map((name) => [name, null]));
}

/** Most studies ask for time against bytes. */
function usualMetrics(kinds: readonly Scenario[]): MetricName[] {
  const hasMembership = kinds.some(({ cluster }) => cluster.descriptors);
  // Protocols differ in what they add to their payload.
  const isOneProtocol = new Set(kinds.map(({ protocol }) => protocol.preset)).size === 1;
  return [hasMembership ? "membership.time" : "dissemination.t99.p99", isOneProtocol ? "bytes.total" : "bytes.wire"];
}

/** The scenario of one point for each combination of protocol, policy and overlay. */
function kindsOfPoints({ sweep, settingsAt, scenarioAt }: Plan["study"]): Scenario[] {
  const isOfKind = (setting: string) =>
    /^(?:protocol(?:\.(?:preset|module|program|policy|release))?|cluster\.overlay(?:\.kind|\.file)?)=/.test(setting);
  const firsts = new Map<string, number>();
  for (const point of sweep.points.keys()) {
    const kind = settingsAt(point).filter(isOfKind).join();
    if (!firsts.has(kind)) firsts.set(kind, point);
  }
  return [...firsts.values()].map(scenarioAt);
}
