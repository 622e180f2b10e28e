import type { Measurements } from "../../../measure/measurements.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { Verdict } from "./verdicts.ts";

interface MeasuredRun {
  readonly seed: number;
  readonly measurements: Pick<Measurements, "invariants">;
}

/** A verdict on the protocol's invariants; none where the scenario does not expect that they hold. */
export function invariantVerdicts(expected: Scenario["invariants"], runs: readonly MeasuredRun[]): Verdict[] {
  if (expected === null) return [];
  const values = runs.map(({ seed, measurements }) => ({ seed, value: measurements.invariants == null ? 0 : 1 }));
  const broken = runs.find(({ measurements }) => measurements.invariants != null);
  const met = broken === undefined;
  const value = met ? 0 : 1;
  const seed = runs.length > 1 && !met ? ` (seed ${broken.seed})` : "";
  return [
    {
      subject: "invariants",
      metric: "invariants",
      unit: "count",
      label: "runs in which an invariant of the protocol did not hold",
      met,
      finding: met ? "all hold" : `${broken.measurements.invariants?.text}${seed}`,
      over: "worst",
      bounds: [{ bound: "max", limit: 0, value, met, worstSeed: broken?.seed ?? runs[0]?.seed ?? 0 }],
      values,
    },
  ];
}
