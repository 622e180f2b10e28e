import { regionalDefaults } from "../../gossip/policy/regional/settings.ts";
import { exactDuration } from "../../kernel/units.ts";
import type { Tunable, TuningContext } from "../../protocols/tunable.ts";
import { isOf } from "../metrics/catalog.ts";

/**
 * The constants that shape the overlay and the batches. Options that change the wire format or what nodes publish are
 * not tuning.
 */
const shipped: Tunable = {
  batchDelay: ["0 s", "1 ms", "2 ms", "5 ms", "10 ms", "20 ms", "50 ms", "100 ms", "200 ms"],
  minPeers: [2, 3, 4, 5, 6, 8, 12],
  peersRoot: [2, 3, 4],
  maxHops: [2, 3, 4, 5, 6, 8],
  incomingSlack: [0, 1, 2, 4, 8],
};

const regional: Tunable = {
  rootDelay: ["0 s", "5 ms", "10 ms", "20 ms", "30 ms", "50 ms", "80 ms", "120 ms", "200 ms"],
  treeFanout: [2, 3, 4, 5, 6, 8],
};

/** It varies only where recovery is asked for: otherwise longer would always be better. */
const linkTimeout = ["600 ms", "900 ms", "1200 ms", "2 s", "3 s"];

export const writtenRegionalDefaults = {
  rootDelay: exactDuration(regionalDefaults.rootDelay),
  treeFanout: regionalDefaults.treeFanout,
  linkTimeout: exactDuration(regionalDefaults.linkTimeout),
};

export function cockroachTunable({ options, metrics }: TuningContext): Tunable {
  if (options.policy !== "regional") return shipped;
  return metrics.some((name) => isOf(name, "recovery")) ? { ...regional, linkTimeout } : regional;
}
