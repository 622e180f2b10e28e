import { describe, expect, test } from "vitest";
import { withKindMetrics } from "../../../src/measure/metrics/kind-metrics.ts";
import { maxExactValues, Sample } from "../../../src/measure/stats/sample.ts";
import { formatShortfall } from "../../../src/report/delivery.ts";
import { defectsOf } from "../../../src/report/health/defect.ts";
import { verdictsOn } from "../../../src/report/run/verdicts.ts";
import { metricByName, metrics } from "../../../src/scenario/metrics/catalog.ts";
import { decidingCaseText } from "../../../src/tools/explain/report/metric-text.ts";
import { caveatsOf } from "../../../src/tools/explore/search/found.ts";
import { badnessOf } from "../../../src/tools/explore/search/goal.ts";
import { formatGoalValue } from "../../../src/tools/explore/search/text.ts";
import { tryScenario } from "../../../src/tools/explore/trial.ts";
import fc from "../../property.ts";
import { decidingCaseProbe, run } from "../../running.ts";
import { isRelease } from "../../tier.ts";
import { ids } from "../rig.ts";
import { quietStar, reportOf, scenarioOf } from "../support.ts";

const [ms, second] = [1e6, 1e9];
/** Sending and receiving a message with one info. */
const processing = 128e3;

const star = (workload: object[], fields: object = {}) => reportOf({ ...quietStar(workload), ...fields });
const x = (at: string, more: object = {}) => ({ key: "x", from: 1, at, size: "64 B", ...more });
const findings = ({ verdicts }: ReturnType<typeof reportOf>) => verdicts.map(({ met, finding }) => [met, finding]);
const cutOff3 = (at: string, more: object = {}) => ({ partition: [[1, 2], [3]], at, ...more });

describe("a version that a live node lacks at the end", () => {
  const neverReaching3 = (fields: object) => star([x("10 s")], { faults: [cutOff3("5 s")], ...fields });

  test("took at least its age, to the shares of the nodes that it did not reach", () => {
    const { metrics, censored, measurements } = neverReaching3({ measure: { from: "2 s" } });
    expect(metrics).toMatchObject({
      "dissemination.complete": 0,
      "dissemination.incomplete": 1,
      "dissemination.delivered": 0.5,
      "dissemination.t50.max": 100 * ms + processing,
      "dissemination.t99.p50": 10 * second,
      "bound.stretch.max": (10 * second) / (100 * ms + processing),
    });
    expect(censored).toEqual(expect.arrayContaining(["dissemination.t99.p50", "bound.stretch.max"]));
    expect(censored).not.toContain("dissemination.t50.max");
    expect(measurements.dissemination.cdf.at(-1)!.share).toBe(0.5);
  });

  test("meets no upper limit, and a lower one that it has outlived", () => {
    const limits = [
      { max: "3 s" },
      { max: "15 s", over: "mean" },
      { min: "9 s", over: "median" },
      { min: "11 s", over: "p95" },
    ];
    const report = neverReaching3({ expect: { "dissemination.t99": limits } });
    expect(findings(report)).toEqual([
      [false, "> 10 s, at most 3 s expected (it never finished)"],
      [false, "> 10 s, at most 15 s expected (it never finished)"],
      [true, "> 10 s, at least 9 s expected"],
      [false, "> 10 s, at least 11 s expected (9.09 % under)"],
    ]);
  });

  test("counts in the parts of a run that it belongs to, and in no others", () => {
    const limit = (part: object) => ({ max: "1 s", ...part });
    const inside = [{ keys: "x" }, { nodes: [3] }, { from: "8 s" }];
    const outside = [{ keys: "sentinel" }, { nodes: [2] }, { to: "8 s", keys: "*" }];
    const { verdicts } = neverReaching3({ expect: { "dissemination.t100": [...inside, ...outside].map(limit) } });
    expect(verdicts.map(({ met }) => met)).toEqual([false, false, false, true, true, true]);
  });

  test.each<[string, object[], object[], number]>([
    ["after it has expired", [x("10 s", { ttl: "1 s" })], [cutOff3("5 s")], 10],
    ["after newer ones, which are lacking too", [x("10 s", { every: "4 s" })], [cutOff3("5 s")], 10],
    ["at a frozen node", [x("10 s")], [{ pause: [3], at: "5 s" }], 10],
    ["that died with its origin", [x("10 s", { from: 3 })], [cutOff3("5 s"), { crash: [3], at: "12 s" }], 10],
    [
      "from the restart of a node that was down when it was published",
      [x("7 s")],
      [cutOff3("5 s"), { crash: [3], at: "6 s", restart: "2 s" }],
      12,
    ],
  ])("counts %s", (_, workload, faults, age) => {
    const { metrics, censored } = star(workload, { faults });
    expect(metrics["dissemination.t100.max"]).toBe(age * second);
    expect(censored).toContain("dissemination.t100.max");
  });

  test("counts behind a link that loses everything until the end, however long the run waited for it", () => {
    const faults = [{ degrade: { nodes: [3], loss: "99.9 %" }, at: "5 s" }];
    const { metrics, censored, measurements } = star([x("10 s")], { faults });
    expect(measurements.dissemination.account.closedAt).toBeGreaterThan(2 * measurements.endTime);
    expect(metrics["dissemination.t100.max"]).toBe(measurements.endTime - 10 * second);
    expect(censored).toContain("dissemination.t100.max");
  });
});

describe("no sample is", () => {
  const spread = ({ metrics }: ReturnType<typeof reportOf>) =>
    Object.entries(metrics).filter(([name]) => /^dissemination\.(?!published|beforeEnd)|^bound\.stretch/.test(name));

  test("lost to the end of a healthy run", () => {
    const report = star([x("10 s"), x("19.95 s", { key: "y" })], { expect: { "dissemination.t99": { max: "1 s" } } });
    expect(spread(report)).toEqual(spread(star([x("10 s"), x("15 s", { key: "y" })])));
    expect(report.metrics["dissemination.beforeEnd"]).toBe(0.5);
    expect([report.censored, report.verdicts[0]!.met]).toEqual([undefined, true]);
  });

  test("lost for an update that arrives after its deadline and the end", () => {
    const slow = { degrade: { nodes: [3], latency: "x20" }, at: "19 s" };
    const report = star([x("19.5 s")], { faults: [slow], expect: { "dissemination.t99": { max: "300 ms" } } });
    expect(findings(report)).toEqual([[false, expect.stringMatching(/^2\.00 s, at most 300 ms expected/)]]);
  });

  test("a value that loses against one that another node published at the same time", () => {
    expect(star([x("10 s", { from: "all" })]).metrics["dissemination.incomplete"]).toBe(0);
  });

  test("a version with nobody to reach: the only other one takes the latency and the batch delay", () => {
    const report = reportOf({
      duration: "20 s",
      cluster: { nodes: 2, descriptors: false },
      network: { sites: { latency: "100 ms" } },
      protocol: { preset: "cockroach-25.4" },
      workload: [x("10 s")],
      expect: { "dissemination.t99.p50": { max: "1 ms" } },
    });
    expect(report.metrics["dissemination.t99.p50"]).toBe(110 * ms + processing);
    expect([report.verdicts[0]!.met, report.metrics["connections.opened"]]).toEqual([false, 1]);
  });

  test("any version of a single node, so that its limits are not met", () => {
    const report = reportOf({
      duration: "3 s",
      cluster: { nodes: 1 },
      expect: { "dissemination.t99": { max: "1 s" } },
    });
    expect([report.metrics["dissemination.t99.max"], report.verdicts[0]!.met]).toEqual([null, false]);
  });
});

describe("a broken cluster", () => {
  const split = (fault: object) => ({
    duration: "30 s",
    cluster: { nodes: 4 },
    network: { sites: { names: ["eu", "us"], latency: "40 ms", within: "0.5 ms" } },
    faults: [{ partition: [["eu"], ["us"]], at: "5 s", ...fault }],
    expect: { "dissemination.t99.max": { max: "3 s" } },
  });

  test("that splits for good fails the limit that a short split fails, and delivered less", () => {
    const [forGood, short] = [reportOf(split({})), reportOf(split({ for: "10 s" }))];
    expect(findings(forGood)).toEqual([[false, expect.stringMatching(/^> 2[45]/)]]);
    expect(findings(short)).toEqual([[false, expect.stringMatching(/^9\.\d+ s/)]]);
    expect([forGood, short].map(({ runs, scenario }) => defectsOf(runs, scenario).length > 0)).toEqual([true, false]);
    expect(formatShortfall([forGood])).toMatch(/^\d+ of \d+ updates did not reach every node$/);
    expect([formatShortfall([short]), forGood.metrics["settled.time"]]).toEqual([null, null]);
  });

  test.for(["5 s", "25 s", "29 s"])("that splits for good at %s is not said to have been too slow", (at) => {
    const { runs } = reportOf({ ...split({ at }), workload: [{ key: "k", size: "64 B", every: "100 ms", from: 1 }] });
    expect(runs[0].measurements.dissemination.account.closedAt).toBeGreaterThan(30e9);
    expect(formatShortfall(runs.map(withKindMetrics))).toMatch(/^\d+ of \d+ updates did not reach every node$/);
  });

  test("is explained by a version that a node lacks", () => {
    const scenario = scenarioOf(split({}));
    const { probes, decidingCase } = decidingCaseProbe(scenario, "dissemination.t99.max");
    run(scenario, { seed: 1, probes });
    expect(decidingCaseText(decidingCase()!, String)).toMatch(
      /is > 2[45].* s: \S+, published at 5.*never reached node \d/,
    );
  });

  test("is the worst that an exploration can find", () => {
    const goal = { kind: "metric", metric: metricByName.get("dissemination.t99.max")! } as const;
    const trial = tryScenario(scenarioOf(split({})), { seed: 1 });
    const found = {
      ...trial,
      seed: 1,
      settings: [],
      situations: 0,
      badness: badnessOf(goal, trial),
      ...caveatsOf(goal, trial),
    };
    expect([found.badness, trial.strain]).toEqual([Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY]);
    expect(formatGoalValue(goal, found)).toMatch(/^> 2[45]/);
    expect(found.shortfall).toMatch(/did not reach every node/);
  });

  test("in which no message is ever sent meets no limit on dissemination", () => {
    const report = reportOf({
      duration: "20 s",
      cluster: { nodes: 3 },
      faults: [{ at: "0 s", partition: [[1], [2], [3]] }],
      expect: { "dissemination.t99": { max: "1 s" } },
    });
    expect(report.metrics).toMatchObject({
      "bytes.messages": 0,
      "dissemination.complete": 0,
      "dissemination.delivered": 0,
    });
    expect(findings(report)).toEqual([[false, expect.stringMatching(/^> 19/)]]);
  });

  test("has not recovered, and a node that returned into it is not known to all", () => {
    const restart = (at: string) => ({ crash: [2], at, restart: "1 s" });
    const fields = split({ at: "12 s" });
    const { metrics, censored } = reportOf({ ...fields, faults: [restart("3 s"), ...fields.faults, restart("20 s")] });
    expect([metrics["recovery.membership"], metrics["recovery.connections"]]).toEqual([null, null]);
    expect(metrics["detection.returned.max"]).toBe(9 * second);
    expect(censored).toContain("detection.returned.max");
  });
});

describe("statistics", () => {
  test.each([100, 2 * maxExactValues])("of %i values are lower bounds where they depend on a censored one", (count) => {
    const sample = new Sample();
    for (let index = 0; index < 0.95 * count; index++) sample.add(index < 0.88 * count ? 10 : 40);
    for (let index = 0; index < 0.05 * count; index++) sample.addCensored(index % 2 === 0 ? 5 : 55);
    expect(sample.summary()).toMatchObject({ p50: 10, p90: 40, p99: 55, max: 55, censored: ["mean", "p99", "max"] });
  });

  const seeds = [{ value: 2, censored: true }, { value: 5 }, { value: 3 }] as const;

  test.each([
    ["worst", false],
    ["p95", false],
    ["mean", false],
    ["median", true],
  ] as const)("a limit on the %s of seeds of which one is censored: met is %s", (over, met) => {
    const scope = { keys: null, nodes: null, from: 0, to: Number.POSITIVE_INFINITY };
    const runs = seeds.map((value, seed) => ({ seed, measurements: { endTime: 1, expected: [value] } }));
    const [verdict] = verdictsOn([{ metric: "dissemination.t99.max", scope, over, min: null, max: 9 }], runs);
    expect(verdict!.bounds[0]).toMatchObject({ met, worstSeed: 0 });
  });
});

/**
 * The times that wait for the whole cluster. Half of the nodes can be on one side, whose own overlay may be the faster one; and the other statistics
 * of age are over what was published, which is less where a node never joins.
 */
const timeMetrics = metrics
  .map(({ name }) => name)
  .filter((name) =>
    /^(?:dissemination\.t(?!50)|membership\.time|settled|recovery\.(?!bytes)|age\.max|detection\.returned|bound\.stretch)/.test(
      name,
    ),
  );

/** The same versions are published whatever happens. */
function openLoop(nodes: number, preset: string) {
  return {
    cluster: { nodes, start: { ids: "at-start" } },
    protocol: { preset, clientsInterval: "off" },
    workload: [
      { key: "sentinel", from: 1, every: "2 s", ttl: "5 s", size: "1 B" },
      { key: "x:{node}", from: "all", every: "1 s", size: "1 B" },
    ],
  };
}

test("making a partition permanent never turns a violated limit on time into a met one", { tags: "slow" }, async () => {
  const world = fc.record({
    seed: fc.nat(1000),
    nodes: fc.integer({ min: 2, max: 6 }),
    side: fc.integer({ min: 1, max: 3 }),
    preset: fc.constantFrom("cockroach-2.0", "cockroach-2.1", "cockroach-25.4"),
    at: fc.integer({ min: 0, max: 14 }),
    lasts: fc.integer({ min: 1, max: 10 }),
    restartAt: fc.option(fc.integer({ min: 2, max: 22 })),
    window: fc.constantFrom({}, { from: "2 s" }, { to: "20 s" }),
    isOpenLoop: fc.boolean(),
  });
  const property = fc.property(world, ({ seed, nodes, side, preset, at, lasts, restartAt, window, isOpenLoop }) => {
    const cut = Math.min(side, nodes - 1);
    const fieldsWith = (end: object) => ({
      seed,
      duration: "30 s",
      cluster: { nodes },
      network: { sites: { latency: "10 ms" } },
      protocol: { preset },
      ...(isOpenLoop ? openLoop(nodes, preset) : {}),
      measure: window,
      faults: [
        { partition: [ids(cut), ids(nodes).slice(cut)], at: `${at} s`, ...end },
        ...(restartAt === null ? [] : [{ crash: [nodes], at: `${restartAt} s`, restart: "1 s" }]),
      ],
    });
    const [healed, permanent] = [reportOf(fieldsWith({ for: `${lasts} s` })), reportOf(fieldsWith({}))];
    const publishedMeanwhile = () =>
      reportOf({ ...fieldsWith({}), measure: { ...window, from: `${at} s` } }).metrics["dissemination.published"];
    // Where no side has a majority, a release may publish nothing. No update is late then, but the split must show.
    if (permanent.metrics["dissemination.incomplete"] === 0 && publishedMeanwhile() === 0) {
      expect([isOpenLoop, permanent.metrics.connected]).toEqual([false, 0]);
      return;
    }
    // A new leaseholder can replace the old one's updates sooner than a healed link delivers them. Its own never reach
    // the old one, but they may come after the window.
    const isMissedAfterWindow = (name: string) =>
      !isOpenLoop && "to" in window && reportOf({ ...fieldsWith({}), measure: {} }).censored?.includes(name);
    // A release publishes less while it is cut off, so its quantiles, and the mean between two, are of other versions.
    for (const name of timeMetrics.filter((name) => isOpenLoop || !/\.(?:p\d+|iqm)$/.test(name))) {
      const [was, is] = [healed.metrics[name]!, permanent.metrics[name]!];
      // Without a value, or with a lower bound, no limit is met.
      if (is === null || permanent.censored?.includes(name)) continue;
      expect(was, name).not.toBeNull();
      // No split can outlast a partition that never ends, and while the only cut-off node is down, all live nodes can
      // know each other. There the partition must show in the final state.
      const isOtherSideDown = cut === nodes - 1 && Math.floor(is / 1e9) === restartAt;
      const isExempt = name === "recovery.split" || (name === "membership.time" && isOtherSideDown);
      if (is < was && (isExempt || isMissedAfterWindow(name))) expect(permanent.metrics.connected).toBe(0);
      else expect(is, name).toBeGreaterThanOrEqual(was);
    }
  });
  const failover = { seed: 1, nodes: 3, side: 1, preset: "cockroach-25.4", at: 14, lasts: 5, restartAt: null };
  const examples = [[{ ...failover, window: { to: "20 s" }, isOpenLoop: false }]];
  await fc.assert(property, { examples, numRuns: examples.length + (isRelease ? 300 : 15) });
});

test("a run without faults has nothing censored, whenever it ends", { tags: "slow" }, async () => {
  const world = fc.record({
    seed: fc.nat(1000),
    end: fc.integer({ min: 8000, max: 12_000 }),
    nodes: fc.integer({ min: 2, max: 8 }),
    preset: fc.constantFrom("cockroach-1.0", "cockroach-2.1", "cockroach-23.1", "cockroach-25.4"),
    latency: fc.constantFrom("0.1 ms", "150 ms"),
    loss: fc.constantFrom("0 %", "3 %"),
    key: fc.constantFrom("x", "x:{node}"),
  });
  const property = fc.property(world, ({ seed, end, nodes, preset, latency, loss, key }) => {
    const { metrics, censored } = reportOf({
      seed,
      duration: `${end} ms`,
      cluster: { nodes },
      network: { sites: { latency }, loss },
      protocol: { preset },
      workload: [{ use: preset }, { key, from: "all", every: "500 ms", size: "20 B" }],
    });
    expect(metrics).toMatchObject({ "dissemination.incomplete": 0, "dissemination.delivered": 1 });
    expect(censored).toBeUndefined();
  });
  await fc.assert(property, { numRuns: isRelease ? 200 : 10 });
});
