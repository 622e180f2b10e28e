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

/** `faults` has the source, start and end of each. */
function impactsOf(
  faults: number[][],
  { steadyIn = steadyBefore, window = everything, act = (_impact, _trace) => {} } = {},
) {
  const log = new FaultLog(scenario);
  const impact = impactProbes({ scenario, hasOverlay: true }, conditionsWith(log), window, null);
  const trace = fanOut([log, ...impact.probes]);
  start(trace, [1, 2]);
  for (const [source, ...times] of faults) {
    const effect = source === 0 ? crash(2) : partition([1], [2]);
    for (const [index, time] of times.entries()) trace.fault(time, effect, index === 0, source);
  }
  act(impact, trace);
  const faultChanges = faults.flatMap(([, ...times]) => times);
  return impact.impacts({ ...phases, faultChanges }, steadyIn, () => ({ wire: 0 }), []);
}

test("only a run that can have faults gets probes", () => {
  expect(
    impactProbes({ scenario: clusterOf(2) }, conditionsWith(new FaultLog(scenario)), everything, null).probes,
  ).toEqual([]);
  expect(
    impactProbes({ scenario: clusterOf(2), isStepped: true }, conditionsWith(new FaultLog(scenario)), everything, null)
      .probes,
  ).not.toEqual([]);
});

test.for([
  [
    "the cluster settles between them",
    [
      [0, 200, 210],
      [1, 400],
    ],
    ["200 400 false", "400 1000 false"],
  ],
  [
    "it does not",
    [
      [0, 200, 210],
      [1, 220],
    ],
    ["200 1000 true", "200 1000 false"],
  ],
  [
    "they begin together",
    [
      [0, 200],
      [1, 200],
    ],
    ["200 1000 false", "200 1000 false"],
  ],
  [
    "one ends as the next begins",
    [
      [0, 200, 400],
      [1, 400],
    ],
    ["200 1000 true", "400 1000 false"],
  ],
  [
    "one recurs",
    [
      [0, 200, 210],
      [0, 220, 230],
      [0, 400],
    ],
    ["200 400 false", "200 400 false", "200 1000 false"],
  ],
])("faults are compared by the nearest steady states when %s", ([, faults, expected]) => {
  expect(
    impactsOf(faults).map(({ traffic, includesLater }) => `${traffic.before} ${traffic.after} ${includesLater}`),
  ).toEqual(expected);
});

test("a steady rate is preferred to a nearer provisional one, which is only reported as observed", () => {
  const faults = [
    [0, 200],
    [1, 400],
  ];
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
  return impactsOf([[0, 200]], { act, ...options })[0].spread;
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
