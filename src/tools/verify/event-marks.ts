import type { EventWindow } from "../../measure/events/event-window.ts";
import { fingerprintEvents, Hash } from "../../measure/events/fingerprint.ts";
import type { Probe } from "../../simulation/trace.ts";

/** Digests of a run of any length in at most 400 kB, enough to find the first different events on another machine. */
export interface EventMarks {
  readonly events: number;
  readonly fingerprint: string;
  /** The number of events from one mark to the next, a power of two. */
  readonly step: number;
  /** The digest of all events so far, after each `step` of them. */
  readonly marks: Uint32Array;
}

const maxMarks = 100_000;

/** Marks every event at first, and fewer as the run gets longer. */
export function marksProbe(): Probe & { marks(): EventMarks } {
  const hash = new Hash();
  let marks: number[] = [];
  let step = 1;
  const marking =
    (add: (...event: never[]) => void) =>
    (...event: never[]) => {
      add(...event);
      if (hash.events % step !== 0) return;
      marks.push(hash.shortDigest());
      if (marks.length < maxMarks) return;
      marks = marks.filter((_, index) => index % 2 === 1);
      step *= 2;
    };
  return {
    ...Object.fromEntries(Object.entries(fingerprintEvents(hash)).map(([name, add]) => [name, marking(add)])),
    marks: () => ({ events: hash.events, fingerprint: hash.digest(), step, marks: Uint32Array.from(marks) }),
  };
}

/** The range of event numbers in which two runs first differ, or null if the runs are the same. */
export function firstDifferentSpan(a: EventMarks, b: EventMarks): EventWindow | null {
  if (a.fingerprint === b.fingerprint && a.events === b.events) return null;
  const step = Math.max(a.step, b.step);
  const at = ({ step: own, marks }: EventMarks, events: number) => marks[events / own - 1];
  const shorter = Math.min(a.events, b.events);
  let same = 0;
  while (same + step <= shorter && at(a, same + step) === at(b, same + step)) same += step;
  return { from: same + 1, to: Math.min(same + step, Math.max(a.events, b.events)) };
}
