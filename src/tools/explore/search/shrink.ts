import { exactDuration } from "../../../kernel/units.ts";
import { namedPatterns } from "../../../measure/updates/measured-keys.ts";
import { completeScenario } from "../../../scenario/parse.ts";
import { isCockroach, writtenOptionsOf } from "../../../scenario/protocol/settings.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { ScenarioError } from "../../../scenario/scenario-error.ts";
import { applicationOf } from "../../../scenario/workload/settings.ts";
import { type FieldPath, plainValue, type WrittenMapping, writtenAt } from "../../../scenario/written.ts";
import { stepsIn, timeAt, without, withValue } from "./edits.ts";
import { countAt, fewestWithLimits, lowLimits, nodeCounts, totalNodes, withLimits, withNodes } from "./fewer-nodes.ts";

export interface ShrinkOptions {
  /** Whether a scenario still reproduces the problem. Costs one run. */
  readonly shows: (scenario: Scenario) => Promise<boolean>;
  /** Reads the files that the scenario names. */
  readonly read: (path: string) => string;
  readonly maxRuns: number;
  /**
   * Whether the run has to stay as long as it is: in a shorter one, something that never happens would be no surprise.
   */
  readonly keepsDuration?: boolean;
}

export interface Shrunk {
  readonly tree: WrittenMapping;
  readonly runs: number;
  /** The parts that were removed one at a time in the last pass: without any of them, the problem is not reproduced. */
  readonly needed: readonly string[];
  /** Whether every remaining part is in `needed`. If not, the limit of runs was reached. */
  readonly isMinimal: boolean;
}

/**
 * Makes a scenario smaller and simpler while it still shows something: fewer nodes, if need be with fewer connections
 * each; then without each part that is not needed, whole sections before what is in them (hierarchical delta debugging,
 * Misherghi and Su 2006); then shorter and with rounder numbers. Repeats this until nothing more can be left out.
 */
export async function shrink(tree: WrittenMapping, options: ShrinkOptions): Promise<Shrunk> {
  const original = completeScenario(tree, options.read);
  const trials = new Trials(tree, original, options);
  await trials.repeat(async () => {
    await reduceNodes(trials);
    if (isCockroach(original.protocol) && totalNodes(trials.smallest) > fewestWithLimits)
      for (const limits of lowLimits) await reduceNodes(trials, limits);
    await removeParts(trials);
  });
  const times = durations(trials.smallest).filter(([section]) => !options.keepsDuration || section !== "duration");
  for (const path of times) await shorten(trials, path);
  await trials.repeat(() => removeParts(trials));
  const { smallest } = trials;
  const needed: string[] = [];
  for (const path of removable(smallest, [], true)) {
    const smaller = without(smallest, path);
    if (trials.complete(smaller) !== null && !(await trials.shows(smaller))) needed.push(path.join("."));
  }
  // A part that contains a needed one is needed too, and is not listed.
  const innermost = needed.filter((path) => !needed.some((other) => other.startsWith(`${path}.`)));
  return { tree: smallest, runs: trials.runs, needed: innermost, isMinimal: !trials.areUsedUp };
}

/** Runs each scenario once. One that is invalid, or has another subject, reproduces nothing, and costs no run. */
class Trials {
  smallest: WrittenMapping;
  runs = 0;
  areUsedUp = false;
  readonly #options: ShrinkOptions;
  readonly #known = new Map<string, boolean>();
  readonly #original: Scenario;

  constructor(tree: WrittenMapping, original: Scenario, options: ShrinkOptions) {
    this.smallest = tree;
    this.#original = original;
    this.#options = options;
  }

  /** Repeats a pass until it changes nothing. */
  async repeat(pass: () => Promise<void>): Promise<void> {
    for (let before: unknown; before !== this.smallest && !this.areUsedUp;) {
      before = this.smallest;
      await pass();
    }
  }

  async attempt(smaller: WrittenMapping): Promise<boolean> {
    const isShown = await this.shows(smaller);
    if (isShown) this.smallest = smaller;
    return isShown;
  }

  async shows(tree: WrittenMapping): Promise<boolean> {
    const text = JSON.stringify(plainValue(tree));
    const known = this.#known.get(text);
    if (known !== undefined) return known;
    const scenario = this.complete(tree);
    if (scenario !== null && this.runs >= this.#options.maxRuns) {
      this.areUsedUp = true;
      return false;
    }
    if (scenario !== null) this.runs++;
    const shows = scenario !== null && (await this.#options.shows(scenario));
    this.#known.set(text, shows);
    return shows;
  }

  complete(tree: WrittenMapping): Scenario | null {
    try {
      const scenario = completeScenario(tree, this.#options.read);
      return hasSameSubject(this.#original, scenario) ? scenario : null;
    } catch (error) {
      if (error instanceof ScenarioError) return null;
      throw error;
    }
  }
}

/** The smallest number first: most defects need very few. */
async function reduceNodes(trials: Trials, limits: Readonly<Record<string, number>> = {}): Promise<void> {
  for (const path of nodeCounts(trials.smallest)) {
    const tree = withLimits(trials.smallest, limits);
    const count = countAt(tree, path) ?? 1;
    const tried = new Set([1, 2, 3, 4, 5, 7, 10, 15, 20, 30, 50, 100, Math.ceil(count / 2), count - 1]);
    for (const fewer of [...tried].filter((one) => one < count).sort((a, b) => a - b))
      if (await trials.attempt(withNodes(tree, path, fewer))) break;
  }
}

/** Removes what is under `path` part by part, the last first, so that the places of the others stay. */
async function removeParts(trials: Trials, path: FieldPath = []): Promise<void> {
  for (const part of removable(trials.smallest, path, false).reverse()) {
    if (!(await trials.attempt(without(trials.smallest, part)))) await removeParts(trials, part);
  }
}

/** Fields that are never removed: those that identify the scenario, and those that end a fault. */
const kept = new Set([
  "version",
  "warmup",
  "name",
  "expect",
  "duration",
  "seed",
  "cluster",
  "network",
  "sites",
  "for",
  "restart",
  "until",
  "times",
  "min",
  "max",
]);

/** The parts directly under `path`, or with `all` those at any depth, that may be left out. */
function removable(tree: WrittenMapping, path: FieldPath, all: boolean): FieldPath[] {
  const isPart = (key: string | number) => !kept.has(String(key));
  return stepsIn(writtenAt(tree, path)).flatMap((step): FieldPath[] => {
    const part = [...path, step];
    // An expectation is left out as a whole.
    if (path.length === 0 && step === "expect")
      return all ? [] : stepsIn(writtenAt(tree, part)).map((name) => [...part, name]);
    return [...(isPart(step) ? [part] : []), ...(all || !isPart(step) ? removable(tree, part, all) : [])];
  });
}

/** Where times stand, the length of the run first. */
function durations(tree: WrittenMapping, path: FieldPath = []): FieldPath[] {
  const node = writtenAt(tree, path);
  if (node?.kind === "scalar") return timeAt(node, []) === null ? [] : [path];
  return stepsIn(node)
    .filter((step) => step !== "expect")
    .sort((a, b) => Number(b === "duration") - Number(a === "duration"))
    .flatMap((step) => durations(tree, [...path, step]));
}

/** Halves the duration of the run while the problem persists, and rounds all other times to one digit. */
async function shorten(trials: Trials, path: FieldPath): Promise<void> {
  const timeNow = () => timeAt(trials.smallest, path) ?? 0;
  const set = (time: number) => trials.attempt(withValue(trials.smallest, path, exactDuration(time)));
  const half = () => roundTime(timeNow() / 2);
  // Half of a nanosecond is rounded up again.
  while (path[0] === "duration" && half() < timeNow() && (await set(half()))) {}
  const time = timeNow();
  if (roundTime(time) !== time) await set(roundTime(time));
}

/** Rounds a time to one significant digit. */
function roundTime(time: number): number {
  return Math.round(Number(time.toPrecision(1)));
}

/** Otherwise the smaller scenario would show a problem of the default preset or topology, or of housekeeping. */
function hasSameSubject(original: Scenario, smaller: Scenario): boolean {
  const topologyOf = ({ cluster: { overlay } }: Scenario) => overlay?.shape.kind;
  if (topologyOf(original) !== topologyOf(smaller)) return false;
  // Without expectations only an invariant can fail, and those hold for any release and any keys.
  if (original.expect.length === 0 && isCockroach(original.protocol)) return isCockroach(smaller.protocol);
  const subjectOf = (scenario: Scenario) =>
    JSON.stringify([
      scenario.protocol.preset,
      scenario.measure.keys,
      scenario.measure.gauges,
      writtenOptionsOf(scenario),
      applicationOf(scenario)?.options,
      namedPatterns(scenario).length > 0,
      applicationOf(scenario) !== undefined,
    ]);
  return subjectOf(original) === subjectOf(smaller);
}
