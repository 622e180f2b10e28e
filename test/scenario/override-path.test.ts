import { expect, test } from "vitest";
import { metrics } from "../../src/scenario/metrics/catalog.ts";
import { isUnderOwnMetrics } from "../../src/scenario/metrics/own-metrics.ts";
import { overridePath } from "../../src/scenario/override-path.ts";
import { base, refusal } from "./support.ts";

test("every metric is one step, whichever field follows it", () => {
  for (const { name } of metrics.filter(({ name }) => !isUnderOwnMetrics(name)))
    for (const rest of [["max"], ["from"], ["0", "min"], ["nodes", "1"]])
      expect(overridePath(["expect", name, ...rest].join("."))).toEqual(["expect", name, ...rest]);
});

test.each([
  ["dissemination.t99.p50"],
  ["dissemination.t95", "max"],
  ["age.p95", "max"],
  ["age.mean", "mx"],
  ["byte.total"],
])("a mistake in or after %s is reported at the step that has it", (...steps) =>
  expect(overridePath(["expect", ...steps].join("."))).toEqual(["expect", ...steps]),
);

test("an unknown statistic gets the statistics that there are", () => {
  expect(refusal(base, { overrides: ["expect.age.p95.max=1s"] })).toContain("known: age.mean, age.p50");
});
