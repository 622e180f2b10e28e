import { expect, test } from "vitest";
import { metricByName } from "../../../src/scenario/metrics/catalog.ts";
import { badnessOf } from "../../../src/tools/explore/search/goal.ts";

function badness(name: string, value: number | null): number {
  const trial = { failures: [], strain: 0, situations: [], metrics: { [name]: value } };
  return badnessOf({ kind: "metric", metric: metricByName.get(name)! }, trial);
}

test.each(["membership.time", "gauge.sum.time", "overlay.diameter", "detection.dead.max", "recovery.connections"])(
  "no run is worse than one that never reached %s",
  (name) => expect(badness(name, null)).toBe(Number.POSITIVE_INFINITY),
);

test.each(["dissemination.t99.p50", "catchUp.max", "recovery.bytes", "detection.paused.max"])(
  "a run with nothing to measure for %s is the least interesting",
  (name) => expect(badness(name, null)).toBe(Number.NEGATIVE_INFINITY),
);

test("a lower share of deliveries is worse, and so is a longer time", () => {
  expect(badness("dissemination.delivered", 0.5)).toBeGreaterThan(badness("dissemination.delivered", 1));
  expect(badness("membership.time", 2)).toBeGreaterThan(badness("membership.time", 1));
});
