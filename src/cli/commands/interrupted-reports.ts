import type { ScenarioResults } from "../../runner/batch-plan.ts";
import { interruptedFolder } from "../../runner/files/report-folder.ts";
import type { Io } from "../../runner/terminal/io.ts";
import type { ReportOptions } from "./run/report-scenario.ts";

/** The parts of `ReportOptions` that commands differ in; `folder` is that of the complete report. */
type Output = Pick<ReportOptions, "folder" | "command" | "charts" | "html" | "shownRemarks"> & {
  readonly quiet: boolean;
  /** Standard output is for a program, which must not take a part for the whole. */
  readonly json: boolean;
};

/** Writes and prints what a scenario has measured until an interrupt. */
export async function reportInterrupted(results: ScenarioResults, output: Output, io: Io): Promise<void> {
  const { reportScenario } = await import("./run/report-scenario.ts");
  const folder = output.folder && interruptedFolder(output.folder);
  const warn = (warning: string) => output.quiet || io.err(`gossipsim: ${warning}\n`);
  const options = { ...output, folder, warn, parquet: false, verbose: false, isInterrupted: true };
  const { summary } = await reportScenario(results, options, io);
  if (!output.quiet) (output.json ? io.err : io.out)(summary());
}
