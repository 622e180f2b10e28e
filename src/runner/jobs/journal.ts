import { closeSync, readSync } from "node:fs";
import { type FileHandle, mkdir, open } from "node:fs/promises";
import { dirname } from "node:path";
import { setImmediate } from "node:timers/promises";
import { crc32 } from "node:zlib";
import { assertDefined } from "../../kernel/assert.ts";
import { orNull } from "../../kernel/or-null.ts";
import { UserError } from "../../kernel/user-error.ts";
import { fileError } from "../../node/files/file-error.ts";
import { openRegularFile } from "../../node/files/read-file.ts";
import { newerFormat } from "../../report/migrations/formats.ts";

// A journal is a file with a line for each finished run, each with a checksum. Whatever ends the program, earlier lines
// stay readable, and a torn last line is detected.

/** What the lines of a kind of journal say. */
export interface JournalFormat<Entry extends Keyed> {
  /** The first line of the file. */
  readonly name: string;
  /** Earlier versions that are read and appended to in the same way. */
  readonly earlier?: readonly string[];
  /** What a line says, as JSON. */
  readonly write: (entry: Entry) => unknown;
  /** The entry again; null for anything else. */
  readonly read: (data: unknown) => Entry | null;
}

export interface Keyed {
  /** Identifies the run: equal keys, equal results. */
  readonly key: string;
}

/** The entries of a journal when it was opened. Keeps only their places in memory. */
export class JournalReader<Entry extends Keyed> {
  /** The journal's path, as shown in messages. */
  readonly shown: string;
  /** Lines that are torn or damaged. */
  readonly dropped: number;
  readonly #file: number;
  readonly #lines: ReadonlyMap<string, Line>;
  readonly #format: JournalFormat<Entry>;

  private constructor(
    shown: string,
    file: number,
    format: JournalFormat<Entry>,
    found: { lines: ReadonlyMap<string, Line>; dropped: number },
  ) {
    this.#format = format;
    this.shown = shown;
    this.#file = file;
    this.#lines = found.lines;
    this.dropped = found.dropped;
  }

  /**
   * Ignores the lines before `offset`. Null when there is no such file. Rejects with a `UserError` when it cannot be
   * read or is not a journal.
   */
  static async open<Entry extends Keyed>(
    path: string,
    shown: string,
    format: JournalFormat<Entry>,
    offset = 0,
  ): Promise<JournalReader<Entry> | null> {
    try {
      const file = openRegularFile(path);
      try {
        return new JournalReader(shown, file, format, await findLines(file, shown, format, offset));
      } catch (error) {
        closeSync(file);
        throw error;
      }
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "ENOENT") return null;
      throw fileError(error, `cannot read ${shown}`);
    }
  }

  has(key: string): boolean {
    return this.#lines.has(key);
  }

  /** Yields the entries in file order. */
  *entries(): Generator<Entry> {
    for (const key of this.#lines.keys()) yield assertDefined(this.read(key) ?? undefined);
  }

  /** Null for a run that is not there. Throws `UserError` when it cannot be read any more. */
  read(key: string): Entry | null {
    const line = this.#lines.get(key);
    if (line === undefined) return null;
    const bytes = Buffer.alloc(line.length);
    try {
      readSync(this.#file, bytes, 0, line.length, line.start);
    } catch (error) {
      throw fileError(error, `cannot read ${this.shown}`);
    }
    const entry = entryOf(bytes.toString("utf8"), this.#format);
    if (entry?.key !== key) throw new UserError(`cannot read ${this.shown}: another program has changed it`);
    return entry;
  }

  async close(): Promise<void> {
    closeSync(this.#file);
  }
}

/** Appends to a journal. Several writers at once, in any processes, do not damage it. */
export class JournalWriter<Entry extends Keyed> {
  readonly #shown: string;
  readonly #file: FileHandle;
  #waiting = "";
  #written: Promise<void> = Promise.resolve();

  readonly #format: JournalFormat<Entry>;

  private constructor(shown: string, file: FileHandle, format: JournalFormat<Entry>) {
    this.#format = format;
    this.#shown = shown;
    this.#file = file;
  }

  /** Creates the file if needed. Rejects with a `UserError` when it cannot be written or is not a journal. */
  static async open<Entry extends Keyed>(
    path: string,
    shown: string,
    format: JournalFormat<Entry>,
  ): Promise<JournalWriter<Entry>> {
    try {
      await mkdir(dirname(path), { recursive: true });
      const file = await open(path, "a+");
      try {
        const { size } = await file.stat();
        if (size === 0) await writeFirstLine(file, format.name);
        else checkFormat(firstLineOf(file.fd), shown, format);
        // Ends a torn line, so that the next one stays readable.
        if (size > 0 && (await lastByte(file, size)) !== newline) await file.appendFile("\n");
        return new JournalWriter(shown, file, format);
      } catch (error) {
        await file.close();
        throw error;
      }
    } catch (error) {
      throw fileError(error, `cannot write to ${shown}`);
    }
  }

  /** Resolves when the entry has reached the disk. Rejects with a `UserError`. */
  append(entry: Entry): Promise<void> {
    const json = JSON.stringify(this.#format.write(entry));
    this.#waiting += `${checksum(json)} ${json}\n`;
    // Entries that arrive while the disk is busy are written together.
    const written = this.#written.then(() => this.#write());
    this.#written = written.catch(() => {});
    return written;
  }

  async close(): Promise<void> {
    await this.#written;
    await this.#file.close();
  }

  async #write(): Promise<void> {
    const lines = this.#waiting;
    this.#waiting = "";
    if (lines === "") return;
    try {
      // In one call: `appendFile` writes in pieces, between which another writer's lines would land.
      const bytes = Buffer.from(lines);
      for (let done = 0; done < bytes.length;) done += (await this.#file.write(bytes, done)).bytesWritten;
      await this.#file.datasync();
    } catch (error) {
      throw fileError(error, `cannot write to ${this.#shown}`);
    }
  }
}

/** A line's offset and length in bytes, without the newline. */
interface Line {
  readonly start: number;
  readonly length: number;
}

const newline = 0x0a;

async function findLines<Entry extends Keyed>(
  file: number,
  shown: string,
  format: JournalFormat<Entry>,
  offset: number,
): Promise<{ lines: Map<string, Line>; dropped: number }> {
  const lines = new Map<string, Line>();
  let dropped = 0;
  for await (const { start, bytes } of linesIn(file)) {
    if (start === 0) {
      checkFormat(`${bytes}`.trimEnd(), shown, format);
      continue;
    }
    if (start < offset) continue;
    const entry = bytes === null ? null : entryOf(bytes.toString("utf8"), format);
    if (entry !== null && bytes !== null) lines.set(entry.key, { start, length: bytes.length });
    // A newline after a torn line may make an empty one.
    else if (bytes?.length !== 0) dropped++;
  }
  return { lines, dropped };
}

/** Bytes; a line has less than twenty thousand. Longer ones are damaged, and not held in memory. */
const maxLine = 64 * 1024;

/**
 * The lines of a file with their offsets, also a last one without an end; `bytes` is null for a line that is too long.
 */
async function* linesIn(file: number): AsyncGenerator<{ readonly start: number; readonly bytes: Buffer | null }> {
  const chunk = Buffer.alloc(16 * maxLine);
  let rest = Buffer.alloc(0);
  let isTooLong = false;
  let start = 0;
  let position = 0;
  for (;;) {
    const length = readSync(file, chunk, 0, chunk.length, position);
    if (length === 0) break;
    let from = 0;
    for (let end = chunk.indexOf(newline); end >= 0 && end < length; end = chunk.indexOf(newline, from)) {
      const bytes = Buffer.concat([rest, chunk.subarray(from, end)]);
      yield { start, bytes: isTooLong || bytes.length > maxLine ? null : bytes };
      rest = Buffer.alloc(0);
      isTooLong = false;
      from = end + 1;
      start = position + from;
    }
    if (rest.length + length - from > maxLine) isTooLong = true;
    rest = isTooLong ? Buffer.alloc(0) : Buffer.concat([rest, chunk.subarray(from, length)]);
    position += length;
    // Interrupts take effect between two chunks.
    await setImmediate();
  }
  if (isTooLong || rest.length > 0) yield { start, bytes: isTooLong ? null : rest };
}

/** The first line of a file; null when it cannot be read, which opening it as a journal reports. */
export function formatOfJournal(path: string): string | null {
  return orNull(() => {
    const file = openRegularFile(path);
    try {
      return firstLineOf(file);
    } finally {
      closeSync(file);
    }
  });
}

/** Empty when it has no end, or is too long to name a format. */
function firstLineOf(file: number): string {
  const bytes = Buffer.alloc(64);
  readSync(file, bytes, 0, bytes.length, 0);
  return bytes.toString("utf8", 0, Math.max(0, bytes.indexOf(newline))).trimEnd();
}

function checkFormat(
  found: string,
  shown: string,
  { name, earlier }: Pick<JournalFormat<Keyed>, "name" | "earlier">,
): void {
  if (found === name || earlier?.includes(found)) return;
  throw new UserError(`${shown}: ${newerFormat(found, name) ?? `not a journal of this command (${name})`}`);
}

/** Completely or not at all: half of it would make the file that of another program. */
async function writeFirstLine(file: FileHandle, name: string): Promise<void> {
  try {
    await file.appendFile(`${name}\n`);
  } catch (error) {
    // The reason for the first failure is what counts.
    await file.truncate().catch(() => {});
    throw error;
  }
}

async function lastByte(file: FileHandle, size: number): Promise<number> {
  const byte = Buffer.alloc(1);
  await file.read(byte, 0, 1, size - 1);
  return assertDefined(byte[0]);
}

/** Null for a line that is torn or damaged, or says something else. */
function entryOf<Entry extends Keyed>(line: string, format: JournalFormat<Entry>): Entry | null {
  // A transfer may have changed the line ends.
  const json = line.slice(checksumLength + 1).trimEnd();
  return checksum(json) === line.slice(0, checksumLength) ? format.read(orNull(() => JSON.parse(json))) : null;
}

const checksumLength = 8;

function checksum(text: string): string {
  return crc32(text).toString(16).padStart(checksumLength, "0");
}
