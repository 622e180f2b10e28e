import { expect, test } from "vitest";
import { appErrorsProbe } from "../../../src/measure/counts/app-errors.ts";
import { countsProbe, protocolCountsProbe } from "../../../src/measure/counts/counts.ts";
import { nodesAtEndProbe } from "../../../src/measure/counts/nodes-at-end.ts";
import { everything } from "../../../src/measure/metrics/part.ts";
import { windowedProbes } from "../../../src/measure/metrics/windowed.ts";
import { clocksProbe } from "../../../src/measure/world/clocks.ts";
import { coverageProbe } from "../../../src/tools/explore/search/coverage.ts";
import { clusterOf, crash, dialled, hungUp, ids, start, withTable } from "../rig.ts";

test("refused publications are grouped by prefix, the most frequent first", () => {
  const probe = countsProbe();
  for (const [time, key] of ["a", ":1", ":2"].entries()) probe.refused(time, 7, key);
  expect(probe.received()).toMatchObject({
    redundancy: null,
    refused: [
      { key: "", count: 2, first: { time: 1, node: 7, key: ":1" } },
      { key: "a", count: 1 },
    ],
  });
});

test("all errors are counted, and the first of each of 20 names is kept", () => {
  const probe = appErrorsProbe();
  for (const name of ids(21)) for (const text of ["first", "second"]) probe.appFailed(`E${name}`, () => text);
  expect(probe.measurement()).toEqual({
    count: 42,
    first: ids(20).map((name) => ({ name: `E${name}`, text: "first" })),
  });
});

test("a protocol's declared counters and parts are summed from zero", () => {
  const probe = protocolCountsProbe({ parts: ["a", "b"], metrics: { x: { label: "X" }, y: { label: "Y" } } });
  for (const amount of [2, 3]) {
    probe.counted(0, 1, "x", amount);
    probe.messageSent(0, 1, { parts: { a: amount } });
  }
  expect(probe.measurement()).toEqual({
    parts: { a: 5, b: 0 },
    counters: [
      { name: "x", label: "X", value: 5 },
      { name: "y", label: "Y", value: 0 },
    ],
  });
});

test("situations are counted in powers of two, by the active kinds of fault and without ids", () => {
  const probe = coverageProbe();
  start(probe, ids(7));
  for (const kind of ["slow", "crash", "crash"]) probe.fault(0, { kind }, true);
  probe.fault(0, crash(), false);
  probe.nodeDown();
  for (const kind of ["slow", "crash"]) probe.fault(0, { kind }, false);
  for (const event of [dialled(1), hungUp(1, { reason: "n1" }), hungUp(1, { reason: "n22" }), { type: "left" }])
    probe.connection(0, 1, event);
  probe.refused();
  expect(probe.situations()).toEqual([
    "dialled bootstrap ×1",
    "during crash and slow: node down ×1",
    "hung-up n# ×2",
    "left  ×1",
    "node up ×4",
    "publication refused ×1",
  ]);
});

test("nodes are counted at the end: those down, those without an id, and their clusters", () => {
  const probe = withTable((table) =>
    nodesAtEndProbe({ cluster: { nodes: [1, 1, 1, 2, 2].map((cluster) => ({ cluster })) } }, table),
  );
  for (const [index, nodeId] of [0, 2, 3, 0].entries()) probe.nodeUp(0, index + 1, { nodeId });
  expect(probe.measurement().allStarted).toBe(false);
  probe.startsOver(0);
  probe.nodeDown(2, 4);
  probe.ended(20);
  expect(probe.measurement()).toEqual({ down: 2, withoutId: 1, allStarted: true, clusters: 2 });
});

test("a node's wall clock is off by the sum of its active skews", () => {
  const probe = clocksProbe();
  const drifting = { kind: "clock", nodes: [1], offset: 0, drift: 0.5 };
  for (const effect of [drifting, { kind: "clock", nodes: [1, 2], offset: 100, drift: 0 }, crash(3)])
    probe.fault(10, effect, true);
  expect(ids(3).map((node) => probe.wallTime(node, 20))).toEqual([125, 120, 20]);
  probe.fault(30, drifting, false);
  expect([probe.wallTime(1, 40), probe.isWaiting()]).toEqual([140, false]);
});

test("the share of changed stamps comes from a sample of eight nodes", () => {
  const { stamps } = windowedProbes({ scenario: clusterOf(24), kinds: [] }, everything);
  expect(stamps.changedShare()).toBeNull();
  for (const node of ids(6)) stamps.messageSent(0, node, { stampCount: 10, changeCount: node });
  expect(stamps.changedShare()).toBe((3 + 6) / 20);
});
