import { expect, test } from "vitest";
import {
  errorOf,
  recordings,
  simulateDeployment,
  tolerances,
} from "../../../scripts/fidelity/deployments/programme.mjs";
import { sumBy } from "../../../src/kernel/sum.ts";
import { parseScenario } from "../../../src/library/scenarios.ts";
import { deploymentScenario } from "../../../src/tools/import/deployment-scenario.ts";
import { readMemberlistConfiguration } from "../../../src/tools/import/memberlist/read.ts";
import { run } from "../../running.ts";
import { isRelease, sampleSeed } from "../../tier.ts";

// The small version of the table in scripts/fidelity/README.md.
const simulator = { run, parse: parseScenario, read: readMemberlistConfiguration, write: deploymentScenario };

const slow = { timeout: 600_000 };
const results = new Map();

function runOf(recording, seed) {
  const key = `${recording.name} ${seed}`;
  if (!results.has(key)) results.set(key, simulateDeployment(simulator, recording, seed));
  return results.get(key);
}

const sample = (recording, figure, length) =>
  Array.from({ length }, (_, index) => runOf(recording, 10 * (sampleSeed - 1) + index + 1)[figure]);

/** Small clusters vary more, and cost less. */
const simulated = (recording, figure) => sample(recording, figure, isRelease ? 10 : recording.nodes < 30 ? 3 : 1);

/** These differ between seeds by more than their tolerances. */
const outageFigures = ["allDeadMs", "droppedPackets"];

test.each(recordings)("the imported configuration of $name agrees with its recording", slow, (recording) => {
  for (const [name, recorded] of Object.entries(recording.figures)) {
    if (name === "falseDeaths" || outageFigures.includes(name)) continue;
    expect.soft(Math.abs(errorOf(recorded, simulated(recording, name))), name).toBeLessThan(tolerances[name]);
  }
});

test.each(recordings.filter(({ figures }) => outageFigures.some((name) => name in figures)))(
  "the outage of $name is within two standard errors of its tolerance",
  slow,
  (recording) => {
    for (const name of outageFigures.filter((each) => each in recording.figures)) {
      const errors = sample(recording, name, 10).map((value) => errorOf(recording.figures[name], [value]));
      const mean = sumBy(errors, Number) / errors.length;
      const variance = sumBy(errors, (error) => (error - mean) ** 2) / (errors.length - 1);
      expect.soft(Math.abs(mean) - 2 * Math.sqrt(variance / errors.length), name).toBeLessThan(tolerances[name]);
      // The fixed sample needs no allowance for chance, and so shows a smaller drift.
      const limit = recording.name === "mimir-30" && name === "allDeadMs" ? 0.32 : tolerances[name];
      if (sampleSeed === 1) expect.soft(Math.abs(mean), name).toBeLessThan(limit);
    }
  },
);

const mostRecorded = ({ figures: { falseDeaths = [0] } }) => Math.max(...falseDeaths);
const lokiOutage = recordings.find(({ name }) => name === "loki-16");

test.each(recordings.filter((one) => one !== lokiOutage))(
  "no run of $name has more false deaths than were recorded",
  slow,
  (recording) => expect(Math.max(...simulated(recording, "falseDeaths"))).toBeLessThanOrEqual(mostRecorded(recording)),
);

// The real library has them in 33 of 250 runs. At that rate, over 99 % of samples pass.
test("few runs of loki-16 have false deaths", slow, () => {
  const deaths = sample(lokiOutage, "falseDeaths", 10).filter(Boolean);
  expect(deaths.length).toBeLessThanOrEqual(4);
  // One node has twelve live peers to declare it dead. One run in a hundred has a second victim, so a drawn sample may.
  expect(deaths.filter((count) => count > 12).length).toBeLessThanOrEqual(sampleSeed === 1 ? 0 : 1);
});
