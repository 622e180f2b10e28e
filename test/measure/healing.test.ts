import { describe, expect, test } from "vitest";
import { connectionHealingProbe, viewHealingProbe } from "../../src/measure/healing.ts";

/** Two live nodes that have lost each other, and have 30 ns after a fault to meet again. */
function split({ isStrict = false, isCutOff = false, isStrained = true } = {}) {
  const components = new Map([1, 2].map((node) => [node, node]));
  return {
    clusters: [0, 0],
    deadlines: { isStrict, join: 10, detection: 20 },
    reach: { isSplit: () => true, connected: () => components, cutOff: () => (a, b) => isCutOff && a !== b },
    paths: { strainsConnections: () => isStrained },
    table: { live: () => [1, 2] },
    forecast: { followViews() {} },
  };
}

describe("broken connections", () => {
  test("are awaited, and are no split if they come back", () => {
    const conditions = split();
    const probe = connectionHealingProbe(conditions);
    expect([probe.isWaiting({}), probe.lasted(7)]).toEqual([true, 7]);
    conditions.reach.connected().set(2, 1);
    expect([probe.isWaiting({}), probe.lasted(7)]).toEqual([false, 0]);
  });

  test.for([{ isStrict: true }, { isCutOff: true }, { isStrained: false }])("are not awaited with %j", (options) => {
    const probe = connectionHealingProbe(split(options));
    expect([probe.isWaiting({}), probe.lasted(7)]).toEqual([false, 7]);
  });
});

describe("split views", () => {
  function afterFault(options = {}) {
    const probe = viewHealingProbe(split(options), { takesForMember: () => false }, () => true);
    probe.fault(100);
    probe.ended(105);
    return {
      probe,
      waitsAt: (time, ...timers) => probe.isWaiting({ time, faultsOverSince: 100, timers: () => timers }),
    };
  }

  test("have healed once each node knows the other", () => {
    const { probe, waitsAt } = afterFault();
    probe.viewChanged(110, 1, 2, "alive");
    expect(waitsAt(110)).toBe(true);
    probe.viewChanged(120, 2, 1, "alive");
    expect([waitsAt(120), probe.lasted(7)]).toEqual([false, 0]);
  });

  test("are awaited until the deadline, and then while a timer has turns left", () => {
    const { probe, waitsAt } = afterFault();
    const timer = (setAt) => ({ node: 1, setAt, delay: 50 });
    expect([waitsAt(130), waitsAt(200, timer(190)), waitsAt(250, timer(240))]).toEqual([true, true, false]);
    expect([probe.lasted(7), probe.lasted(0)]).toEqual([7, 150]);
  });

  test.for([{ isStrict: true }, { isCutOff: true }])("are not awaited with %j", (options) => {
    const { probe, waitsAt } = afterFault(options);
    expect([waitsAt(110), probe.lasted(7)]).toEqual([false, 7]);
  });
});
