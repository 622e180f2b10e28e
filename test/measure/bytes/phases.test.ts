import { expect, it } from "vitest";
import { type RunPhases, runPhases, settledAt } from "../../../src/measure/bytes/phases.ts";

const second = 1e9;
const spans = (...pairs: [number, number][]) => pairs.map(([from, to]) => ({ from: from * second, to: to * second }));
const faultsAt = (...times: number[]) => {
  const changes = times.map((time) => time * second);
  return { faultChanges: changes, regimeChanges: changes };
};
const course: RunPhases = {
  endTime: 20.5 * second,
  quiet: spans([1.2, 21]),
  settle: 5 * second,
  unnoticed: 6 * second,
  known: 0.7 * second,
  isSplit: false,
  ...faultsAt(),
};
/** A fault at 20 s that is noticed at 26 s. */
const lostRegion = { endTime: 60 * second, ...faultsAt(20), quiet: spans([1.2, 26], [27.5, 60]) };

it.each<[string, Partial<RunPhases>, number | null]>([
  ["when the first quiet span begins", { quiet: spans([1.2, 9], [10, 20.5]) }, 1.2],
  ["not in the calm before a fault is noticed", lostRegion, 27.5],
  ["at a fault that changed no connection", faultsAt(10), 10],
  ["at such a fault although a connection changes much later", { ...lostRegion, quiet: spans([1.2, 58]) }, 20],
  ["never if the run ends too soon after a fault", faultsAt(18), null],
  ["never if a fault leaves the cluster split", { ...lostRegion, isSplit: true }, null],
])("a run has settled %s", (_, changes, time) => {
  expect(settledAt({ ...course, ...changes })).toBe(time === null ? null : time * second);
});

it.each<[Partial<RunPhases>, number, number | null]>([
  [{ ...lostRegion, isSplit: true }, 20, 1.2],
  [{ ...lostRegion, isSplit: true }, 59, 27.5],
  [{ isSplit: true }, 21, 1.2],
  [lostRegion, 27.5, null],
  [lostRegion, 26, 20],
  [{ ...lostRegion, quiet: spans([1, 31]) }, 60, 20],
  [{ ...lostRegion, quiet: spans([20, 25]) }, 60, 20],
  [faultsAt(3, 9, 6), 21, 9],
])("only what precedes a given time decides whether it had settled by then (%#)", (changes, until, time) => {
  expect(settledAt({ ...course, ...changes }, until * second)).toBe(time && time * second);
});

it.each([
  [{ times: 1 }, [1, 2, 3]],
  [{ times: 2 }, [1, 3]],
  [{ kind: "churn" }, [1, 3]],
])("with a fault of %j the regime changes at %j", (fault, regimeChanges) => {
  const scenario = { measure: {}, network: { keepalive: { silence: 4 } }, faults: [{ at: 1, ...fault }, { at: 3 }] };
  const faults = [
    { from: 1, to: 2 },
    { from: 3, to: null },
  ];
  expect(runPhases({ scenario }, { faults })).toMatchObject({ unnoticed: 8, faultChanges: [1, 2, 3], regimeChanges });
  expect(runPhases({ scenario }, { faults: [] }).regimeChanges).toEqual([]);
});
