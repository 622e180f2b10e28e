import type { Neighbour } from "../../../gossip/extension/extension.ts";
import type { Info } from "../../../gossip/info.ts";
import { later, type Stamp, unset } from "../../../gossip/stamp.ts";
import { parseOnce } from "../../../gossip/wire/parse-once.ts";
import { auditKey, inventoryKey } from "../keys.ts";
import type { NodeParts } from "../parts.ts";
import { coverage } from "../repairs.ts";
import { dataOf, valueFrom } from "../values.ts";
import { keyHash } from "./checkpoint.ts";
import { bucketOf, buckets, decodeInventory, encodeInventory, type Inventory } from "./digest.ts";
import { isApplicationInfo } from "./retention.ts";

/** An inventory is not paced, so it lists no further bucket once it has this many versions. */
const enoughVersions = 1000;
const allBuckets = -1;

// In ticks. A transfer further up the tree can outlast an audit, so it is repeated, each time after a longer pause.
const firstPause = 15;
const betweenRequests = 2;

/** The comparison with one neighbour. Sets of buckets are bit masks. */
interface Audit {
  /** The buckets that have neither matched nor been repaired yet. */
  open: number;
  /** The buckets with the same difference twice in a row, which rules out writes in flight as the cause. */
  suspect: number;
  differences: Int32Array;
  /** This node's stamps at its last two requests. What the earlier ones cover has had time to arrive. */
  stamps: ReadonlyMap<number, Stamp>[];
  ticksLeft: number;
  pause: number;
}

/**
 * Repairs what stamps cannot show. A stamp also covers versions that were never sent because they had been replaced. If
 * the replacement dies with its node in the middle of a transfer, some nodes have the older version and the rest never
 * get it. So on a new link, a failure or a roll call, neighbours compare digests, and a node publishes again what its
 * neighbour lacks (anti-entropy, as in Demers et al., 1987).
 */
export class AntiEntropy {
  readonly #parts: NodeParts;
  readonly #audits = new WeakMap<Neighbour, Audit>();
  /** By neighbour: the buckets that it wants listed. */
  readonly #requests = new Map<Neighbour, number>();
  readonly #inventories = new Map<Neighbour, Inventory>();
  readonly #workSoon: () => void;
  /** When a value last arrived, as `Platform.elapsed`. */
  #changedAt = Number.NEGATIVE_INFINITY;

  constructor(parts: NodeParts) {
    this.#parts = parts;
    this.#workSoon = parts.timers.debounced(() => this.#work());
  }

  arrived(info: Info): void {
    if (isApplicationInfo(info)) this.#changedAt = this.#parts.platform.elapsed();
  }

  /** A failure leaves a gap only where values were under way. */
  memberFailed(): void {
    const { platform, extension } = this.#parts;
    const since = platform.elapsed() - 3 * platform.timing.failureTimeout;
    if (this.#changedAt >= since || extension.isBusySince(since)) this.reopen();
  }

  /** Restarts all audits, since a member may have died. */
  reopen(): void {
    for (const link of this.#parts.extension.links) {
      const audit = this.#auditOf(link);
      Object.assign(audit, {
        open: allBuckets,
        pause: firstPause,
        ticksLeft: Math.min(audit.ticksLeft, betweenRequests),
      });
    }
  }

  tick(): void {
    const { platform, extension, replica } = this.#parts;
    let stamps: ReadonlyMap<number, Stamp> | undefined;
    for (const link of replica.digest.size === 0 || replica.isHolding ? [] : extension.links) {
      const audit = this.#auditOf(link);
      if (--audit.ticksLeft > 0 || !link.isPaced || link.isTransferring) continue;
      stamps ??= new Map(platform.gossip.store.highWater.entries());
      audit.stamps = [...audit.stamps.slice(-1), stamps];
      audit.ticksLeft = betweenRequests;
      audit.open ||= allBuckets;
      this.#send(link, auditKey, dataOf(auditKey, audit.suspect));
    }
  }

  /** A neighbour has sent an info that is meant for this node alone. */
  received({ key, value }: Info, from: Neighbour): void {
    const { extension, platform } = this.#parts;
    const canAnswer = extension.phase === "complete" && platform.gossip.store.nodeId !== 0;
    const inventory = key === inventoryKey ? parseInventory(value.bytes) : null;
    if (inventory !== null) this.#inventories.set(from, inventory);
    if (key === auditKey && canAnswer) this.#requests.set(from, parseRequest(value.bytes) ?? 0);
    this.#workSoon();
  }

  #auditOf(link: Neighbour): Audit {
    return this.#audits.getOrInsertComputed(link, () => ({
      open: allBuckets,
      suspect: 0,
      differences: new Int32Array(buckets),
      stamps: [],
      ticksLeft: betweenRequests,
      pause: firstPause,
    }));
  }

  #work(): void {
    for (const [link, wanted] of this.#requests)
      this.#send(link, inventoryKey, encodeInventory(this.#inventory(wanted)));
    for (const [link, inventory] of this.#inventories)
      if (!link.isTransferring) this.#compare(this.#auditOf(link), inventory);
    this.#requests.clear();
    this.#inventories.clear();
  }

  #inventory(wanted: number): Inventory {
    const times = new Map<number, Stamp>();
    let listed = 0;
    for (const [bucket, infos] of this.#infosIn(wanted)) {
      if (times.size >= enoughVersions) break;
      listed |= 1 << bucket;
      for (const { key, value } of infos) times.set(keyHash(key), value.time);
    }
    return { sums: this.#parts.replica.digest.sums, listed, times };
  }

  #compare(audit: Audit, { sums, listed, times }: Inventory): void {
    const { replica } = this.#parts;
    if (audit.open === 0) return;
    const differences = replica.digest.sums.map((sum, bucket) => sum ^ (sums[bucket] ?? 0));
    for (const info of [...this.#infosIn(listed & audit.suspect).values()].flat()) {
      const theirs = times.get(keyHash(info.key));
      const isLacked = theirs === undefined ? replica.live(info.key) !== undefined : theirs < info.value.time;
      if (!isLacked || info.originStamp > (audit.stamps[0]?.get(info.nodeId) ?? unset)) continue;
      // The neighbour has the value that this node has stripped, and sees it expire too.
      if (theirs === later(info.value.time, -1) && replica.expiries.hasEnded(info)) continue;
      coverage.mark?.("anti-entropy");
      replica.republish(info);
    }
    for (const [bucket, difference] of differences.entries()) {
      if (difference === 0) audit.open &= ~(1 << bucket);
      else if (difference === audit.differences[bucket]) audit.suspect |= 1 << bucket;
    }
    audit.open &= ~listed;
    audit.suspect &= audit.open;
    audit.differences = differences;
    if (audit.open === 0) Object.assign(audit, { ticksLeft: audit.pause, pause: 4 * audit.pause, stamps: [] });
  }

  #infosIn(wanted: number): Map<number, Info[]> {
    const byBucket = new Map<number, Info[]>();
    for (let bucket = 0; bucket < buckets; bucket++) if (wanted & (1 << bucket)) byBucket.set(bucket, []);
    for (const info of wanted === 0 ? [] : this.#parts.platform.gossip.store.held())
      if (isApplicationInfo(info)) byBucket.get(bucketOf(info.key))?.push(info);
    return byBucket;
  }

  #send(link: Neighbour, key: string, data: Uint8Array): void {
    const { platform, extension } = this.#parts;
    if (extension.links.has(link)) link.sendInAdvance(platform.gossip.store.newInfo(key, data, 0));
  }
}

const parseInventory = parseOnce(decodeInventory);
const parseRequest = parseOnce((data) => Number(valueFrom(auditKey, data)) | 0);
