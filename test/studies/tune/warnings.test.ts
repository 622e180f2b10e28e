import { expect, test } from "vitest";
import { warningsOn } from "../../../src/studies/tune/plan/warnings.ts";
import { scenarioOf } from "../../measure/support.ts";

test.each([
  [[1e9, 1.5e9], []],
  [[1e9, null], ["membership is incomplete at the end of 1 of 2 seeds (0 with the present settings)"]],
  [[3e9, 5e9], ["membership.time grows from 1 s to 4 s"]],
])("settings with the membership times %j get the warnings %j", (times, warnings) => {
  const scenario = scenarioOf({ duration: "9 s", cluster: { nodes: 3 }, protocol: { preset: "memberlist-lan" } });
  const runsWith = (all) => all.map((time, seed) => ({ seed, metrics: { "membership.time": time } }));
  expect(
    warningsOn({ scenario, objectives: [] }, ["protocol.retransmitMult=1"], runsWith(times), runsWith([1e9, 1e9])),
  ).toEqual(warnings);
});
