import { describe, expect, test } from "vitest";
import { everything } from "../../../src/measure/metrics/part.ts";
import { WindowWaitProbe } from "../../../src/measure/updates/window-waits.ts";
import { causesInRun, closingRows } from "../../../src/report/run/causes/causes.ts";
import { relayed, version } from "../rig.ts";
import { reportOf } from "../support.ts";

const large = { key: "block", from: 1, size: "100 kB" };
const run = (workload: object[], network = {}) =>
  reportOf({
    version: 2,
    duration: "12 s",
    cluster: { nodes: 4, overlay: "line" },
    network: { sites: { latency: "50 ms" }, ...network },
    workload,
  });

describe("waits for TCP's window", () => {
  test.each([
    [large, {}],
    [{ ...large, size: "20 kB" }, {}],
    [large, { host: { up: "10 Mbit/s" } }],
  ])("are what a run without windows saves: %j, %j", (update, network) => {
    const [{ measurements: slow }, { measurements: fast }] = ["distant", "none"].map((congestionWindow) =>
      run([update], { ...network, congestionWindow }),
    );
    expect(slow.windowWait.share).toBeCloseTo(1 - fast.dissemination.arrival.mean / slow.dissemination.arrival.mean, 1);
    expect(fast.windowWait).toBeUndefined();
  });

  test.each([
    ["a small value", { ...large, size: "1 kB" }, {}],
    ["a slow uplink", large, { host: { up: "1 Mbit/s" } }],
    ["a slow downlink", large, { host: { down: "1 Mbit/s" } }],
    ["a window that stays open", { ...large, every: "200 ms" }, {}],
  ])("are not blamed with %s", (_, update, network) => {
    expect(run([update], network).measurements.windowWait).toBeUndefined();
  });

  test("are named for a large value among frequent small ones", () => {
    const report = run([
      { key: "load:{node}", from: "all", every: "200 ms", size: "9 B" },
      { ...large, at: "8 s" },
    ]);
    expect(closingRows(report)).toContainEqual([
      "remark",
      expect.stringContaining('held up the updates of "block" (docs/model.md#tcp)'),
    ]);
    expect(causesInRun(report.runs[0].measurements, report.scenario)).toEqual([]);
  });
});

describe("an update that is published at 100, along a line of three nodes,", () => {
  const update = version("k", 1, 100);
  function following() {
    const conditions = { keys: { isMeasured: () => true, kindOf: String }, deadlines: { delivery: 1000 } };
    const probe = new WindowWaitProbe(conditions, everything, 3);
    probe.stored(100, 1, update);
    const passOn = (time: number, from: number, wait: number) => {
      probe.windowWaited(time, from, from + 1, wait);
      probe.stored(time, from + 1, relayed(update, from));
    };
    return { probe, passOn, share: () => probe.measurement().windowWait?.share };
  }

  test("carries the wait of each hop on to the next", () => {
    const { passOn, share } = following();
    passOn(110, 1, 8);
    passOn(120, 2, 4);
    expect(share()).toBe((8 + 12) / (10 + 20));
  });

  test("does not arrive with an older value", () => {
    const { probe, passOn, share } = following();
    probe.stored(101, 2, relayed(version("k", 1, 99)));
    passOn(110, 1, 8);
    expect(share()).toBe(0.8);
  });

  test.for([
    [25, undefined],
    [26, 0.26],
  ])("and waits for %i of 100 blames the window for %s", ([wait, expected]) => {
    const { passOn, share } = following();
    passOn(200, 1, wait);
    expect(share()).toBe(expected);
  });
});
