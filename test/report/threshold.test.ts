import seedrandom from "seedrandom";
import { describe, expect, test } from "vitest";
import { type Baseline, parseBaseline, serializeBaseline } from "../../src/report/check/baseline.ts";
import { compareToBaseline } from "../../src/report/check/baseline-comparison.ts";
import { detailsOf } from "../../src/report/check/details.ts";
import { formatChange } from "../../src/report/check/headline.ts";
import { gateRecord } from "../../src/report/check/threshold/gate.ts";
import { judgeMetric } from "../../src/report/check/threshold/judge.ts";
import { studentT } from "../../src/report/check/threshold/noise.ts";
import { nextSeeds, sensitivityOf } from "../../src/report/check/threshold/sensitivity.ts";
import { headlineMetrics } from "../../src/scenario/expect/threshold.ts";
import { alike, bytes, delivered, gated, gateOn, seeds, time } from "./gate/support.ts";
import { makeRecord, makeRun } from "./make-records.ts";

type Values = readonly (number | null)[];
const runsOf = (name: string, values: Values) =>
  values.map((value, index) => makeRun(index + 1, { [name]: value, "dissemination.t99.max": 1000 }));
const judge = (name: string, before: Values, after: Values) =>
  judgeMetric(name, 0.05, runsOf(name, before), runsOf(name, after));
/** Twenty seeds, of which the first ones are special. */
const twenty = (usual: number | null, ...first: Values) => seeds(20, usual, ...first);

test("the quantiles of Student's t are SciPy's", () => {
  const known = [
    [1, 127.3213],
    [2, 14.089],
    [4, 5.5976],
    [10, 3.5814],
    [11, 3.4966],
    [19, 3.1737],
    [99, 2.8713],
  ];
  for (const [freedom, quantile] of known) expect(studentT(freedom)).toBeCloseTo(quantile, 2);
});

test.each<[string, string, string, Values, Values]>([
  ["bytes just within the threshold", "ok", bytes, twenty(1000), twenty(1049)],
  ["bytes just beyond it", "worse", bytes, twenty(1000), twenty(1051)],
  ["fewer bytes", "better", bytes, twenty(1000), twenty(900)],
  ["bytes where there were none", "worse", bytes, twenty(0), twenty(1)],
  ["a regression within noise", "undecided", bytes, [100, 100, 100], [100, 110, 120]],
  ["an equal mean within wide noise", "undecided", bytes, [100, 100, 100], [80, 100, 120]],
  ["a change in a single seed", "undecided", bytes, [100], [101]],
  ["equal values, however noisy", "ok", bytes, [1, 100], [1, 100]],
  ["one doubled seed among improvements", "worse", bytes, twenty(100), twenty(50, 200)],
  ["a slow mode that the baseline saw only in single updates", "undecided", time, twenty(10), twenty(10, 1000)],
  ["a median far beyond the slowest recorded update", "worse", time, twenty(10), twenty(10, 3000)],
  ["all seeds slower, and one in a slow mode", "worse", time, twenty(10), twenty(15, 1000)],
  ["most seeds slower, but the mean faster", "undecided", time, twenty(10, 1000), twenty(15, 15, 500)],
  ["a slow mode of membership", "undecided", "membership.time", twenty(10), twenty(10, 3000)],
  ["a seed that never finishes", "worse", time, twenty(10), twenty(10, null)],
  ["one more seed that never finishes", "undecided", time, twenty(10, null), twenty(10, null, null)],
  ["nearly all seeds never finishing", "worse", time, twenty(10, null), twenty(null, 1, 1)],
  ["no values at all", "unmeasured", time, twenty(null), twenty(null)],
  ["one seed that loses so much that all together lose over 1 %", "worse", delivered, twenty(1), twenty(1, 0.79)],
  ["one seed that misses one of ten nodes, which may be bad luck", "ok", delivered, twenty(1), twenty(1, 0.9)],
  ["one seed that loses a little", "ok", delivered, twenty(1), twenty(1, 0.999)],
  ["more deliveries", "better", delivered, twenty(0.8), twenty(1)],
  ["a rare event in one seed", "undecided", "connections.failed", twenty(0), twenty(0, 2)],
])("%s: %s", (_, result, name, before, after) => {
  expect(judge(name, before, after).result).toBe(result);
});

test("two missed deliveries of a hundred may be bad luck, but not two thousand of a hundred thousand", () => {
  const judgeOf = (due: number) => {
    const withCounts = (shares: Values) =>
      runsOf(delivered, shares).map((run) => ({
        ...run,
        metrics: { ...run.metrics, "dissemination.deliveries": due * run.metrics[delivered] },
      }));
    return judgeMetric(delivered, 0.05, withCounts(twenty(1)), withCounts(twenty(1, 0.8, 0.8))).result;
  };
  expect([judgeOf(5), judgeOf(5000)]).toEqual(["ok", "worse"]);
});

test("lost membership fails as delivery does, unless it is in a single seed", () => {
  const side = (shares: Values) => ({ [bytes]: twenty(9), "membership.share": shares });
  const verdict = (shares: Values, gate = gateOn(...headlineMetrics)) =>
    gated(side(twenty(1)), side(shares), gate).verdict;
  expect(verdict(twenty(0.5))).toBe("changed");
  expect(verdict(twenty(1, 0.8))).toBe("tolerated");
  expect(verdict(twenty(0.5), gateOn(bytes))).toBe("changed");
});

describe("a program", () => {
  const record = (payload: number, headers: number, share: number | null = 1) =>
    alike(3, {
      [bytes]: payload + headers,
      "bytes.total": payload,
      "protocol.bytes.tcp": payload,
      "wire.headers": headers,
      [delivered]: share,
    });
  const compared = (current: object) => gated(record(1000, 100), current, gateOn(...headlineMetrics));

  test("blames the transport only where that grew most", () => {
    expect(formatChange(compared(record(1200, 110)))).toContain("most in tcp");
    expect(formatChange(compared(record(1010, 300)))).toContain("most in transport overhead");
  });

  test("never blames the transport for a larger payload", () => {
    expect(formatChange(gated(record(1000, 400), record(1100, 100), gateOn("bytes.total")))).toContain("most in tcp");
  });

  test("gets no credit for sending and delivering nothing", () => {
    const { metrics } = compared(record(0, 10, null)).gate;
    expect(metrics.map(({ result }) => result)).toEqual(["ok", "ok", "unmeasured", "worse"]);
  });
});

test("a lower bound is never an improvement", () => {
  const censored = (value: number) => runsOf(time, twenty(value)).map((run) => ({ ...run, censored: [time] }));
  expect(judgeMetric(time, 0.05, censored(100), censored(50)).result).toBe("undecided");
  expect(judgeMetric(time, 0.05, runsOf(time, twenty(100)), censored(50)).result).toBe("worse");
});

describe("error rates", { tags: "slow" }, () => {
  const trials = 600;
  const bell = (random: () => number) => 100 + 12 * (random() + random() + random() - 1.5);

  /** The share of checks that fail, with seeds chosen as --update does. `factor` gets the announced detectable size. */
  function failures(name: string, draw: typeof bell, factor = (_detectable: number, _chance: number) => 1) {
    const random = seedrandom("rates");
    const failed = Array.from({ length: trials }).filter(() => {
      const before: number[] = [];
      const next = () => nextSeeds(runsOf(name, before), gateOn(name), 1);
      for (let more = next(); more.length > 0; more = next()) before.push(...more.map(() => draw(random)));
      const detectable = sensitivityOf(runsOf(name, before), gateOn(name))[0]!.detectable!;
      const after = before.map(() => draw(random) * factor(detectable, random()));
      return judge(name, before, after).result === "worse";
    });
    return failed.length / trials;
  }

  test("other random numbers pass", () => expect(failures(bytes, bell)).toBeLessThanOrEqual(0.01));

  test.each([0.02, 0.4])("times with a slow mode in %s of the seeds pass", (share) => {
    expect(failures(time, (random) => bell(random) + (random() < share ? 800 : 0))).toBeLessThanOrEqual(0.01);
  });

  test("twice the threshold fails, and so does the announced size", () => {
    expect(failures(bytes, bell, () => 1.1)).toBeGreaterThanOrEqual(0.99);
    expect(failures(bytes, bell, (detectable) => 1 + detectable)).toBeGreaterThanOrEqual(0.99);
  });

  test("bytes doubled in a tenth of the seeds fail", () => {
    expect(failures(bytes, bell, (_, chance) => (chance < 0.1 ? 2 : 1))).toBeGreaterThanOrEqual(0.8);
  });
});

test("a noisy scenario stops at 200 seeds, and is called too noisy", () => {
  const values = Array.from({ length: 200 }, (_, index) => 5 + 2 * (index % 2));
  const runs = runsOf(bytes, values);
  expect(nextSeeds(runs.slice(0, 20), gateOn(bytes), 1)).toEqual(runs.slice(20).map(({ seed }) => seed));
  expect(nextSeeds(runs, gateOn(bytes), 1)).toEqual([]);
  expect(sensitivityOf(runs, gateOn(bytes))).toMatchObject([{ isTooNoisy: true }]);
});

test("the baseline of a threshold is read back whole", () => {
  const run = { ...makeRun(2, { [bytes]: Infinity, [time]: 7, 'infos.bytes.a: "b" #': 3 }), censored: [time] };
  const inputs = {
    gossipsim: "1.0.0",
    settings: { host: "1" },
    modules: { "../a b.mjs": "2" },
    packages: { "@a/b": "1 2" },
  };
  const baseline = { ...gateRecord(makeRecord(makeRun(1, { [bytes]: 0.1 }), run), gateOn(bytes)), inputs };
  expect(parseBaseline(serializeBaseline(baseline, "x"))).toEqual(baseline);
});

describe.each([{ tolerances: [] }, { tolerances: [], gate: gateOn(...headlineMetrics) }])(
  "a redefined metric %#",
  (rules) => {
    const record = (share: number, fingerprint: string, gossipsim = "0.3.0") => ({
      ...makeRecord(makeRun(1, { [bytes]: 9, [delivered]: share }, fingerprint)),
      inputs: { gossipsim, settings: {} },
    });
    const old = { ...record(1, "a"), inputs: undefined } as Baseline;

    test("passes with a note where the events are identical", () => {
      for (const baseline of [old, record(1, "a", "0.2.9")]) {
        const comparison = compareToBaseline(baseline, record(0.5, "a"), rules);
        expect(comparison).toMatchObject({ verdict: "same", shortfall: null });
        const { verdict, more } = detailsOf({ comparison, failed: [], expectations: [] }, "none");
        expect([...verdict.slice(1), ...more]).toEqual([
          `definition changed since the baseline (not compared): ${delivered}`,
        ]);
      }
    });

    test("does not excuse other events, or a difference within one version", () => {
      expect(compareToBaseline(old, record(0.5, "b"), rules)).toMatchObject({
        verdict: "changed",
        redefined: [],
      });
      expect(compareToBaseline(record(1, "a"), record(0.5, "a"), rules)).toMatchObject({
        verdict: "changed",
        changedInputs: ["gossipsim itself"],
      });
    });
  },
);
