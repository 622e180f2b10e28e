import { fileURLToPath } from "node:url";
import { loadScenarios } from "../../../dist/runner/files/load-scenarios.js";

const root = fileURLToPath(new URL("../../..", import.meta.url));

/** A scenario of scenarios/reference-latency, with assignments as of `--set`. */
export function load(file, set = []) {
  const { loaded, problems } = loadScenarios([`scenarios/reference-latency/${file}.yaml`], set, { cwd: root });
  if (problems.length > 0) throw new Error(problems.join("\n"));
  return loaded[0].scenario;
}
