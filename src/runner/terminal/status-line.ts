import type { Io } from "./io.ts";

const redrawIntervalMs = 100;
const logIntervalMs = 30_000;

/** A line at the bottom of the terminal. Without a terminal, as in a CI log, it is a new line every 30 seconds. */
export interface StatusLine {
  /** Shows the text if the last one has been there long enough. Cheap to call often. */
  readonly update: (text: () => string) => void;
  /** Shows the text now. */
  readonly show: (text: string) => void;
  /** Erases the line, so that something else can be printed. */
  readonly clear: () => void;
}

export function createStatusLine(io: Io): StatusLine {
  const interval = io.terminalWidth() === null ? logIntervalMs : redrawIntervalMs;
  let updatedAt = io.now();
  let visible = false;
  const show = (text: string): void => {
    const width = io.terminalWidth();
    visible = width !== null;
    // A terminal that does not know its width reports 0.
    io.err(visible ? `\r${text.slice(0, (width || 80) - 1)}\x1b[K` : `${text}\n`);
  };
  return {
    show,
    update(text) {
      const now = io.now();
      if (now - updatedAt < interval) return;
      updatedAt = now;
      show(text());
    },
    clear() {
      if (visible) io.err("\r\x1b[K");
      visible = false;
    },
  };
}
