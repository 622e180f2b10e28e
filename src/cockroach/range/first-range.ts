import { backgrounds } from "../../gossip/releases/versions.ts";
import { assertDefined } from "../../kernel/assert.ts";
import { type Duration, minute, second, type Time } from "../../kernel/time.ts";
import { hasSeveralSites } from "../../scenario/cluster/settings.ts";
import { hasFirstRange } from "../../scenario/cockroach/range-layout.ts";
import { baseRelease, cockroachSettings } from "../../scenario/cockroach/settings.ts";
import { isCut } from "../../scenario/faults/kinds.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { RangeView } from "../workload/publishers.ts";
import { neededReplicas, nowhere, type Position, positionsOf, spreadReplicas } from "./placement.ts";

/** What a range needs to know of the nodes. */
export interface RangeNodes {
  readonly scheduler: { readonly now: Time };
  /** Whether both nodes run, and packets pass in both directions. */
  reaches(from: number, to: number): boolean;
  /** Since when the node has been down or paused; null while it runs. */
  silentSince(node: number): Time | null;
  /** Whether the node has ever run as a member of its cluster. */
  hasStarted(node: number): boolean;
  leaseDuration(node: number): Duration;
}

export interface RangeSettings {
  /** The cluster's nodes, in the order in which they are preferred as replicas. */
  readonly members: readonly number[];
  /** Those among which the replicas are placed at first. */
  readonly initial: readonly number[];
  readonly wantedReplicas: number;
  readonly positionOf: (node: number) => Position;
  readonly isOneSite: boolean;
  /** Whether nodes without a replica inherit the lease too, while it needs no majority. */
  readonly anyNodeInherits: boolean;
}

/** The default of CockroachDB's `server.time_until_store_dead`. */
const timeUntilDead = 5 * minute;
/** Stands for the time that the allocator takes to notice a better place and copy the range there. */
const rebalanceInterval = 10 * second;

/**
 * The replicas and the lease of a cluster's first range, which also stands for the range of the liveness records.
 *
 * The holder keeps the lease while it reaches a majority of the replicas, and for one lease duration after that. Then
 * the first replica that reaches a majority takes it. With a majority, replicas move off dead nodes and to new
 * localities.
 *
 * A cluster in one site needs a majority only during a cut. Until its first cut, its replicas stay where they are, and
 * the lease belongs to the first of them that has not been silent for a lease duration.
 */
export class FirstRange implements RangeView {
  readonly #nodes: RangeNodes;
  readonly #settings: RangeSettings;
  #replicas: readonly number[];
  /** The last node to take the lease, which may have expired. */
  #holder: number;
  /** Since when the holder has been unable to renew the lease; null while it can. */
  #lapsedAt: Time | null = 0;
  #followsMajority: boolean;
  #cuts = 0;
  #rebalancedAt: Time = 0;
  /** The replicas that the holder cannot reach, and since when. */
  #missing = new Map<number, Time>();

  constructor(nodes: RangeNodes, settings: RangeSettings) {
    const { initial, wantedReplicas, positionOf, isOneSite } = settings;
    this.#nodes = nodes;
    this.#settings = settings;
    this.#replicas = spreadReplicas(initial, neededReplicas(wantedReplicas, initial.length), positionOf);
    this.#holder = assertDefined(this.#replicas[0]);
    this.#followsMajority = !isOneSite;
  }

  get replicas(): readonly number[] {
    return this.#replicas;
  }

  get followsMajority(): boolean {
    return this.#followsMajority;
  }

  holdsLease(node: number): boolean {
    if (!this.#followsMajority) return this.#firstInLine(node) === node;
    this.update();
    return node === this.#holder && !this.#hasExpired();
  }

  writer(): number | undefined {
    if (this.#followsMajority) {
      this.update();
      return this.#lapsedAt === null ? this.#holder : undefined;
    }
    const first = this.#heirs().find((node) => this.#runs(node));
    return first !== undefined && this.holdsLease(first) ? first : undefined;
  }

  /** A fault has begun or ceased to cut links. */
  cutChanged(isActive: boolean): void {
    if (!this.#followsMajority) {
      this.#holder = this.#firstInLine() ?? this.#holder;
      this.#lapsedAt = this.#nodes.silentSince(this.#holder);
      this.#followsMajority = true;
    }
    this.#cuts += isActive ? 1 : -1;
  }

  /** To be called after each fault too, so that a lease runs out from the moment of the fault. */
  update(): void {
    if (!this.#followsMajority) return;
    const { now } = this.#nodes.scheduler;
    if (!this.#canRenew(this.#holder)) {
      this.#lapsedAt ??= now;
      const heir = this.#hasExpired() ? this.#heirs().find((node) => this.#canRenew(node)) : undefined;
      if (heir === undefined) return;
      this.#holder = heir;
    }
    this.#lapsedAt = null;
    if (now - this.#rebalancedAt >= rebalanceInterval) this.#rebalance(now);
  }

  /** The first heir that is `asker`, or has not been silent for a lease duration as the asker's release has it. */
  #firstInLine(asker?: number): number | undefined {
    const nodes = this.#nodes;
    return this.#heirs().find((node) => {
      const since = nodes.silentSince(node);
      return node === asker || since === null || nodes.scheduler.now - since < nodes.leaseDuration(asker ?? node);
    });
  }

  #heirs(): readonly number[] {
    return this.#settings.anyNodeInherits && !this.#needsMajority() ? this.#settings.members : this.#replicas;
  }

  #needsMajority(): boolean {
    return !this.#settings.isOneSite || this.#cuts > 0;
  }

  #runs(node: number): boolean {
    return this.#nodes.silentSince(node) === null;
  }

  #hasExpired(): boolean {
    const nodes = this.#nodes;
    return this.#lapsedAt !== null && nodes.scheduler.now - this.#lapsedAt >= nodes.leaseDuration(this.#holder);
  }

  /** A rule that isolates a host also covers the path to itself. */
  #reaches(from: number, to: number): boolean {
    return from === to || this.#nodes.reaches(from, to);
  }

  #canRenew(node: number): boolean {
    if (!this.#runs(node)) return false;
    if (!this.#needsMajority()) return true;
    // A new cluster's range begins on the founder alone, and gains its replicas as they join.
    const voters = this.#replicas.filter((replica) => this.#runs(replica) || this.#nodes.hasStarted(replica));
    return 2 * voters.filter((voter) => this.#reaches(node, voter)).length > voters.length;
  }

  #rebalance(now: Time): void {
    const { members, wantedReplicas, positionOf } = this.#settings;
    const [replicas, isReached] = [this.#replicas, (node: number) => this.#reaches(this.#holder, node)];
    this.#rebalancedAt = now;
    this.#missing = new Map(
      replicas.filter((node) => !isReached(node)).map((node) => [node, this.#missing.get(node) ?? now]),
    );
    const candidates = [
      ...replicas.filter((node) => now - (this.#missing.get(node) ?? now) < timeUntilDead),
      ...members.filter((node) => !replicas.includes(node) && isReached(node)),
    ];
    const count = Math.max(replicas.length, neededReplicas(wantedReplicas, candidates.length));
    if (candidates.length < count) return;
    const moved = spreadReplicas(candidates, count, positionOf);
    const reached = moved.filter(isReached);
    if (2 * reached.length <= count) return;
    this.#replicas = moved;
    if (!moved.includes(this.#holder)) this.#holder = assertDefined(reached[0]);
  }
}

/** The first range of each cluster, by the keys of `founders`; none where the workload has its own sentinel. */
export function firstRanges(
  scenario: Scenario,
  founders: ReadonlyMap<number, number>,
  nodes: RangeNodes,
): ReadonlyMap<number, FirstRange> {
  if (!hasFirstRange(scenario)) return new Map();
  const { nodes: places, initialReplicas = [] } = scenario.cluster;
  const placeOf = (node: number) => assertDefined(places[node - 1]);
  const positions = positionsOf(scenario);
  const background = scenario.workload.find((item) => "use" in item);
  const { rangeReplicas } = background ?? backgrounds[baseRelease(cockroachSettings(scenario).preset)];
  const rangeOf = (cluster: number, founder: number) => {
    const ranked = new Set([...initialReplicas, founder, ...places.map((_, index) => index + 1)]);
    const members = [...ranked].filter((id) => placeOf(id).cluster === cluster);
    const isOneSite = !hasSeveralSites(members.map(placeOf));
    const isSpread = !isOneSite || scenario.faults.some(isCut);
    const earliest = members.filter((id) => placeOf(id).startDelay <= placeOf(founder).startDelay);
    return new FirstRange(nodes, {
      members,
      initial: isOneSite ? members : earliest,
      wantedReplicas: rangeReplicas,
      positionOf: (node) => (isSpread ? assertDefined(positions[node - 1]) : nowhere),
      isOneSite,
      anyNodeInherits: background === undefined,
    });
  };
  return new Map([...founders].map(([cluster, founder]) => [cluster, rangeOf(cluster, founder)]));
}
