import { expect, it } from "vitest";
import { type RunPhases, settledAt, steadySpan } from "../../src/measure/steady.ts";

const second = 1e9;
const forever = Number.POSITIVE_INFINITY;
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
  bin: second,
  round: 2 * second,
};
/** A fault at 20 s that is noticed at 26 s. */
const lostRegion = { endTime: 60 * second, ...faultsAt(20), quiet: spans([1.2, 26], [27.5, 60]) };

it.each<[string, Partial<RunPhases>, [number, number] | null]>([
  ["whole rounds up to the end", {}, [2, 20]],
  ["whole rounds only", { endTime: 21 * second }, [3, 21]],
  ["from the later of settled and known", { known: 7.5 * second }, [8, 20]],
  ["bins where no round fits", { endTime: 3.1 * second }, [2, 3]],
  ["bins where rounds are off", { round: forever, endTime: 9 * second }, [2, 9]],
  ["bins where a round is no whole number of them", { round: 1.5 * second }, [2, 20]],
  ["the last quarter of a run that never settled", { quiet: [] }, [16, 20]],
  ["the last round when a quarter is less", { quiet: [], endTime: 6 * second }, [4, 6]],
  ["nothing of the cold start", { quiet: [], known: 5.2 * second, endTime: 6.4 * second }, null],
  ["the last quarter when nobody ever knew all", { quiet: [], known: null }, [16, 20]],
  ["nothing of a run without a whole bin after it", { endTime: 1.9 * second }, null],
  ["after the last fault", lostRegion, [28, 60]],
  ["nothing before a late fault", faultsAt(17.5), [18, 20]],
  ["nothing where no bin follows the fault", faultsAt(19.5), null],
  ["the last quarter under churn", { ...faultsAt(3, 19.5), regimeChanges: [3 * second], quiet: [] }, [16, 20]],
])("the steady span is %s", (_, changes, span) => {
  const result = steadySpan({ ...course, ...changes }, { from: 0, to: forever });
  expect(result && [result.from / second, result.to / second]).toEqual(span);
});

it("the steady span of a window lies in it, and later faults do not matter to it", () => {
  const within = (from: number, to: number) =>
    steadySpan({ ...course, ...lostRegion }, { from: from * second, to: to * second });
  expect([within(0, 20), within(10, 16), within(20, 40)]).toEqual(spans([2, 20], [10, 16], [28, 40]));
});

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
