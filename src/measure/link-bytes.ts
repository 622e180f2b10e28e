// biome-ignore-all lint/style/noNonNullAssertion: indices are in range by construction, and this code runs for every message.

const leastCapacity = 8192;

/** Entries in parallel arrays. */
class LinkEntries {
  length = 0;
  readonly from: Int32Array;
  readonly to: Int32Array;
  readonly bytes: Float64Array;

  constructor(capacity: number) {
    this.from = new Int32Array(capacity);
    this.to = new Int32Array(capacity);
    this.bytes = new Float64Array(capacity);
  }
}

/**
 * Sums what each node sends to each other. Messages are logged, and merged by pair when the log is full: where peers are drawn at random nearly every
 * message is of a new pair, and a hash table of millions of pairs takes three times the memory and misses the cache each time.
 */
export class LinkBytes {
  readonly #nodes: number;
  #log: LinkEntries;

  constructor(nodes: number) {
    this.#nodes = nodes;
    this.#log = new LinkEntries(Math.max(leastCapacity, 4 * nodes));
  }

  add(from: number, to: number, bytes: number): void {
    if (this.#log.length === this.#log.from.length) this.#makeRoom();
    const log = this.#log;
    log.from[log.length] = from;
    log.to[log.length] = to;
    log.bytes[log.length++] = bytes;
  }

  /** One entry for each pair; valid until the next call of any method. */
  sums(): { readonly from: Int32Array; readonly to: Int32Array; readonly bytes: Float64Array } {
    this.#merge();
    const { from, to, bytes, length } = this.#log;
    return { from: from.subarray(0, length), to: to.subarray(0, length), bytes: bytes.subarray(0, length) };
  }

  /** At least three quarters are free afterwards, so that merging costs little for each message. Pages that are never written take no memory. */
  #makeRoom(): void {
    const { from, to, bytes } = this.sums();
    if (4 * from.length <= this.#log.from.length) return;
    this.#log = new LinkEntries(8 * from.length);
    this.#log.from.set(from);
    this.#log.to.set(to);
    this.#log.bytes.set(bytes);
    this.#log.length = from.length;
  }

  /** Adds each entry to the first of its pair, sender by sender, and closes the gaps. */
  #merge(): void {
    const log = this.#log;
    const { from, to, bytes } = log;
    const firstTo = new Int32Array(this.#nodes + 1).fill(-1);
    for (const entry of this.#bySender()) {
      const first = firstTo[to[entry]!]!;
      if (first < 0 || from[first] !== from[entry]) {
        firstTo[to[entry]!] = entry;
      } else {
        bytes[first]! += bytes[entry]!;
        from[entry] = 0;
      }
    }
    let kept = 0;
    for (let entry = 0; entry < log.length; entry++) {
      if (from[entry] === 0) continue;
      from[kept] = from[entry]!;
      to[kept] = to[entry]!;
      bytes[kept++] = bytes[entry]!;
    }
    log.length = kept;
  }

  /** The numbers of the entries, by a counting sort. */
  #bySender(): Int32Array {
    const { from, length } = this.#log;
    const starts = new Int32Array(this.#nodes + 2);
    for (let entry = 0; entry < length; entry++) starts[from[entry]! + 1]!++;
    for (let node = 1; node < starts.length; node++) starts[node]! += starts[node - 1]!;
    const order = new Int32Array(length);
    for (let entry = 0; entry < length; entry++) order[starts[from[entry]!]!++] = entry;
    return order;
  }
}
