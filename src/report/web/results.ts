import "./results.css";
import type { CurvesData } from "../html/convergence-block.ts";
import type { SweepData } from "../html/sweep-data.ts";
import { startConvergence } from "./convergence.ts";
import { readBlock } from "./page-data.ts";
import { filterScenarios } from "./scenario-filters.ts";
import { startPlane } from "./sweep-plane.ts";

/** Starts what the pages of compare, check and sweep have beside the viewer of runs. */
export function startResults(): void {
  const [scenarios, convergence, plane] = ["scenarios", "convergence", "plane"].map((id) =>
    document.getElementById(id),
  );
  const [curves, sweep] = [readBlock<CurvesData>("curves"), readBlock<SweepData>("sweep")];
  if (scenarios) filterScenarios(scenarios);
  if (convergence && curves !== null) startConvergence(convergence, curves.header);
  if (plane && sweep !== null) startPlane(plane, sweep.header);
}
