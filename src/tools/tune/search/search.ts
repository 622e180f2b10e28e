import { assertDefined } from "../../../kernel/assert.ts";
import { Random } from "../../../kernel/random.ts";
import { confirmBest, confirmFront, finalistCount, reserveOf } from "./confirm.ts";
import { type Levels, offGrid, type Problem } from "./problem.ts";
import { Proposer } from "./proposer.ts";
import { type Candidate, Race } from "./race.ts";
import { leaders, leadOver, meanCosts, Standings } from "./standings.ts";

export interface Searched {
  readonly race: Race;
  /** The leaders when the search ended; none if nothing meets the requirements. */
  readonly leaders: readonly Candidate[];
  /** The candidates that were run on the seeds of the confirmation, in that order, without the present settings. */
  readonly finalists: readonly Candidate[];
  /** Without leaders, the one that misses the requirements least. */
  readonly nearest: Candidate | null;
}

/** Where new candidates come from. */
export type Proposals = Pick<Proposer, "spread" | "next">;

/**
 * Searches in rounds. Each runs some new candidates on one seed, and doubles the seeds of those that may yet beat the
 * leaders. Its course depends on the problem and `seed` alone, not on how many runs are done at a time.
 */
export async function searchSettings(
  problem: Problem,
  seed: number,
  proposalsFor?: (race: Race, random: Random) => Proposals,
): Promise<Searched> {
  const race = new Race(problem);
  await race.advance("search", [problem.axes.map((axis) => axis.present)], { isAll: true });
  const random = new Random(`tune/${seed}`);
  const proposer = new Proposer(race, random);
  await runRounds(race, proposalsFor?.(race, random) ?? proposer);
  await (problem.objectives > 1 ? fillFront(race) : settleContenders(race, proposer));
  if (leaders(race).length === 0) await settleNearest(race);
  const found = leaders(race);
  const [best] = found;
  if (best === undefined) return { race, leaders: [], finalists: [], nearest: nearestIn(race) };
  if (problem.objectives > 1) {
    const finalists = await confirmFront(race, finalistCount(problem));
    return { race, leaders: found, finalists, nearest: null };
  }
  const simplest = await simplified(race, best);
  return { race, leaders: [simplest], finalists: await confirmBest(race, simplest, proposer), nearest: null };
}

async function runRounds(race: Race, proposals: Proposals): Promise<void> {
  const { budget, axes, seeds } = race.problem;
  const reserve = reserveOf(race.problem) + simplifyingRuns(race.problem);
  const width = Math.min(64, Math.max(4, Math.round(budget / 50)));
  const room = () => race.left - reserve;
  const first = Math.min(Math.max(3 * axes.length + 4, width), Math.ceil(room() / 3));
  await race.advance("search", proposals.spread(Math.max(1, first)), { room: Math.max(1, room()) });
  for (;;) {
    const promoted = contenders(race).slice(0, width / 2);
    // New candidates need runs to prove themselves.
    const isLate = promoted.length > 0 && room() < width + 2 * seeds.search;
    const fresh = isLate || room() < seeds.search ? [] : proposals.next(width);
    if ((await race.advance("search", [...promoted, ...fresh], { room: room() })) === 0) return;
  }
}

/**
 * The rounds leave many points of a front with too few seeds. They are completed one at a time, so that each fills the
 * widest remaining gap.
 */
async function fillFront(race: Race): Promise<void> {
  const { search, confirmation } = race.problem.seeds;
  for (;;) {
    const [next] = contenders(race);
    const found = leaders(race).filter((one) => one !== race.present).length;
    // Runs are reserved to confirm the present settings, the leaders, and this one.
    const reserved = confirmation * (1 + Math.min(finalistCount(race.problem), found + 1));
    if (next === undefined || race.left - reserved < search - 1) return;
    if ((await race.advance("search", [next], { isAll: true })) === 0) return;
  }
}

/** The share of the objective for which a contender gets runs that were reserved for further finalists. */
const worthReserve = 0.05;

/**
 * Where the cheapest settings fail in few seeds only, they use up the rounds, and sound ones are left with one seed.
 * Those that promise a clear gain are completed, by gain times the probability of meeting the requirements.
 */
async function settleContenders(race: Race, proposer: Proposer): Promise<void> {
  for (;;) {
    const [leader] = leaders(race);
    const gainOf = (one: Candidate) => {
      if (leader === undefined) return 1;
      const cost = assertDefined(meanCosts(leader, one.search.seeds)[0]);
      return (cost - assertDefined(meanCosts(one)[0])) / Math.abs(cost);
    };
    const open = race.candidates.filter(
      (one) => !race.isComplete(one) && one.search.meets && gainOf(one) > worthReserve,
    );
    if (open.length === 0) return;
    const chanceOf = proposer.chances();
    const rate = (one: Candidate) => gainOf(one) * chanceOf(one.levels);
    const next = open.reduce((a, b) => (rate(b) > rate(a) ? b : a));
    // The present settings and one finalist are confirmed in any case; with a gain in hand, a second try is worth more
    // than a larger gain.
    const confirmed = leader === undefined || leader === race.present ? 2 : 3;
    const room = race.left - confirmed * race.problem.seeds.confirmation;
    if ((await race.advance("search", [next.levels], { room, isAll: true })) === 0) return;
  }
}

/** Standard errors by which a candidate may trail the leaders and go on. */
const hope = 2;

/** The candidates with seeds to go that may yet lead, the most promising first. */
function contenders(race: Race): Levels[] {
  const standings = new Standings(race);
  const { front } = standings;
  const isOpen = (one: Candidate) => !race.isComplete(one) && isHopeful(one);
  const lead = (one: Candidate) => (front.length === 0 ? -one.search.excess : leadOver(front, standings.scores(one)));
  return race.candidates
    .filter((one) => isOpen(one) && leadOver(front, standings.scores(one, hope)) > 0)
    .map((one) => ({ levels: one.levels, lead: lead(one) }))
    .sort((a, b) => b.lead - a.lead)
    .map(({ levels }) => levels);
}

/** A mean that is a little beyond its limit may come back with more seeds. */
function isHopeful({ search: { costs, meets, isRefuted, excess, seeds } }: Candidate): boolean {
  return costs !== null && (meets || (!isRefuted && excess < 0.2 / Math.sqrt(seeds)));
}

const nearestTries = 6;

/** A candidate looks nearer than it is while it has few seeds. This may also find one that holds after all. */
async function settleNearest(race: Race): Promise<void> {
  for (let tries = 0; tries < nearestTries && leaders(race).length === 0; tries++) {
    const { levels, search } = race.candidates.reduce((a, b) => (b.search.excess < a.search.excess ? b : a));
    const room = race.left - (search.isRefuted ? 0 : 2 * race.problem.seeds.confirmation);
    if ((await race.advance("search", [levels], { room, isAll: true })) === 0) return;
  }
}

function nearestIn(race: Race): Candidate {
  return race.candidates
    .filter((one) => race.isComplete(one))
    .reduce((a, b) => (b.search.excess < a.search.excess ? b : a));
}

/** The share of the objective that a setting must gain to be changed. */
const worthChanging = 0.005;

function simplifyingRuns({ objectives, axes, seeds, budget }: Problem): number {
  const runs = axes.filter((axis) => axis.present !== offGrid).length * seeds.search;
  return objectives > 1 ? 0 : Math.min(runs, Math.floor(budget / 15));
}

/** The best candidate with those settings put back that hardly matter. */
async function simplified(race: Race, best: Candidate): Promise<Candidate> {
  const costOf = (one: Candidate, seeds: number) => assertDefined(meanCosts(one, seeds)[0]);
  const isAsGood = (one: Candidate | null): one is Candidate => {
    if (one === null || !isHopeful(one)) return false;
    const cost = costOf(best, one.search.seeds);
    return costOf(one, one.search.seeds) <= cost + Math.abs(cost) * worthChanging;
  };
  const room = () => race.left - reserveOf(race.problem);
  let simplest = best;
  for (const [axis, { present: level }] of race.problem.axes.entries()) {
    if (level === offGrid || simplest.levels[axis] === level) continue;
    const levels = simplest.levels.with(axis, level);
    if (race.admits(levels)) await race.advance("search", [levels], { room: room() });
    if (isAsGood(race.find(levels))) await race.advance("search", [levels], { room: room(), isAll: true });
    const found = race.find(levels);
    if (isAsGood(found) && race.holds(found)) simplest = found;
  }
  return simplest;
}
