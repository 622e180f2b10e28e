import { regionalRanges } from "../../gossip/policy/regional/settings.ts";
import { optionRanges } from "../../gossip/releases/ranges.ts";
import { millisecond } from "../../kernel/time.ts";
import { exactDuration } from "../../kernel/units.ts";
import type { TimeSpan } from "../app/interface.ts";
import { quoted } from "../app/keys.ts";
import { durationOfSpan } from "../app/time.ts";

/**
 * The options under a scenario's `protocol` that shape the overlay and the batches, with the same names and ranges.
 * What is left out is the library's default.
 */
export interface ProtocolTuning {
  readonly batchDelay?: TimeSpan;
  readonly minPeers?: number;
  readonly peersRoot?: number;
  readonly maxHops?: number;
  readonly incomingSlack?: number;
  readonly tightenInterval?: TimeSpan;
  readonly cullInterval?: TimeSpan;
  readonly stallInterval?: TimeSpan;
  readonly bootstrapInterval?: TimeSpan;
  /** This and the next two need `policy: "regional"`. */
  readonly rootDelay?: TimeSpan;
  readonly treeFanout?: number;
  /** Give all nodes the same: those with another do not count as members. */
  readonly linkTimeout?: TimeSpan;
}

/** Durations in nanoseconds. */
export type TunedOptions = { readonly [Name in keyof ProtocolTuning]?: number };

type Reader = (name: string, value: unknown) => number;

function whole(least: number, most: number): Reader {
  return (name, value) => {
    if (typeof value === "number" && Number.isInteger(value) && value >= least && value <= most) return value;
    throw new RangeError(`${name}: expected a whole number from ${least} to ${most}, found ${quoted(value)}`);
  };
}

function span(least: number, most = Number.POSITIVE_INFINITY): Reader {
  return (name, value) => {
    const duration = durationOfSpan(name, value as TimeSpan, least);
    if (duration <= most) return duration;
    throw new RangeError(`${name}: expected at most ${exactDuration(most)}, found ${exactDuration(duration)}`);
  };
}

const readers: Readonly<Record<keyof ProtocolTuning, Reader>> = {
  batchDelay: span(0),
  minPeers: whole(...optionRanges.minPeers),
  peersRoot: whole(...optionRanges.peersRoot),
  maxHops: whole(...optionRanges.maxHops),
  incomingSlack: whole(...optionRanges.incomingSlack),
  tightenInterval: span(0),
  cullInterval: span(millisecond),
  stallInterval: span(millisecond),
  bootstrapInterval: span(millisecond),
  rootDelay: span(...regionalRanges.rootDelay),
  treeFanout: whole(...regionalRanges.treeFanout),
  linkTimeout: span(...regionalRanges.linkTimeout),
};

export function isWholeOption(name: string): boolean {
  return Object.hasOwn(optionRanges, name) || name === "treeFanout";
}

/**
 * Throws for an unknown option, a wrong value, or an option that `policy` would ignore. Each error begins with
 * `protocol`.
 */
export function tuningOf(given: unknown, policy: unknown): TunedOptions {
  const names = Object.keys(readers).join(", ");
  if (typeof given !== "object" || given === null || Array.isArray(given))
    throw new TypeError(`protocol: expected an object with the options ${names}, found ${quoted(given)}`);
  const entries = Object.entries(given).filter(([, value]) => value !== undefined);
  return Object.fromEntries(
    entries.map(([name, value]) => {
      const path = `protocol.${name}`;
      if (name === "policy" || name === "preset") throw new TypeError(`${path}: a node has its own option "${name}"`);
      if (!Object.hasOwn(readers, name)) throw new TypeError(`${path}: a real node takes only ${names}`);
      if (name in regionalRanges && policy !== "regional")
        throw new TypeError(`${path}: does nothing without the regional policy`);
      return [name, readers[name as keyof ProtocolTuning](path, value)];
    }),
  );
}
