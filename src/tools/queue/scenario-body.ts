import { createHash } from "node:crypto";
import { gunzipSync, gzipSync } from "node:zlib";
import * as z from "zod";
import { isDeeperThan } from "../../kernel/json.ts";
import { orNull } from "../../kernel/or-null.ts";
import { UserError } from "../../kernel/user-error.ts";
import { measuredExpectations } from "../../runner/jobs/run-expectations.ts";
import { runSettings, shownInResults } from "../../scenario/run-settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";

/** A serialized scenario: only the fields that determine its runs, so that equal runs have equal bodies. */
export interface ScenarioBody {
  /** Hash of the text: its compressed form may differ from machine to machine. */
  readonly hash: string;
  /** Compressed. */
  readonly bytes: Buffer;
}

export function encodeScenario(scenario: Scenario): ScenarioBody {
  // What the key of a run covers, with blanks for the other required fields.
  const settings: Scenario = {
    ...runSettings(scenario, ...shownInResults),
    name: "",
    description: "",
    seeds: [],
    expect: measuredExpectations(scenario),
    tolerances: [],
    remarks: [],
  };
  const text = JSON.stringify(settings, (_, value) => (isUnwritable(value) ? { [marker]: written(value) } : value));
  return { hash: hashOf(text), bytes: gzipSync(text) };
}

/**
 * Throws `UserError` when the bytes do not match the hash. Only the outline of the scenario is checked: with wrong
 * details the run fails.
 */
export function readScenario({ hash, bytes }: ScenarioBody): Scenario {
  const text = unpacked(bytes);
  if (hashOf(text) !== hash) throw new UserError("the scenario in the queue does not match its hash");
  // Deep nesting overflows the stack, and counts as invalid JSON.
  const value: unknown = orNull(() => JSON.parse(text, (_, value) => numberIn(value) ?? value));
  if (isDeeperThan(value, maxDepth) || !outline.safeParse(value).success)
    throw new UserError("the scenario in the queue is malformed");
  // Not the parsed copy: the key of a run depends on the order of the members.
  return value as Scenario;
}

/** Far deeper than any scenario, and shallow enough for every function that recurses into one. */
const maxDepth = 200;

function unpacked(bytes: Buffer): string {
  try {
    return gunzipSync(bytes, { maxOutputLength: maxBytes }).toString("utf8");
  } catch (error) {
    const isTooLarge = (error as NodeJS.ErrnoException).code === "ERR_BUFFER_TOO_LARGE";
    throw new UserError(`the scenario in the queue is ${isTooLarge ? "too large" : "damaged"}`);
  }
}

/**
 * Bytes of a scenario when unpacked. A hundred thousand nodes take ten mebibytes; parsing takes several times as much
 * memory.
 */
const maxBytes = 32 * 1024 * 1024;

/** The only member of an object that stands for a number JSON cannot express. No scenario has a member of this name. */
const marker = "$number";
const unwritable: readonly number[] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY, -0];

function isUnwritable(value: unknown): value is number {
  return unwritable.some((number) => Object.is(number, value));
}

function written(value: number): string {
  return value === 0 ? "-0" : String(value);
}

function numberIn(value: unknown): number | undefined {
  if (typeof value !== "object" || value === null || !Object.hasOwn(value, marker)) return undefined;
  const number = Number((value as Record<string, unknown>)[marker]);
  if (!isUnwritable(number)) throw new Error("the scenario contains an invalid number");
  return number;
}

const section = z.looseObject({});
const outline = z.looseObject({
  name: z.literal(""),
  seeds: z.array(z.never()),
  duration: z.number().positive(),
  cluster: z.looseObject({ nodes: z.array(section).min(1) }),
  network: z.looseObject({ sites: z.array(z.string()).min(1), latency: z.array(z.number()) }),
  host: section,
  protocol: section,
  workload: z.array(section),
  faults: z.array(section),
  measure: section,
  expect: z.array(z.looseObject({ metric: z.string(), scope: section })),
});

function hashOf(text: string): string {
  return createHash("sha256").update(text).digest("hex").slice(0, 32);
}
