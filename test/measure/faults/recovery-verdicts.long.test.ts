import { describe, expect, test } from "vitest";
import { formatUnsettled } from "../../../src/report/run/causes/causes.ts";
import { faultLines, formatImpact, sentenceOf } from "../../../src/report/run/faults/fault-lines.ts";
import { reportOf } from "../support.ts";

const files = {
  "app.mjs": `export default (node, host) => {
    host.every("2 s", () => node.addInfo("load:" + node.id, { at: host.now(), note: "n".repeat(100) }, { ttl: "10 s" }));
  };`,
};
const lan = { protocol: { preset: "memberlist-lan" }, cluster: { nodes: 6, start: { order: "ids" } } };
const news = (every: string, from: number | string = 1) => ({
  workload: [{ key: "news:{node}", size: "64 B", from, at: "3 s", every, jitter: "20 %" }],
});
const harmless = { for: "1 s", clock: { node: 2, offset: "1 ms" } };
const slowdown = { degrade: { nodes: "all", latency: "x500" } };

describe.each([
  ["memberlist, rare updates", 15, { ...lan, ...news("3 s") }],
  ["memberlist, steady", 70, { ...lan, ...news("2 s") }],
  ["memberlist, loss", 15, { ...lan, ...news("2 s", "all"), network: { sites: { latency: "1 ms" }, loss: "5 %" } }],
  ["CockroachDB", 20, { protocol: { preset: "cockroach-25.4" }, ...news("2 s") }],
  ["CockroachDB, all publish", 20, { protocol: { preset: "cockroach-25.4" }, ...news("2 s", "all") }],
  ["an application", 20, { workload: [{ module: "./app.mjs" }] }],
  ["push", 15, { protocol: { module: "./push.mjs" }, ...news("1 s") }],
])("%s", (_, at, fields) => {
  const verdicts = (fault: object, seeds: number) =>
    reportOf(
      { seeds, duration: `${2 * at + 10} s`, cluster: { nodes: 4 }, ...fields, faults: [{ at: `${at} s`, ...fault }] },
      files,
    ).runs.map(({ measurements }) => formatImpact([measurements.faults]).effects.join());

  test("a fault without effect is called lasting in at most 5 % of the seeds", () => {
    const all = verdicts(harmless, 20);
    expect(all.filter((words) => /did not recover|stayed/.test(words)).length).toBeLessThanOrEqual(1);
  });

  test("a lasting slowdown is reported", () => {
    expect(
      verdicts(slowdown, 3).filter((words) => words.includes("update times did not recover")).length,
    ).toBeGreaterThan(1);
  });
});

test("a handful of updates gives figures, but no verdict", () => {
  const faults = [{ at: "15 s", ...harmless }];
  const report = reportOf({ ...lan, ...news("3 s"), seeds: 10, duration: "40 s", faults });
  const [line] = faultLines(report);
  expect(line.isLasting).toBe(false);
  expect(sentenceOf(line)).toMatch(/too few updates to judge their times in \d of 10 seeds \(p75/);
});

test("a run that ends before views could settle says so", () => {
  const faults = [{ at: "10 s", for: "1 s", degrade: { nodes: 2, latency: "x2" } }];
  const cause = (duration: string) => formatUnsettled(reportOf({ ...lan, workload: [], faults, duration }));
  expect(cause("15 s")).toContain("`measure.settle`");
  expect(cause("20 s")).toBeNull();
});

test.each([
  { for: "5 s", partition: { from: [1], to: [2] } },
  { crash: [1], restart: "3 s" },
  { powerOff: [3] },
  { for: "8 s", pause: [2] },
])("after %j, a rate that is called steady is within 15 % of a long run's", (fault) => {
  const fields = {
    cluster: { nodes: 6 },
    network: { sites: { names: ["a", "b"], latency: "20 ms", within: "0.3 ms" } },
    workload: [{ module: "./app.mjs" }],
    faults: [{ at: "5.3 s", ...fault }],
  };
  const [long, ...short] = [300, 30, 40, 50, 75, 100].map(
    (seconds) => reportOf({ ...fields, duration: `${seconds} s` }, files).measurements.bytes,
  );
  const errors = short.flatMap(({ steady, unsteady }) =>
    unsteady ? [] : Math.abs(steady.wireBytesPerSecond / long.steady.wireBytesPerSecond - 1),
  );
  expect(errors).not.toEqual([]);
  expect(Math.max(...errors)).toBeLessThan(0.15);
});
