import { resolvePath } from "./file-path.ts";
import { ScenarioError, type SourcePosition } from "./scenario-error.ts";
import { type FieldPath, placeOf, type WrittenMapping, writtenAt } from "./written.ts";

export interface NamedFile {
  /** Its path, as messages shall name it. */
  readonly file: string;
  readonly text: string;
}

/** A file that a scenario names. */
export interface ScenarioFile extends NamedFile {
  /** Its name without the folder, which is the same wherever the command runs. */
  readonly name: string;
  /** Records how it was read, for `validate`, and what had to be guessed, for every command. */
  readonly note: (reading: string, doubts?: readonly string[]) => void;
}

/**
 * Reads the file whose path stands at `path` in the scenario, relative to the file in which it stands; or one `beside`
 * that. Throws `ScenarioError`.
 */
export type ReadFileAt = (path: FieldPath, beside?: string) => ScenarioFile;

/** Adds what is noted of the files to `readings` and `remarks`. */
export function namedFiles(
  tree: WrittenMapping,
  read: (path: string) => string,
  readings: string[],
  remarks: string[],
): ReadFileAt {
  return (path, beside) => {
    const place = placeOf(tree, path);
    const written = writtenAt(tree, path);
    const name = written?.kind === "scalar" ? String(written.value) : "";
    // An assignment on the command line means the folder in which it was typed.
    const named = resolvePath(place.line === 0 ? "" : place.file, name);
    const file = beside === undefined ? named : resolvePath(named, beside);
    const note: ScenarioFile["note"] = (reading, doubts = []) => {
      readings.push(`${file}: ${reading}`);
      remarks.push(...doubts.map((text) => `${beside ?? name}: ${text}`));
    };
    return { file, name: file.slice(file.lastIndexOf("/") + 1), text: readNamed(read, file, place), note };
  };
}

/**
 * Reads a file that the value at `place` names, whose failure is that value's mistake, unless the operating system
 * refuses (`SystemError`).
 */
export function readNamed(read: (path: string) => string, path: string, place: SourcePosition): string {
  try {
    return read(path);
  } catch (error) {
    if (error instanceof Error && error.name === "SystemError") throw error;
    const reason = error instanceof Error ? error.message : String(error);
    throw new ScenarioError(place, `cannot read ${path}: ${reason}`);
  }
}
