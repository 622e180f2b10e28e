import { notNull } from "../../kernel/assert.ts";
import { formatMean } from "../../report/format.ts";
import { percentDown } from "../../report/run/tally.ts";
import type { SweepRun } from "../../report/sweep/sweep.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { far, type Judged, logRatio, meanIn } from "./requirements.ts";

// The cheapest cluster says nothing. So what `expect` leaves open about a working cluster may not get worse than it is with the present settings.

interface Safeguard {
  readonly metric: string;
  /** Whether it is a share of which more is better; otherwise a count of which less is. */
  readonly isShare: boolean;
  /** An expectation about one of these takes its place. */
  readonly unless: RegExp;
  /** A loss that is always allowed. */
  readonly harmless?: number;
}

const safeguards: readonly Safeguard[] = [
  { metric: "dissemination.delivered", isShare: true, unless: /^dissemination\.(?:t\d|delivered|(?:in)?complete)/ },
  { metric: "membership.share", isShare: true, unless: /^membership\.share/, harmless: 0.001 },
  { metric: "membership.falseDeaths", isShare: false, unless: /^membership\.falseDeaths/ },
  { metric: "detection.undetected", isShare: false, unless: /^detection\.undetected/ },
];

/** Runs of one cluster with the same seeds and other settings lose about the same, not exactly. */
const noise = 1.1;

/** Where `expect` says nothing of a working cluster, the present settings may be broken too. */
const mostLost = 0.01;

/** `usual`: the runs of the present settings on all seeds of the stage, of which `runs` are the first. */
export function judgeSafeguards(scenario: Scenario, runs: readonly SweepRun[], usual: readonly SweepRun[]): Judged[] {
  const open = safeguards.filter(({ unless }) => !scenario.expect.some(({ metric }) => unless.test(metric)));
  const hasFloor = open.filter(({ isShare }) => isShare).length === 2;
  return open.flatMap((safeguard) => {
    const { metric, isShare, harmless = 0 } = safeguard;
    const lossIn = (some: readonly SweepRun[]) => {
      const mean = meanIn(some, metric);
      return mean === null ? null : isShare ? 1 - mean : mean;
    };
    const allowedBy = (some: readonly SweepRun[]) =>
      Math.min(
        Math.max(harmless, noise * notNull(lossIn(some))),
        isShare && hasFloor ? mostLost : Number.POSITIVE_INFINITY,
      );
    // There is nothing to lose, or `cluster.nodes: 1` has nobody to tell.
    if (lossIn(usual) === null) return [];
    const [loss, allowed] = [lossIn(runs) ?? 1, allowedBy(usual.slice(0, runs.length))];
    const met = loss <= allowed;
    const excess = met
      ? -far
      : Math.min(far, Math.max(0.001, logRatio(isShare ? 1000 * loss : loss, isShare ? 1000 * allowed : allowed) / 3));
    const isRefuted = loss * runs.length > allowedBy(usual) * usual.length;
    return {
      subject: metric,
      met,
      finding: findingOf(safeguard, loss, allowed),
      excess,
      isRefuted: isRefuted && !met,
      isImplied: true,
    };
  });
}

function findingOf({ isShare }: Safeguard, loss: number, allowed: number): string {
  const said = isShare
    ? `${percentDown(1 - loss)}, at least ${percentDown(1 - allowed)}`
    : `${formatMean(loss)}, at most ${formatMean(allowed)}`;
  return `${said} required unless expect has a limit for it`;
}
