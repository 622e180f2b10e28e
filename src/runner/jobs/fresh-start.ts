import { rmSync, statSync } from "node:fs";
import { resolve } from "node:path";
import * as z from "zod";
import { orNull } from "../../kernel/or-null.ts";
import { readTextFile } from "../../node/files/read-file.ts";
import { isOwnFile } from "../files/own-files.ts";
import { writeOwnFile } from "../files/report-file.ts";
import type { SweepRunner } from "./sweep-runner.ts";

/** Where a command began to ignore earlier runs: the journal's length in bytes, and the time since the epoch in ms. */
const markSchema = z.object({ offset: z.int().min(0), time: z.number() });
type Mark = z.infer<typeof markSchema>;

interface Reuse {
  /** `--no-cache`: reuse nothing. */
  readonly noCache: boolean | undefined;
  /** Users' code can read what no key covers, so only an unfinished command's runs are reused. */
  readonly hasCode: boolean;
}

/**
 * Which runs of a journal a command may reuse. One that starts afresh appends to the journal like any other, and the
 * last line of a key counts. Until it finishes, `<journal>.resume` marks where it began, so that it can be resumed.
 */
export class FreshStart {
  readonly #path: string;
  readonly #shown: string;
  /** Null: every run may be reused. */
  readonly #mark: Mark | null;

  /** Writes nothing. */
  constructor(journal: string, cwd: string, { noCache, hasCode }: Reuse) {
    const path = resolve(cwd, journal);
    this.#path = `${path}.resume`;
    this.#shown = `${journal}.resume`;
    // If the journal cannot be read, opening it reports that.
    const now = { offset: orNull(() => statSync(path).size) ?? 0, time: Date.now() };
    this.#mark = noCache ? now : (unfinishedMark(path) ?? (hasCode ? now : null));
  }

  /** The offset of the first line that counts. */
  get offset(): number {
    return this.#mark?.offset ?? 0;
  }

  /** Call it with the journal's lock held, before the first run. Throws `UserError`. */
  begin(): void {
    if (this.#mark === null) this.finish();
    else writeOwnFile(this.#path, this.#shown, "resume", `${JSON.stringify(this.#mark)}\n`);
  }

  finish(): void {
    if (isOwnFile(this.#path, "resume")) rmSync(this.#path, { force: true });
  }

  /** A queue keeps results too. */
  applyTo(runner: SweepRunner): SweepRunner {
    const notBefore = this.#mark?.time;
    return notBefore === undefined
      ? runner
      : { ...runner, run: (job, onProgress) => runner.run({ ...job, notBefore }, onProgress) };
  }
}

/** The mark of an unfinished command; null without one, or if it is damaged or has outlived its journal. */
export function unfinishedMark(journal: string): Mark | null {
  return orNull(() => {
    const mark = markSchema.parse(JSON.parse(readTextFile(`${journal}.resume`, 1000)));
    return mark.offset <= statSync(journal).size ? mark : null;
  });
}

export function resumeAdvice(noCache = false): string {
  return `rerun the same command${noCache ? " without --no-cache" : ""} to resume`;
}
