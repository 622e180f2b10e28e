import { MultiUndirectedGraph } from "graphology";
import { connectedComponents } from "graphology-components";
import { describe, expect, test } from "vitest";
import { worstCrash } from "../../../src/measure/faults/worst-crash.ts";
import { formatOverlayFacts } from "../../../src/report/run/summary/overlay-facts.ts";
import { rowsFor } from "../../../src/report/scorecard/rows.ts";
import { standingOf } from "../../../src/report/scorecard/standing.ts";
import fc, { cases } from "../../property.ts";
import { pairsOf } from "../rig.ts";
import { reportOf, scenarioOf } from "../support.ts";

const update = { key: "k", from: 1, at: "2 s", size: "100 B" };
const fieldsOf = (overlay: unknown, nodes: number, fields: object = {}) => ({
  duration: "4 s",
  protocol: { preset: "cockroach-25.4" },
  cluster: { nodes, overlay },
  workload: [update],
  ...fields,
});

test.each([
  ["a line, the lower of its two middle nodes", 4, "1-2 2-3 3-4", { node: 2, cutOff: 1 }],
  ["two triangles, the node that they share", 5, "1-2 2-3 3-1 3-4 4-5 5-3", { node: 3, cutOff: 2 }],
  ["a ring, none", 4, "1-2 2-3 3-4 4-1", { node: 1, cutOff: 0 }],
])("the crash that splits most is, in %s", (_, nodes, edges, worst) => {
  expect(worstCrash(nodes, pairsOf(edges))).toEqual(worst);
});

describe("the worst single crash", () => {
  test("is what removing each node in turn finds, in any graph", async () => {
    const pairs = fc.array(fc.tuple(fc.nat(), fc.nat()), { maxLength: 24, size: "max" });
    const property = fc.property(fc.integer({ min: 1, max: 12 }), pairs, (nodes, drawn) => {
      const links = drawn.map(([a, b]) => [1 + (a % nodes), 1 + (b % nodes)] as const);
      const ids = Array.from({ length: nodes }, (_, index) => index + 1);
      const cuts = ids.map((crashed) => {
        const graph = new MultiUndirectedGraph();
        for (const id of ids) graph.addNode(id);
        for (const [a, b] of links) graph.addEdge(a, b);
        graph.dropNode(crashed);
        return nodes - 1 - Math.max(0, ...connectedComponents(graph).map(({ length }) => length));
      });
      const cutOff = Math.max(...cuts);
      expect(worstCrash(nodes, links)).toEqual({ node: cuts.indexOf(cutOff) + 1, cutOff });
    });
    await fc.assert(property, { numRuns: cases(5000) });
  });

  // The graphs of 200 nodes have networkx's values.
  test.each([
    ["star", 200, "199 links, diameter 2; a crash of node 1 cuts off 198 nodes"],
    ["tree", 200, "199 links, diameter 14; a crash of node 2 cuts off 126 nodes"],
    ["ring", 200, "200 links, diameter 100; no single crash splits it"],
    ["random", 200, "400 links, diameter 7; no single crash splits it"],
    ["scale-free", 200, "396 links, diameter 6; no single crash splits it"],
    ["line", 20_001, "20,000 links, diameter 20,000; a crash of node 10001 cuts off 10,000 nodes"],
  ])("of a %s of %d nodes", (overlay, nodes, facts) => {
    expect(formatOverlayFacts(scenarioOf(fieldsOf(overlay, nodes)))).toContain(facts);
  });

  test("is that of each seed's graph", () => {
    const cutOff = (ofGraph: unknown, seed: number) =>
      reportOf(fieldsOf({ kind: "scale-free", links: 1, seed: ofGraph }, 16, { seed })).metrics["overlay.cutOff"];
    for (const seed of [2, 3, 4]) expect(cutOff("run", seed)).toBe(cutOff(seed, 1));
  });

  test("does not apply to nodes that choose their own peers", () => {
    const consul = fieldsOf("star", 5, { protocol: { preset: "consul-lan" } });
    for (const fields of [consul, fieldsOf(undefined, 5)])
      expect(reportOf(fields).metrics["overlay.cutOff"]).toBeNull();
    expect(formatOverlayFacts(scenarioOf(consul))).toBe("fixed overlay: star, 4 links, diameter 2");
  });
});

describe("copies", () => {
  const copiesIn = (fields: object) => reportOf(fields).metrics["infos.copies"];

  test("a flood sends one over each direction of each link, except back to the first sender", () => {
    const { metrics } = reportOf(fieldsOf("random", 20, { protocol: { module: "forward-once.mjs" } }));
    expect(metrics).toMatchObject({ "infos.copies": (2 * 40 - 19) / 19, "overlay.cutOff": 0 });
  });

  test("a value in fragments is one copy", () => {
    const workload = [{ ...update, at: "5 s", size: "500 KiB" }];
    expect(copiesIn(fieldsOf(undefined, 2, { duration: "7 s", protocol: { preset: "gossipsim" }, workload }))).toBe(1);
  });

  test.each([
    [{ measure: { keys: "*" } }, 11],
    [{ workload: [] }, 10],
  ])("of all keys, with %j, are those of %i values at nine nodes", (fields, values) => {
    const { metrics } = reportOf(fieldsOf("random", 10, fields));
    expect(metrics["infos.copies"]).toBeCloseTo(metrics["infos.received"] / (values * 9), 9);
  });

  test("count only the window and the keys that are asked for", () => {
    // A triangle, and then a pair.
    const fields = fieldsOf("ring", 3, {
      workload: [update, { ...update, key: "later", at: "3.5 s" }],
      faults: [{ at: "3 s", crash: 3 }],
    });
    const copies = [{}, { from: "3 s" }, { keys: "k" }].map((measure) => copiesIn({ ...fields, measure }));
    expect(copies).toEqual([5 / 3, 1, 2]);
    const limits = {
      "infos.copies": [
        { keys: "later", max: 1 },
        { to: "3 s", max: 1 },
        { nodes: 2, max: 1 },
      ],
      "overlay.cutOff": { max: 0 },
    };
    const { expected } = reportOf({ ...fields, expect: limits }).measurements;
    expect(expected.map(({ value }) => value)).toEqual([1, 2, 3 / 2, 0]);
  });
});

describe("a cheaper side with a single point of failure", () => {
  const sideOf = (name: string, metrics: object) => ({
    name,
    runs: [1, 2, 3, 4, 5].map((seed) => ({
      seed,
      metrics: { "dissemination.delivered": 1, "bytes.wire": 2000, ...metrics },
    })),
  });
  const against = (metrics: object) => {
    const sides = [sideOf("star", { "bytes.wire": 1000, "overlay.cutOff": 48 }), sideOf("other", metrics)];
    return standingOf(sides, rowsFor(sides.flatMap(({ runs }) => runs)), { threshold: 0.05, tests: 1 });
  };

  test.each([0, null])("is a trade-off against one with %s", (cutOff) => {
    const { best, regressions } = against({ "overlay.cutOff": cutOff });
    expect([best, regressions.map(({ loser, row }) => `${loser.name}: ${row.metric}`)]).toEqual([
      [],
      ["star: overlay.cutOff", "other: bytes.wire"],
    ]);
  });

  test("does not win because the faults spared its hub", () => {
    expect(against({ "overlay.cutOff": 0, "dissemination.delivered": 0.8 }).best).toEqual([]);
  });

  test("is not judged by it against a result from before the metric", () => {
    expect(against({}).best.map(({ name }) => name)).toEqual(["star"]);
  });
});
