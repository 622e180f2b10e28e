import { assertDefined, notNull } from "../../../kernel/assert.ts";
import { Random } from "../../../kernel/random.ts";
import type { OptionSpec, OptionValue } from "../../../protocols/options.ts";
import type { Tunable } from "../../../protocols/tunable.ts";
import { writtenValue } from "../../../scenario/definition.ts";
import { isMapping } from "../../../scenario/fields.ts";
import { assign, readLayers, type ScenarioSource } from "../../../scenario/layers.ts";
import { withSharesOf } from "../../../scenario/metrics/timed-shares.ts";
import { writeValue } from "../../../scenario/notation.ts";
import { isWhole, outlinesAt } from "../../../scenario/outline.ts";
import { writtenKind } from "../../../scenario/overlay/shape-schema.ts";
import { overridePath } from "../../../scenario/override-path.ts";
import { completeScenario, completeStudy } from "../../../scenario/parse.ts";
import { effectiveValue } from "../../../scenario/print.ts";
import { isProgram, writtenOptionsOf } from "../../../scenario/protocol/settings.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { ScenarioError } from "../../../scenario/scenario-error.ts";
import { remembering, withoutSections } from "../../../scenario/sweep/study.ts";
import { levelText } from "../../../scenario/sweep/sweep.ts";
import { commonUnit, type LevelValue, quantityIn } from "../../../scenario/sweep/sweep-levels.ts";
import type { TunedField, Tuning } from "../../../scenario/tune/tuning.ts";
import type { Written, WrittenMapping } from "../../../scenario/written.ts";

/** A scenario with its `tune`, before its protocol has been asked. */
export interface TunedScenario {
  readonly file: string;
  readonly scenario: Scenario;
  readonly tuning: Tuning;
  /** The scenario as written, without the sections that only other commands read. */
  readonly tree: WrittenMapping;
  readonly read: (path: string) => string;
}

/** Throws `ScenarioError`. */
export function readTuned(source: ScenarioSource): TunedScenario {
  const read = remembering(source.read);
  const tree = readLayers({ ...source, read });
  const { scenario, tuning } = completeStudy(tree, read);
  return {
    file: source.file,
    scenario,
    tuning,
    tree: withoutSections(tree, ["tune", "sweep", "explore", "baseline"]),
    read,
  };
}

/** What a protocol says of its options. */
export interface TunableOptions {
  /** The common prefix of the options' paths, such as `protocol.`. */
  readonly prefix: string;
  readonly tunable: Tunable;
  /** The options that a module declares, which the scenario's schema does not know. */
  readonly specs: Readonly<Record<string, OptionSpec>>;
  /** The defaults of the options that the scenario's schema has no default for. */
  readonly defaults: Readonly<Record<string, OptionValue | undefined>>;
  /** Throws `ScenarioError` if the protocol refuses the options of this scenario. */
  readonly check: (scenario: Scenario) => void;
}

export interface TunedAxis {
  readonly path: string;
  /** The values to try, in `--set` notation. Numbers ascend. */
  readonly values: readonly string[];
  readonly isOrdered: boolean;
  /** What the scenario has there; null if that is no single value. */
  readonly presentValue: string | null;
  /** Its index in `values`, or -1. */
  readonly present: number;
}

/**
 * The settings that a search can try. A point has the index of a value for each axis, or -1 to leave that field as it
 * is.
 */
export interface TuningSpace {
  readonly axes: readonly TunedAxis[];
  /** The point of the scenario as it is. */
  readonly presentPoint: readonly number[];
  /** What a point changes, as `--set` takes it. */
  readonly settingsAt: (point: readonly number[]) => string[];
  /** Throws `ScenarioError` when its values do not go together, or with the expectations. */
  readonly scenarioAt: (point: readonly number[]) => Scenario;
}

/** Throws `ScenarioError` if nothing varies, or a value can never be used. */
export function tuningSpace(tuned: TunedScenario, options: TunableOptions): TuningSpace {
  const axes = fieldsOf(tuned, options).map((field) => axisOf(field, tuned, options));
  const changes = (point: readonly number[]) =>
    axes.flatMap((axis, index) => {
      const level = assertDefined(point[index]);
      // A new shape comes with its defaults, so even the present value of a setting is then a change.
      const isReset = axes.some((outer, at) => axis.path.startsWith(`${outer.path}.`) && point[at] !== outer.present);
      return level === axis.present && (level < 0 || !isReset)
        ? []
        : [{ ...assertDefined(axis.levels[level]), path: axis.path }];
    });
  const scenarioAt = (point: readonly number[]) => {
    const change = (tree: WrittenMapping, { path, written }: { path: string; written: Written }) =>
      assign(tree, overridePath(path), written);
    const scenario = completeScenario(changes(point).reduce(change, tuned.tree), tuned.read);
    options.check(scenario);
    return withSharesOf(scenario, tuned.scenario);
  };
  return {
    axes: axes.flatMap((axis, index) => {
      const { levels, isDeclared, ...rest } = axis;
      if (!isDeclared) checkLevels(axes, index, scenarioAt);
      return { ...rest, values: levels.map(({ text }) => text) };
    }),
    presentPoint: axes.map(({ present }) => present),
    settingsAt: (point) => changes(point).map(({ path, text }) => `${path}=${text}`),
    scenarioAt,
  };
}

interface Field extends TunedField {
  readonly levels: NonNullable<TunedField["levels"]>;
  /** Whether its values are the protocol's. */
  readonly isDeclared: boolean;
}

function howToVary(scenario: Scenario, { prefix, specs }: TunableOptions): string {
  const block = (path: string, options: object) =>
    `a block such as \`tune: { ${path}${Object.keys(options)[0] ?? "fanout"}: [1, 2, 4] }\``;
  return isProgram(scenario.protocol)
    ? `list the program's options to try in ${block("protocol.options.", writtenOptionsOf(scenario))}`
    : `the protocol declares nothing \`tunable\`; add that, or ${block(prefix, specs)}`;
}

function fieldsOf(tuned: TunedScenario, options: TunableOptions): Field[] {
  const { fields } = tuned.tuning;
  const declared = declaredFields(tuned, options);
  if (fields.length === 0 && declared.length === 0) {
    const problem = `nothing to vary: ${howToVary(tuned.scenario, options)}`;
    throw new ScenarioError({ file: tuned.file, line: 0, column: 0 }, problem);
  }
  if (fields.length === 0) return declared.filter(({ path }) => !isInert(path, tuned.scenario));
  return fields.map(({ path, place, levels }) => {
    if (levels !== null) return { path, place, levels, isDeclared: false };
    const own = declared.find((field) => field.path === path);
    if (own !== undefined) return own;
    const known = declared.map((field) => field.path).join(", ") || "none";
    throw new ScenarioError(place, `tune.${path}: the protocol declares no values for it here; it does for ${known}`);
  });
}

/** A fixed overlay leaves CockroachDB's nodes no choice of peers. */
function isInert(path: string, { cluster }: Scenario): boolean {
  return cluster.overlay !== undefined && /^protocol\.(?:minPeers|peersRoot|maxHops|incomingSlack)$/.test(path);
}

/** Read as if they stood in the scenario's `tune`. */
function declaredFields({ tree, read, scenario }: TunedScenario, { prefix, tunable }: TunableOptions): Field[] {
  try {
    const block = Object.fromEntries(Object.entries(tunable).map(([name, values]) => [prefix + name, values]));
    const { fields } = completeStudy(assign(tree, ["tune"], writtenValue(block)), read).tuning;
    return fields.flatMap(({ levels, ...field }) => (levels === null ? [] : [{ ...field, levels, isDeclared: true }]));
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    const problem = error.problem.replace(`tune.${prefix}`, "tunable.");
    throw new ScenarioError({ file: scenario.protocol.preset, line: 0, column: 0 }, problem);
  }
}

interface Value extends LevelValue {
  readonly text: string;
}

interface AxisInMaking extends Omit<TunedAxis, "values"> {
  readonly levels: readonly Value[];
  readonly isDeclared: boolean;
}

function axisOf({ path, levels, isDeclared }: Field, tuned: TunedScenario, options: TunableOptions): AxisInMaking {
  const steps = overridePath(path);
  const option = path.startsWith(options.prefix) ? path.slice(options.prefix.length) : "";
  const withText = (written: Written): Value => {
    const text = levelText({ written }, path);
    return { written, text, quantity: quantityIn(text) };
  };
  const listed = levels(options.specs[option]?.type === "integer" || outlinesAt(steps).some(isWhole)).map(
    ({ written }) => withText(written),
  );
  const value =
    effectiveValue(tuned, steps) ??
    overlaySetting(tuned.scenario, steps) ??
    (Object.hasOwn(options.defaults, option) ? options.defaults[option] : undefined);
  const now = value === undefined ? null : withText(writtenValue(value));
  const isNumbers = (values: readonly Value[]) => commonUnit(values.map(({ quantity }) => quantity)) !== null;
  const isOrdered = isNumbers(listed);
  // The protocol cannot know the scenario's own value, which may well be the best.
  const all = isDeclared && now !== null && (!isOrdered || isNumbers([now, ...listed])) ? [now, ...listed] : listed;
  const distinct = all.filter((one, index) => all.findIndex((other) => isSame(one, other)) === index);
  if (isOrdered) distinct.sort((a, b) => notNull(a.quantity).number - notNull(b.quantity).number);
  const index = now === null ? -1 : distinct.findIndex((one) => isSame(one, now));
  return { path, levels: distinct, isDeclared, isOrdered, presentValue: now?.text ?? null, present: index };
}

/** A setting that a shape's short form leaves out, or whose default depends on the size of the cluster. */
function overlaySetting({ cluster: { overlay } }: Scenario, steps: readonly string[]): unknown {
  const [section, field, ...setting] = steps;
  if (overlay === undefined || section !== "cluster" || field !== "overlay") return undefined;
  const shape = { ...overlay.shape, ...(overlay.perSeed && { seed: "run" }) };
  const value = setting.reduce<unknown>((within, step) => Reflect.get(Object(within), step), shape);
  if (isMapping(value)) return setting.length > 0 && Object.keys(value).length === 1 ? writtenKind(value) : undefined;
  const kind = outlinesAt(steps)[0]?.kind;
  return writeValue(value, kind?.type === "value" ? kind.notation : undefined);
}

/** `1 s` is `1000 ms`. */
function isSame(a: Value, b: Value): boolean {
  if (a.quantity === null || b.quantity === null) return a.text === b.text;
  return a.quantity.number === b.quantity.number && commonUnit([a.quantity, b.quantity]) !== null;
}

/** Other settings with which a value is tried before it counts as a mistake. */
const companions = 20;

/** A value that is invalid only with certain others is skipped by the search. */
function checkLevels(axes: readonly AxisInMaking[], axis: number, scenarioAt: TuningSpace["scenarioAt"]): void {
  const { path, levels } = assertDefined(axes[axis]);
  const random = new Random("companions");
  const others = [
    axes.map(({ present }) => present),
    ...Array.from({ length: axes.length > 1 ? companions : 0 }, () =>
      axes.map(({ levels, present }) => (random.uniform() < 0.25 ? present : random.below(levels.length))),
    ),
  ];
  for (const [level, { text, written }] of levels.entries()) {
    if (others.some((point) => mistakeAt(point.with(axis, level), scenarioAt) === null)) continue;
    const problem = mistakeAt(assertDefined(others[0]).with(axis, level), scenarioAt);
    throw new ScenarioError(written.place, `tune.${path}: ${text} cannot be used: ${problem}`);
  }
}

/** What is wrong with a point; null for nothing. */
export function mistakeAt(point: readonly number[], scenarioAt: TuningSpace["scenarioAt"]): string | null {
  try {
    scenarioAt(point);
    return null;
  } catch (error) {
    if (error instanceof ScenarioError) return error.problem;
    throw error;
  }
}
