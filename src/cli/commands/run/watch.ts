import { statSync } from "node:fs";
import { resolve } from "node:path";
import { setTimeout } from "node:timers/promises";
import { stringify } from "yaml";
import { orNull } from "../../../kernel/or-null.ts";
import { andMore, shortList } from "../../../kernel/words.ts";
import { formatRelative } from "../../../report/compare/change-words.ts";
import type { Report } from "../../../report/run/report.ts";
import { sideOf } from "../../../report/run/summary/run-scorecard.ts";
import { visibleLine, visibleText } from "../../../report/safe-text.ts";
import { shownRows } from "../../../report/scorecard/layout.ts";
import { rowsFor } from "../../../report/scorecard/rows.ts";
import { scorecardOf } from "../../../report/scorecard/scorecard.ts";
import { alignedTable } from "../../../report/text-table.ts";
import { readSource } from "../../../runner/files/load-scenario.ts";
import { shellCommand } from "../../../runner/terminal/command-lines.ts";
import type { Io } from "../../../runner/terminal/io.ts";
import { reportFailure } from "../../../runner/terminal/report-failure.ts";
import { readLayers } from "../../../scenario/layers.ts";
import { plainValue, type WrittenMapping } from "../../../scenario/written.ts";
import type { RunRequest } from "./run-scenarios.ts";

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
    const onRead = (file: string) => void versions.getOrInsertComputed(file, () => versionOf(file, io));
    const cancel = new AbortController();
    const interrupted = AbortSignal.any([io.interrupted, cancel.signal]);
    const open = request.open && previous.size === 0;
    const running = runOnce({ ...request, open, postscript }, { ...io, onRead, interrupted })
      .catch((error: unknown) => interrupted.aborted || reportFailure(error, { what: null, command }, io))
      .then(() => interrupted.aborted || say(`watching ${shortList([...versions.keys()], 3)}; Ctrl-C stops`));
    const saved = await nextSave(versions, io).finally(() => {
      cancel.abort();
      return running;
    });
    say(`\n${shortList(saved, 3)} changed`);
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
  const stats = orNull(() => statSync(resolve(cwd, file)));
  return stats === null ? "missing" : `${stats.ino} ${stats.size} ${stats.mtimeMs}`;
}

interface WatchedRun {
  /** The scenario as written, so that changes appear in the user's own fields and units. */
  readonly tree: WrittenMapping;
  readonly report: Report;
}

const maxSettings = 5;

/** The settings and rows of the scorecard that differ between two runs of a file. It ranks nothing: `compare` does that. */
function formatRunChanges({ report: before, tree: old }: WatchedRun, { report: after, tree }: WatchedRun): string {
  const settings = editsBetween(plainValue(old), plainValue(tree), []);
  const sides = [before, after].map(sideOf);
  const card = scorecardOf(
    sides,
    rowsFor(
      sides.flatMap(({ runs }) => runs),
      after.scenario.scorecard,
    ),
  );
  const metrics = shownRows(card).flatMap(({ label, cells: [was, is] }) => {
    if (was === undefined || is === undefined || was.text === is.text) return [];
    // No percentage follows from a lower bound.
    const relative = was.value && is.value !== null && !was.isBad && !is.isBad ? is.value / was.value - 1 : null;
    return [[label, was.text, "→", is.text, formatRelative({ relative })]];
  });
  const [one, other] = [before, after].map(({ runs }) => runs.map(({ fingerprint }) => fingerprint).join());
  const lines = [
    ...settings.slice(0, maxSettings),
    ...andMore(settings, maxSettings),
    ...alignedTable("lrlrr", metrics),
    ...(metrics.length > 0
      ? []
      : [one === other ? "the same events" : "different events, but the same time and bytes"]),
  ];
  return `  since the last run\n${lines.map((line) => `    ${line}\n`).join("")}`;
}

function editsBetween(before: unknown, after: unknown, path: readonly string[]): string[] {
  if (before && after && typeof before === "object" && typeof after === "object")
    return Object.keys({ ...before, ...after }).flatMap((key) =>
      editsBetween(Reflect.get(before, key), Reflect.get(after, key), [...path, key]),
    );
  const shown = (value: unknown) =>
    value === undefined
      ? "not set"
      : visibleLine(stringify(value, { collectionStyle: "flow", lineWidth: 0 }).trim(), 60);
  return before === after ? [] : [`${path.join(".")}: ${shown(before)} → ${shown(after)}`];
}
