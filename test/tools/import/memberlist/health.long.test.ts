import { expect, test } from "vitest";
import { deploymentScenario } from "../../../../src/tools/import/deployment-scenario.ts";
import { reportOf } from "../../../report/simulated-report.ts";
import { read, samples } from "./samples.ts";

test.each(samples)("$name forms, and recovers from each suggested fault", ({ text, nodes = null, pods }) => {
  const found = read(text, { nodes });
  const scenario = deploymentScenario(found, "sample", "f").replace(/^name:.*/m, "");
  const faults = [...scenario.matchAll(/^# ( {2}- .*)/gm)].map(([, fault]) => `faults:\n${fault}`);
  expect(faults.length).toBe(pods["single-binary"] === 1 ? 0 : 2);
  for (const fault of ["", ...faults]) {
    const { membership, detection } = reportOf(scenario + fault).runs[0].measurements;
    expect([fault, membership.complete, detection.undetected]).toEqual([fault, true, 0]);
    // With one seed, nodes learn of each other by gossip, and what that misses waits for the first push/pull.
    expect(membership.time).toBeLessThan(found.deployment.seeds === 1 ? 65e9 : 10e9);
  }
});
