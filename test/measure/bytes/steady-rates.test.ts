import { expect, test } from "vitest";
import { calmSince, formatUnsteady, SteadyRates, steadyRate } from "../../../src/measure/bytes/steady.ts";
import { everything } from "../../../src/measure/metrics/part.ts";
import { Uptime } from "../../../src/measure/world/uptime.ts";
import { steadyDuration } from "../../../src/scenario/timeline/duration.ts";
import { clusterOf, ids, instantPair, s, start } from "../rig.ts";

const beatingEvery = (heartbeat: number) => {
  const pair = instantPair();
  return { ...pair, workload: [], network: { ...pair.network, keepalive: { ...pair.network.keepalive, heartbeat } } };
};
const base = beatingEvery(s);
/** A join takes 2 s, a delivery 1 s, and a detection 41 s. */
const usual = { hops: 1, round: 0, join: 2 * s, detection: 40 * s, warmUp: 0, periodic: [] };
const quiet = (...times: number[]) => times.slice(1).map((to, index) => ({ from: times[index] * s, to: to * s }));
const fault = { faultChanges: [30 * s], regimeChanges: [30 * s], quiet: quiet(33, 40, 100) };
const delivered = { disturbances: [{ at: 50 * s, over: 50.2 * s, isOneOff: true }] };
const every = (period: number) => ({ name: "sync", period: period * s });

/** Two nodes that start at 1 s, settle at 5 s, and send 100 B/s until 100 s. */
function ratesOf({ timing = {}, phases = {}, scenario = base, rateFrom = (_: number) => 100, ...run }) {
  const uptime = new Uptime(100);
  start(uptime, [1, 2], s);
  const between = (from: number, to: number) => {
    const total = (rateFrom(from) * (to - from)) / s;
    return { total, wire: 2 * total, crossSite: total / 4, crossSiteWire: total / 5, messages: total / 10 };
  };
  const course = {
    endTime: 100 * s,
    quiet: quiet(5, 100),
    settle: s,
    unnoticed: 0,
    known: 2 * s,
    faultChanges: [],
    regimeChanges: [],
    ...phases,
  };
  return new SteadyRates(
    { scenario, timing: { ...usual, ...timing } },
    { phases: course, uptime, between, disturbances: [], backlogClearedAt: () => 0, ...run },
  );
}

const steady = ({ window = {}, ...run }) => ratesOf(run).in({ ...everything, ...window });

test("a steady state has the rates of whole bins", () => {
  expect(steady({ window: { from: 5.5 * s, to: 10.5 * s } })).toEqual({
    calmFrom: 5.5 * s,
    traffic: {
      from: 6 * s,
      to: 10 * s,
      bytesPerSecond: 100,
      wireBytesPerSecond: 200,
      bytesPerSecondPerNode: 50,
      crossSiteBytesPerSecond: 25,
      crossSiteWirePerSecond: 20,
      messagesPerSecond: 10,
    },
  });
});

const culls = { culling: 60 * s };
const repairs = { coolDown: 2 * s, pruning: 6 * s };
const once = clusterOf(2, { workload: [{ key: "k", from: 1, size: "1 kB", at: "50 s" }] });

test.for([
  ["when connections have settled", 5, { timing: repairs }],
  ["with full membership", 8, { phases: { known: 8 * s } }],
  ["after the warm-up", 11, { timing: { warmUp: 10 * s } }],
  ["after a single update", 51, delivered],
  ["after its last copies", 53, { ...delivered, rateFrom: (from: number) => (from < 53 * s ? 500 : 100) }],
  ["regardless of a later update", 5, { ...delivered, window: { to: 50 * s } }],
  ["a whole number of periods before the end", 10, { timing: { periodic: [every(30)] } }],
  ["a whole number of heartbeats before the end", 73, { scenario: beatingEvery(3 * s), window: { from: 72 * s } }],
  ["halfway if the run never settles", 51, { phases: { quiet: [] } }],
  ["no sooner than a join and a delivery then", 72, { phases: { quiet: [] }, timing: { join: 70 * s } }],
  ["no sooner than a fault's detection then", 71, { phases: { ...fault, quiet: [] } }],
  ["after a fault, even without full membership", 33, { phases: { ...fault, known: null } }],
  ["after the repairs", 35, { phases: fault, timing: { coolDown: 2 * s } }],
  ["after spare links would be pruned", 41, { phases: fault, timing: repairs, hasSpareLinks: true }],
  ["after they were pruned", 42, { phases: fault, timing: repairs }],
  ["regardless of a later change", 35, { phases: fault, timing: { ...repairs, pruning: 5 * s } }],
  ["regardless of pruning in an earlier window", 35, { phases: fault, timing: repairs, window: { to: 99 * s } }],
  ["after a denser overlay was culled", 93, { phases: fault, timing: culls, linkGrowth: 1.16 }],
  ["regardless of culling if it is hardly denser", 33, { phases: fault, timing: culls, linkGrowth: 1.15 }],
  ["regardless of a denser one that stays", 33, { phases: fault, linkGrowth: 2 }],
  ["regardless of culling after a window", 33, { phases: fault, timing: culls, linkGrowth: 2, window: { to: 99 * s } }],
])("it begins %s", ([, from, options]) => {
  const state = steady(options);
  expect([state.traffic.from, steadyRate(state)]).toEqual([from * s, 100]);
});

test.for([
  ["", 10, 5, { window: { to: 8 * s } }],
  ["", 15, undefined, { window: { from: 6 * s, to: 6.5 * s } }],
  [", given sync (30 s)", 40, 10, { window: { to: 20 * s }, timing: { periodic: [every(30), every(10)] } }],
  [", given sync (30 s)", 65, 10, { window: { to: 20 * s }, timing: { periodic: [every(30)] }, phases: { quiet: [] } }],
])("a window that is too short%s asks for %i s, and is provisional from %s s", ([text, needs, from, options]) => {
  const state = steady(options);
  expect(state.unsteady).toEqual({
    reason: `the measured time is too short for a long-term rate${text}`,
    needs: needs * s,
  });
  expect([state.traffic?.from, steadyRate(state)]).toEqual([from && from * s, undefined]);
});

test.for([
  // The last update's time, 11 s to deliver it unless the run saw that, a window of 4 s and a bin, rounded up to fives.
  [110, 130],
  [100, 120],
  [99, 105],
])("a burst that ends at %i s, in a run of 100 s, asks for %i s", ([end, needs]) => {
  const burst = { count: 2, spacing: `${end - 90} s` };
  const workload = [{ key: "k:{seq}", from: 1, size: "1 kB", at: "90 s", burst }];
  const scenario = clusterOf(2, { duration: "200 s", workload });
  const disturbances = [{ at: 90 * s, over: end * s, isOneOff: true }];
  expect(steady({ scenario, disturbances, timing: { round: 10 * s } }).unsteady.needs).toBe(needs * s);
});

test("the busiest node is sought from when the cluster settled, even if the steady rate begins later", () => {
  const state = steady({ timing: { warmUp: 10 * s } });
  expect([calmSince(state), state.traffic.from]).toEqual([5 * s, 11 * s]);
});

test("a run that ends before surplus connections were culled says so", () => {
  expect(steady({ phases: fault, timing: { culling: 70 * s }, linkGrowth: 2 }).unsteady).toEqual({
    reason: "the run is too short for a long-term rate, given the culling of surplus connections (1 min 10 s)",
    needs: 110 * s,
  });
});

const changing = (first: number, last: number) => ({ rateFrom: (from: number) => (from < 50 * s ? first : last) });
const unknownIn = (cluster: object) => ({
  phases: { known: null },
  scenario: { ...base, cluster: { ...base.cluster, ...cluster } },
});

test.for([
  ["a link, processor or queue is saturated", { isSaturated: true }],
  ["a link, processor or queue is saturated", { isSaturated: true, window: { from: 99 * s } }],
  [undefined, { isSaturated: true, window: { to: 99 * s } }],
  ["membership is not complete", { phases: { known: 100 * s } }],
  ["membership is not complete", unknownIn({})],
  [undefined, unknownIn({ descriptors: false })],
  [undefined, unknownIn({ nodes: [1, 2].map((cluster) => ({ site: 0, cluster })) })],
  [undefined, changing(100, 114)],
  [undefined, changing(0, 0)],
  [
    "the rate is still changing, from 100 B/s to 10 B/s on the wire",
    { between: (from: number, to: number) => ({ total: 0, wire: ((from < 50 * s ? 100 : 10) * (to - from)) / s }) },
  ],
  ["the rate is still changing, from 200 B/s to 232 B/s on the wire", changing(100, 116)],
  ["the rate is still changing, from 232 B/s to 200 B/s on the wire", changing(116, 100)],
])("more time may not help where %s (%#)", ([reason, options]) => {
  expect(steady(options).unsteady).toEqual(reason && { reason, needs: null });
});

test("a sufficient duration has the last start, the warm-up, the workload and two windows", () => {
  const late = {
    ...base,
    cluster: { ...base.cluster, nodes: [20 * s, 0].map((startDelay) => ({ site: 0, startDelay })) },
  };
  const windowed = { ...base, measure: { ...base.measure, from: 70 * s } };
  // 20 + 2 + 1 + 10 + 2 × 4 = 41, 51 + 8 and 70 + 8, rounded up to tens.
  expect([late, once, windowed].map((scenario) => steadyDuration(scenario, { ...usual, warmUp: 10 * s }) / s)).toEqual([
    50, 60, 80,
  ]);
});

test.for([
  [null, 10, null, "why"],
  [20 * s, 20, null, "why; run until 20 s"],
  [20 * s, 10, {}, "why; use `duration: 20 s` without `stop`"],
])("the advice for %s ns in a run of %i s with the stop %j", ([needs, duration, stop, text]) => {
  expect(formatUnsteady({ reason: "why", needs }, { duration: duration * s, stop }, 20 * s)).toBe(text);
});

test("uptime gives the mean number of live nodes, the start of four in five, and the last moment that any ran", () => {
  const uptime = new Uptime(100);
  for (const node of ids(5)) uptime.nodeUp(10 * node, node);
  for (const node of [1, 2]) uptime.paused(55, node);
  uptime.resumed(56, 2);
  for (const node of [1, 3, 9]) uptime.nodeDown(60, node);
  expect([uptime.meanIn({ from: 15, to: 25 }), uptime.meanIn({ from: 50, to: 70 })]).toEqual([1.5, 4]);
  expect([10, 20, 60, 61].map((time) => uptime.mostUpSince(time))).toEqual([0, 10, 40, 50]);
  const lastRunning = [[1], [3, 1], [2], [9], null].map((nodes) => uptime.lastRunning(nodes));
  expect(lastRunning).toEqual([55, 60, Infinity, 0, Infinity]);
});

test("nodes that restart as a fault ends warm up again, but not those that start later", () => {
  const startingAt = (time: number) => {
    const uptime = new Uptime(100);
    start(uptime, [1], time);
    return steady({ phases: fault, timing: { warmUp: 10 * s }, uptime }).traffic.from / s;
  };
  expect([30 * s, 31 * s].map(startingAt)).toEqual([40, 33]);
});

const rounds = (at: number, times: number) => ({ kind: "crash", at: at * s, every: 30 * s, times });
const churn = (until: number) => ({ kind: "churn", at: 10 * s, every: 30 * s, until: until * s });
const underFaults = (faults: object[], { window = {}, disturbances = [], ...fields } = {}) =>
  ratesOf({ scenario: { ...base, warmup: 5 * s, faults, ...fields }, disturbances }).underRecurringFaults({
    ...everything,
    ...window,
  });

test.for([
  ["their last round ends with the run", [rounds(10, 3)], {}, 10],
  ["it ends a second sooner", [rounds(9, 3)], {}, undefined],
  ["there is only one round", [rounds(80, 1)], {}, undefined],
  ["they begin as the run ends", [rounds(100, 2)], {}, undefined],
  ["churn lasts to the end", [churn(100)], {}, 10],
  ["it stops a second sooner", [churn(99)], {}, undefined],
  ["one of two begins later", [rounds(10, 3), rounds(11, 3)], {}, 40],
  ["the warm-up cuts the first round", [rounds(10, 3)], { warmup: 11 * s }, 40],
  ["the window cuts it", [rounds(10, 3)], { window: { from: 11 * s } }, 40],
  ["a single update falls into the second", [rounds(10, 3)], delivered, 70],
  ["there is no warm-up", [rounds(10, 3)], { warmup: undefined }, undefined],
])("the rate under faults every 30 s has whole rounds, or is absent, where %s", ([, faults, options, from]) => {
  const state = underFaults(faults, options);
  expect([state?.traffic.from, state?.unsteady]).toEqual([from && from * s, undefined]);
});

test("the rate under recurring faults is provisional with less than one round", () => {
  expect([70, 71].map((at) => steadyRate(underFaults([rounds(at, 2)])))).toEqual([100, undefined]);
});

test.for([
  [20, "fault", "move the first fault to 20 s or later, in a longer run"],
  [21, "fault", "move the first fault to 20 s or later"],
  [20, 19 * s, "measure up to 20 s"],
  [19, 19 * s, "measure up to 20 s and use `duration: 20 s`"],
])("the advice for 20 s in a run of %i s whose window ends at %s", ([duration, end, advice]) => {
  const text = formatUnsteady({ reason: "why", needs: 20 * s }, { duration: duration * s, stop: null }, end);
  expect(text).toBe(`why; ${advice}`);
});

test("a steady rate begins after the backlog of the last fault", () => {
  const backlogClearedAt = (time: number, until: number) => (time === 30 * s && until === 100 * s ? 44.5 * s : 0);
  expect(steady({ phases: fault }).traffic.from).toBe(33 * s);
  expect(steady({ phases: fault, backlogClearedAt }).traffic.from).toBe(45 * s);
});

test.for([
  ["a cluster of phases", 30, 109, 10],
  ["a gap between phases", 30, 91, 10],
  ["phases that are spread out", 30, 107, 15],
  ["many phases", 200, 109, 15],
] as const)("a steady rate over one and a half periods with %s", ([, phases, overAll, length]) => {
  const periodic = [{ ...every(10), phases }];
  const rateFrom = (from: number) => (from === 85 * s ? overAll : 100);
  const { traffic, unsteady } = steady({ timing: { periodic }, rateFrom, window: { from: 85 * s } });
  expect([(traffic.to - traffic.from) / s, unsteady]).toEqual([length, undefined]);
});
