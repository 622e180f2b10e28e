import { describe, expect, it } from "vitest";
import type { ExpectedValue } from "../../../src/measure/measurements.ts";
import { verdictsOn } from "../../../src/report/run/verdicts.ts";
import type { Expectation } from "../../../src/scenario/expect/settings.ts";
import { metrics } from "../../../src/scenario/metrics/catalog.ts";
import { makeMeasurements, runWith } from "../make-measurements.ts";

const second = 1e9;
const whole = { keys: null, nodes: null, from: 0, to: Number.POSITIVE_INFINITY };

/** The verdict on one expectation; a run for each value, with seeds from 1. */
function verdict(overrides: Partial<Expectation>, values: readonly (number | null | ExpectedValue)[]) {
  const expectation = { metric: "bytes.total", scope: whole, over: "worst", min: null, max: null, ...overrides };
  const runs = values.map((value, index) => {
    const expected = typeof value === "number" ? { value } : (value ?? { value: null, why: "never" as const });
    return runWith(makeMeasurements({ expected: [expected] }, { endTime: 3 * second }), index + 1);
  });
  return verdictsOn([expectation], runs)[0]!;
}

describe("the worst value", () => {
  const twenty = Array.from({ length: 20 }, (_, index) => index + 1);
  it.each([
    ["worst", "max", [3, 9, 4], 9],
    ["worst", "min", [3, 9, 4], 3],
    ["mean", "max", [3, 9, 3], 5],
    ["median", "max", [3, 9, 4], 4],
    ["median", "min", [3, 9, 4, 6], 4],
    ["p95", "max", twenty, 19],
    ["p95", "min", twenty, 2],
    ["p95", "max", [1, 2], 2],
    // A run without a value is worse than any value.
    ["worst", "max", [3, null, 4], null],
    ["worst", "min", [3, null, 4], null],
    ["mean", "max", [3, null], null],
    ["median", "max", [3, null, 4], 4],
    ["median", "min", [3, null, 4], 3],
    ["median", "max", [3, null], 3],
    ["p95", "max", [...twenty.slice(0, 19), null], 19],
    ["p95", "min", [null, null, ...twenty.slice(2)], null],
  ] as const)("%s for %s of %j is %s", (over, bound, values, expected) => {
    expect(verdict({ over, [bound]: 1 }, values).bounds[0]!.value).toBe(expected);
  });

  it("meets a bound that it equals; a missing value violates every bound", () => {
    expect([5, 6, null].map((value) => verdict({ max: 5 }, [value]).met)).toEqual([true, false, false]);
    expect([5, 4, null].map((value) => verdict({ min: 5 }, [value]).met)).toEqual([true, false, false]);
  });

  it("there is one for each bound, with its worst seed", () => {
    expect(verdict({ min: 4, max: 8 }, [3, 9, 6]).bounds).toEqual([
      { bound: "max", limit: 8, value: 9, met: false, worstSeed: 2 },
      { bound: "min", limit: 4, value: 3, met: false, worstSeed: 1 },
    ]);
    expect(verdict({ min: 4, max: 10 }, [3, 9]).bounds.map(({ bound }) => bound)).toEqual(["min", "max"]);
  });
});

describe("a verdict in words", () => {
  const words = (expectation: Partial<Expectation>, values: readonly (number | null | ExpectedValue)[]) => {
    const { subject, finding } = verdict(expectation, values);
    return `${subject}: ${finding}`;
  };
  const mebi = 1024 * 1024;
  const [low, high, limit] = [30 * mebi, 41.2 * mebi, 40 * mebi];

  it.each([
    ["bytes.total", { max: limit }, [low, high], "41.2 MiB, at most 40 MiB expected (3.00 % over; worst seed 2)"],
    ["bytes.total", { max: limit, over: "mean" }, [low, high], "mean 35.6 MiB, at most 40 MiB expected"],
    [
      "bytes.total",
      { min: limit, max: 50 * mebi },
      [low],
      "30 MiB, at most 50 MiB and at least 40 MiB expected (25 % under)",
    ],
    ["redundancy", { max: 0.6 }, [0.624], "62.4 %, at most 60 % expected (2.40 points over)"],
    ["connections.failed", { max: 0 }, [2], "2, at most 0 expected (over)"],
    ["membership.time", { max: 5 * second }, [null], "never, at most 5 s expected"],
    ["membership.time", { max: 5 * second }, [1, null, null], "never (seeds 2, 3), at most 5 s expected"],
  ])("says how far off %s is from %j, and in which seeds: %j", (metric, bounds, values, finding) => {
    expect(words({ metric, ...bounds }, values)).toBe(`${metric}: ${finding}`);
  });

  it("names the part of the run", () => {
    const scope = { keys: "load:*", nodes: [1, 2, 3], from: 10 * second, to: 20 * second };
    expect(words({ metric: "hops.max", max: 4, scope }, [3])).toBe(
      "hops.max of load:* at nodes 1–3 from 10 s to 20 s: 3, at most 4 expected",
    );
    expect(words({ metric: "hops.max", max: 4, scope: { ...whole, nodes: [7], to: second } }, [3])).toBe(
      "hops.max at node 7 up to 1 s: 3, at most 4 expected",
    );
  });

  it("says why there is no value", () => {
    const nothing = { value: null, why: "nothing" } as const;
    const ended = { value: null, why: "ended" } as const;
    const t99 = { metric: "dissemination.t99.max", max: second };
    expect(words({ ...t99, scope: { ...whole, keys: "load:*" } }, [nothing, nothing])).toBe(
      "dissemination.t99.max of load:*: no info was published (all 2 seeds), at most 1 s expected",
    );
    expect(words(t99, [null])).toBe("dissemination.t99.max: no update reached 99 % of the nodes, at most 1 s expected");
    expect(words({ scope: { ...whole, from: 10 * second }, max: mebi }, [ended])).toBe(
      "bytes.total from 10 s: the run ended at 3 s, before 10 s, at most 1 MiB expected",
    );
  });

  it("explains every metric that can be without a value", () => {
    const plain = metrics
      .filter(({ always }) => !always)
      .map(({ name }) => [name, words({ metric: name, max: 1 }, [{ value: null, why: "nothing" }])] as const)
      .filter(([, said]) => said.includes("nothing was measured"))
      .map(([name]) => name);
    // These come to nothing only by never happening.
    expect(plain).toEqual([
      "membership.time",
      "settled.time",
      "coldStart.bytes",
      "coldStart.wire",
      "coldStart.bytesPerNode",
      "overlay.diameter",
    ]);
  });
});
