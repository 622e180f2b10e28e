import type { Measurements } from "../../../measure/measurements.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { countOf } from "../../format.ts";
import { visibleLine } from "../../safe-text.ts";
import type { Verdict } from "./verdicts.ts";

interface MeasuredRun {
  readonly seed: number;
  readonly measurements: Pick<Measurements, "appErrors">;
}

/** A violated verdict if the application's callbacks threw, unless the scenario sets its own limit on `app.errors`. */
export function appVerdicts(expect: Scenario["expect"], runs: readonly MeasuredRun[]): Verdict[] {
  const broken = runs.filter(({ measurements }) => measurements.appErrors?.count);
  const [run] = broken;
  if (run === undefined || expect.some(({ metric }) => metric === "app.errors")) return [];
  const values = runs.map(({ seed, measurements }) => ({ seed, value: measurements.appErrors?.count ?? 0 }));
  const worst = values.reduce((a, b) => (b.value > a.value ? b : a));
  const { count = 0, first = [] } = run.measurements.appErrors ?? {};
  const seeds = runs.length === 1 ? "" : ` in seed ${run.seed}; ${broken.length} of ${runs.length} seeds affected`;
  return [
    {
      subject: "app.errors",
      metric: "app.errors",
      unit: "count",
      label: "unhandled errors in the application's callbacks",
      met: false,
      finding: `${visibleLine(first[0]?.text ?? "")} (${countOf(count, "unhandled error")}${seeds})`,
      over: "worst",
      bounds: [{ bound: "max", limit: 0, value: worst.value, met: false, worstSeed: worst.seed }],
      values,
    },
  ];
}
