import fs from "node:fs";
import { formatDuration } from "../../../kernel/units.ts";
import { type Life, outsideTurn, refuseUse } from "../life.ts";
import { type Callback, forbid, virtualize } from "../patch.ts";
import { completeLater, promiseLater, withOptionalCallback } from "./thread-pool.ts";

const writing = "writing a file (fs.*)";
const hint = "nodes have no disk, so keep their state in memory";

/** The permitted functions among those with a synchronous form. All others are refused. */
const allowed = /^(?:access|close|exists|[fl]?stat|statfs|fsync|open|read|readFile|readdir|readlink|realpath|write)$/;

/** Programs can read the machine's files, and write to standard output and standard error. */
export function virtualizeFiles(): void {
  for (const name of Object.keys(fs).filter((one) => `${one}Sync` in fs)) {
    if (allowed.test(name)) inline(name);
    else
      for (const owner of [fs, fs.promises]) {
        if (/^(?:opendir|readv|glob)$/.test(name)) forbid(owner, [name], "fs.*", "use readdir and readFile");
        else forbid(owner, [name, `${name}Sync`], writing, hint);
      }
  }
  forbid(fs, ["createWriteStream"], writing, hint);
  forbid(fs.promises, ["open"], "a file handle (fs.promises.open)", "use readFile; files cannot be written");
  for (const owner of [fs, fs.promises]) forbid(owner, ["watch", "watchFile", "openAsBlob"], "fs.*");
  virtualize(fs, "exists", (life, path: string, done: Callback) => void life.soon(() => done(fs.existsSync(path))));
  virtualize(fs, "read", (life, ...values) => {
    const done = values.pop() as Callback;
    completeLater(life, () => [Reflect.apply(fs.readSync, fs, values), values[1]], done);
  });
  const { O_WRONLY, O_RDWR, O_CREAT, O_TRUNC } = fs.constants;
  const open: Callback = virtualize(fs, "openSync", (_, path, flags?: string | number) => {
    const writes =
      typeof flags === "number" ? flags & (O_WRONLY | O_RDWR | O_CREAT | O_TRUNC) : /[wa+]/.test(flags ?? "");
    return writes ? refuseUse(writing.replace("*", "open"), hint) : open(path, flags);
  });
  virtualizeOutput();
}

function inline(name: string): void {
  const work = (_: Life, ...values: unknown[]) => Reflect.get(fs, `${name}Sync`)(...values);
  virtualize(fs, name, withOptionalCallback(work));
  virtualize(fs.promises, name, (life, ...values) => promiseLater(life, () => work(life, ...values)));
}

function virtualizeOutput(): void {
  virtualize(fs, "writeSync", (life, fd, data: string | Uint8Array) =>
    fd === 1 || fd === 2 ? print(life, data) : refuseUse(writing.replace("*", "write"), hint),
  );
  for (const [index, stream] of [process.stdout, process.stderr].entries()) {
    Object.assign(stream, { fd: index + 1 });
    virtualize(stream, "write", (life, data: string | Uint8Array, ...rest: unknown[]) => {
      print(life, data);
      if (typeof rest.at(-1) === "function") process.nextTick(rest.at(-1) as Callback, null);
      return true;
    });
  }
}

/** To standard error, since standard output may be a report. A thread's streams would need its event loop. */
function print({ host }: Life, data: string | Uint8Array): number {
  const bytes = Buffer.from(data);
  const lines = bytes
    .toString()
    .replace(/\n$/, "")
    .replace(/^/gm, `node ${host.id} at ${formatDuration(host.now())}: `);
  for (let rest = Buffer.from(`${lines}\n`); rest.length > 0; ) {
    try {
      rest = rest.subarray(outsideTurn(() => fs.writeSync(2, rest)));
    } catch (error) {
      if (Object(error).code !== "EAGAIN") break;
    }
  }
  return bytes.length;
}
