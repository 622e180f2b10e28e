import { resolve } from "node:path";
import { buildReport, interruptedReport, type Report, serializeReport } from "../../../report/run/report.ts";
import { seriesTable } from "../../../report/run/summary/series-table.ts";
import { briefSummary, terminalSummary } from "../../../report/run/summary/terminal.ts";
import { visibleText } from "../../../report/safe-text.ts";
import { aligned } from "../../../report/text-layout.ts";
import type { ScenarioResults } from "../../../runner/batch-plan.ts";
import { pageTemplate } from "../../../runner/files/page-template.ts";
import { writeReportFolder } from "../../../runner/files/report-folder.ts";
import { recordingFile, statusFile } from "../../../runner/files/report-parts.ts";
import { figuresFile, figuresJson } from "../../../runner/files/stored-figures.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { allRunPictures, type DrawingOptions, drawCharts } from "../draw-charts.ts";
import { tableFiles } from "../table-files.ts";

/** `runs` is never empty. */
export interface ScenarioRuns extends Omit<ScenarioResults, "loaded" | "index"> {
  readonly scenario: Scenario;
  readonly isInterrupted?: boolean;
}

export interface ReportOptions extends DrawingOptions {
  /** Folder to write to, relative to `cwd`; undefined: write nothing. */
  readonly folder: string | undefined;
  readonly cwd: string;
  readonly parquet: boolean;
  readonly html: boolean;
  /** Shell command that repeats the first run. */
  readonly command: string;
  /** How the overlay's file was read; null without one. */
  readonly overlayReading: string | null;
  /** Columns of the summary. */
  readonly width: number;
  /** Whether the summary has everything, and not only the answer. */
  readonly verbose: boolean;
  /** Printed before the run, and not again. */
  readonly shownRemarks: readonly string[];
}

/** Builds and writes the report of a scenario. Returns its texts, and whether all expectations were met. */
export async function reportScenario(
  results: ScenarioRuns,
  options: ReportOptions,
): Promise<{ readonly report: Report; readonly json: string; readonly summary: () => string; readonly met: boolean }> {
  const { folder, cwd, interrupted } = options;
  const { scenario, runs, failed, recording, statuses } = results;
  const report = results.isInterrupted ? interruptedReport(scenario, results) : buildReport(scenario, runs, failed);
  const json = serializeReport(report);
  if (folder !== undefined) {
    const files = new Map<string, string | Uint8Array | Iterable<string | Uint8Array>>([
      ["report.json", json],
      ...(await tableFiles("series", () => seriesTable(report), options)),
      ...(statuses === null ? [] : [[statusFile, statuses] as const]),
    ]);
    const { chartSettings: settings = {} } = options;
    if (Object.keys(settings).length > 0) files.set(figuresFile, figuresJson({ settings, pictures: [] }));
    const drawn = await drawCharts(() => allRunPictures({ report, recording }, settings), files, options);
    const { renderPage, renderSummary } = await import("../../../report/html/page.ts");
    const { runPage } = await import("../../../report/run/summary/page.ts");
    const page = runPage(report, { recording, ...drawn, command: options.command });
    files.set("summary.md", renderSummary(page));
    if (options.html) {
      files.set("report.html", renderPage(pageTemplate(), page));
      if (recording !== null) files.set(recordingFile, recording);
    }
    await writeReportFolder(resolve(cwd, folder), folder, files, interrupted);
  }
  return {
    report,
    json,
    summary: () => visibleText(withReading(summaryOf(report, options), options)),
    met: report.verdicts.every(({ met }) => met),
  };
}

function summaryOf(report: Report, { folder, html, width, verbose, shownRemarks }: ReportOptions): string {
  if (verbose)
    return (
      terminalSummary(report, width, shownRemarks) + (folder === undefined ? "" : `  report            ${folder}\n`)
    );
  const page = `${folder}/${html ? "report.html" : "summary.md"}`;
  return briefSummary(report, width, folder === undefined ? [] : [["report", page]], shownRemarks);
}

/** Puts it above the scorecard, since every result depends on it. */
function withReading(summary: string, { overlayReading, width }: ReportOptions): string {
  if (overlayReading === null) return summary;
  const lines = aligned([["read", overlayReading]], width);
  return summary.replace("\n", () => `\n${lines.join("\n")}\n`);
}
