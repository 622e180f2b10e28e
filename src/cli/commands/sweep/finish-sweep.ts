import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { orNull } from "../../../kernel/or-null.ts";
import { renderPage, renderSummary } from "../../../report/html/page.ts";
import { visibleText } from "../../../report/safe-text.ts";
import { pageTemplate } from "../../../runner/files/page-template.ts";
import { interruptedFolder, writeReportFolder } from "../../../runner/files/report-folder.ts";
import { figuresFile, figuresJson } from "../../../runner/files/stored-figures.ts";
import { setOptions, shellCommand } from "../../../runner/terminal/command-lines.ts";
import type { Io } from "../../../runner/terminal/io.ts";
import type { Plan } from "../../../studies/sweep/plan/plan.ts";
import { type SweepOutcome, sweepResult } from "../../../studies/sweep/plan/sweep-result.ts";
import { analyseSweep } from "../../../studies/sweep/report/analysis.ts";
import { sweepJson } from "../../../studies/sweep/report/json.ts";
import { runsTable } from "../../../studies/sweep/report/runs-table.ts";
import { sweepPage } from "../../../studies/sweep/report/sweep-page.ts";
import { sweepTerminal } from "../../../studies/sweep/report/terminal.ts";
import type { PageChoice } from "../../report-options.ts";
import { type ChartFormat, drawCharts } from "../draw-charts.ts";
import { openFile } from "../open-file.ts";
import { tableFiles } from "../table-files.ts";
import { makeRunPages, type PageOptions } from "./run-pages.ts";

export interface SweepOutput extends PageChoice, PageOptions {
  /** Folder of the report, as the user would name it. */
  readonly folder: string;
  readonly charts: ChartFormat;
  /** Whether to write sweep.csv as Parquet, too. */
  readonly parquet: boolean;
  /** Printed before the runs, and not again. */
  readonly shownRemarks?: readonly string[];
  readonly verbose: boolean;
  /** Print sweep.json instead of the summary. */
  readonly json: boolean;
}

/** Writes the report on the runs of a plan that the journals hold, and prints its summary. */
export async function finishSweep(plan: Plan, outcome: SweepOutcome, output: SweepOutput, io: Io): Promise<void> {
  const { quiet } = output;
  const result = sweepResult(plan, outcome);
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
  const makePictures = async () => {
    const { sweepPictures, keyMetricPictures } = await import("../../../studies/sweep/report/charts.ts");
    const pictures = [...sweepPictures(analysis), ...keyMetricPictures(analysis)];
    files.set(figuresFile, figuresJson({ settings: plan.study.charts, pictures }));
    return pictures;
  };
  const figures = await drawCharts(makePictures, files, {
    ...output,
    chartSettings: plan.study.charts,
    interrupted,
    warn,
  });
  const runPages = output.html ? await makeRunPages(plan, analysis, output, io) : null;
  for (const { file, text } of runPages?.values() ?? []) files.set(file, text);
  const pageOf = (point: number) => runPages?.get(point)?.file ?? null;
  const page = sweepPage(analysis, { ...figures, pageOf, command: plan.command, commandOf: plan.commandFor, setLine });
  files.set("summary.md", renderSummary(page));
  if (output.html) files.set("report.html", renderPage(pageTemplate(), page));
  const keepsEarlier = io.interrupted.aborted && hasCompleteReport(resolve(io.cwd, output.folder));
  const folder = keepsEarlier ? interruptedFolder(output.folder) : output.folder;
  await writeReportFolder(resolve(io.cwd, folder), folder, files, interrupted);
  if (output.open && !io.interrupted.aborted) await openFile(resolve(io.cwd, folder, "report.html"), io);
  const remarks = (analysis.sweep.remarks ?? []).filter((remark) => !output.shownRemarks?.includes(remark));
  const printed = { ...analysis, sweep: { ...analysis.sweep, remarks } };
  const chart = figures.pictures[0]?.file === "updates.png" ? `  chart:  ${folder}/updates.png\n` : "";
  if (output.json) io.out(json);
  else if (!quiet)
    io.out(
      visibleText(`${sweepTerminal(printed, io.textWidth(), setLine, output.verbose)}${chart}  report: ${folder}\n`),
    );
}

function hasCompleteReport(folder: string): boolean {
  return orNull(() => JSON.parse(readFileSync(resolve(folder, "sweep.json"), "utf8")).runs.missing) === 0;
}

function setLine(settings: readonly string[]): string {
  return shellCommand(setOptions(settings));
}
