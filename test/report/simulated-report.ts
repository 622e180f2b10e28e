import { buildReport, type Report } from "../../src/report/run/report.ts";
import { measuredRun } from "../running.ts";
import { parse } from "../scenario/support.ts";

/** The report of a scenario with these fields, for each of its seeds. */
export function reportOf(fields: string): Report {
  const scenario = parse(`name: small\n${fields}\n`, { file: "small.yaml" });
  const runs = scenario.seeds.map((seed) => measuredRun(scenario, seed));
  return buildReport(scenario, runs);
}
