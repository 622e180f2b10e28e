import { createHash, randomBytes } from "node:crypto";
import { readdirSync, statSync } from "node:fs";
import { hostname } from "node:os";
import { basename, dirname, join } from "node:path";
import { orNull } from "../../kernel/or-null.ts";

/** `new`: being written. `old`: moved out of the way. `probe`: tests whether writing works. */
export type Purpose = "new" | "old" | "probe";

/**
 * A path for a temporary file or folder beside `target`, where renaming it moves no data. Unique, hidden from `ls`, and
 * it names its process, so that `leftoversOf` recognizes it once that process is dead:
 * `.report.json.new-1f2e3d4c-4711-0a1b2c3d4e5f`.
 */
export function temporaryName(target: string, purpose: Purpose): string {
  return join(dirname(target), `${ownStart(target, purpose)}${randomBytes(6).toString("hex")}`);
}

/**
 * The temporary files and folders beside `target` that this process has made for that purpose, in any of its threads.
 */
export function ownTemporaries(target: string, purpose: Purpose): string[] {
  const start = ownStart(target, purpose);
  const names = namesIn(dirname(target)).filter((name) => name.startsWith(start));
  return names.map((name) => join(dirname(target), name));
}

function ownStart(target: string, purpose: Purpose): string {
  return `.${basename(target)}.${purpose}-${host()}-${process.pid}-`;
}

/** The temporary files and folders beside `target` whose process is dead. */
export function leftoversOf(target: string): { readonly path: string; readonly purpose: Purpose }[] {
  const start = `.${basename(target)}.`;
  return namesIn(dirname(target)).flatMap((name) => {
    if (!name.startsWith(start)) return [];
    const [, purpose, owner, pid] = ending.exec(name.slice(start.length)) ?? [];
    if (purpose === undefined) return [];
    const path = join(dirname(target), name);
    const isDead = owner === host() ? !isAlive(Number(pid)) : age(path) > maxAge;
    return isDead ? [{ path, purpose: purpose as Purpose }] : [];
  });
}

const ending = /^(new|old|probe)-([\da-f]{8})-(\d{1,10})-[\da-f]{12}$/;

/**
 * Milliseconds after which the process of another machine, which cannot be asked, counts as dead. Writing takes
 * seconds.
 */
const maxAge = 24 * 3600 * 1000;

/** Whether a process of this machine runs. */
export function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EPERM";
  }
}

function host(): string {
  return createHash("sha256").update(hostname()).digest("hex").slice(0, 8);
}

function age(path: string): number {
  return Date.now() - (statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? Date.now());
}

function namesIn(folder: string): string[] {
  return orNull(() => readdirSync(folder)) ?? [];
}
