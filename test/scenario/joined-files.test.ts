import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { printScenario } from "../../src/scenario/print.ts";
import type { Scenario } from "../../src/scenario/scenario.ts";
import { folderWith, gossipsim } from "../cli/support.ts";
import { parse, resolvedValues } from "./support.ts";

const head = "name: x\nduration: 4 s\ncluster: { overlay: { file: g } }\n";
const rtt = `ms,paris,london,berlin,tokyo,osaka,seoul
paris,0,10,20,220,220,240
london,10,0,20,220,220,240
berlin,20,20,0,220,220,240
tokyo,220,220,220,0,10,30
osaka,220,220,220,10,0,30
seoul,240,240,240,30,30,0`;
const table = (rows: string, header = "source,target") => [header, ...rows.split(" ")].join("\n");
const regional = table("osaka,seoul paris,london london,berlin tokyo,osaka paris,tokyo");
const weighted = table("0,3,100 0,1,5 3,4,5 1,2,5 4,5,5", "source,target,latency_ms");

const alone = (g: string, ...overrides: string[]) => parse(head, { file: "x.yaml", files: { g }, overrides });
const joined = (g: string, sites = rtt, ...overrides: string[]) =>
  parse(`${head}network: { sites: { rtt: sites } }`, { file: "x.yaml", files: { g, sites }, overrides });
const oneSite = "network.sites.latency=10ms";
const sitesOf = ({ cluster, network }: Scenario) => cluster.nodes.map(({ site }) => network.sites[site]);
const linksOf = (scenario: Scenario) =>
  scenario.cluster
    .overlay!.connections.map((ends) =>
      ends
        .map((id) => sitesOf(scenario)[id - 1])
        .sort()
        .join("~"),
    )
    .sort();

describe("joining by name", () => {
  test("node 1 is at a matrix's first site, as with any other overlay", () => {
    expect(sitesOf(joined(regional))).toEqual(sitesOf(joined("", rtt, "cluster={ nodes: 6, overlay: ring }")));
  });

  test("ids depend on the rows of neither list", () => {
    for (const g of ["c,a10 a10,a9", "a9,a10 c,a10"])
      for (const pairs of ["c,a9,4 a9,a10,6", "a10,a9,6 a9,c,4"])
        expect(sitesOf(joined(table(g), table(pairs, "from,to,rtt")))).toEqual(["a9", "a10", "c"]);
  });

  test("hosts run at the site in their name, and can be named", () => {
    const g = table("tokyo-2,Paris1 Paris1,db.tokyo.example.com tokyo-2,tokyo-10");
    const scenario = joined(g, rtt, "workload=[{ key: k, from: tokyo-10, size: 1 B }]");
    expect(linksOf(scenario)).toEqual(["paris~tokyo", "paris~tokyo", "tokyo~tokyo"]);
    expect(scenario.workload).toEqual(joined(g, rtt, "workload=[{ key: k, from: 4, size: 1 B }]").workload);
  });

  test("groups take the nodes at their sites, and a group without one the rest", () => {
    const groups = (nodes: number) =>
      `cluster.groups=[{ name: rest, nodes: ${6 - nodes} }, { name: hub, nodes: ${nodes}, site: london }]`;
    const scenario = joined(regional, rtt, groups(1));
    expect(sitesOf(scenario)).toEqual(["paris", "berlin", "tokyo", "osaka", "seoul", "london"]);
    expect(linksOf(scenario)).toEqual(linksOf(joined(regional)));
    expect(() => joined(regional, rtt, groups(2))).toThrow("cluster.groups have no room");
  });

  test("nodes that are named after groups belong to them", () => {
    const groups = "cluster.groups=[{ name: hub, nodes: 1, site: paris }, { name: leaf, nodes: 2, site: osaka }]";
    expect(linksOf(joined(table("leaf-2,hub leaf-1,hub"), rtt, groups))).toEqual(["osaka~paris", "osaka~paris"]);
  });

  test("a partial match is refused in version 2 if most names match, and remarked on otherwise", () => {
    const typo = regional.replace("berlin", "berln");
    expect(joined(typo).remarks.join()).toContain('but not "berln" (did you mean "berlin"?), so all are placed');
    expect(() => joined(typo, rtt, "version=2")).toThrow(
      /5 of 6 nodes are named after a site, but not "berln".*did you mean "berlin"/,
    );
    expect(joined(typo, rtt, "version=2", "cluster.placement=even").remarks.join()).toContain('but not "berln"');
    expect(joined(table("a,b b,paris")).remarks.join()).toContain("1 of 3 nodes is named after a site");
    expect(joined(table("a,b")).remarks.join()).toContain("no node is named after a site");
  });

  test("numbers name the sites of a table, but not generated ones", () => {
    const path = table("1,2 2,3");
    expect(sitesOf(joined(path, weighted))).toEqual(["site-1", "site-2", "site-3"]);
    expect(sitesOf(joined(path, table("2,1,5 1,0,5", "from,to,rtt")))).toEqual(["site-0", "site-1", "site-2"]);
    expect(sitesOf(alone(path, "network.sites={ generate: ring, count: 6, latency: 1 ms }"))).toEqual([
      "site-1",
      "site-3",
      "site-5",
    ]);
  });

  test.each([
    ["b", ["a~b-2", "b~b-2"]],
    ["None", ["a~node-1", "node-1~node-2"]],
  ])("ids tell apart the nodes that a map labels %s", (label, links) => {
    const map = (ids: number[]) =>
      `graph [ ${ids.map((id) => `node [ id ${id} label "${id === 0 ? "a" : label}" ]`).join(" ")} edge [ source 0 target 1 delay 1 ] edge [ source 1 target 2 delay 9 ] ]`;
    for (const g of [map([1, 0, 2]), table("2,1 1,0")])
      expect(linksOf(joined(g, map([2, 1, 0]), "network.sites={ rtt: null, graphml: sites }"))).toEqual(links);
  });
});

describe("a weighted graph, named once", () => {
  test("gives each connection its own latency, in each direction", () => {
    const { latency } = alone(table("a,b,1 b,c,2 a,c,50 b,a,7", "from,to,ms")).network;
    expect(latency.map((each) => each / 1e6)).toEqual([0.1, 1, 50, 7, 0.1, 2, 50, 2, 0.1]);
  });

  test("takes the quickest of parallel edges", () => {
    const { latency } = alone("graph { a -- b [ms=5]; a -- b [ms=2]; a -- b [ms=9] }").network;
    expect(latency.map((each) => each / 1e6)).toEqual([0.1, 2, 2, 0.1]);
  });

  test("adds up the speeds of parallel edges", () => {
    const edges = 'graph { a -- b [ms=5, bandwidth="1 Mbit/s"]; a -- b [ms=5, bandwidth="3 Mbit/s"] }';
    expect(alone(edges).network.limits.map(({ rate }) => rate)).toEqual([4e6, 4e6]);
  });

  test("remains the network when a shape replaces it, until other sites are given", () => {
    const [own, ring] = [alone(weighted), alone(weighted, "cluster.overlay=ring")];
    expect([ring.network.latency, sitesOf(ring)]).toEqual([own.network.latency, sitesOf(own)]);
    expect(ring.cluster.overlay!.connections).toHaveLength(6);
    expect(alone(weighted, "cluster.overlay=ring", oneSite, "cluster.nodes=3").network.latency).toEqual([10e6]);
  });

  test.each([[[]], [["cluster.overlay=ring"]]])("is the same when printed, with %j", (overrides) => {
    const printed = printScenario({ file: "x.yaml", text: head, read: () => weighted, overrides });
    expect(resolvedValues(parse(printed, { file: "x.yaml", files: { g: weighted } }))).toEqual(
      resolvedValues(alone(weighted, ...overrides)),
    );
  });

  test("follows column, unit and values, which need it to supply the latencies", () => {
    const [g, settings] = [
      table("a,b,0.5", "from,to,cost"),
      "cluster.overlay={ column: cost, unit: s, values: round-trip }",
    ];
    expect(alone(g, settings)).toMatchObject({ remarks: [], network: { latency: [1e5, 250e6, 250e6, 1e5] } });
    expect(() => alone(g, settings, oneSite)).toThrow("has no effect beside network.sites");
  });

  test.each([
    [
      rtt.replace("london,10", "londn,10"),
      'g:3:1: expected the name of a column in an adjacency matrix, found "londn"',
    ],
    [regional, "the edges have no latencies"],
    ["0 1 1 0\n1 0 0 0\n1 0 0 1\n0 0 1 0", "the edges have no latencies"],
    [table("a,b,100", "from,to,capacity"), 'if "capacity" is one'],
    [table("a,b,0.3", "from,to,since_seconds"), 'if "since_seconds" is one'],
    [table("a,b,5 b,c,", "from,to,ms"), 'g:3:1: the edge between "b" and "c" has no "ms"'],
    [table("a,b,5 b,c,-3", "from,to,ms"), "g:3:1: expected a latency"],
    [table("a,b,5 c,d,5", "from,to,ms"), "2 parts that are not connected"],
  ])("refuses %j", (g, message) => {
    expect(() => alone(g)).toThrow(message);
  });
});

const ping = [1, 2, 3].map((at) => `64 bytes from 192.0.2.7: icmp_seq=${at} ttl=50 time=18${at} ms`).join("\n");

test.each([
  ping,
  "64 Bytes von 192.0.2.7: icmp_seq=1 ttl=50 Zeit=181 ms\n64 Bytes von 192.0.2.7: icmp_seq=2 ttl=50 Zeit=182 ms",
  " 1  gw (192.0.2.1)  0.4 ms  0.3 ms\n 2  core (192.0.2.9)  4.1 ms  4.0 ms",
  "INFO server started on port 8080\nINFO server stopped on port 8080",
  "2026-01-01 12:00:01 request took 12 ms\n2026-01-01 12:00:02 request took 15 ms",
  "<!DOCTYPE html>\n<p>error code 404 </p>",
  "time,node,key,size\n1,1,a,100\n2,1,b,100\n3,2,a,100",
  "host,min,avg,max\na,1,2,3\nb,1,2,4",
  "name,age,city\nann,31,oslo\nbob,45,rome",
  '{"nodes": [{"name": "a"}, {"name": "b"}]}',
  '{"servers": ["a", "b"]}',
])("a file of another kind is neither latencies nor an overlay: %j", (text) => {
  expect(() => joined("", text, "cluster={ nodes: 2, overlay: ring }")).toThrow(/^sites:/);
  expect(() => alone(text, oneSite)).toThrow(/^g:/);
});

test("records of nodes and their peers are a graph", () => {
  const nodes = [0, 1, 2, 3].map((at) => ({
    name: `relay-${at}`,
    peers: [1, 3].map((step) => `relay-${(at + step) % 4}`),
  }));
  const ring = alone("", oneSite, "cluster={ nodes: 4, overlay: ring }").cluster.overlay!.connections;
  expect(alone(JSON.stringify({ nodes }), oneSite).cluster.overlay!.connections).toEqual(ring);
});

test.each([
  ["digraph { 1 -> 2 -> 3 -> 1 }", 3],
  ["digraph { 1 -> 2 -> 1 }", 0],
  ['{"directed": true, "nodes": [1, 2, 3], "links": [[1, 2], [2, 3]]}', 2],
  ["0 1 0 0\n0 0 1 0\n0 0 0 1\n1 0 0 0", 4],
  ["# Directed graph\n1 2\n2 3", 2],
  ["1 2\n2 3", 0],
])("%j has %i edges whose direction is dropped", (g, count) => {
  const remark = `g: directions dropped: gossip goes both ways over ${count} one-way edges`;
  expect(alone(g, oneSite).remarks).toEqual(count === 0 ? [] : [remark]);
});

test("a random placement is uniform, and the same in all seeds", () => {
  const placed = (seed: number) =>
    sitesOf(joined("", rtt, "cluster={ nodes: 600, overlay: ring, placement: random }", `seed=${seed}`));
  const sites = placed(1);
  expect(placed(2)).toEqual(sites);
  // Each count is binomial with a mean of 100 and a standard deviation of 9.
  const repeats = sites.filter((site, at) => site === sites[at + 1]).length;
  for (const count of [repeats, ...[...new Set(sites)].map((name) => sites.filter((site) => site === name).length)])
    expect(Math.abs(count - 100)).toBeLessThan(45);
});

test("gossipsub is not taken for a misspelt preset", () => {
  expect(() => alone(weighted, "protocol.preset=gossipsub")).toThrow(
    /examples\/protocols\/gossipsub.mjs.*--template gossipsub/,
  );
});

describe("commands", { tags: "slow" }, () => {
  const experiment = `${head}protocol: { preset: cockroach-25.4, batchDelay: 0 s }\nworkload: [{ key: news, from: 1, at: 3 s, size: 100 B }]\n`;

  test.each([
    [130, regional, "{ rtt: rtt }"],
    [560, table("paris,tokyo tokyo,london london,osaka osaka,berlin berlin,seoul"), "{ rtt: rtt }"],
    [110, weighted, "{ rtt: g, values: one-way }"],
  ])("an update takes the %i ms of its path", async (time, g, sites) => {
    const folder = folderWith({ g, rtt, "x.yaml": `${experiment}network: { sites: ${sites} }` });
    const { runs } = JSON.parse((await gossipsim(folder, ["run", "x.yaml", "--json"])).out);
    expect(Math.floor(runs[0].measurements.topology.update.arrivals.delay.at(-1) / 1e6)).toBe(time);
  });

  test.each([
    "validate",
    "run --no-charts --no-html",
    "compare --set cluster.descriptors=false --seeds 2 --no-charts --no-html",
    "sweep --set sweep.protocol.batchDelay=[0s,5ms] --no-charts --no-html",
    "check --update",
    "explain --key news",
    "tune --minimize bytes.wire --set tune.protocol.batchDelay=[0s,5ms] --dry-run",
    "explore --runs 2 --shrink 0 --no-charts",
  ])("%s says once what it assumed of each file", async (line) => {
    const folder = folderWith({
      g: "digraph { a -> b [weight=3] }",
      rtt: "a,b\n0,8\n8,0",
      "x.yaml": `${experiment}network: { sites: { rtt: rtt } }`,
    });
    const [command = "", ...flags] = line.split(" ");
    const { out, err } = await gossipsim(folder, [command, "x.yaml", ...flags]);
    const said = (err + out).replace(/\s+/g, " ");
    expect(
      said.match(/rtt: read as round trips in ms \(assuming `values: round-trip, unit: ms`\)/g),
      said,
    ).toHaveLength(1);
    expect(
      said.match(/g: nodes are matched [^;]+; directions dropped[^;]+; weights \("weight"\) dropped/g),
    ).toHaveLength(1);
  });
});

test.each([
  ["10,3 20,3 1,3 40,3", "3"],
  ["0,2 1,2 3,2", "2"],
  ["n0,n2 n1,n2 n3,n2", "n2"],
  ["a,Bern b,Bern c,Bern", "bern"],
])("in the star %s, an outage file and a quoted name both find the hub %s", (edges, hub) => {
  const files = { g: table(edges), outages: `node,start,duration\n${hub},1 s,1 s` };
  const overrides = [oneSite, `faults=[{ replay: outages }, { at: 3 s, crash: "${hub}" }]`];
  const { cluster, faults } = parse(head, { file: "x.yaml", files, overrides });
  const { connections } = cluster.overlay;
  const centre = connections[0].filter((id) => connections.every((ends) => ends.includes(id)));
  expect(faults.map(({ nodes }) => nodes)).toEqual([centre, centre]);
});

test("a later copy over fewer hops is a duplicate", async () => {
  const folder = folderWith({
    "g.csv": table("a,b,5 b,c,5 a,c,100", "source,target,latency_ms"),
    "x.yaml": "version: 2\ncluster: { overlay: { file: g.csv } }\nworkload: [{ key: news, from: a, size: 100 B }]",
  });
  const { metrics } = JSON.parse((await gossipsim(folder, ["run", "x.yaml", "--json", "--no-charts"])).out).runs[0];
  expect(metrics["infos.fresh"]).toBeGreaterThan(2);
  expect(metrics["infos.copies"]).toBe(metrics["infos.received"] / 2);
});

test.each([
  ["[[1, 2], [2, 3], [3, 1]]", 3],
  ["[[1, 2-5]]", 5],
  ["[[eu, us]]", 2],
])("the edges %s need no cluster.nodes", (edges, count) => {
  const text = `version: 2\ncluster: { overlay: { edges: ${edges} } }\nnetwork: { sites: { names: [eu, us], latency: 10 ms } }`;
  expect(parse(text).cluster.nodes).toHaveLength(count);
});

test("control characters in a graph's names are visible in every CSV and page", { tags: "slow" }, async () => {
  const folder = folderWith({
    g: JSON.stringify([
      ["\u001b[31mred", "left\u202eright"],
      ["left\u202eright", "plain"],
    ]),
    "x.yaml": `${head}network: { sites: { latency: 5 ms } }
workload: [{ key: news, from: 2, at: 2 s, size: 10 B }]
charts: { figures: [topology] }`,
  });
  await gossipsim(folder, ["run", "x.yaml", "--out", "out"]);
  const textOf = (name: string) => readFileSync(join(folder, "out/x", name), "utf8");
  expect(textOf("topology.csv")).toMatch(/\\u001b\[31mred.*left\\u202eright/s);
  for (const name of readdirSync(join(folder, "out/x")).filter((each) => /\.(?:csv|html)$/.test(each)))
    expect(
      ["\u001b", "\u202e"].filter((raw) => textOf(name).includes(raw)),
      name,
    ).toEqual([]);
});
