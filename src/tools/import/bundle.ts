import { closeSync, readdirSync, readSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { gunzipSync } from "node:zlib";
import { fileError, UnsuitableFile } from "../../node/files/file-error.ts";
import { decodedText, openRegularFile, readRegularFile, sizeLimit } from "../../node/files/read-file.ts";
import { inflated } from "../../runner/files/inflated.ts";
import type { Source } from "../../runner/files/piped.ts";
import { isFolder } from "../../runner/files/scenario-files.ts";
import { openZip } from "./zip-file.ts";

export interface BundledText {
  /** The name shown in messages. */
  readonly name: string;
  readonly text: string;
  /** Whether the user named this very file, and not a bundle that has it. */
  readonly isNamed: boolean;
}

/** Packets that were captured: pcap or pcapng. */
export interface BundledCapture {
  readonly name: string;
  readonly capture: Buffer;
}

/** One file of a bundle, or the reason why it could not be read. */
export type BundlePart = BundledText | BundledCapture | { readonly problem: string };

/** The files about gossip in a `cockroach debug zip`, extracted or not. */
const gossipFile =
  /(?:^|\/)nodes\/\d+\/(?:gossip|status)(?:\.json)?$|(?:^|\/)(?:nodes|liveness)\.json$|(?:^|\/)crdb_internal\.(?:gossip_nodes|gossip_network|gossip_liveness|kv_node_liveness|kv_node_status|kv_store_status)\.\w+$/;

/** Where a bundle has no such file. */
const anyText = /(?:^|\/)[^./]+$|\.(?:json|txt|log|csv|tsv|pcap|pcapng|cap|gz)$/i;

/** Maximum bytes of all files of a bundle. In a large cluster, the files of all nodes are much the same. */
const maxTotal = 1024 * 1024 * 1024;

/**
 * Reads a file, a folder or a zip archive, one file at a time; gzip and UTF-16 too. Of a support bundle, only what
 * nodes tell of gossip is read. Throws `UserError` when what was named cannot be read.
 */
export async function* readBundle(path: string, { cwd, piped }: Source): AsyncGenerator<BundlePart, undefined> {
  const full = resolve(cwd, path);
  const text = piped?.get(path);
  try {
    if (text !== undefined) yield { name: path, text, isNamed: true };
    else if (isFolder(full)) yield* readFiles(filesIn(full, path));
    else if (startsWith(full, "PK\x03\x04")) yield* readArchive(full, path);
    else yield partOf(path, readRegularFile(full, sizeLimit.observation), true);
  } catch (error) {
    throw fileError(error, path);
  }
}

interface BundledFile {
  /** The name shown in messages, including the bundle's name. */
  readonly name: string;
  readonly read: () => Buffer | Promise<Buffer>;
}

function filesIn(folder: string, shown: string): BundledFile[] {
  const names = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter(
    (name) => !isFolder(join(folder, name)),
  );
  return names.sort().map((name) => ({
    name: join(shown, name).replaceAll("\\", "/"),
    read: () => readRegularFile(join(folder, name), sizeLimit.observation),
  }));
}

async function* readArchive(path: string, shown: string): AsyncGenerator<BundlePart, undefined> {
  const { entries, close } = await openZip(path);
  try {
    yield* readFiles(
      entries.map(({ name, read }) => ({ name: `${shown}/${name}`, read: () => read(sizeLimit.observation) })),
    );
  } finally {
    close();
  }
}

/**
 * Logs are large, so they are read only where no node's own status has the connections; of a node with a health log,
 * only that.
 */
function wantedAmong(files: readonly BundledFile[]): BundledFile[] {
  const known = files.filter(({ name }) => gossipFile.test(name));
  if (known.length === 0) return files.filter(({ name }) => anyText.test(name));
  if (known.some(({ name }) => /\/gossip(?:\.json)?$/.test(name))) return known;
  const logs = files.filter(({ name }) => /\.log(?:\.gz)?$/i.test(name));
  const isHealth = ({ name }: BundledFile) => basename(name).includes("health");
  const withHealth = new Set(logs.filter(isHealth).map(({ name }) => dirname(name)));
  return [...known, ...logs.filter((log) => isHealth(log) || !withHealth.has(dirname(log.name)))];
}

async function* readFiles(files: readonly BundledFile[]): AsyncGenerator<BundlePart, undefined> {
  const wanted = wantedAmong(files);
  let total = 0;
  for (const [index, { name, read }] of wanted.entries()) {
    if (total > maxTotal) {
      yield { problem: `${wanted.length - index} files from ${name} on are not read: there is more than 1 GiB` };
      return;
    }
    let part: BundledText | BundledCapture;
    try {
      part = partOf(name, await read(), false);
    } catch (error) {
      yield { problem: fileError(error, name).message };
      continue;
    }
    total += "text" in part ? part.text.length : part.capture.length;
    yield part;
  }
}

function partOf(name: string, bytes: Buffer, isNamed: boolean): BundledText | BundledCapture {
  const isPacked = bytes[0] === 0x1f && bytes[1] === 0x8b;
  const limit = sizeLimit.observation;
  const content = isPacked ? inflated(() => gunzipSync(bytes, { maxOutputLength: limit }), limit) : bytes;
  const packing = packings.find(({ at, magic }) => content.toString("latin1", at, at + magic.length) === magic);
  if (packing !== undefined) throw new UnsuitableFile(`${packing.name}: unpack it first`);
  const isCapture = captureMagic.has(content.toString("hex", 0, 4));
  return isCapture ? { name, capture: content } : { name, text: decodedText(content), isNamed };
}

/** How pcap files begin, in either order of bytes, with times in microseconds or nanoseconds; then pcapng. */
const captureMagic = new Set(["d4c3b2a1", "a1b2c3d4", "4d3cb2a1", "a1b23c4d", "0a0d0d0a"]);

/** What bundles are also packed with. */
const packings = [
  { name: "a tar archive", at: 257, magic: "ustar" },
  { name: "packed with zstd", at: 0, magic: "\x28\xb5\x2f\xfd" },
  { name: "packed with xz", at: 0, magic: "\xfd7zXZ" },
  { name: "a 7z archive", at: 0, magic: "7z\xbc\xaf" },
] as const;

function startsWith(path: string, magic: string): boolean {
  const file = openRegularFile(path);
  try {
    const head = Buffer.alloc(magic.length);
    readSync(file, head);
    return head.toString("latin1") === magic;
  } finally {
    closeSync(file);
  }
}
