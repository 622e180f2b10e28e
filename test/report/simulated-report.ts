import { buildReport, type Report } from "../../src/report/run/report.ts";
import { parseScenario } from "../../src/scenario/parse.ts";
import { measure, run } from "../running.ts";

/** The report of a scenario with these fields, for each of its seeds. */
export function reportOf(fields: string): Report {
  const read = () => {
    throw new Error("no such file");
  };
  const scenario = parseScenario({ file: "small.yaml", text: `name: small\n${fields}\n`, read });
  const runs = scenario.seeds.map((seed) => {
    const measuring = measure(scenario);
    run(scenario, { seed, probes: measuring.probes, wire: "counted" });
    return { seed, fingerprint: "", course: measuring.course(), measurements: measuring.measurements() };
  });
  return buildReport(scenario, runs);
}
