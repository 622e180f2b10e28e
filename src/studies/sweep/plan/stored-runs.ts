// The one reader of a sweep's journals that knows their versions. Its runs all have today's shape.

import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { countOf } from "../../../kernel/words.ts";
import { engineOfLaterBuild } from "../../../report/migrations/old-journals.ts";
import { engineVersion } from "../../../runner/jobs/engine-version.ts";
import type { JournalReader } from "../../../runner/jobs/journal.ts";
import { withJournals } from "../../../runner/jobs/open-journals.ts";
import { dueMetrics } from "../../../scenario/metrics/meaning.ts";
import { isOlderJournal, type OlderRun, readOlderJournals, writeOlderRuns } from "./older-journals.ts";
import type { Plan, PlannedRun } from "./plan.ts";
import { type JournalEntry, sweepFormat } from "./sweep-journal.ts";
import type { FinishedSweepRun } from "./sweep-result.ts";

export interface StoredRun {
  readonly engine: string;
  /** The metrics that its engine did not record. They are null in the run. */
  readonly unrecorded: readonly string[];
  readonly read: () => FinishedSweepRun | null;
}

export interface StoredRuns {
  readonly found: ReadonlyMap<PlannedRun, StoredRun>;
  /** How many runs were saved as a table of their own, since their lines name neither point nor seed. */
  readonly tabled: number;
  /** What to tell the user about the journals. */
  readonly warnings: readonly string[];
}

/**
 * Opens journals of any version for as long as `action` lasts. `folder` is that of the report. Rejects with `UserError`
 * when one is missing or is no journal.
 */
export async function withStoredRuns<Result>(
  journals: readonly string[],
  { plan, folder, cwd }: { readonly plan: Plan; readonly folder: string; readonly cwd: string },
  action: (stored: StoredRuns) => Promise<Result>,
): Promise<Result> {
  const older = journals.filter((journal) => isOlderJournal(journal, cwd));
  const others = journals.filter((journal) => !older.includes(journal));
  const { runs, dropped } = await readOlderJournals(older, plan, cwd);
  return withJournals(others, { format: sweepFormat, cwd }, (readers) =>
    action({
      found: foundRuns(plan, readers, runs),
      tabled: runs.length,
      warnings: [
        ...(runs.length > 0 ? writeOlderRuns(runs, plan, folder, cwd) : []),
        ...(dropped > 0 ? [`${countOf(dropped, "line")} of the older journals could not be read`] : []),
      ],
    }),
  );
}

/**
 * For each planned run the best that the journals hold: a run of this engine, or else the last of another engine with
 * the same source.
 */
function foundRuns(
  { runs, source, study }: Plan,
  readers: readonly JournalReader<JournalEntry>[],
  older: readonly OlderRun[],
): Map<PlannedRun, StoredRun> {
  const found = new Map<PlannedRun, StoredRun>();
  for (const run of older)
    if (run.planned !== null)
      found.set(
        run.planned,
        foreignRun(engineOfLaterBuild, run, () => run),
      );
  const byKey = new Map(runs.map((run) => [run.key, run]));
  const byPoint = new Map(runs.map((run) => [JSON.stringify([study.settingsAt(run.point), run.seed]), run]));
  for (const reader of readers) {
    for (const entry of reader.entries()) {
      const { key, engine } = entry;
      // With this engine, another key means other settings, such as a changed table of latencies.
      if (engine === engineVersion() || entry.source !== source || byKey.has(key)) continue;
      const run = byPoint.get(JSON.stringify([entry.point, entry.seed]));
      const readAgain = () => reader.read(key);
      if (run !== undefined) found.set(run, foreignRun(engine, entry, readAgain));
    }
  }
  for (const run of runs) {
    const reader = readers.find((journal) => journal.has(run.key));
    if (reader !== undefined)
      found.set(run, { engine: engineVersion(), unrecorded: [], read: () => reader.read(run.key) });
  }
  return found;
}

function foreignRun(engine: string, { metrics }: FinishedSweepRun, readAgain: StoredRun["read"]): StoredRun {
  const unrecorded = dueMetrics(metrics).filter((name) => !(name in metrics));
  const read = () => {
    const run = readAgain();
    return (
      run && { ...run, metrics: { ...Object.fromEntries(unrecorded.map((name) => [name, null])), ...run.metrics } }
    );
  };
  return { engine, unrecorded, read };
}

/**
 * The journal to which a sweep appends: `name` with an extension, as the user would write it. A journal of version 1
 * cannot be appended to and stays as it is, which `note` says.
 */
export function writableJournal(name: string, cwd: string): { journal: string; note: string | null } {
  const [usual, beside] = [`${name}.journal`, `${name}.v2.journal`];
  if (isOlderJournal(usual, cwd)) {
    const note = `${usual} is from an older gossipsim and stays as it is ("sweep merge" reads it); new runs go to ${beside}`;
    return { journal: beside, note };
  }
  // Removing the older journal must not lose the runs since.
  const isMoved = !existsSync(resolve(cwd, usual)) && existsSync(resolve(cwd, beside));
  return { journal: isMoved ? beside : usual, note: null };
}
