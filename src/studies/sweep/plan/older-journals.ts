import { createHash } from "node:crypto";
import { resolve } from "node:path";
import { sumBy } from "../../../kernel/sum.ts";
import { countOf } from "../../../kernel/words.ts";
import { metricNamesIn } from "../../../measure/metrics/metric-values.ts";
import { writeJson } from "../../../report/json.ts";
import {
  engineOfLaterBuild,
  type OldJournalLine,
  oldJournalFormat,
  readOldJournalLine,
} from "../../../report/migrations/old-journals.ts";
import { csvLines, type Table } from "../../../report/tables/table.ts";
import { writeOwnFile } from "../../../runner/files/report-file.ts";
import { formatOfJournal, type JournalFormat } from "../../../runner/jobs/journal.ts";
import { withJournals } from "../../../runner/jobs/open-journals.ts";
import { runSettings } from "../../../scenario/run-settings.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { type Plan, type PlannedRun, scenarioOf } from "./plan.ts";

/** A run in a journal of version 1. */
export interface OlderRun extends OldJournalLine {
  readonly journal: string;
  /** Null where its key does not tell which run of the sweep it is. */
  readonly planned: PlannedRun | null;
}

export function isOlderJournal(shown: string, cwd: string): boolean {
  return formatOfJournal(resolve(cwd, shown)) === oldJournalFormat;
}

const olderFormat: JournalFormat<OldJournalLine> = {
  name: oldJournalFormat,
  write: () => {
    throw new Error("journals of version 1 are only read");
  },
  read: readOldJournalLine,
};

/** All runs of these journals, each once, and the number of damaged lines. */
export async function readOlderJournals(
  journals: readonly string[],
  plan: Plan,
  cwd: string,
): Promise<{ readonly runs: readonly OlderRun[]; readonly dropped: number }> {
  if (journals.length === 0) return { runs: [], dropped: 0 };
  const keys = [...plan.study.sweep.points.keys()].map((point) => olderKeys(scenarioOf(plan.study, point)));
  const plannedByKey = new Map(plan.runs.map((run) => [keys[run.point]?.(run.seed), run]));
  return withJournals(journals, { format: olderFormat, cwd }, async (readers) => {
    const runs = new Map<string, OlderRun>();
    for (const reader of readers) {
      for (const line of reader.entries())
        runs.set(line.key, { ...line, journal: reader.shown, planned: plannedByKey.get(line.key) ?? null });
    }
    return { runs: [...runs.values()], dropped: sumBy(readers, ({ dropped }) => dropped) };
  });
}

/**
 * The keys that commit cbb1cd80 gave to the runs of a point, whose scenario had no expectations. They match while its
 * defaults are unchanged.
 */
function olderKeys(scenario: Scenario): (seed: number) => string {
  const settings = runSettings(scenario, "invariants");
  const { autoSentinel: _, ...cluster } = scenario.cluster;
  const whole = createHash("sha256")
    .update(`${engineOfLaterBuild}\n`)
    .update(writeJson({ ...settings, cluster, invariants: null }));
  return (seed) => whole.copy().update(`seed ${seed}\n`).digest("hex").slice(0, 32);
}

/** Writes all that the lines hold as a table beside the report's folder. Returns what to tell the user. */
export function writeOlderRuns(runs: readonly OlderRun[], plan: Plan, folder: string, cwd: string): string[] {
  const file = `${folder}.older-runs.csv`;
  writeOwnFile(resolve(cwd, file), file, "olderRuns", [...csvLines(tableOf(runs, plan))].join(""));
  const commits = [...new Set(runs.map(({ commit }) => commit))].join(" and ");
  const unknown = runs.filter(({ planned }) => planned === null).length;
  const written = `${file}: ${countOf(runs.length, "run")} from older journals (version 1, commit ${commits}), with the metrics of that commit`;
  if (unknown === 0) return [written];
  return [
    written,
    `point and seed of ${countOf(unknown, "run")} are unknown, and so is whether they belong to this scenario: version 1 does not record them`,
    `they are in no report; for one, merge them with the gossipsim that wrote them, or run the sweep again: ${plan.command}`,
  ];
}

function tableOf(runs: readonly OlderRun[], { study }: Plan): Table {
  const names = metricNamesIn(runs);
  return {
    columns: [
      ...["journal", "commit", "key", "point"].map((name) => ({ name, type: "text" }) as const),
      { name: "seed", type: "integer" },
      { name: "fingerprint", type: "text" },
      ...["milliseconds", ...names].map((name) => ({ name, type: "number" }) as const),
    ],
    rows: runs.map(({ journal, commit, key, planned, fingerprint, milliseconds, metrics }) => [
      ...[journal, commit, key],
      ...(planned === null ? [null, null] : [study.settingsAt(planned.point).join(", "), planned.seed]),
      ...[fingerprint, milliseconds],
      ...names.map((name) => metrics[name] ?? null),
    ]),
  };
}
