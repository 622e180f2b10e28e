/**
 * A digest of a run's events in a few hundred characters: a mark for each of the first 32 events and then for ever more
 * of them at a time, each a few bits of the digest of all events so far. The first mark in which two runs differ shows
 * where they diverge: exactly at first, later to within a sixteenth of the events before it.
 */
export interface DigestTrail {
  /** The number of events in the run. */
  readonly events: number;
  /** The marks, of three characters each. The last one covers all events. */
  readonly marks: string;
}

/** The number of events covered by the mark that follows the one at `events`. */
export function nextMark(events: number): number {
  return events + Math.max(1, Math.floor(events / 16));
}

/** Where two runs diverge. */
export interface Divergence {
  /** The number of leading events that both runs share. */
  readonly after: number;
  /** The first different event has this number or a lower one; equal to `after + 1` when it is known exactly. */
  readonly by: number;
}

/** Finds where two runs diverge, or returns null if their marks are equal or were not recorded. */
export function divergenceOf(a: DigestTrail, b: DigestTrail): Divergence | null {
  if (a.marks === "" || b.marks === "") return null;
  const shorter = Math.min(a.events, b.events);
  let after = 0;
  for (let at = 0; after < shorter; at += markLength) {
    const by = Math.min(nextMark(after), shorter);
    // The shorter run's last mark may have no counterpart. The runs then differ at the latest where it ends.
    const isComparable = a.events === b.events || by === nextMark(after);
    if (!isComparable) return { after, by: shorter + 1 };
    if (a.marks.slice(at, at + markLength) !== b.marks.slice(at, at + markLength)) return { after, by };
    after = by;
  }
  return a.events === b.events ? null : { after, by: shorter + 1 };
}

const markLength = 3;
