import { expect, test } from "vitest";
import { reportOf } from "../support.ts";

const files = { "app.mjs": 'export default (node) => node.addInfo("service:" + node.id, 1, { ephemeral: true });' };

test.for([
  // Four nodes read four entries, and the fifth only its own, although it still stores the others.
  [{ from: "40 s", to: "60 s" }, (4 * 4 + 1) / 5],
  [{ from: "90 s" }, 5],
] as const)(
  "ephemeral values are readable only while their writer is a member: %j",
  { tags: "slow" },
  ([measure, keys]) => {
    const faults = [{ at: "10 s", for: "50 s", partition: [[5], ["rest"]] }];
    const fields = { version: 2, duration: "100 s", cluster: { nodes: 5 }, protocol: { preset: "gossipsim" } };
    const { metrics } = reportOf({ ...fields, workload: [{ module: "./app.mjs" }], faults, measure }, files);
    expect(metrics["readable.keys"]).toBeCloseTo(keys, 6);
  },
);

test("all nodes read the value of a seed whose last goodbye came from a fast clock", { tags: "slow" }, () => {
  const faults = [
    { at: "25 s", for: "5 s", clock: { node: 1, offset: "1 h" } },
    { at: "72 s", stop: 1, drain: "1 s", restart: "13 s" },
  ];
  const fields = { version: 2, duration: "140 s", seeds: 4, cluster: { nodes: 3 }, measure: { from: "120 s" } };
  for (const { metrics } of reportOf({ ...fields, workload: [{ module: "./app.mjs" }], faults }, files).runs)
    expect(metrics).toMatchObject({ "readable.keys": 3, "membership.share": 1 });
});
