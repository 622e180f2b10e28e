import { availableParallelism } from "node:os";
import { type InspectColor, styleText } from "node:util";
import { assertDefined } from "../kernel/assert.ts";
import { textWidth } from "../report/text-layout.ts";
import { processorTime } from "../runner/cost/processor-time.ts";
import { peakMemory } from "../runner/memory/peak-memory.ts";
import { exitCode, Interrupt } from "../runner/terminal/exit-code.ts";
import type { Io } from "../runner/terminal/io.ts";
import { ClosedPipe, writeToStandardError, writeWhole } from "../runner/terminal/write-whole.ts";
import { createSimulator } from "../runner/threads/create-simulator.ts";

export function processIo(cwd: string): Io {
  const { stderr, stdout, env } = process;
  // https://no-color.org
  const hasColours = stdout.isTTY && env.TERM !== "dumb" && (env.NO_COLOR ?? "") === "";
  const controller = new AbortController();
  onSignal("SIGINT", exitCode.interrupted, controller);
  onSignal("SIGTERM", exitCode.terminated, controller);
  // Ends the program without a message. Unfinished work must not read as success.
  const readerGone = new Interrupt("the output is not read any more", exitCode.closedPipe);
  return {
    cwd,
    env,
    out(text) {
      if (controller.signal.reason === readerGone) return;
      try {
        writeWhole(1, hasColours ? coloured(text) : text);
      } catch (error) {
        if (!(error instanceof ClosedPipe)) throw error;
        controller.abort(readerGone);
      }
    },
    err: writeToStandardError,
    terminalWidth: () => (stderr.isTTY && process.env.TERM !== "dumb" ? (stderr.columns ?? 80) : null),
    textWidth: () => textWidth(stdout.isTTY ? stdout.columns : null),
    now: () => performance.now(),
    processorTime,
    peakMemory,
    interrupted: controller.signal,
    cores: availableParallelism(),
    createSimulator,
  };
}

/** The first signal asks for a tidy end, the second ends the program at once. */
function onSignal(signal: "SIGINT" | "SIGTERM", code: number, controller: AbortController): void {
  // npm and npx forward the signal that the terminal has already sent to the whole process group.
  const echoMs = process.env.npm_execpath === undefined ? 0 : 100;
  let firstAt = Number.NEGATIVE_INFINITY;
  process.on(signal, () => {
    if (performance.now() - firstAt < echoMs) return;
    if (controller.signal.aborted) process.exit(code);
    firstAt = performance.now();
    controller.abort(new Interrupt("interrupted", code));
  });
}

/** Verdicts at the beginning of results, with their colours. */
const colours: readonly (readonly [string, InspectColor])[] = [
  ["VIOLATED|FAILED|INCOMPLETE|✗|cause(?= {2})", "red"],
  ["CHANGED|INTERRUPTED|remark|(?:refused|fault)(?= {2})", "yellow"],
  ["ok|✓", "green"],
];

const begins = new RegExp(`^( *)(?:${colours.map(([words]) => `(${words})`).join("|")})(?=[ :])`, "gm");

/** Colours the verdicts at the start of lines, for a terminal. */
export function coloured(text: string): string {
  return text.replace(begins, (whole, indent: string, ...groups: (string | undefined)[]) => {
    const [, colour] = assertDefined(colours[groups.findIndex((word) => word !== undefined)]);
    return indent + styleText(colour, whole.slice(indent.length), { validateStream: false });
  });
}
