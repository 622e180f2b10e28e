import { resolvePath } from "./file-path.ts";
import { readNamed } from "./layers.ts";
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
