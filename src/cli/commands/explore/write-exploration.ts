import { resolve } from "node:path";
import { writeJson } from "../../../report/json.ts";
import { visibleText } from "../../../report/safe-text.ts";
import { writeReportFolder } from "../../../runner/files/report-folder.ts";
import type { Io } from "../../../runner/io.ts";
import { explorationPicture } from "../../../studies/explore/curve.ts";
import type { ExplorationResult } from "../../../studies/explore/found.ts";
import type { Shrunk } from "../../../studies/explore/shrink.ts";
import { explorationText } from "../../../studies/explore/text.ts";
import { drawCharts } from "../draw-charts.ts";
import type { ExploreRequest } from "./request.ts";

/** Writes the report of an exploration, with the shrunk scenario if there is one, and prints its summary. */
export async function writeExploration(
  found: Omit<ExplorationResult, "shrunk">,
  smallest: { readonly shrunk: Shrunk; readonly text: string } | null,
  folder: string,
  { charts, json: printsJson, quiet }: ExploreRequest,
  io: Io,
): Promise<void> {
  const { interrupted } = io;
  const { runs = 0, needed = [], isMinimal = false } = smallest?.shrunk ?? {};
  const result = { ...found, shrunk: smallest === null ? null : { runs, needed, isMinimal } };
  const files = new Map<string, string | Uint8Array | Iterable<string | Uint8Array>>();
  const json = writeJson({ format: "gossipsim-exploration/1", ...result });
  files.set("exploration.json", json);
  if (smallest !== null) files.set("worst.yaml", smallest.text);
  const warn = (warning: string): void => {
    if (!quiet) io.err(`gossipsim: ${warning}\n`);
  };
  await drawCharts(async () => [explorationPicture(result)], files, { charts, interrupted, warn });
  await writeReportFolder(resolve(io.cwd, folder), folder, files, interrupted);
  if (printsJson) io.out(json);
  else if (!quiet) {
    io.out(visibleText(explorationText(result, { folder, file: smallest === null ? null : `${folder}/worst.yaml` })));
  }
}
