import * as z from "zod";
import { maxSeed } from "../../kernel/max-seed.ts";
import { runDetails } from "../../runner/jobs/run-details.ts";
import { ofAllKinds } from "../../scenario/metrics/by-key.ts";
import { metricByName } from "../../scenario/metrics/catalog.ts";
import { dueMetrics } from "../../scenario/metrics/meaning.ts";

// Messages that travel through the server. Others may write to it, too: everything is checked with these schemas before
// use.

/** A run to do. */
export const queuedRun = z.object({
  /** Hash of its scenario. */
  scenario: z.string().regex(/^[\da-f]{32}$/),
  seed: z.int().min(0).max(maxSeed),
});
export type QueuedRun = z.infer<typeof queuedRun>;

/** Text from another machine, shortened and without control characters, safe for a terminal. */
const words = (length: number) =>
  z
    .string()
    .min(1)
    .transform((text) => text.slice(0, length).replace(/[^\P{C}\n]/gu, " "));

/** Unknown names are dropped. */
const metricValues = z
  .record(z.string(), z.number().nullable())
  .transform((values) =>
    Object.fromEntries(Object.entries(values).filter(([name]) => metricByName.has(ofAllKinds(name)))),
  )
  .refine((values) => dueMetrics(values).every((name) => name in values));

/** The result of a run. */
export const runOutcome = z.discriminatedUnion("kind", [
  z.object({
    kind: z.literal("done"),
    summary: z.object({
      fingerprint: z.string().regex(/^[\da-f]{1,64}$/),
      metrics: metricValues,
      ...runDetails,
      events: z.int().min(0),
      milliseconds: z.number().min(0),
    }),
  }),
  /** `stack` is null for a mistake of the user. */
  z.object({
    kind: z.literal("failed"),
    message: words(500),
    stack: words(5000).nullable(),
  }),
  /** Its scenario is no longer on the server. */
  z.object({ kind: z.literal("gone") }),
]);
export type RunOutcome = z.infer<typeof runOutcome>;

/** Progress of a run: virtual time in nanoseconds, share of membership known. */
export const runProgress = z.object({ time: z.number().min(0), membership: z.number().min(0).max(1) });
export type RunProgress = z.infer<typeof runProgress>;

/** A worker, or a study that waits for its runs. */
export const participant = z.object({ id: words(64), name: words(100), engine: words(64) });
export type Participant = z.infer<typeof participant>;
