import { formatBytes, formatCount, formatMonthly, secondsPerMonth } from "../kernel/units.ts";
import type { Measurements } from "../measure/measurements.ts";
import { isBilledMetric } from "../scenario/metrics/meaning.ts";
import { visibleLine } from "./safe-text.ts";

/** What cloud providers bill: all bytes that leave a site, headers and acknowledgements included. */
export const crossSiteMetric = "steady.crossSiteWirePerSecond";

interface BilledScenario {
  readonly assumed?: readonly string[] | undefined;
  readonly cluster: { readonly places: readonly { readonly site: string }[] };
  readonly network: { readonly pricePerGB?: number };
}

export function spansSites({ cluster: { places } }: BilledScenario): boolean {
  return places.some(({ site }) => site !== places[0]?.site);
}

/** Follows a figure that rests on guesses. */
export function formatAssumed({ assumed }: Pick<BilledScenario, "assumed">): string {
  return assumed === undefined ? "" : ` (assumed: ${visibleLine(assumed.join(", "))})`;
}

/** Follows the values or the name of these metrics, if one of them is billed. */
export function formatAssumedFor(scenario: Pick<BilledScenario, "assumed">, ...metrics: readonly string[]): string {
  return metrics.some(isBilledMetric) ? formatAssumed(scenario) : "";
}

/** The same as a note on a chart, since a long heading gets cut. */
export function assumedNotes(scenario: Pick<BilledScenario, "assumed">, ...metrics: readonly string[]): string[] {
  const assumed = formatAssumedFor(scenario, ...metrics);
  return assumed === "" ? [] : [`traffic between sites rests on guesses${assumed}`];
}

/** `4,100 GB/month, costing 82.00 at 0.02 per GB`. */
export function formatMonthlyBill(bytesPerSecond: number, scenario: BilledScenario): string {
  const { pricePerGB } = scenario.network;
  const volume = formatMonthly(bytesPerSecond) + formatAssumed(scenario);
  if (pricePerGB === undefined) return volume;
  const cost = ((bytesPerSecond * secondsPerMonth) / 1e9) * pricePerGB;
  return `${volume}, costing ${cost < 1000 ? cost.toFixed(2) : formatCount(cost)} at ${pricePerGB} per GB`;
}

export function formatBill(bytesPerSecond: number, scenario: BilledScenario): string {
  return `${formatBytes(bytesPerSecond)}/s on the wire: ${formatMonthlyBill(bytesPerSecond, scenario)}`;
}

/** Follows a bill that extrapolates a month from a provisional rate. */
export function doubtAbout(runs: readonly { readonly measurements: Measurements }[]): string {
  return runs.some(({ measurements }) => measurements.bytes.unsteady) ? " (not steady)" : "";
}
