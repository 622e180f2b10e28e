import { expect, test } from "vitest";
import { FaultLog } from "../../../src/measure/impact/active-fault.ts";
import { Paths } from "../../../src/measure/world/paths.ts";
import { scenarioOf } from "../support.ts";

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

test("only a permanent barrier keeps nodes from ever connecting", () => {
  const paths = lineUnder({ linkDown: { between: [1, 2] }, for: "1 s" });
  expect(paths.isBarred(1, 4)).toBe(false);
  paths.barriers = [{ hitsFrom: (from, to) => from === 3 && to === 4 }];
  expect([paths.isBarred(1, 3), paths.isBarred(1, 4), paths.isBarred(4, 1)]).toEqual([false, true, false]);
});
