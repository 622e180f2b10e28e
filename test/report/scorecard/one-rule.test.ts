import { describe, expect, test } from "vitest";
import { Random } from "../../../src/kernel/random.ts";
import { gapLabel } from "../../../src/report/compare/delivery-gap.ts";
import { scorecardLines } from "../../../src/report/scorecard/layout.ts";
import { tuningStanding } from "../../../src/tools/tune/plan/result.ts";
import { judgeKeys } from "../../../src/tools/tune/plan/safeguards.ts";
import fc from "../../property.ts";
import {
  bestIn,
  busiest,
  cardOf,
  healthy,
  median,
  reportWith,
  standingAmong,
  tail,
  times,
  verdictsOn,
  winnersIn,
  wire,
} from "./commands.ts";

const directionIn = ({ changes }, name) => changes.find(({ metric }) => metric.name === name)?.direction;
const rowIn = ({ rows }, name) => rows.find(({ metric }) => metric === name);

test("no command contradicts another, or the factors that made the sides", { tags: "slow" }, async () => {
  const rows = [median, tail, "catchUp.max", wire, busiest, "steady.wirePerSecond"];
  const pairs = fc.record({
    factors: fc.tuple(...rows.map(() => fc.constantFrom(1, 1, 1, 1, 0.97, 1.03, 0.8, 1.25, 0.2, 5))),
    seeds: fc.constantFrom(1, 2, 3, 5, 10, 20),
    noise: fc.constantFrom(0, 0.005, 0.1, 0.5),
    lapse: fc.constantFrom({}, {}, {}, {}, { "workload.sources": 1 }, { "readable.keys": 2 }),
    salt: fc.nat(),
  });
  const property = fc.property(pairs, ({ factors, seeds, noise, lapse, salt }) => {
    const random = new Random(`${salt}`);
    const side = (scale, more) =>
      times(seeds).map(() => ({
        ...more,
        ...Object.fromEntries(
          rows.map((name, row) => [name, healthy[name] * scale(row) * (1 + noise * random.uniform())]),
        ),
      }));
    const [before, after] = [side(() => 1, {}), side((row) => factors[row], lapse)];
    const { standing, best, library, check, sweep, tune } = verdictsOn(before, after);
    expect([sweep.best, tune.best]).toEqual([best, best]);
    expect(bestIn(standingAmong({ after, before })).map((index) => 1 - index)).toEqual(best);
    if (best.length > 0) expect([sweep.recommended]).toEqual(best);
    if (best.includes(1)) expect(check.result).not.toBe("worse");
    if (check.result === "better") expect(tune.sentences.join()).not.toMatch(/before is better/);
    for (const name of rows) {
      const said = [
        ...winnersIn(standing, name).map((side) => (side === 0 ? "worse" : "better")),
        directionIn(library, name),
        check.metrics.find(({ metric }) => metric.name === name).result,
      ];
      expect(said.includes("worse") && said.includes("better")).toBe(false);
    }
    if (seeds < 5 || noise > 0.005) return;
    const isBroken = Object.keys(lapse).length > 0;
    const [isWorse, isBetter] = [isBroken || Math.max(...factors) > 1.1, !isBroken && Math.min(...factors) < 0.9];
    expect(best).toEqual(isWorse === isBetter ? [] : [Number(isBetter)]);
    if (isWorse && isBetter) expect(tune.sentences).toEqual([]);
    expect(check.result).toBe(isWorse ? "worse" : isBetter ? "better" : "ok");
  });
  await fc.assert(property);
});

test.each([
  [wire, [1]],
  [median, []],
])("when tuning %s, a saving in bytes that is significant only at 5 %% makes %j best", (name, best) => {
  // The savings are 10 ± 10 %, so t = 3 with 9 degrees of freedom: p = 0.015, or half that on one side.
  const reports = [times(10), [...times(5), ...times(5, { [wire]: 8e5 })]].map(reportWith);
  const sides = reports.map(({ runs }, index) => ({ name: `${index}`, runs, settings: [], values: [], meets: true }));
  const plan = { scenario: reports[0].scenario, space: { axes: [] }, objectives: [{ metric: { name } }] };
  expect(bestIn(tuningStanding(plan, sides).standing)).toEqual(best);
});

const neither = { savings: false, tune: false };
const onlySavings = { savings: true, tune: false };

// Batching skips updates on purpose, a short outage may be ridden out, and `tune` may be tuning the rate: those are the exceptions.
test.each([
  [{ "dissemination.delivered": 0.5, "dissemination.incomplete": 60 }, "delivered less", neither],
  [{ overloaded: 1 }, "fell behind", neither],
  [{ "membership.share": 0.5 }, "knew fewer members", neither],
  [{ connected: 0 }, "ended split", neither],
  [{ "membership.falseDeaths": 9 }, "had false deaths", neither],
  [{ "membership.falseDeaths": 9, "membership.falseDeathsOfHealthy": 0 }, "had false deaths", onlySavings],
  [{ "recovery.split": 4e10 }, "ended split", neither],
  [{ running: 0 }, "stopped", neither],
  [{ "dissemination.delivered": 0.9999 }, "delivered less", neither],
  [{ "gauges.converged": 0 }, "converged less", neither],
  [{ "app.errors": 3 }, "threw errors", neither],
  [{ "workload.sources": 2 }, "published less", neither],
  [{ "workload.kinds": 1 }, "published less", neither],
  [{ "readable.keys": 2 }, "held fewer keys", neither],
  [{ "readable.keys": 70, "readable.growth": 48 }, "leaked keys", neither],
  [{ "detection.undetected": 1 }, "detected less", neither],
  [{ "detection.undetected": 1, "detection.excused": 1 }, "detected less", onlySavings],
  [{ "detection.dead.max": null }, "detected less", { savings: false, tune: true }],
  [{ "workload.updates": 50 }, "published less", { savings: false, tune: true }],
  [{ "workload.overtaken": 0.4 }, "skipped updates", { savings: true, tune: true }],
])("half the bytes with %j: it %s", (lapse, label, allowed) => {
  const { standing, compare, library, check, sweep, tune } = verdictsOn(times(5), times(5, { ...lapse, [wire]: 5e5 }));
  expect([check.result, gapLabel(library.shortfall)]).toEqual(["worse", label]);
  for (const best of [bestIn(standing), sweep.best, tune.best]) expect(best).toEqual(allowed.savings ? [] : [0]);
  for (const { sentences } of [compare, library.scorecard, sweep])
    expect(sentences.filter((sentence) => !/^With .* did not reach every node|meet expect\.$/.test(sentence))).toEqual(
      [],
    );
  if (allowed.savings) expect([tune.sentences, rowIn(compare, Object.keys(lapse)[0]).isDetail]).toEqual([[], false]);
  else expect(tune.sentences[0]).toMatch(new RegExp(`^after (?:is broken|${label}): `));
  const savings = [
    winnersIn(standing, wire).includes(1),
    directionIn(library, wire) === "better",
    !library.shortfall.isLoss,
    sweep.front.includes(1),
    sweep.recommended === 1,
  ];
  expect(savings).toEqual(savings.map(() => allowed.savings));
  expect(tune.isAllowed).toBe(allowed.tune);
});

test.each([
  [null, true],
  [["cache:*"], false],
])("with a limit on the readable keys %j, tune allows losing keys: %s", (keys, isAllowed) => {
  const limit = { metric: "readable.keys", scope: { keys, nodes: null } };
  const [before, after] = [{}, { "readable.keys": 2 }].map((changed) => reportWith(times(5, changed)).runs);
  expect(judgeKeys({ ...reportWith([]).scenario, expect: [limit] }, after, before).every(({ met }) => met)).toBe(
    isAllowed,
  );
});

describe("the rule", () => {
  const kinds = (counts) =>
    Object.fromEntries(Object.entries(counts).map(([kind, count]) => [`readable.keys.${kind}`, count]));
  const rare = { ...kinds({ a: 7, b: 1 }), "workload.updates.a": 97, "workload.updates.b": 3 };
  const twice = { "workload.updates": 200, "workload.overtaken": 0.5 };
  const keyless = { "workload.kinds": 0, "readable.keys": null };
  const leaking = { "readable.keys": 70, "readable.growth": 48 };
  test.each([
    ["a rare kind that loses one update of three", rare, { "workload.updates.b": 2 }, [0], "worse"],
    ["a rare kind that loses two", rare, { "workload.updates.b": 1 }, [0], "worse"],
    ["writing each value twice", {}, twice, [0], "worse"],
    ["no longer writing each value twice", twice, { "workload.updates": 100, "workload.overtaken": 0 }, [1], "ok"],
    ["dropping more than the second writes", twice, { "workload.updates": 80, "workload.overtaken": 0 }, [0], "worse"],
    ["a similar rate that no longer settles", {}, { "steady.wirePerSecond": 1.09e5, "steady.needs": null }, [], "ok"],
    ["a higher rate that never settled", { "steady.needs": null }, { "steady.wirePerSecond": 9e5 }, [], "ok"],
    ["a rise of the threshold", {}, { [busiest]: 10_500 }, [], "ok"],
    ["a rise just beyond it", {}, { [busiest]: 10_501 }, [0], "worse"],
    ["a slower start-up beside the user's keys", {}, { "membership.time": 9e9 }, [], "ok"],
    ["a slower start-up without any", keyless, { "membership.time": 9e9 }, [0], "worse"],
    ["a higher rate that is not steady", {}, { "steady.wirePerSecond": 9e5, "steady.needs": 6e10 }, [], "ok"],
    ["a lower rate that is not steady", {}, { "steady.wirePerSecond": 9, "steady.needs": null }, [], "ok"],
    ["a lower bound below the other value", {}, { [tail]: 1, censored: [tail] }, [0], "worse"],
    ["a slower mean alone", { "dissemination.t99.mean": 1e8 }, { "dissemination.t99.mean": 2e8 }, [0], "worse"],
    ["a side with nobody to catch up", {}, { "catchUp.max": null }, [], "ok"],
    ["keys that only arrive later", {}, { "readable.keys": 5, "readable.pending": 3 }, [], "ok"],
    [
      "more keys, with fewer on their way",
      { "readable.pending": 12 },
      { "readable.keys": 11, "readable.pending": 7 },
      [],
      "ok",
    ],
    ["4 % fewer keys", {}, { "readable.keys": 7.68 }, [], "ok"],
    ["6 % fewer keys", {}, { "readable.keys": 7.52 }, [0], "worse"],
    ["a rare kind that is lost", kinds({ a: 7.9, b: 0.1 }), kinds({ b: 0.01 }), [0], "worse"],
    ["a leak that is fixed", leaking, { "readable.keys": 8, "readable.growth": 0 }, [1], "ok"],
  ])("judges %s", (_, both, changed, best, result) => {
    const { standing, check } = verdictsOn(times(5, both), times(5, { ...both, ...changed }));
    expect([bestIn(standing), check.result]).toEqual([best, result]);
  });

  test("holds no skipped updates against the side that healed", () => {
    const split = { "dissemination.delivered": 0.5, "dissemination.incomplete": 60, [wire]: 1 };
    const standing = standingAmong({
      split: times(5, split),
      healed: times(5, { "workload.overtaken": 0.3 }),
      dear: times(5, { "workload.overtaken": 0.3, [wire]: 9e6 }),
    });
    expect(bestIn(standing)).toEqual([1]);
  });

  test.each([
    [4, []],
    [3, [1]],
  ])("with a far slower tail in %i of 5 seeds, the cheaper side is best: %j", (slow, best) => {
    const cheap = times(5).map((_, seed) => ({ [wire]: 5e5, ...(seed < slow && { [tail]: 9e9 }) }));
    expect(bestIn(standingAmong({ usual: times(5), cheap }))).toEqual(best);
  });

  test.each([
    [{}, "worse"],
    [{ "gauge.renamed.time": 9 }, "ok"],
  ])("judges a gauge that gives way to %j", (other, result) => {
    const up = { "gauge.up.time": 1 };
    expect(verdictsOn(times(5, { ...up, "gauge.routes.time": 9 }), times(5, { ...up, ...other })).check.result).toBe(
      result,
    );
  });

  test("passes a renamed kind of key", () => {
    expect(verdictsOn(times(5, kinds({ a: 4, b: 4 })), times(5, kinds({ a: 4, c: 4 }))).check.result).toBe("ok");
  });

  test("lets start-up decide once the user asks for it", () => {
    expect(
      bestIn(standingAmong({ a: times(5), b: times(5, { "membership.time": 9e9 }) }, ["membership.time"])),
    ).toEqual([0]);
  });

  test("leaves a check undecided for a noisy tail, whatever it saves", () => {
    const noisy = [4e8, 9e8, 5e9].map((time) => ({ [tail]: time, [wire]: 5e5 }));
    expect(verdictsOn(times(3), noisy).check.result).toBe("undecided");
  });

  test.each([2, 3, 4, 5, 8])("among %i sides, a time and a cost are clearly better from the same seed on", (count) => {
    const wins = [2, 3, 4, 5].map((seeds) => {
      const sides = times(count).map((_, side) => [side, times(seeds, side ? {} : { [wire]: 1e5, [median]: 1e7 })]);
      const standing = standingAmong(Object.fromEntries(sides));
      return [wire, median].map((name) => winnersIn(standing, name).includes(0));
    });
    expect(wins.every(([cost, time]) => cost === time)).toBe(true);
    expect([wins[0][0], wins[3][0]]).toEqual([false, true]);
  });

  test("names no winner among broken sides, and a check of them fails", () => {
    const broken = { "dissemination.delivered": 0.999 };
    const { best, check, sweep, tune } = verdictsOn(times(5, broken), times(5, { ...broken, [wire]: 5e5 }));
    expect([best, sweep.best, sweep.front, tune.isAllowed, check.result]).toEqual([[], [], [], false, "worse"]);
  });

  test.each([
    ["every seed", times(5, { "workload.updates": 99 }), "ok"],
    ["all seeds but one", [{}, ...times(4, { "workload.updates": 99 })], "better"],
  ])("judges a saving with one update less in %s", (_, seeds, result) => {
    const cheaper = seeds.map((seed) => ({ ...seed, [wire]: 5e5 }));
    expect(verdictsOn(times(5), cheaper).check.result).toBe(result);
  });

  test("doubts a rare kind that loses an update in most seeds", () => {
    const after = [...times(15, { ...rare, "workload.updates.b": 2 }), ...times(5, rare)];
    expect(verdictsOn(times(20, rare), after).check.result).toBe("undecided");
  });

  test.each([
    ["no kind", {}, [], "ok"],
    ["the frequent kind", { [`${median}.a`]: 2e8 }, [0], "worse"],
    ["the rare kind", { [`${median}.b`]: 4e8 }, [0], "worse"],
  ])("judges a doubled pooled median where %s is slower", (_, slower, best, result) => {
    const both = { ...rare, [`${median}.a`]: 1e8, [`${median}.b`]: 2e8 };
    const { standing, check } = verdictsOn(times(5, both), times(5, { ...both, [median]: 2e8, ...slower }));
    expect([bestIn(standing), check.result]).toEqual([best, result]);
  });

  test("calls no side best for its bytes where the seeds are too few to rank its time", () => {
    const sides = { a: times(3), b: times(3), c: times(3, { [wire]: 5e5, [median]: 4e8 }) };
    expect([standingAmong(sides).best, cardOf(sides).sentences]).toEqual([[], []]);
  });
});

test.each([
  [[3, 3, 1], "node 3: 9.77 KiB/s"],
  [[3, 3, 1, 2], "9.77 KiB/s"],
])("the busiest of the nodes %j is: %s", (nodes, text) => {
  const side = nodes.map((node) => ({ "bytes.busiestNode": node }));
  expect(cardOf({ a: side, b: side }).rows.find(({ label }) => label === "busiest node").cells[0].text).toBe(text);
});

test.each([60, 100])("twelve sides stay within %i columns, and lose no value", (width) => {
  const sides = Object.fromEntries(
    times(12).map((_, index) => [`side-${index}`, times(1, { [median]: (201 + index) * 1e6 })]),
  );
  const lines = scorecardLines(cardOf(sides), width);
  expect(lines.filter(({ length }) => length > width)).toEqual([]);
  for (let index = 0; index < 12; index++) expect(lines.join("\n")).toContain(`${201 + index} ms`);
});

test.each([
  [1e5, {}, []],
  [1.5e5, {}, [0]],
  [1e5, { "workload.updates": null }, [0]],
])("three times the bytes, at a rate of %d against 1e5 and with %j, make %j best", (rate, both, best) => {
  const short = { ...both, "bytes.wireRate": 1e5 };
  const long = { ...both, [wire]: 3e6, "bytes.wireRate": rate };
  expect(verdictsOn(times(5, short), times(5, long)).best).toEqual(best);
});
