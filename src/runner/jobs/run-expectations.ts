import { createHash } from "node:crypto";
import type { ExpectedValue, Measurements } from "../../measure/measurements.ts";
import type { Expectation } from "../../scenario/expect/settings.ts";
import { measureWindow } from "../../scenario/measure-window.ts";
import { metricByName, traitsOf } from "../../scenario/metrics/catalog.ts";
import type { Scenario } from "../../scenario/scenario.ts";

// Most expectations are judged from the metrics that every run of a sweep keeps, so that a budget can be changed
// without running anything again. The others are part of what a run measures, and of its key.

/** The expectations whose values are not among the metrics of a run, without what does not affect those values. */
export function measuredExpectations(scenario: Scenario): Expectation[] {
  return scenario.expect.filter((expectation) => isMeasuredApart(expectation, scenario)).map(essenceOf);
}

export function isMeasuredApart(expectation: Expectation, scenario: Scenario): boolean {
  return !hasUsualScope(expectation, scenario) || essenceOf(expectation).max !== null;
}

/** Whether it is about the part of a run that the metrics are of. */
export function hasUsualScope({ metric, scope: { keys, nodes, from, to } }: Expectation, scenario: Scenario): boolean {
  const window = measureWindow(scenario);
  const isUsualTime =
    !metricByName.get(metric)?.qualifiers.includes("window") || (from === window.from && to === window.to);
  return keys === null && nodes === null && isUsualTime;
}

/** What is still under way counts once it has outlived the limit, so there the limit affects the value. */
function essenceOf({ metric, scope, max, share }: Expectation): Expectation {
  const { reach, family, statistic } = traitsOf(metric);
  const limit = reach !== undefined || (family === "detection" && statistic !== undefined) ? max : null;
  return { metric, scope, over: "worst", min: null, max: limit, ...(share === undefined ? {} : { share: 1 }) };
}

/** Under which a run keeps the value of an expectation. A digest, since a scope may list thousands of nodes. */
export function expectationId(expectation: Expectation): string {
  return createHash("sha256")
    .update(JSON.stringify(essenceOf(expectation)))
    .digest("hex")
    .slice(0, 16);
}

/** Under which a run keeps the number of its broken invariants. */
export const invariantsId = "invariants";

/** What a run keeps for its expectations. */
export function expectedById(
  scenario: Scenario,
  { expected, invariants }: Measurements,
): Record<string, ExpectedValue> {
  const values = scenario.expect.flatMap((expectation, index) => {
    if (!isMeasuredApart(expectation, scenario)) return [];
    const { note: _, ...found } = expected[index] ?? nothing;
    // JSON has no infinity.
    return [
      [expectationId(expectation), found.value === null || Number.isFinite(found.value) ? found : nothing] as const,
    ];
  });
  const broken = invariants === undefined ? [] : [[invariantsId, { value: invariants === null ? 0 : 1 }] as const];
  return Object.fromEntries<ExpectedValue>([...values, ...broken]);
}

const nothing: ExpectedValue = { value: null, why: "nothing" };
