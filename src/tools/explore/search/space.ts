import { assertDefined } from "../../../kernel/assert.ts";
import { Random } from "../../../kernel/random.ts";
import { sumBy } from "../../../kernel/sum.ts";
import { type Duration, second, type Time } from "../../../kernel/time.ts";
import { exactDuration } from "../../../kernel/units.ts";
import type { MetricValues } from "../../../measure/metrics/metric-values.ts";
import type { GivenCode } from "../../../runner/code/user-code.ts";
import type { ExploredField } from "../../../scenario/explore/exploration.ts";
import { inventedKinds } from "../../../scenario/explore/schema.ts";
import { assign, withOverrides } from "../../../scenario/layers.ts";
import type { MetricName } from "../../../scenario/metrics/catalog.ts";
import { withSharesFor } from "../../../scenario/metrics/timed-shares.ts";
import { overridePath } from "../../../scenario/override-path.ts";
import { completeScenario, completeStudy } from "../../../scenario/parse.ts";
import { isUsersProtocol } from "../../../scenario/protocol/settings.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { ScenarioError } from "../../../scenario/scenario-error.ts";
import { autoValuesOf, pinnedSettings } from "../../../scenario/timeline/auto-settings.ts";
import { type FieldPath, plainValue, type Written, type WrittenMapping, writtenAt } from "../../../scenario/written.ts";
import { inFlowStyle, itemsAt, scalarAt, timeAt, withField, without } from "./edits.ts";
import { type FaultPlan, planFaults } from "./fault-plan.ts";
import { inventFaults } from "./invent-faults.ts";
import { withLastingLimits, withoutRateLimits, withTimeUntil } from "./limits.ts";
import { derivedRecovery, horizonOf, lastChangeOf, wholeSeconds } from "./recovery.ts";

/** One scenario of a search. */
export interface Variant {
  readonly tree: WrittenMapping;
  readonly scenario: Scenario;
  /** What differs from the scenario, as `--set` takes it. */
  readonly settings: readonly string[];
  /** When its faults are over, if the search has invented or postponed any. */
  readonly calm?: Time;
}

export interface SpaceOptions {
  /** Reads the files that the scenario names. */
  readonly read: (path: string) => string;
  /** Invents faults even without `explore.faults`. */
  readonly inventsFaults?: boolean;
  /** A test's functions in place of the scenario's modules, and the scenario as it runs with them. */
  readonly given?: GivenCode | undefined;
  readonly withGiven?: (scenario: Scenario) => Scenario;
}

/** All scenarios that an exploration may run. */
export class Space {
  readonly asWritten: Variant;
  /** The seed of the scenario's own first run. */
  readonly seed: number;
  /** Null: an expectation is to be violated, or membership to come late. */
  readonly metric: MetricName | null;
  /** Null: no fault is invented. */
  readonly plan: FaultPlan | null;
  /** The metrics whose limits do not apply under invented faults. */
  skipped: readonly string[] = [];
  /** What every variant starts from. */
  base: Variant;
  readonly recovery: Duration;
  readonly #isRecoveryGiven: boolean;
  readonly #fields: readonly ExploredField[];
  readonly #options: SpaceOptions;

  /** Throws `ScenarioError` and `UserError`. */
  constructor(written: WrittenMapping, options: SpaceOptions) {
    this.#options = options;
    const { exploration, scenario: whole } = completeStudy(written, options.read);
    this.metric = exploration.metric;
    // What `auto` has decided holds for all variants, or their bytes could not be compared with any limit.
    const pinned = withOverrides(written, pinnedSettings(whole, autoValuesOf(options.withGiven?.(whole) ?? whole)));
    const tree = ["sweep", "explore", "baseline", "seed", "seeds"].reduce((rest, key) => without(rest, [key]), pinned);
    const scenario = this.#complete(tree);
    const kinds = exploration.faults ?? (options.inventsFaults ? inventedKinds : null);
    this.asWritten = this.base = { tree, scenario, settings: [] };
    this.seed = assertDefined(whole.seeds[0]);
    this.#isRecoveryGiven = exploration.recovery !== null;
    this.recovery =
      exploration.recovery ?? (kinds ? derivedRecovery(scenario, options.given) : Math.floor(horizonOf(scenario) / 3));
    this.plan = kinds && planFaults(scenario, kinds, this.recovery);
    const calm = this.plan?.calm ?? horizonOf(scenario) - this.recovery;
    this.#fields = exploration.fields ?? (this.plan ? fieldsOfFaults : usualFields)(tree, scenario, calm);
    this.chooseLimits({});
  }

  /** Chooses the limits that apply under invented faults, given what is known of a `healthy` run. */
  chooseLimits(healthy: MetricValues): void {
    if (this.plan === null) return;
    const { calm, recovery } = this.plan;
    const lasting = withLastingLimits(this.asWritten, calm + recovery, healthy);
    const { scenario } = this.asWritten;
    // A run waits for states beyond an estimated deadline, which would defeat a time to recover that the user has set.
    const isLimited = this.#isRecoveryGiven && scenario.invariants === "converge" && isUsersProtocol(scenario.protocol);
    const limited =
      isLimited && scenario.measure.deadline === undefined
        ? withField(lasting.tree, ["measure", "deadline"], exactDuration(recovery))
        : lasting.tree;
    const longer = withTimeUntil(without(limited, ["stop"]), scenario, calm + recovery);
    this.skipped = lasting.skipped;
    this.base = { tree: longer, scenario: this.#complete(longer), settings: [], calm };
  }

  /** How many shares `variantAt` takes: one for each field, and one for the invented faults. */
  get dimensions(): number {
    return this.#fields.length + (this.plan === null ? 0 : 1);
  }

  /** Null if the values conflict. */
  variantAt(shares: readonly number[]): Variant | null {
    const values = this.#fields.map(({ path, at }, index) => ({ path, value: at(assertDefined(shares[index])) }));
    const tree = values.reduce(
      (changed, { path, value }) => assign(changed, overridePath(path), value),
      this.base.tree,
    );
    const scenario = this.resolve(tree);
    if (scenario === null) return null;
    const settings = values.map(({ path, value }) => `${path}=${inFlowStyle(value)}`);
    const varied = { ...this.base, tree, scenario, settings };
    const variant = this.plan === null ? varied : this.#withFaults(varied, this.plan, assertDefined(shares.at(-1)));
    const last = lastChangeOf(scenario.faults);
    const calm = last > lastChangeOf(this.base.scenario.faults) ? Math.max(last, varied.calm ?? 0) : varied.calm;
    return variant === null || calm === undefined ? variant : this.#until({ ...variant, calm }, calm + this.recovery);
  }

  /** The same run with `patience` times as long to recover; null where the user has chosen that time. */
  withPatience(variant: Variant, patience: number): Variant | null {
    if (variant.calm === undefined || this.#isRecoveryGiven) return null;
    return this.#until(variant, wholeSeconds(variant.calm + patience * this.recovery));
  }

  /** Null for an invalid scenario. */
  resolve(tree: WrittenMapping): Scenario | null {
    try {
      return this.#complete(tree);
    } catch (error) {
      if (error instanceof ScenarioError) return null;
      throw error;
    }
  }

  #complete(tree: WrittenMapping): Scenario {
    const scenario = withSharesFor(completeScenario(tree, this.#options.read), this.metric ? [this.metric] : []);
    return this.#options.withGiven?.(scenario) ?? scenario;
  }

  #withFaults(variant: Variant, plan: FaultPlan, share: number): Variant | null {
    const random = new Random(`faults ${share}`);
    const own = itemsAt(variant.tree, ["faults"]).map(plainValue);
    // About one draw in ten is invalid, as when it crashes a node that is down.
    for (let draw = 0; draw < 10; draw++) {
      const { faults, kinds } = inventFaults(variant.scenario, plan, random);
      const bunches = kinds.some((kind) => kind === "pause" || kind === "delay" || kind === "duplicate");
      const tree = withField(bunches ? withoutRateLimits(variant.tree) : variant.tree, ["faults"], [...own, ...faults]);
      const changed = this.#changed(variant, tree, "faults", inFlowStyle(assertDefined(writtenAt(tree, ["faults"]))));
      if (changed !== null) return changed;
    }
    return null;
  }

  #until(variant: Variant, end: Time): Variant | null {
    const tree = withTimeUntil(variant.tree, variant.scenario, end);
    const duration = Math.max(end, variant.scenario.duration);
    if (tree === variant.tree && duration === this.asWritten.scenario.duration) return variant;
    return this.#changed(variant, tree, "duration", exactDuration(duration));
  }

  #changed(variant: Variant, tree: WrittenMapping, section: string, value: string): Variant | null {
    const scenario = tree === variant.tree ? variant.scenario : this.resolve(tree);
    const settings = [...variant.settings.filter((setting) => !setting.startsWith(section)), `${section}=${value}`];
    return scenario && { ...variant, tree, scenario, settings };
  }
}

/**
 * What varies where a scenario does not say: when its faults come, how long they last and whom they hit, latencies that
 * are the same everywhere, and the span in which nodes start. Times and latencies are between half and twice of what is
 * written: beyond that, bad values would be no surprise.
 */
function usualFields(tree: WrittenMapping, scenario: Scenario, calm: Time): ExploredField[] {
  const conditions = [
    ["network", "sites", "latency"],
    ["network", "sites", "within"],
    ["cluster", "start", "within"],
  ];
  return [
    ...fieldsOfFaults(tree, scenario, calm),
    ...conditions.flatMap((path) => spanAt(tree, path, growthAt(tree, path, second))),
  ];
}

/** No fault is moved so that it ends after `calm`, or later than written if it does so already. */
function fieldsOfFaults(tree: WrittenMapping, scenario: Scenario, calm: Time): ExploredField[] {
  return scenario.faults.flatMap((fault, index) => {
    const times = ["at", "for", "restart"].map((name): FieldPath => ["faults", index, name]);
    const growthOf = (path: FieldPath) => growthAt(tree, path, scenario.duration / 2);
    const room = Math.max(0, calm - lastChangeOf([fault]));
    const share = Math.min(1, room / Math.max(1, sumBy(times, growthOf)));
    return [
      ...times.flatMap((path) => spanAt(tree, path, share * growthOf(path))),
      ...targets.flatMap((target) => placeAt(tree, ["faults", index, ...target], scenario)),
    ];
  });
}

/** Where a fault says whom it hits. */
const targets: readonly FieldPath[] = [
  ["crash"],
  ["powerOff"],
  ["stop"],
  ["pause"],
  ["slow", "node"],
  ["clock", "node"],
];

/** By how much the time at `path` may grow: to twice as much, and at most to `longest`. */
function growthAt(tree: WrittenMapping, path: FieldPath, longest: Duration): Duration {
  const time = timeAt(tree, path) ?? 0;
  return Math.max(0, Math.min(time, longest - time));
}

/** From half of the time at `path` to `growth` more than it; nothing where no time is written there. */
function spanAt(tree: WrittenMapping, path: FieldPath, growth: Duration): ExploredField[] {
  const time = timeAt(tree, path) ?? 0;
  if (time === 0) return [];
  const [from, to] = [time / 2, Math.floor(time + growth)];
  return [
    field(path.join("."), (share) => exactDuration(Math.min(to, Number((from + (to - from) * share).toPrecision(3))))),
  ];
}

/** Any node where one is meant, any group or site where that is. */
function placeAt(tree: WrittenMapping, path: FieldPath, { cluster, network }: Scenario): ExploredField[] {
  const value = scalarAt(tree, path);
  const groups = [...new Set(cluster.nodes.map(({ group }) => group))];
  const places =
    typeof value === "number"
      ? cluster.nodes.map((_, index) => index + 1)
      : ([groups, network.sites, network.regions ?? []].find((names) => names.includes(String(value))) ?? []);
  return places.length < 2 ? [] : [field(path.join("."), (share) => places[Math.floor(share * places.length)] ?? "")];
}

function field(path: string, valueAt: (share: number) => string | number): ExploredField {
  const place = { file: "explore", line: 0, column: 0 };
  return { path, at: (share): Written => ({ kind: "scalar", place, value: valueAt(share) }) };
}
