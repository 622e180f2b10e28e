import { expect, test } from "vitest";
import { defineScenario } from "../../../src/library/scenarios.ts";
import type { Measurements } from "../../../src/measure/measurements.ts";
import { expectationId, expectedById, measuredExpectations } from "../../../src/runner/jobs/run-expectations.ts";

function expecting(limits: object) {
  return defineScenario({
    name: "limits",
    duration: "30 s",
    cluster: { nodes: 4 },
    network: { sites: { latency: "1 ms" } },
    workload: [{ key: "config", from: 1, at: "12 s", size: "8 B" }],
    faults: [{ at: "15 s", crash: 4 }],
    measure: { from: "10 s", to: "20 s" },
    expect: limits as never,
  });
}

test.each([
  ["bytes.total", { max: "1 MB" }, 0],
  ["bytes.total", { max: "1 MB", from: "10 s", to: "20 s" }, 0],
  ["bytes.total", { max: "1 MB", from: "11 s", to: "20 s" }, 1],
  ["bytes.total", { max: "1 MB", from: "10 s", to: "19 s" }, 1],
  ["bytes.total", { max: "1 MB", nodes: 2 }, 1],
  ["dissemination.delivered", { min: "99 %", keys: "config" }, 1],
  ["membership.time", { max: "1 s" }, 0],
  ["dissemination.t99", { max: "1 s" }, 1],
  ["detection.connections", { max: "1 s" }, 1],
  ["detection.undetected", { max: 0 }, 0],
])("%s with %j needs %i measurements beside a run's metrics", (metric, limit, count) => {
  expect(measuredExpectations(expecting({ [metric]: limit }))).toHaveLength(count);
});

test.each([
  ["bytes.total", { max: "1 MB", nodes: 2 }, { min: "1 kB", max: "2 MB", over: "mean" }, true],
  ["bytes.total", { max: "1 MB", nodes: 2 }, { nodes: 3 }, false],
  ["dissemination.t100", { max: "1 s" }, { max: "2 s" }, false],
  ["dissemination.t100", { max: "1 s" }, { share: "90 %" }, false],
  ["dissemination.t100", { max: "1 s", share: "99 %" }, { share: "90 %" }, true],
])("the value kept for %s with %j still serves after the edit %j: %s", (metric, limit, edit, serves) => {
  const idOf = (written: object) => expectationId(expecting({ [metric]: written }).expect[0]!);
  expect(idOf({ ...limit, ...edit }) === idOf(limit)).toBe(serves);
});

test("a run keeps each value under its own expectation, 0 included, and nothing that JSON cannot hold", () => {
  const scenario = expecting({
    "bytes.total": [{}, { nodes: 2 }, { nodes: 3 }].map((one) => ({ ...one, max: "1 MB" })),
  });
  const expected = [{ value: 5 }, { value: 0 }, { value: Infinity }];
  const [, second, third] = scenario.expect.map(expectationId);
  expect(expectedById(scenario, { expected } as unknown as Measurements)).toEqual({
    [second!]: { value: 0 },
    [third!]: { value: null, why: "nothing" },
  });
});

test.each([
  [undefined, {}],
  [null, { invariants: { value: 0 } }],
  [{}, { invariants: { value: 1 } }],
])("invariants that gave %j are kept as %j", (invariants, kept) => {
  expect(expectedById(expecting({}), { expected: [], invariants } as unknown as Measurements)).toEqual(kept);
});
