import { describe, expect, test } from "vitest";
import { nodeSitesOf, nodeWords } from "../../src/scenario/cluster/node-words.ts";
import { filledIn } from "../../src/scenario/cluster/placeholders.ts";
import type { Scenario } from "../../src/scenario/scenario.ts";
import { linksOf } from "../../src/simulation/links.ts";
import { parse, refusal } from "./support.ts";

const ms = 1e6;

const text = `version: 2
name: zoned
duration: 60 s
nodes: 18
network:
  sites: { names: [eu, us, us-east], latency: 40 ms }
  zones: 3
`;

const files = {
  "rtt.csv": ",eu,us\neu,4,80\nus,90,0.4\n",
  "hosts.csv": "from,to\neu-1,eu-2\neu-2,us-1\nus-1,us-2\n",
  "changes.csv": "time,from,to,one_way_ms\n1,eu,us,70\n1,eu,eu,3\n1,us-a,us-b,2\n",
  "zonal.csv": "from,to\neu-c,us-b\n",
  "mixed.csv": "from,to\neu-c-1,eu-c-2\neu-c-2,us-1\nus-1,us-2\n",
  "outages.csv": "zone,start,duration\nEU-B,5 s,1 s\nus_east_c,9 s,1 s\n",
};

const zoned = (...overrides: string[]) => parse(text, { overrides, files });
const sitesOf = ({ cluster, network }: Scenario) => cluster.nodes.map(({ site }) => network.sites[site]).join(" ");
const groups = (list: string) => ["nodes=null", `cluster.groups=[${list}]`];
const sites = (form: string) => ["network.sites=null", `network.sites=${form}`];
const line = sites("{ generate: line, count: 3, latency: 10 ms }");

test.each([
  [[], { "eu-a eu-a": 0.1, "eu-a eu-c": 0.5, "eu-c us-a": 40 }],
  [["version=1"], { "eu-a eu-a": 0.5, "eu-a eu-c": 0.5 }],
  [["network.zones.latency=2 ms", "network.zones=2", "network.sites.within=1 ms"], { "eu-a eu-a": 1, "eu-a eu-b": 2 }],
  [["network.sites=null"], { "site-a site-a": 0.1, "site-a site-b": 0.5 }],
  [sites("{ rtt: rtt.csv }"), { "eu-b us-c": 40, "us-a eu-c": 45, "eu-a eu-a": 0.5, "us-a us-a": 0.2 }],
  [line, { "site-1-c site-3-b": 20, "site-2-a site-2-b": 0.5 }],
  [[...line, "network.links=[{ between: [site-1, site-2], latency: 1 ms }]"], { "site-1-c site-3-b": 11 }],
  [["network.links=[{ from: eu, to: us, latency: 9 ms }]"], { "eu-c us-b": 9, "us-b eu-c": 40 }],
  [["network.links=[{ from: eu, to: eu, latency: 9 ms }]"], { "eu-c eu-b": 9, "eu-b eu-b": 0.1, "us-a us-b": 0.5 }],
  [["network.links=[{ between: [us-a, us-c], latency: 9 ms }]"], { "us-c us-a": 9, "us-a us-b": 0.5 }],
])("latencies with %j", (overrides, expected) => {
  const { sites, latency } = zoned(...overrides).network;
  for (const [pair, oneWay] of Object.entries(expected)) {
    const [from, to] = pair.split(" ").map((name) => sites.indexOf(name));
    expect(latency[from * sites.length + to], pair).toBe(oneWay * ms);
  }
});

test("latencies change between regions, and between zones", () => {
  const { network } = zoned("network.latencyChanges=changes.csv");
  const links = linksOf(network);
  for (const { from, to, latency } of network.latencyChanges) links.setLatency(from, to, latency);
  const now = (pair: string) => links.latency(...pair.split(" ").map((name) => network.sites.indexOf(name)));
  const pairs = ["eu-c us-b", "eu-c eu-a", "us-a us-b", "eu-a eu-a", "us-b eu-c"];
  expect(pairs.map(now)).toEqual([70 * ms, 3 * ms, 2 * ms, null, null]);
});

test("a latency within a site that exceeds that between zones is not lowered silently", () => {
  expect(zoned("network.sites.within=2 ms").remarks.join()).toContain("within a zone is lowered to 500 us");
  expect(zoned().remarks).toEqual([]);
});

describe("nodes", () => {
  test("are described by whole regions, and then by zones", () => {
    const { cluster, network } = zoned();
    expect(nodeWords(nodeSitesOf(cluster.nodes, network.sites))([1, 2, 7, 8, 9, 10, 11, 12])).toBe("us and eu-a");
  });

  test.each(["even", "round-robin"])("placed %s keep their regions, and zones differ by one node at most", (rule) => {
    for (let count = 1; count <= 20; count++) {
      const overrides = [`nodes=${count}`, `cluster.placement=${rule}`];
      const { nodes } = zoned(...overrides).cluster;
      expect(nodes.map(({ region }) => region).join(" ")).toBe(sitesOf(zoned(...overrides, "network.zones=null")));
      const sizes = Array.from({ length: 9 }, (_, zone) => nodes.filter(({ site }) => site === zone).length);
      expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThanOrEqual(1);
    }
  });

  test.each([
    [["nodes=4", "cluster.placement=us"], "us-a us-b us-c us-a"],
    [["nodes=2", "cluster.placement=us-c"], "us-c us-c"],
    [groups("{ name: a, nodes: 2, site: eu }, { name: b, nodes: 2, site: eu }"), "eu-a eu-b eu-c eu-a"],
    [[...groups("{ name: a, nodes: 1, site: eu }"), "cluster.scale=3"], "eu-a eu-b eu-c"],
    [groups("{ name: a, nodes: 2, site: even }, { name: b, nodes: 2, site: even }"), "eu-a us-a eu-b us-b"],
    [groups("{ name: a, nodes: 2, site: spread }, { name: b, nodes: 2, site: spread }"), "eu-a us-a us-east-a eu-b"],
    [["nodes=null", "cluster.overlay={ file: hosts.csv }"], "eu-a eu-b us-a us-b"],
    [["nodes=null", "cluster.overlay={ file: zonal.csv }"], "eu-c us-b"],
    [["nodes=null", "cluster.overlay={ file: mixed.csv }"], "eu-c eu-c us-a us-b"],
  ])("with %j are at %s", (overrides, expected) => expect(sitesOf(zoned(...overrides))).toBe(expected));

  test.each([
    ["eu-b", [3, 4]],
    ["us", [7, 8, 9, 10, 11, 12]],
    ["zone=us-east-c", [17, 18]],
  ])("are selected by %s", (name, members) => {
    expect(zoned(`faults=[{ crash: "${name}", at: 5 s }]`).faultTargets).toEqual([{ name, members }]);
  });

  test("are selected by an outage log that spells their zones in its own way", () => {
    const { faults } = zoned("faults=[{ replay: outages.csv }]");
    expect(faults.flatMap(({ nodes }) => nodes)).toEqual([3, 4, 17, 18]);
  });

  test.each([
    [["version=1"], "region=eu,zone=eu-b"],
    [[], "region=eu,zone=eu-b"],
    [['cluster.locality="region={site}"'], "region=eu"],
  ])("with %j have the locality %s", (overrides, expected) => {
    const { cluster, network } = zoned(...overrides);
    const tiers = cluster.locality.map(({ key, value }) => `${key}=${value}`).join();
    expect(filledIn(tiers, 3, cluster.nodes[2], network.sites)).toBe(expected);
  });
});

test.each(["even", "round-robin"])("two-level has its gateways in different zones of each region (%s)", (rule) => {
  const scenario = zoned("nodes=27", `cluster.placement=${rule}`, "cluster.overlay={ kind: two-level, gateways: 3 }");
  const { nodes, overlay } = scenario.cluster;
  const across = overlay.connections.filter(([a, b]) => nodes[a - 1].region !== nodes[b - 1].region);
  expect([overlay.connections.length, across.length]).toEqual([3 * 8 + 3 * 2, 3 * 2]);
  expect(new Set(across.flat().map((id) => nodes[id - 1].site)).size).toBe(9);
});

test.each([
  [["network.zones=27", "faults=[{ crash: eu-b, at: 5 s }]"], /count: expected a whole number from 1 to 26, found 27$/],
  [["network.sites.names=[eu, eu-a]"], /x.yaml:7:10: network.zones: "eu-a" would name both a zone and a region/],
  [sites("{ generate: star, count: 334, latency: 1 ms }"), /at most 1000 zones in all, found 1002$/],
  [["network.sites.zones=2"], /unknown key "zones" here; it belongs to "network"/],
  [["network.sites=null", "nodes=4", "cluster.overlay={ file: hosts.csv }"], /network.zones: needs network.sites/],
  [["network.links=[{ between: [eu-a, us-b], loss: 1 % }]"], /zones share their regions' link, from eu to us$/],
  [["network.links=[{ between: [eu, eu-b], loss: 1 % }]"], /there is no link from eu to eu-b$/],
  [[...line, "network.links=[{ between: [site-1, site-3], loss: 1 % }]"], /no link from site-1 to site-3$/],
  [["network.zones=null", "network.pricePerGB={ regions: 2, zones: 1 }"], /two prices go with "network.zones"$/],
  [["network.zones=null", 'expect={ "across zones": { max: 1 B/s } }'], /has no meaning without network.zones$/],
  [['scorecard=["monthly bill, zones"]'], /it follows from "across zones, steady"/],
])("%j is refused", (overrides, message) => expect(refusal(text, { overrides, files })).toMatch(message));
