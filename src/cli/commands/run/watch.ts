import { statSync } from "node:fs";
import { resolve } from "node:path";
import { setTimeout } from "node:timers/promises";
import { shortList } from "../../../report/format.ts";
import type { Report } from "../../../report/run/report.ts";
import { visibleText } from "../../../report/safe-text.ts";
import { readSource } from "../../../runner/files/load-scenario.ts";
import type { Io } from "../../../runner/terminal/io.ts";
import { reportFailure } from "../../../runner/terminal/report-failure.ts";
import { shellCommand } from "../../../runner/terminal/shell-command.ts";
import { readLayers } from "../../../scenario/layers.ts";
import type { RunRequest } from "./run-scenarios.ts";
import { formatRunChanges, type WatchedRun } from "./watch-changes.ts";

/** Polling also sees files that editors replace, files that do not exist yet, and mounted folders. */
const pollMs = 150;

/**
 * Runs again whenever a file that the last run read is saved, cancelling a run that is under way. Mistakes are printed
 * and do not end it; it rejects when `io` is interrupted.
 */
export async function watchScenarios(
  request: RunRequest,
  runOnce: (request: RunRequest, io: Io) => Promise<number>,
  io: Io,
): Promise<never> {
  const previous = new Map<string, WatchedRun>();
  const postscript = (file: string, report: Report) => {
    const before = previous.get(file);
    const now = { report, tree: readLayers(readSource(file, request.overrides, io)) };
    previous.set(file, now);
    return before === undefined ? "" : visibleText(formatRunChanges(before, now));
  };
  const say = (text: string) => request.quiet || io.err(visibleText(`${text}\n`));
  const command = shellCommand(["npx", "gossipsim", "run", ...request.files]);
  for (;;) {
    const versions = new Map<string, string>();
    const onRead = (file: string) => void versions.set(file, versions.get(file) ?? versionOf(file, io));
    const cancel = new AbortController();
    const interrupted = AbortSignal.any([io.interrupted, cancel.signal]);
    const open = request.open && previous.size === 0;
    const running = runOnce({ ...request, open, postscript }, { ...io, onRead, interrupted })
      .catch((error: unknown) => interrupted.aborted || reportFailure(error, { what: null, command }, io))
      .then(() => interrupted.aborted || say(`watching ${formatFiles([...versions.keys()])}; Ctrl-C stops`));
    const saved = await nextSave(versions, io).finally(() => {
      cancel.abort();
      return running;
    });
    say(`\n${formatFiles(saved)} changed`);
  }
}

async function nextSave(versions: ReadonlyMap<string, string>, io: Io): Promise<string[]> {
  const changed = () => [...versions.keys()].filter((file) => versions.get(file) !== versionOf(file, io));
  const pause = () => setTimeout(pollMs, null, { signal: io.interrupted });
  while (changed().length === 0) await pause();
  // An editor may write in several steps, or save several files.
  await pause();
  return changed();
}

function versionOf(file: string, { cwd }: Io): string {
  try {
    const { ino, size, mtimeMs } = statSync(resolve(cwd, file));
    return `${ino} ${size} ${mtimeMs}`;
  } catch {
    return "missing";
  }
}

function formatFiles(files: readonly string[]): string {
  return shortList(files, 3);
}
