import { assertDefined } from "../../../kernel/assert.ts";
import { sumBy } from "../../../kernel/sum.ts";
import { type Levels, offGrid, type Problem } from "./problem.ts";
import type { Proposer } from "./proposer.ts";
import type { Candidate, Race } from "./race.ts";
import { leaders, meanCosts, Standings } from "./standings.ts";

// The best of many candidates is partly the luckiest, and lies at a limit. So it must meet the requirements again, on
// seeds that did not choose it.

/** The fewest runs in which one candidate can be tried and confirmed. */
export function leastBudget({ search, confirmation }: Problem["seeds"]): number {
  return 2 * (search + confirmation);
}

/** The runs that a search leaves to the confirmation. */
export function reserveOf(problem: Problem): number {
  const { objectives, budget, seeds } = problem;
  const wanted = (objectives > 1 ? finalistCount(problem) + 2 : 5) * seeds.confirmation + 4 * seeds.search;
  return Math.max(2 * seeds.confirmation, Math.min(wanted, Math.floor((objectives > 1 ? 0.5 : 0.4) * budget)));
}

/** How many points of a Pareto front go on to confirmation. */
export function finalistCount({ budget, seeds }: Problem): number {
  return Math.min(24, Math.max(2, Math.floor(budget / 4 / seeds.confirmation)));
}

/** Confirms `best`, or else a safer one. Returns those that were tried; only the last can have passed. */
export async function confirmBest(race: Race, best: Candidate, proposer: Proposer): Promise<Candidate[]> {
  await race.advance("confirmation", [race.present.levels], { isAll: true });
  const failed: Candidate[] = [];
  for (let next: Candidate | null = best; next !== null; next = await runnerUp(race, failed, proposer)) {
    if (race.left < race.problem.seeds.confirmation && next !== race.present) break;
    await race.finish("confirmation", [next.levels]);
    if (race.isConfirmed(next)) return [...failed, next].filter((one) => one !== race.present);
    failed.push(next);
  }
  return failed.filter((one) => one !== race.present);
}

/**
 * How far the next finalist retreats after each failure. It is among this `share` of the safer candidates, the safest
 * first. Since rare misses hide from the model, it also gives up this `cost`, as a share of the first finalist's. There
 * are few tries, since each raises the risk of a false pass.
 */
const retreats = [
  { share: 1, cost: 0.01 },
  { share: 0.8, cost: 0.06 },
  { share: 0.6, cost: 0.2 },
  { share: 0.4, cost: 0.25 },
];

/** A candidate that holds, and is further within the limits than the last that failed. */
async function runnerUp(race: Race, failed: readonly Candidate[], proposer: Proposer): Promise<Candidate | null> {
  const { search, confirmation } = race.problem.seeds;
  if (failed.length > retreats.length) return null;
  const last = assertDefined(failed.at(-1));
  // The search had little reason to try what is a little safer, and so a little worse.
  await race.advance("search", neighboursOf(last, race), { room: race.left - confirmation - search });
  const isLastTry = race.left < 2 * (confirmation + search);
  const retreat = assertDefined(retreats[Math.max(failed.length - 1, isLastTry ? 2 : 0)]);
  const risks = proposer.risks();
  const riskOf = ({ levels }: Candidate) => (levels.includes(offGrid) ? 1 : risks(levels).mean);
  while (race.left >= confirmation) {
    const open = unlikeFailures(failed, openByScore(race));
    const roomy = withRoomFor(last, open);
    // Near the end a result matters more than the last few percent.
    const isBold = !isLastTry && failed.length < 3;
    const next = (isBold ? roomy[0] : undefined) ?? retreated(roomy.length > 0 ? roomy : open, failed, riskOf, retreat);
    if (next === undefined || race.isComplete(next)) return next ?? null;
    await race.finish("search", [next.levels]);
  }
  return null;
}

/**
 * The levels that two failures have in common are their likely cause. Leaves out the candidates that have them too,
 * unless no others are left.
 */
function unlikeFailures(failed: readonly Candidate[], open: Candidate[]): Candidate[] {
  const causes = failed
    .flatMap((a, index) => failed.slice(0, index).map((b) => commonLevels(a, b)))
    .filter((cause) => cause.length > 0);
  const unlike = open.filter(({ levels }) =>
    causes.every((cause) => cause.some(([axis, level]) => levels[axis] !== level)),
  );
  return unlike.length > 0 ? unlike : open;
}

function commonLevels(a: Candidate, b: Candidate): [axis: number, level: number][] {
  return [...a.levels.entries()].filter(([axis, level]) => b.levels[axis] === level);
}

/**
 * One that was near a limit and then a little beyond it has shown how much room other seeds need. None if it has not.
 */
function withRoomFor({ search, confirmation }: Candidate, open: readonly Candidate[]): Candidate[] {
  const excess = confirmation?.excess ?? 0;
  if (excess <= 0 || excess > 0.3 || search.excess < -0.5) return [];
  return open.filter((one) => one.search.excess < search.excess - excess);
}

function retreated(
  open: readonly Candidate[],
  failed: readonly Candidate[],
  riskOf: (one: Candidate) => number,
  { share, cost }: (typeof retreats)[number],
): Candidate | undefined {
  const costOf = (one: Candidate) => assertDefined(meanCosts(one)[0]);
  const [first, risk] = [costOf(assertDefined(failed[0])), riskOf(assertDefined(failed.at(-1)))];
  const safer = open.filter((one) => riskOf(one) < risk).sort((a, b) => riskOf(a) - riskOf(b));
  const safest = open.filter((one) => safer.slice(0, Math.ceil(share * safer.length)).includes(one));
  const isFarEnough = (one: Candidate) => costOf(one) >= first + cost * Math.abs(first);
  return safest.find(isFarEnough) ?? open.find(isFarEnough) ?? safest.at(-1) ?? open[0];
}

/** The untried points one level away. */
function neighboursOf({ levels }: Candidate, race: Race): Levels[] {
  if (levels.includes(offGrid)) return [];
  return race.problem.axes.flatMap(({ size }, axis) =>
    [1, -1]
      .map((step) => assertDefined(levels[axis]) + step)
      .filter((level) => level >= 0 && level < size)
      .map((level) => levels.with(axis, level))
      .filter((point) => race.admits(point)),
  );
}

/** The candidates that could still be confirmed and beat the present settings, the best first. */
function openByScore(race: Race): Candidate[] {
  const { search, confirmation } = race.problem.seeds;
  const standings = new Standings(race);
  const open = race.candidates
    .filter((one) => one.search.meets && one.confirmation?.isRefuted !== true)
    .filter((one) => race.left >= confirmation + search - one.search.seeds)
    .map((one) => ({ one, score: assertDefined(standings.scores(one)[0]) }))
    .sort((a, b) => a.score - b.score)
    .map(({ one }) => one);
  return open.includes(race.present) ? open.slice(0, open.indexOf(race.present)) : open;
}

/**
 * Confirms up to `count` leaders, spread along the front, and replaces those that fail while runs are left. Returns all
 * that were tried.
 */
export async function confirmFront(race: Race, count: number): Promise<Candidate[]> {
  await race.advance("confirmation", [race.present.levels], { isAll: true });
  const tried: Candidate[] = [];
  for (;;) {
    const passed = tried.filter((one) => race.isConfirmed(one));
    const room = Math.min(count - passed.length, Math.floor(race.left / race.problem.seeds.confirmation));
    const open = leaders(race).filter(({ confirmation }) => confirmation === null);
    const next = farthestApart(open, passed, room, new Standings(race));
    if (next.length === 0) return tried;
    await race.finish(
      "confirmation",
      next.map(({ levels }) => levels),
    );
    tried.push(...next);
  }
}

/**
 * Up to `count` of `open`, each as far as possible from those before it and from `taken`; from one end of the front,
 * that gives the other.
 */
function farthestApart(
  open: readonly Candidate[],
  taken: readonly Candidate[],
  count: number,
  standings: Standings,
): Candidate[] {
  const distance = (a: Candidate, b: Candidate) => {
    const other = standings.scores(b);
    return sumBy(standings.scores(a), (score, objective) => Math.abs(score - assertDefined(other[objective])));
  };
  const chosen: Candidate[] = [];
  const gapOf = (one: Candidate) => Math.min(...[...taken, ...chosen].map((other) => distance(one, other)));
  while (chosen.length < Math.min(count, open.length)) {
    chosen.push(open.filter((one) => !chosen.includes(one)).reduce((a, b) => (gapOf(b) > gapOf(a) ? b : a)));
  }
  return chosen;
}
