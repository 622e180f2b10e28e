import { closeSync, mkdirSync, openSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { orNull } from "../../kernel/or-null.ts";
import { ownTemporaries, temporaryName } from "./temporary-names.ts";
import { writingTo } from "./writing-to.ts";

/** An open file, which any thread of the process can write. */
export interface OpenFile {
  readonly descriptor: number;
  /** Names it in messages. */
  readonly shown: string;
}

/** Appends to the file. Throws `UserError`. */
export function append({ descriptor, shown }: OpenFile, content: string | Uint8Array): void {
  writingTo(shown, () => writeFileSync(descriptor, content));
}

/**
 * A file that is written piece by piece, and appears under its name only when it is complete. `shown` names it in
 * messages. Throws `UserError`.
 */
export class GrowingFile {
  readonly open: OpenFile;
  readonly #path: string;
  readonly #temporary: string;
  /** Closed only once: the descriptor's number may belong to another file afterwards. */
  #isClosed = false;

  constructor(path: string, shown: string) {
    this.#path = path;
    this.#temporary = temporaryName(path, "new");
    const descriptor = writingTo(shown, () => {
      mkdirSync(dirname(path), { recursive: true });
      return openSync(this.#temporary, "wx");
    });
    this.open = { descriptor, shown };
  }

  finish(): void {
    writingTo(this.open.shown, () => {
      this.#close();
      renameSync(this.#temporary, this.#path);
    });
  }

  /** Leaves nothing behind. */
  abandon(): void {
    // What it holds is not needed.
    orNull(() => this.#close());
    rmSync(this.#temporary, { force: true });
  }

  #close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    closeSync(this.open.descriptor);
  }
}

/** Removes what a thread that was terminated has written of a `GrowingFile`. */
export function removeUnfinished(path: string): void {
  for (const temporary of ownTemporaries(path, "new")) rmSync(temporary, { force: true });
}
