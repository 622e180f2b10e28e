// Each node has a real temporary folder, which outlives its processes. It holds no symbolic links, so a path alone says
// whether it is inside.

import fs from "node:fs";
import { join, resolve, sep } from "node:path";
import { fileURLToPath } from "node:url";
import { exitSignal, type Life, outsideTurn, perLife, refuseUse } from "../life.ts";

// Taken now, since graceful-fs wraps it.
const { closeSync } = fs;

export const dataDirOf = perLife(({ cluster, host }) =>
  outsideTurn(() => {
    const folder = join(cluster.disks, `node-${host.id}`);
    fs.mkdirSync(folder, { recursive: true, mode: 0o700 });
    return fs.realpathSync(folder);
  }),
);

/** The files that a process has open, by descriptor. */
export const openFilesOf = perLife((life) => {
  const files = new Map<number, unknown>();
  life.resources.add(() => {
    for (const fd of files.keys()) closeSync(fd);
  });
  return files;
});

/** Ends the run unless the path or descriptor is on the node's own disk. */
export function checkWritable(life: Life, file: unknown, caller: string): void {
  if (life.hasEnded) throw exitSignal;
  const named = typeof file === "number" ? openFilesOf(life).get(file) : file;
  if (named === undefined && typeof file === "number") throw badDescriptor(caller);
  const path = named instanceof URL ? fileURLToPath(named) : String(named);
  if (!(resolve(path) + sep).startsWith(dataDirOf(life) + sep))
    refuseUse(`writing a file outside host.dataDir (${caller} of ${JSON.stringify(path)})`);
}

export function badDescriptor(caller: string): Error {
  return Object.assign(new Error(`EBADF: bad file descriptor, ${caller}`), { code: "EBADF" });
}
