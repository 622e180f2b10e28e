import { accessSync, constants, mkdirSync, realpathSync, rmSync, statSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { UserError } from "../../kernel/user-error.ts";
import { writeWholeFile } from "../../node/files/write-file.ts";
import { checkOwnFile, type FileKind } from "./own-files.ts";
import { leftoversOf, temporaryName } from "./temporary-names.ts";
import { writingTo } from "./writing-to.ts";

/**
 * Throws `UserError` unless the file can be written and its folders created. Removes the probes that killed
 * processes have left there. `shown` names it in messages.
 */
export function checkReportFile(path: string, shown: string): void {
  writingTo(shown, () => {
    const found = statSync(path, { throwIfNoEntry: false });
    if (found?.isDirectory()) throw new UserError(`cannot write to ${shown}: it is a folder, expected a file`);
    if (found !== undefined) accessSync(path, constants.W_OK);
    if (found !== undefined && !found.isFile()) return;
    for (const leftover of leftoversOf(target(path))) rmSync(leftover.path, { force: true });
    // Permissions are not enough: some file systems reject every new file.
    const probe = temporaryName(join(existingFolder(dirname(target(path))), basename(path)), "probe");
    try {
      writeFileSync(probe, "", { flag: "wx" });
    } finally {
      rmSync(probe, { force: true });
    }
  });
}

/**
 * Writes the file completely or not at all, and creates its folders. A pipe or device is written to directly. Throws
 * `UserError`.
 */
export function writeReportFile(path: string, shown: string, content: string | Uint8Array): void {
  writingTo(shown, () => {
    const found = statSync(path, { throwIfNoEntry: false });
    if (found !== undefined && !found.isFile()) return writeFileSync(path, content);
    mkdirSync(dirname(path), { recursive: true });
    writeWholeFile(path, content);
  });
}

/** Like `writeReportFile`, for a file whose name gossipsim chose: it replaces only one of the same kind. */
export function writeOwnFile(path: string, shown: string, kind: FileKind, content: string | Uint8Array): void {
  checkOwnFile(path, shown, kind);
  writeReportFile(path, shown, content);
}

/** A link to a file elsewhere stays a link. */
function target(path: string): string {
  return statSync(path, { throwIfNoEntry: false }) === undefined ? path : realpathSync(path);
}

function existingFolder(folder: string): string {
  let path = folder;
  while (statSync(path, { throwIfNoEntry: false }) === undefined && dirname(path) !== path) path = dirname(path);
  return path;
}
