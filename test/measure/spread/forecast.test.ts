import { describe, expect, test } from "vitest";
import { nodesWithTurnsLeft } from "../../../src/measure/spread/forecast.ts";
import { HeldUpDeliveries } from "../../../src/measure/spread/held-up.ts";
import { nextWrites } from "../../../src/measure/spread/next-write.ts";
import { OverdueTraffic } from "../../../src/measure/spread/overdue-traffic.ts";
import { modules } from "../modules.ts";
import { reportOf, scenarioOf } from "../support.ts";

test("a timer has three turns to repair a loss", () => {
  const timers = [100, 101, 120, 121].map((setAt) => ({ node: setAt, setAt, delay: 10 }));
  expect([...nodesWithTurnsLeft(timers, 100)]).toEqual([100, 101, 120]);
  expect([...nodesWithTurnsLeft(timers, 100, 1)]).toEqual([100]);
});

test.for([
  [{ every: "10 s" }, 15],
  [{ every: "10 s", jitter: "50 %" }, 20],
  // Each of four nodes has its turn every 40 s on average, and hardly ever waits ten times as long.
  [{ every: "10 s", from: { random: 1 } }, 405],
  [{ every: "1 h" }, -Infinity],
  [{ burst: { count: 2, spacing: "20 s" } }, 25],
  [{ every: "1 h", burst: { count: 2, spacing: "20 s" } }, 25],
  [{ every: "10 s", key: "k:{seq}" }, -Infinity],
  [{ every: "10 s", key: "other" }, -Infinity],
  [{}, -Infinity],
])("with %j, a key of 5 s is written again by %d s", ([item, seconds]) => {
  const workload = [{ key: "k:{node}", from: "all", size: "1 B", ...item }];
  expect(nextWrites(scenarioOf({ duration: "30 s", cluster: { nodes: 4 }, workload }))("k:1", 5e9)).toBe(seconds * 1e9);
});

describe("overdue traffic", () => {
  const copyOf = (time: number) => ({ infoCount: 1, versionAt: () => ({ key: { text: "k" }, time }) });

  test("has the copies of a value and of newer ones, but none that a fault has blocked", () => {
    const traffic = new OverdueTraffic(0);
    for (const [time, value] of [6, 5, 4].entries()) {
      traffic.sent(time, 1, 2, copyOf(value), true);
      traffic.received(1, 2, copyOf(value));
    }
    traffic.sent(9, 1, 2, copyOf(5), false);
    expect(traffic.copiesFor(2, { key: "k", valueTime: 5 })).toEqual({ at: 1, arrived: 2 });
    traffic.sent(9, 2, 3, { infoCount: 0 }, true);
    expect(traffic.arrivals).toEqual(new Map([[1, new Map([[2, 3]])]]));
    expect(traffic.asked).toEqual(new Map([[2, new Set([3])]]));
  });

  test("has a retry only where the same value is sent again later", () => {
    const traffic = new OverdueTraffic(0);
    const retryAfter = (time: number, value: number) => {
      traffic.sent(time, 1, 2, copyOf(value), true);
      return traffic.byKey.get("k").senders.get(1).repeatedAt;
    };
    expect([retryAfter(1, 5), retryAfter(1, 5), retryAfter(2, 6)]).toEqual(Array(3).fill(-Infinity));
    expect(retryAfter(3, 6)).toBe(3);
  });

  test("follows a copy from one backlog into the next, and ignores what entered behind it", () => {
    const traffic = new OverdueTraffic(10);
    expect(traffic.isHeldUp(10, 2, 10, [5, Infinity])).toBe(true);
    expect(traffic.isHeldUp(20, 2, 10, [15, 18])).toBe(true);
    expect(traffic.isHeldUp(30, 2, 10, [25, 21])).toBe(false);
  });
});

test("endless faults recur until a run's length has passed without a delivery", () => {
  const version = { key: "k", publishedAt: 50 };
  const tracker = {
    unmade: () => [2, 3].map((node) => ({ node, version })),
    deliveries: { isOpen: (time, node) => node === 3 || time < 150 },
  };
  const evidence = { faultsAgainst: () => [{ source: 0, action: "cuts" }] };
  const extended = [];
  let now: number;
  const [held, unrelated] = [0, 1].map((index) => {
    let [isExtended, haveStopped] = [false, false];
    const endless = {
      indices: [index],
      extend: () => (isExtended = extended.push(now) > 0),
      haveStopped: () => haveStopped,
    };
    const one = new HeldUpDeliveries(100, endless, tracker, { evidence, paths: { hasStreams: true } });
    return Object.assign(one, {
      step() {
        one.wait(now);
        [isExtended, haveStopped] = [false, !isExtended];
      },
    });
  });
  for (now of [100, 150, 249, 250]) {
    expect(held.arrivesOnlyWithoutFaults(now, 3, version)).toBe(false);
    for (const one of [held, unrelated]) one.step();
  }
  expect(extended).toEqual([100, 150, 249]);
  const arrivals = [49, 50, 51].map((publishedAt) => held.arrivesOnlyWithoutFaults(260, 3, { key: "k", publishedAt }));
  expect(arrivals).toEqual([false, true, true]);
});

// Each takes about 50 s.
test.for([{ degrade: { between: [1, 2], rate: "8 kbit/s" } }, { slow: { node: 2, factor: "x50000" } }])(
  "an update behind the backlog of %j is late, and not lost",
  (fault) => {
    const fields = {
      version: 2,
      duration: "10 s",
      protocol: { module: "./flood.mjs" },
      cluster: { nodes: 3, overlay: "line" },
      host: { processing: { message: "1 ms" } },
      workload: [{ key: "k", from: 1, at: "6 s", size: "50 kB" }],
      faults: [{ at: "5 s", ...fault }],
    };
    expect(reportOf(fields, modules).measurements.dissemination.account).toMatchObject({ done: 2, late: 2, missed: 0 });
  },
);

test.for([
  [1, 2, [0]],
  [2, 1, undefined],
])("a cut from node %i to %i is evidence only in the datagrams' direction", ([from, to, faults]) => {
  const fields = {
    version: 2,
    duration: "10 s",
    protocol: { module: "./flood.mjs", options: { fanout: 0 } },
    cluster: { nodes: 2 },
    workload: [{ key: "k", from: 1, at: "6 s", size: "1 B" }],
    faults: [{ at: "5 s", for: "2 s", linkDown: { from, to } }],
  };
  expect(reportOf(fields, modules).measurements.dissemination.account.misses[0].faults).toEqual(faults);
});
