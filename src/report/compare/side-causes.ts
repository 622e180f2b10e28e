import { causesInRun } from "../run/causes/causes.ts";
import type { Report } from "../run/report.ts";
import { sharedCauses } from "../shared-causes.ts";

interface Side extends Pick<Report, "runs"> {
  readonly side: { readonly name: string };
  readonly report: Report;
}

/** What `run` would name as causes, once for the sides that share one. */
export function causesOnSides({ sides }: { readonly sides: readonly Side[] }): string[] {
  return sharedCauses(
    sides.map(({ side, runs, report: { scenario, interrupted } }) => ({
      name: side.name,
      causes: interrupted?.isCutShort ? [] : runs.flatMap(({ measurements }) => causesInRun(measurements, scenario)),
    })),
  );
}
