import { describe, expect, test } from "vitest";
import { metrics } from "../../../src/scenario/metrics/catalog.ts";
import { measured, reportOf, scenarioOf } from "../support.ts";

const second = 1e9;
const lostSite = {
  duration: "40 s",
  cluster: { nodes: 6, join: "first", start: { ids: "at-start", listen: "early" } },
  network: { sites: { names: ["eu", "us", "ap"], latency: "30 ms", within: "0.5 ms" } },
  protocol: { preset: "cockroach-2.1" },
  faults: [{ at: "14 s", powerOff: ["ap"] }],
};
const window = { from: "10 s", to: "30 s" };
const whole = reportOf(lostSite);
const { recorded } = measured(scenarioOf(lostSite));
const bytesIn = (from: number, to: number, sent = recorded.sent) =>
  sent.reduce((sum, { time, message }) => sum + (time >= from && time < to ? message.length : 0), 0);

describe("measure.from and measure.to", () => {
  const windowed = reportOf({ ...lostSite, measure: window });
  const [restricted, others] = [true, false].map((has) =>
    metrics.filter(({ qualifiers }) => qualifiers.includes("window") === has),
  );

  test("restrict each metric that can have a window, as an expectation does", () => {
    const limit = (unit: string) => ({ ns: "1 s", B: "1 B", "B/s": "1 B/s", share: "1 %" })[unit] ?? 1;
    // A node's id takes no limit.
    expect(() => scenarioOf({ ...lostSite, expect: { "bytes.busiestNode": { min: 1 } } })).toThrow("a node's id");
    const quantities = restricted!.filter(({ name }) => !/\.busiestNode(OfUpdates)?$/.test(name));
    const expectations = quantities.map(({ name, unit }) => [name, { min: limit(unit), ...window }]);
    const { verdicts } = reportOf({ ...lostSite, expect: Object.fromEntries(expectations) });
    expect(verdicts).toHaveLength(quantities.length);
    for (const { metric, values } of verdicts) expect(windowed.metrics[metric], metric).toBe(values[0]!.value);
    expect(windowed.metrics["bytes.total"]).toBe(bytesIn(10 * second, 30 * second));
    expect(windowed.metrics["bound.overhead"]).toBe(
      windowed.metrics["bytes.total"]! / windowed.metrics["bound.bytes"]!,
    );
    expect(windowed.measurements.bytes.steady!.to).toBe(30 * second);
  });

  test("leave the other metrics, the series and the run as they are", () => {
    // Updates are timed only in the window, also around faults.
    const unaffected = others!.filter(({ name }) => !/^(fault|beforeFaults|afterFaults)\.(?!crossSite)/.test(name));
    for (const { name } of unaffected) expect(windowed.metrics[name], name).toBe(whole.metrics[name]);
    expect(windowed.measurements.bytes.perSecond).toEqual(whole.measurements.bytes.perSecond);
    expect(windowed.fingerprint).toBe(whole.fingerprint);
  });

  test("do not count connections that were opened before", () => {
    const calm = reportOf({ ...lostSite, duration: "14 s", faults: [], measure: { from: "10 s" } });
    expect(calm.metrics["connections.opened"]).toBe(0);
  });

  test("hold for expectations that have no window of their own", () => {
    const expectations = {
      "bytes.total": [{ max: "1 B" }, { max: "1 B", from: "0 s" }],
      "membership.time": { max: "9 s" },
    };
    const { verdicts } = reportOf({ ...lostSite, measure: window, expect: expectations });
    expect(verdicts.map(({ subject, values }) => [subject, values[0]!.value])).toEqual([
      ["membership.time", whole.metrics["membership.time"]],
      ["bytes.total from 10 s to 30 s", windowed.metrics["bytes.total"]],
      ["bytes.total", whole.metrics["bytes.total"]],
    ]);
  });

  test.each([
    [{ from: "20 s", to: "20 s" }, /measure\.to: expected a time after "from", 20 s/],
    [{ to: "41 s" }, /measure\.to: expected at most the duration of the run/],
    [{ from: "50 s" }, /measure\.from: /],
  ])("refuse %o", (measure, message) => {
    expect(() => scenarioOf({ ...lostSite, measure })).toThrow(message);
  });
});

test("settled and steady describe the time after a fault, and recovery.bytes compares it with that before", () => {
  const longer = { ...lostSite, duration: "56 s" };
  const whole = reportOf(longer);
  const { sent } = measured(scenarioOf(longer)).recorded;
  const { settled, bytes } = whole.measurements;
  const rate = ({ from, to }: { from: number; to: number }) => (bytesIn(from, to, sent) * second) / (to - from);
  expect(settled.beforeFaults).toBeLessThan(2 * second);
  expect(settled.time).toBeGreaterThan(17 * second);
  expect(bytes.steadyBeforeFaults!.to).toBe(14 * second);
  expect(bytes.steady!.from).toBeGreaterThanOrEqual(settled.time!);
  expect(whole.metrics["recovery.bytes"]).toBe(rate(bytes.steady!) / rate(bytes.steadyBeforeFaults!));
  expect(whole.metrics["recovery.bytes"]).toBeLessThan(1);
});

test("traffic between sites is all of it with a site for each node, and none with one site", () => {
  const withSites = (names: string[]) =>
    reportOf({ duration: "8 s", cluster: { nodes: 3 }, network: { sites: { names, latency: "5 ms" } } }).metrics;
  const [apart, together] = [withSites(["a", "b", "c"]), withSites(["a"])];
  expect(apart["bytes.crossSite"]).toBe(apart["bytes.total"]);
  expect(apart["steady.crossSiteBytesPerSecond"]).toBe(apart["steady.bytesPerSecond"]);
  expect([together["bytes.crossSite"], together["steady.crossSiteBytesPerSecond"]]).toEqual([0, 0]);
});
