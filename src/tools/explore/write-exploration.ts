import { existsSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { drawCharts } from "../../cli/commands/draw-charts.ts";
import { UserError } from "../../kernel/user-error.ts";
import { writeJson } from "../../report/json.ts";
import { visibleText } from "../../report/safe-text.ts";
import { checkReportFile, writeReportFile } from "../../runner/files/report-file.ts";
import { writeReportFolder } from "../../runner/files/report-folder.ts";
import { scenarioTextIn } from "../../runner/files/scenario-text.ts";
import { failurePage } from "../../runner/output/failure-page.ts";
import { codeOption, runCommand } from "../../runner/terminal/command-lines.ts";
import type { Io } from "../../runner/terminal/io.ts";
import type { SimulationJob, Simulator } from "../../runner/threads/simulator.ts";
import type { ExploreRequest } from "./request.ts";
import { explorationPicture } from "./search/curve.ts";
import type { ExplorationResult } from "./search/found.ts";
import type { Shrunk } from "./search/shrink.ts";
import { explorationText, type Handover } from "./search/text.ts";

/** The shrunk scenario, with the comment that opens its file. */
export interface Smallest {
  readonly shrunk: Shrunk;
  readonly comment: readonly string[];
  readonly failure: string;
  readonly job: SimulationJob;
}

/** Throws `UserError` before a search whose result could not be saved. */
export function checkSaveFile({ save }: ExploreRequest, { cwd }: Io): void {
  if (save === null) return;
  if (!/\.ya?ml$/.test(save))
    throw new UserError(`--save: expected a file such as test/bug.yaml, found ${JSON.stringify(save)}`);
  if (existsSync(resolve(cwd, save))) throw new UserError(`--save: ${save} exists already; choose another name`);
  checkReportFile(resolve(cwd, save), save);
}

/** Writes the report of an exploration, with the shrunk scenario if there is one, and prints its summary. */
export async function writeExploration(
  found: Omit<ExplorationResult, "shrunk">,
  smallest: Smallest | null,
  request: ExploreRequest & { readonly folder: string; readonly simulator: Simulator },
  io: Io,
): Promise<void> {
  const { charts, json: printsJson, quiet, save, folder, simulator } = request;
  const { interrupted } = io;
  const { runs = 0, needed = [], isMinimal = false } = smallest?.shrunk ?? {};
  const result = { ...found, shrunk: smallest === null ? null : { runs, needed, isMinimal } };
  const files = new Map<string, string | Uint8Array | Iterable<string | Uint8Array>>();
  const json = writeJson({ format: "gossipsim-exploration/1", ...result });
  files.set("exploration.json", json);
  let handover: Handover | null = null;
  if (smallest !== null) {
    const { shrunk, comment, failure, job } = smallest;
    const file = save ?? `${folder}/worst.yaml`;
    const replay = runCommand(file, job.seed, [], ...codeOption(io));
    handover = { file, tree: shrunk.tree, failure, replay };
    const textIn = (place: string) => scenarioTextIn(place, shrunk.tree, comment, io.cwd);
    files.set("worst.yaml", textIn(folder));
    if (save !== null) writeReportFile(resolve(io.cwd, save), save, textIn(dirname(save)));
    // The simulator's own errors have a stack, and would only be thrown again.
    const hasPage = found.goal.kind === "violation" && !/\n +at /.test(failure);
    const page = hasPage ? await failurePage(simulator, job, { failure, command: replay }) : null;
    if (page !== null) files.set("report.html", page);
  }
  const warn = (warning: string): void => {
    if (!quiet) io.err(`gossipsim: ${warning}\n`);
  };
  await drawCharts(async () => [explorationPicture(result)], files, { charts, interrupted, warn });
  await writeReportFolder(resolve(io.cwd, folder), folder, files, interrupted);
  if (printsJson) io.out(json);
  else if (!quiet) {
    io.out(visibleText(explorationText(result, files.has("report.html") ? `${folder}/report.html` : folder, handover)));
  }
}
