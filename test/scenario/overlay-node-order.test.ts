import { expect, test } from "vitest";
import { parseScenario } from "../../src/scenario/parse.ts";
import fc from "../property.ts";

const edges = ["web db", "db cache10", "cache10 cache2", "cache2 web", "api web", "api db"].map((row) =>
  row.split(" "),
);
const text = "name: g\nduration: 9 s\ncluster: { overlay: { file: g.txt } }\nnetwork: { sites: { latency: 1 ms } }";
const scenarioOf = (rows: string[][], ...overrides: string[]) =>
  parseScenario({ file: "g.yaml", text, overrides, read: () => rows.map((row) => row.join(" ")).join("\n") });

test("in version 2, the order of a graph's rows and columns changes nothing", { tags: "slow" }, async () => {
  const { cluster } = scenarioOf(edges, "version=2");
  await fc.assert(
    fc.property(fc.shuffledSubarray(edges, { minLength: edges.length }), fc.nat(63), (rows, flips) => {
      const other = scenarioOf(
        rows.map((row, at) => ((flips >> at) & 1 ? row.toReversed() : row)),
        "version=2",
      );
      expect(other.nodeNames).toEqual(["api", "cache2", "cache10", "db", "web"]);
      expect(other.cluster).toEqual(cluster);
    }),
    { numRuns: 20 },
  );
});

test("version 1 keeps the order of appearance", () => {
  expect(scenarioOf(edges).nodeNames).toEqual(["web", "db", "cache10", "cache2", "api"]);
});

test("a shape in place of a file asks for the size", () => {
  expect(() => scenarioOf(edges, "cluster.overlay=ring")).toThrow("unlike a graph file, a shape has no size");
});
