import * as z from "zod";
import type { JournalFormat } from "../../../runner/jobs/journal.ts";
import { runDetails } from "../../../runner/jobs/run-details.ts";
import type { RunSummary } from "../../../runner/threads/simulator.ts";

/** A run of a search. Unlike a sweep, a search needs a run's events, and must not repeat one that it has abandoned. */
export type TuningEntry =
  | { readonly key: string; readonly run: Omit<RunSummary, "curves" | "milliseconds"> }
  | { readonly key: string; readonly abandoned: string };

const key = z.string().regex(/^\w{1,64}$/);

const entrySchema = z.union([
  z.object({
    key,
    run: z.object({
      fingerprint: key,
      events: z.int().min(0),
      metrics: z.record(z.string(), z.number().nullable()),
      censored: runDetails.censored,
      expected: runDetails.expected,
    }),
  }),
  z.object({ key, abandoned: z.string().max(400) }),
]);

export const tuningJournal: JournalFormat<TuningEntry> = {
  name: "gossipsim-tuning-journal/1",
  write: (entry) => entry,
  read: (data) => entrySchema.safeParse(data).data ?? null,
};
