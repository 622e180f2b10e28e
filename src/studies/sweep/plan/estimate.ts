import { assertDefined } from "../../../kernel/assert.ts";
import { meanBy } from "../../../kernel/sum.ts";
import type { Io } from "../../../runner/io.ts";
import type { RunEstimate, Simulator } from "../../../runner/simulator.ts";
import type { Study } from "../../../scenario/sweep/study.ts";
import { sizeAxisOf } from "../report/size-axis.ts";
import { scenarioOf } from "./plan.ts";

/** Expected durations of the runs of a sweep. */
export interface SweepEstimate {
  /** Milliseconds of one thread for a run of a point. */
  readonly perRun: (point: number) => number;
  /** Whether it is a lower bound: no trial of some large clusters finished, so they may take many times as long. */
  readonly isLowerBound: boolean;
}

/** Points to try, spread evenly. */
const maxTrials = 8;

/** Milliseconds for all trials together, for the first one of each thread (which is slow), and for any. */
const timeoutMs = { all: 5000, first: 2000, least: 100 };

/**
 * Tries a few of these points for a moment, the smallest clusters first: a finished run of a small cluster predicts a
 * large one better than the first moments of the large one do. Rejects with `UserError` when a point is invalid.
 */
export async function estimateRuns(
  study: Study,
  points: readonly number[],
  options: {
    readonly seed: number;
    readonly simulator: Simulator;
    /** The number of threads. */
    readonly width: number;
    readonly io: Pick<Io, "interrupted" | "now">;
  },
): Promise<SweepEstimate> {
  const { seed, simulator, width, io } = options;
  const count = Math.min(points.length, maxTrials);
  const jobs = Array.from({ length: count }, (_, trial) =>
    assertDefined(points[Math.floor(((trial + 0.5) * points.length) / count)]),
  )
    .map((point) => ({ point, scenario: scenarioOf(study, point) }))
    .sort((a, b) => a.scenario.cluster.nodes.length - b.scenario.cluster.nodes.length);
  const trials: TrialRun[] = [];
  const deadline = io.now() + timeoutMs.all;
  /** Clusters of one size share the time that smaller ones left. */
  const shareOf = (nodes: number): number => {
    const all = jobs.filter(({ scenario }) => scenario.cluster.nodes.length === nodes).length;
    const done = trials.filter((trial) => trial.nodes === nodes).length;
    const rest = deadline - io.now();
    return Math.max(timeoutMs.least, Math.min(rest, (rest * width) / (all - done)));
  };
  const waiting = jobs.values();
  const lane = async (): Promise<void> => {
    let isFirst = true;
    for (const { point, scenario } of waiting) {
      const nodes = scenario.cluster.nodes.length;
      const share = Math.max(shareOf(nodes), isFirst ? timeoutMs.first : 0);
      isFirst = false;
      trials.push({ point, nodes, ...(await simulator.estimate({ scenario, seed, wire: "counted" }, share)) });
    }
  };
  const stop = (): void => void simulator.close();
  io.interrupted.addEventListener("abort", stop);
  try {
    await Promise.all(Array.from({ length: Math.min(width, count) }, lane));
  } finally {
    io.interrupted.removeEventListener("abort", stop);
  }
  const growth = growthOf(trials, study.scenario.stop === null ? 0 : coldStartExponent);
  const times = trials.map((trial) => expectedMilliseconds(trial, growth));
  const isLowerBound = trials.some((trial) => trial.found === "least" && !isKnown(trial, growth));
  return { perRun: likeNearestTrial(study, trials, times, growth?.exponent ?? unseenExponent), isLowerBound };
}

export interface TrialRun extends RunEstimate {
  readonly point: number;
  readonly nodes: number;
}

/** How the duration grows with the number of nodes, from finished trials. */
export interface CostGrowth {
  /** Size of the largest cluster with a finished trial. */
  readonly nodes: number;
  readonly milliseconds: number;
  readonly exponent: number;
  /** Whether there was a smaller cluster to compare with; otherwise the exponent is a guess. */
  readonly isSeen: boolean;
}

/**
 * Null when no trial finished. The exponent comes from the two largest sizes, since growth beyond them resembles that
 * between them, and is at least `least`.
 */
export function growthOf(trials: readonly TrialRun[], least: number): CostGrowth | null {
  const measured = trials.filter(({ found, milliseconds }) => found === "measured" && milliseconds > 0);
  if (measured.length === 0) return null;
  const meanAt = (size: number) => mean(measured.filter(({ nodes }) => nodes === size));
  const nodes = Math.max(...measured.map(({ nodes }) => nodes));
  const milliseconds = meanAt(nodes);
  const smaller = measured.map((trial) => trial.nodes).filter((size) => size * minStep <= nodes);
  if (smaller.length === 0) return { nodes, milliseconds, exponent: unseenExponent, isSeen: false };
  const below = Math.max(...smaller);
  const exponent = Math.log(milliseconds / meanAt(below)) / Math.log(nodes / below);
  return { nodes, milliseconds, exponent: Math.min(Math.max(exponent, least), steepest), isSeen: true };
}

/** Smallest ratio of two sizes whose difference in duration is more than noise. */
const minStep = 1.5;

/** Beyond a hundred nodes the work of a cold start grows with this power; below, it grows more slowly. */
const coldStartExponent = 3;
const steepest = 3.5;

/** A cautious guess for when there is only one size. */
const unseenExponent = 2.5;

/**
 * Expected duration in milliseconds. The first moments of a large cluster are cheaper than the rest, so the growth seen
 * in finished trials is a lower bound for it.
 */
export function expectedMilliseconds({ found, milliseconds, nodes }: TrialRun, growth: CostGrowth | null): number {
  if (growth === null || found === "measured") return milliseconds;
  if (found === "extrapolated" && nodes <= growth.nodes) return milliseconds;
  return Math.max(milliseconds, growth.milliseconds * (nodes / growth.nodes) ** growth.exponent);
}

/**
 * Whether the growth is a sound basis for an unfinished trial: not beyond four times the nodes, or from a single size.
 */
export function isKnown({ nodes }: TrialRun, growth: CostGrowth | null): boolean {
  if (growth === null) return false;
  return nodes <= (growth.isSeen ? 4 : 1) * growth.nodes;
}

/** Each point is expected to take as long as the most similar trial: closest in size, then in the other settings. */
function likeNearestTrial(
  { sweep: { axes, points } }: Study,
  trials: readonly TrialRun[],
  times: readonly number[],
  exponent: number,
): (point: number) => number {
  const size = sizeAxisOf(axes);
  const nodesAt = (point: number) =>
    size === null ? 1 : assertDefined(size.nodes[assertDefined(assertDefined(points[point])[size.axis])]);
  return (point) => {
    const [nearest] = trials
      .map((trial, index) => ({
        milliseconds: assertDefined(times[index]),
        ratio: nodesAt(point) / nodesAt(trial.point),
        others: assertDefined(points[point]).filter((level, axis) => level !== assertDefined(points[trial.point])[axis])
          .length,
      }))
      .sort((a, b) => Math.abs(Math.log(a.ratio)) - Math.abs(Math.log(b.ratio)) || a.others - b.others);
    const { milliseconds, ratio } = assertDefined(nearest);
    return milliseconds * ratio ** exponent;
  };
}

function mean(trials: readonly TrialRun[]): number {
  return meanBy(trials, ({ milliseconds }) => milliseconds);
}
