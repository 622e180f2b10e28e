import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { compareWithBaseline, loadScenario, simulateAll } from "gossipsim";

// With other settings the results differ, so the stored values must appear as `before`.
const report = await simulateAll(loadScenario("members.yaml", { set: ["protocol.probeInterval=700ms"] }), { jobs: 1 });
const file = "reports/baselines/members.yaml";
const { changes } = compareWithBaseline(report, file);
for (const name of ["bytes.total", "protocol.messages.ping"]) {
  const stored = JSON.parse(readFileSync(file, "utf8").split(`\n  ${name}: `)[1].split("\n")[0]);
  assert.equal(changes.find(({ metric }) => metric.name === name)?.before, (stored[0] + stored[1]) / 2);
}
const [run] = JSON.parse(readFileSync("reports/members/report.json", "utf8")).runs;
assert.deepEqual(
  Object.keys(run.metrics).filter((name) => !(name in report.runs[0].metrics)),
  [],
);
