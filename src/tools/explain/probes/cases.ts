import { assertDefined } from "../../../kernel/assert.ts";
import type { Time } from "../../../kernel/time.ts";
import { measure } from "../../../measure/measure.ts";
import type { Measurements } from "../../../measure/measurements.ts";
import { livesIn } from "../../../measure/members/convergence.ts";
import { detectionProbe } from "../../../measure/members/detection.ts";
import { ViewsProbe } from "../../../measure/members/views.ts";
import type { Case } from "../../../measure/metrics/case.ts";
import { isCensored, runMetrics } from "../../../measure/metrics/metric-values.ts";
import { everything, measuredPart } from "../../../measure/metrics/part.ts";
import { DisseminationProbe } from "../../../measure/spread/dissemination.ts";
import { conditionsOf } from "../../../measure/world/conditions.ts";
import type { PeerState } from "../../../protocols/protocol.ts";
import { hasMemberLists } from "../../../scenario/cockroach/library-nodes.ts";
import { isOf, type MetricName, traitsOf } from "../../../scenario/metrics/catalog.ts";
import type { Driver } from "../../../simulation/driver.ts";
import { isMemberState, Membership } from "../../../simulation/membership.ts";
import type { Probe } from "../../../simulation/trace.ts";
import type { TracedVersion } from "../../../simulation/traced.ts";

/** The case that gave a metric its value. */
export interface DecidingCase {
  readonly metric: MetricName;
  readonly value: number;
  readonly case: Case;
}

/** A probe that collects the cases of a metric. */
type CaseProbe = (driver: Driver, add: (found: Case) => void) => Probe | readonly Probe[];

function caseProbe(metric: MetricName, hasOverlay: boolean): CaseProbe {
  const { cases, reach } = traitsOf(metric);
  switch (cases) {
    case "arrivals":
      return disseminationCases(assertDefined(reach));
    case "membership":
      return membershipCases;
    case "settling":
      return hasOverlay ? connectionCases : viewCases;
    case "deaths":
      return noticedCases(false);
    case "disconnections":
      return hasOverlay ? (_, add) => detectionProbe({ onMissed: add }) : noticedCases(false);
    case "returns":
      return hasOverlay ? (_, add) => detectionProbe({ onReturned: add }) : noticedCases(true);
    default:
      throw new RangeError(`${metric} has no cases`);
  }
}

/**
 * Finds the case that gives a metric its value; for a mean, the nearest one. Null if the metric has no value, or if
 * something else decided it, such as a crash.
 */
export function decidingCaseProbe(
  driver: Driver,
  metric: MetricName,
  measured = measure(driver),
): { readonly probes: readonly Probe[]; decidingCase(): DecidingCase | null } {
  const cases: Case[] = [];
  return {
    probes: [...measured.probes, caseProbe(metric, driver.hasOverlay)(driver, (found) => cases.push(found))].flat(),
    decidingCase() {
      const measurements = measured.measurements();
      const run = runMetrics(measurements);
      const value = run.metrics[metric] ?? null;
      if (value === null) return null;
      const isLacking = ({ what }: Case) => what.type === "arrival" && what.isLacking === true;
      const candidates = cases.filter((one) => isLacking(one) === isCensored(run, metric));
      const found = nearestCase(candidates, metric, value, measurements);
      return found === null ? null : { metric, value, case: found };
    },
  };
}

function nearestCase(cases: readonly Case[], metric: MetricName, value: number, run: Measurements): Case | null {
  // Cases without a duration are matched by their moment, and the metric may count from a late start or a fault's end.
  const recovery = metric === "recovery.membership" ? "membership" : "connections";
  const slowest = run.faults.find((fault) => isOf(metric, "recovery") && fault.recovery?.[recovery] === value);
  const moment = value + ((metric === "membership.time" ? run.membership.lateStart : slowest?.to) ?? 0);
  const distance = ({ time, took }: Case) => (took === null ? Math.abs(time - moment) : Math.abs(took - value));
  const nearest = cases.reduce<Case | null>(
    (best, found) => (best === null || distance(found) < distance(best) ? found : best),
    null,
  );
  // A moment is exact: what happened at another one did not decide it.
  return nearest !== null && nearest.took === null && distance(nearest) > 0 ? null : nearest;
}

function disseminationCases(percent: number): CaseProbe {
  return (driver, add) => {
    const { scenario } = driver;
    const conditions = conditionsOf(driver);
    const early: Case[] = [];
    let hasTimed = false;
    const spread = new DisseminationProbe({
      ...conditions,
      part: measuredPart(scenario),
      onReached(reached, found, stage) {
        if (reached !== percent) return;
        hasTimed ||= stage === "timed";
        if (stage === "timed") add(found);
        else early.push(found);
      },
    });
    const ended = () => {
      for (const found of hasTimed ? [] : early) add(found);
    };
    return [spread, { ended }, ...conditions.probes];
  };
}

/** The arrivals and view changes that completed membership. A crash that completes it gives no case. */
function membershipCases({ scenario }: Driver, add: (found: Case) => void): Probe {
  const membership = new Membership(scenario.cluster.nodes.length, hasMemberLists(scenario));
  const published = new WeakMap<TracedVersion, Time>();
  let latest: Case | null = null;
  let isComplete = false;
  membership.onChange((time) => {
    if (membership.isComplete && !isComplete && latest?.time === time) add(latest);
    isComplete = membership.isComplete;
  });
  const viewChanged: Probe["viewChanged"] = (time, node, peer, state) => {
    latest = peer === node ? null : { time, took: null, what: { type: "view", node, peer, state } };
    membership.viewChanged(time, node, peer, state);
  };
  return {
    ...livesIn(membership),
    stored(time, node, info) {
      const subject = info.record.key.nodeId;
      if (subject !== null) {
        if (info.peerId === 0) published.set(info.record, time);
        const publishedAt = published.get(info.record) ?? time;
        latest = {
          time,
          took: null,
          what: { type: "arrival", key: info.key, publishedAt, newerFrom: null, node, subject },
        };
      }
      membership.stored(time, node, info);
    },
    viewChanged,
    memberChanged: viewChanged,
    ended: (time) => membership.ended(time),
  };
}

/** Collects every change of a connection whose other end is known. */
function connectionCases(_: Driver, add: (found: Case) => void): Probe {
  return {
    connection(time, node, event) {
      const peer = event.type === "dialled" ? 0 : event.peerId;
      if (peer > 0) add({ time, took: null, what: { type: "connection", nodes: [node, peer] } });
    },
  };
}

/** Collects the changes of views that a quiet span followed, since only these can be the last before settling. */
function viewCases({ scenario: { measure } }: Driver, add: (found: Case) => void): Probe {
  let latest: Case | null = null;
  const look = (time: Time) => {
    if (latest !== null && time - latest.time >= measure.settle) add(latest);
  };
  const viewChanged: Probe["viewChanged"] = (time, node, peer, state) => {
    look(time);
    latest = peer === node ? null : { time, took: null, what: { type: "view", node, peer, state } };
  };
  return { viewChanged, formerViewChanged: viewChanged, ended: look };
}

/** Collects the changes of views by which the last node noticed a return or, without `ofReturns`, a death. */
function noticedCases(ofReturns: boolean): CaseProbe {
  return ({ scenario: { cluster } }, add) => {
    let change: Case | null = null;
    const views = new ViewsProbe(cluster.nodes.length, everything, {
      onNoticed(_, took) {
        if (change?.what.type === "view" && isMemberState(change.what.state) === ofReturns) add({ ...change, took });
      },
    });
    const viewChanged = (time: Time, node: number, peer: number, state: PeerState, formerLife?: number) => {
      change = { time, took: null, what: { type: "view", node, peer, state } };
      if (formerLife === undefined) views.viewChanged(time, node, peer, state);
      else views.formerViewChanged(time, node, peer, state, formerLife);
      change = null;
    };
    return {
      nodeUp: (time, node) => views.nodeUp(time, node),
      nodeDown: (time, node) => views.nodeDown(time, node),
      suspended: (time, node, isSuspended) => views.suspended(time, node, isSuspended),
      resumed: (time, node) => views.resumed(time, node),
      replaced: (time, node, life) => views.replaced(time, node, life),
      formerViewChanged: viewChanged,
      viewChanged,
      memberChanged: viewChanged,
    };
  };
}
