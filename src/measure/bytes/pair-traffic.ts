import { NumberLog } from "../stats/number-log.ts";
import { PairIndex } from "./pair-index.ts";

const batchSize = 8192;

/** The traffic of each pair of nodes, indexed by the pair's number in `pairs`. */
export interface PairSums {
  readonly pairs: PairIndex;
  readonly messages: NumberLog;
  /** The bytes that each pair has sent since the last `clearBytes`. */
  readonly bytes: NumberLog;
  /** The pairs that have sent any bytes since the last `clearBytes`. */
  readonly active: NumberLog;
}

/**
 * Counts what each node sends to each other. Messages are added up in batches, since between two single ones the
 * simulation pushes the sums out of the cache.
 */
export class PairTraffic {
  readonly #sums: PairSums;
  /** The messages that have yet to be added up, each as its sender, its receiver and its bytes. */
  readonly #batch = new NumberLog();

  constructor(nodes: number) {
    this.#sums = {
      pairs: new PairIndex(nodes),
      messages: new NumberLog(),
      bytes: new NumberLog(),
      active: new NumberLog(),
    };
  }

  add(from: number, to: number, bytes: number): void {
    const batch = this.#batch;
    batch.push(from);
    batch.push(to);
    batch.push(bytes);
    if (batch.length === 3 * batchSize) this.sums();
  }

  sums(): PairSums {
    const { pairs, messages, bytes, active } = this.#sums;
    const batch = this.#batch;
    for (let at = 0; at < batch.length; at += 3) {
      const pair = pairs.of(batch.at(at), batch.at(at + 1));
      if (pair === bytes.length) {
        bytes.push(0);
        messages.push(0);
      }
      if (bytes.at(pair) === 0) active.push(pair);
      bytes.set(pair, bytes.at(pair) + batch.at(at + 2));
      messages.set(pair, messages.at(pair) + 1);
    }
    batch.length = 0;
    return this.#sums;
  }

  clearBytes(): void {
    const { bytes, active } = this.sums();
    for (const pair of active.values()) bytes.set(pair, 0);
    active.length = 0;
  }
}
