import { expect, test } from "vitest";
import { FaultLog } from "../../../src/measure/impact/active-fault.ts";
import { Paths } from "../../../src/measure/world/paths.ts";
import { scenarioOf } from "../support.ts";

test("only a permanent barrier keeps nodes from ever connecting", () => {
  const faults = [{ at: "1 s", linkDown: { between: [1, 2] }, for: "1 s" }];
  const scenario = scenarioOf({ duration: "5 s", cluster: { nodes: 4, overlay: "line" }, faults });
  const log = new FaultLog(scenario);
  log.fault(1, scenario.faults[0], true, 0);
  const paths = new Paths({ scenario, hasOverlay: true }, {}, log);
  expect(paths.isBarred(1, 4)).toBe(false);
  paths.barriers = [{ hitsFrom: (from, to) => from === 3 && to === 4 }];
  expect([paths.isBarred(1, 3), paths.isBarred(1, 4), paths.isBarred(4, 1)]).toEqual([false, true, false]);
});
