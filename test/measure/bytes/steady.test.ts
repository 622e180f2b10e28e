import { describe, expect, test } from "vitest";
import { rateWarnings } from "../../../src/report/run/causes/unfinished.ts";
import { reportOf } from "../support.ts";

const cluster = { nodes: 3, overlay: "line" };
const workload = [{ key: "k", from: 1, size: "20 KiB", every: "4.5 s" }];
const hintOf = (fields: object) => rateWarnings(reportOf({ cluster, workload, ...fields }))[0]?.[1];

describe("the hint beside a rate that is not steady", () => {
  test("asks for a whole bin where that is more than 4 s", () => {
    const fields = { workload: [], measure: { bin: "10 s", from: "10 s" } };
    expect(hintOf({ ...fields, duration: "18 s" })).toBe(
      "the measured time is too short for a long-term rate; use `duration: 30 s`",
    );
    expect(hintOf({ ...fields, duration: "20 s" })).toBeUndefined();
  });

  test("gives the length needed where one period fits the run but not the bins", () => {
    const measure = { bin: "1 s", from: "10 s" };
    expect(hintOf({ measure, duration: "18 s" })).toBe(
      'the measured time is too short for a long-term rate, given the workload\'s "k" (4.5 s); use `duration: 20 s`',
    );
    expect(hintOf({ measure, duration: "19 s" })).toBeUndefined();
  });

  test("blames `stop`, not a window that is long enough", () => {
    const fields = { duration: "60 s", measure: { to: "50 s" } };
    expect(hintOf({ ...fields, stop: { when: "membership", settle: "1 s" } })).toMatch(/; run without `stop`$/);
    expect(hintOf(fields)).toBeUndefined();
  });

  test("asks for a longer run where the longer window would not fit", () => {
    const measure = { bin: "1 s", from: "10 s", to: "12 s" };
    expect(hintOf({ measure, duration: "20 s" })).toMatch(/; measure up to 20 s$/);
    expect(hintOf({ measure, duration: "15 s" })).toMatch(/; measure up to 20 s and use `duration: 20 s`$/);
  });
});

test.each([
  ["one cluster", "blue"],
  ["two clusters", "red"],
])("traffic that keeps growing is not steady in %s", (_, second) => {
  const groups = [
    { name: "a", nodes: 2, cluster: "blue" },
    { name: "b", nodes: 2, cluster: second },
  ];
  // Each publisher is too small to delay the start of the window.
  const growing = Array.from({ length: 25 }, (_, at) => ({
    key: `k${at}`,
    from: 1,
    size: "1 KiB",
    every: "1 s",
    at: `${at} s`,
  }));
  expect(hintOf({ cluster: { groups, join: { nodes: [1, 3] } }, workload: growing, duration: "30 s" })).toMatch(
    /^the rate is still changing/,
  );
});

describe("an application's own period", { tags: "slow" }, () => {
  const app = `export default (node, host) => {
    const { delay, every, grows } = host.options;
    let length = 2000;
    const publish = () => node.addInfo("t:" + node.id, new Uint8Array((length += grows)));
    host.after(delay * 1000, () => (publish(), host.every(every * 1000, publish)));
  };`;
  const metricsOf = (duration: number, options: object) => {
    const workload = [{ module: "./app.mjs", options: { delay: 2, every: 10, grows: 0, ...options } }];
    return reportOf({ cluster, duration: `${duration} s`, workload }, { "app.mjs": app }).metrics;
  };

  test.each([7, 10, 17])("of %i s gives the rate of a long run, whatever its phase", (every) => {
    const longRun = metricsOf(40 * every, { every })["bytes.total"] / (40 * every);
    for (const delay of [0.5, 2, 6]) {
      const metrics = metricsOf(60, { every, delay });
      expect(metrics["steady.needs"]).toBe(0);
      expect(Math.abs(metrics["steady.bytesPerSecond"] / longRun - 1)).toBeLessThan(0.05);
    }
  });

  test("is not steady if its bursts grow, or if the run shows too few of them", () => {
    expect(metricsOf(60, { grows: 500 })["steady.needs"]).toBeNull();
    expect(metricsOf(30, { every: 20 })["steady.needs"]).toBeNull();
  });
});

test.each(["2 s", "5 s"])("a rate after a late fault is not steady, with updates from %s", (at) => {
  const fields = {
    cluster,
    protocol: { preset: "gossipsim" },
    workload: [{ key: "t:{node}", from: "all", at, every: "10 s", size: "2 KiB" }],
    faults: [{ at: "20 s", pause: 3, for: "3 s" }],
  };
  const needs = reportOf({ ...fields, duration: "30 s" }).metrics["steady.needs"];
  expect(needs).toBeGreaterThan(30e9);
  expect(reportOf({ ...fields, duration: `${needs / 1e9} s` }).metrics["steady.needs"]).toBe(0);
});
