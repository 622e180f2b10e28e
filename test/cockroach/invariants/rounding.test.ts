import { expect, test } from "vitest";
import { invariantsProbe } from "../../../src/cockroach/invariants/invariants-probe.ts";
import { parseScenario } from "../../../src/index.ts";
import { record } from "../../simulation/support.ts";

test("N5: the invariants allow for the original's rounding at 27 nodes", { tags: "slow" }, () => {
  const scenario = parseScenario(`name: s
duration: 2.5 s
cluster: { nodes: 27 }
network: { sites: { latency: 1 ms } }
expect: { invariants: hold }`);
  const invariants = invariantsProbe(scenario);
  const nodes: { outgoing: { maxSize: number } }[] = [];
  record(scenario, { probes: [...invariants.probes, { nodeUp: (_, __, node) => void nodes.push(node) }] });
  expect(nodes.map(({ outgoing }) => outgoing.maxSize)).toEqual(Array(27).fill(4));
  expect(invariants.broken()).toBeNull();
});
