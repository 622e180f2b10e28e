import type { Time } from "../../kernel/time.ts";
import type { ClockTime, TracedMessage, TracedVersion } from "../../simulation/traced.ts";
import { entryOf } from "./entry-of.ts";
import type { SpreadVersion } from "./version.ts";

interface Copies {
  /** By sender: the last value that it sent, and when. */
  readonly senders: Map<number, { value: ClockTime; at: Time; repeatedAt: Time }>;
  /** By receiver and value: when a copy was last sent, and how many have arrived. */
  readonly receivers: Map<number, Map<ClockTime, { at: Time; arrived: number }>>;
}

/** The messages since a delivery was first found overdue. */
export class OverdueTraffic {
  readonly since: Time;
  /** By node: when it last sent anything. */
  readonly lastSent = new Map<number, Time>();
  /** By sender: to whom it has sent messages without updates, such as digests. */
  readonly asked = new Map<number, Set<number>>();
  /** By sender and receiver: how many messages have arrived. */
  readonly arrivals = new Map<number, Map<number, number>>();
  readonly byKey = new Map<string, Copies>();
  /** By node and peer: when they last tried to connect. */
  readonly handshakes = new Map<number, Map<number, Time>>();
  /** By node: when its processor was last seen to be far behind. */
  readonly laggedAt = new Map<number, Time>();
  /** By receiver and stage of the way: when a backlog there was found gone; Infinity while it lasts. */
  readonly #cleared = new Map<number, Time[]>();
  readonly #checkedAt: Time[] = [];

  constructor(since: Time) {
    this.since = since;
  }

  sent(time: Time, from: number, to: number, message: TracedMessage, passes: boolean): void {
    this.lastSent.set(from, time);
    if (message.infoCount === 0) entryOf(this.asked, from, () => new Set()).add(to);
    for (let place = 0; place < message.infoCount; place++) {
      const record = message.versionAt(place);
      const { senders } = this.#copiesOf(record);
      const sent = entryOf(senders, from, () => ({ value: record.time, at: time, repeatedAt: -Infinity }));
      if (sent.value === record.time && sent.at < time) sent.repeatedAt = time;
      [sent.value, sent.at] = [record.time, time];
      if (passes) this.#copiesTo(to, record).at = time;
    }
  }

  /** Only what arrives can be in vain: the next try may succeed where the network lost or still holds the last. */
  received(from: number, to: number, message: TracedMessage): void {
    const peers = entryOf(this.arrivals, from, () => new Map());
    peers.set(to, (peers.get(to) ?? 0) + 1);
    for (let place = 0; place < message.infoCount; place++) this.#copiesTo(to, message.versionAt(place)).arrived++;
  }

  /**
   * Whether a message that was sent by `sentBy` may still be on its way to the node. `backlogs`: since when each stage
   * of the way has held something. What leaves one stage enters the next, however much later that is.
   */
  isHeldUp(time: Time, node: number, sentBy: Time, backlogs: readonly Time[]): boolean {
    const cleared = entryOf(this.#cleared, node, () => []);
    let enteredBy = this.firstCheckSince(sentBy, time);
    for (const [stage, since] of backlogs.entries()) {
      if (since <= enteredBy) {
        cleared[stage] = Infinity;
        return true;
      }
      if (cleared[stage] === Infinity) cleared[stage] = time;
      enteredBy = Math.max(enteredBy, cleared[stage] ?? -Infinity);
    }
    return false;
  }

  /** Between two checks, a message may have passed any stage unseen. `now` is the time of this check. */
  firstCheckSince(time: Time, now: Time): Time {
    if (this.#checkedAt.at(-1) !== now) this.#checkedAt.push(now);
    return this.#checkedAt.find((at) => at >= time) ?? now;
  }

  /** The copies of the version, or of a newer one, since the watch began. */
  copiesFor(node: number, { key, valueTime }: SpreadVersion): { at: Time; arrived: number } {
    const all = { at: -Infinity, arrived: 0 };
    for (const [value, { at, arrived }] of this.byKey.get(key)?.receivers.get(node) ?? []) {
      if (value >= valueTime) [all.at, all.arrived] = [Math.max(all.at, at), all.arrived + arrived];
    }
    return all;
  }

  #copiesOf({ key }: TracedVersion): Copies {
    return entryOf(this.byKey, key.text, () => ({ senders: new Map(), receivers: new Map() }));
  }

  #copiesTo(node: number, record: TracedVersion): { at: Time; arrived: number } {
    const values = entryOf(this.#copiesOf(record).receivers, node, () => new Map());
    return entryOf(values, record.time, () => ({ at: -Infinity, arrived: 0 }));
  }
}
