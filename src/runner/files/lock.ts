import { mkdirSync, renameSync, rmSync, statSync, utimesSync, writeFileSync } from "node:fs";
import { hostname } from "node:os";
import { dirname } from "node:path";
import { orNull } from "../../kernel/or-null.ts";
import { UserError } from "../../kernel/user-error.ts";
import { fileError } from "../../node/files/file-error.ts";
import { readTextFile } from "../../node/files/read-file.ts";
import { checkOwnFile } from "./own-files.ts";
import { isAlive, temporaryName } from "./temporary-names.ts";
import { writingTo } from "./writing-to.ts";

/** Milliseconds between signs of life, and after which a silent owner counts as dead, on whatever machine it was. */
const heartbeatInterval = 10_000;
const timeoutMs = 60_000;

/**
 * Holds a lock on a file for as long as `action` lasts: a file `<path>.lock` with the owner's process id and host.
 * Takes over the lock of a dead owner. Rejects with a `UserError` that names a living one. `shown` names the file in
 * messages.
 */
export async function withLock<Result>(path: string, shown: string, action: () => Promise<Result>): Promise<Result> {
  const lock = `${path}.lock`;
  writingTo(shown, () => mkdirSync(dirname(path), { recursive: true }));
  const holder = acquire(lock, shown);
  if (holder !== null) throw new UserError(`${shown} is in use by ${holder}; wait for it, or choose another --out`);
  // Somebody may have deleted the lock: the journal itself allows several writers.
  const heartbeat = setInterval(() => orNull(() => utimesSync(lock, new Date(), new Date())), heartbeatInterval);
  heartbeat.unref();
  try {
    return await action();
  } finally {
    clearInterval(heartbeat);
    release(lock);
  }
}

/** Like `withLock`, for an action that takes a moment: it waits for a living owner. */
export function waitingForLock(path: string, shown: string, action: () => void): void {
  const lock = `${path}.lock`;
  while (acquire(lock, shown) !== null) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);
  try {
    action();
  } finally {
    release(lock);
  }
}

function release(lock: string): void {
  if (readText(lock) === owner()) rmSync(lock, { force: true });
}

/** Returns the living owner that has the lock; null once this process has it. */
function acquire(lock: string, shown: string): string | null {
  for (;;) {
    try {
      writeFileSync(lock, owner(), { flag: "wx" });
      return null;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "EEXIST") {
        // Half written, it would look like that of somebody else.
        rmSync(lock, { force: true });
        throw fileError(error, `cannot write to ${shown}.lock`);
      }
    }
    checkOwnFile(lock, `${shown}.lock`, "lock");
    const text = readText(lock);
    // Released in the meantime.
    if (text === null) continue;
    if (isHeld(lock, text)) return text.trim().slice(0, 100);
    breakLock(lock, text);
  }
}

/** Renames the lock away before deleting it, since another process may have replaced it after it was read. */
function breakLock(lock: string, seen: string): void {
  const taken = temporaryName(lock, "old");
  try {
    renameSync(lock, taken);
  } catch {
    return;
  }
  if (readText(taken) === seen) rmSync(taken, { force: true });
  else renameSync(taken, lock);
}

function owner(): string {
  return `process ${process.pid} on ${hostname()}\n`;
}

function isHeld(lock: string, text: string): boolean {
  const [, pid, host] = /^process (\d{1,10}) on (.*)\n$/.exec(text) ?? [];
  // A process id may have been given to another process since: the age decides, too.
  return age(lock) < timeoutMs && (pid === undefined || host !== hostname() || isAlive(Number(pid)));
}

function age(path: string): number {
  return Date.now() - (statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0);
}

function readText(path: string): string | null {
  return orNull(() => readTextFile(path, 1000));
}
