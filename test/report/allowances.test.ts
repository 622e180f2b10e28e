import { expect, test } from "vitest";
import { allowanceAdvice, defectsOf } from "../../src/report/health/defect.ts";
import { scenarioOf } from "../measure/support.ts";

const delivered = "dissemination.delivered";
const workload = ["a:{node}", "b:{node}"].map((key) => ({ key, from: "all", at: "5 s", size: "10 B" }));

function defectsIn(seeds: Record<string, number>[], fields = {}) {
  const runs = seeds.map((metrics, index) => ({ seed: index + 1, metrics }));
  return defectsOf(runs, scenarioOf({ duration: "10 s", cluster: { nodes: 3 }, workload, ...fields }));
}

const isAllowed = (metrics: Record<string, number>, fields: object) => defectsIn([metrics], fields).length === 0;

test.each([
  [0.9, true],
  [0.899, false],
])("a limit of 90 percent allows a run that delivered %d: %s", (share, expected) => {
  expect(isAllowed({ [delivered]: share }, { expect: { [delivered]: { min: "90 %" } } })).toBe(expected);
});

test.each([
  [0.9, true],
  [0.899, false],
])("a limit of 90 percent on one key allows its kind to deliver %d: %s", (share, expected) => {
  const metrics = { [delivered]: 0.95, [`${delivered}.a:*`]: share };
  expect(isAllowed(metrics, { expect: { [delivered]: { min: "90 %", keys: "a:1" } } })).toBe(expected);
});

test("a limit on one kind of key does not excuse a loss in another as well", () => {
  const fields = { expect: { [delivered]: { min: "50 %", keys: "a:*" } } };
  const ofOne = { [delivered]: 0.9, [`${delivered}.a:*`]: 0.8 };
  expect(isAllowed(ofOne, fields)).toBe(true);
  expect(isAllowed({ ...ofOne, [`${delivered}.b:*`]: 0.99 }, fields)).toBe(false);
});

test.each([
  ["2 s", "8 s", true],
  ["2001 ms", "8 s", false],
  ["2 s", "7999 ms", false],
])("a limit from %s to %s allows a loss in the window from 2 s to 8 s: %s", (from, to, expected) => {
  const fields = { measure: { from: "2 s", to: "8 s" }, expect: { [delivered]: { min: "50 %", from, to } } };
  expect(isAllowed({ [delivered]: 0.9 }, fields)).toBe(expected);
});

test("comparing the states excuses a loss only under faults", () => {
  const metrics = { [delivered]: 0.9, comparesStates: 1 };
  expect(isAllowed(metrics, { faults: [{ at: "4 s", crash: 3 }] })).toBe(true);
  expect(isAllowed(metrics, { faults: [] })).toBe(false);
});

test.each([
  ["dissemination.undecided", 0, 1],
  ["recovery.split", "0 s", "1 min"],
])("a limit of zero on %s allows nothing", (metric, zero, more) => {
  const allowed = [zero, more].map((max) => isAllowed({ [metric]: 1 }, { expect: { [metric]: { max } } }));
  expect(allowed).toEqual([false, true]);
});

test("allowing that some keys are never published does not allow it of all", () => {
  const silent = { "dissemination.published": 0, "readable.keys": 0 };
  const limits = [{ min: 0 }, { min: 0, keys: "a:*" }];
  const allowed = limits.map((limit) => isAllowed(silent, { expect: { "dissemination.published": limit } }));
  expect(allowed).toEqual([true, false]);
});

test.each([
  [0.999, 99],
  [0.875, 62],
  [0.5, 16],
])("if the worst seed delivered %d, the advised limit of %i percent leaves room for other seeds", (share, percent) => {
  const seeds = [{ [delivered]: 1 }, { [delivered]: share, [`${delivered}.a:*`]: share }];
  expect(allowanceAdvice(defectsIn(seeds))).toContain(`{ ${delivered}: { min: ${percent} % } }`);
});

test("allowing what is outstanding reveals no further defect, even if nothing has arrived", () => {
  const metrics = { "dissemination.published": 1, "dissemination.deliveries": 0, "dissemination.undecided": 2 };
  expect(allowanceAdvice(defectsIn([metrics]))).toContain("{ dissemination.undecided: { max: 6 } }");
  expect(isAllowed(metrics, { expect: { "dissemination.undecided": { max: 6 } } })).toBe(true);
});

test("the advice for several sides suits the one that lost most", () => {
  const defects = [0.875, 0.75, 0.9375].flatMap((share) => defectsIn([{ [delivered]: share }]));
  expect(allowanceAdvice(defects)).toContain(`{ ${delivered}: { min: 25 % } }`);
});

test.each([
  [{ "dissemination.undecided": 1 }, /add `expect: \{ dissemination.undecided.*try a longer `duration`$/],
  [{ [delivered]: 0.9, gaveUpWaiting: 1 }, /add `expect.*try a longer `duration`$/],
  [{ [delivered]: 0.9 }, /add `expect[^;]*$/],
])("a longer run is advised only where it may help: %j", (metrics, advice) => {
  expect(allowanceAdvice(defectsIn([metrics]))).toMatch(advice);
  expect(allowanceAdvice(defectsIn([metrics, { overloaded: 1 }]))).not.toContain("longer");
});

test.for([
  [[1, 1, 1], []],
  [[0.5, 1, 1], [{ seeds: [1], severity: 0.5 }]],
  [[1, 1, 0.999999], [{ seeds: [3] }]],
  [[0.75, 1, 0.5], [{ seeds: [3, 1], severity: 0.5 }]],
  [[1, 0.5, 0.5], [{ seeds: [2, 3], severity: 0.5 }]],
])("seeds that deliver %j are judged by the worst", ([shares, expected]) => {
  expect(defectsIn(shares.map((share) => ({ [delivered]: share })))).toMatchObject(expected);
});

test.for([
  ["faults", { faults: [{ at: "2 s", crash: 3 }] }],
  ["packet loss", { network: { sites: { latency: "1 ms" }, loss: "1 %" } }],
  ["memberlist", { protocol: { preset: "memberlist-lan" } }],
])("with %s, the seeds together may lose under 1 percent, unless the cluster is split", ([, fields]) => {
  const metricsOf = (unlucky) => defectsIn([unlucky, ...Array(9).fill({})], fields).map(({ metric }) => metric);
  expect(metricsOf({ [delivered]: 0.901 })).toEqual([]);
  expect(metricsOf({ [delivered]: 0.901, "dissemination.undecided": 2 })).toEqual([]);
  expect(metricsOf({ [delivered]: 0.899 })).toEqual([delivered]);
  expect(metricsOf({ [delivered]: 0.999, "recovery.split": 1e9, splitOnlyByFaults: 1 })).toEqual([delivered]);
});
