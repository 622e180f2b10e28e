// Which files of a report's folder are gossipsim's: those with a name that it gives, and with the mark of their kind.

import { extname, join } from "node:path";
import { type FileKind, foreignFileError, headAndTail, isOwnFile } from "./own-files.ts";
import { recordingFile, statusFile } from "./report-parts.ts";

/** The file that says what a folder holds. */
export const mainFile = /^(?:report|comparison|sweep|exploration|tuning)\.json$/;

const kindByName: ReadonlyMap<string, FileKind> = new Map([
  ["figures.json", "json"],
  ["summary.md", "summary"],
  ["series.csv", "series"],
  ["sweep.csv", "sweep"],
  ["series.parquet", "parquet"],
  ["sweep.parquet", "parquet"],
  ["worst.yaml", "worstCase"],
  [recordingFile, "recording"],
  [statusFile, "statuses"],
]);

const figureKinds: ReadonlyMap<string, FileKind> = new Map([
  [".csv", "points"],
  [".png", "png"],
  [".svg", "svg"],
  [".pdf", "pdf"],
]);

/** Undefined for a figure's file, whose name varies. */
function fixedKindOf(name: string): FileKind | undefined {
  return mainFile.test(name) ? "json" : /^(?:report|point-\d+)\.html$/.test(name) ? "page" : kindByName.get(name);
}

/** Whether a report may write a file of this name into the folder. */
export function isReplaceable(folder: string, name: string): boolean {
  const kind = fixedKindOf(name) ?? figureKinds.get(extname(name));
  return kind !== undefined && isOwnFile(join(folder, name), kind);
}

/** Throws `UserError` if one of these files of a report would replace one of the user's. */
export function checkReplaceable(folder: string, shown: string, names: Iterable<string>): void {
  for (const name of names) if (!isReplaceable(folder, name)) throw foreignFileError(join(shown, name));
}

/**
 * Those of the folder's `names` that belong to its report. A figure does if the summary shows it or its points name it,
 * which tells it from a copy under another name. Tunings and explorations list none, and have `search`.
 */
export function reportFilesAmong(folder: string, names: readonly string[]): string[] {
  const summary = headAndTail(join(folder, "summary.md")) ?? "";
  const isSearch = names.includes("tuning.json") || names.includes("exploration.json");
  const isFigure = (figure: string) =>
    (isSearch && figure === "search") ||
    summary.includes(`](${figure}.png)`) ||
    (isReplaceable(folder, `${figure}.csv`) && headAndTail(join(folder, `${figure}.csv`))?.includes(`\n${figure},`));
  const isNamed = (name: string) => fixedKindOf(name) ?? isFigure(name.replace(/(?:-edges\.csv|\.\w+)$/, ""));
  return names.filter((name) => isReplaceable(folder, name) && isNamed(name));
}
