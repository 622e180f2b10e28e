import { describe, expect, test } from "vitest";
import { gravestCauses } from "../../src/report/run/causes.ts";
import { reportOf } from "./support.ts";

const large = { key: "block", from: 1, size: "100 kB" };
const run = (workload: object[], network = {}) =>
  reportOf({
    version: 2,
    duration: "12 s",
    cluster: { nodes: 4, overlay: "line" },
    network: { sites: { latency: "50 ms" }, ...network },
    workload,
  });

describe("waits for TCP's window", { tags: "slow" }, () => {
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
    expect(gravestCauses(report).join()).toContain('held up the updates of "block" (`network.congestionWindow`)');
  });
});
