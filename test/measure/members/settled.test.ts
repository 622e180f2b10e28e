import { expect, test } from "vitest";
import { SettledProbe } from "../../../src/measure/members/settled.ts";
import { start } from "../rig.ts";

function quietSpans(act: (probe: SettledProbe) => unknown): string {
  const probe = new SettledProbe(5);
  start(probe, [1, 2]);
  act(probe);
  probe.ended(100);
  return probe
    .quiet()
    .map(({ from, to }) => `${from}-${to}`)
    .join(" ");
}

test.for([
  ["stays", () => {}, "0-10"],
  ["is refuted", (probe) => probe.viewChanged(40, 1, 2, "alive"), "0-10 40-100"],
  ["dies with its observer", (probe) => [probe.nodeDown(40, 1), probe.nodeUp(60, 1)], "0-10 40-100"],
  ["returns with its observer", (probe) => [probe.suspended(40, 1, true), probe.resumed(60, 1)], "0-10 40-60"],
  [
    "passes to a former member",
    (probe) => [
      probe.replaced(20, 2, 1),
      probe.viewChanged(21, 1, 2, "alive"),
      probe.formerViewChanged(40, 1, 2, "dead", 1),
    ],
    "0-10 40-100",
  ],
])("there is no rest during a suspicion that %s", ([, act, expected]) => {
  expect(quietSpans((probe) => [probe.viewChanged(10, 1, 2, "suspect"), act(probe)])).toBe(expected);
});

test("there is no rest between an outage and its detection", () => {
  expect(quietSpans((probe) => [probe.nodeDown(10, 2), probe.viewChanged(70, 1, 2, "dead")])).toBe("0-10 70-100");
});
