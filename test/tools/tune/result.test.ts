import { expect, test } from "vitest";
import { isGain, tuningScorecard, warningsOn } from "../../../src/tools/tune/plan/result.ts";
import { scenarioOf } from "../../measure/support.ts";

const runsWith = (name: string, values: readonly (number | null)[]) =>
  values.map((value, seed) => ({ seed, metrics: { [name]: value } }));
const memberlist = { duration: "9 s", cluster: { nodes: 3 }, protocol: { preset: "memberlist-lan" } };

test.each([
  [[1e9, 1.5e9], []],
  [[1e9, null], ["membership is incomplete at the end of 1 of 2 seeds (0 with the present settings)"]],
])("settings with the membership times %j get the warnings %j", (times, warnings) => {
  const plan = { scenario: scenarioOf(memberlist), objectives: [] };
  const [runs, usual] = [times, [1e9, 1e9]].map((all) => runsWith("membership.time", all));
  expect(warningsOn(plan, ["protocol.retransmitMult=1"], runs, usual)).toEqual(warnings);
});

test.each([
  [[0, 9e9], [0, 0], 0],
  [[0, 0], [0, 0], 1],
])("with splits of %j before and %j after, a new rejoin interval gets %i warnings", (before, after, count) => {
  const faults = [{ at: "2 s", for: "3 s", partition: [[1], [2, 3]] }];
  const scenario = scenarioOf({ ...memberlist, faults });
  const [usual, runs] = [before, after].map((all) => runsWith("recovery.split", all));
  expect(warningsOn({ scenario, objectives: [] }, ["protocol.rejoinInterval=1s"], runs, usual)).toHaveLength(count);
});

test("the scorecard says what a saving costs in another row", () => {
  const scenario = scenarioOf({ duration: "9 s", cluster: { nodes: 3 } });
  const side = (name, time, bytes) => ({
    ...{ name, settings: [], values: [], meets: true },
    runs: [1, 2, 3].map((seed) => ({ seed, metrics: { "membership.time": time, "bytes.wire": bytes } })),
  });
  const sides = [side("present", 1e9, 200), side("tuned", 4e9, 100)];
  const { rows, sentences } = tuningScorecard({ scenario, space: { axes: [] }, objectives: [] }, sides);
  expect([rows.map(({ label, cells }) => [label, ...cells.map(({ ratio }) => ratio)]), sentences]).toEqual([
    [
      ["start-up", undefined, "4.0×"],
      ["wire bytes", "2.0×", undefined],
    ],
    [],
  ]);
});

// With two degrees of freedom, 95 % needs t > 4.30. Savings of 2, 3 and 4 have t = 5.20, and 1, 2 and 3 have 3.46.
test.each([
  ["minimize", "bytes.wire", [998, 997, 996], true],
  ["minimize", "bytes.wire", [999, 998, 997], false],
  ["minimize", "bytes.wire", [1002, 1003, 1004], false],
  ["maximize", "protocol.rounds", [1002, 1003, 1004], true],
  ["minimize", "dissemination.published", [998, 997, 996], true],
])("to %s %s from 1000, %j is a gain: %s", (direction, name, values, expected) => {
  expect(isGain({ metric: { name }, direction }, runsWith(name, values), runsWith(name, [1000, 1000, 1000]))).toBe(
    expected,
  );
});
