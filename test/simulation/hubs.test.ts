import { describe, expect, test } from "vitest";
import { formatSettings } from "../../src/report/run/summary/settings.ts";
import { byDegree } from "../../src/simulation/faults/hubs.ts";
import { reportOf, scenarioOf } from "../measure/support.ts";

const fieldsOf = (cluster: object, ...faults: object[]) => ({
  duration: "4 s",
  protocol: { preset: "cockroach-25.4" },
  cluster,
  workload: [],
  faults: faults.map((fault) => ({ at: "3 s", ...fault })),
});
const victims = (fields: object) => reportOf(fields).measurements.faults.map(({ impact }) => impact?.nodes);

/** The nodes with the most connections at the end of a run without faults. */
function bestConnected(fields: object, count: number): number[] {
  const { degrees } = reportOf({ ...fields, duration: "3 s", faults: [] }).measurements.connections.overlay;
  const ids = degrees.map((_, index) => index + 1);
  return ids.sort((a, b) => degrees[b - 1]! - degrees[a - 1]!).slice(0, count);
}

test.each([
  { live: [5, 4, 3, 2, 1], ranking: [2, 3, 4, 1, 5] },
  { live: [1, 2, 3, 4], ranking: [2, 3, 1, 4] },
  { live: [2, 3, 4, 5], ranking: [3, 4, 2, 5] },
])("the nodes $live of a line rank by their live neighbours, and then by id", ({ live, ranking }) => {
  const connections = [1, 2, 3, 4].map((id) => [id, id + 1]);
  expect(byDegree(live, { live: () => live, scenario: { cluster: { overlay: { connections } } } })).toEqual(ranking);
});

describe("hubs", { tags: "slow" }, () => {
  test("the 30 hubs of a scale-free graph cut off as many nodes as networkx finds", () => {
    const report = reportOf(
      fieldsOf({ nodes: 200, descriptors: false, overlay: "scale-free" }, { crash: { hubs: "15 %" } }),
    );
    expect(report.measurements.faults[0]?.impact?.cutOff?.atEnd).toHaveLength(116);
    expect(formatSettings(report.scenario).find(({ topic }) => topic === "Faults")?.text).toContain(
      "the 30 best-connected nodes",
    );
  });

  test.each([2, 3])("are those of the run's own overlay, in seed %d", (seed) => {
    for (const overlay of [{ kind: "scale-free", seed: "run" }, undefined]) {
      const fields = { ...fieldsOf({ nodes: 16, overlay }, { crash: { hubs: 5 } }), seed };
      expect(victims(fields)).toEqual([bestConnected(fields, 5)]);
    }
  });

  test("only live neighbours count, and `of` narrows the choice", () => {
    const line = { nodes: 7, overlay: "line" };
    expect(victims(fieldsOf(line, { crash: { hubs: 1 }, every: "100 ms", times: 3 }))).toEqual([[2], [4], [6]]);
    expect(victims(fieldsOf(line, { pause: { hubs: 1, of: [1, 5, 7] } }))).toEqual([[5]]);
  });

  test("a protocol without connections needs an overlay", () => {
    const consul = (cluster: object) => ({
      ...fieldsOf(cluster, { crash: { hubs: 1 } }),
      protocol: { preset: "consul-lan" },
    });
    expect(victims(consul({ nodes: 3, overlay: "line" }))).toEqual([[2]]);
    expect(() => scenarioOf(consul({ nodes: 3 }))).toThrow("hubs without a `cluster.overlay`");
  });

  test.each([
    [{ hubs: 4 }, "there are 3 nodes, found 4"],
    ["hub", "{ hubs: 1 }"],
  ])("refuses %j", (crash, message) => {
    expect(() => scenarioOf(fieldsOf({ nodes: 3 }, { crash }))).toThrow(message);
  });
});
