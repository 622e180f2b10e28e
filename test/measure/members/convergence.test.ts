import { expect, test } from "vitest";
import { membershipProbe } from "../../../src/measure/members/convergence.ts";
import { SettledProbe } from "../../../src/measure/members/settled.ts";
import { convergenceCurves } from "../../../src/measure/updates/convergence-curves.ts";
import { ids, pairsOf, startAcquainted } from "../rig.ts";

function acquainted(nodes: number) {
  const completions: number[] = [];
  const probe = membershipProbe({
    startDelays: Array(nodes).fill(0),
    rejoin: 10,
    onFirstComplete: (time) => completions.push(time),
  });
  startAcquainted(probe, nodes);
  probe.startsOver(1);
  return { probe, completions };
}

test("the share known is recorded when it turns, when it has moved by a 200th, and at the end", () => {
  const { probe, completions } = acquainted(15);
  for (const peer of [2, 3, 4, 5]) probe.viewChanged(peer, 1, peer, "dead");
  probe.nodeDown(6, 1);
  probe.ended(9);
  const { series, ...rest } = probe.measurement();
  const points = series.slice(1).map(({ time, share }) => `${time}: ${Math.round(225 * share)}`);
  expect(points).toEqual(["1: 225", "2: 224", "4: 222", "6: 225", "9: 225"]);
  const changes = [
    { time: 2, complete: false },
    { time: 6, complete: true },
  ];
  expect([rest, completions]).toEqual([{ time: 1, complete: true, down: 1, changes }, [1]]);
});

test.for([
  [true, true, 30, true],
  [false, true, 99, undefined],
  [true, true, 99, true],
  [true, false, 30, true],
  [true, false, 31, undefined],
])(
  "the gap after a restart at 20 (announced: %s, closed: %s, end at %i) is planned: %s",
  ([isAnnounced, isClosed, end, planned]) => {
    const { probe } = acquainted(2);
    if (isAnnounced) probe.leaving(5, 2);
    probe.nodeDown(10, 2);
    probe.nodeUp(20, 2);
    if (isClosed) for (const peer of [1, 2]) probe.memberChanged(25, 2, peer, "alive");
    probe.ended(end);
    expect(probe.measurement().changes).toEqual([
      { time: 20, complete: false, planned },
      ...(isClosed ? [{ time: 25, complete: true }] : []),
    ]);
  },
);

test("a series of over 50,000 points keeps every other one", () => {
  const { probe } = acquainted(1);
  for (let time = 2; time <= 50_000; time++) probe.viewChanged(time, 1, 1, time % 2 ? "alive" : "dead");
  const { series } = probe.measurement();
  expect([series.length, series[1].time]).toEqual([25_001, 2]);
});

test("a quiet span lasts at least the settle time", () => {
  const probe = new SettledProbe(5);
  probe.connection(4);
  probe.viewChanged(9);
  probe.formerViewChanged(13);
  probe.ended(20);
  expect(probe.quiet()).toEqual([
    { from: 4, to: 9 },
    { from: 13, to: 20 },
  ]);
});

function curvesOf(shares: number[], { undelivered = 0, bins = 1 } = {}) {
  const series = shares.map((share, time) => ({ time, share }));
  const [infos, stamps, identity, envelope] = [1, 2, 3, 4].map((bytes) => Array(bins).fill(bytes));
  return convergenceCurves({
    endTime: 5 * bins,
    membership: { series },
    dissemination: { cdf: series, undelivered, t100: { max: null } },
    bytes: { perSecond: { bin: 5, infos, stamps, identity, envelope, wire: infos } },
    detection: {},
  });
}

test("a curve keeps steps of a 200th, turns and its last change, and never rounds up to 1", () => {
  const { membership, dissemination } = curvesOf([0, 0.004, 0.005, 0.99999, 1, 0.999, 0.998, 0.997, 0.997], {
    undelivered: 1,
  });
  expect(membership).toEqual(pairsOf("0-0 2-0.005 3-0.9999 4-1 5-0.999 7-0.997"));
  expect(dissemination).toEqual(membership);
  expect([0, 1].map((undelivered) => curvesOf([], { undelivered }).dissemination)).toEqual([[], [[0, 0]]]);
});

test("a curve has at most 80 points", () => {
  expect([80, 81].map((count) => curvesOf(ids(count).map((at) => at / 100)).membership.length)).toEqual([80, 41]);
  expect(curvesOf(ids(99).map((at) => (at % 2 ? 1 : 0.99))).membership).toEqual(pairsOf("0-1 98-1"));
  expect(curvesOf([], { bins: 80 }).bytes).toEqual([0, ...ids(40)].map((at) => [10 * at, 20 * at]));
});

test("what a node knows counts again when it returns with its memory", () => {
  const probe = membershipProbe({ startDelays: [0, 0, 0], rejoin: 10, onFirstComplete() {} });
  startAcquainted(probe, 3);
  probe.startsOver(0);
  probe.suspended(10, 3, true);
  probe.viewChanged(20, 1, 3, "dead");
  expect(probe.measurement()).toMatchObject({ complete: true, down: 1 });
  probe.resumed(30, 3);
  expect(probe.membership.share).toBe(8 / 9);
});

test("the tail keeps the last millionth, within 80 points", () => {
  const shares = ids(600).map((at) => 1 - 10 ** (-at / 100));
  const { tail } = curvesOf(shares);
  expect(tail.length).toBeLessThanOrEqual(80);
  expect(tail.at(-1)).toEqual([599, 1e-6]);
  expect(tail.filter(([, missing]) => missing < 1e-4).length).toBeGreaterThan(15);
});
