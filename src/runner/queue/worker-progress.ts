import { countOf, formatMetric } from "../../report/format.ts";
import type { Io } from "../terminal/io.ts";
import { createStatusLine } from "../terminal/status-line.ts";

/** Shows what a worker does: a line at the bottom of a terminal, and a summary at the end. */
export interface QueueProgress {
  begin(): TrackedRun;
  /** Prints a line about something else. */
  readonly say: (text: string) => void;
  /** Prints the summary. */
  close(): void;
}

export interface TrackedRun {
  /** Null for a run that had been done already. */
  end(how: keyof Counts | null): void;
}

interface Counts {
  done: number;
  failed: number;
  returned: number;
}

export function createWorkerProgress(io: Io): QueueProgress {
  const startedAt = io.now();
  const counts: Counts = { done: 0, failed: 0, returned: 0 };
  let underWay = 0;
  const { show, clear } = createStatusLine(io);
  const draw = (): void => {
    if (io.terminalWidth() !== null) show(`${formatCounts(counts)}, ${underWay} under way`);
  };
  return {
    begin() {
      underWay++;
      draw();
      return {
        end(how) {
          underWay--;
          if (how !== null) counts[how]++;
          draw();
        },
      };
    },
    say(text) {
      clear();
      io.err(`gossipsim: ${text}\n`);
    },
    close() {
      clear();
      const time = formatMetric(Math.round((io.now() - startedAt) / 1000) * 1e9, "ns");
      io.err(`${formatCounts(counts)} in ${time}\n`);
    },
  };
}

function formatCounts({ done, failed, returned }: Counts): string {
  const others = [...(failed === 0 ? [] : [`${failed} failed`]), ...(returned === 0 ? [] : [`${returned} returned`])];
  return [`${countOf(done, "run")} done`, ...others].join(", ");
}
