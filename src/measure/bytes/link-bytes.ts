// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every message.
import { batchSizeFor } from "./node-sums.ts";

/** The bounds of a log's first capacity, which is otherwise one entry for each node. */
const firstCapacity = { min: 8192, max: 65_536 };
/** The number of low bits in which the ids of a log's senders differ, so that the log fits the cache in a merge. */
const senderBits = 10;
const senders = 1 << senderBits;

/** Entries in parallel arrays. A link is the receiver's id, followed by the low bits of the sender's. */
class LinkLog {
  length = 0;
  readonly links: Int32Array;
  readonly bytes: Float64Array;

  constructor(capacity: number) {
    this.links = new Int32Array(capacity);
    this.bytes = new Float64Array(capacity);
  }
}

/**
 * Sums what each node sends to each other. Messages are logged, and merged by pair when the log is full: where peers
 * are drawn at random nearly every message is of a new pair, and a hash table of millions of pairs takes three times
 * the memory and misses the cache each time.
 */
export class LinkBytes {
  readonly #logs: LinkLog[];
  /** The index of each receiver's first entry from the current sender, during a merge. Stale indices do no harm. */
  readonly #firstTo: Int32Array;
  /** Scratch space for sorting the indices of a log's entries. */
  #order = new Int32Array(0);
  // Messages go to their logs in batches, during which the ends of all logs stay in the cache.
  readonly #from: Int32Array;
  readonly #to: Int32Array;
  readonly #bytes: Float64Array;
  #waiting = 0;

  constructor(nodes: number) {
    const capacity = Math.min(Math.max(nodes, firstCapacity.min), firstCapacity.max);
    this.#logs = Array.from({ length: 1 + (nodes >> senderBits) }, () => new LinkLog(capacity));
    this.#firstTo = new Int32Array(nodes + 1);
    const batch = batchSizeFor(nodes);
    this.#from = new Int32Array(batch);
    this.#to = new Int32Array(batch);
    this.#bytes = new Float64Array(batch);
  }

  add(from: number, to: number, bytes: number): void {
    const at = this.#waiting++;
    this.#from[at] = from;
    this.#to[at] = to;
    this.#bytes[at] = bytes;
    if (this.#waiting === this.#bytes.length) this.#flush();
  }

  #flush(): void {
    for (let at = 0; at < this.#waiting; at++) this.#log(this.#from[at]!, this.#to[at]!, this.#bytes[at]!);
    this.#waiting = 0;
  }

  #log(from: number, to: number, bytes: number): void {
    let log = this.#logs[from >> senderBits]!;
    if (log.length === log.links.length) log = this.#makeRoom(from >> senderBits);
    log.links[log.length] = (to << senderBits) | (from & (senders - 1));
    log.bytes[log.length++] = bytes;
  }

  /** Visits each pair of nodes once, with the bytes that the first sent to the second. */
  forEach(visit: (from: number, to: number, bytes: number) => void): void {
    this.#flush();
    for (const [index, log] of this.#logs.entries()) {
      this.#merge(log);
      const { links, bytes, length } = log;
      for (let entry = 0; entry < length; entry++)
        visit(index * senders + (links[entry]! & (senders - 1)), links[entry]! >>> senderBits, bytes[entry]!);
    }
  }

  /**
   * Merges a full log, and enlarges it until three quarters are free, so that merging costs little for each message.
   * Pages that are never written take no memory.
   */
  #makeRoom(index: number): LinkLog {
    const log = this.#logs[index]!;
    this.#merge(log);
    const { links, bytes, length } = log;
    if (4 * length <= links.length) return log;
    const larger = new LinkLog(8 * length);
    larger.links.set(links.subarray(0, length));
    larger.bytes.set(bytes.subarray(0, length));
    larger.length = length;
    this.#logs[index] = larger;
    return larger;
  }

  /** Adds each entry to the first of its pair, sender by sender, and closes the gaps. */
  #merge(log: LinkLog): void {
    const { links, bytes, length } = log;
    const firstTo = this.#firstTo;
    if (this.#order.length < length) this.#order = new Int32Array(links.length);
    const order = bySender(log, this.#order);
    for (let at = 0; at < length; at++) {
      const entry = order[at]!;
      const link = links[entry]!;
      const first = firstTo[link >>> senderBits]!;
      if (first < entry && links[first] === link) {
        bytes[first]! += bytes[entry]!;
        links[entry] = 0;
      } else {
        firstTo[link >>> senderBits] = entry;
      }
    }
    log.length = 0;
    for (let entry = 0; entry < length; entry++) {
      if (links[entry] === 0) continue;
      links[log.length] = links[entry]!;
      bytes[log.length++] = bytes[entry]!;
    }
  }
}

/** Fills `order` with the numbers of the entries, by a stable counting sort. */
function bySender({ links, length }: LinkLog, order: Int32Array): Int32Array {
  const starts = new Int32Array(senders + 1);
  for (let entry = 0; entry < length; entry++) starts[(links[entry]! & (senders - 1)) + 1]!++;
  for (let sender = 1; sender < senders; sender++) starts[sender]! += starts[sender - 1]!;
  for (let entry = 0; entry < length; entry++) order[starts[links[entry]! & (senders - 1)]!++] = entry;
  return order;
}
