import { keysOf } from "../run/record.ts";
import { type Change, type Comparison, isUnclear } from "./comparison.ts";

/** The causes of a change in one area, the largest first. */
export interface Attribution {
  readonly area: Area;
  /** The sum that the parts make up; null when it did not change, or where there is no sum. */
  readonly total: Change | null;
  readonly parts: readonly Change[];
  /** What the infos' part is of, by prefix of keys. */
  readonly keys: readonly Change[];
  /** What the envelope is of, by the protocol's own parts. */
  readonly ownParts?: readonly Change[];
}

/**
 * `bytes`: protobuf by component. `wire`: what the transport adds. `time`: how fast. `overlay`: connections and hops.
 */
export type Area = "bytes" | "wire" | "time" | "overlay";

/** The areas of which any part changed. */
export function attribute({ changes }: Comparison): Attribution[] {
  const named = (names: readonly string[]) => changes.filter(({ metric }) => names.includes(metric.name));
  const under = (...prefixes: string[]) =>
    changes.filter(({ metric }) => prefixes.some((prefix) => metric.name.startsWith(prefix)));
  const total = (name: string) => changes.find(({ metric }) => metric.name === name) ?? null;
  const areas: Attribution[] = [
    {
      area: "bytes",
      total: total("bytes.total"),
      parts: named(["bytes.infos", "bytes.stamps", "bytes.identity", "bytes.envelope"]).sort(byAmount),
      keys: changes.filter(({ metric }) => keysOf(metric.name) !== null).sort(byAmount),
      ownParts: under("protocol.parts.").sort(byAmount),
    },
    {
      area: "wire",
      total: total("bytes.wire"),
      parts: under("wire.")
        .filter(({ metric }) => !["wire.protobuf", "wire.total"].includes(metric.name))
        .sort(byAmount),
      keys: [],
    },
    {
      area: "time",
      total: null,
      parts: under("membership.time", "settled.", "dissemination.t", "age.").sort(byShare),
      keys: [],
    },
    { area: "overlay", total: null, parts: under("connections.", "overlay.", "hops.").sort(byShare), keys: [] },
  ];
  // A program's payload has no known components, so it is told apart by transport.
  const transports = named(["protocol.bytes.tcp", "protocol.bytes.udp"]).sort(byAmount);
  return areas
    .map((one) => (one.area === "bytes" && one.parts.length === 0 ? { ...one, parts: transports } : one))
    .filter(({ parts }) => parts.length > 0);
}

function byAmount(a: Change, b: Change): number {
  return amount(b) - amount(a);
}

/** Over several seeds, changes that may be chance come last. */
function byShare(a: Change, b: Change): number {
  return Number(isUnclear(a)) - Number(isUnclear(b)) || share(b) - share(a);
}

function amount({ difference }: Change): number {
  return Math.abs(difference ?? Number.POSITIVE_INFINITY);
}

/** A change from no value, or from zero, counts as infinite. */
function share({ relative }: Change): number {
  return Math.abs(relative ?? Number.MAX_VALUE);
}
