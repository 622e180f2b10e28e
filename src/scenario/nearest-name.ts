import damerauLevenshtein from "damerau-levenshtein";
import { messageMarks } from "./message-marks.ts";

/**
 * For the end of a message about an unknown name: `; did you mean "nodes"?`, or `; known: nodes, groups` when none is
 * near. `otherwise` stands in place of a list of unrelated names.
 */
export function suggestion(name: string, known: readonly string[], otherwise?: string): string {
  if (known.length === 0) return "";
  const nearest = nearestName(name, known);
  if (nearest !== undefined) return `; ${messageMarks.suggestion} ${JSON.stringify(nearest)}?`;
  // Of hundreds of metrics, those that begin alike say most.
  const beginningWith = (start: string) => known.filter((one) => one.startsWith(`${start}.`));
  const [related = known] = [name, name.replace(/\.[^.]*$/, "")].map(beginningWith).filter(({ length }) => length > 0);
  if (related === known && otherwise !== undefined) return otherwise;
  let shown = related.map((one) => (one.length > maxName ? `${one.slice(0, maxName)}…` : one));
  while (shown.length > 1 && shown.join(", ").length > maxChars) shown = shown.slice(0, -1);
  return `; known: ${shown.join(", ")}${related.length > shown.length ? ", …" : ""}`;
}

/** Keeps messages readable. */
const maxChars = 240;
/** Names in a file may be anything. */
const maxName = 60;

/** The known name that `name` misspells; undefined if there is none, or several are equally near. */
export function nearestName(name: string, known: readonly string[], isSlip = isSureSlip): string | undefined {
  if (name.length > 100) return undefined;
  const names = [...new Set(known)];
  const edits = names.map((candidate) => (candidate === name ? -1 : slips(name, candidate, isSlip)));
  const fewest = edits.reduce((least, count) => Math.min(least, count), Number.POSITIVE_INFINITY);
  const [nearest, rival] = names.filter((_, index) => edits[index] === fewest);
  return Number.isFinite(fewest) && rival === undefined ? nearest : undefined;
}

/** The edits between two spellings of one name, apart from case and separators. Infinite for two names. */
function slips(name: string, other: string, isSlip: typeof isSureSlip): number {
  const [a, b] = [wordsOf(name), wordsOf(other)];
  if (name.replace(/\D/g, "") !== other.replace(/\D/g, "")) return Number.POSITIVE_INFINITY;
  while (a.length > 0 && a[0] === b[0]) for (const words of [a, b]) words.shift();
  while (a.length > 0 && a.at(-1) === b.at(-1)) for (const words of [a, b]) words.pop();
  const [written, meant] = [a.join(""), b.join("")];
  // No slip is more than two edits, and the library's memory grows with the square of the longer text.
  if (Math.abs(written.length - meant.length) > 2) return Number.POSITIVE_INFINITY;
  const edits = damerauLevenshtein(written, meant).steps;
  return edits === 0 || isSlip(edits, written, meant) ? edits : Number.POSITIVE_INFINITY;
}

/** For refusing what would otherwise pass in silence, such as a misspelt heading of an optional column. */
export const mayBeSlip = (edits: number, written: string): boolean => edits <= Math.min(2, written.length / 3);

/**
 * Other edits often lead to another word: at the first letter (`p99`, `t99`), one that replaces a letter of a short word
 * (`notes`, `nodes`), or two (`median`, `mean`), unless they are an ending or the word is long.
 */
function isSureSlip(edits: number, written: string, meant: string): boolean {
  const length = Math.min(written.length, meant.length);
  if (written.startsWith(meant)) return mayBeSlip(edits, written);
  if (length < 3 || edits > (length > 10 ? 2 : 1)) return false;
  const isSwap = [...written].sort().join() === [...meant].sort().join();
  return isSwap || (written[0] === meant[0] && (length > 5 || written.length !== meant.length));
}

function wordsOf(name: string): string[] {
  return name
    .replace(/(\p{Ll})(\p{Lu})/gu, "$1 $2")
    .toLowerCase()
    .split(/[ .*_-]+/);
}
