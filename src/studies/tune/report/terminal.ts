import { assertDefined } from "../../../kernel/assert.ts";
import { formatCount } from "../../../kernel/units.ts";
import { countOf } from "../../../report/format.ts";
import { codeBlock, plain } from "../../../report/safe-text.ts";
import { scorecardLines, scorecardMarkdown } from "../../../report/scorecard/layout.ts";
import { aligned, hanging, wrap } from "../../../report/text-layout.ts";
import type { Requirement, TriedCandidate, TunedSettings, TuningResult } from "./result.ts";
import { formatAim, formatChanges, formatComparedMean, formatInterval, notSteady, shortPath } from "./words.ts";

/** Plain text of `width` columns, but for tables and the lines to copy. Ends with a newline. */
export function tuningTerminal(result: TuningResult, width: number): string {
  const table = result.scorecard ? scorecardLines(result.scorecard, width) : [];
  return `${[...wrap(`${result.name}: ${tuningSubject(result)}`, width), "", ...table, "", ...outcomeLines(result, width)].join("\n")}\n`;
}

/** `summary.md`, which also has the course of the search. Ends with a newline. */
export function tuningMarkdown(result: TuningResult): string {
  const table = result.scorecard ? scorecardMarkdown(result.scorecard) : [];
  const rejected = result.rejected.map((one) => `- ${plain(formatRejected(one))}`).join("\n");
  return `${[`# ${plain(`${result.name}: ${tuningSubject(result)}`)}`, ...table, codeBlock(outcomeLines(result, 100)), rejected].join("\n\n").trimEnd()}\n`;
}

export function tuningSubject(result: TuningResult): string {
  return `${formatAim(result.objectives)}; ${result.subject}; ${formatSearch(result)}`;
}

export function outcomeLines(result: TuningResult, width: number): string[] {
  const { outcome, objectives, recommended, nearest, present: usual, rejected } = result;
  const isFront = objectives.length > 1;
  const [first = nearest ?? usual] = recommended;
  const finalist = rejected.find(({ warnings }) => outcome === "unconfirmed" || warnings.includes(notSteady));
  const rows: [string, string | false | undefined][] = [
    ["search", [...skipped(result), ...guarded(result)].join("; ")],
    ["present fails", outcome !== "infeasible" && !usual.meets && violationsOf(usual)],
    ["finalist", outcome !== "tuned" && finalist && formatRejected(finalist)],
    ["result", conclusions[outcome](first, isFront)],
    ...recommended.flatMap(({ warnings }, index) =>
      warnings.map((warning): [string, string] => [`WARNING${isFront ? ` on ${index + 1}` : ""}`, warning]),
    ),
  ];
  const requirements = outcome === "unconfirmed" || (isFront && outcome === "tuned") ? [] : first.requirements;
  // Lines to copy are never wrapped.
  const copy = (label: string, text: string) => `  ${label.padEnd(16)}${text}`;
  const configuration = outcome === "tuned" && !isFront ? first.configuration : null;
  return [
    ...rows.flatMap(([label, text]) => (text ? aligned([[label, text]], width) : [])),
    ...requirements.flatMap(({ subject, met, finding, isImplied }) =>
      met && isImplied ? [] : hanging(met ? "  ✓ " : "  ✗ ", `${subject}: ${finding}`, width),
    ),
    ...recommended.map((one, index) =>
      copy(isFront ? `option ${index + 1}` : "to use it", one.settings.length === 0 ? "the present settings" : one.set),
    ),
    ...(nearest?.settings.length ? [copy("nearest", nearest.set)] : []),
    ...(configuration === null
      ? []
      : [`  in ${configuration.program}:`, ...configuration.lines.map((line) => `    ${line}`)]),
  ];
}

function formatSearch({ axes, candidates, runs }: TuningResult): string {
  const all = axes.reduce((product, { values }) => product * values.length, 1);
  const onGrid = axes.every((axis) => axis.present !== null && axis.values.includes(axis.present));
  const tried = formatCount(Math.min(all, candidates.length - (onGrid ? 0 : 1)));
  return `tried ${tried} of ${countOf(all, "combination")} in ${countOf(runs.done, "run")}`;
}

const conclusions: Record<TuningResult["outcome"], (first: TunedSettings, isFront: boolean) => string> = {
  tuned(best, isFront) {
    const objective = assertDefined(best.metrics[0]);
    return `${isFront ? "the Pareto front" : `${objective.name} ${formatInterval(objective)}`.trimEnd()}, confirmed on ${newSeeds(best)}`;
  },
  unchanged: (usual) => `keep the present settings: nothing better was confirmed on ${newSeeds(usual)}`,
  unconfirmed: () =>
    "NOT CONFIRMED: nothing that met expect in the search did so on new seeds. More --seeds make the search stricter, and more --runs leave more finalists.",
  infeasible: (nearest) =>
    `NO SETTINGS tried ${whatNoneDoes(nearest)}. The nearest, on ${countOf(nearest.seeds.length, "seed")}: ${formatChanges(nearest.settings)}`,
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
function guarded({ objectives, recommended, present: usual, candidates, nearest }: TuningResult): string[] {
  if (nearest !== null) return [];
  const chosen = (recommended.length > 0 ? recommended : [usual]).map(({ settings }) => settings.join());
  const results = candidates.filter(({ settings }) => chosen.includes(settings.join()));
  const beats = ({ means }: TriedCandidate, other: TriedCandidate) =>
    objectives.some(({ direction }, index) => {
      const more = Number(means?.[index]) - Number(other.means?.[index]);
      return direction === "minimize" ? more < 0 : more > 0;
    });
  const better = candidates.filter((one) => one.safeguards.length > 0 && results.every((other) => beats(one, other)));
  if (better.length === 0) return [];
  const names = [...new Set(better.flatMap(({ safeguards }) => safeguards))].join(", ");
  return [`safeguards ruled out ${countOf(better.length, "candidate")} that looked better: ${names}`];
}

function newSeeds({ seeds }: TunedSettings): string {
  return `${countOf(seeds.length, "seed")} that the search never saw`;
}

function violationsOf({ requirements }: TunedSettings): string {
  return requirements.flatMap(({ subject, met, finding }) => (met ? [] : `${subject}: ${finding}`)).join("; ");
}

function formatRejected(one: TunedSettings): string {
  const [first] = one.metrics;
  const unclear = first && `${first.name} is not clearly better: ${formatInterval(first)}`;
  const why = one.meets ? (one.warnings.find((warning) => warning === notSteady) ?? unclear) : violationsOf(one);
  return `rejected on new seeds: ${formatChanges(one.settings)} (${formatComparedMean(first)}): ${why}`;
}

const skippedWords = { invalid: "invalid", failed: "failed", abandoned: "too costly to simulate" } as const;

function skipped({ skipped }: TuningResult): string[] {
  return Object.entries(skippedWords).flatMap(([kind, words]) => {
    const [first, ...more] = skipped.filter((one) => one.kind === kind);
    if (first === undefined) return [];
    const which = `${more.length === 0 ? ":" : ", such as"} ${first.settings.map(shortPath).join(", ")}`;
    return `${formatCount(more.length + 1)} ${words}${which}: ${first.reason}`;
  });
}
