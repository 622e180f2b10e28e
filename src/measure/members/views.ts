import type { Duration, Time } from "../../kernel/time.ts";
import type { PeerState } from "../../protocols/protocol.ts";
import type { FaultEffect } from "../../simulation/faults/fault-effect.ts";
import { isMemberState } from "../../simulation/membership.ts";
import type { AlarmsMeasurement, ViewCounts } from "../measurements.ts";
import { everything, type Part } from "../metrics/part.ts";
import type { Conditions } from "../world/conditions.ts";
import { LivenessProbe } from "../world/liveness.ts";
import { Alarms, victimsOf } from "./alarms.ts";
import type { Wait, Waits } from "./detection-account.ts";
import { Notices } from "./notices.ts";

const states: readonly (PeerState | undefined)[] = [undefined, "alive", "suspect", "dead", "left"];

/** An outage or a return of a node. */
interface Change {
  readonly node: number;
  readonly since: Time;
  /** The time that the last live node took to notice the change, or null while one has yet to. */
  took: Duration | null;
  /** The time until the node's next change or the end of the run, set only if the change went unnoticed. */
  lasted: Duration | null;
}

/** The member that a node left behind when it returned under a new name or address. */
interface FormerMember {
  readonly death: Change;
  /** The observers that still see the former member as alive or suspect. */
  readonly believers: Set<number>;
}

interface ViewsOptions extends Partial<Pick<Conditions, "isOutOfReach">> {
  /** Called when the last live node has noticed a death or a return. */
  readonly onNoticed?: (subject: number, took: Duration) => void;
}

/** Compares the nodes' views with the ground truth, to measure false positives and detection times. */
export class ViewsProbe extends LivenessProbe {
  readonly alarms = new Alarms();
  readonly notices = new Notices();
  readonly #part: Part;
  /** The view of each observer whose process lives, as an index into `states` for each subject. */
  readonly #views = new Map<number, Uint8Array>();
  /** The number of other live observers that see each subject as alive or suspect. */
  readonly #believers: Int32Array;
  /** The time at which each observer last dropped a subject from its members, by subject and then by observer. */
  readonly #dropped = new Map<number, Float64Array>();
  #live = 0;
  readonly #counts = { suspicions: 0, falseSuspicions: 0, falseDeaths: 0 };
  readonly #deaths: Change[] = [];
  readonly #returns: Change[] = [];
  /** Each node's latest outage or return, kept until all have noticed it. */
  readonly #pending = new Map<number, Change>();
  readonly #paused = new Set<number>();
  /** Nodes that a fault has targeted so far. Accusations outlast their cause, so none becomes healthy again. */
  readonly #struck = new Set<number>();
  readonly #accused = new Map<number, { node: number; falseDeaths: number; whileHealthy: number }>();
  readonly #hasRun = new Set<number>();
  /** The former members, keyed by node and incarnation, until all have noticed their death. */
  readonly #former = new Map<string, FormerMember>();
  readonly #options: ViewsOptions;

  /** Suspicions and false deaths are counted only within `part`, and detection times over the whole run. */
  constructor(nodes: number, part: Part = everything, options: ViewsOptions = {}) {
    super();
    this.#part = part;
    this.#options = options;
    this.#believers = new Int32Array(nodes + 1);
  }

  protected liveChanged(time: Time, node: number, isLive: boolean): void {
    this.#live += isLive ? 1 : -1;
    this.#countView(node, isLive ? 1 : -1);
    if (!this.#views.has(node)) this.#views.set(node, new Uint8Array(this.#believers.length));
    if (this.#hasRun.has(node)) this.#begin(time, node, isLive ? this.#returns : this.#deaths);
    this.#hasRun.add(node);
    if (!isLive) for (const key of this.#former.keys()) this.#dropFormer(time, node, key);
  }

  protected override memoryLost(_: Time, node: number): void {
    this.#views.delete(node);
    this.#paused.delete(node);
    this.#struck.add(node);
  }

  replaced(_: Time, node: number, life: number): void {
    const death = this.#pending.get(node);
    if (death === undefined) return;
    this.#pending.delete(node);
    const believers = new Set([...this.#views.keys()].filter((observer) => this.takesForMember(observer, node)));
    this.#former.set(`${node} ${life}`, { death, believers });
    this.alarms.rename(node, `${node} ${life}`);
  }

  formerViewChanged(time: Time, node: number, peer: number, state: PeerState, life: number): void {
    const key = `${peer} ${life}`;
    this.alarms.seen(time, key, state);
    const former = this.#former.get(key);
    if (!isMemberState(state) && former?.believers.has(node)) this.notices.add(time - former.death.since);
    if (isMemberState(state)) former?.believers.add(node);
    else this.#dropFormer(time, node, key);
    const { from, to, hasNode } = this.#part;
    if (state === "suspect" && time >= from && time < to && hasNode(node)) this.#counts.suspicions++;
  }

  #dropFormer(time: Time, observer: number, key: string): void {
    const former = this.#former.get(key);
    if (!former?.believers.delete(observer) || former.believers.size > 0) return;
    const { death } = former;
    death.took = time - death.since;
    this.#former.delete(key);
    this.alarms.excuse(key);
    this.#options.onNoticed?.(death.node, death.took);
  }

  #openChanges(): Set<Change> {
    return new Set([...this.#pending.values(), ...[...this.#former.values()].map(({ death }) => death)]);
  }

  paused(time: Time, node: number): void {
    this.#paused.add(node);
    this.alarms.begin(time, node, "paused");
  }

  override resumed(time: Time, node: number): void {
    super.resumed(time, node);
    this.#paused.delete(node);
    this.alarms.end(time, node, "reversed");
  }

  fault(_: Time, effect: FaultEffect): void {
    for (const node of victimsOf(effect)) this.#struck.add(node);
  }

  viewChanged(time: Time, node: number, peer: number, state: PeerState): void {
    const view = this.#views.get(node);
    const before = states[view?.[peer] ?? 0];
    if (view === undefined || peer === node || state === before) return;
    view[peer] = states.indexOf(state);
    const change = Number(isMemberState(state)) - Number(before !== undefined && isMemberState(before));
    if (this.isLive(node)) this.#believers[peer] = (this.#believers[peer] ?? 0) + change;
    if (change < 0) this.#noteDrop(time, node, peer);
    const outage = change < 0 && this.isLive(node) && !this.isLive(peer) ? this.#pending.get(peer) : undefined;
    if (outage !== undefined) this.notices.add(time - outage.since);
    this.#review(time, peer);
    this.alarms.seen(time, peer, state);
    if (state === "dead" && this.#isPauseNoticed(peer)) this.alarms.raise(time, peer, "paused");
    const { from, to, hasNode } = this.#part;
    if (state === "alive" || time < from || time >= to || !hasNode(node)) return;
    const isFalse = this.isLive(peer) && !this.#options.isOutOfReach?.(time, node, peer);
    if (state === "suspect") this.#counts.suspicions++;
    if (state === "suspect" && isFalse) this.#counts.falseSuspicions++;
    if (state === "dead" && isFalse) this.#countFalseDeath(peer);
  }

  memberChanged(time: Time, node: number, peer: number, state: PeerState): void {
    this.viewChanged(time, node, peer, state);
  }

  ended(time: Time): void {
    for (const change of this.#openChanges()) change.lasted = time - change.since;
    for (const { node, since } of this.#pending.values())
      if (!this.isLive(node)) this.notices.miss(this.#believers[node] ?? 0, time - since);
    for (const { believers, death } of this.#former.values()) this.notices.miss(believers.size, time - death.since);
    this.alarms.endAll(time);
  }

  accused(): AlarmsMeasurement["accused"] {
    return [...this.#accused.values()].sort((a, b) => b.falseDeaths - a.falseDeaths || a.node - b.node);
  }

  counts(): ViewCounts {
    return { ...this.#counts };
  }

  waits(): Waits {
    const open = this.#openChanges();
    const waitOf = (change: Change): Wait => {
      if (change.took !== null) return { time: change.took, end: "noticed" };
      return { time: change.lasted ?? 0, end: open.has(change) ? "open" : "reversed" };
    };
    return { connections: [], liveness: [], dead: this.#deaths.map(waitOf), returned: this.#returns.map(waitOf) };
  }

  undetected(): number {
    return [...this.#deaths, ...this.#returns].filter(({ took }) => took === null).length;
  }

  /** Whether `observer` is live, and sees `peer` alive or suspect. */
  takesForMember(observer: number, peer: number): boolean {
    const state = states[this.#views.get(observer)?.[peer] ?? 0];
    return state !== undefined && isMemberState(state) && this.isLive(observer);
  }

  /** When `observer` last dropped `peer`: Infinity if it is a member now, and 0 if it never was. */
  memberUntil(observer: number, peer: number): Time {
    return this.takesForMember(observer, peer) ? Infinity : (this.#dropped.get(peer)?.[observer] ?? 0);
  }

  #noteDrop(time: Time, observer: number, peer: number): void {
    const times = this.#dropped.getOrInsertComputed(peer, () => new Float64Array(this.#believers.length));
    times[observer] = time;
  }

  /** Whether a live node still sees this former incarnation of a node alive or suspect. */
  lingers(node: number, life: number): boolean {
    return this.#former.has(`${node} ${life}`);
  }

  #countFalseDeath(node: number): void {
    const counts = this.#accused.getOrInsert(node, { node, falseDeaths: 0, whileHealthy: 0 });
    this.#counts.falseDeaths++;
    counts.falseDeaths++;
    if (!this.#struck.has(node)) counts.whileHealthy++;
  }

  /** Whether every running observer has dropped a paused node. Paused observers cannot notice. */
  #isPauseNoticed(node: number): boolean {
    const believers = this.#believers[node] ?? 0;
    if (!this.#paused.has(node) || !this.isLive(node) || believers >= this.#paused.size) return false;
    return believers === [...this.#paused].filter((observer) => this.takesForMember(observer, node)).length;
  }

  #countView(observer: number, change: 1 | -1): void {
    for (const [peer, index] of this.#views.get(observer)?.entries() ?? []) {
      const state = states[index];
      if (state !== undefined && isMemberState(state)) this.#believers[peer] = (this.#believers[peer] ?? 0) + change;
    }
  }

  #begin(time: Time, node: number, changes: Change[]): void {
    const before = this.#pending.get(node);
    if (before !== undefined) before.lasted = time - before.since;
    if (before !== undefined && changes === this.#returns)
      this.notices.miss(this.#believers[node] ?? 0, time - before.since);
    const change = { node, since: time, took: null, lasted: null };
    changes.push(change);
    if (changes === this.#deaths) this.alarms.begin(time, node, "down");
    else this.alarms.end(time, node, "reversed");
    this.#pending.set(node, change);
    // The set of live observers has changed too, which may complete other nodes' detections.
    for (const subject of this.#pending.keys()) this.#review(time, subject);
  }

  #review(time: Time, subject: number): void {
    const change = this.#pending.size === 0 ? undefined : this.#pending.get(subject);
    if (change === undefined) return;
    const due = this.isLive(subject) ? this.#live - 1 : 0;
    if (this.#believers[subject] !== due) return;
    change.took = time - change.since;
    this.#pending.delete(subject);
    this.alarms.excuse(subject);
    this.#options.onNoticed?.(subject, change.took);
  }
}
