import type { Duration, Time } from "../../kernel/time.ts";
import type { AccountDeadlines } from "../../scenario/timeline/deadlines.ts";
import type { ClockTime } from "../../simulation/traced.ts";
import { Sample } from "../stats/sample.ts";
import type { Audience } from "./audience.ts";
import type { Closing } from "./deliveries.ts";
import { hasVersion, heldIndex, type SpreadVersion, type TrackedKey } from "./version.ts";

/** A node that lacks some of the data that existed when it started. */
interface CatchUp {
  readonly since: Time;
  /** The number of keys that the node still lacks. */
  lacking: number;
  /** When the node last got a key, or a key that it lacked ceased to exist. */
  until: Time;
  hasReceived: boolean;
}

/**
 * Times how long a node takes from a late start or a restart until it holds each key's value of that moment, or a newer
 * one. It stops waiting for a key that expires, is deleted, or goes down with its last holder.
 */
export class CatchUps {
  readonly times = new Sample();
  endTime: Time = Number.POSITIVE_INFINITY;
  readonly #audience: Audience;
  /** The longest time that a node of a healthy cluster needs to catch up. */
  readonly #deadline: Duration;
  readonly #byNode = new Map<number, CatchUp>();
  /** The overdue catch-ups that outages cut short, by node. They end when the node's next catch-up does. */
  readonly #interrupted = new Map<number, { readonly since: Time; readonly waited: Duration }[]>();
  /** The versions that nodes still lack, by key and node. */
  readonly #wanted = new Map<TrackedKey, Map<number, SpreadVersion>>();

  constructor(audience: Audience, { join, delivery }: AccountDeadlines) {
    this.#audience = audience;
    this.#deadline = join + delivery;
  }

  begin(time: Time, node: number, keys: Iterable<TrackedKey>): void {
    let lacking = 0;
    for (const key of keys) {
      const { newest } = key;
      if (newest === null || newest.expiry <= time || !this.#audience.isLateFor(node, newest)) continue;
      if (agreesWith(node, newest) || !this.#audience.isHeld(newest)) continue;
      this.#wanted.getOrInsertComputed(key, () => new Map()).set(node, newest);
      lacking++;
    }
    if (lacking > 0) this.#byNode.set(node, { since: time, lacking, until: time, hasReceived: false });
  }

  /** Notes an arrival by its value's time, since the tracker forgets a version that is complete and replaced. */
  received(time: Time, node: number, key: TrackedKey, valueTime: ClockTime): void {
    const wanted = this.#wanted.size === 0 ? undefined : this.#wanted.get(key)?.get(node);
    if (wanted === undefined || valueTime < wanted.valueTime) return;
    this.#expire(time, key);
    this.#release(time, node, key, true);
  }

  /** Notes that a version is about to become the key's newest. */
  replacing(time: Time, key: TrackedKey, version: SpreadVersion): void {
    if (!this.#wanted.has(key)) return;
    this.#expire(time, key);
    this.#release(time, version.origin, key);
    if (!version.isTombstone) return;
    for (const node of this.#waitingFor(key)) if (agreesWith(node, version)) this.#release(time, node, key);
  }

  /** Notes that a node has left the audience. A catch-up that this cuts short counts only if it was overdue. */
  nodeDown(time: Time, node: number): void {
    this.#expireAll(time);
    const since = this.#byNode.get(node)?.since ?? time;
    if (time - since > this.#deadline)
      this.#interrupted.getOrInsert(node, []).push({ since, waited: this.#waited(since, time) });
    this.#byNode.delete(node);
    for (const [key, versions] of this.#wanted) {
      this.#release(time, node, key);
      // An outage in the extra time must not finish a catch-up that was unfinished at the end.
      if (time > this.endTime) continue;
      for (const [other, version] of versions) {
        // The wait for a value that is gone was no catch-up, so it adds no time.
        if (hasVersion(node, version) && !this.#audience.isHeld(version)) this.#release(0, other, key);
      }
    }
  }

  /** Whether a node may still get, in time, a key from outside the window. Other keys are awaited as deliveries. */
  isUndecided(time: Time): boolean {
    this.#expireAll(time);
    return [...this.#wanted].some(([{ latest }, nodes]) => {
      if (latest?.group !== null) return false;
      const dueAt = (node: number): Time => Math.max(this.#audience.upSince(node), latest.publishedAt) + this.#deadline;
      return [...nodes.keys()].some((node) => time <= dueAt(node));
    });
  }

  close({ time, reason }: Pick<Closing, "time" | "reason">): void {
    this.#expireAll(time);
    const until = reason === "idle" ? Number.POSITIVE_INFINITY : time;
    for (const { since } of this.#byNode.values()) this.times.addCensored(this.#waited(since, until));
    for (const { waited } of [...this.#interrupted.values()].flat()) this.times.addCensored(waited);
  }

  /** The length of a catch-up that is unfinished at this time. Extra time counts only until the deadline. */
  #waited(since: Time, time: Time): Duration {
    return Math.min(time - since, Math.max(this.endTime - since, this.#deadline));
  }

  #waitingFor(key: TrackedKey): Iterable<number> {
    return this.#wanted.get(key)?.keys() ?? [];
  }

  #expireAll(time: Time): void {
    for (const key of this.#wanted.keys()) this.#expire(time, key);
  }

  #expire(time: Time, key: TrackedKey): void {
    const expiry = key.newest?.expiry ?? time;
    if (expiry <= time) for (const node of this.#waitingFor(key)) this.#release(expiry, node, key);
  }

  #release(time: Time, node: number, key: TrackedKey, isReceived = false): void {
    const versions = this.#wanted.get(key);
    if (!versions?.delete(node)) return;
    if (versions.size === 0) this.#wanted.delete(key);
    const catchUp = this.#byNode.get(node);
    if (catchUp === undefined) return;
    catchUp.until = Math.max(catchUp.until, time);
    catchUp.hasReceived ||= isReceived;
    if (--catchUp.lacking > 0) return;
    this.#byNode.delete(node);
    const took = catchUp.until - catchUp.since;
    // A node that merely outlasted all the data has not caught up.
    if (!catchUp.hasReceived) {
      if (took > this.#deadline) this.times.addCensored(this.#waited(catchUp.since, catchUp.until));
      return;
    }
    for (const { since } of [catchUp, ...(this.#interrupted.get(node) ?? [])]) this.times.add(catchUp.until - since);
    this.#interrupted.delete(node);
  }
}

/** Whether the node has the version, or needs none: a node without any value of a key needs no tombstone. */
function agreesWith(node: number, version: SpreadVersion): boolean {
  const { sequences } = version.sequence.key;
  return hasVersion(node, version) || (version.isTombstone && sequences.every((one) => heldIndex(one, node) === 0));
}
