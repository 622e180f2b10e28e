import {
  accessSync,
  closeSync,
  constants,
  lstatSync,
  mkdirSync,
  openSync,
  readdirSync,
  readSync,
  realpathSync,
  renameSync,
  rmdirSync,
  rmSync,
  statSync,
} from "node:fs";
import { mkdir, rename, rm, writeFile } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { UserError } from "../../kernel/user-error.ts";
import { fileError } from "../../node/files/file-error.ts";
import { figureCsvStart } from "../../report/charts/csv.ts";
import { leftoversOf, temporaryName } from "./temporary-names.ts";

/**
 * Throws `UserError` unless a report can be written to `folder`: it does not exist, is empty or holds an earlier
 * report, and can be created. Also cleans up after a killed process that was writing there. `shown` names the folder in
 * messages.
 */
export function checkReportFolder(folder: string, shown: string): void {
  try {
    const ancestor = existingAncestor(dirname(folder), shown);
    accessSync(ancestor, constants.W_OK | constants.X_OK);
    // Permissions are not enough: some file systems reject every new folder.
    const probe = temporaryName(join(ancestor, basename(folder)), "probe");
    mkdirSync(probe);
    rmdirSync(probe);
    cleanUp(folder);
    checkReplaceable(folder, shown);
  } catch (error) {
    throw fileError(error, `cannot write to ${shown}`);
  }
}

/** Removes what a killed process has left, and puts back the earlier report if it had been moved away. */
function cleanUp(folder: string): void {
  const target = exists(folder) ? realpathSync(folder) : folder;
  for (const { path, purpose } of leftoversOf(target)) {
    if (purpose === "old" && !exists(target)) renameSync(path, target);
    else rmSync(path, { recursive: true, force: true });
  }
}

/** By name; what is long comes piece by piece. */
export type ReportFiles = ReadonlyMap<string, string | Uint8Array | Iterable<string | Uint8Array>>;

/**
 * Writes a report completely or not at all: into a temporary folder, which then replaces the earlier report. Of two
 * concurrent writers the later one wins.
 */
export async function writeReportFolder(
  folder: string,
  shown: string,
  files: ReportFiles,
  interrupted: AbortSignal,
): Promise<void> {
  // A link to a folder elsewhere stays a link.
  const target = exists(folder) ? realpathSync(folder) : folder;
  const temporary = temporaryName(target, "new");
  try {
    await mkdir(dirname(target), { recursive: true });
    await mkdir(temporary);
    for (const [name, content] of files) {
      await writeFile(join(temporary, name), content);
      interrupted.throwIfAborted();
    }
    await takePlace(temporary, target, shown);
  } catch (error) {
    await rm(temporary, { recursive: true, force: true });
    if (interrupted.aborted) throw error;
    throw fileError(error, `cannot write to ${shown}`);
  }
  await removeInterrupted(folder);
}

/** Where the results of an interrupted command go, so that they replace no complete report. */
export function interruptedFolder(folder: string): string {
  return `${folder}.interrupted`;
}

/** Call when the results that belong in `complete` are whole. */
export async function removeInterrupted(complete: string): Promise<void> {
  const folder = interruptedFolder(complete);
  try {
    checkReplaceable(folder, folder);
    await rm(folder, { recursive: true, force: true });
  } catch {
    // It holds the user's files too, and stays.
  }
}

/** A folder cannot be renamed onto one that is not empty, so the earlier report is moved aside first. */
async function takePlace(temporary: string, target: string, shown: string): Promise<void> {
  for (let attempt = 1; ; attempt++) {
    const old = await moveAside(target, shown);
    try {
      await rename(temporary, target);
      if (old !== null) await rm(old, { recursive: true, force: true });
      return;
    } catch (error) {
      // Another run was faster: now its report is the earlier one.
      const { code } = error as NodeJS.ErrnoException;
      const taken = code === "ENOTEMPTY" || code === "EEXIST" || code === "EPERM";
      if (taken && attempt < maxAttempts) {
        if (old !== null) await rm(old, { recursive: true, force: true });
        continue;
      }
      if (old !== null) await rename(old, target).catch(() => {});
      throw error;
    }
  }
}

const maxAttempts = 20;

/** Returns the new path of the earlier report; null when there was none. */
async function moveAside(target: string, shown: string): Promise<string | null> {
  checkReplaceable(target, shown);
  const old = temporaryName(target, "old");
  try {
    await rename(target, old);
    return old;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return null;
    throw error;
  }
}

/**
 * Files of a report, a comparison, a sweep, an exploration or a tuning. A folder with any other file is never replaced.
 */
const reportFile =
  /^(?:(?:report|comparison|sweep|exploration|tuning|figures)\.json|worst\.yaml|(?:sweep|series)\.(?:csv|parquet)|summary\.md|report\.html|point-\d+\.html|recording\.bin|status\.zip|[\w.-]+\.(?:png|svg|pdf)|\.DS_Store)$/;

function checkReplaceable(folder: string, shown: string): void {
  const names = namesIn(folder, shown);
  if (names === null || names.length === 0) return;
  const main = names.find((name) => /^(?:report|comparison|sweep|exploration|tuning)\.json$/.test(name));
  if (main === undefined || !isReport(join(folder, main))) {
    throw new UserError(
      `cannot write to ${shown}: the folder holds something other than a report; choose another --out`,
    );
  }
  const foreign = names.sort().find((name) => !reportFile.test(name) && !isFigureCsv(join(folder, name)));
  if (foreign !== undefined) {
    throw new UserError(
      `cannot replace the report in ${shown}: ${JSON.stringify(foreign)} is not part of it; move it away`,
    );
  }
}

function namesIn(folder: string, shown: string): string[] | null {
  try {
    return readdirSync(folder);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "ENOENT") return null;
    if (code !== "ENOTDIR") throw error;
    throw new UserError(`cannot write to ${shown}: it is a file, expected a folder`);
  }
}

function isReport(path: string): boolean {
  return startsWith(path, /^\{\s*"format": "gossipsim-(?:report|(?:partial-)?comparisons?|sweep|exploration|tuning)\//);
}

function isFigureCsv(path: string): boolean {
  return path.endsWith(".csv") && startsWith(path, new RegExp(`^${figureCsvStart}`));
}

/** True also when the file is gone: another run has just moved it away. */
function startsWith(path: string, start: RegExp): boolean {
  const head = Buffer.alloc(100);
  try {
    const file = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
    try {
      readSync(file, head);
    } finally {
      closeSync(file);
    }
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ENOENT";
  }
  return start.test(head.toString("utf8"));
}

function existingAncestor(folder: string, shown: string): string {
  let path = folder;
  while (!exists(path) && dirname(path) !== path) path = dirname(path);
  if (statSync(path).isDirectory()) return path;
  throw new UserError(`cannot write to ${shown}: ${basename(path)} is a file, expected a folder`);
}

function exists(path: string): boolean {
  return lstatSync(path, { throwIfNoEntry: false }) !== undefined;
}
