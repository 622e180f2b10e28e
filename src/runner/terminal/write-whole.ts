import { writeSync } from "node:fs";
import { orNull } from "../../kernel/or-null.ts";
import { SystemError } from "../../kernel/user-error.ts";
import { fileProblem } from "../../node/files/file-error.ts";

/** Thrown when the reader of a pipe has closed it, as `head` does once it has seen enough. */
export class ClosedPipe extends Error {
  override readonly name = "ClosedPipe";
}

/**
 * Writes all of `text` to a file descriptor before it returns. `process.stdout` takes a short write, as on a full disk,
 * for a whole one, and loses the rest without an error. Throws `ClosedPipe`, or `SystemError` with what the operating
 * system says.
 */
export function writeWhole(descriptor: number, text: string): void {
  const bytes = Buffer.from(text);
  let written = 0;
  while (written < bytes.length) {
    try {
      written += writeSync(descriptor, bytes, written);
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      if (code === "EAGAIN") sleep(retryInterval);
      else if (code === "EPIPE") throw new ClosedPipe("the reader has closed the pipe");
      else throw new SystemError(`cannot write to standard output: ${fileProblem(error)}`);
    }
  }
}

/** A thread's `process.stderr` would need its event loop, and loses what it holds when the thread ends. */
export function writeToStandardError(text: string): void {
  // There is nowhere left to report a failure.
  orNull(() => writeWhole(2, text));
}

/** Milliseconds between attempts when another process has made the pipe non-blocking and its reader is slow. */
const retryInterval = 5;

function sleep(milliseconds: number): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, milliseconds);
}
