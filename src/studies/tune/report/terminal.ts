import { assertDefined } from "../../../kernel/assert.ts";
import { formatCount } from "../../../kernel/units.ts";
import { formatAssumedFor } from "../../../report/cross-site.ts";
import { absentMetric, countOf } from "../../../report/format.ts";
import { hanging, wrap } from "../../../report/text-layout.ts";
import { alignedTable } from "../../../report/text-table.ts";
import type { Requirement, TriedCandidate, TunedSettings, TuningResult } from "./result.ts";
import { formatAim, formatChanges, formatComparedMean, formatInterval, shortPath } from "./words.ts";

/** Plain text of `width` columns, but for tables and the lines to copy. Ends with a newline. */
export function tuningTerminal(result: TuningResult, width: number, assumed?: readonly string[]): string {
  const { name, objectives, axes, candidates, runs, seeds } = result;
  const all = axes.reduce((product, { values }) => product * values.length, 1);
  const onGrid = axes.every((axis) => axis.present !== null && axis.values.includes(axis.present));
  const tried = `${formatCount(Math.min(all, candidates.length - (onGrid ? 0 : 1)))} of ${countOf(all, "combination")}`;
  const complete = candidates.filter((one) => one.seeds === seeds.search.length).length;
  const text = new Text(width, assumed);
  for (const [index, { warnings }] of result.recommended.entries())
    for (const warning of warnings) text.say(`WARNING${objectives.length > 1 ? ` on ${index + 1}` : ""}: ${warning}`);
  text.say(
    `tried ${tried} in ${countOf(runs.done, "run")}, ${formatCount(complete)} on all ${countOf(seeds.search.length, "seed")}`,
  );
  skipped(result, text);
  guarded(result, text);
  if (objectives.length === 1) for (const one of result.rejected) text.say(formatRejected(one));
  else if (result.rejected.length > 0) text.say(formatDropped(result));
  if (result.outcome !== "infeasible" && !result.present.meets)
    text.say(`the present settings fail: ${violationsOf(result.present)}`);
  conclusions[result.outcome](result, text);
  return `${[`${name}: ${formatAim(objectives)}; ${result.subject}`, ...text.lines].join("\n")}\n`;
}

class Text {
  readonly lines: string[] = [];
  readonly #width: number;
  readonly #assumed: readonly string[] | undefined;

  constructor(width: number, assumed: readonly string[] | undefined) {
    this.#width = width;
    this.#assumed = assumed;
  }

  /** The scenario's guesses, if one of the metrics is billed. */
  guesses(...metrics: readonly string[]): string {
    return formatAssumedFor({ assumed: this.#assumed }, ...metrics);
  }

  say(sentence: string): void {
    this.lines.push(...wrap(sentence, this.#width - 4).map((line, index) => `${index === 0 ? "  " : "    "}${line}`));
  }

  /** Never wrapped. */
  show(lines: readonly string[]): void {
    this.lines.push(...lines.map((line) => `    ${line}`));
  }

  verdicts(requirements: readonly Requirement[]): void {
    for (const { subject, met, finding, isImplied } of requirements)
      if (!met || !isImplied)
        this.lines.push(...hanging(met ? "    ✓ " : "    ✗ ", `${subject}: ${finding}`, this.#width));
  }
}

const conclusions: Record<TuningResult["outcome"], (result: TuningResult, text: Text) => void> = {
  tuned(result, text) {
    (result.objectives.length > 1 ? front : winner)(result, text);
  },
  unchanged({ present: usual, objectives }, text) {
    const values = objectives.map(
      ({ metric }, index) => `${metric} ${formatComparedMean(usual.metrics[index])}${text.guesses(metric)}`,
    );
    text.say(`keep the present settings (${values.join(", ")}): nothing better was confirmed on ${newSeeds(usual)}`);
    standing(usual, text);
  },
  unconfirmed(_, text) {
    text.say(
      "NOT CONFIRMED: nothing that met expect in the search did so on new seeds. More --seeds make the search stricter, and more --runs leave more finalists.",
    );
  },
  infeasible(result, text) {
    const nearest = assertDefined(result.nearest ?? undefined);
    const verdict = `NO SETTINGS tried ${whatNoneDoes(nearest)}`;
    text.say(
      `${verdict}. The nearest, on ${countOf(nearest.seeds.length, "seed")}: ${formatChanges(nearest.settings)}`,
    );
    text.verdicts(nearest.requirements);
    if (nearest.loss !== null) text.say(nearest.loss);
    if (nearest.settings.length > 0) text.show([nearest.set]);
  },
};

function whatNoneDoes({ requirements }: TunedSettings): string {
  const unmet = requirements.filter(({ met }) => !met);
  if (unmet.some(isExpected)) return "meet expect";
  const meeting = requirements.some(isExpected) ? " that meets expect" : "";
  return unmet.some(({ isImplied }) => isImplied)
    ? `give a working cluster${meeting}`
    : `give a result${meeting} with an exact value; try a longer duration`;
}

function isExpected({ isImplied, isUnranked }: Requirement): boolean {
  return !isImplied && !isUnranked;
}

/** A safeguard that decides the result must not be silent: the user may be willing to lose what it guards. */
function guarded({ objectives, recommended, present: usual, candidates, nearest }: TuningResult, text: Text): void {
  if (nearest !== null) return;
  const chosen = (recommended.length > 0 ? recommended : [usual]).map(({ settings }) => settings.join());
  const results = candidates.filter(({ settings }) => chosen.includes(settings.join()));
  const beats = ({ means }: TriedCandidate, other: TriedCandidate) =>
    objectives.some(({ direction }, index) => {
      const more = Number(means?.[index]) - Number(other.means?.[index]);
      return direction === "minimize" ? more < 0 : more > 0;
    });
  const better = candidates.filter((one) => one.safeguards.length > 0 && results.every((other) => beats(one, other)));
  if (better.length === 0) return;
  const names = [...new Set(better.flatMap(({ safeguards }) => safeguards))].join(", ");
  text.say(`safeguards ruled out ${countOf(better.length, "candidate")} that looked better: ${names}`);
}

function winner({ recommended, present: usual, axes }: TuningResult, text: Text): void {
  const best = assertDefined(recommended[0]);
  const before = (name: string) => {
    const metric = usual.metrics.find((one) => one.name === name);
    return metric === undefined ? absentMetric(name) : formatComparedMean(metric);
  };
  text.say(`confirmed on ${newSeeds(best)}; means, and their change with its 95 % interval:`);
  text.show(
    alignedTable("lrrl", [
      ["", "present", "tuned", ""],
      ...axes.map(({ path, present }, axis) => [path, present ?? "–", best.values[axis] ?? "–", ""]),
      ...best.metrics.map((metric) => [
        metric.name,
        before(metric.name),
        formatComparedMean(metric),
        formatInterval(metric) + text.guesses(metric.name),
      ]),
    ]),
  );
  standing(best, text);
  text.say("to use it:");
  text.show([best.set]);
  if (best.configuration === null) return;
  text.say(`in ${best.configuration.program}:`);
  text.show(best.configuration.lines);
}

function front({ recommended, present: usual, objectives }: TuningResult, text: Text): void {
  const cells = (one: TunedSettings) =>
    one.metrics
      .slice(0, 2)
      .flatMap((metric) => [formatComparedMean(metric), one === usual ? "" : formatInterval(metric)]);
  const row = (label: string, one: TunedSettings) => [label, ...cells(one), one.loss === null ? "" : "*"];
  text.say(
    `the Pareto front, confirmed on ${newSeeds(assertDefined(recommended[0]))}; means, and their change with its 95 % interval:`,
  );
  text.show(
    alignedTable("lrlrll", [
      ["", ...objectives.flatMap(({ metric }) => [metric, text.guesses(metric).trim()])],
      ...recommended.map((one, index) => row(`${index + 1}`, one)),
      row("now", usual),
    ]),
  );
  if ([usual, ...recommended].some(({ loss }) => loss !== null))
    text.say("* not everything reached every node; tuning.json says how much");
  impliedOnly(assertDefined(recommended[0]), text);
  text.say("to use one:");
  text.show(
    alignedTable(
      "ll",
      recommended.map((one, index) => [`${index + 1}`, one === usual ? "the present settings" : one.set]),
    ),
  );
  const program = recommended[0]?.configuration?.program;
  if (program !== undefined) text.say(`tuning.json has the lines for ${program}`);
}

function standing(one: TunedSettings, text: Text): void {
  if (one.requirements.some(isExpected)) text.say("expectations, on the worst seed unless `over` says otherwise:");
  text.verdicts(one.requirements);
  impliedOnly(one, text);
  if (one.loss !== null) text.say(`beware: ${one.loss}`);
}

function impliedOnly({ requirements }: TunedSettings, text: Text): void {
  if (requirements.some(({ isImplied }) => !isImplied)) return;
  const names = requirements.map(({ subject }) => subject).join(", ");
  text.say(`the scenario has no expect, so no time is limited${names === "" ? "" : `; safeguards: ${names}`}`);
}

function newSeeds({ seeds }: TunedSettings): string {
  return `${countOf(seeds.length, "seed")} that the search never saw`;
}

function violationsOf({ requirements }: TunedSettings): string {
  return requirements.flatMap(({ subject, met, finding }) => (met ? [] : `${subject}: ${finding}`)).join("; ");
}

function formatRejected(one: TunedSettings): string {
  const [first] = one.metrics;
  const why =
    one.meets && first !== undefined
      ? `${first.name} is not clearly better: ${formatInterval(first)}`
      : violationsOf(one);
  return `rejected on new seeds: ${formatChanges(one.settings)} (${formatComparedMean(first)}): ${why}`;
}

function formatDropped({ rejected }: TuningResult): string {
  const dominated = rejected.filter(({ meets }) => meets).length;
  return `rejected on new seeds: ${rejected.length - dominated} that failed a requirement, ${dominated} dominated`;
}

const skippedWords = { invalid: "invalid", failed: "failed", abandoned: "too costly to simulate" } as const;

function skipped({ skipped }: TuningResult, text: Text): void {
  for (const [kind, words] of Object.entries(skippedWords)) {
    const [first, ...more] = skipped.filter((one) => one.kind === kind);
    if (first === undefined) continue;
    const which = `${more.length === 0 ? ":" : ", such as"} ${first.settings.map(shortPath).join(", ")}`;
    text.say(`${formatCount(more.length + 1)} ${words}${which}: ${first.reason}`);
  }
}
