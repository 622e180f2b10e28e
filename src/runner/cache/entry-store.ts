import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { deserialize, serialize } from "node:v8";
import { gunzipSync, gzipSync } from "node:zlib";
import { orNull } from "../../kernel/or-null.ts";
import { sumBy } from "../../kernel/sum.ts";
import { writeWholeFile } from "../../node/files/write-file.ts";

/** A smaller file counts as this, which bounds the number of files too. */
const minEntryBytes = 32 * 1024;

/** Entries, and the temporary files of killed writers. The folder may hold the user's own files too. */
const ownFile = /^[\da-f]{64}\.run(?:\.[\da-f]{1,12})?$/;

/**
 * Values in files, by a SHA-256 digest, with least-recently-used eviction. It never throws, and needs no lock: a file
 * is renamed into place, and one that fails gzip's checksum or holds another key counts as missing.
 */
export class EntryStore {
  readonly folder: string;
  readonly #maxBytes: number;
  /** Bytes to write before the folder is measured again. */
  #allowance = 0;

  constructor(folder: string, maxBytes = 256 * 1024 * 1024) {
    this.folder = folder;
    this.#maxBytes = maxBytes;
  }

  read<Value>(key: string): Value | null {
    const file = this.#fileOf(key);
    const entry = orNull(() => deserialize(gunzipSync(readFileSync(file), { maxOutputLength: 2 ** 30 })));
    if (entry?.key !== key) return null;
    orNull(() => utimesSync(file, new Date(), new Date()));
    return entry.value;
  }

  /** Returns why the value was not stored; null if it was. */
  write(key: string, value: unknown): Error | null {
    try {
      const bytes = gzipSync(serialize({ key, value }), { level: 1 });
      if (bytes.length > this.#maxBytes / 2) return new Error("a run is too large for it");
      mkdirSync(this.folder, { recursive: true, mode: 0o700 });
      this.#reserve(Math.max(bytes.length, minEntryBytes));
      writeWholeFile(this.#fileOf(key), bytes);
      return null;
    } catch (error) {
      return error as Error;
    }
  }

  #reserve(bytes: number): void {
    this.#allowance -= bytes;
    if (this.#allowance >= 0) return;
    this.#allowance = this.#maxBytes / 16;
    const files = readdirSync(this.folder).flatMap((name) => {
      const path = join(this.folder, name);
      const stat = ownFile.test(name) ? orNull(() => statSync(path)) : null;
      return stat === null ? [] : { path, size: Math.max(stat.size, minEntryBytes), usedAt: stat.mtimeMs };
    });
    let excess = sumBy(files, ({ size }) => size) + bytes + this.#allowance - this.#maxBytes;
    for (const { path, size } of files.sort((a, b) => a.usedAt - b.usedAt)) {
      if (excess <= 0) return;
      orNull(() => rmSync(path));
      excess -= size;
    }
  }

  #fileOf(key: string): string {
    return join(this.folder, `${key}.run`);
  }
}
