import { closeSync, fstatSync, read, readSync } from "node:fs";
import { Readable } from "node:stream";
import { buffer } from "node:stream/consumers";
import { inflateRawSync } from "node:zlib";
import yauzl from "yauzl";
import { UnsuitableFile } from "../../node/files/file-error.ts";
import { openRegularFile } from "../../node/files/read-file.ts";
import { damagedData, inflated, tooLargeData } from "../../runner/files/inflated.ts";

export interface ZipEntry {
  /** Its path in the archive. */
  readonly name: string;
  /** Rejects with `UnsuitableFile` for more than `limit` bytes, whatever the archive claims, and for damaged data. */
  readonly read: (limit: number) => Promise<Buffer>;
}

export interface ZipFile {
  readonly entries: readonly ZipEntry[];
  /** After this no entry can be read. */
  readonly close: () => void;
}

/** Bytes of the central directory: a million files. */
const maxDirectory = 128 * 1024 * 1024;

/** Names never become paths here and claimed sizes are not relied on, so neither is a reason to refuse an archive. */
const options = { autoClose: false, decodeStrings: false, validateEntrySizes: false };

/**
 * Opens a zip archive. Support bundles have gigabytes: only the directory at the archive's end is read, and the entries
 * that are asked for. Rejects with `UnsuitableFile` when the archive is damaged.
 */
export async function openZip(path: string): Promise<ZipFile> {
  const file = openRegularFile(path);
  const close = () => closeSync(file);
  try {
    const zip = await yauzl.fromRandomAccessReaderPromise(new FileReader(file), archiveLength(file), options);
    return { entries: await entriesOf(zip), close };
  } catch (error) {
    close();
    throw asUnsuitable(error);
  }
}

async function entriesOf(zip: yauzl.ZipFile): Promise<ZipEntry[]> {
  const entries: ZipEntry[] = [];
  let directory = 0;
  for await (const entry of zip.eachEntry()) {
    directory += 46 + entry.fileNameLength + entry.extraFieldLength + entry.fileCommentLength;
    if (directory > maxDirectory) throw new UnsuitableFile("a zip archive with too many files");
    entries.push({ name: entry.fileNameRaw.toString("utf8"), read: (limit) => readEntry(zip, entry, limit) });
  }
  return entries;
}

async function readEntry(zip: yauzl.ZipFile, entry: yauzl.Entry, limit: number): Promise<Buffer> {
  if (entry.isEncrypted()) throw new UnsuitableFile("it is encrypted");
  if (entry.compressedSize > limit) throw tooLargeData(limit);
  if (!entry.canDecodeFileData()) throw new UnsuitableFile("it is compressed in an unusual way");
  try {
    const data = await buffer(await zip.openReadStreamPromise(entry, { decodeFileData: false }));
    if (entry.compressionMethod === 0) return data;
    return inflated(() => inflateRawSync(data, { maxOutputLength: limit }), limit);
  } catch (error) {
    throw asUnsuitable(error);
  }
}

/** yauzl refuses bytes behind the archive, with which some transfers pad a file: it is told the length without them. */
function archiveLength(file: number): number {
  const { size } = fstatSync(file);
  // The end record has 22 bytes and a comment of up to 64 KiB.
  const start = Math.max(0, size - 22 - 0xffff);
  const tail = readRange(file, start, size);
  const end = tail.lastIndexOf("PK\x05\x06", "latin1");
  if (end < 0 || end + 22 > tail.length) throw new UnsuitableFile("a zip archive whose end is missing");
  return Math.min(size, start + end + 22 + tail.readUInt16LE(end + 20));
}

class FileReader extends yauzl.RandomAccessReader {
  readonly #file: number;

  constructor(file: number) {
    super();
    this.#file = file;
  }

  override _readStreamForRange(start: number, end: number): Readable {
    return Readable.from([readRange(this.#file, start, end)]);
  }

  override read(into: Buffer, offset: number, length: number, position: number, done: (error: Error | null) => void) {
    if (Number.isSafeInteger(position)) read(this.#file, into, offset, length, position, done);
    else done(damagedData());
  }
}

function readRange(file: number, start: number, end: number): Buffer {
  const bytes = Buffer.alloc(end - start);
  return bytes.subarray(0, readSync(file, bytes, 0, bytes.length, start));
}

/** What the operating system refuses says nothing about the archive. */
function asUnsuitable(error: unknown): unknown {
  return error instanceof UnsuitableFile || (error as NodeJS.ErrnoException).syscall ? error : damagedData();
}
