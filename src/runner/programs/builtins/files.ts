// Programs can read the machine's files, and write to their node's disk. The synchronous functions are guarded, and the
// asynchronous ones call them.

import crypto from "node:crypto";
import fs from "node:fs";
import { type Life, outsideTurn, refuseUse } from "../life.ts";
import { type Callback, forbid, virtualize } from "../patch.ts";
import { badDescriptor, checkWritable, openFilesOf } from "./disk.ts";
import { callSync, transfer, VirtualFileHandle, writeWhole } from "./file-handle.ts";
import { printOutput } from "./output.ts";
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
    completeLater(
      life,
      () => (/^(?:read|write)v?$/.test(name) ? transfer(name, values) : [callSync(name, values)]),
      done,
    );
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
