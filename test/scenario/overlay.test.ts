import { describe, expect, test } from "vitest";
import { shapes as table } from "../../src/scenario/overlay/shapes.ts";
import { parseScenario } from "../../src/scenario/parse.ts";
import { printScenario } from "../../src/scenario/print.ts";
import { resolvedValues } from "./support.ts";

const source = (cluster: string, file = "", more = "") => ({
  file: "s.yaml",
  text: `name: s\nduration: 5 s\nnetwork: { sites: { latency: 1 ms } }\ncluster: { ${cluster} }\n${more}`,
  read: () => file,
});
const parse = (...parts: Parameters<typeof source>) => parseScenario(source(...parts));
const pairs = (...parts: Parameters<typeof source>) =>
  parse(...parts)
    .cluster.overlay!.connections.map((pair) => pair.join(">"))
    .join(" ");
const shapes = [...table.keys()];

describe("cluster.overlay", () => {
  test("is absent from a cluster that organizes itself", () => {
    expect(parse("nodes: 3, overlay: self-organizing")).toEqual(parse("nodes: 3"));
    expect(parse("nodes: 3").cluster).not.toHaveProperty("overlay");
  });

  test("nodes dial towards node 1", () => {
    expect(pairs("nodes: 5, overlay: ring")).toBe("2>1 3>2 4>3 4>5 5>1");
    expect(pairs("nodes: 6, overlay: tree")).toBe("2>1 3>1 4>2 5>2 6>3");
  });

  test.each(shapes)("%s connects any number of nodes", (shape) => {
    for (const nodes of [1, 2, 3, 4, 5, 6, 7, 23]) {
      const { cluster, remarks } = parse(`nodes: ${nodes}, overlay: ${shape}`);
      expect(remarks).toEqual(table.get(shape)!.follows ? [expect.stringContaining("in one site")] : []);
      expect(new Set(cluster.overlay!.connections.map(([from]) => from)).size).toBe(nodes - 1);
    }
  });

  test("a random overlay is regular, and changes with its own seed only", () => {
    const random = (seed: number, more = "") =>
      pairs(`nodes: 20, overlay: { kind: random, degree: 3, seed: ${seed} }`, "", more);
    const ends = random(1).split(/[ >]/);
    for (let id = 1; id <= 20; id++) expect(ends.filter((end) => end === String(id))).toHaveLength(3);
    expect(random(1, "seed: 9")).toBe(random(1));
    expect(random(2)).not.toBe(random(1));
  });

  test.each([...shapes, "self-organizing", "{ kind: tree, children: 3 }"])("%s is the same when printed", (shape) => {
    const given = source(`nodes: 9, overlay: ${shape}`);
    expect(resolvedValues(parseScenario({ ...given, text: printScenario(given) }))).toEqual(
      resolvedValues(parseScenario(given)),
    );
  });

  test.each([
    ["nodes: 5, overlay: rnig", 'found "rnig"; did you mean "ring"?'],
    ["nodes: 5, overlay: mesh", 'did you mean "full-mesh"?'],
    ["nodes: 5, overlay: edges.csv", "expected { file: edges.csv }"],
    ["nodes: 5, overlay: { tree: 3 }", "expected { kind: tree, children: 3 }"],
    ["nodes: 5, overlay: { kind: random, degree: 3 }", "no graph has 5 nodes of degree 3"],
    ["nodes: 5, overlay: { kind: random, degree: 6 }", "cluster.overlay.degree: expected less than the 5 nodes"],
    ["nodes: 6, overlay: { kind: random, degree: 1 }", "at least 2"],
    ["nodes: 6, overlay: { kind: small-world, degree: 3 }", "an even number"],
    ["nodes: 200000, overlay: full-mesh", "19,999,900,000 connections"],
    [
      "groups: [{ name: a, nodes: 1, cluster: a }, { name: b, nodes: 1, cluster: b }], overlay: ring",
      "needs one cluster",
    ],
  ])("refuses %s", (cluster, message) => {
    expect(() => parse(cluster)).toThrow(message);
  });

  test("topology: is explained wherever it is written", () => {
    const meanings = /overlay: ring.*join: ring.*generate: ring/;
    expect(() => parse("nodes: 5, topology: ring")).toThrow(meanings);
    expect(() => parse("nodes: 5", "", "topology: ring")).toThrow(meanings);
  });

  test("says that join lists are ignored", () => {
    expect(parse("nodes: 5, overlay: star, join: ring").remarks).toEqual([
      "cluster.join is ignored: the overlay is fixed",
    ]);
  });
});

describe("an overlay from a file", () => {
  const cluster = "nodes: 4, overlay: { file: edges }";
  const graphml = `<graphml><graph edgedefault="undirected"><node id="a"/><node id="b"/><node id="c"/><node id="d"/>
    <edge source="d" target="b"/><edge source="a" target="b"/><edge source="b" target="c"/></graph></graphml>`;

  test.each([
    ["ids", "2,4\n1,2\n2,3\n"],
    ["a header and weights", "Source;Target;Weight\r\n2;4;1,5\r\n1;2;1\r\n2;3;2\r\n;;\r\n"],
    ["networkx's list, from 0", "# made by networkx\n1 3 {}\n0 1 {}\n1 2 {}\n"],
    ["both directions and loops", "1\t2\n2\t1\n2\t2\n3\t2\n2\t4\n"],
    ["names", "from,to\noslo,rome\nrome,lima\nrome,bern\n"],
    ["names with numbers", "n2,n4\nn1,n2\nn2,n3\n"],
    ["GraphML", graphml],
  ])("reads %s", (_, text) => {
    expect(pairs(cluster, text)).toBe("2>1 3>2 4>2");
  });

  test("must have as many nodes as the cluster, and two in each row", () => {
    expect(() => parse(cluster, "1,2\n2,3\n")).toThrow("the graph has 3 nodes and the cluster has 4");
    expect(() => parse(cluster, "1,2\n3\n")).toThrow("edges:2:1: expected the two nodes of a connection");
  });

  test("names the parts of a graph that is not connected", () => {
    expect(parse(cluster, "1,3\n2,4\n").remarks[0]).toMatch(/^the overlay has 2 parts/);
  });
});
