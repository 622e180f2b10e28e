import { expect, test } from "vitest";
import { countWithin, maxExactValues, Sample } from "../../../src/measure/stats/sample.ts";
import { percentDown, verdictsOn } from "../../../src/report/run/verdicts.ts";
import { quietStar, reportOf, scenarioOf } from "../support.ts";

/** Node 1 publishes ten versions, 100 ms from the others; the last two never reach node 3. */
const star = (expected: object) => ({
  ...quietStar(Array.from({ length: 10 }, (_, i) => ({ key: `x:${i}`, from: 1, at: `${5 + i} s`, size: "8 B" }))),
  faults: [{ partition: [[1, 2], [3]], at: "12.5 s" }],
  expect: expected,
});

test("a share of the versions must be in time, and one that never arrives is late", () => {
  const of = (max: string, share: string) => ({ max, share, keys: "x:*" });
  const { verdicts } = reportOf(
    star({
      "dissemination.t50": of("1 s", "100 %"),
      "dissemination.t100": [of("1 s", "80 %"), of("1 h", "81 %"), of("50 ms", "1 %")],
    }),
  );
  expect(verdicts.map(({ subject, met, finding }) => [subject, met, finding])).toEqual([
    ["dissemination.t50 within 1 s of x:*", true, "10 of 10 updates (100 %), at least 100 % expected"],
    ["dissemination.t100 within 1 s of x:*", true, "8 of 10 updates (80 %), at least 80 % expected"],
    ["dissemination.t100 within 1 h of x:*", false, "8 of 10 updates (80 %), at least 81 % expected"],
    ["dissemination.t100 within 50 ms of x:*", false, "0 of 10 updates (0 %), at least 1 % expected"],
  ]);
});

test("over: mean is the share of all seeds' versions, and a seed without versions meets nothing", () => {
  const judged = (over: string, ...values: object[]) => {
    const { expect: expected } = scenarioOf(star({ "dissemination.t100": { max: "2 s", share: "99.9 %", over } }));
    const runs = values.map((value, i) => ({ seed: i + 1, measurements: { expected: [value], endTime: 1 } }));
    const { met, finding } = verdictsOn(expected, runs as never)[0]!;
    return [met, finding.replace(", at least 99.9 % expected", "")];
  };
  const values = [
    { value: 1, count: 990 },
    { value: 0.9, count: 10 },
  ];
  expect(judged("mean", ...values)).toEqual([true, "999 of 1,000 updates (99.9 %)"]);
  expect(judged("worst", ...values)).toEqual([false, "9 of 10 updates (90 %) with seed 2"]);
  expect(judged("mean", values[0]!, { value: null, why: "nothing" })).toEqual([false, "no info was published"]);
});

test("a version under way is late only once it has outlived the limit, also in a histogram", () => {
  for (const count of [10, maxExactValues + 10]) {
    const sample = new Sample();
    for (let i = 0; i < count; i++) sample.add(i === 0 ? 5000 : 10);
    sample.addUnderWay(900);
    sample.addUnderWay(1100);
    expect(countWithin(sample.counts(), 1000)).toEqual({ within: count - 1, count: count + 1 });
  }
});

test("a share is rounded down, and never reads as 100 % unless it is", () => {
  expect([0.998999, 0.999, 0.9999999, 1].map(percentDown)).toEqual(["99.89 %", "99.9 %", "99.99999 %", "100 %"]);
});

test.each([
  [{ "dissemination.t100.p99": { max: "1 s", share: "99 %" } }, '"share" goes with a dissemination time without'],
  [{ "dissemination.t100": { min: "1 s", share: "99 %" } }, 'expected only "max" beside "share"'],
  [{ "dissemination.t100": { max: "1 s", share: "0 %" } }, "expected more than 0 %"],
])("%j is refused", (expected, message) => {
  expect(() => scenarioOf(star(expected))).toThrow(message);
});
