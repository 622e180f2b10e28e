import { countOf } from "../../../report/format.ts";
import type { TimeLeft, UnderWay } from "../../../runner/cost/time-left.ts";
import { formatTime } from "../../../runner/cost/time-words.ts";
import type { Io } from "../../../runner/terminal/io.ts";
import { createStatusLine } from "../../../runner/terminal/status-line.ts";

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

export interface ProgressOptions {
  /** The runs to do. */
  readonly total: number;
  readonly timeLeft: TimeLeft;
  readonly quiet: boolean;
  /** Replaces the default text, "3 of 20 runs done". */
  readonly format?: () => string;
  /** Ends the line. */
  readonly detail?: () => string | undefined;
}

export function createSweepProgress(
  io: Io,
  { total, timeLeft, quiet, format, detail }: ProgressOptions,
): SweepProgress {
  if (quiet) return { begin: () => ({ end: () => {} }), tick: () => {}, clear: () => {} };
  const { update, clear } = createStatusLine(io);
  let done = 0;
  const overall = () => (format?.() ?? `${done} of ${countOf(total, "run")} done`) + formatLeft(timeLeft.now());
  const text = () => [overall(), detail?.()].filter(Boolean).join("; ");
  const tick = (): void => update(text);
  return {
    begin(point) {
      const underWay = timeLeft.begin(point);
      return {
        ...underWay,
        end(milliseconds) {
          underWay.end(milliseconds);
          if (milliseconds === null) return;
          done++;
          tick();
        },
      };
    },
    tick,
    clear,
  };
}

/** Empty while runs take longer than expected. */
function formatLeft(left: ReturnType<TimeLeft["now"]>): string {
  return left === null || left === 0 ? "" : `, ${formatTime(left)} left`;
}
