import { type Mistake, ScenarioError, type SourcePosition, throwMistakes } from "./scenario-error.ts";
import { oddSpaceIn } from "./spelling.ts";
import { type FieldPath, placeOf, show, type Written, writtenAt, writtenName } from "./written.ts";

/** Collects the mistakes in a scenario, to report them together. */
export class Problems {
  readonly #tree: Written;
  readonly #found: Mistake[] = [];

  constructor(tree: Written) {
    this.#tree = tree;
  }

  /** `path` names the value in the message; `place` overrides where it is said to stand. */
  add(path: FieldPath, problem: string, place: SourcePosition = placeOf(this.#tree, path)): void {
    const name = writtenName(this.#tree, path);
    // A `--set` names the path already, and is its own place.
    const said = name === "" || (place.line === 0 && place.file.startsWith(`--set ${name}`));
    // What is quoted may look right, and differ in what cannot be seen.
    const odd = oddSpaceIn(problem);
    const words = odd === null ? problem : `${problem}; it has ${odd} in it`;
    const [text, last] = [said ? words : `${name}: ${words}`, this.#found.at(-1)];
    if (last?.place !== place || last.problem !== text) this.#found.push({ place, problem: text });
  }

  /** Reports that two mutually exclusive keys were both given. */
  addBoth(parent: FieldPath, one: string, other: string): void {
    this.addConflict(parent, one, other, `expected either ${show(one)} or ${show(other)}, found both`);
  }

  /** Reports that `other` does not fit `one`, and how to remove whichever is inherited. */
  addConflict(parent: FieldPath, one: string, other: string, problem: string): void {
    const hint = inheritedHint(this.#tree, parent, one) || inheritedHint(this.#tree, parent, other);
    this.add([...parent, other], problem + hint);
  }

  /** A key that the mapping at `parent` does not know. */
  addUnknownKey(parent: FieldPath, key: string, problem: string): void {
    const mapping = writtenAt(this.#tree, parent);
    const place = mapping?.kind === "mapping" ? mapping.entries.get(key)?.keyPlace : undefined;
    // At the root there are no alternatives that exclude each other, so there it is just a mistake of that file.
    const hint = parent.length === 0 ? "" : inheritedHint(this.#tree, parent, key);
    this.add(parent, problem + hint, place);
  }

  /**
   * Returns the result of `work`, or `otherwise` if it fails because of mistakes, so that other mistakes are found too.
   */
  attempt<Result, Other>(work: () => Result, otherwise: Other): Result | Other {
    const before = this.#found.length;
    try {
      return work();
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      // One that was thrown for lack of a problem-free scenario repeats what is here already.
      if (this.#found.length === before) for (const mistake of error.mistakes) this.#found.push(mistake);
      return otherwise;
    }
  }

  /**
   * Throws a `ScenarioError` with all problems by their place: the scenario itself first, then the files below it, then
   * assignments.
   */
  throwIfAny(): void {
    const main = this.#tree.place.file;
    const rank = ({ file, line }: SourcePosition) => (file === main ? 0 : line === 0 ? 2 : 1);
    const byPlace = this.#found.sort(
      ({ place: a }, { place: b }) =>
        rank(a) - rank(b) || compare(a.file, b.file) || a.line - b.line || a.column - b.column,
    );
    throwMistakes(byPlace);
  }
}

/** How to remove a key that another layer has set. */
function inheritedHint(tree: Written, parent: FieldPath, key: string): string {
  const mapping = writtenAt(tree, parent);
  const place = mapping?.kind === "mapping" ? mapping.entries.get(key)?.keyPlace : undefined;
  if (place === undefined || place.line === 0 || place.file === mapping?.place.file) return "";
  return `; ${show(key)} comes from ${place.file}:${place.line}, "${key}: null" removes it`;
}

function compare(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}
