import type { Tunable, TuningContext } from "../../protocol/tunable.ts";

const batchDelay = ["0 s", "1 ms", "2 ms", "5 ms", "10 ms", "20 ms", "50 ms", "100 ms", "200 ms"];

/** The constants that shape the overlay and the batches. Options that change the wire format or what nodes publish are no matter of tuning. */
export function cockroachTunable(_: TuningContext): Tunable {
  return {
    batchDelay,
    minPeers: [2, 3, 4, 5, 6, 8, 12],
    peersRoot: [2, 3, 4],
    maxHops: [2, 3, 4, 5, 6, 8],
    incomingSlack: [0, 1, 2, 4, 8],
  };
}
