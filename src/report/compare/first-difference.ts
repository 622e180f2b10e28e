import type { Time } from "../../kernel/time.ts";
import { type DigestTrail, type Divergence, divergenceOf } from "../../measure/events/digest-trail.ts";
import type { EventWindow, ReplayedWindow } from "../../measure/events/event-window.ts";

/** The first event in which two runs differ. */
export interface FirstDifference {
  /** Number of the first event that is not the same in both, from 1. */
  readonly event: number;
  /** When it happened in the run where it was earlier. */
  readonly time: Time;
  /** That event in each of them, in a line. */
  readonly a: string;
  readonly b: string;
  /** The last events before it, the same in both. */
  readonly common: readonly string[];
}

/** A finished run that can be repeated. */
export interface ReplayableRun {
  readonly course: DigestTrail;
  readonly replay: Replay;
}

/** Runs the scenario up to the end of a window and describes what happens in it. */
export type Replay = (window: EventWindow) => Promise<ReplayedWindow>;

/**
 * Finds the first event in which two runs differ; null when they do not, or not when they are run again. Both run at
 * most twice, at the same time: once for the digests of all events that come into question, then for the lines, unless
 * these are there already.
 */
export async function firstDifference(a: ReplayableRun, b: ReplayableRun): Promise<FirstDifference | null> {
  const divergence = divergenceOf(a.course, b.course);
  return divergence === null ? null : differenceNear(divergence, a.replay, b.replay, defaultLinesBefore);
}

/** Finds the first differing event when its rough position is known. `linesBefore`: how many events to show before. */
export async function differenceNear(
  divergence: Divergence,
  a: Replay,
  b: Replay,
  linesBefore: number,
): Promise<FirstDifference | null> {
  const both = (window: EventWindow) => Promise.all([a(window), b(window)]);
  const window = windowOf(divergence, linesBefore);
  const first = await both(window);
  const index = firstUnequal(first[0].digests, first[1].digests);
  if (index === null) return null;
  const event = window.from + index;
  const before = Math.min(index, linesBefore);
  const isTold = first.every(({ digests, lines }) => index < lines.length || digests.length === lines.length);
  const start = isTold ? index - before : 0;
  const [inA, inB] = isTold ? first : await both({ from: event - before, to: event });
  const at = start + before;
  return {
    event,
    time: Math.min(...[inA, inB].flatMap(({ times }) => times[at] ?? [])),
    a: inA.lines[at] ?? isOver,
    b: inB.lines[at] ?? isOver,
    common: inA.lines.slice(start, at),
  };
}

/** How many events before the difference are shown. */
const defaultLinesBefore = 3;

const isOver = "the run is over";

/**
 * Ends where the digest trails show that the runs have diverged. It begins well before that, since event lines have
 * details that the trails omit: which peer a node dials, for example, only shows later in the trail.
 */
function windowOf({ after, by }: Divergence, linesBefore: number): EventWindow {
  return { from: Math.max(1, Math.min(after - linesBefore + 1, by - ahead)), to: by };
}

/** More events than there are between a cause and its first visible effect. Their digests take one mebibyte. */
const ahead = 262_144;

function firstUnequal(a: Uint32Array, b: Uint32Array): number | null {
  const longer = Math.max(a.length, b.length);
  for (let index = 0; index < longer; index++) if (a[index] !== b[index]) return index;
  return null;
}
