import { meanBy, sum, sumBy } from "../../kernel/sum.ts";
import { type Duration, minute, type Time } from "../../kernel/time.ts";
import { median } from "../stats/statistics.ts";

/** The writes of one key, wherever they were made. Deliveries play no part, so catching up never looks like growth. */
export class KeyHistory {
  readonly creator: number;
  readonly createdAt: Time;
  writtenAt: Time;
  /** When the key's last value expires, or was deleted. */
  endsAt: Time = Number.POSITIVE_INFINITY;
  /** The share of live nodes that can read the key at the end. An initial integer would make V8 rebuild histories. */
  readers = Number.NaN;

  constructor(time: Time, creator: number) {
    this.creator = creator;
    this.createdAt = time;
    this.writtenAt = time;
  }

  written(time: Time, expiry: Time): void {
    this.writtenAt = time;
    this.endsAt = expiry;
  }

  deleted(time: Time): void {
    this.endsAt = Math.min(this.endsAt, time);
  }
}

/** The share of the run after a node's first key in which it is still setting up, so that its new keys are no leak. */
const setUpShare = 0.1;
/** The number of short-lived kinds from which they are pooled as one, like keys of the form `job-17:state`. */
const minPooledKinds = 10;

/** The keys per minute that a live node still gains for good at `end`, given each kind's keys in creation order. */
export function growthByKind(kinds: readonly (readonly KeyHistory[])[], end: Time): number[] {
  const isBrief = (keys: readonly KeyHistory[]) =>
    (keys.at(-1)?.createdAt ?? end) - (keys[0]?.createdAt ?? 0) <= setUpShare * end;
  const brief = kinds.filter(isBrief);
  const pool = brief.length < minPooledKinds ? [] : brief.flat().sort((a, b) => a.createdAt - b.createdAt);
  const pooled = growthOf(pool, end);
  return kinds.map((keys) => (isBrief(keys) ? pooled / brief.length : growthOf(keys, end)));
}

/**
 * Returns the keys per minute that a kind leaks. A trend in the count would mistake a store that fills or fluctuates
 * for a leak, so only keys count that have outlived every key that went away. A bounded store has few of those.
 */
function growthOf(keys: readonly KeyHistory[], end: Time): number {
  // A value that expires and was never renewed does not stay.
  if (keys.every(({ createdAt, writtenAt, endsAt }) => writtenAt === createdAt && Number.isFinite(endsAt))) return 0;
  const start = keys[0]?.createdAt ?? end;
  const added = afterSetUp(keys, setUpShare * end);
  const lifetime = Math.max(
    longest(keys, ({ createdAt, endsAt }) => (endsAt <= end ? endsAt - createdAt : 0)),
    longest(added, timeInUse),
  );
  if (lifetime >= (end - start) / 2) return 0;
  const to = end - lifetime;
  const kept = added.filter(({ endsAt, readers }) => endsAt > end && readers > 0);
  // The later half shows a leak that begins late, and the whole time one that adds keys seldom.
  return sustainedRate(kept, to / 2, to) || (start < to / 2 ? sustainedRate(kept, start, to) : 0);
}

function afterSetUp(keys: readonly KeyHistory[], setUp: Duration): KeyHistory[] {
  const firsts = new Map<number, Time>();
  for (const { creator, createdAt } of keys) firsts.getOrInsert(creator, createdAt);
  return keys.filter(({ creator, createdAt }) => createdAt > (firsts.get(creator) ?? 0) + setUp);
}

/** A key's ttl or, without one, the time for which it was rewritten, as keys drawn from a fixed pool are. */
function timeInUse({ createdAt, writtenAt, endsAt }: KeyHistory): Duration {
  return Number.isFinite(endsAt) ? endsAt - writtenAt : writtenAt - createdAt;
}

/** The new keys per minute in (from, to], or 0 if a third of the span adds none, or they tail off or stop. */
function sustainedRate(keys: readonly KeyHistory[], from: Time, to: Time): number {
  const within = keys.filter(({ createdAt }) => createdAt > from && createdAt <= to);
  const inThird = (third: number) =>
    within.filter(({ createdAt }) => Math.ceil((3 * (createdAt - from)) / (to - from)) === third).length;
  const [first, second, last] = [inThird(1), inThird(2), inThird(3)];
  if (first === 0 || second === 0 || 2 * last < first) return 0;
  const gap = longest(within, ({ createdAt }, at) => createdAt - (within[at - 1]?.createdAt ?? createdAt));
  if (to - (within.at(-1)?.createdAt ?? from) > 2 * gap) return 0;
  // The newest keys may still be on their way.
  return (median(within.map(({ readers }) => readers)) ?? 0) * perMinute(within);
}

/** The least-squares slope of the number of keys. Unlike a count, it does not depend on where a span ends. */
function perMinute(keys: readonly KeyHistory[]): number {
  const middle = meanBy(keys, ({ createdAt }) => createdAt);
  const offsets = keys.map(({ createdAt }) => createdAt - middle);
  const slope = sum(offsets.map((offset, count) => offset * count)) / sumBy(offsets, (offset) => offset * offset);
  return Number((slope * minute).toPrecision(9));
}

function longest(keys: readonly KeyHistory[], of: (key: KeyHistory, at: number) => Duration): Duration {
  return keys.reduce((most, key, at) => Math.max(most, of(key, at)), 0);
}
