import { assertDefined } from "../../../kernel/assert.ts";
import { formatCount } from "../../../kernel/units.ts";
import { countOf } from "../../../kernel/words.ts";
import { metricTitle } from "../../../report/scorecard/rows.ts";
import type { Scorecard } from "../../../report/scorecard/scorecard.ts";
import { formatExpected, formatViolations, maxSentences } from "../../../report/scorecard/sentences.ts";
import type { Requirement, TriedCandidate, TunedSettings, TuningResult } from "./result.ts";
import { formatChanges, formatComparedMean, formatInterval, notSteady, shortPath } from "./words.ts";

/** Adds the search's outcome and warnings to the sentences on its sides. */
export function withOutcome(card: Scorecard, result: TuningResult): Scorecard {
  const { outcome, recommended, present: usual, nearest, rejected } = result;
  const warnings = [...new Set(recommended.flatMap(({ warnings }) => warnings))].map((warning) => {
    const options = recommended.flatMap((one, index) => (one.warnings.includes(warning) ? index + 1 : []));
    return options.length === recommended.length ? warning : `option ${options.join(", ")}: ${warning}`;
  });
  const finalist = rejected.find(({ warnings }) => outcome === "unconfirmed" || warnings.includes(notSteady));
  const sentences = [
    `${formatOutcome(result)}.`,
    ...(warnings.length > 0 ? [`WARNING: ${warnings.join("; ")}.`] : []),
    ...card.sentences,
    ...(outcome !== "tuned" && finalist ? [`A finalist was ${formatRejected(finalist)}.`] : []),
  ];
  const unmet = formatViolations((nearest ?? usual).requirements);
  const chosen = recommended.length === 1 ? assertDefined(recommended[0]).requirements.filter(isExpected) : [];
  const marks = [
    ...chosen.map((one) => `✓ tuned has ${formatExpected(one)}`),
    ...(unmet ? [`✗ ${nearest?.settings.length ? "nearest" : "present"} fails ${unmet}`] : []),
  ];
  return {
    ...card,
    footnotes: [...card.footnotes, ...marks, ...skipped(result), ...guarded(result)],
    sentences: sentences.slice(0, maxSentences),
  };
}

function formatOutcome({ outcome, objectives, recommended: [best], present: usual, nearest }: TuningResult): string {
  if (nearest !== null) return `NO SETTINGS tried ${whatNoneDoes(nearest)}`;
  if (outcome === "unconfirmed")
    return "NOT CONFIRMED: nothing that met expect in the search did so on new seeds (try more --seeds and --runs)";
  if (best === undefined) return `Keep the present settings: nothing better was confirmed on ${newSeeds(usual)}`;
  const objective = assertDefined(best.metrics[0]);
  const change = `${metricTitle(objective.name)} ${formatInterval(objective)}`.trimEnd();
  // Where the present settings fail, the winner need not be better than they are.
  const gain = usual.meets ? `Tuned: ${change}` : `With ${change}, tuned meets the requirements`;
  return `${objectives.length > 1 ? "The options lie on the Pareto front" : gain}, confirmed on ${newSeeds(best)}`;
}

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

export function formatRejected(one: TunedSettings): string {
  const [first] = one.metrics;
  const unclear = first && `${first.name} is not clearly better: ${formatInterval(first)}`;
  const why = one.meets
    ? (one.warnings.find((warning) => warning === notSteady) ?? unclear)
    : formatViolations(one.requirements);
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
