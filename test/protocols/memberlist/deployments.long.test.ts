import { expect, test } from "vitest";
import {
  errorOf,
  recordings,
  simulateDeployment,
  tolerances,
} from "../../../scripts/fidelity/deployments/programme.mjs";
import { deploymentScenario } from "../../../src/cli/commands/import/deployment-scenario.ts";
import { parseScenario } from "../../../src/library/scenarios.ts";
import { readMemberlistConfiguration } from "../../../src/protocols/memberlist/import/read.ts";
import { run } from "../../running.ts";

// The small version of the table in docs/fidelity.md.
const simulator = { run, parse: parseScenario, read: readMemberlistConfiguration, write: deploymentScenario };

test.each(recordings)(
  "the imported configuration of $name agrees with its recording",
  { timeout: 600_000 },
  (recording) => {
    // Small clusters vary more, and cost less.
    const seeds = process.env.TEST_FULL === "1" ? 10 : recording.nodes < 30 ? 3 : 1;
    const runs = Array.from({ length: seeds }, (_, index) => simulateDeployment(simulator, recording, index + 1));
    const { falseDeaths = [0], ...figures } = recording.figures;
    for (const [name, recorded] of Object.entries(figures))
      expect
        .soft(
          Math.abs(
            errorOf(
              recorded,
              runs.map((one) => one[name]),
            ),
          ),
          name,
        )
        .toBeLessThan(tolerances[name]);
    // One lost refutation is a false death at every observer. Ten recordings cannot rule out such runs, so this compares
    // the median; docs/fidelity.md says how often they occur.
    const deaths = runs.map((one) => one.falseDeaths).sort((a, b) => a - b);
    expect(deaths[deaths.length >> 1]).toBeLessThanOrEqual(Math.max(...falseDeaths));
  },
);
