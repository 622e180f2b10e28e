import { describe, expect, test } from "vitest";
import { arrivalScale } from "../../../src/report/charts/arrival-scale.ts";
import { figureTables } from "../../../src/report/charts/csv.ts";
import { withSinglePanels } from "../../../src/report/charts/figures.ts";
import { workingLinks } from "../../../src/report/charts/graph.ts";
import { discPlaces } from "../../../src/report/charts/graph-layout.ts";
import type { Graph, GraphLink, Picture } from "../../../src/report/charts/picture.ts";
import { withSettings } from "../../../src/report/charts/settings.ts";
import { topologyPicture } from "../../../src/report/run/charts/chart-topology.ts";
import { runPictures } from "../../../src/report/run/charts/charts.ts";
import type { Report } from "../../../src/report/run/report.ts";
import { isFigureName } from "../../../src/scenario/figure-names.ts";
import { reportOf } from "../simulated-report.ts";
import { svgOf } from "./support.ts";

const ms = 1e6;

function simulated(cluster: string, fields: Record<string, string> = {}): Report {
  const all = {
    duration: "8 s",
    protocol: "{ preset: cockroach-25.4, batchDelay: 0 s }",
    cluster: `{ ${cluster} }`,
    network: "{ sites: { latency: 50 ms } }",
    workload: "[{ key: k, from: 2, at: 3 s, size: 10 B }]",
    ...fields,
  };
  const lines = Object.entries(all).map((entry) => entry.join(": "));
  return reportOf(lines.join("\n"));
}

function pictureOf(reports: Record<string, Report>): Picture {
  const sides = Object.entries(reports).map(([name, report]) => ({ ...report, name, label: name }));
  return topologyPicture(sides, { heading: "", notes: [] })!;
}

const graphOf = (report: Report) => pictureOf({ report }).graphs![0]!;
const statesOf = ({ nodes }: Graph) => nodes.map(({ state }) => state).join(" ");
const edgesCsv = (picture: Picture) => figureTables(picture)[1]!.text();
const pairsIn = (links: readonly GraphLink[]) => new Set(links.map((link) => link.toSorted().join()));
const repeated = "[{ key: k, from: 2, at: 2 s, every: 1 s, size: 10 B }]";
const ringWith = (faults: string) =>
  pictureOf({ ring: simulated("nodes: 5, overlay: ring", { workload: repeated, faults }) });

test("a site without nodes changes no node's site or position", () => {
  const groups = "[{ name: west, nodes: 2, site: us }, { name: east, nodes: 2, site: ap }]";
  const nodesWith = (names: string) => {
    const network = `{ sites: { names: [${names}], latency: 40 ms, within: 0.5 ms } }`;
    return graphOf(simulated(`overlay: line, groups: ${groups}`, { network, duration: "4 s" })).nodes;
  };
  const nodes = nodesWith("eu, us, ap");
  expect(nodes.map(({ site }) => site)).toEqual(["us", "us", "ap", "ap"]);
  expect(nodes).toEqual(nodesWith("us, ap"));
});

describe("the figure `topology`", { tags: "slow" }, () => {
  test.each([4, 6, 24])("%i nodes lie inside their zones, and zones inside their regions", (count) => {
    const network = "{ sites: { names: [eu, us], latency: 40 ms }, zones: 3 }";
    const { nodes, sites, regions, nodeRadius } = graphOf(simulated(`nodes: ${count}, overlay: line`, { network }));
    const around = (circles: Graph["sites"], { x, y }: { x: number; y: number }, radius: number) =>
      circles.filter((one) => Math.hypot(one.x - x, one.y - y) + radius <= one.radius).map(({ name }) => name);
    for (const node of nodes) expect(around(sites, node, nodeRadius)).toEqual([node.site]);
    for (const zone of sites) expect(around(regions, zone, zone.radius)).toEqual([zone.name.slice(0, 2)]);
  });

  test("a node's arrival time is its distance from the publisher", () => {
    const picture = pictureOf({ ring: simulated("nodes: 5, overlay: ring") });
    const [nodes, edges] = figureTables(picture).map(({ text }) => text().trim().split("\n"));
    expect(nodes![0]).toBe("figure,series,node,site,state,arrival_ns,x,y,name");
    expect(nodes!.slice(1).map((row) => Math.round(Number(row.split(",")[5]) / (50 * ms)))).toEqual([1, 0, 1, 2, 2]);
    expect(edges!.sort()).toEqual([
      "figure,series,source,target,on_path,cut,cut_from",
      ...["1,5,true", "2,1,true", "2,3,true", "3,4,true", "4,5,false"].map((row) => `topology,ring,${row},false,`),
    ]);
  });

  test.each([
    ["a link that is down", "{ at: 3 s, linkDown: { between: [2, 3] } }", ["3,2,false"]],
    [
      "a partition that heals",
      "{ at: 3 s, for: 1500 ms, partition: [[1, 2], [3, 4, 5]] }",
      [/^(1,5|5,1)/, /^(2,3|3,2)/],
    ],
    ["total loss", "{ at: 3 s, degrade: { between: [4, 5], loss: 100 % } }", [/^(4,5|5,4),false/]],
    ["some loss", "{ at: 3 s, degrade: { between: [4, 5], loss: 5 % } }", []],
  ])("marks the links that are cut by %s", async (_, fault, expected) => {
    const picture = ringWith(`[${fault}]`);
    const rows = edgesCsv(picture).trim().split("\n");
    const cut = rows.filter((row) => row.endsWith(",true,")).map((row) => row.replace("topology,ring,", ""));
    expect(cut.sort()).toEqual(expected.map((row) => expect.stringMatching(row)));
    expect((await svgOf(picture)).includes("cut link")).toBe(expected.length > 0);
  });

  test.each([
    ["[{ at: 3 s, linkDown: { from: 2, to: 3 } }]", [2, 3]],
    ["[{ at: 3 s, partition: { from: 3, to: 2 } }]", [3, 2]],
    ["[{ at: 3 s, linkDown: { from: 2, to: 3 } }, { at: 3 s, linkDown: { from: 3, to: 2 } }]", undefined],
  ])("gives the direction of the cut in %s: %j", async (faults, direction) => {
    const picture = ringWith(faults);
    expect(picture.graphs![0]!.oneWay).toEqual(direction && [direction]);
    expect(edgesCsv(picture)).toMatch(new RegExp(`ring,(2,3|3,2),\\w+,true,${direction?.[0] ?? ""}\n`));
    expect((await svgOf(picture)).includes("only that way")).toBe(direction !== undefined);
  });

  test.each(["cockroach-25.4", "memberlist-lan"])("agrees with the metrics without a fixed overlay: %s", (preset) => {
    const report = simulated("nodes: 12", { protocol: `{ preset: ${preset} }` });
    const { nodes, path } = graphOf(report);
    expect(Math.max(...nodes.map(({ arrival }) => arrival!))).toBe(report.runs[0]!.metrics["dissemination.t100.max"]);
    expect(path).toHaveLength(11);
    for (const [from, to] of path) expect(nodes[to - 1]!.arrival! - nodes[from - 1]!.arrival!).toBeGreaterThan(40 * ms);
  });

  test("shows the connections of the update's time, not those of the end", () => {
    const links = (fields = {}) => {
      const { from, to } = simulated("nodes: 8", fields).runs[0]!.measurements.topology!.links;
      return from.map((node, index) => [node, to[index]]).sort();
    };
    const { edges } = simulated("nodes: 8", { duration: "4 s" }).runs[0]!.measurements.connections.overlay;
    expect(links({ faults: "[{ at: 5 s, crash: 1 }]" })).toEqual([...edges].sort());
  });

  test("shows the connections of the end if there is no update to follow", () => {
    const report = simulated("nodes: 8", { workload: "[]", stop: "membership" });
    const { edges } = report.runs[0]!.measurements.connections.overlay;
    expect(pairsIn(graphOf(report).links)).toEqual(pairsIn(edges));
    expect(edges).not.toEqual([]);
  });

  test.each([1, 2, 3])("marks the connections that a partition cut, and not their replacements: seed %i", (seed) => {
    const fields = { seed: `${seed}`, workload: repeated };
    const { edges } = simulated("nodes: 12", { ...fields, duration: "5 s" }).runs[0]!.measurements.connections.overlay;
    const faults = "[{ at: 5 s, for: 20 s, partition: [1-6, rest] }]";
    const { cut, caption } = graphOf(simulated("nodes: 12", { ...fields, duration: "40 s", faults }));
    const crossing = pairsIn(edges.filter(([a, b]) => a <= 6 !== b <= 6));
    expect(pairsIn(cut!)).toEqual(crossing);
    expect(caption).toContain(`, ${crossing.size} cut at 5 s`);
  });

  test("follows an update that meets the fault, and tells unreached nodes from those that are down", () => {
    const graph = graphOf(
      simulated("nodes: 5, overlay: star", { workload: repeated, faults: "[{ at: 4.5 s, crash: 1 }]" }),
    );
    expect(statesOf(graph)).toBe("down publisher unreached unreached unreached");
    expect(graph.caption).toBe("4 links, 3 unreached");
  });

  test("a newer value counts after an outage, and the relay that came back is on the path, without a time", () => {
    const faults = "[{ at: 2.5 s, restart: 2 s, crash: 3 }]";
    const graph = graphOf(simulated("nodes: 4, overlay: line", { workload: repeated, faults }));
    expect(statesOf(graph)).toBe("reached publisher restarted reached");
    expect(graph.nodes[2]!.arrival).toBeUndefined();
    expect(graph.path).toContainEqual([2, 3]);
    expect(graph.nodes[3]!.arrival).toBeGreaterThan(1500 * ms);
  });

  test("each node lies in the circle of its site, and in no other", async () => {
    const network = '{ sites: { names: ["<a&b>", eu, us], latency: 30 ms } }';
    const picture = pictureOf({ tree: simulated("nodes: 45, overlay: tree, descriptors: false", { network }) });
    const { nodes, sites } = picture.graphs![0]!;
    for (const node of nodes) {
      const around = sites.filter(({ x, y, radius }) => Math.hypot(x - node.x, y - node.y) < radius);
      expect(around.map(({ name }) => name)).toEqual([node.site]);
    }
    expect(await svgOf(picture)).toContain(">&lt;a&amp;b&gt;<");
  });

  test("sides share one scale, and follow `charts`", () => {
    const of = (overlay: string) => simulated(`nodes: 8, overlay: ${overlay}`);
    const picture = pictureOf({ line: of("line"), ring: of("ring"), star: of("star") });
    const { position } = arrivalScale(picture.graphs!)!;
    const ends = picture.graphs!.map(({ nodes }) => Math.max(...nodes.map(({ arrival }) => position(arrival!))));
    expect(ends.map((end) => Math.round(6 * end))).toEqual([6, 4, 2]);
    const settings = {
      figures: ["topology", "topology.line"],
      hide: ["ring"],
      order: ["star"],
      labels: { star: "hub" },
    };
    const { files } = withSettings([picture], settings, expect.unreachable);
    expect(files.map(({ graphs }) => graphs!.map(({ name }) => name))).toEqual([["hub", "line"], ["line"]]);
  });

  test.each([30, 70])("a full mesh of %d has links at every node, and no node in its middle", (count) => {
    const graph = graphOf(simulated(`nodes: ${count}, overlay: full-mesh, descriptors: false`, { duration: "4 s" }));
    const drawn = workingLinks(graph);
    expect(drawn.length).toBeGreaterThan(5 * count);
    expect(drawn.length).toBeLessThan(510);
    expect(new Set(drawn.flat()).size).toBe(count - 1);
    for (const { x, y } of graph.nodes)
      expect(Math.hypot(x - graph.width / 2, y - graph.height / 2)).toBeGreaterThan(0.45 * graph.width);
  });

  test("bends only the links that would hide behind a row of nodes", async () => {
    const bends = async (overlay: string) => {
      const svg = await svgOf(pictureOf({ report: simulated(`nodes: 16, overlay: ${overlay}`, { duration: "4 s" }) }));
      return svg.match(/ d="M[\d. ]+Q[\d. ]+"/g)?.length ?? 0;
    };
    expect([await bends("torus"), await bends("full-mesh")]).toEqual([8, 0]);
  });

  test("is on a run's page only without a replay, which draws the same", () => {
    const report = simulated("nodes: 3, overlay: line");
    const isOnPage = (hasReplay: boolean) =>
      withSettings(runPictures(report, hasReplay)).page.some(({ file }) => file === "topology");
    expect([isOnPage(false), isOnPage(true)]).toEqual([true, false]);
  });

  test("says where it stops drawing", async () => {
    const report = simulated("nodes: 3, overlay: line");
    const links = Array.from({ length: 5001 }, (): GraphLink => [1, 3]);
    const dense = { ...pictureOf({ report }), graphs: [{ ...graphOf(report), links }] };
    expect(await svgOf(dense)).toContain("a sample of the links is drawn");
    expect(edgesCsv(dense).match(/false,false/g)).toHaveLength(5001);
    const large = simulated("nodes: 5001, overlay: line, descriptors: false", {
      duration: "1 ms",
      workload: "[{ key: k, from: 1, size: 1 B, ttl: 1 ms }]",
    });
    expect(await svgOf(pictureOf({ large }))).toContain("not drawn: more than 5,000 nodes");
  });

  test("`validate` knows the name of every figure of a run", () => {
    const report = simulated("nodes: 5", { workload: repeated, faults: "[{ at: 4 s, crash: 3 }]" });
    const names = withSinglePanels(runPictures(report)).map(({ file }) => file);
    expect(names).toContain("topology");
    expect(names.filter((name) => !isFigureName(name))).toEqual([]);
  });
});

test.each([2, 12, 13, 20, 200, 1000])("%i nodes keep their distance in a disc", (count) => {
  const nodes = Array.from({ length: count }, (_, index) => index + 1);
  const places = discPlaces(
    nodes,
    nodes.slice(1).map((node) => [node >> 1, node]),
  );
  const nearest = places.map((a, index) =>
    Math.min(...places.slice(0, index).map((b) => Math.hypot(a.x - b.x, a.y - b.y))),
  );
  expect(Math.min(...nearest)).toBeGreaterThan(1.4 / Math.sqrt(count));
  expect(Math.max(...places.map(({ x, y }) => Math.hypot(x, y)))).toBeCloseTo(1);
});
