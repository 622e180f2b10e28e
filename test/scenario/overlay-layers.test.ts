import { expect, test } from "vitest";
import { parseScenario } from "../../src/scenario/parse.ts";
import { readTuned, tuningSpace } from "../../src/tools/tune/plan/space.ts";

const source = (overlay: string, more = "", overrides: string[] = []) => ({
  file: "s.yaml",
  text: `name: s\nduration: 5 s\nnetwork: { sites: { names: [a, b], latency: 9 ms } }\ncluster: { nodes: 16, overlay: ${overlay} }\n${more}`,
  read: () => "",
  overrides,
});
function overlayOf(overlay: string, ...set: string[]) {
  const overrides = set.map((one) => `cluster.overlay${one}`);
  return parseScenario(source(overlay, "", overrides)).cluster.overlay;
}

test.each([
  ["random", [".degree=3"], "{ kind: random, degree: 3 }"],
  ["random", ["={ seed: run }"], "{ kind: random, seed: run }"],
  ["two-level", [".within=tree", ".within.children=3"], "{ kind: two-level, within: { kind: tree, children: 3 } }"],
  ["{ kind: random, degree: 6 }", [".kind=small-world"], "{ kind: small-world, degree: 6 }"],
  ["{ kind: random, degree: 6 }", [".kind=ring", ".degree=null"], "ring"],
  ["{ kind: random, degree: 6 }", ["=random"], "random"],
  ["{ kind: tree, children: 3 }", ["={ kind: torus }"], "torus"],
  ["{ file: edges.csv, header: true }", [".kind=ring"], "ring"],
  ["tree", [".degree=6", "=small-world"], "{ kind: small-world, degree: 6 }"],
  ["random", [".seed=3", "=ring"], "ring"],
  ["ring", [".edges=[[1, all]]"], "{ edges: [[1, all]] }"],
])("%s with %j is %s", (base, set, expected) => {
  expect(overlayOf(base, ...set)).toEqual(overlayOf(expected));
});

test("a file can add a setting to the short form that it extends", () => {
  const text = "extends: s.yaml\ncluster: { overlay: { degree: 3 } }";
  const { cluster } = parseScenario({ file: "t.yaml", text, read: () => source("random").text });
  expect(cluster.overlay).toEqual(overlayOf("{ kind: random, degree: 3 }"));
});

test("a setting that the shape lacks is still a mistake", () => {
  expect(() => overlayOf("random", ".degre=3", "=ring")).toThrow('unknown key "degre"');
  expect(() => overlayOf("ring", ".degree=3")).toThrow('unknown key "degree"');
  expect(() => overlayOf("random", ".degre=3", ".kind=small-world")).toThrow('unknown key "degre"');
});

test("a search varies a shape and its settings, and knows their present values", () => {
  const tune =
    "tune: { cluster.overlay.within: [random, small-world], cluster.overlay.within.degree: [4, 6], cluster.overlay.gateways: [1, 2] }";
  const untuned = { prefix: "protocol.", tunable: {}, specs: {}, defaults: {}, check() {} };
  const space = (overlay: string, more: string) => tuningSpace(readTuned(source(overlay, more)), untuned);
  expect(
    space("{ kind: two-level, within: { kind: random, degree: 6 } }", tune).scenarioAt([1, 1, 1]).cluster.overlay,
  ).toEqual(overlayOf("{ kind: two-level, within: { kind: small-world, degree: 6 }, gateways: 2 }"));
  const settings = "tune: { cluster.overlay.degree: [2, 4], cluster.overlay.rewired: [10 %, 20 %] }";
  expect(space("small-world", settings).presentPoint).toEqual([1, 0]);
});
