import { countOf } from "../../../report/format.ts";
import type { Io } from "../../../runner/io.ts";
import { logInterval } from "../../../runner/progress.ts";
import type { TimeLeft, UnderWay } from "./time-left.ts";
import { formatTime } from "./time-words.ts";

/**
 * Shows how far a sweep is: a line at the bottom of the terminal, or without a terminal a new line every 30 seconds.
 */
export interface SweepProgress {
  /** Call when a run of this point starts. */
  readonly begin: (point: number) => UnderWay;
  /** Call often: redraws the line when it is due. */
  readonly tick: () => void;
  /** Erases the line, so that something else can be printed. */
  readonly clear: () => void;
}

/** Milliseconds. */
const redrawInterval = 100;

export interface ProgressOptions {
  /** The runs to do. */
  readonly total: number;
  readonly timeLeft: TimeLeft;
  readonly quiet: boolean;
  /** In place of "3 of 20 runs done". */
  readonly inWords?: () => string;
}

export function createSweepProgress(io: Io, { total, timeLeft, quiet, inWords }: ProgressOptions): SweepProgress {
  if (quiet) return { begin: () => ({ end: () => {} }), tick: () => {}, clear: () => {} };
  const interval = io.terminalWidth() === null ? logInterval : redrawInterval;
  let done = 0;
  let drawnAt = io.now();
  let visible = false;
  const tick = (): void => {
    const now = io.now();
    if (now - drawnAt < interval) return;
    drawnAt = now;
    const line = (inWords?.() ?? `${done} of ${countOf(total, "run")} done`) + formatLeft(timeLeft.now());
    const width = io.terminalWidth();
    if (width === null) {
      io.err(`${line}\n`);
      return;
    }
    // A terminal that does not know its width says 0.
    io.err(`\r${line.slice(0, (width || 80) - 1)}\x1b[K`);
    visible = true;
  };
  return {
    begin(point) {
      const underWay = timeLeft.begin(point);
      return {
        end(milliseconds) {
          underWay.end(milliseconds);
          if (milliseconds === null) return;
          done++;
          tick();
        },
      };
    },
    tick,
    clear() {
      if (visible) io.err("\r\x1b[K");
      visible = false;
    },
  };
}

/** Empty while runs take longer than expected. */
function formatLeft(left: ReturnType<TimeLeft["now"]>): string {
  return left === null || left.milliseconds === 0 ? "" : `, ${formatTime(left)} left`;
}
