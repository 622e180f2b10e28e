import { expect, test } from "vitest";
import { sharedKinds, withKindMetrics } from "../../../src/measure/metrics/kind-metrics.ts";

const runWith = (patterns: string, kinds = patterns.length) => ({
  metrics: {
    "workload.kinds": kinds,
    ...Object.fromEntries([...patterns].map((pattern) => [`dissemination.t99.p50.${pattern}`, 0])),
  },
});

test.for([
  ["all runs have both", [runWith("ba"), runWith("ab")], ["a", "b"]],
  ["only some runs have both", [runWith("ab"), runWith("a")], []],
  ["one run has a third without times", [runWith("ab"), runWith("ab", 3)], []],
  ["there is only one", [runWith("a"), runWith("a")], []],
  ["the other side has a further kind", [runWith("a")], ["a"], [runWith("ab")]],
  ["the other side has lost a kind", [runWith("ab")], [], [runWith("a")]],
])("the shared kinds where %s", ([, runs, kinds, others]) => {
  expect(sharedKinds(runs, others)).toEqual(kinds);
});

const kind = (pattern: string, missed = 0) => ({ pattern, t99: { p50: 1 }, deliveries: { done: 3, missed } });

function valuesOf(prefix: string, byKey: object[]) {
  const { metrics } = withKindMetrics({ metrics: {}, measurements: { dissemination: { byKey }, bytes: {} } });
  return Object.entries(metrics).flatMap(([name, value]) =>
    name.startsWith(prefix) ? [[name.slice(prefix.length), value]] : [],
  );
}

test("a single miss gives a kind its own share of deliveries", () => {
  expect(valuesOf("dissemination.delivered.", [kind("a"), kind("b", 1)])).toEqual([["b", 3 / 4]]);
});

test("the first 32 kinds by name have their own times", () => {
  const kinds = Array.from({ length: 33 }, (_, index) => kind(`k${42 - index}`));
  const patterns = valuesOf("dissemination.t99.p50.", kinds).map(([pattern]) => pattern);
  expect([patterns.length, patterns[0], patterns.at(-1)]).toEqual([32, "k10", "k41"]);
});

test("a pattern of over 72 characters has no times, but its losses show under a shortened name", () => {
  const kinds = [kind("a".repeat(72)), kind("b".repeat(73), 1)];
  expect(valuesOf("dissemination.t99.p50.", kinds)).toEqual([["a".repeat(72), 1]]);
  expect(valuesOf("dissemination.delivered.", kinds)).toEqual([["b".repeat(72), 3 / 4]]);
});
