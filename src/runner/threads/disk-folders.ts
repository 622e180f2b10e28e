// Where the disks of simulated nodes are, and how they are removed even when their thread is terminated.

import { randomUUID } from "node:crypto";
import { readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { getEnvironmentData, setEnvironmentData } from "node:worker_threads";
import { orNull } from "../../kernel/or-null.ts";

const key = "gossipsim.diskPrefix";

/** Makes this thread remove, at its exit, the disks of all threads that it starts later. Returns their names' prefix. */
export function ownDiskFolders(): string {
  const inherited = getEnvironmentData(key);
  if (typeof inherited === "string") return inherited;
  const prefix = `gossipsim-disks-${randomUUID().slice(-12)}-`;
  setEnvironmentData(key, prefix);
  process.once("exit", () =>
    orNull(() => {
      for (const name of readdirSync(tmpdir())) if (name.startsWith(prefix)) removeDiskFolder(join(tmpdir(), name));
    }),
  );
  return prefix;
}

/** Names a folder, and does not make it: most programs write nothing. */
export function newDiskFolder(): string {
  return resolve(tmpdir(), ownDiskFolders() + randomUUID().slice(-12));
}

/** Never throws: a leftover temporary file must not replace the result of a run. */
export function removeDiskFolder(folder: string): void {
  orNull(() => rmSync(folder, { recursive: true, force: true }));
}
