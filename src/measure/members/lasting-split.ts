import type { Duration, Time } from "../../kernel/time.ts";
import { isPermanent } from "../../scenario/faults/fault-end.ts";
import { actionOf } from "../../scenario/faults/kinds.ts";
import type { Fault } from "../../scenario/faults/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { FaultEffect } from "../../simulation/faults/fault-effect.ts";
import type { Probe } from "../../simulation/trace.ts";
import type { ActiveFault } from "../impact/active-fault.ts";
import type { Measurements, MembershipMeasurement } from "../measurements.ts";
import type { Conditions } from "../world/conditions.ts";
import { followLiveness } from "../world/liveness.ts";
import { connectedComponents } from "../world/paths.ts";
import { victimsOf } from "./alarms.ts";
import type { SplitOutcome } from "./healing.ts";
import type { PastConnection } from "./open-connections.ts";
import type { ViewsProbe } from "./views.ts";

/** What holds a cluster together: the nodes' views if they have any, and otherwise their connections. */
interface Ties {
  readonly views: Pick<ViewsProbe, "memberUntil"> | null;
  readonly membership: Pick<MembershipMeasurement, "complete">;
  /** Lists the connections of the whole run. Null for a protocol without lasting connections. */
  readonly history: (() => readonly PastConnection[]) | null;
}

/** Calls `visit` with each peer of a node and the last time that the two were tied, or Infinity if they still are. */
type TieGraph = (node: number, visit: (peer: number, until: Time) => void) => void;

type Interval = readonly [from: Time, to: Time];

/** Measures for how long the live nodes have been split at the end, not counting the time in which faults acted. */
export function lastingSplitProbe(
  { clusters, reach, faults }: Conditions,
  planned: readonly Fault[],
): Probe & { measurement(ties: Ties): Duration } {
  const nodes = clusters.map((_, index) => index + 1);
  const active = new Map<FaultEffect, Time>();
  const disturbed: Interval[] = [];
  const lastDown = new Float64Array(nodes.length + 1);
  let end = 0;
  const addOutage = (from: Time, to: Time): void => {
    // An outage covers an earlier one with the same start, so the first starts of all nodes need only one interval.
    if (disturbed.at(-1)?.[0] === from) disturbed.pop();
    disturbed.push([from, to]);
  };
  const liveness = followLiveness((time, node, isLive) => {
    if (isLive) addOutage(lastDown[node] ?? 0, time);
    else lastDown[node] = time;
  });
  const liveUntil = (node: number): Time => (liveness.isLive(node) ? Infinity : (lastDown[node] ?? 0));

  /** Views may be partial, so it is enough that their graph is strongly connected. */
  const viewGraphs = (views: NonNullable<Ties["views"]>): TieGraph[] => {
    // A node loses its view when it goes down, so until then its peers' views stand in for it.
    const knew = (a: number, b: number): Time =>
      Math.max(views.memberUntil(a, b), Math.min(views.memberUntil(b, a), lastDown[a] ?? 0));
    return [knew, (a: number, b: number): Time => knew(b, a)].map((until) => (node, visit) => {
      for (const peer of nodes) visit(peer, until(node, peer));
    });
  };

  return {
    ...liveness,
    fault(time, effect, isActive) {
      // Outages are followed through the liveness of their nodes.
      if (actionOf(effect) === "stops") return;
      if (isActive) active.set(effect, time);
      else {
        disturbed.push([active.get(effect) ?? time, time]);
        active.delete(effect);
      }
    },
    ended(time) {
      end = time;
      for (const [effect, since] of active) if (reach.separates(effect)) disturbed.push([since, time]);
      // Churn leaves nodes down at the end that are due back.
      for (const { action, from, source } of faults.active.values()) {
        const fault = planned[source];
        if (action === "stops" && fault && !isPermanent(fault, planned, time)) disturbed.push([from, time]);
      }
    },
    measurement({ views, membership, history }) {
      if (views === null ? !reach.isSplit() : membership.complete) return 0;
      const graphs = views ? viewGraphs(views) : history ? [connectionGraph(history())] : [];
      const live = nodes.filter(liveness.isLive);
      const groups = [...new Set(clusters)].map((one) => live.filter((node) => clusters[node - 1] === one));
      const splitAt = Math.min(...graphs.flatMap((graph) => groups.map((group) => lastWhole(group, graph, liveUntil))));
      return lengthOutside([splitAt, end], disturbed);
    },
  };
}

/**
 * Whether a split at the end has lasted, and for how long. No figure depends on the length of the extra time.
 * `timeSplit` may search all pairs of nodes, so it is not called for a cluster that is whole.
 */
export function splitVerdict(
  { deadlines, faults, paths: { barriers }, reach }: Conditions,
  end: Time,
  timeSplit: () => Duration,
  outcome: SplitOutcome,
): Pick<Measurements, "lastingSplit" | "splitHealed" | "splitBy" | "splitOnlyByFaults"> {
  const since = barriers.at(-1)?.from;
  if (since === undefined && outcome === "healed")
    return { lastingSplit: 0, ...(reach.isSplit() && { splitHealed: true }) };
  const [faultFree, deadline] = [timeSplit(), deadlines.join + deadlines.detection];
  const isOverdue = faultFree > deadline;
  if (since !== undefined)
    return {
      lastingSplit: Math.max(1, isOverdue ? faultFree : 0, end - since),
      splitBy: barriers.map((fault) => faults.all.indexOf(fault)),
      ...(!isOverdue && { splitOnlyByFaults: true }),
    };
  if (outcome === "unknown") return { lastingSplit: isOverdue ? faultFree : 0 };
  // Like a missed delivery, a lasting split is timed until the end of the run or its deadline.
  return { lastingSplit: Math.max(faultFree, deadline) };
}

function connectionGraph(history: readonly PastConnection[]): TieGraph {
  const ties = new Map<number, [peer: number, until: Time][]>();
  for (const { client, server, until } of history) {
    ties.getOrInsert(client, []).push([server, until]);
    ties.getOrInsert(server, []).push([client, until]);
  }
  return (node, visit) => {
    for (const [peer, until] of ties.get(node) ?? []) visit(peer, until);
  };
}

/** The latest time since which ties have led from the group's first node to all others: a widest-path search. */
function lastWhole(group: readonly number[], graph: TieGraph, liveUntil: (node: number) => Time): Time {
  const reached = new Map<number, Time>();
  const frontier = new Map(group.slice(0, 1).map((node): [number, Time] => [node, Infinity]));
  while (frontier.size > 0) {
    let [next, latest] = [0, 0];
    for (const [node, time] of frontier) {
      if (time > latest) [next, latest] = [node, time];
      if (latest === Infinity) break;
    }
    frontier.delete(next);
    reached.set(next, latest);
    graph(next, (peer, until) => {
      if (until === 0 || reached.has(peer)) return;
      const time = Math.min(latest, until, liveUntil(peer));
      if (time > (frontier.get(peer) ?? 0)) frontier.set(peer, time);
    });
  }
  return group.reduce((least, node) => Math.min(least, reached.get(node) ?? 0), Infinity);
}

function lengthOutside([start, end]: Interval, intervals: readonly Interval[]): Duration {
  let [length, covered] = [0, start];
  for (const [from, to] of intervals.toSorted((a, b) => a[0] - b[0])) {
    length += Math.max(0, Math.min(from, end) - covered);
    covered = Math.max(covered, to);
  }
  return length + Math.max(0, end - covered);
}

/**
 * The permanent faults that together leave a node no path to another of its cluster, in the order of their start. No
 * protocol can mend such a split, so it takes no deadline and no update to show it.
 */
export function permanentSplit(
  scenario: Scenario,
  { faults, paths, table }: Pick<Conditions, "faults" | "paths" | "table">,
  end: Time,
): ActiveFault[] {
  const { cluster, faults: planned } = scenario;
  const active = faults.all.filter((fault) => fault.to === null && (fault.severs || paths.isCut(fault)));
  const permanent = active.filter(({ source }) => planned[source] && isPermanent(planned[source], planned, end));
  let needed = permanent;
  if (needed.length === 0) return [];

  const stoppedBy = (some: readonly ActiveFault[]): number[] =>
    some.flatMap(({ action, effect }) => (action === "stops" ? victimsOf(effect) : []));
  const gone = new Set(stoppedBy(permanent));
  // A node that is only restarting still belongs to the cluster.
  const members = [...table.live(), ...stoppedBy(active).filter((node) => !gone.has(node))];
  const clusters = new Set(members.map((node) => cluster.nodes[node - 1]?.cluster));
  // The search has to start from a member.
  const nodes = [...new Set([...members, ...cluster.nodes.map((_, index) => index + 1)])];
  // Datagrams still cross a link of the topology that is cut one way, so the way back may take other links.
  const needsBothWays = paths.hasStreams || !paths.keepsToOverlay();
  const splits = (some: readonly ActiveFault[]): boolean => {
    const isCut = (from: number, to: number) => some.some(({ hitsFrom }) => hitsFrom(from, to));
    const leads = (a: number, b: number) => !isCut(a, b) && !(needsBothWays && isCut(b, a));
    const [forth, back] = [leads, (a: number, b: number) => leads(b, a)].map((joins) =>
      connectedComponents(nodes, joins, (node) => paths.neighboursOf(node)),
    );
    const partOf = (node: number) => `${cluster.nodes[node - 1]?.cluster} ${forth?.get(node)} ${back?.get(node)}`;
    return new Set(members.map(partOf)).size > clusters.size;
  };
  if (!splits(needed) || splits([])) return [];
  for (const barrier of needed.toReversed()) {
    const others = needed.filter((other) => other !== barrier);
    if (splits(others)) needed = others;
  }
  return needed;
}
