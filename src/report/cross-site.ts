import { formatCount, formatMonthly, secondsPerMonth } from "../kernel/units.ts";
import { hasSeveralSites } from "../scenario/cluster/settings.ts";
import { traitsOf } from "../scenario/metrics/catalog.ts";
import { visibleLine } from "./safe-text.ts";

/** What cloud providers bill: all bytes that leave a site, headers and acknowledgements included. */
export const crossSiteMetric = "steady.crossSiteWirePerSecond";

export const beforeFaultsMetric = "beforeFaults.crossSiteWirePerSecond";

interface BilledScenario {
  readonly assumed?: readonly string[] | undefined;
  readonly cluster: { readonly places: readonly { readonly site: string }[] };
}

export function spansSites({ cluster: { places } }: BilledScenario): boolean {
  return hasSeveralSites(places);
}

/** Follows a figure that rests on guesses. */
export function formatAssumed({ assumed }: Pick<BilledScenario, "assumed">): string {
  return assumed === undefined ? "" : ` (assumed: ${visibleLine(assumed.join(", "))})`;
}

/** Follows the values or the name of these metrics, if one of them is billed. */
export function formatAssumedFor(scenario: Pick<BilledScenario, "assumed">, ...metrics: readonly string[]): string {
  return metrics.some((name) => traitsOf(name).isBilled) ? formatAssumed(scenario) : "";
}

/** The same as a note on a chart, since a long heading gets cut. */
export function assumedNotes(scenario: Pick<BilledScenario, "assumed">, ...metrics: readonly string[]): string[] {
  const assumed = formatAssumedFor(scenario, ...metrics);
  return assumed === "" ? [] : [`traffic between sites rests on guesses${assumed}`];
}

/** For each side's steady rate across sites, the volume in a month and, with a price, the bill. */
export function monthlyRows(
  rates: readonly { readonly value: number | null }[],
  sides: readonly { readonly pricePerGB?: number | undefined }[],
): [label: string, texts: string[]][] {
  const volumes = rates.map(({ value }) => (value === null ? "–" : formatMonthly(value).replace("/month", "")));
  const bills = rates.map(({ value }, side) => {
    const price = sides[side]?.pricePerGB;
    if (value === null || price === undefined) return "–";
    const cost = ((value * secondsPerMonth) / 1e9) * price;
    return cost < 1000 ? cost.toFixed(2) : formatCount(cost);
  });
  const rows: [string, string[]][] = [
    ["across sites a month", volumes],
    ["monthly bill", bills],
  ];
  return rows.filter(([, texts]) => texts.some((text) => text !== "–"));
}
