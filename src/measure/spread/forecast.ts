import { sumBy } from "../../kernel/sum.ts";
import type { Duration, Time } from "../../kernel/time.ts";
import type { NetworkLimits } from "../../network/fabric/host-queue.ts";
import type { TransportComponent } from "../../network/observer.ts";
import { actionOf, isCut } from "../../scenario/faults/kinds.ts";
import { isUsersProtocol } from "../../scenario/protocol/settings.ts";
import { longestDrain } from "../../simulation/drain.ts";
import type { Driver } from "../../simulation/driver.ts";
import type { FaultEffect } from "../../simulation/faults/fault-effect.ts";
import type { DrainMoment, PendingTimer, Probe } from "../../simulation/trace.ts";
import type { TracedMessage } from "../../simulation/traced.ts";
import type { Pace } from "../pace.ts";
import { connectedComponents, type Paths } from "../paths.ts";
import type { Reach } from "../reach.ts";
import type { StateTable } from "../state-table.ts";
import { activeHolders } from "./active-holders.ts";
import { Backlogs } from "./backlogs.ts";
import { entryOf } from "./entry-of.ts";
import { nextWrites } from "./next-write.ts";
import { OverdueTraffic } from "./overdue-traffic.ts";
import { hasVersion } from "./sequence.ts";
import type { SpreadVersion } from "./version.ts";

/** After this many copies have arrived without effect, the receivers are taken to be rejecting the update. */
const maxCopiesInVain = 200;

/** After this many newer values have not reached a node either, the next one is not expected to. */
const maxWritesInVain = 20;

/** A node's first push/pull can come two periods after its start, and its peer may lack the update too. */
const repairRounds = 3;

/** The nodes with a timer that has not had so many turns since `since`. */
export function nodesWithTurnsLeft(timers: Iterable<PendingTimer>, since: Time, turns = repairRounds): Set<number> {
  const nodes = new Set<number>();
  for (const { node, setAt, delay } of timers) if (setAt <= since + (turns - 1) * delay) nodes.add(node);
  return nodes;
}

/** `lastLateArrival`: when a delivery was last made after its deadline. */
export type Forecast = (moment: DrainMoment, lastLateArrival: Time, version: SpreadVersion) => ReadonlySet<number>;

/** Whether a version is still sent or rewritten and, if so, whether its copies have a path to any of these nodes. */
export type CopyWatch = (time: Time, version: SpreadVersion, nodes: number[]) => "none" | "blocked" | "travelling";

/** A version that some nodes still lack after its deadline. */
interface Overdue {
  readonly moment: DrainMoment;
  readonly version: SpreadVersion;
  readonly holders: number[];
  readonly lacking: number[];
  /** Minus infinity if no write of its key is worth waiting for. */
  readonly nextWrite: Time;
  /** Only traffic since then shows that copies still travel. */
  readonly from: Time;
  readonly lastLateArrival: Time;
}

/**
 * Tells from the run which nodes may still get an update that is overdue, since an estimated deadline knows nothing of
 * bottlenecks, backlogs or repairs. It looks at messages only from then on, so a run without losses pays nothing.
 */
export class SpreadForecast implements Probe {
  readonly borrowsMessages = true;
  readonly watchesDrain = true;
  readonly #driver: Driver;
  readonly #pace: Pace;
  readonly #reach: Reach;
  readonly #paths: Paths;
  readonly #table: StateTable;
  readonly #nodes: readonly number[];
  readonly #watches: OverdueTraffic[] = [];
  readonly #cutSince = new Map<FaultEffect, Time>();
  readonly #backlogs: Backlogs;
  #knows: ((observer: number, peer: number) => boolean) | undefined;
  #byViews: { readonly time: Time; readonly components: Map<number, number> } | undefined;
  #nextWrite: ReturnType<typeof nextWrites> | undefined;
  #lastFault: Time = -Infinity;
  /** Exponential back-off can double an outage. */
  #backsOffUntil: Time = -Infinity;

  constructor(driver: Driver, pace: Pace, reach: Reach, paths: Paths, table: StateTable) {
    this.#driver = driver;
    this.#pace = pace;
    this.#reach = reach;
    this.#paths = paths;
    this.#table = table;
    this.#backlogs = new Backlogs(reach, paths, table);
    this.#nodes = driver.scenario.cluster.nodes.map((_, index) => index + 1);
  }

  fault(time: Time, effect: FaultEffect, isActive: boolean): void {
    this.#lastFault = time;
    if (isActive && isCut(effect)) this.#cutSince.set(effect, time);
    const since = this.#cutSince.get(effect);
    if (!isActive && since !== undefined) this.#backsOffUntil = Math.max(this.#backsOffUntil, 2 * time - since);
  }

  messageSent(time: Time, node: number, message: TracedMessage, to: number): void {
    if (this.#watches.length === 0) return;
    for (const traffic of this.#watches) traffic.sent(time, node, to, message, this.#paths.passes(node, to));
  }

  messageReceived(_: Time, node: number, message: TracedMessage, from: number): void {
    if (this.#watches.length === 0) return;
    for (const traffic of this.#watches) traffic.received(from, node, message);
  }

  wireControl(time: Time, node: number, component: TransportComponent, _: number, to: number): void {
    if (this.#watches.length === 0 || component !== "handshake") return;
    // A dial whose answer cannot come back will never carry an update.
    if (!this.#paths.passes(node, to) || !this.#paths.passes(to, node)) return;
    for (const { handshakes } of this.#watches) {
      entryOf(handshakes, node, () => new Map()).set(to, time);
      entryOf(handshakes, to, () => new Map()).set(node, time);
    }
  }

  networkCreated(network: NetworkLimits): void {
    this.#backlogs.networkCreated(network);
  }

  nodeDown(time: Time, node: number): void {
    this.#backlogs.nodeDown(time, node);
  }

  isWaiting(): boolean {
    return false;
  }

  /** Hands over the nodes' views, if they have any. */
  followViews(takesForMember: (observer: number, peer: number) => boolean): void {
    this.#knows = takesForMember;
  }

  /** Each probe takes its own, so that what it finds does not depend on when others began to watch. */
  create(): Forecast {
    let traffic: OverdueTraffic | undefined;
    const watch = (time: Time): OverdueTraffic => {
      traffic ??= new OverdueTraffic(time);
      if (!this.#watches.includes(traffic)) this.#watches.push(traffic);
      return traffic;
    };
    return (moment, lastLateArrival, version) =>
      this.#pace.deadlines.isStrict ? new Set() : this.#mayReach(moment, lastLateArrival, version, watch);
  }

  watchCopies(since: Time): CopyWatch {
    const traffic = new OverdueTraffic(since);
    this.#watches.push(traffic);
    return (time, version, nodes) => {
      // The next write may still get through, so it must meet the same faults as in a longer run.
      if (time <= this.#nextWriteOf(version, time) && this.#paths.mayConnect([version.origin], nodes))
        return "travelling";
      const { holders } = this.#survey(version);
      const from = time - this.#patience(holders.length);
      const sent = traffic.byKey.get(version.key)?.senders;
      // Only retries count, since a key that is rewritten is forwarded for ever.
      const senders = holders.filter((node) => (sent?.get(node)?.repeatedAt ?? -Infinity) >= from || since >= from);
      const inVain = sumBy(nodes, (node) => traffic.copiesFor(node, version).arrived);
      if (inVain >= maxCopiesInVain) return "none";
      if (senders.length === 0) return this.#backlogs.isInNetwork(time, traffic, version) ? "travelling" : "none";
      // Endless faults have gaps, and a holder that restarts passes the version on again.
      return this.#paths.mayConnect(senders, nodes.filter(this.#reach.runs)) ? "travelling" : "blocked";
    };
  }

  /**
   * The nodes that endless restarts may yet bring a version to, at a time that no wait is sure to cover. A restarted node
   * joins afresh, which can mend a split of views or connections, and its new connections bring all that it lacks.
   */
  awaitingRestart({ time, endlessFaults }: DrainMoment, version: SpreadVersion): number[] {
    const { scenario, hasOverlay } = this.#driver;
    const restarting = new Set(
      scenario.faults.flatMap((fault, index) => {
        if (!endlessFaults?.indices.includes(index) || actionOf(fault) !== "stops" || !("nodes" in fault)) return [];
        return "random" in fault.nodes ? (fault.nodes.of ?? this.#nodes) : fault.nodes;
      }),
    );
    if (restarting.size === 0 || this.#pace.deadlines.isStrict) return [];
    const { holders, lacking } = this.#survey(version);
    // Holders may have stopped passing the version on, while newer ones come from its publisher.
    return [holders, holders.filter((node) => node === version.origin)].flatMap((sources) => {
      const reachable = this.#paths.downstream(sources, lacking);
      const connected = new Set(this.#connectedTo(time, sources, reachable));
      return reachable.filter((node) => !connected.has(node) || (hasOverlay && restarting.has(node)));
    });
  }

  #survey(version: SpreadVersion): Record<"holders" | "lacking", number[]> {
    const holders = this.#nodes.filter((node) => hasVersion(node, version));
    const { nodes } = this.#driver.scenario.cluster;
    const cluster = nodes[version.origin - 1]?.cluster;
    const lacking = this.#nodes.filter((node) => !hasVersion(node, version) && nodes[node - 1]?.cluster === cluster);
    return { holders, lacking };
  }

  #mayReach(
    moment: DrainMoment,
    lastLateArrival: Time,
    version: SpreadVersion,
    watch: (time: Time) => OverdueTraffic,
  ): Set<number> {
    const { time, faultsOverSince, obstacle } = moment;
    const paths = this.#paths;
    const { holders, lacking } = this.#survey(version);
    const reachable = paths.downstream(holders, lacking);
    const nextWrite = obstacle === null ? this.#nextWriteOf(version, faultsOverSince ?? time) : -Infinity;
    const from = time - this.#patience(holders.length);
    const overdue = { moment, version, holders, lacking, nextWrite, from, lastLateArrival };
    const heldUp = this.#heldUpByFaults(overdue, reachable);
    if (time <= this.#lastFault + this.#recovery() || lastLateArrival >= from)
      return new Set([...heldUp, ...reachable]);
    if (reachable.length === 0) return new Set(heldUp);
    // An attempt to reconnect may pick a peer that is really down.
    const mayRejoin = time <= this.#lastFault + repairRounds * (this.#pace.timing.reconnect ?? 0);
    const connected = paths.strainsConnections() || mayRejoin ? reachable : this.#connectedTo(time, holders, reachable);
    const traffic = watch(time);
    const queued = this.#backlogs.holdingUp(time, traffic, version, holders, reachable);
    // A copy in a queue outlives the connection or the membership that it was sent under.
    const isConnected = new Set(connected);
    const disconnected = queued.filter((node) => !isConnected.has(node));
    heldUp.push(...disconnected, ...paths.downstream(disconnected, lacking));
    if (connected.length === 0) return new Set(heldUp);
    if (this.#isTooEarlyToTell(overdue, traffic, isConnected)) return new Set([...heldUp, ...connected]);
    if (sumBy(connected, (node) => traffic.copiesFor(node, version).arrived) >= maxCopiesInVain) return new Set(heldUp);
    if (this.#hasAnotherChance(overdue, traffic, connected)) return new Set([...heldUp, ...connected]);
    return new Set([...heldUp, ...this.#stillServed(overdue, traffic, connected, queued)]);
  }

  /** The nodes that may get the version once a fault ends, its publisher rewrites it, or an old queue drains. */
  #heldUpByFaults({ moment, version, holders, lacking, nextWrite }: Overdue, reachable: number[]): number[] {
    const { time, faultsOverSince, endlessFaults, obstacle } = moment;
    const paths = this.#paths;
    // A publisher that has lost the version replaces it with its next write.
    const isRewritten = !hasVersion(version.origin, version) && time <= nextWrite;
    // The fault that is in the way may be one that has yet to end.
    const mayEnd = obstacle === null || (endlessFaults !== undefined && !paths.isSplitForGood());
    const mayHeal = faultsOverSince === null && mayEnd && (holders.length > 0 || isRewritten);
    const isReachable = new Set(reachable);
    const outlived = this.#backlogs.outliving(this.#lastFault, time, version, lacking);
    return [
      ...(mayHeal ? lacking.filter((node) => !isReachable.has(node)) : []),
      ...(isRewritten ? paths.downstream([version.origin], lacking) : []),
      ...outlived,
      ...paths.downstream(outlived, lacking),
    ];
  }

  /** Whether silence proves nothing yet: the watch is young, a back-off or a repair is pending, or a sender lags. */
  #isTooEarlyToTell(overdue: Overdue, traffic: OverdueTraffic, connected: ReadonlySet<number>): boolean {
    const { moment, version, nextWrite, from, lastLateArrival } = overdue;
    const { time } = moment;
    const backsOff = this.#paths.hasStreams && time <= this.#backsOffUntil + this.#pace.deadlines.delivery;
    // A repair needs no watching, so its periods count from the last start, publication or change that could delay it.
    const repairsFrom = Math.max(this.#driver.scenario.duration, this.#lastFault + this.#recovery(), lastLateArrival);
    const repairsUntil = repairsFrom + repairRounds * (this.#pace.timing.antiEntropy ?? 0);
    // A node whose timers wait behind a backlog looks silent, but has not given up.
    const mayRetry = this.#driver.hasOverlay || this.#pace.longestPause > 0;
    const maySend = (node: number): boolean =>
      (mayRetry && this.#borders(node, version, connected)) || (node === version.origin && nextWrite > -Infinity);
    const isSlow = this.#backlogs.lagging(time, traffic, from, this.#nodes).some(maySend);
    return traffic.since > from || backsOff || time < repairsUntil || isSlow;
  }

  /** Whether a next value, a copy in flight or a module's timer may yet reach any of `connected`. */
  #hasAnotherChance(overdue: Overdue, traffic: OverdueTraffic, connected: number[]): boolean {
    const { moment, version, holders, nextWrite, from, lastLateArrival } = overdue;
    const { time, endlessFaults, obstacle, timers } = moment;
    // Without lasting connections, each value has a new chance.
    if (!this.#driver.hasOverlay && from <= nextWrite) return true;
    // A copy on its way to any node may be passed on, since its receiver may have restarted by the time it arrives.
    const mayRestart = endlessFaults !== undefined && obstacle === null && !this.#paths.hasStreams;
    if (mayRestart && this.#backlogs.isInNetwork(time, traffic, version)) return true;
    const stuckSince = Math.max(version.publishedAt, this.#lastFault, lastLateArrival);
    // A module may repair with any timer.
    const repairTimers = isUsersProtocol(this.#driver.scenario.protocol) ? timers?.() : [];
    // Any number of repairs can be lost.
    const turns = this.#paths.isLossy() ? Infinity : repairRounds;
    // When the wait runs out, a timer that has had a turn in vain is no evidence any more.
    const waking = nodesWithTurnsLeft(repairTimers ?? [], stuckSince, obstacle === null ? turns : 1);
    return [...holders, ...connected].some((node) => waking.has(node));
  }

  /** The nodes for which a copy is `queued`, that may reconnect to a holder, or that lie beyond one that still sends. */
  #stillServed(overdue: Overdue, traffic: OverdueTraffic, connected: number[], queued: number[]): number[] {
    const { moment, version, holders, from } = overdue;
    const paths = this.#paths;
    const redials = (node: number): boolean =>
      [...(traffic.handshakes.get(node) ?? [])].some(([peer, at]) => at >= from && hasVersion(peer, version));
    const reconnecting = (): number[] => {
      const joined = new Set(paths.keepsToOverlay() ? connected : this.#connectedTo(moment.time, holders, connected));
      // Disconnected nodes that dial nobody may still be dialled, unless dead links kept their addresses from spreading.
      const mayBeDialled = (node: number): boolean =>
        !joined.has(node) && !holders.some((holder) => paths.isDead(holder, node) || paths.isDead(node, holder));
      return connected.filter((node) => redials(node) || mayBeDialled(node));
    };
    const next = [...queued, ...(paths.strainsConnections() ? reconnecting() : [])];
    const isLast = moment.obstacle !== null;
    // Nodes with lasting connections leave nothing to chance: they send an update to each peer that lacks it.
    const senders = (): number[] =>
      !isLast && connected.some((node) => traffic.copiesFor(node, version).at >= from) ? holders : [];
    const sources = this.#driver.hasOverlay
      ? senders()
      : activeHolders(paths, traffic, version, { holders, lacking: connected, from, isLast });
    return [...next, ...paths.downstream([...sources, ...next], connected)];
  }

  /** Whether the node is at either end of a working link between a holder and one of `lacking`. */
  #borders(node: number, version: SpreadVersion, lacking: ReadonlySet<number>): boolean {
    const leads = (from: number, to: number): boolean =>
      hasVersion(from, version) && lacking.has(to) && this.#paths.passes(from, to);
    return (this.#paths.neighboursOf(node) ?? this.#nodes).some((peer) => leads(node, peer) || leads(peer, node));
  }

  /** Minus infinity if no write of the key is worth waiting for. */
  #nextWriteOf({ key, index, sequence, publishedAt }: SpreadVersion, calmSince: Time): Time {
    if ((sequence.last?.index ?? index) - index > maxWritesInVain) return -Infinity;
    this.#nextWrite ??= nextWrites(this.#driver.scenario);
    // A writer that was down has skipped its turns.
    return this.#nextWrite(key, Math.max(sequence.key.newest?.publishedAt ?? publishedAt, calmSince));
  }

  /** Those of `nodes` that the protocol's own connections or views join to any of `sources`; all if it has neither. */
  #connectedTo(time: Time, sources: readonly number[], nodes: number[]): number[] {
    if (nodes.length === 0) return nodes;
    const knows = this.#knows;
    if (knows && this.#byViews?.time !== time)
      this.#byViews = {
        time,
        components: connectedComponents(this.#table.live(), (a, b) => knows(a, b) || knows(b, a)),
      };
    const components =
      this.#driver.hasOverlay && !this.#paths.keepsToOverlay() ? this.#reach.connected() : this.#byViews?.components;
    const ofSources = new Set(sources.map((node) => components?.get(node)));
    return nodes.filter((node) => !components?.has(node) || ofSources.has(components.get(node)));
  }

  /** How long nodes may need after a fault to find each other again, and to pass an update on. */
  #recovery(): Duration {
    const { join, delivery, detection } = this.#pace.deadlines;
    const { reconnect = 0 } = this.#pace.timing;
    return (
      reconnect + join + (this.#driver.hasOverlay || this.#driver.scenario.cluster.descriptors ? detection : delivery)
    );
  }

  /** How long it takes to see that no copies travel any more. It must fit into the wait several times. */
  #patience(holders: number): Duration {
    const { deadlines, timing, scenario } = this.#pace;
    // Of many holders, some have their turn early in each period; a few may need several turns to find a peer.
    const periods = timing.periodic.map(({ period }) => period * Math.min(3, 10 / holders));
    const wanted = this.#driver.hasOverlay ? deadlines.detection : Math.max(deadlines.delivery, ...periods);
    return Math.min(wanted, longestDrain(scenario.duration) / 4);
  }
}
