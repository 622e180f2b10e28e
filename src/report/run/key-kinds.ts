import type { Measurements } from "../../measure/measurements.ts";
import { unpublishedPatterns } from "../../measure/updates/measured-keys.ts";
import { formatPatterns } from "../subject.ts";
import type { Report } from "./report.ts";

/** `config, load:*`; null where all keys are measured, or none was published. */
export function formatKeys(
  runs: readonly { readonly measurements: Pick<Measurements, "dissemination"> }[],
): string | null {
  return formatPatterns(runs.flatMap(({ measurements }) => measurements.dissemination.keys ?? []));
}

/** Names the keys of the workload that no run published; null for none. */
export function formatUnpublished({ runs, scenario }: Report): string | null {
  if (scenario.measure.keys !== undefined || runs[0]?.measurements.dissemination.keys === undefined) return null;
  const kinds = runs.flatMap(({ measurements }) => measurements.dissemination.byKey);
  const patterns = kinds.flatMap(({ pattern, published }) => (pattern !== undefined && published > 0 ? pattern : []));
  const absent = formatPatterns(unpublishedPatterns(scenario, patterns));
  return absent && `not published in the measured time: ${absent}`;
}
