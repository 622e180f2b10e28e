import { assertDefined, notNull } from "../../../kernel/assert.ts";
import { second } from "../../../kernel/time.ts";
import { exactDuration } from "../../../kernel/units.ts";
import { durability } from "../../../measure/readable/lost-keys.ts";
import { saysAbandoned } from "../../../runner/event-limit.ts";
import { isOf, traitsOf } from "../../../scenario/metrics/catalog.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { type FieldPath, plainValue, type WrittenMapping, writtenAt } from "../../../scenario/written.ts";
import { type Failure, isMissingEvent, isUnproven, metricOfFailure } from "../trial.ts";
import { itemsAt, timeAt, withField, without, withValue } from "./edits.ts";
import type { TryAll } from "./explorer.ts";
import { countAt, nodeCounts, totalNodes, withNodes } from "./fewer-nodes.ts";
import type { ExploredRun } from "./found.ts";
import { lastChangeOf, lastWriteOf } from "./recovery.ts";
import type { Shrunk } from "./shrink.ts";
import type { Space, Variant } from "./space.ts";

export interface BugOptions {
  readonly space: Pick<Space, "resolve" | "asWritten">;
  readonly tryAll: TryAll;
  readonly maxRuns: number;
}

/** A shrunk scenario, and how it fails. */
export interface Counterexample {
  readonly shrunk: Shrunk;
  readonly scenario: Scenario;
  readonly failure: Failure;
}

/**
 * Shrinks a failure into a scenario that corrected code passes. Nothing says what that code needs, so only faults,
 * whole workload items and nodes are taken away, and the last two only while the scenario passes without its faults.
 */
export function shrinkBug(
  run: ExploredRun,
  variant: Pick<Variant, "tree" | "calm">,
  options: BugOptions,
): Promise<Counterexample> {
  return new BugShrinker(run, withField(variant.tree, ["seed"], run.seed), options).shrink(variant.calm);
}

/** A smaller cluster has no majority once a node is down, and no second path. */
const minNodes = 3;

class BugShrinker {
  readonly #run: ExploredRun;
  readonly #options: BugOptions;
  readonly #known = new Map<string, readonly Failure[]>();
  #tree: WrittenMapping;
  #failure: Failure;
  #isUsedUp = false;
  #hasDeliveries = false;
  #losesKeys = false;
  #comparesStates = false;

  constructor(run: ExploredRun, tree: WrittenMapping, options: BugOptions) {
    this.#run = run;
    this.#tree = tree;
    this.#options = options;
    this.#failure = assertDefined(run.failures[0]);
  }

  async shrink(calm = lastChangeOf(this.#scenario().faults)): Promise<Counterexample> {
    const needsFaults = await this.#passesWithoutFaults(this.#tree);
    // A detection or a recovery is also missing, with any code, once its fault is gone.
    const keepsFaults = !needsFaults && isMissingEvent(this.#failure) && !isOf(metricOfFailure(this.#failure), "gauge");
    for (let before: unknown; before !== this.#tree && !keepsFaults;) {
      before = this.#tree;
      await this.#removeFaults();
      if (!needsFaults) continue;
      await this.#removeWrites(calm);
      await this.#removeNodes();
      for (const fault of this.#paths("faults")) await this.#simplify(fault);
    }
    if (needsFaults) this.#allowMisses();
    const { name, text } = this.#failure;
    // The search's limit fits the code with the bug, and a fix may well send more.
    if (!saysAbandoned(text) && this.#options.space.asWritten.scenario.maxEvents === undefined)
      this.#tree = without(this.#tree, ["maxEvents"]);
    const faults = this.#paths("faults").reverse();
    const needed = needsFaults ? faults.map((path) => path.join(".")) : [];
    const shrunk = { tree: this.#tree, runs: this.#known.size, needed, isMinimal: !this.#isUsedUp };
    const failure = {
      name,
      text: saysAbandoned(text) ? `a storm of messages or timers: ${text} (\`maxEvents\`)` : text,
    };
    return { shrunk, scenario: this.#scenario(), failure };
  }

  /** `assertScenario` demands every key and, unless it compares states, every delivery. Faults make correct code miss some. */
  #allowMisses(): void {
    const isUnlimited = !this.#scenario().expect.some(({ metric }) => metric === "readable.lost");
    if (this.#losesKeys && isUnlimited && this.#failure.name !== durability)
      this.#tree = withField(this.#tree, ["expect", "readable.lost"], { min: 0 });
    const isSettled = this.#comparesStates || this.#scenario().expect.some(({ metric }) => traitsOf(metric).isOfLosses);
    if (this.#hasDeliveries && !isSettled)
      this.#tree = withField(this.#tree, ["expect", "dissemination.delivered"], { min: "0 %" });
  }

  #scenario(): Scenario {
    return notNull(this.#options.space.resolve(this.#tree));
  }

  /** The last first, so that removing one leaves the paths of the others valid. */
  #paths(...list: FieldPath): FieldPath[] {
    return itemsAt(this.#tree, list)
      .map((_, index) => [...list, index])
      .reverse();
  }

  async #removeFaults(): Promise<void> {
    if (this.#paths("faults").length > 0) await this.#attempt(without(this.#tree, ["faults"]));
    for (const path of this.#paths("faults")) {
      // Without it, a partition would never end.
      if (writtenAt(this.#tree, [...path, "heal"]) === undefined) await this.#attempt(without(this.#tree, path));
    }
  }

  /** Writes after `calm` stay, since a protocol may need them to notice what it has missed. */
  async #removeWrites(calm: number): Promise<void> {
    const lateItems = (scenario: Scenario | null) =>
      scenario?.workload.filter((item) => lastWriteOf(item) > calm).length;
    const late = lateItems(this.#scenario());
    for (const path of this.#paths("workload")) {
      const smaller = without(this.#tree, path);
      if (itemsAt(smaller, ["workload"]).length > 0 && lateItems(this.#options.space.resolve(smaller)) === late)
        await this.#attempt(smaller);
    }
  }

  async #removeNodes(): Promise<void> {
    const writersOf = (tree: WrittenMapping) => JSON.stringify(itemsAt(tree, ["workload"]).map(plainValue));
    // Groups are roles, and removing a node from one would renumber the others.
    for (const path of nodeCounts(this.#tree).slice(-1)) {
      const count = countAt(this.#tree, path) ?? 0;
      for (const fewer of [minNodes, 4, 5, 8, Math.ceil(count / 2)].filter((one) => one < count)) {
        const smaller = withNodes(this.#tree, path, fewer);
        const isFair = totalNodes(smaller) >= minNodes && writersOf(smaller) === writersOf(this.#tree);
        if (isFair && this.#sparesHalf(smaller) && (await this.#attempt(smaller))) break;
      }
    }
  }

  /** Whether at least half of the nodes keep their memory: no code is expected to survive the loss of more. */
  #sparesHalf(tree: WrittenMapping): boolean {
    const victims = this.#options.space
      .resolve(tree)
      ?.faults.flatMap((fault) => ("restart" in fault ? [fault.nodes] : []));
    return victims?.every(Array.isArray) === true && new Set(victims.flat()).size <= totalNodes(tree) / 2;
  }

  /** Fewer victims, and times that are shorter and rounder. A fault never ends later for it. */
  async #simplify(fault: FieldPath): Promise<void> {
    for (const list of [["crash"], ["powerOff"], ["partition", 0]]) {
      const victims = this.#paths(...fault, ...list);
      const hasRest =
        list.length === 1 ||
        JSON.stringify(itemsAt(this.#tree, [...fault, "partition"]).map(plainValue)).includes('"rest"');
      const half = Math.ceil(victims.length / 2);
      for (const part of hasRest && victims.length > 1 ? [victims.slice(0, half), victims.slice(half)] : [])
        if (await this.#attempt(part.reduce(without, this.#tree))) break;
    }
    for (const name of ["at", "for", "restart"]) {
      const time = timeAt(this.#tree, [...fault, name]) ?? 0;
      const rounded = [second, second / 10].map((step) => Math.floor(time / step) * step);
      const halved = name === "at" ? [] : [Math.floor(time / 2 / second) * second];
      for (const simpler of [...halved, ...rounded].filter((one) => one > 0 && one < time))
        if (await this.#attempt(withValue(this.#tree, [...fault, name], exactDuration(simpler)))) break;
    }
  }

  /** Takes the smaller scenario if it has the same failure, and no other that is new. */
  async #attempt(smaller: WrittenMapping): Promise<boolean> {
    const failures = (await this.#failuresOf(smaller)) ?? [];
    const same = failures.find(({ name }) => name === this.#failure.name);
    const isNew = (failure: Failure) =>
      isUnproven(failure) || !this.#run.failures.some(({ name }) => name === failure.name);
    if (same === undefined || failures.some(isNew)) return false;
    if ((await this.#passesWithoutFaults(this.#tree)) && !(await this.#passesWithoutFaults(smaller))) return false;
    this.#tree = smaller;
    this.#failure = same;
    return true;
  }

  async #passesWithoutFaults(tree: WrittenMapping): Promise<boolean> {
    return (await this.#failuresOf(without(tree, ["faults"])))?.length === 0;
  }

  /** Null for an invalid scenario, and once the runs are used up. */
  async #failuresOf(tree: WrittenMapping): Promise<readonly Failure[] | null> {
    const { space, tryAll, maxRuns } = this.#options;
    const key = JSON.stringify(plainValue(tree));
    const known = this.#known.get(key);
    if (known !== undefined) return known;
    const scenario = space.resolve(tree);
    if (scenario === null) return null;
    this.#isUsedUp = this.#known.size >= maxRuns;
    if (this.#isUsedUp) return null;
    const [trial] = await tryAll([{ scenario, seed: this.#run.seed }]);
    const { failures, metrics, comparesStates = false } = assertDefined(trial);
    this.#comparesStates ||= comparesStates;
    this.#losesKeys ||= Boolean(metrics?.["readable.lost"]);
    this.#hasDeliveries ||= (metrics?.["dissemination.delivered"] ?? 0) > 0;
    this.#known.set(key, failures);
    return failures;
  }
}
