import { describe, expect, test } from "vitest";
import { connectionHealingProbe, viewHealingProbe } from "../../src/measure/healing.ts";

/** Two live nodes that have lost each other, and have 30 ns after a fault to meet again. */
function split({ isStrict = false, isCutOff = false, isStrained = true } = {}) {
  const components = new Map([1, 2].map((node) => [node, node]));
  return {
    clusters: [0, 0],
    deadlines: { isStrict, join: 10, detection: 20 },
    reach: { connected: () => components, cutOff: () => (a, b) => isCutOff && a !== b },
    paths: { strainsConnections: () => isStrained, isSplitForGood: () => isCutOff, passes: () => !isCutOff },
    pace: { timing: {} },
    faults: { all: [] },
    table: { live: () => [1, 2] },
    forecast: { followViews() {} },
  };
}

describe("broken connections", () => {
  function afterEnd(conditions) {
    const probe = connectionHealingProbe(conditions, () => true);
    probe.ended(100);
    return probe;
  }

  test("do not heal by one side going down", () => {
    const conditions = split();
    const probe = afterEnd(conditions);
    probe.isWaiting({});
    conditions.table.live = () => [1];
    expect([probe.isWaiting({}), probe.lasted(7)]).toEqual([true, 7]);
  });

  test("are awaited under endless faults for another run's length", () => {
    const [probe, extended] = [afterEnd(split()), []];
    const waitsAt = (time) => probe.isWaiting({ time, endlessFaults: { extend: () => extended.push(time) } });
    expect([[100, 200, 201].map(waitsAt), extended]).toEqual([
      [true, true, false],
      [100, 200],
    ]);
  });

  test("are awaited, and are no split if they come back", () => {
    const conditions = split();
    const probe = afterEnd(conditions);
    expect([probe.isWaiting({}), probe.lasted(7)]).toEqual([true, 7]);
    conditions.reach.connected().set(2, 1);
    expect([probe.isWaiting({}), probe.lasted(7)]).toEqual([false, 0]);
  });

  test.for([{ isStrict: true }, { isCutOff: true }, { isStrained: false }])("are not awaited with %j", (options) => {
    const probe = afterEnd(split(options));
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

  test("are awaited while one side knows the other, and are still a split if they never heal", () => {
    const { probe, waitsAt } = afterFault();
    const timer = (setAt) => ({ node: 1, setAt, delay: 50 });
    probe.viewChanged(110, 1, 2, "alive");
    expect([waitsAt(250, timer(240)), waitsAt(9000, timer(8990))]).toEqual([true, true]);
    expect([probe.lasted(7), probe.lasted(0)]).toEqual([7, 150]);
    probe.viewChanged(9010, 1, 2, "dead");
    expect(waitsAt(9050, timer(9040))).toBe(false);
  });

  test.for([{ isStrict: true }, { isCutOff: true }])("are not awaited with %j", (options) => {
    const { probe, waitsAt } = afterFault(options);
    expect([waitsAt(110), probe.lasted(7)]).toEqual([false, 7]);
  });
});
