import type { Duration, Time } from "../../kernel/time.ts";
import { Membership } from "../../simulation/membership.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { MembershipMeasurement } from "../measurements.ts";
import { followLiveness } from "../world/liveness.ts";

/** The share of known pairs is recorded whenever it has changed by this much. */
const seriesStep = 0.005;
/** A series with more points than this is thinned to every other one. */
const maxPoints = 50_000;

/** Measures when every live node knew every live node. */
export function membershipProbe(options: {
  /** How late each node starts, indexed by node id - 1. */
  startDelays: readonly Duration[];
  hasMemberLists?: boolean;
  /** How long a node may take to be known again after a restart. */
  rejoin: Duration;
  onFirstComplete: (time: Time) => void;
}): Probe & {
  measurement(): MembershipMeasurement;
} {
  const { startDelays } = options;
  const lastDelay = startDelays.reduce((a, b) => Math.max(a, b), 0);
  let lateStart: Time | undefined;
  const membership = new Membership(startDelays.length, options.hasMemberLists);
  const changes: { time: Time; complete: boolean; planned?: true }[] = [];
  let series: { time: Time; share: number }[] = [];
  let first: Time | null = null;
  let complete = false;
  let setbacks = 0;

  /** Marks the latest gap in membership as planned, if only announced restarts caused it. */
  const excuseGap = () => {
    const gap = changes.at(-1);
    if (gap !== undefined && membership.setbacks === setbacks) gap.planned = true;
  };

  const record = (time: Time) => {
    // Several changes of one moment are one point.
    if (series.at(-1)?.time === time) series.pop();
    series.push({ time, share: membership.share });
    if (series.length > maxPoints) series = series.filter((_, index) => index % 2 === 0);
  };
  membership.onChange((time) => {
    const { isComplete } = membership;
    if (isComplete !== complete) {
      complete = isComplete;
      if (first === null) {
        first = time;
        options.onFirstComplete(time);
      } else {
        if (complete) excuseGap();
        changes.push({ time, complete });
      }
      record(time);
    } else if (Math.abs(membership.share - (series.at(-1)?.share ?? -1)) >= seriesStep) {
      record(time);
    }
    if (isComplete) setbacks = membership.setbacks;
  });

  const lives = livesIn(membership);
  return {
    membership,
    ...lives,
    nodeUp(time, node) {
      if (first === null && startDelays[node - 1] === lastDelay) lateStart ??= time;
      lives.nodeUp(time, node);
    },
    stored: (time, node, info) => membership.stored(time, node, info),
    viewChanged: (time, node, peer, state) => membership.viewChanged(time, node, peer, state),
    memberChanged: (time, node, peer, state) => membership.memberChanged(time, node, peer, state),
    ended(time) {
      membership.ended(time);
      if (!complete && time - (changes.at(-1)?.time ?? 0) <= options.rejoin) excuseGap();
      record(time);
    },
    measurement: () => ({
      time: first,
      ...(lastDelay > 0 && { lateStart: lateStart ?? lastDelay }),
      complete,
      changes,
      series,
      down: startDelays.length - membership.live,
    }),
  };
}

/** The part of a probe that tells `membership` which nodes count. */
export function livesIn(membership: Membership) {
  const liveness = followLiveness(
    (time, node, isLive) => membership.setLive(time, node, isLive),
    (_, node) => membership.forget(node),
  );
  return {
    ...liveness,
    resumed(time, node) {
      liveness.resumed(time, node);
      membership.resumed(time, node);
    },
    leaving: (time, node) => membership.leaving(time, node),
    startsOver: (time) => membership.startsOver(time),
  } satisfies Probe;
}
