import type { Neighbour } from "../../../gossip/extension/extension.ts";
import type { Info } from "../../../gossip/info.ts";
import { type CloseCode, isForward } from "../../../gossip/peers/close-reason.ts";
import { type Stamp, unset } from "../../../gossip/stamp.ts";
import { second } from "../../../kernel/time.ts";
import { idAfter, memberKey, memberPrefix, rollCallKey, suspectKey, suspectPrefix } from "../keys.ts";
import { type MemberRecord, parseMemberRecord } from "../member-record.ts";
import type { NodeParts } from "../parts.ts";
import { latest, timeBetween } from "../time.ts";
import { Deadlines } from "./deadlines.ts";
import { RollCall } from "./roll-call.ts";

/**
 * Decides who is a member, by suspicion and refutation as in SWIM (Das, Gupta and Motivala, 2002). The probes are the
 * pings that connections have anyway: a node that loses a neighbour gossips a suspicion. A suspicion or a roll call
 * *challenges* all earlier records, and a member fails unless it answers in time with a later one. These times are
 * Lamport clocks, and deadlines are local, so wall clocks do not matter.
 *
 * While the roster needs heartbeats, a member also fails when its record is not renewed.
 */
export class FailureDetector {
  readonly rollCall: RollCall;
  readonly #parts: NodeParts;
  readonly #deadlines: Deadlines;
  /** Renews this node's own record. */
  readonly #answer: () => void;
  readonly #leaving = new Set<number>();
  #expectsHeartbeats = false;

  constructor(parts: NodeParts, answer: () => void) {
    this.#parts = parts;
    this.#answer = answer;
    this.rollCall = new RollCall(parts);
    this.#deadlines = new Deadlines(parts, (id) => this.#missed(id));
  }

  /** The time that a record of that node has to exceed. */
  challengeOf(id: number): Stamp {
    return latest(this.rollCall.time, this.#timeOf(suspectKey(id)));
  }

  isChallenged(id: number): boolean {
    return this.challengeOf(id) >= this.#timeOf(memberKey(id));
  }

  arrived(info: Info): void {
    const { platform, roster } = this.#parts;
    const { suspicion, rollCall } = platform.timing;
    const [member, suspect] = [idAfter(memberPrefix, info.key), idAfter(suspectPrefix, info.key)];
    if (member !== null && member !== platform.id) this.#recordArrived(member, info);
    if (suspect !== null) this.#challenge(suspect, suspicion);
    if (info.key !== rollCallKey) return;
    this.rollCall.arrived();
    for (const { id } of [roster.self, ...roster.others()]) this.#challenge(id, rollCall);
  }

  /** A goodbye has overtaken a member's last writes. The member stays until they arrive, or it misses a deadline. */
  expectGoodbye({ key }: Info): void {
    const id = idAfter(memberPrefix, key);
    if (id !== null && this.#parts.roster.get(id) !== undefined) this.#leaving.add(id);
  }

  /** A connection has ended. Unless it timed out, the peer first gets as long as a timeout would have taken. */
  lost({ peerId: id, since }: Neighbour, code: CloseCode): void {
    const { platform, extension, replica, roster, timers } = this.#parts;
    const { failureTimeout, tick } = platform.timing;
    const now = platform.elapsed();
    // After a brief visit, such as a forward, the node that got the peer's record first-hand is still watching it.
    const wasVisit = now - since < Math.min(tick, second) && replica.known(memberKey(id))?.hops !== 1;
    // A server that forwards a caller has other neighbours to watch it.
    if (id === 0 || wasVisit || isForward(code) || platform.isGuest()) return;
    timers.after(code === "keepaliveTimeout" ? 0 : Math.round(0.4 * failureTimeout), () => {
      // A newer link may lead to another process with that id, which is waiting for this suspicion.
      const isLinked = [...extension.links].some((link) => link.peerId === id && link.since <= now);
      if (isLinked || roster.get(id) === undefined || roster.isLegacy(id) || this.#isSuspected(id)) return;
      replica.write(suspectKey(id), new Uint8Array(), failureTimeout, this.#timeOf(memberKey(id)));
      timers.after(tick, () => this.#isSuspected(id) && this.#dial(id));
    });
  }

  /** Once a tick. A member whose answer is late may be in another part of the overlay. */
  tick(holdsSentinel: boolean): void {
    const { platform } = this.#parts;
    this.#deadlines.tick();
    this.#followRoster();
    const late = holdsSentinel && !platform.isGuest() ? this.#deadlines.dueWithin(platform.timing.heartbeat) : [];
    if (late.length > 0) this.#dial(late[Math.floor(platform.random() * late.length)] ?? 0);
  }

  #recordArrived(id: number, info: Info): void {
    const { platform, roster } = this.#parts;
    const record = parseMemberRecord(info.value.bytes);
    const known = roster.get(id);
    this.#deadlines.clear(id);
    if (known !== undefined && (known.startedAt !== record?.startedAt || known.address !== record.address)) {
      this.rollCall.request(info.value.time);
      this.#remove(id, info.isEmpty);
    }
    if (record !== null) {
      roster.foundedAt = Math.min(roster.foundedAt, record.foundedAt ?? record.startedAt);
      if (!roster.has(id) && this.#isCurrent(id, record, info)) roster.add(id, record);
    }
    if (roster.has(id) && roster.needsHeartbeats) this.#deadlines.set(id, this.#lifetimeOf(info));
    this.#challenge(id, platform.timing.rollCall);
    this.#followRoster();
  }

  /** What is left of a heartbeat's life, within bounds that keep a late delivery or a wrong clock from mattering. */
  #lifetimeOf({ ttlStamp, originStamp }: Info): number {
    const { platform } = this.#parts;
    const whole = Math.max(platform.timing.failureTimeout, timeBetween(originStamp, ttlStamp));
    return Math.min(Math.max(timeBetween(platform.wallTime(), ttlStamp), platform.timing.rollCall), whole);
  }

  #isCurrent(id: number, { foundedAt }: MemberRecord, info: Info): boolean {
    const { platform, roster } = this.#parts;
    const isFresh = !info.isExpired(platform.wallTime());
    return foundedAt === null ? isFresh : !this.isChallenged(id) && (isFresh || !roster.needsHeartbeats);
  }

  /** Heartbeats begin when the first legacy member joins, and end when the last one goes. */
  #followRoster(): void {
    const { platform, roster } = this.#parts;
    if (roster.needsHeartbeats === this.#expectsHeartbeats) return;
    this.#expectsHeartbeats = roster.needsHeartbeats;
    for (const { id } of roster.others()) {
      if (this.#expectsHeartbeats) this.#deadlines.set(id, platform.timing.failureTimeout);
      else if (!this.isChallenged(id)) this.#deadlines.clear(id);
    }
    if (this.#expectsHeartbeats) this.#answer();
    else this.rollCall.request();
  }

  #challenge(id: number, within: number): void {
    const { platform, roster } = this.#parts;
    if (!roster.has(id) || roster.isLegacy(id) || !this.isChallenged(id)) return;
    if (id === platform.id) this.#answer();
    else this.#deadlines.set(id, within);
  }

  #missed(id: number): void {
    this.rollCall.request(latest(this.#timeOf(memberKey(id)), this.#timeOf(suspectKey(id))));
    this.#remove(id, false);
    this.#followRoster();
  }

  #remove(id: number, saidGoodbye: boolean): void {
    this.#parts.roster.remove(id, this.#leaving.delete(id) || saidGoodbye ? "left" : "failed");
  }

  #isSuspected(id: number): boolean {
    return this.#timeOf(suspectKey(id)) > this.#timeOf(memberKey(id));
  }

  #dial(id: number): void {
    const member = this.#parts.roster.get(id);
    if (member !== undefined) this.#parts.platform.dial(member.address);
  }

  #timeOf(key: string): Stamp {
    return this.#parts.replica.known(key)?.value.time ?? unset;
  }
}
