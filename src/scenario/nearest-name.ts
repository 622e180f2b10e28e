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
  let shown = known.map((one) => (one.length > maxName ? `${one.slice(0, maxName)}…` : one));
  while (shown.length > 1 && shown.join(", ").length > maxChars) shown = shown.slice(0, -1);
  return `; known: ${shown.join(", ")}${known.length > shown.length ? ", …" : ""}`;
}

/** Keeps messages readable. */
const maxChars = 240;
/** Names in a file may be anything. */
const maxName = 60;

/** The known name fewest edits away: at most a third of the letters, or one where there are at least three. */
export function nearestName(name: string, known: readonly string[]): string | undefined {
  if (name.length > 100) return undefined;
  let nearest: string | undefined;
  let fewest = Math.floor(name.length / 3) + 1;
  for (const candidate of known) {
    const edits = editDistance(name.toLowerCase(), candidate.toLowerCase());
    if (edits < fewest) {
      nearest = candidate;
      fewest = edits;
    }
  }
  return nearest;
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
