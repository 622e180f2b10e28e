import { parse } from "yaml";
import * as z from "zod";
import { present } from "../../kernel/assert.ts";
import { maxSeed } from "../../kernel/max-seed.ts";
import { fnv1a } from "../fnv.ts";
import type { Recorded } from "../run/record.ts";

/**
 * A baseline as text: YAML with a line for each metric, the seeds side by side, so that a changed metric is a changed line.
 * The last line is a digest of all others: truncation, merging and manual changes are detected. `recordedBy` is the command
 * that records it.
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
    ...names.map((name) => `  ${quoted(name)}: [${runs.map(({ metrics }) => written(metrics[name])).join(", ")}]`),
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
  // Git may have turned the line ends into those of another system.
  const lines = text.replaceAll("\r\n", "\n");
  const conflict = /^(?:<<<<<<<|=======|>>>>>>>)/m.exec(lines);
  if (conflict !== null)
    throw new BaselineError(`line ${lineOf(lines, conflict.index)} has an unresolved merge conflict`);
  const found = /^format: (.*)$/m.exec(lines)?.[1];
  if (found === undefined) throw new BaselineError("it is not a baseline: no line says its format");
  if (found !== format) throw otherFormat(found);
  const [, body, digest] = /^([\s\S]*\n)digest: "([0-9a-f]{8})"\n$/.exec(lines) ?? [];
  if (body === undefined) throw new BaselineError("it is truncated");
  if (fnv1a(body) !== digest)
    throw new BaselineError("it was changed since it was recorded: its digest does not match");
  const { success, data } = documentSchema.safeParse(parsed(body));
  if (!success) throw new BaselineError("it is damaged: not what a baseline holds");
  return recordedIn(data);
}

/** Null for what is no YAML. Baselines have no aliases, with which a small file can stand for a huge one. */
function parsed(text: string): unknown {
  try {
    return parse(text, { maxAliasCount: 0, logLevel: "silent" });
  } catch {
    return null;
  }
}

const format = "gossipsim-baseline/2";

function otherFormat(found: string): BaselineError {
  const [, version] = /^gossipsim-baseline\/(\d{1,9})$/.exec(found) ?? [];
  if (version === undefined) {
    return new BaselineError(`it is not a baseline: its format is ${JSON.stringify(found.slice(0, 60))}`);
  }
  if (Number(version) < 2) return new BaselineError(`its format ${found} is older than ${format}, which is read here`);
  return new BaselineError(`its format ${found} is of a newer gossipsim; this one reads ${format}`, false);
}

/** As `serializeBaseline` writes it. The digest detects accidents, not forgery. */
const documentSchema = z
  .object({
    scenario: z.string().max(100),
    settings: z.string().max(100),
    metrics: z.record(z.string(), z.array(z.number().or(z.literal(Number.POSITIVE_INFINITY)).nullable())),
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
      metrics: Object.fromEntries(Object.entries(metrics).map(([name, values]) => [name, present(values[column])])),
    })),
  };
}

/** Quotes names that YAML could read as something else; the keys of infos may contain anything. */
function quoted(name: string): string {
  return /^[a-z][\w.-]*$/i.test(name) ? name : JSON.stringify(name);
}

/** Only the keys of infos differ from seed to seed: where there were none, none were sent. */
function written(value: number | null | undefined = 0): string {
  return value === Number.POSITIVE_INFINITY ? ".inf" : JSON.stringify(value);
}

function lineOf(text: string, index: number): number {
  return text.slice(0, index).split("\n").length;
}
