import * as z from "zod";
import type { JournalFormat } from "../../../runner/jobs/journal.ts";
import type { Trial } from "../../../runner/trial.ts";

/** A finished run of an exploration. */
export interface FinishedTrial {
  /** Identifies the run: equal keys, equal results. */
  readonly key: string;
  readonly trial: Trial;
}

const trialSchema = z.strictObject({
  failures: z.array(z.strictObject({ name: z.string(), text: z.string() })),
  /** JSON has no Infinity. */
  strain: z.number().nullable(),
  metrics: z.record(z.string(), z.number().nullable()).nullable(),
  censored: z.array(z.string()).exactOptional(),
  events: z.number().exactOptional(),
  situations: z.array(z.string()),
});

export const trialFormat: JournalFormat<FinishedTrial> = {
  name: "gossipsim-exploration/1",
  write: ({ key, trial }) => [key, { ...trial, strain: Number.isFinite(trial.strain) ? trial.strain : null }],
  read(data) {
    const entry = z.tuple([z.string().regex(/^\w{1,64}$/), trialSchema]).safeParse(data);
    if (!entry.success) return null;
    const [key, { strain, ...trial }] = entry.data;
    return { key, trial: { ...trial, strain: strain ?? Number.POSITIVE_INFINITY } };
  },
};
