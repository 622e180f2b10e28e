import { expect, test } from "vitest";
import { FaultLog } from "../../src/measure/impact/active-fault.ts";
import { Paths } from "../../src/measure/paths.ts";
import { scenarioOf } from "./support.ts";

function lineUnder(fault: object) {
  const scenario = scenarioOf({
    duration: "5 s",
    cluster: { nodes: 4, overlay: "line" },
    faults: [{ at: "1 s", ...fault }],
  });
  const log = new FaultLog(scenario);
  log.fault(1, scenario.faults[0], true, 0);
  return new Paths({ scenario, hasOverlay: true }, {}, log);
}

test.for([
  [{ degrade: { nodes: 1, loss: "10 %" } }, true],
  [{ degrade: { nodes: 1, rate: "1 Mbit/s" } }, false],
  [{ linkDown: { nodes: 1 } }, false],
  [{ linkDown: { nodes: 1, only: "udp" } }, false],
])("%j loses packets at random: %s", ([fault, isLossy]) => {
  expect(lineUnder(fault).isLossy()).toBe(isLossy);
});

test("only a permanent barrier keeps nodes from ever connecting", () => {
  const paths = lineUnder({ linkDown: { between: [1, 2] }, for: "1 s" });
  paths.keepCut([{ blocks: (from, to) => from === 3 && to === 4 }]);
  expect([paths.mayConnect([1], [3, 4]), paths.mayConnect([1], [4]), paths.mayConnect([4], [1])]).toEqual([
    true,
    false,
    true,
  ]);
});
