// Loads the command's CommonJS bundle with the bytecode that V8 compiled for earlier commands. Node's own compile cache
// leaves out the functions that V8 compiles at their first call, which are most of them.

import { accessSync, constants, mkdirSync, readFileSync, statSync } from "node:fs";
import { createRequire } from "node:module";
import { basename, dirname, join } from "node:path";
import { Script } from "node:vm";
import zlib from "node:zlib";
import { orNull } from "../../kernel/or-null.ts";
import { writeWholeFile } from "../../node/files/write-file.ts";

/** Under this name, the main thread passes its cache's folder to the others. */
export const codeCacheKey = "gossipsim.codeCache";

interface CompiledFile {
  readonly script: Script;
  readonly sourceChecksum: number;
  readonly module: { exports: unknown };
  /** The kinds of work whose functions the stored bytecode includes. */
  readonly uses: string[];
}

/**
 * An entry is a checksum of the source and of the entry's remainder, a line that lists its uses, and the bytecode. V8
 * itself checks only the source's length, and crashes on damaged bytecode. An entry that does not match is ignored.
 * The cache only saves time: it may be missing, and its disk read-only or full.
 */
export class CodeCache {
  readonly #folder: string | undefined;
  readonly #files = new Map<string, CompiledFile>();

  /** `folder` must be specific to the version of Node.js and V8's flags. Without one, nothing is cached. */
  constructor(folder: string | undefined) {
    this.#folder = folder;
  }

  /** Like `require`, for an absolute path. The file's relative imports are cached too. */
  load(path: string): unknown {
    const loadPackage = createRequire(path);
    if (this.#folder === undefined) return loadPackage(path);
    const known = this.#files.get(path);
    if (known !== undefined) return known.module.exports;
    const file = compile(path, join(this.#folder, basename(path)));
    this.#files.set(path, file);
    const load = (name: string) => (name.startsWith("./") ? this.load(join(dirname(path), name)) : loadPackage(name));
    try {
      file.script.runInThisContext()(
        file.module.exports,
        Object.assign(load, loadPackage),
        file.module,
        path,
        dirname(path),
      );
    } catch (error) {
      this.#files.delete(path);
      throw error;
    }
    return file.module.exports;
  }

  /**
   * Stores the bytecode of the loaded files, once for each `use`: V8 compiles a function at its first call, so each
   * kind of work adds some. Never throws.
   */
  save(use: string): void {
    const folder = this.#folder;
    if (folder === undefined) return;
    for (const [path, file] of this.#files) {
      if (file.uses.includes(use)) continue;
      file.uses.push(use);
      orNull(() => isOwn(path) && writeEntry(join(folder, basename(path)), file));
    }
  }
}

/** What another user writes into a package, as root does in a container, the package's owner could not remove. */
function isOwn(path: string): boolean {
  return process.geteuid === undefined || statSync(path).uid === process.geteuid();
}

function compile(path: string, entryPath: string): CompiledFile {
  const source = readFileSync(path);
  const sourceChecksum = zlib.crc32(source);
  const entry = orNull(() => readEntry(entryPath, sourceChecksum));
  const script = new Script(`(function (exports, require, module, __filename, __dirname) {${source}\n})`, {
    filename: path,
    cachedData: entry?.bytecode,
  });
  const uses = entry === null || script.cachedDataRejected ? [] : entry.uses;
  return { script, sourceChecksum, module: { exports: {} }, uses };
}

const checksumLength = 4;

function readEntry(path: string, sourceChecksum: number): { uses: string[]; bytecode: Buffer } | null {
  const entry = readFileSync(path);
  const body = entry.subarray(checksumLength);
  if (entry.readUInt32LE() !== zlib.crc32(body, sourceChecksum)) return null;
  const lineEnd = body.indexOf("\n");
  return { uses: JSON.parse(body.toString("utf8", 0, lineEnd)), bytecode: body.subarray(lineEnd + 1) };
}

function writeEntry(path: string, { script, sourceChecksum, uses }: CompiledFile): void {
  // Entries are code, so only their owner may write them, whatever the umask.
  mkdirSync(dirname(path), { recursive: true, mode: 0o755 });
  // A read-only installation should not pay for serializing.
  accessSync(dirname(path), constants.W_OK);
  const line = Buffer.from(`${JSON.stringify(uses)}\n`);
  const entry = Buffer.concat([Buffer.alloc(checksumLength), line, script.createCachedData()]);
  entry.writeUInt32LE(zlib.crc32(entry.subarray(checksumLength), sourceChecksum));
  writeWholeFile(path, entry, 0o644);
}
