import * as z from "zod";
import { maxSeed } from "../../../kernel/max-seed.ts";
import { withClosedMetric } from "../../../report/migrations/old-noticed.ts";
import type { JournalFormat } from "../../../runner/jobs/journal.ts";
import { runDetails } from "../../../runner/jobs/run-details.ts";
import type { RunSummary } from "../../../runner/threads/simulator.ts";

/** A finished run of a sweep. A line describes itself, so that any later version of gossipsim can merge it. */
export interface JournalEntry extends Omit<RunSummary, "events"> {
  /** Digest of engine, resolved settings and seed: equal keys, equal results. */
  readonly key: string;
  /** The version of gossipsim that ran it. */
  readonly engine: string;
  /** Digest of the scenario as it is written, which no upgrade changes. */
  readonly source: string;
  /** What its point replaces in the scenario, as `--set` takes it. */
  readonly point: readonly string[];
  readonly seed: number;
}

const word = z.string().regex(/^\w{1,64}$/);

/** A checksum finds accidents, not intentions: anybody can write a line with a right one. */
const entrySchema = z.object({
  key: word,
  engine: z.string().max(100),
  source: word,
  point: z.array(z.string()),
  seed: z.int().min(0).max(maxSeed),
  fingerprint: word,
  milliseconds: z.number().min(0),
  metrics: z.record(z.string(), z.number().nullable()),
  ...runDetails,
});

export const sweepFormat: JournalFormat<JournalEntry> = {
  name: "gossipsim-journal/4",
  // Their lines only lack the causes, and some curves.
  earlier: ["gossipsim-journal/2", "gossipsim-journal/3"],
  write: (entry) => ({ ...entry, milliseconds: Math.round(entry.milliseconds) }),
  read: (data) => {
    const entry = entrySchema.safeParse(data).data ?? null;
    return withClosedMetric(entry, entry?.metrics);
  },
};
