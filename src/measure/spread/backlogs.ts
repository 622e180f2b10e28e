import { second, type Time } from "../../kernel/time.ts";
import type { NetworkLimits } from "../../network/fabric/host-queue.ts";
import type { Paths } from "../paths.ts";
import type { Reach } from "../reach.ts";
import type { StateTable } from "../state-table.ts";
import { entryOf } from "./entry-of.ts";
import type { OverdueTraffic } from "./overdue-traffic.ts";
import { hasVersion } from "./sequence.ts";
import type { SpreadVersion } from "./version.ts";

/** No job of a healthy node is this old. */
const unhealthyJobAge = second;

/** The queues of processors and of the network, in which copies of an update may still wait. */
export class Backlogs {
  readonly #reach: Reach;
  readonly #paths: Paths;
  readonly #table: StateTable;
  readonly #lastDown = new Map<number, Time>();
  #network: Pick<NetworkLimits, "underWay"> | undefined;
  /** By receiver and sender: when the oldest message was sent that the network holds at `time`. */
  #underWay: { readonly time: Time; readonly sentAt: Map<number, Map<number, Time>> } | undefined;

  constructor(reach: Reach, paths: Paths, table: StateTable) {
    this.#reach = reach;
    this.#paths = paths;
    this.#table = table;
  }

  networkCreated(network: NetworkLimits): void {
    this.#network = network;
  }

  nodeDown(time: Time, node: number): void {
    this.#lastDown.set(node, time);
  }

  /**
   * The nodes for which a copy may still wait at a holder's processor, in the network, or at their own processor. What
   * was sent before the watch began is unknown, so each such message counts as a copy.
   */
  holdingUp(
    time: Time,
    traffic: OverdueTraffic,
    version: SpreadVersion,
    holders: number[],
    lacking: number[],
  ): number[] {
    const busy = holders.filter((node) => this.#oldestJobSince(node) < Infinity);
    const underWay = this.#underWayAt(time);
    return lacking.filter((node) => {
      const sends = (peer: number): boolean => hasVersion(peer, version) && this.#paths.passes(peer, node);
      let [atHolder, inNetwork] = [Infinity, Infinity];
      for (const peer of this.#paths.neighboursOf(node) ?? busy)
        if (sends(peer)) atHolder = Math.min(atHolder, this.#oldestJobSince(peer));
      for (const [peer, sentAt] of underWay.get(node) ?? []) if (sends(peer)) inNetwork = Math.min(inNetwork, sentAt);
      const sentBy = Math.max(traffic.since, traffic.copiesFor(node, version).at);
      return traffic.isHeldUp(time, node, sentBy, [atHolder, inNetwork, this.#oldestJobSince(node)]);
    });
  }

  /** The nodes that wait for something from before the last fault: a copy outlives its sender, and its way. */
  outliving(lastFault: Time, time: Time, version: SpreadVersion, lacking: number[]): number[] {
    if (version.publishedAt > lastFault) return [];
    const paths = this.#paths;
    const underWay = this.#underWayAt(time);
    // A node may have had the version until it went down. What a stream holds does not cross a cut.
    const mayBring = (peer: number, node: number, sentAt: Time): boolean =>
      (this.#lastDown.get(peer) ?? -Infinity) >= Math.max(sentAt, version.publishedAt) ||
      (hasVersion(peer, version) && (!paths.hasStreams || paths.passes(peer, node)));
    return lacking.filter(
      (node) =>
        this.#reach.runs(node) &&
        (this.#oldestJobSince(node) <= lastFault ||
          [...(underWay.get(node) ?? [])].some(
            ([peer, sentAt]) => sentAt <= lastFault && mayBring(peer, node, sentAt),
          )),
    );
  }

  /** Whether the network may still hold a copy of this very version, for whichever node. */
  isInNetwork(time: Time, traffic: OverdueTraffic, version: SpreadVersion): boolean {
    const copies = traffic.byKey.get(version.key)?.senders;
    const mayBeCopy = ([peer, sentAt]: [number, Time]): boolean => {
      const copy = copies?.get(peer);
      const sentBy = copy?.value === version.valueTime ? copy.at : traffic.since;
      return hasVersion(peer, version) && sentAt <= traffic.firstCheckSince(sentBy, time);
    };
    return [...this.#underWayAt(time).values()].some((senders) => [...senders].some(mayBeCopy));
  }

  /** Those of `nodes` whose processors have been seen far behind since `from`. Their timers go off late. */
  lagging(time: Time, traffic: OverdueTraffic, from: Time, nodes: readonly number[]): number[] {
    const lag = Math.min(unhealthyJobAge, (time - from) / 4);
    for (const node of nodes) if (time - this.#oldestJobSince(node) >= lag) traffic.laggedAt.set(node, time);
    return nodes.filter((node) => (traffic.laggedAt.get(node) ?? -Infinity) >= from);
  }

  /** Infinity for a processor that is idle. */
  #oldestJobSince(node: number): Time {
    return this.#table.isLive(node) ? this.#table.loadOf(node).oldestJobSince() : Infinity;
  }

  #underWayAt(time: Time): Map<number, Map<number, Time>> {
    if (this.#underWay?.time !== time) {
      this.#underWay = { time, sentAt: new Map() };
      for (const { from, to, sentAt } of this.#network?.underWay() ?? []) {
        const senders = entryOf(this.#underWay.sentAt, to, () => new Map());
        senders.set(from, Math.min(sentAt, senders.get(from) ?? Infinity));
      }
    }
    return this.#underWay.sentAt;
  }
}
