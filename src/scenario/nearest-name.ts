import { assertDefined } from "../kernel/assert.ts";
import { messageMarks } from "./message-marks.ts";
/**
 * For the end of a message about an unknown name: `; did you mean "nodes"?`, or `; known: nodes, groups` when none is
 * near.
 */
export function suggestion(name: string, known: readonly string[]): string {
  if (known.length === 0) return "";
  const nearest = nearestName(name, known);
  if (nearest !== undefined) return `; ${messageMarks.suggestion} ${JSON.stringify(nearest)}?`;
  // Of hundreds of metrics, those that begin alike say most.
  const beginningWith = (start: string) => known.filter((one) => one.startsWith(`${start}.`));
  const [related = known] = [name, name.replace(/\.[^.]*$/, "")].map(beginningWith).filter(({ length }) => length > 0);
  let shown = related.map((one) => (one.length > maxName ? `${one.slice(0, maxName)}…` : one));
  while (shown.length > 1 && shown.join(", ").length > maxChars) shown = shown.slice(0, -1);
  return `; known: ${shown.join(", ")}${related.length > shown.length ? ", …" : ""}`;
}

/** Keeps messages readable. */
const maxChars = 240;
/** Names in a file may be anything. */
const maxName = 60;

/** The known name that `name` misspells; undefined if there is none, or several are equally near. */
export function nearestName(name: string, known: readonly string[]): string | undefined {
  if (name.length > 100) return undefined;
  const names = [...new Set(known)];
  const edits = names.map((candidate) => (candidate === name ? -1 : slips(name, candidate)));
  const fewest = edits.reduce((least, count) => Math.min(least, count), Number.POSITIVE_INFINITY);
  const [nearest, rival] = names.filter((_, index) => edits[index] === fewest);
  return Number.isFinite(fewest) && rival === undefined ? nearest : undefined;
}

/**
 * The edits between two spellings of one name, apart from case and separators. Infinite for two names: those with other
 * numbers, or with another word, as `maxPeers` and `minPeers`. The words that differ may have one edit, or two from six
 * letters on.
 */
function slips(name: string, other: string): number {
  const [a, b] = [wordsOf(name), wordsOf(other)];
  if (name.replace(/\D/g, "") !== other.replace(/\D/g, "")) return Number.POSITIVE_INFINITY;
  while (a.length > 0 && a[0] === b[0]) for (const words of [a, b]) words.shift();
  while (a.length > 0 && a.at(-1) === b.at(-1)) for (const words of [a, b]) words.pop();
  const [written, meant] = [a.join(""), b.join("")];
  const edits = editDistance(written, meant);
  return edits <= Math.min(2, Math.floor(written.length / 3)) ? edits : Number.POSITIVE_INFINITY;
}

function wordsOf(name: string): string[] {
  return name
    .replace(/(\p{Ll})(\p{Lu})/gu, "$1 $2")
    .toLowerCase()
    .split(/[ .*_-]+/);
}

/**
 * Insertions, deletions, substitutions and swaps of neighbours (optimal string alignment) that turn `from` into `to`.
 */
export function editDistance(from: string, to: string): number {
  let before: number[] = [];
  let previous = Array.from({ length: to.length + 1 }, (_, column) => column);
  for (let row = 1; row <= from.length; row++) {
    const current = [row];
    for (let column = 1; column <= to.length; column++) {
      const same = from[row - 1] === to[column - 1];
      let edits = Math.min(
        assertDefined(previous[column]) + 1,
        assertDefined(current[column - 1]) + 1,
        assertDefined(previous[column - 1]) + (same ? 0 : 1),
      );
      const swapped = row > 1 && column > 1 && from[row - 1] === to[column - 2] && from[row - 2] === to[column - 1];
      if (swapped) edits = Math.min(edits, assertDefined(before[column - 2]) + 1);
      current.push(edits);
    }
    before = previous;
    previous = current;
  }
  return assertDefined(previous[to.length]);
}
