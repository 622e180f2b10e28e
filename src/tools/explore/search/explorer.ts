import { assertDefined } from "../../../kernel/assert.ts";
import { Random } from "../../../kernel/random.ts";
import { durability } from "../../../measure/readable/lost-keys.ts";
import { isOf, traitsOf } from "../../../scenario/metrics/catalog.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { unproven } from "../../../simulation/convergence.ts";
import { type Failure, isMissingEvent, isUnproven, metricOfFailure, type Trial } from "../trial.ts";
import { withField, without } from "./edits.ts";
import { kindsOfFault } from "./fault-plan.ts";
import { caveatsOf, type ExploredRun, type TriedFaults } from "./found.ts";
import { badnessOf, type Goal, goalOf } from "./goal.ts";
import { patienceFor } from "./recovery.ts";
import { Search, type Variation } from "./search.ts";
import type { Space, Variant } from "./space.ts";

/** Runs these, as many at a time as it can; the results are in the same order. */
export type TryAll = (jobs: readonly { readonly scenario: Scenario; readonly seed: number }[]) => Promise<Trial[]>;

/** Runs of a round: the search learns after each. A constant, so that the same runs are made on any number of cores. */
const roundSize = 16;

/** A run with this many times the events of the scenario as it is written is a storm, which might never end. */
const storm = { factor: 100, minEvents: 200_000 };

/** Makes the runs of a search. */
export class Explorer {
  readonly goal: Goal;
  readonly runs: ExploredRun[] = [];
  readonly crashed: ExploredRun[] = [];
  readonly #space: Space;
  readonly #tryAll: TryAll;
  readonly #search: Search;
  readonly #huntsBugs: boolean;
  readonly #variants = new Map<ExploredRun, Pick<Variant, "tree" | "calm">>();
  readonly #tried: Record<string, number> = {};
  #slowRuns = 0;
  #unprovenRuns = 0;
  #whyUnproven: string | null = null;
  /** Some run converged only after the time that a test usually gets. */
  #isVerySlow = false;
  #hasFailure = false;
  /** Events per nanosecond of the scenario as it is written. */
  #eventRate: number | null = null;

  constructor(space: Space, tryAll: TryAll, seed: number) {
    this.goal = goalOf(space);
    this.#space = space;
    this.#tryAll = tryAll;
    this.#huntsBugs = space.plan !== null && this.goal.kind === "violation";
    this.#search = new Search(space.dimensions, new Random(`explore ${seed}`), this.#huntsBugs);
  }

  async search(total: number, hasTime = () => true): Promise<void> {
    if (this.#huntsBugs) await this.#round([{ seed: this.#space.seed, shares: null }]);
    while (this.runs.length < total && hasTime() && !this.#hasFailure)
      await this.#round(this.#search.next(Math.min(roundSize, total - this.runs.length)));
  }

  variantOf(run: ExploredRun): Pick<Variant, "tree" | "calm"> {
    return assertDefined(this.#variants.get(run));
  }

  get faults(): TriedFaults {
    const { plan, recovery, skipped, base } = this.#space;
    const { invariants, expect } = base.scenario;
    const expected = new Set([...(invariants === null ? [] : ["invariants"]), ...expect.map(({ metric }) => metric)]);
    return {
      tried: this.#tried,
      invented: plan,
      recovery,
      checked: [...expected],
      skipped,
      whyUnproven: this.#whyUnproven,
      slowRuns: this.#slowRuns,
      unprovenRuns: this.#unprovenRuns,
    };
  }

  async #round(variations: readonly Variation[]): Promise<void> {
    const space = this.#space;
    const jobs = variations.map((variation) => {
      // Values that do not go together leave the scenario as it is written.
      const variant = (variation.shares && space.variantAt(variation.shares)) ?? space.asWritten;
      return { variation, variant, seed: variation.seed, scenario: this.#limited(variant).scenario };
    });
    for (const [index, trial] of (await this.#tryAll(jobs)).entries()) {
      const { variation, variant, seed } = assertDefined(jobs[index]);
      if (this.#huntsBugs && this.runs.length === 0) {
        this.#eventRate = (trial.events ?? 0) / variant.scenario.duration;
        space.chooseLimits(trial.metrics ?? {});
      }
      const isJudged = this.goal.kind === "violation" && variant !== space.asWritten;
      const outcome = isJudged
        ? await this.#confirmed(variant, await this.#dueToFaults(variant, trial, seed), seed)
        : { variant, trial };
      this.#record(variation, outcome);
      if (this.#huntsBugs && this.#hasFailure) return;
    }
  }

  #limited(variant: Variant): Variant {
    const { tree, scenario, calm } = variant;
    if (this.#eventRate === null || calm === undefined || scenario.maxEvents !== undefined) return variant;
    const expected = this.#eventRate * scenario.duration;
    const maxEvents = Number(Math.max(storm.minEvents, storm.factor * expected).toPrecision(1));
    return { ...variant, tree: withField(tree, ["maxEvents"], maxEvents), scenario: { ...scenario, maxEvents } };
  }

  /** A gauge that grows with time exceeds its limit in any run that the search has made longer. */
  async #dueToFaults({ tree, scenario }: Variant, trial: Trial, seed: number): Promise<Trial> {
    const isOfGauge = (failure: Failure) => isOf(metricOfFailure(failure), "gauge");
    if (scenario.duration <= this.#space.asWritten.scenario.duration || !trial.failures.some(isOfGauge)) return trial;
    const faultless = this.#space.resolve(without(tree, ["faults"]));
    const [control] = faultless === null ? [] : await this.#tryAll([{ scenario: faultless, seed }]);
    const isMoot = (one: Failure) => isOfGauge(one) && control?.failures.some(({ name }) => name === one.name);
    const moot = ({ name }: Failure) => ({ name, text: `${unproven}: so long a run fails ${name} without any fault` });
    return { ...trial, failures: trial.failures.map((one) => (isMoot(one) ? moot(one) : one)) };
  }

  /** Drops the failures that the search itself may have caused. Those that stay keep the longer run, for a slow fix. */
  async #confirmed(variant: Variant, found: Trial, seed: number): Promise<Outcome> {
    // No protocol keeps a key in memory through whatever crashes the search invents.
    const isInevitable = ({ name }: Failure) => name === durability && this.#space.plan !== null;
    const trial = withFailures(found, (failure) => !isUnproven(failure) && !isInevitable(failure));
    if (found.failures.some(isUnproven)) {
      this.#unprovenRuns++;
      this.#whyUnproven = found.failures.find(isUnproven)?.text.split(": ").at(-1) ?? null;
    }
    if (found.agreedLate && found.failures.length === 0) this.#slowRuns++;
    const mayNeedTime = this.#huntsBugs ? trial.failures.length > 0 : trial.failures.some(isJudgedAtEnd);
    const rate = this.#eventRate ?? (trial.events ?? 0) / variant.scenario.duration;
    const longer = (purpose: "test" | "proof") =>
      this.#space.withPatience(variant, patienceFor(purpose, variant.scenario, rate * this.#space.recovery));
    const patient = mayNeedTime ? longer(this.#isVerySlow ? "proof" : "test") : null;
    if (patient === null) return { variant, trial };
    const tryOne = async (scenario: Scenario) => assertDefined((await this.#tryAll([{ scenario, seed }]))[0]);
    // An error would only come again at the same moment.
    const later = trial.metrics === null ? trial : await tryOne(this.#limited(patient).scenario);
    if (later !== trial && later.metrics === null) return { variant: patient, trial: later };
    const lasting = outlasting(trial, later);
    const longest = lasting.failures.some(isJudgedAtEnd) ? longer("proof") : null;
    if (longest !== null && longest.scenario.duration > patient.scenario.duration) {
      const proven = outlasting(lasting, await tryOne(this.#limited(longest).scenario));
      this.#isVerySlow = proven !== lasting;
      if (this.#isVerySlow) return this.#confirmed(variant, trial, seed);
    }
    if (lasting.failures.length === 0) this.#slowRuns++;
    if (lasting.failures.length === 0 || later.failures.length === 0) return { variant, trial: lasting };
    // Some expectations hold only for the duration that they were written for.
    const faultless = this.#space.resolve(without(this.#limited(patient).tree, ["faults"]));
    const canBeLonger = faultless !== null && (await tryOne(faultless)).failures.length === 0;
    return canBeLonger ? { variant: patient, trial: later } : { variant, trial: lasting };
  }

  #record(variation: Variation, { variant, trial }: Outcome): void {
    const { goal } = this;
    const { failures, situations } = trial;
    const badness = badnessOf(goal, trial);
    this.#search.learn(variation, { badness, situations });
    const { tree, settings, scenario, calm } = this.#limited(variant);
    const caveats = goal.kind === "metric" ? caveatsOf(goal, trial) : {};
    const run = { seed: variation.seed, settings, badness, ...caveats, failures, situations: this.#search.situations };
    this.runs.push(run);
    this.#variants.set(run, { tree, ...(calm !== undefined && { calm }) });
    if (trial.metrics === null) this.crashed.push(run);
    for (const kind of scenario.faults.flatMap(kindsOfFault)) this.#tried[kind] = (this.#tried[kind] ?? 0) + 1;
    this.#hasFailure ||= goal.kind === "violation" && failures.length > 0;
  }
}

interface Outcome {
  readonly variant: Variant;
  readonly trial: Trial;
}

/** Whether a longer run might not have this failure, and a shorter one have it for no good reason. */
export function isJudgedAtEnd(failure: Failure): boolean {
  const { family, isOfLosses = false } = traitsOf(metricOfFailure(failure));
  return failure.name.startsWith("convergence") || family === "gauge" || isOfLosses || isMissingEvent(failure);
}

/** Without the failures that the `longer` run got over. */
function outlasting(trial: Trial, longer: Trial): Trial {
  const lasts = (one: Failure) => longer.failures.some(({ name }) => name === one.name);
  return longer.metrics === null ? trial : withFailures(trial, (one) => !isJudgedAtEnd(one) || lasts(one));
}

function withFailures(trial: Trial, keeps: (failure: Failure) => boolean): Trial {
  const failures = trial.failures.filter(keeps);
  if (failures.length === trial.failures.length) return trial;
  return { ...trial, failures, strain: failures.length === 0 ? 1 : trial.strain };
}
