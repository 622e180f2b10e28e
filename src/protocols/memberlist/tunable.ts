import type { Tunable, TuningContext } from "../tunable.ts";
import { programWith } from "./import/programs.ts";

const dissemination: Tunable = {
  gossipInterval: ["50 ms", "75 ms", "100 ms", "150 ms", "200 ms", "300 ms", "400 ms", "500 ms", "750 ms", "1 s"],
  gossipNodes: [1, 2, 3, 4, 5, 6, 8],
  retransmitMult: [1, 2, 3, 4, 5, 6, 8],
};

const repair: Tunable = { pushPullInterval: ["5 s", "10 s", "15 s", "20 s", "30 s", "45 s", "60 s"] };

const detection: Tunable = {
  probeInterval: ["500 ms", "1 s", "2 s", "3 s", "5 s"],
  probeTimeout: ["100 ms", "200 ms", "300 ms", "500 ms", "1 s"],
  suspicionMult: [2, 3, 4, 5, 6, 8],
};

/**
 * Probes and full exchanges vary only where the scenario asks for what they are good for: otherwise fewer would always be better. Of a program's preset,
 * only what its configuration can set varies.
 */
export function memberlistTunable({ preset, metrics }: TuningContext): Tunable {
  const isAsked = (names: RegExp) => metrics.some((name) => names.test(name));
  const all = {
    ...dissemination,
    ...(isAsked(/^recovery\./) ? repair : {}),
    ...(isAsked(/^detection\.dead/) ? detection : {}),
  };
  const program = programWith(preset);
  if (program === undefined) return all;
  const settable: readonly string[] = Object.values(program.options);
  return Object.fromEntries(Object.entries(all).filter(([option]) => settable.includes(option)));
}
