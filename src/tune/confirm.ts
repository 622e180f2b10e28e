import { present } from "../kernel/assert.ts";
import { offGrid, type Problem } from "./problem.ts";
import type { Proposer } from "./proposer.ts";
import type { Entrant, Race } from "./race.ts";
import { leaders, Standings } from "./standings.ts";

// The best of many candidates is partly the luckiest, and lies at a limit. So it must meet the requirements again, on seeds that did not choose it.

/** The fewest runs in which one candidate can be tried and confirmed. */
export function leastBudget({ search, confirmation }: Problem["seeds"]): number {
  return 2 * (search + confirmation);
}

/** The runs that a search leaves to the confirmation. */
export function reserveOf(problem: Problem): number {
  const { objectives, budget, seeds } = problem;
  const wanted = (objectives > 1 ? finalistCount(problem) + 2 : 5) * seeds.confirmation + 4 * seeds.search;
  return Math.max(2 * seeds.confirmation, Math.min(wanted, Math.floor(0.4 * budget)));
}

/** Of a Pareto front. */
export function finalistCount({ budget, seeds }: Problem): number {
  return Math.min(24, Math.max(2, Math.floor(budget / 6 / seeds.confirmation)));
}

/** Confirms `best`, or else a safer one. Returns those that were tried; only the last can have passed. */
export async function confirmBest(race: Race, best: Entrant, proposer: Proposer): Promise<Entrant[]> {
  await race.advance("confirmation", [race.present.levels], { isAll: true });
  const failed: Entrant[] = [];
  for (let next: Entrant | null = best; next !== null; next = await runnerUp(race, failed, proposer)) {
    if (race.left < race.problem.seeds.confirmation && next !== race.present) break;
    await race.finish("confirmation", [next.levels]);
    if (race.isConfirmed(next)) return [...failed, next].filter((one) => one !== race.present);
    failed.push(next);
  }
  return failed.filter((one) => one !== race.present);
}

/**
 * After each failure, the share of the safer candidates, the safest first, among which the next finalist is the best. There are few tries, since each
 * gives luck another chance.
 */
const retreats = [0.8, 0.6, 0.4, 0.2];

/** A candidate that holds, and is further within the limits than the last that failed. */
async function runnerUp(race: Race, failed: readonly Entrant[], proposer: Proposer): Promise<Entrant | null> {
  const { search, confirmation } = race.problem.seeds;
  if (failed.length > retreats.length) return null;
  const risks = proposer.risks();
  const riskOf = ({ levels }: Entrant) => (levels.includes(offGrid) ? 1 : risks(levels).mean);
  const last = riskOf(present(failed.at(-1)));
  while (race.left >= confirmation) {
    const isLastTry = race.left < 1.5 * confirmation + 2 * search;
    const share = present(isLastTry ? retreats.at(-1) : retreats[failed.length - 1]);
    const open = openByScore(race);
    const safer = open.filter((one) => riskOf(one) < last).sort((a, b) => riskOf(a) - riskOf(b));
    const safest = safer.slice(0, Math.ceil(share * safer.length));
    const next = open.find((one) => safest.includes(one)) ?? open[0];
    if (next === undefined || race.isComplete(next)) return next ?? null;
    await race.finish("search", [next.levels]);
  }
  return null;
}

/** Those that could still be confirmed and beat the present settings, the best first. */
function openByScore(race: Race): Entrant[] {
  const { search, confirmation } = race.problem.seeds;
  const standings = new Standings(race);
  const open = race.candidates
    .filter((one) => one.search.meets && one.confirmation?.isRefuted !== true)
    .filter((one) => race.left >= confirmation + search - one.search.seeds)
    .map((one) => ({ one, score: present(standings.scores(one)[0]) }))
    .sort((a, b) => a.score - b.score)
    .map(({ one }) => one);
  return open.includes(race.present) ? open.slice(0, open.indexOf(race.present)) : open;
}

/** Confirms up to `count` leaders, spread along the front, and replaces those that fail while runs are left. Returns all that were tried. */
export async function confirmFront(race: Race, count: number): Promise<Entrant[]> {
  await race.advance("confirmation", [race.present.levels], { isAll: true });
  const tried: Entrant[] = [];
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

/** Up to `count` of `open`, each as far as possible from those before it and from `taken`; from one end of the front, that gives the other. */
function farthestApart(
  open: readonly Entrant[],
  taken: readonly Entrant[],
  count: number,
  standings: Standings,
): Entrant[] {
  const distance = (a: Entrant, b: Entrant) => {
    const other = standings.scores(b);
    return standings.scores(a).reduce((sum, score, objective) => sum + Math.abs(score - present(other[objective])), 0);
  };
  const chosen: Entrant[] = [];
  const gapOf = (one: Entrant) => Math.min(...[...taken, ...chosen].map((other) => distance(one, other)));
  while (chosen.length < Math.min(count, open.length)) {
    chosen.push(open.filter((one) => !chosen.includes(one)).reduce((a, b) => (gapOf(b) > gapOf(a) ? b : a)));
  }
  return chosen;
}
