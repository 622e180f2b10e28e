import { describe, expect, test } from "vitest";
import { formatUnsteady } from "../../src/measure/steady.ts";
import { rateWarnings } from "../../src/report/run/unfinished.ts";
import { reportOf } from "./support.ts";

const cluster = { nodes: 3, overlay: "line" };
const workload = [{ key: "k", from: 1, size: "20 KiB", every: "4.5 s" }];
const hintOf = (fields: object) => rateWarnings(reportOf({ cluster, workload, ...fields }))[0]?.[1];

describe("the hint beside a rate that is not steady", () => {
  test("asks for a whole bin where that is more than 4 s", () => {
    const fields = { workload: [], measure: { bin: "10 s", from: "10 s" } };
    expect(hintOf({ ...fields, duration: "18 s" })).toBe(
      "measuring starts at 10 s and needs 10 s; use `duration: 30 s`",
    );
    expect(hintOf({ ...fields, duration: "20 s" })).toBeUndefined();
  });

  test("gives the length needed where one period fits the run but not the bins", () => {
    const measure = { bin: "1 s", from: "10 s" };
    expect(hintOf({ measure, duration: "18 s" })).toBe(
      'measuring starts at 10 s and needs 9 s to average out the workload\'s "k" (4.5 s); use `duration: 20 s`',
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

  test("asks for a longer run where the later fault would not fit", () => {
    const adviceFor = (duration: number) =>
      formatUnsteady({ reason: "", needs: 20e9 }, { stop: null, duration }, "fault");
    expect(adviceFor(60e9)).toMatch(/first fault to 20 s or later$/);
    expect(adviceFor(20e9)).toMatch(/first fault to 20 s or later, in a longer run$/);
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
