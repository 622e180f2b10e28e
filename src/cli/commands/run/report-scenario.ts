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
import type { Io } from "../../../runner/terminal/io.ts";
import { allRunPictures, type DrawingOptions, drawCharts } from "../draw-charts.ts";
import { tableFiles } from "../table-files.ts";

export interface ReportOptions extends Pick<DrawingOptions, "charts" | "warn"> {
  /** Folder to write to, relative to the working directory; undefined: write nothing. */
  readonly folder: string | undefined;
  readonly parquet: boolean;
  readonly html: boolean;
  /** Shell command that repeats the first run. */
  readonly command: string;
  /** Whether an interrupt has ended the runs early. */
  readonly isInterrupted?: boolean;
  /** Whether the summary has everything, and not only the answer. */
  readonly verbose: boolean;
  /** Printed before the run, and not again. */
  readonly shownRemarks: readonly string[];
}

/** Builds and writes the report of a scenario that has at least one run. Returns it with its texts. */
export async function reportScenario(
  results: ScenarioResults,
  options: ReportOptions,
  io: Io,
): Promise<{ readonly report: Report; readonly json: string; readonly summary: () => string }> {
  const { folder, isInterrupted } = options;
  const { loaded, runs, failed, recording, statuses } = results;
  const { scenario, charts: settings, overlayReading } = loaded;
  const interrupted = isInterrupted ? new AbortController().signal : io.interrupted;
  const width = io.textWidth();
  const report = isInterrupted ? interruptedReport(scenario, results) : buildReport(scenario, runs, failed);
  const json = serializeReport(report);
  if (folder !== undefined) {
    const files = new Map<string, string | Uint8Array | Iterable<string | Uint8Array>>([
      ["report.json", json],
      ...(await tableFiles("series", () => seriesTable(report), options)),
      ...(statuses === null ? [] : [[statusFile, statuses] as const]),
    ]);
    if (Object.keys(settings).length > 0) files.set(figuresFile, figuresJson({ settings, pictures: [] }));
    const drawing = { ...options, chartSettings: settings, interrupted };
    const drawn = await drawCharts(() => allRunPictures({ report, recording }, settings), files, drawing);
    const { renderPage, renderSummary } = await import("../../../report/html/page.ts");
    const { runPage } = await import("../../../report/run/summary/page.ts");
    const page = runPage(report, { recording, ...drawn, command: options.command });
    files.set("summary.md", renderSummary(page));
    if (options.html) {
      files.set("report.html", renderPage(pageTemplate(), page));
      if (recording !== null) files.set(recordingFile, recording);
    }
    await writeReportFolder(resolve(io.cwd, folder), folder, files, interrupted);
  }
  const summary = () => visibleText(withReading(summaryOf(report, width, options), overlayReading, width));
  return { report, json, summary };
}

function summaryOf(report: Report, width: number, { folder, html, verbose, shownRemarks }: ReportOptions): string {
  if (verbose)
    return (
      terminalSummary(report, width, shownRemarks) + (folder === undefined ? "" : `  report            ${folder}\n`)
    );
  const page = `${folder}/${html ? "report.html" : "summary.md"}`;
  return briefSummary(report, width, folder === undefined ? [] : [["report", page]], shownRemarks);
}

/** Puts it above the scorecard, since every result depends on it. */
function withReading(summary: string, overlayReading: string | null, width: number): string {
  if (overlayReading === null) return summary;
  const lines = aligned([["read", overlayReading]], width);
  return summary.replace("\n", () => `\n${lines.join("\n")}\n`);
}
