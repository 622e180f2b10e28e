import { expect, test } from "vitest";
import { FaultLog } from "../../../src/measure/impact/active-fault.ts";
import { impactProbes } from "../../../src/measure/impact/impact-probe.ts";
import { everything } from "../../../src/measure/metrics/part.ts";
import { fanOut } from "../../../src/simulation/trace.ts";
import { clusterOf, crash, partition, start } from "../rig.ts";

const conditionsWith = (faults: FaultLog) => ({
  faults,
  paths: { neighboursOf: () => undefined },
  deadRoutes: { separates: () => false },
});
const scenario = clusterOf(2, { faults: [{ at: "1 s", crash: 2 }] });
const phases = { endTime: 1000, quiet: [{ from: 250, to: 1000 }], settle: 50, unnoticed: 0, isSplit: false };
/** The 100 ns before each end are steady, at a rate that tells which end it was. */
const steadyBefore = ({ to }) => ({ traffic: { from: to - 100, to, bytesPerSecond: to } });

// The two sources of faults. `times` has the start and, if there is one, the end.
const crashed = (...times: number[]) => ({ source: 0, effect: crash(2), times });
const split = (...times: number[]) => ({ source: 1, effect: partition([1], [2]), times });

function impactsOf(
  faults: ReturnType<typeof crashed | typeof split>[],
  { steadyIn = steadyBefore, window = everything, act = (_impact, _trace) => {} } = {},
) {
  const log = new FaultLog(scenario);
  const impact = impactProbes({ scenario, hasOverlay: true }, conditionsWith(log), window, null);
  const trace = fanOut([log, ...impact.probes]);
  start(trace, [1, 2]);
  for (const { source, effect, times } of faults)
    for (const [index, time] of times.entries()) trace.fault(time, effect, index === 0, source);
  act(impact, trace);
  const faultChanges = faults.flatMap(({ times }) => times);
  return impact.impacts({ ...phases, faultChanges }, steadyIn, () => ({ wire: 0 }), []);
}

test("only a run that can have faults gets probes", () => {
  const conditions = conditionsWith(new FaultLog(scenario));
  const probesOf = (driver) => impactProbes({ scenario: clusterOf(2), ...driver }, conditions, everything, null).probes;
  expect(probesOf({})).toEqual([]);
  expect(probesOf({ isStepped: true })).not.toEqual([]);
});

test.for([
  ["the cluster settles between them", [crashed(200, 210), split(400)], ["200 400 false", "400 1000 false"]],
  ["it does not", [crashed(200, 210), split(220)], ["200 1000 true", "200 1000 false"]],
  ["they begin together", [crashed(200), split(200)], ["200 1000 false", "200 1000 false"]],
  ["one ends as the next begins", [crashed(200, 400), split(400)], ["200 1000 true", "400 1000 false"]],
  [
    "one recurs",
    [crashed(200, 210), crashed(220, 230), crashed(400)],
    ["200 400 false", "200 400 false", "200 1000 false"],
  ],
])("faults are compared by the nearest steady states when %s", ([, faults, expected]) => {
  expect(
    impactsOf(faults).map(({ traffic, includesLater }) => `${traffic.before} ${traffic.after} ${includesLater}`),
  ).toEqual(expected);
});

test("a steady rate is preferred to a nearer provisional one, which is only reported as observed", () => {
  const faults = [crashed(200), split(400)];
  const steadyIn = (span) => ({ ...steadyBefore(span), ...(span.to < 1000 && { unsteady: {} }) });
  expect(impactsOf(faults, { steadyIn })).toMatchObject([
    { source: 0, nodes: [2], traffic: { before: null, after: 1000 }, observedTraffic: { before: 200, after: 1000 } },
    { source: 1, nodes: [], observedTraffic: { before: 400 } },
  ]);
  const none = { before: null, after: null };
  expect(impactsOf(faults, { steadyIn: () => ({ traffic: null, unsteady: {} }) })[0]).toMatchObject({
    observedTraffic: none,
    spread: { ...none, recovered: null },
  });
});

/** The upper quartile before the fault is 10, so the limit is 15. Null stands for an update that never arrived. */
function latencyOf(after: (number | null)[], { from = 900, isAlone = false, ...options } = {}) {
  const act = (impact, trace) => {
    const publish = (publishedAt: number, took: number | null) => {
      impact.published(publishedAt, 1);
      if (took !== null) impact.spread({ publishedAt, took });
    };
    for (const [index, took] of [10, 2, 15, 4, 3].entries()) publish(100 + index, took);
    // These lie partly outside the span before the fault.
    for (const time of [99, 190, 191]) publish(time, 50);
    if (isAlone) trace.nodeDown(200, 2);
    for (const took of after) publish(from, took);
  };
  return impactsOf([crashed(200)], { act, ...options })[0].spread;
}
const lost = Array(5).fill(null);

// Fisher's test: 5 of 5 late against 0 of 5 has a chance of 1/252, and 3 of 3 one of 1/56.
test.for([
  [[15, 1, null, 2], {}, 15, true],
  [[16, 16, 16, 16, 16], {}, 16, false],
  [[16, 16, 16], {}, 16, null],
  [[1], { steadyIn: (span) => (span.to < 1000 ? steadyBefore(span) : { traffic: null }) }, null, null],
  [lost, { from: 984 }, null, false],
  [lost, { from: 985 }, null, null],
  [[1], { from: 985 }, null, null],
  [lost, { isAlone: true }, null, null],
  [lost, { window: { from: 100, to: 900 } }, null, null],
  [lost.slice(1), { window: { from: 100, to: 901 } }, null, false],
  [lost, { window: { from: 500, to: 901 } }, null, null],
])(
  "updates that take %j after a fault (%j) have the quartile %s; recovered: %s",
  ([times, options, after, recovered]) => {
    expect(latencyOf(times, options)).toEqual({ before: 10, after, recovered });
  },
);
