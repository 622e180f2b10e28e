import { join } from "node:path";
import { expect, it } from "vitest";
import { fingerprint } from "../../src/measure/events/fingerprint.ts";
import { buildReport, serializeReport } from "../../src/report/run/report.ts";
import type { Scenario } from "../../src/scenario/scenario.ts";
import { repository } from "../cli/support.ts";
import { measuredRun, run } from "../running.ts";
import { parseFile } from "../scenario/support.ts";
import { isRelease } from "../tier.ts";

/** The project's scenarios, some cut short: what makes runs differ shows within moments. */
const cases: readonly [name: string, overrides: readonly string[]][] = [
  ["quickstart", []],
  ["partition", ["duration=35 s"]],
  ["stamps-delta", ["duration=3 s"]],
  ["thirteen-regions-2-1", ["duration=0.8 s", "stop="]],
  [
    "ocean-loss",
    [
      "duration=3 s",
      "workload=[{ use: cockroach-2.1 }]",
      "faults=[{ at: 1 s, for: 1 s, degrade: { between: [1, europe], latency: x2, rate: 5 Mbit/s } }]",
    ],
  ],
  ["thin-links", ["duration=2 s", "stop="]],
  ["reference/in-phase-9", ["duration=3 s", "network.transport={ kind: grpc-tls, compression: snappy }"]],
];

const load = (name: string, overrides: readonly string[]) =>
  parseFile(join(repository, "scenarios", `${name}.yaml`), overrides);

function report(scenario: Scenario, seed: number, wire: "counted" | "encoded"): { text: string; fingerprint: string } {
  const one = measuredRun(scenario, seed, wire);
  return { text: serializeReport(buildReport(scenario, [one])), fingerprint: one.fingerprint };
}

const reports = new Map<string, ReturnType<typeof report>>();

/** The report with counted messages, which several tests compare with. */
function counted(name: string, overrides: readonly string[], seed = 1) {
  const key = `${name} ${overrides} ${seed}`;
  if (!reports.has(key)) reports.set(key, report(load(name, overrides), seed, "counted"));
  return reports.get(key)!;
}

/** Encoding is slow, and test/node-versions.sh also compares a run of thirteen regions. */
const encoded = cases.filter(([name]) => isRelease || name !== "thirteen-regions-2-1");

it.each(encoded)("%s gives byte-identical reports with messages counted or encoded", (name, overrides) => {
  const scenario = load(name, overrides);
  expect(report(scenario, 1, "encoded").text).toBe(counted(name, overrides).text);
});

it.each(cases)("%s runs identically with and without measurements", (name, overrides) => {
  const scenario = load(name, overrides);
  const alone = fingerprint();
  run(scenario, { seed: 1, probes: [alone] });
  expect(alone.digest()).toBe(counted(name, overrides).fingerprint);
});

it("fingerprints are the recorded ones on every machine and version of Node.js", async () => {
  const lines = cases.flatMap(([name, overrides]) =>
    [1, 2].map((seed) => `${name} ${overrides.join(" ")} seed ${seed}: ${counted(name, overrides, seed).fingerprint}`),
  );
  await expect(`${lines.join("\n")}\n`).toMatchFileSnapshot("fingerprints.txt");
});
