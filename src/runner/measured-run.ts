import type { measure } from "../measure/measure.ts";
import type { Run } from "../report/run/report.ts";

/** What a report keeps of a run that has ended. */
export function measuredRun(seed: number, measured: ReturnType<typeof measure>): Run {
  return {
    seed,
    fingerprint: measured.fingerprint(),
    course: measured.course(),
    measurements: measured.measurements(),
  };
}
