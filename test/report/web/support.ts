import { unpackColumns } from "../../../src/measure/recording/columns.ts";
import type { RecordingHeader } from "../../../src/measure/recording/recording.ts";
import { RunModel } from "../../../src/report/web/run-model.ts";
import { parseScenario } from "../../../src/scenario/parse.ts";
import { measure, recorder, run } from "../../running.ts";

/** Six nodes on two sites that lose each other for a second; node 3 crashes and comes back. */
export const smallScenario = `name: small
description: Does the page show what happened?
duration: 6 s
cluster:
  groups: [{ name: west, site: west, nodes: 3 }, { name: east, site: east, nodes: 3 }]
network: { sites: { names: [west, east], latency: 10 ms } }
workload:
  - use: cockroach-2.1
  - { key: "hello:1", from: 1, at: 2 s, size: 100 B }
faults:
  - { partition: [[west], [east]], at: 3 s, for: 1 s }
  - { crash: [3], at: 4500 ms, restart: 500 ms }
`;

export function recordedRun(text = smallScenario, seed = 1) {
  const scenario = parseScenario({ file: "small.yaml", text, overrides: [], read: () => "" });
  const measured = measure(scenario);
  const recording = recorder(scenario, seed);
  run(scenario, { seed, probes: [...measured.probes, recording, recording.afterEnd] });
  const bytes = recording.recording(measured.ages());
  const model = new RunModel(unpackColumns<RecordingHeader>(bytes));
  return { scenario, bytes, model, fingerprint: measured.fingerprint(), measurements: measured.measurements() };
}
