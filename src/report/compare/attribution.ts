import { isOf, traitsOf } from "../../scenario/metrics/catalog.ts";
import type { Traits } from "../../scenario/metrics/metric.ts";
import { bySize, type Change, type Comparison, isUnclear } from "./comparison.ts";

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

/** A program's payload has no known components, so it is told apart by transport. */
const transportMetrics = ["protocol.bytes.tcp", "protocol.bytes.udp"];

/** Whether a change of the bytes may be attributed to this metric. */
export function isPartOfBytes(name: string): boolean {
  return traitsOf(name).partOf !== undefined || transportMetrics.includes(name);
}

/** The areas of which any part changed. */
export function attribute({ changes }: Comparison): Attribution[] {
  const those = (fits: (metric: Change["metric"]) => boolean) => changes.filter(({ metric }) => fits(metric));
  const partsOf = (whole: Traits["partOf"]) => those(({ name }) => traitsOf(name).partOf === whole).sort(byAmount);
  const total = (name: string) => changes.find(({ metric }) => metric.name === name) ?? null;
  const areas: Attribution[] = [
    {
      area: "bytes",
      total: total("bytes.total"),
      parts: partsOf("bytes.total"),
      keys: partsOf("bytes.infos"),
      ownParts: partsOf("bytes.envelope"),
    },
    {
      area: "wire",
      total: total("bytes.wire"),
      // The payload has its own area.
      parts: partsOf("bytes.wire").filter(({ metric }) => metric.name !== "wire.protobuf"),
      keys: [],
    },
    { area: "time", total: null, parts: those(isSpeed).sort(byShare), keys: [] },
    { area: "overlay", total: null, parts: those(isOfOverlay).sort(byShare), keys: [] },
  ];
  const transports = those(({ name }) => transportMetrics.includes(name)).sort(byAmount);
  return areas
    .map((one) => (one.area === "bytes" && one.parts.length === 0 ? { ...one, parts: transports } : one))
    .filter(({ parts }) => parts.length > 0);
}

function isSpeed({ name, unit }: Change["metric"]): boolean {
  return traitsOf(name).reach !== undefined || (unit === "ns" && isOf(name, "membership", "settling", "age"));
}

function isOfOverlay({ name }: Change["metric"]): boolean {
  return isOf(name, "connections", "overlay", "hops");
}

function byAmount(a: Change, b: Change): number {
  return amount(b) - amount(a);
}

/** Over several seeds, changes that may be chance come last. */
function byShare(a: Change, b: Change): number {
  return Number(isUnclear(a)) - Number(isUnclear(b)) || bySize(a, b);
}

function amount({ difference }: Change): number {
  return Math.abs(difference ?? Number.POSITIVE_INFINITY);
}
