import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import type { NetworkSettings } from "../../src/scenario/network/settings.ts";
import { ScenarioError } from "../../src/scenario/scenario-error.ts";
import fc, { cases } from "../property.ts";
import { testRefusals } from "./refusals.ts";
import { bothWays, parse, refusal } from "./support.ts";

const path = "scenarios/n.graphml";
const scenario = (fields: string) =>
  `name: x\nduration: 1 s\ncluster: { nodes: 1 }\nnetwork: { sites: { graphml: n.graphml${fields} } }\n`;
const network = (text: string, fields = ""): NetworkSettings =>
  parse(scenario(fields), { files: { [path]: text } }).network;
const refused = (text: string, fields = ""): string => refusal(scenario(fields), { files: { [path]: text } });

const keys = ["label", "Latitude", "Longitude"].map((name) => `<key id="${name}" for="node" attr.name="${name}"/>`);
const speedKey = '<key id="s" for="edge" attr.name="LinkLabel"/>';
/** One element a line, the first in line 2: all nodes on the equator, 1 degree (111.2 km, 556 us) apart. */
const graphml = (...elements: readonly string[]) =>
  `<graphml>${keys.join("")}${speedKey}<graph edgedefault="undirected">\n${elements.join("\n")}\n</graph></graphml>`;
const node = (id: number | string, longitude: number | string = Number(id), label = `n${id}`) =>
  `<node id="${id}"><data key="label">${label}</data><data key="Latitude">0</data><data key="Longitude">${longitude}</data></node>`;
const homeless = (id: number) => `<node id="${id}"><data key="label">n${id}</data></node>`;
const edge = (source: number, target: number, speed = "", more = "") =>
  `<edge source="${source}" target="${target}"${more}>${speed === "" ? "" : `<data key="s">${speed}</data>`}</edge>`;
const degree = 556_000;
const unlimited = { latency: degree, rate: Number.POSITIVE_INFINITY };

describe("interpretation of a graph", () => {
  test("latencies follow from distances along the shortest path", () => {
    const text = graphml(node(0), node(1), node(2), edge(0, 1), edge(1, 2));
    expect(network(text)).toMatchObject({
      sites: ["n0", "n1", "n2"],
      latency: [100_000, degree, 2 * degree, degree, 100_000, degree, 2 * degree, degree, 100_000],
      links: [...bothWays(0, 1, unlimited), ...bothWays(1, 2, unlimited)],
    });
    expect(network(text, ", propagation: 100 km/ms").latency[1]).toBe(2 * degree);
    expect(network(text, ", propagation: 200000 km/s").latency[1]).toBe(degree);
  });

  test("a direct link is not used if a detour is faster", () => {
    const text = graphml(node(0), node(1), homeless(2), edge(0, 1), edge(0, 2), edge(1, 2));
    expect(network(text, ", missing: 5 ms").latency.slice(0, 3)).toEqual([100_000, degree, 5_000_000]);
    const detour = graphml(node(0), homeless(1), node(2, 0.5), edge(0, 1), edge(0, 2), edge(2, 1), edge(1, 2));
    expect(network(detour).latency[1]).toBeLessThan(2 * degree);
  });

  test("two sites in one city have the latency of two hosts in one site, never zero", () => {
    const text = graphml(node(0, 0), node(1, 0), edge(0, 1));
    expect(network(text).latency).toEqual([100_000, 100_000, 100_000, 100_000]);
    expect(network(text, ", within: 2 ms").latency).toEqual([2_000_000, 2_000_000, 2_000_000, 2_000_000]);
    expect(network(text, ", within: 0").latency).toEqual([0, 1000, 1000, 0]);
  });

  test("a node without coordinates is placed between its neighbours", () => {
    const text = graphml(node(0), node(2), homeless(5), homeless(6), edge(0, 5), edge(5, 2), edge(5, 6), edge(6, 2));
    const { latency, links, remarks } = network(text, ", within: 1 us");
    expect(links?.[0]?.latency).toBe(links?.[2]?.latency);
    expect(latency[0 * 4 + 2]).toBe(links?.[0]?.latency);
    expect(remarks).toContain("2 of 4 nodes without coordinates: in the middle of their neighbours");
  });

  test("links can have a latency instead", () => {
    const text = graphml(node(0), node(1), homeless(2), edge(0, 1), edge(1, 2));
    const { latency, remarks } = network(text, ", missing: 7 ms");
    expect(latency[1 * 3 + 2]).toBe(7_000_000);
    expect(remarks).toContain("1 of 3 nodes without coordinates: 7 ms for each of their links");
  });

  test("a single coordinate is ignored", () => {
    const half = '<node id="2"><data key="label">n2</data><data key="Latitude">50</data></node>';
    const text = graphml(node(0), node(1), half, edge(0, 1), edge(1, 2));
    expect(network(text).remarks[1]).toMatch(/^1 of 3 nodes without/);
  });

  test("parallel edges are one link with the sum of their rates", () => {
    const text = graphml(node(0), node(1), edge(0, 1, "10 Gbps"), edge(1, 0, "OC-3"), edge(0, 1), edge(0, 0));
    const { links, remarks } = network(text, ", rate: 1 Mbit/s");
    expect(links).toEqual(bothWays(0, 1, { latency: degree, rate: 10_155_520_000 }));
    expect(remarks).toEqual([
      "1 of 4 edges from a node to itself: left out",
      "2 of 4 edges beside another: one link, their speeds added up",
      "1 of 4 edges without a speed: 1 Mbit/s",
      "n.graphml: latencies computed from distances at 200 km/ms",
    ]);
  });

  test("a link without a rate has that of the scenario", () => {
    const text = graphml(node(0), node(1), node(2), edge(0, 1, "10 Gbps"), edge(1, 2, "dark fibre"));
    expect(network(text, ", rate: 1 Mbit/s").links?.map(({ rate }) => rate)).toEqual([10e9, 10e9, 1e6, 1e6]);
  });

  test("directed edges are links in one direction", () => {
    const way = ' directed="true"';
    const text = graphml(node(0), node(1), node(2), edge(0, 1, "", way), edge(1, 2, "", way), edge(2, 0, "", way));
    expect(network(text).latency[1 * 3 + 0]).toBe(3 * degree);
    const twoWays = text.replace("undirected", "directed").replaceAll('directed="true"', "");
    expect(network(twoWays).latency).toEqual(network(text).latency);
    expect(network(twoWays.replaceAll("<edge", '<edge directed="false"')).latency[1 * 3 + 0]).toBe(degree);
  });

  test("a graph of one node is one site", () => {
    expect(network(graphml(node(7)))).toMatchObject({ sites: ["n7"], latency: [100_000], links: [], remarks: [] });
    expect(network(graphml(homeless(7)))).toMatchObject({ sites: ["n7"], latency: [100_000], links: [] });
  });

  test("the largest component can be selected", () => {
    const text = graphml(node(9), node(0), node(1), homeless(5), edge(0, 1));
    expect(refused(text)).toBe(
      'scenarios/n.graphml:1:208: the graph has 3 parts that are not connected in both directions, with these numbers of nodes: 2 ("n0", "n1"), 1 ("n9"), 1 ("n5"); "component: largest" uses the first',
    );
    const { sites, links, remarks } = network(text, ", component: largest");
    expect(sites).toEqual(["n0", "n1"]);
    expect(links).toEqual(bothWays(0, 1, unlimited));
    expect(remarks[1]).toBe('2 of 4 nodes left out ("n9", "n5"): no path leads there and back');
  });

  test("names are labels, made unique", () => {
    const named = [
      ["a", "a"],
      ["a", "a-2"],
      [" new\t\n york ", "new york"],
      ["", "node-3"],
      ["None", "node-4"],
      ["all", "node-5"],
      ["Zürich &amp; Bern, &#x43A;", "Zürich & Bern, к"],
      ["a-2", "a-2-2"],
      ["x".repeat(100), "x".repeat(60)],
    ];
    const nodes = named.map(([label], id) => node(id, id, label));
    const edges = named.slice(1).map((_, id) => edge(id, id + 1));
    expect(network(graphml(...nodes, ...edges)).sites).toEqual(named.map(([, name]) => name));
  });

  test("attributes are found in any case, by id, by default, in namespaces, with ports, and with Windows line ends", () => {
    const text =
      '<?xml version="1.0" encoding="UTF-8"?>\r\n<!DOCTYPE g:graphml>\r\n<g:graphml xmlns:g="http://graphml.graphdrawing.org/xmlns">' +
      '<g:key id="k" for="node" attr.name="LAT"><g:default>0</g:default></g:key><g:graph>\r\n' +
      '<g:node id="a"><g:data key="lon">1</g:data><g:port name="p"/></g:node><g:node id="b"><g:data key="lon"><![CDATA[2]]></g:data></g:node>' +
      '<g:edge source="a" sourceport="p" target="b"/></g:graph></g:graphml>';
    expect(network(text)).toMatchObject({ sites: ["a", "b"], latency: [100_000, degree, degree, 100_000] });
  });

  test("sites can be referred to like any others", () => {
    const text = graphml(node(0), node(1), edge(0, 1));
    const groups = "name: x\nduration: 1 s\ncluster: { groups: [{ name: g, nodes: 2, site: n1 }] }\n";
    const { cluster } = parse(`${groups}network: { sites: { graphml: n.graphml } }\n`, { files: { [path]: text } });
    expect(cluster.nodes.map(({ site }) => site)).toEqual([1, 1]);
  });
});

describe("attributes of edges and nodes", () => {
  const edgeWith = (data: string) => `<edge source="0" target="1">${data}</edge>`;
  const shadow = (attribute: string, value: string) =>
    `<graphml><key id="d0" for="edge" attr.name="${attribute}"/><key id="d1" for="edge" attr.name="packet_loss"/>` +
    `<graph edgedefault="undirected"><node id="berlin"/><node id="tokyo"/><node id="lima"/>\n` +
    `<edge source="berlin" target="tokyo"><data key="d0">${value}</data><data key="d1">0.05</data></edge>\n` +
    '<edge source="tokyo" target="lima"><data key="d0">80.0</data></edge></graph></graphml>';

  test.each([
    ["latency", "125.0", ""],
    ["Latency", "125 ms", ""],
    ["delay", "0.125 s", ""],
    ["latency_ms", "125", ""],
    ["RTT", "250", ""],
    ["weight", "125", ", weightUnit: ms"],
    ["distance", "25000", ", weightUnit: km"],
  ])("%s: %s", (attribute, value, fields) => {
    const { sites, latency, limits } = network(shadow(attribute, value), fields);
    expect(sites).toEqual(["berlin", "tokyo", "lima"]);
    expect(latency[1]).toBe(125_000_000);
    if (fields === "" && attribute !== "RTT") expect(latency[2]).toBe(205_000_000);
    expect(limits).toEqual(bothWays(0, 1, { rate: null, loss: 0.05 }));
  });

  test("a latency takes precedence over coordinates", () => {
    const timed = edgeWith('<data key="latency">3 ms</data>');
    const text = graphml(node(0), node(1), node(2), timed, edge(1, 2));
    expect(network(text).latency.slice(0, 3)).toEqual([100_000, 3_000_000, 3_000_000 + degree]);
  });

  test("the scenario takes precedence over the file", () => {
    const text = `${scenario("").trimEnd().slice(0, -1)}, links: [{ from: berlin, to: tokyo, loss: 1 % }] }\n`;
    expect(parse(text, { files: { [path]: shadow("latency", "125") } }).network.limits).toEqual([
      { from: 0, to: 1, rate: null, loss: 0.01 },
      { from: 1, to: 0, rate: null, loss: 0.05 },
    ]);
  });

  test("ignored attributes are reported, once for all nodes and all edges", () => {
    const text = graphml(node(0), node(1), edgeWith('<data key="jitter">2.5</data><data key="weight">7</data>'));
    expect(network(text.replaceAll("</node>", '<data key="bandwidthup">1024</data></node>')).remarks).toEqual([
      "1 of 1 edge without a speed: unlimited",
      "not read of nodes: bandwidthup",
      'not read of edges: jitter, weight; "weightUnit: km" reads weight, distance or length as kilometres, and "weightUnit: ms" as a latency',
      "n.graphml: latencies computed from distances at 200 km/ms",
    ]);
  });

  test("all mistakes at once", () => {
    expect(refused(shadow("latency", "soon").replace("0.05", "5")).split("\n")).toEqual([
      `${path}:2:38: expected a latency in milliseconds, or with its unit, found "soon"`,
      `${path}:2:64: expected a share from 0 to 1, or a percentage such as "5 %", found "5"`,
    ]);
    expect(refused(graphml(homeless(1), homeless(2), homeless(3), edge(1, 2))).split("\n")).toEqual([
      `${path}:1:208: the graph has 2 parts that are not connected in both directions, with these numbers of nodes: 2 ("n1", "n2"), 1 ("n3"); "component: largest" uses the first`,
      `${path}:1:208: no node has coordinates (Latitude and Longitude), and not every edge a latency; "missing: 5 ms" gives the others one`,
    ]);
  });
});

describe("GML", () => {
  const shadow = `# a comment with a [
graph [
  directed 0
  node [ id 0 label "berlin" host_bandwidth_up "100 Mbit" ]
  node [ id 1 label "S&#227;o &quot;P&quot;" ]
  node [ id 2 ]
  edge [ source 0 target 0 latency "1 ms" packet_loss 0.0 ]
  edge [ source 0 target 1 latency "125 ms" packet_loss 0.01 ]
  edge [ source 1 target 2 latency "80 ms" bandwidth "10 Gbit" ]
]
`;

  test("in Shadow's dialect, with latencies within sites", () => {
    const { sites, latency, limits, links } = network(shadow, ", within: 0.2 ms");
    expect(sites).toEqual(["berlin", 'São "P"', "node-2"]);
    expect(latency.slice(0, 5).map((value) => value / 1e6)).toEqual([1, 125, 205, 125, 0.2]);
    expect(limits.filter(({ loss }) => loss !== 0)).toEqual(bothWays(0, 1, { rate: null, loss: 0.01 }));
    expect(links?.map(({ rate }) => rate).slice(2)).toEqual([10e9, 10e9]);
  });

  test("in the Topology Zoo's dialect, directed or not", () => {
    const zoo = `Creator "someone"\ngraph [\n  directed 1\n  node [\n    id 0\n    label "A"\n    Longitude 0\n    Latitude 0\n  ]
  node [ id 1 label "B" Longitude 1.0 Latitude 0.0 ]\n  edge [ source 0 target 1 LinkSpeedRaw 10e9 ]\n  edge [ source 1 target 0 ]\n]`;
    expect(network(zoo).links).toEqual([
      { from: 0, to: 1, latency: degree, rate: 10e9 },
      { from: 1, to: 0, latency: degree, rate: Number.POSITIVE_INFINITY },
    ]);
  });

  test("edges with only weights: the message offers both solutions", () => {
    const message = refused("graph [ node [ id 0 ] node [ id 1 ] edge [ source 0 target 1 weight 12 ] ]");
    expect(message).toContain('"missing: 5 ms"');
    expect(message).toContain('"weightUnit: ms"');
  });

  test("edges in one direction only", () => {
    const message = refused("graph [ directed 1 node [ id 0 ] node [ id 1 ] edge [ source 0 target 1 latency 3 ] ]");
    expect(message).toContain("its edges lead one way: are they meant to be undirected?");
  });

  test("all edges to nodes that do not exist", () => {
    const message = refused("graph [ node [ id 0 ] edge [ source 0 target 7 ] edge [ source 8 target 0 ] ]");
    expect(message.split("\n")).toHaveLength(2);
  });

  test("losses between the hosts of one site", () => {
    const text = 'graph [ node [ id 0 label "a" ] edge [ source 0 target 0 latency "1 ms" packet_loss 0.2 ] ]';
    expect(network(text).limits).toEqual([{ from: 0, to: 0, rate: null, loss: 0.2 }]);
  });

  test("coordinates need not be degrees where every edge has a length", () => {
    const nodes = "node [ id 0 lon 100 lat 200 ] node [ id 1 lon 500 lat 200 ]";
    const text = `graph [ ${nodes} edge [ source 0 target 1 dist 400 ] ]`;
    expect(network(text, ", weightUnit: km").latency[1]).toBe(2_000_000);
    expect(refused(text)).toContain("expected degrees");
  });

  test.each([
    ["graph [", "1:8: not valid GML: the file ends before all of its brackets are closed"],
    ["graph [ ]", "1:1: expected nodes, found none"],
    ["graph [ node [ label 1 ] ]", "1:9: expected a node with an id"],
    ["graph [ node [ id 1 ] node [ id 1 ] ]", '1:30: duplicate node "1"'],
    ["graph [ node [ id 1 ] edge [ source 1 target 2 ] ]", '1:39: the target of this edge, "2", is no node'],
    ['graph [ node [ id "1 ] ]', "1:19: not valid GML: a quotation mark is not closed"],
    ["graph [ node ]", '1:9: not valid GML: expected a value after "node"'],
    ["graph [ [ ] ]", '1:9: not valid GML: expected a key such as node, found "["'],
    [`graph ${"[ a ".repeat(30)}`, "1:85: not valid GML: nested more than 20 deep"],
  ])("%s is refused", (text, message) => {
    expect(refused(text)).toBe(`${path}:${message}`);
  });
});

describe("mistakes", () => {
  test.each([
    ["", "1:1: expected GraphML, found other text"],
    ["from\\to,a\na,1\n", "1:1: expected GraphML, found other text"],
    [
      "Topology: ( 20 Nodes, 37 Edges )\nModel (1 - RTWaxman)\n",
      "1:1: this is a BRITE topology, expected GraphML or GML; write it as GraphML or GML",
    ],
    [
      "<graphml>\n<graph>\n</graphml>",
      "3:1: not valid XML: expected closing tag 'graph' (opened in line 2, col 1) instead of closing tag 'graphml'.",
    ],
    ["<graphml", "1:1: not valid XML: unclosed tag 'graphml'."],
    [
      "<graphml>\u0000</graphml>",
      '1:10: expected UTF-8 text, found the character U+0000; save the file as UTF-8 ("CSV UTF-8" in Excel)',
    ],
    ["\uFFFD\uFFFD<", '1:1: this character is not UTF-8; save the file as UTF-8 ("CSV UTF-8" in Excel)'],
    ["<svg/>", "1:1: expected GraphML, whose outermost element is graphml, found svg"],
    ["<graphml/>", "1:1: expected a graph, found none"],
    ["<graphml><graph/>\n<graph/></graphml>", "2:1: expected one graph, found a second"],
    [graphml(), "1:208: expected nodes, found none"],
    ["<graphml><graph>\n  <node/></graph></graphml>", "2:3: expected a node with an id"],
    [graphml(node(1), node(1)), '3:1: duplicate node "1"'],
    [graphml(node(1), '<node id="2"><graph/></node>'), "3:1: expected a node, found a graph inside it"],
    [graphml(node(1), '<edge source="1"/>'), "3:1: expected an edge with a target"],
    [graphml(node(1), edge(1, 2)), '3:1: the target of this edge, "2", is no node'],
    [graphml(node(1), "<hyperedge/>"), "3:1: a hyperedge joins more than two nodes; write an edge for each pair"],
    [graphml(node(1, 181)), '2:70: expected degrees from -180 to 180, found "181"'],
    [graphml(node(1, "4,5")), '2:70: expected degrees from -180 to 180, found "4,5"'],
    [graphml(node(1, "east")), '2:70: expected degrees from -180 to 180, found "east"'],
    [
      graphml(homeless(1), homeless(2), edge(1, 2)),
      '1:208: no node has coordinates (Latitude and Longitude), and not every edge a latency; "missing: 5 ms" gives the others one',
    ],
    [
      graphml(...Array.from({ length: 1001 }, (_, id) => node(id, 0))),
      "1:208: expected at most 1000 nodes, found 1001",
    ],
    [
      graphml(
        ...Array.from({ length: 150 }, (_, id) => node(id, 0)),
        ...Array.from({ length: 5100 }, (_, index) => edge(index % 150, (index + 1 + Math.floor(index / 150)) % 150)),
      ),
      "1:208: expected at most 10000 links, each direction counted, found 10200",
    ],
  ])("%#", (text, message) => {
    expect(refused(text)).toBe(`${path}:${message}`);
  });

  test.each([
    ['strict graph "" {\na -- b;\n}\n', "a Graphviz (DOT) file", "nx.nx_pydot.read_dot(file)"],
    ["*Vertices 2\n1 a\n", "a Pajek file", "nx.read_pajek(file)"],
    ['{"nodes": [], "links": []}', "JSON", "nx.node_link_graph(json.load(open(file)))"],
    ["a b 10\nb c 20\n", "a list of edges", "nx.read_edgelist(file)"],
  ])("%j is %s, which networkx converts", (text, format, reader) => {
    expect(refused(text)).toBe(
      `${path}:1:1: this is ${format}, expected GraphML or GML; networkx converts it: nx.write_graphml(${reader}, "network.graphml")`,
    );
  });

  test("malicious files", () => {
    expect(refused("<__proto__/>")).toMatch(/^scenarios\/n\.graphml:1:1: not XML that can be read: /);
    expect(refused("<graphml><graph><node>".repeat(1000))).toBe(
      `${path}:1:1: not valid XML: the file ends before all of its elements do.`,
    );
    expect(refused(`<${"a".repeat(1000)}></b>`).length).toBeLessThan(300);
    expect(refused(`${"<a>".repeat(5000)}${"</a>".repeat(5000)}`)).toMatch(/^scenarios\/n\.graphml:1:1: /);
    expect(refused(" ".repeat(5 * 1024 * 1024))).toBe(
      `${path}: it is larger than 4 MiB, which no graph of 1,000 nodes is`,
    );
  });

  testRefusals("scenarios/x.yaml:", (fields) => refused(graphml(node(1)), fields), {
    ", propagation: 200 km":
      '4:54: network.sites.propagation: expected a speed with its unit such as "200 km/ms", found the unknown unit "km"; known: km/s, km/ms',
    ", propagation: 300 km/ms":
      '4:54: network.sites.propagation: expected a speed from 1 km/s to that of light, 299.792458 km/ms, found "300 km/ms"',
    ", propagation: 0 km/s":
      '4:54: network.sites.propagation: expected a speed from 1 km/s to that of light, 299.792458 km/ms, found "0 km/s"',
    ", missing: [1]":
      '4:50: network.sites.missing: expected neighbours or a duration with its unit such as "5 ms", found a list',
    ", missing: 0 s": "4:50: network.sites.missing: expected a duration longer than 0 s",
    ", component: smallest": '4:52: network.sites.component: expected largest, found "smallest"',
    ", latency: 5 ms":
      '4:41: network.sites: unknown key "latency"; known: graphml, propagation, within, missing, rate, weightUnit, component',
  });

  test("a missing file", () => {
    expect(refusal(scenario(""))).toBe("scenarios/x.yaml:4:30: cannot read scenarios/n.graphml: no such file");
  });
});

describe("the bundled research network", () => {
  const text = readFileSync(new URL("../../scenarios/data/research-network.graphml", import.meta.url), "utf8");

  test("has the documented contents", () => {
    const { sites, latency, links, remarks } = network(text);
    const link = (from: string, to: string) =>
      links?.find((each) => sites[each.from] === from && sites[each.to] === to);
    expect(sites).toHaveLength(29);
    expect(links).toHaveLength(80);
    expect(link("Amsterdam", "London")).toMatchObject({ latency: 1_789_000, rate: 10e9 });
    expect(link("Paris", "London")).toMatchObject({ latency: 1_722_000, rate: 20e9 });
    expect(link("Barcelona", "Geneva")?.rate).toBe(2488.32e6);
    expect(Math.max(...latency)).toBe(19_042_000);
    expect(remarks).toEqual([
      "1 of 42 edges from a node to itself: left out",
      "1 of 42 edges beside another: one link, their speeds added up",
      "3 of 42 edges without a speed: unlimited",
      "2 of 29 nodes without coordinates: in the middle of their neighbours",
      "1 of 29 nodes without their own label: called Athens-2",
      "n.graphml: latencies computed from distances at 200 km/ms",
    ]);
  });

  test("gives a plausible network or a one-line error after any mutation", { tags: "slow" }, async () => {
    const lines = text.split("\n");
    await fc.assert(
      fc.property(fc.array(mutation(lines.length), { minLength: 1, maxLength: 6 }), fields, (mutations, options) => {
        const mangled = mutations.reduce((all, mutate) => mutate(all), lines).join("\n");
        expectSense(mangled, options);
      }),
      { numRuns: cases(300) },
    );
  });

  test("and after truncation at any place", async () => {
    await fc.assert(
      fc.property(fc.nat(text.length), fields, (length, options) => expectSense(text.slice(0, length), options)),
      { numRuns: cases(100) },
    );
  });
});

const fields = fc.constantFrom(
  "",
  ", component: largest",
  ", component: largest, missing: 5 ms",
  ", within: 0, missing: 1 ns",
);

const numbers = ["NaN", "-0", "0", "91", "-181", "1e400", "Infinity"];
const markup = ["<", "&", "&amp;", "]]>", '"', "-", "--"];
const speeds = ["<2.5", "OC-3", "10 Gbps", "0 Gbps", "-5 Mbps", "1e999"];
const names = ["__proto__", "all", "even", "\u0000", "\u00e9", "\u{1F40C}"];

/** Values that have been seen in files of this kind, and some that hopefully have not. */
const value = fc.oneof(
  fc.constantFrom("", "None", ...numbers, ...markup),
  fc.constantFrom(...speeds, ...names),
  fc.double({ noNaN: false }).map(String),
  fc.string({ unit: "binary", maxLength: 20 }),
);

type Mutation = (lines: readonly string[]) => string[];

function onLine(index: number, change: (line: string) => string): Mutation {
  return (lines) => lines.with(index % lines.length, change(lines[index] ?? ""));
}

/** Replaces all values of one kind: every latitude, every label, every end of an edge. */
function everywhere(kind: RegExp, text: string): Mutation {
  const replaced = (all: string, start: string) => `${start}${text}${all.endsWith("<") ? "<" : ""}`;
  return (lines) => lines.map((line) => line.replace(kind, replaced));
}

/** A line dropped, doubled, moved, cut, or with another value in an element or an attribute. */
function mutation(count: number): fc.Arbitrary<Mutation> {
  const at = fc.nat(count - 1);
  const kinds = fc.constantFrom(/(key="d\d">)[^<]*</g, /(key="d2">)[^<]*</g, /(key="d0">)[^<]*</g, /(source=")[^"]*/g);
  return fc.oneof(
    at.map((index) => (lines: readonly string[]) => lines.filter((_, line) => line !== index)),
    at.map((index) => (lines: readonly string[]) => lines.toSpliced(index, 0, lines[index] ?? "")),
    fc.tuple(at, at).map(([from, to]) => (lines: readonly string[]) => {
      const swapped = [...lines];
      [swapped[from], swapped[to]] = [lines[to] ?? "", lines[from] ?? ""];
      return swapped;
    }),
    fc.tuple(at, fc.nat(60)).map(([index, length]) => onLine(index, (line) => line.slice(0, length))),
    fc.tuple(at, value).map(([index, text]) => onLine(index, (line) => line.replace(/>[^<]*</, () => `>${text}<`))),
    fc.tuple(at, value).map(([index, text]) => onLine(index, (line) => line.replace(/"[^"]*"/, () => `"${text}"`))),
    fc.tuple(kinds, value).map(([kind, text]) => everywhere(kind, text)),
  );
}

function expectSense(text: string, options: string): void {
  let given: NetworkSettings;
  try {
    given = network(text, options);
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    for (const line of error.lines.filter((each) => !each.startsWith("… and "))) {
      expect(line).toMatch(/^scenarios\/(n\.graphml|x\.yaml)(:\d+:\d+)?: \S/);
      // What is quoted is the file's.
      expect(line.replaceAll(/"(?:\\.|[^"\\])*"/g, "")).not.toMatch(/NaN|undefined|\n/);
    }
    return;
  }
  const { sites, latency, links } = given;
  expect(new Set(sites).size).toBe(sites.length);
  expect(sites.every((name) => name.trim() !== "" && !/\p{Cc}/u.test(name))).toBe(true);
  expect(latency).toHaveLength(sites.length * sites.length);
  const day = 86_400_000_000_000;
  const isSane = (nanoseconds: number) => Number.isInteger(nanoseconds) && nanoseconds > 0 && nanoseconds < day;
  expect(latency.filter((_, pair) => pair % (sites.length + 1) > 0).every(isSane)).toBe(true);
  expect(links?.every((link) => isSane(link.latency) && link.rate >= 1 && link.from !== link.to)).toBe(true);
}
