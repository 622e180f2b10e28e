import { suggestion } from "../../scenario/nearest-name.ts";
import type { LoadOptions } from "../scenarios.ts";
import { checkJobs, type SimulateAllOptions } from "../simulate.ts";

export interface AssertScenarioOptions extends LoadOptions, Omit<SimulateAllOptions, "baseline"> {
  /** Runs this seed in place of the scenario's. */
  readonly seed?: number;
  /**
   * The baseline to compare with: a `.yaml` file, a folder of baselines, or `true` for that of `gossipsim check`,
   * `reports/baselines`. A missing one fails the assertion.
   */
  readonly baseline?: boolean | string | URL;
  /**
   * Records the baseline instead, if all else passes. By default, whether `GOSSIPSIM_UPDATE` is `1` or `true`.
   *
   * Give `false` to a test that shares another's baseline.
   */
  readonly update?: boolean;
  /** With `false`, an undecided comparison gives a warning instead of failing. */
  readonly strict?: boolean;
  /** Passes a run that publishes or delivers nothing, or ends with every node down. */
  readonly allowEmpty?: boolean;
  /**
   * Once all else passes, searches for a failure under invented faults, as `gossipsim explore --faults` does. The error
   * then holds the shrunk scenario.
   */
  readonly explore?:
    | boolean
    | {
        /** The most runs of the search; 200 by default. */
        readonly runs?: number;
        /** The seed of the search; 1 by default. */
        readonly seed?: number;
      };
}

const names = Object.keys({
  ...{ set: 0, seed: 0, baseline: 0, update: 0, strict: 0, allowEmpty: 0, explore: 0, jobs: 0, signal: 0 },
  ...{ allowCode: 0, app: 0, protocol: 0, protocolOptions: 0, policy: 0, policyOptions: 0 },
} satisfies Record<keyof AssertScenarioOptions, 0>);

/** A misspelt option must not turn a check off. */
export function checkOptions(options: AssertScenarioOptions): void {
  const { set = [], baseline, update, jobs = 1 } = options;
  const unknown = Object.keys(options).find((name) => !names.includes(name));
  if (unknown !== undefined)
    throw new TypeError(`assertScenario: unknown option "${unknown}"${suggestion(unknown, names)}`);
  if (!Array.isArray(set)) throw new TypeError('assertScenario: set: expected a list, such as ["cluster.nodes=20"]');
  if (baseline === "" || (baseline && baseline !== true && typeof baseline !== "string" && !isUrl(baseline)))
    throw new TypeError(
      "assertScenario: baseline: expected true, a file or a folder; a threshold belongs in the scenario",
    );
  // An environment variable is a string, and "false" would overwrite the baseline.
  for (const name of ["update", "strict", "allowEmpty"] as const)
    if (typeof (options[name] ?? false) !== "boolean")
      throw new TypeError(`assertScenario: ${name}: expected true or false`);
  if (update && !baseline) throw new TypeError("assertScenario: update needs a baseline, as in { baseline: true }");
  checkJobs("assertScenario", jobs);
  checkExplore(options);
}

function checkExplore({ explore = false }: AssertScenarioOptions): void {
  if (typeof explore === "boolean") return;
  if (typeof explore !== "object" || explore === null)
    throw new TypeError("assertScenario: explore: expected true, or { runs, seed }");
  for (const [name, value] of Object.entries(explore)) {
    if (name !== "runs" && name !== "seed")
      throw new TypeError(
        `assertScenario: explore: expected runs or seed, found "${name}"; faults and recovery belong in the scenario's \`explore\``,
      );
    // The first run has no invented fault.
    const min = name === "runs" ? 2 : 0;
    if (value !== undefined && !(Number.isSafeInteger(value) && value >= min))
      throw new TypeError(`assertScenario: explore.${name}: expected a whole number of at least ${min}`);
  }
}

/** Unlike `instanceof`, this also works in a test runner's sandbox. */
export function isUrl(value: unknown): value is URL {
  return typeof Object(value).href === "string";
}
