import { parse } from "yaml";
import * as z from "zod";
import { assertDefined } from "../../kernel/assert.ts";
import { maxSeed } from "../../kernel/max-seed.ts";
import { isCensored, type RunMetrics } from "../../measure/metric-values.ts";
import { fnv1a } from "../fnv.ts";
import { formatAge, newerFormat } from "../migrations/formats.ts";
import { baselineHasOldFingerprints, migratedBaseline } from "../migrations/old-baselines.ts";
import type { Recorded, RecordedRun } from "../run/record.ts";

/**
 * A baseline as text: YAML with a line for each metric, the seeds side by side, so that a changed metric is a changed
 * line. A censored value is written as `">55"`. The last line is a digest of all others: truncation, merging and manual
 * changes are detected. `recordedBy` is the command that records it.
 */
export function serializeBaseline({ scenario, settings, runs }: Recorded, recordedBy: string): string {
  const names = [...new Set(runs.flatMap(({ metrics }) => Object.keys(metrics)))];
  const lines = [
    "# The recorded metrics of a scenario, with which later runs are compared. Times in nanoseconds, sizes in bytes; one column per seed.",
    `# Recorded by: ${recordedBy}`,
    `format: ${format}`,
    `scenario: ${scenario}`,
    `settings: "${settings}"`,
    `seeds: [${runs.map(({ seed }) => seed).join(", ")}]`,
    "metrics:",
    ...names.map((name) => `  ${quoted(name)}: [${runs.map((run) => written(run, name)).join(", ")}]`),
    "runs:",
    ...runs.flatMap(({ seed, fingerprint, course }) => [
      `  - { seed: ${seed}, fingerprint: "${fingerprint}", events: ${course.events}, marks: "${course.marks}" }`,
    ]),
  ];
  const text = `${lines.join("\n")}\n`;
  return `${text}digest: "${fnv1a(text)}"\n`;
}

/** An invalid or unreadable baseline. The message says why, without naming the file. */
export class BaselineError extends Error {
  override readonly name = "BaselineError";
  /** Whether recording it again solves the problem. False for files of newer versions, which others can read. */
  readonly isReplaceable: boolean;

  constructor(message: string, isReplaceable = true) {
    super(message);
    this.isReplaceable = isReplaceable;
  }
}

/** Throws `BaselineError`. */
export function parseBaseline(text: string): Recorded {
  const all = text.replace(/^\ufeff/, "").split(/\r\n?|\n/);
  const conflict = all.findIndex((line) => /^(?:<<<<<<<|=======|>>>>>>>)/.test(line));
  if (conflict >= 0) throw new BaselineError(`line ${conflict + 1} has an unresolved merge conflict`);
  // Git and editors change line ends, blanks before them and empty lines. A baseline is written without any of these.
  const lines = all.map((line) => (line.trim() === "" ? "" : `${line.trimEnd()}\n`)).join("");
  const found = /^format: (.*)$/m.exec(lines)?.[1];
  if (found === undefined) throw new BaselineError("it is not a baseline: no line says its format");
  checkFormat(found);
  const [, body, digest] = /^([\s\S]*\n)digest: "([0-9a-f]{8})"\n$/.exec(lines) ?? [];
  if (body === undefined) throw new BaselineError("it is truncated");
  if (fnv1a(body) !== digest)
    throw new BaselineError("it was changed since it was recorded: its digest does not match");
  const { success, data } = documentSchema.safeParse(migratedBaseline(parsed(body)));
  if (!success) throw new BaselineError("it is damaged: not what a baseline holds");
  return { ...recordedIn(data), ...(baselineHasOldFingerprints(found) ? { hasOldFingerprints: true } : {}) };
}

/** Null for what is no YAML. Baselines have no aliases, with which a small file can stand for a huge one. */
function parsed(text: string): unknown {
  try {
    return parse(text, { maxAliasCount: 0, logLevel: "silent" });
  } catch {
    return null;
  }
}

const format = "gossipsim-baseline/3";

/** Every earlier version is read. */
function checkFormat(found: string): void {
  if (formatAge(found, format) === "other")
    throw new BaselineError(`it is not a baseline: its format is ${JSON.stringify(found.slice(0, 60))}`);
  const newer = newerFormat(found, format);
  if (newer !== null) throw new BaselineError(newer, false);
}

/** As `serializeBaseline` writes it. The digest detects accidents, not forgery. */
const documentSchema = z
  .object({
    scenario: z.string().max(100),
    settings: z.string().max(100),
    metrics: z.record(
      z.string(),
      z.array(
        z.union([z.number(), z.literal(Number.POSITIVE_INFINITY), z.string().regex(/^>\d[\d.e+-]{0,30}$/)]).nullable(),
      ),
    ),
    runs: z
      .array(
        z.object({
          seed: z.int().min(0).max(maxSeed),
          fingerprint: z.string().max(100),
          events: z.int().min(0),
          marks: z.string().max(10_000),
        }),
      )
      .min(1),
  })
  .refine(({ metrics, runs }) => Object.values(metrics).every((values) => values.length === runs.length));

function recordedIn({ scenario, settings, metrics, runs }: z.infer<typeof documentSchema>): Recorded {
  return {
    scenario,
    settings,
    runs: runs.map(({ seed, fingerprint, events, marks }, column) => ({
      seed,
      fingerprint,
      course: { events, marks },
      ...storedMetrics(Object.entries(metrics).map(([name, values]) => [name, assertDefined(values[column])])),
    })),
  };
}

/** The metrics of a run from their stored values, of which a censored one is a text: `>55`. */
export function storedMetrics(values: readonly (readonly [name: string, value: number | string | null])[]): RunMetrics {
  const censored = values.filter(([, value]) => typeof value === "string").map(([name]) => name);
  const numbers = values.map(([name, value]) => [name, typeof value === "string" ? Number(value.slice(1)) : value]);
  return { metrics: Object.fromEntries(numbers), ...(censored.length === 0 ? {} : { censored }) };
}

/** Quotes names that YAML could read as something else; the keys of infos may contain anything. */
function quoted(name: string): string {
  return /^[a-z][\w.-]*$/i.test(name) ? name : JSON.stringify(name);
}

/** Only the keys of infos differ from seed to seed: where there were none, none were sent. */
function written(run: RecordedRun, name: string): string {
  const { [name]: value = 0 } = run.metrics;
  if (value === Number.POSITIVE_INFINITY) return ".inf";
  return JSON.stringify(value !== null && isCensored(run, name) ? `>${value}` : value);
}
