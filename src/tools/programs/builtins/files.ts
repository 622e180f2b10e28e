// Programs can read the machine's files, and write to their node's disk. The synchronous functions are guarded, and the
// asynchronous ones call them.

import crypto from "node:crypto";
import fs from "node:fs";
import { createInterface, type Interface } from "node:readline";
import { type Life, outsideTurn, refuseUse } from "../life.ts";
import { type Callback, forbid, virtualize } from "../patch.ts";
import { badDescriptor, checkWritable, openFilesOf } from "./disk.ts";
import { printOutput } from "./process.ts";
import { completeLater, promiseLater } from "./thread-pool.ts";

const reading =
  /^(?:access|close|exists|[fl]?stat|statfs|f(?:data)?sync|open(?:dir)?|read(?:v|File|dir|link)?|realpath)$/;
const writing =
  /^(?:(?:append|copy|write)File|[fl]?(?:chmod|chown|truncate|utimes)|cp|(?:un)?link|mkdir|mkdtemp|rename|rm|rmdir|writev?)$/;

/** Which arguments name what is changed, unless only the first does. */
const targets: Readonly<Record<string, readonly number[]>> = { copyFile: [1], cp: [1], link: [0, 1], rename: [0, 1] };

export function virtualizeFiles(): void {
  replaceFunctions();
  for (const name of Object.keys(fs).flatMap((one) => /^(.*)Sync$/.exec(one)?.[1] ?? [])) {
    if (name === "openAsBlob") continue;
    if (writing.test(name)) confine(name);
    if (writing.test(name) || reading.test(name)) inline(name);
    else
      for (const owner of [fs, fs.promises]) {
        if (name === "glob") forbid(owner, [name], "fs.*", "use globSync");
        else forbid(owner, [name, `${name}Sync`], "fs.*");
      }
  }
  for (const owner of [fs, fs.promises]) forbid(owner, ["watch", "watchFile"], "fs.*");
  virtualize(fs, "exists", (life, path: string, done: Callback) => void life.soon(() => done(fs.existsSync(path))));
  virtualize(fs.realpath, "native", (_, ...values) => Reflect.apply(fs.realpath, fs, values));
  virtualize(fs.promises, "open", (life, ...values) =>
    promiseLater(life, () => new VirtualFileHandle(life, callSync("open", values) as number)),
  );
  for (const name of ["writeFile", "appendFile"])
    virtualize(fs.promises, name, (life, ...values) => writeWhole(life, name, values));
  trackDescriptors();
}

function replaceFunctions(): void {
  // No simulated fault loses written data, so there is no need to wait for the real disk.
  for (const name of ["fsyncSync", "fdatasyncSync"]) virtualize(fs, name, () => {});
  virtualize(fs, "opendirSync", openDirectory);
  const blobOf = (_: Life, path: string, options?: object) => new Blob([fs.readFileSync(path)], options);
  virtualize(fs, "openAsBlobSync", blobOf);
  virtualize(fs, "openAsBlob", (life, path: string, options?: object) =>
    promiseLater(life, () => blobOf(life, path, options)),
  );
  virtualize(fs, "mkdtempSync", (_, prefix: string) => {
    const folder = prefix + crypto.randomBytes(6).toString("base64url").slice(0, 6);
    fs.mkdirSync(folder);
    return folder;
  });
  const copy: Callback = virtualize(fs, "cpSync", (_, from, to, options?: fs.CopySyncOptions) => {
    const filter = (source: string, target: string) =>
      (options?.filter === undefined || options.filter(source, target)) &&
      (!fs.lstatSync(source).isSymbolicLink() || refuseUse("copying a symbolic link (fs.cp)"));
    return copy(from, to, { ...options, filter });
  });
}

function confine(name: string): void {
  const real: Callback = virtualize(fs, `${name}Sync`, (life, ...values) => {
    const [file, data] = values as [unknown, string | Uint8Array | Uint8Array[]];
    if ((file === 1 || file === 2) && /^(?:write|append)/.test(name))
      return printOutput(life, Array.isArray(data) ? Buffer.concat(data) : data);
    for (const index of targets[name] ?? [0]) checkWritable(life, values[index], `fs.${name}`);
    return real(...values);
  });
}

function inline(name: string): void {
  virtualize(fs, name, (life, ...values) => {
    const done = typeof values.at(-1) === "function" ? (values.pop() as Callback) : () => {};
    const work = () => (/^(?:read|write)v?$/.test(name) ? transfer(name, values) : [callSync(name, values)]);
    completeLater(life, work, done);
  });
  virtualize(fs.promises, name, (life, ...values) => promiseLater(life, () => callSync(name, values)));
}

function checkFlags(life: Life, path: unknown, flags: unknown): void {
  const { O_WRONLY, O_RDWR, O_CREAT, O_TRUNC } = fs.constants;
  const writes = typeof flags === "number" ? flags & (O_WRONLY | O_RDWR | O_CREAT | O_TRUNC) : /[wa+]/.test(`${flags}`);
  if (writes) checkWritable(life, path, "fs.open");
}

function trackDescriptors(): void {
  const open: Callback = virtualize(fs, "openSync", (life, path, flags, mode) => {
    checkFlags(life, path, flags);
    const fd = open(path, flags, mode) as number;
    openFilesOf(life).set(fd, path);
    return fd;
  });
  const close: Callback = virtualize(fs, "closeSync", (life, fd: number) => {
    if (openFilesOf(life).delete(fd)) close(fd);
    else if (fd !== 1 && fd !== 2) throw badDescriptor("fs.close");
  });
  // It may open the file natively, with any flag.
  const read: Callback = virtualize(fs, "readFileSync", (life, path, options) => {
    checkFlags(life, path, Object(options).flag);
    return outsideTurn(() => read(path, options));
  });
}

/** What `fs.opendir` returns. Its entries are sorted, since the real order depends on the file system. */
export function openDirectory(life: Life, path: string, options?: fs.OpenDirOptions): object {
  const entries = fs.readdirSync(path, { ...options, withFileTypes: true }).reverse();
  const readSync = () => entries.pop() ?? null;
  const closeSync = () => void entries.splice(0);
  const later = (work: () => unknown) => (done?: Callback) =>
    done === undefined ? promiseLater(life, work) : completeLater(life, () => [work()], done);
  return {
    path,
    readSync,
    closeSync,
    read: later(readSync),
    close: later(closeSync),
    [Symbol.dispose]: closeSync,
    async *[Symbol.asyncIterator]() {
      while (entries.length > 0) yield readSync();
    },
  };
}

/** Calls the synchronous form of a function of `fs`. */
function callSync(name: string, [file, ...rest]: readonly unknown[]): unknown {
  const target = file instanceof VirtualFileHandle ? file.fd : file;
  if (target === -1) throw badDescriptor(`fs.${name}`);
  return Reflect.get(fs, `${name}Sync`)(target, ...rest);
}

/** Reads or writes, and returns the number of bytes and the buffer. An asynchronous read may leave out arguments. */
function transfer(name: string, values: readonly unknown[]): unknown[] {
  if (name !== "read") return [callSync(name, values), values[1]];
  const [file, first, second, length, position] = values;
  const positional = typeof second === "object" && second !== null ? second : { offset: second, length, position };
  const options = Object(ArrayBuffer.isView(first) ? { ...positional, buffer: first } : first);
  const [buffer, offset] = [options.buffer ?? Buffer.alloc(16384), options.offset ?? 0];
  const bytes = callSync(name, [file, buffer, offset, options.length ?? buffer.byteLength - offset, options.position]);
  return [bytes, buffer];
}

/** The promised `writeFile` and `appendFile` also take streams and other iterables. */
async function writeWhole(life: Life, name: string, [file, data, options]: readonly unknown[]): Promise<unknown> {
  const isWhole = typeof data !== "object" || ArrayBuffer.isView(data);
  const encoding = typeof options === "string" ? options : Object(options).encoding;
  const chunks: Buffer[] = [];
  if (!isWhole) for await (const chunk of data as AsyncIterable<string>) chunks.push(Buffer.from(chunk, encoding));
  return promiseLater(life, () => callSync(name, [file, isWhole ? data : Buffer.concat(chunks), options]));
}

/** What `fs.promises.open` returns. */
export class VirtualFileHandle {
  fd: number;
  readonly #life: Life;

  constructor(life: Life, fd: number) {
    this.#life = life;
    this.fd = fd;
    const define = (name: string, method: (values: unknown[]) => Promise<unknown>) =>
      Reflect.set(this, name, (...values: unknown[]) => method([this, ...values]));
    for (const name of ["chmod", "chown", "datasync", "stat", "sync", "truncate", "utimes", "readFile"])
      define(name, (values) => promiseLater(life, () => callSync(name === "readFile" ? name : `f${name}`, values)));
    for (const name of ["writeFile", "appendFile"]) define(name, (values) => writeWhole(life, name, values));
    for (const name of ["read", "readv", "write", "writev"])
      define(name, async (values) => {
        const [bytes, data] = (await promiseLater(life, () => transfer(name, values))) as unknown[];
        return {
          [name.startsWith("read") ? "bytesRead" : "bytesWritten"]: bytes,
          [name.endsWith("v") ? "buffers" : "buffer"]: data,
        };
      });
  }

  close(): Promise<unknown> {
    const { fd } = this;
    this.fd = -1;
    return promiseLater(this.#life, () => (fd === -1 ? undefined : fs.closeSync(fd)));
  }

  [Symbol.asyncDispose](): Promise<unknown> {
    return this.close();
  }

  createReadStream(options?: object): fs.ReadStream {
    return fs.createReadStream("", this.#streamOptions(options));
  }

  createWriteStream(options?: object): fs.WriteStream {
    return fs.createWriteStream("", this.#streamOptions(options));
  }

  readLines(options?: object): Interface {
    return createInterface({ input: this.createReadStream(options), crlfDelay: Infinity });
  }

  #streamOptions(options?: object): object {
    const close = (_: number, done: (error: unknown) => void) => this.close().then(done, done);
    return { ...options, fd: this.fd, fs: { ...fs, close } };
  }
}
