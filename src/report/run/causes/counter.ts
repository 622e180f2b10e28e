import type { Measurements } from "../../../measure/measurements.ts";

/** One of the protocol's own metrics; 0 if it has none of that name. */
export function counterOf({ protocol }: Measurements, counter: string): number {
  return protocol?.counters.find(({ name }) => name === counter)?.value ?? 0;
}
