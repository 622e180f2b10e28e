import { expect, test } from "vitest";
import { metricValues, runMetrics } from "../../../src/measure/metrics/metric-values.ts";
import { coversExpectations, expectedValues, ownReadingOf } from "../../../src/measure/metrics/readings.ts";
import { Sample } from "../../../src/measure/stats/sample.ts";
import { summarize } from "../../../src/measure/stats/statistics.ts";
import { fanOut } from "../../../src/simulation/trace.ts";
import { measure } from "../../running.ts";
import { clusterOf, s, start } from "../rig.ts";

const scenario = clusterOf(2);
const whole = { keys: null, nodes: null, from: 0, to: Infinity };
const expectation = (metric: string, { scope = {}, ...more } = {}) => ({
  metric,
  max: null,
  scope: { ...whole, ...scope },
  ...more,
});

/** A run of 10 s in which nothing happened. */
const empty = measure(scenario);
start(fanOut(empty.probes), [1, 2]);
fanOut(empty.probes).ended(10 * s);
const measured = { ...empty.measurements(), isSplit: false };

function judged(metric: string, { run = {}, readings = {}, part = {}, ...limits } = {}) {
  const one = expectation(metric, limits);
  const parts = { [ownReadingOf(one, scenario)?.id]: { lastRunning: Infinity, ...part } };
  return expectedValues(
    { ...scenario, expect: [one] },
    { ...measured, ...run },
    { ...empty.readings(), parts, ...readings },
  )[0];
}
const changed = (name: string, fields: object, account = {}) => ({
  run: { [name]: { ...measured[name], ...fields, account: { ...measured[name].account, ...account } } },
});
const spread = (account: object, fields = {}) =>
  changed("dissemination", { published: 1, ...fields }, { owed: 5, ...account });
const timed = { t99: summarize([7]), arrival: summarize([7]) };
const unsteady = { reason: "too short", needs: 20 * s };
const gauge = {
  name: "load",
  time: null,
  silent: 0,
  tolerance: 0.05,
  isRelative: true,
  target: 3,
  series: [{ min: 1, median: 1, max: 1 }],
};
const withGauges = (...gauges: object[]) => ({ run: { gauges } });
const untargeted = { ...gauge, isRelative: false, target: null };

test.for([
  ["membership.time", "never"],
  ["coldStart.bytes", "never"],
  ["overlay.diameter", "never"],
  ["age.max", "nothing", spread({ underWay: 1 })],
  ["gauges.converged", "nothing"],
  ["steady.needs", "ended", { scope: { from: 10 * s }, part: { unsteady } }],
  ["membership.time", "never", { run: { endTime: 0 } }],
  ["recovery.membership", "nothing", { run: { faults: [{ recovery: null }] } }],
  ["recovery.membership", "never", { run: { faults: [{ recovery: null }], isSplit: true } }],
  ["recovery.membership", "never", { run: { faults: [{ recovery: null }, { recovery: { membership: null } }] } }],
  ["recovery.bytes", "nothing", { run: { faults: [{ recovery: {} }] }, readings: { unsteady } }],
  [
    "recovery.bytes",
    "nothing",
    changed("bytes", { unsteadyBeforeFaults: unsteady }),
    "before the fault: too short; move the first fault to 20 s",
  ],
  [
    "recovery.bytes",
    "nothing",
    { ...changed("bytes", { steadyBeforeFaults: {} }), readings: { unsteady }, scope: { to: s } },
    "not steady: too short; run until 20 s",
  ],
  ["detection.dead.max", "nothing", { readings: { lastRunning: 0 } }],
  ["detection.paused.max", "nothing", changed("detection", { undetected: 1 })],
  ["detection.dead.max", "never", changed("detection", { undetected: 1 }, { missed: 1, underWay: 1 })],
  [
    "detection.dead.max",
    "nothing",
    changed("detection", {}, { underWay: 1, deadline: 5 * s }),
    "`duration: 16 s` would decide it",
  ],
  ["detection.dead.max", "nothing", changed("detection", {}, { excused: 1 }), "the outage was over before"],
  ["detection.undetected", "never", { readings: { lastRunning: 9 * s } }, "no node was running after 9 s"],
  ["bound.time", "never", spread({})],
  ["dissemination.t99.max", "nothing", spread({ done: 1 }, { published: 0 })],
  ["dissemination.t99.max", "never", spread({})],
  ["dissemination.t99.max", "never", spread({ done: 1, missed: 1 })],
  ["dissemination.t99.max", "never", spread({ done: 1 }), "published before the other nodes started"],
  ["dissemination.t99.max", "never", spread({ outranked: 1 }), "several nodes wrote one key"],
  ["dissemination.t99.max", "never", spread({ underWay: 2 }), "2 of 5 deliveries undecided: the run was stopped"],
  ["dissemination.incomplete", "never", spread({ underWay: 2, obstacle: "it threw" }), "undecided: it threw"],
  [
    "dissemination.complete",
    "never",
    { scope: { nodes: [1] }, part: { metrics: { "dissemination.complete": 1 }, lastRunning: 0 } },
    "none of these nodes",
  ],
  ["dissemination.t99.9.max", "nothing", { max: 1, share: 1, part: { times: { 99.9: new Sample().counts() } } }],
  ["gauge.load.time", "never", withGauges(gauge), "not within 5 % of 3: 1 at the end"],
  ["gauge.load.time", "never", withGauges(untargeted), "not within 0.05 of each other"],
  ["gauge.loads.max", "nothing", withGauges(gauge, { ...gauge, name: "loads", series: [] }), '"load"'],
])("%s without a value is explained as '%s' (%#)", ([metric, why, options, note]) => {
  expect(judged(metric, options)).toEqual({ value: null, why, note: note && expect.stringContaining(note) });
});

test.for([
  ["gauge.load.max", 1, withGauges(gauge)],
  ["bytes.total", 0, changed("bytes", { unsteady, unsteadyBeforeFaults: unsteady, steadyBeforeFaults: {} })],
  ["steady.needs", 0, changed("bytes", { unsteady: undefined })],
  ["steady.needs", 1, { scope: { to: s }, part: { metrics: { "steady.needs": 1 }, unsteady } }, "measure up to 20 s"],
  ["detection.undetected", 0, { ...changed("detection", {}, { excused: 1 }), readings: { lastRunning: 10 * s } }],
  ["dissemination.published", 0, { readings: { lastRunning: 0 } }],
  ["dissemination.incomplete", 0, spread({ underWay: 2 }), "undecided"],
  [
    "dissemination.t99.max",
    7,
    spread({ underWay: 2, obstacle: "it threw" }, { ...timed, undelivered: 1 }),
    "undecided",
  ],
  ["dissemination.arrival.max", 7, spread({}, timed)],
  ["dissemination.arrival.max", 7, spread({}, { ...timed, undelivered: 1 }), "of the nodes reached"],
])("%s of %i has a note only if it is provisional (%#)", ([metric, value, options, note]) => {
  expect(judged(metric, options)).toEqual({ value, note: note && expect.stringContaining(note) });
});

test.for([
  [null, 7],
  [6, 7],
  [7, 9],
  [9, 7],
])("with the limit %s, a time of 7 and one under way for 9 are judged as %i", ([max, value]) => {
  const found = judged("dissemination.t99.max", {
    ...spread({ underWay: 1 }, timed),
    max,
    readings: { least: { "dissemination.t99.max": 9 } },
  });
  expect(found).toEqual(value === 9 ? { value, censored: true } : { value, note: expect.any(String) });
});

test("a stored run can be judged by any limit on the parts that it measured", () => {
  const readings = { parts: { [ownReadingOf(expectation("bytes.total", { scope: { to: 5 } }), scenario).id]: {} } };
  const covers = (metric: string, scope: object) =>
    coversExpectations(readings, { ...scenario, expect: [expectation("age.max"), expectation(metric, { scope })] });
  expect(covers("wire.tls", { to: 5 })).toBe(true);
  expect([covers("wire.tls", { to: 6 }), covers("bytes.infos", { to: 5 })]).toEqual([false, false]);
  expect(() => judged("age.max", { scope: { to: 5 }, part: { metrics: {} } })).toThrow("nobody measures age.max");
});

const recovered = (...times: (number | null)[]) => times.map((membership) => ({ recovery: { membership } }));
const detected = {
  dead: summarize([3]),
  falseDeaths: 2,
  alarms: { paused: summarize([4]), accused: [{ whileHealthy: 1 }, { whileHealthy: 5 }] },
};
const withOverlay = (fields: object) => changed("connections", { overlay: { edges: [], ...fields } }).run;
const protocol = { counters: [{ name: "x", value: 3 }], parts: { a: 4 }, views: null };

test.for([
  [{}, { "hops.mean": null, "hops.p50": null, "hops.max": null }],
  [{}, { "detection.dead.max": undefined, "membership.falseDeaths": undefined }],
  [{ hops: [0, 5, 4, 0, 1, 0] }, { "hops.mean": 1.7, "hops.p50": 1, "hops.p90": 2, "hops.p99": 4, "hops.max": 4 }],
  [{ hops: [1] }, { "hops.max": 0 }],
  [withOverlay({ diameter: 2, degrees: [1, 2, 1] }), { "overlay.degree.max": 2 }],
  [withOverlay({ diameter: null, degrees: [] }), { "overlay.degree.max": null }],
  [{ faults: [...recovered(3, 9, 5), { recovery: null }] }, { "recovery.membership": 9 }],
  [{ faults: recovered(null, 3) }, { "recovery.membership": null }],
  [{ faults: recovered(3), isSplit: true }, { "recovery.membership": null }],
  [
    changed("membership", {
      series: [],
      changes: [{ complete: false }, { complete: true }, { complete: false, planned: true }],
    }).run,
    { "membership.lost": 1, "membership.share": null },
  ],
  [
    spread({ done: 4, afterEnd: 1 }, { complete: 1, incomplete: 4, undelivered: 6 }).run,
    { "dissemination.beforeEnd": 0.75, "dissemination.completeShare": 0.2, "dissemination.delivered": 0.4 },
  ],
  [spread({}, { complete: 1 }).run, { "dissemination.completeShare": null }],
  [
    { ...spread({ done: 4 }).run, workload: undefined },
    { "dissemination.beforeEnd": null, "workload.kinds": null },
  ],
  [
    changed("detection", detected).run,
    {
      "detection.dead.max": 3,
      "membership.falseDeaths": 2,
      "detection.paused.max": 4,
      "membership.falseDeathsOfHealthy": 6,
    },
  ],
  [
    { appErrors: { count: 2 }, gauges: [gauge, { ...gauge, time: 0 }] },
    { "app.errors": 2, "gauges.converged": 0.5 },
  ],
  [
    { protocol, ...changed("bytes", { byKind: { total: { bytes: 9, messages: 1 } } }).run },
    {
      "bytes.total": 0,
      "protocol.bytes.total": 9,
      "protocol.messages.total": 1,
      "protocol.x": 3,
      "protocol.parts.a": 4,
      "membership.time": undefined,
      "hops.max": null,
    },
  ],
  [{ protocol: { ...protocol, isOpaque: true } }, { "hops.max": undefined }],
])("measurements become the metrics of the manual (%#)", ([run, expected]) => {
  const values = metricValues({ ...measured, ...run });
  expect(Object.fromEntries(Object.keys(expected).map((name) => [name, values[name]]))).toEqual(expected);
});

test("each censored statistic is listed by its metric's name", () => {
  const open = { ...summarize([1]), censored: ["max"] };
  const parts = [
    spread({}, { t999: open }),
    changed("bound", { stretch: open }),
    changed("detection", { dead: open, alarms: { paused: open } }),
    { run: { aroundFaults: { updateTime: {}, noticed: { value: 1 }, backlog: { value: 1, censored: true } } } },
  ];
  expect(runMetrics(Object.assign({ ...measured }, ...parts.map(({ run }) => run))).censored).toEqual([
    "dissemination.t99.9.max",
    "bound.stretch.max",
    "detection.dead.max",
    "detection.paused.max",
    "afterFaults.backlog",
  ]);
  expect(runMetrics(measured)).not.toHaveProperty("censored");
});

test.each([
  [6, null, true],
  [7, null, false],
  [6, "k", false],
])("an age of 7 with the limit %i on the keys %s advises selecting keys: %s", (max, keys, advises) => {
  const found = judged("age.max", {
    max,
    scope: { keys },
    run: { age: summarize([7]) },
    part: { metrics: { "age.max": 7 } },
  });
  expect(found).toEqual({ value: 7, note: advises ? expect.stringContaining("`keys`") : undefined });
});
