import { DirectedGraph } from "graphology";
import { dijkstra } from "graphology-shortest-path";
import { describe, expect, test } from "vitest";
import fc, { cases } from "../property.ts";
import { measure, run } from "../running.ts";
import { parse } from "./support.ts";

const scenarioOf = (fields: string, g: string, overrides: string[] = []) =>
  parse(`version: 2\nworkload: [{ key: news, from: 1, size: 1 KiB }]\n${fields}`, {
    file: "x.yaml",
    files: { g },
    overrides,
  });
const asGraph = (g: string, settings = "", ...overrides: string[]) =>
  scenarioOf(`cluster: { overlay: { file: g, ${settings} } }`, g, overrides);
const asTable = (g: string, settings = "", ...overrides: string[]) =>
  scenarioOf(`cluster: { nodes: 2 }\nnetwork: { sites: { rtt: g, ${settings} } }`, g, overrides);

const speeds = "source,target,latency_ms,bandwidth_mbps,packet_loss\na,b,10,0.1,0\nb,c,10,0.1,0";
const distances = `graph [ node [ id 0 label "a" ] node [ id 1 label "b" ] node [ id 2 label "c" ]
edge [ source 0 target 1 distance 180.0 ] edge [ source 1 target 2 distance 220.0 ] ]`;

// Each hop adds 10 ms of batching.
test.each([
  ["time,source,target,latency_ms\n1,a,b,100\n2,a,b,10\n3,a,b,100", "", 80],
  ["Austin,+TX1 Boston,+MA2 10\nBoston,+MA2 Denver,+CO3 10\nDenver,+CO3 Austin,+TX1 30", "", 40],
  [speeds, "", 220],
  [distances, "unit: km", 22],
])("over %j with %j, the last node has the update after %i ms", (g, settings, ms) => {
  const scenario = asGraph(g, settings);
  const { probes, measurements } = measure(scenario);
  run(scenario, { seed: 1, probes });
  expect(Math.max(...measurements().topology!.update!.arrivals.delay) / 1e6 / ms).toBeCloseTo(1, 1);
});

test("an edge list keeps every edge if some of its nodes are named by numbers", async () => {
  const names = fc.shuffledSubarray(["web", "db", "New York", "eu-1", "7018", "3356", "12"], { minLength: 3 });
  const choices = fc.array(fc.nat(), { minLength: 7, maxLength: 7 });
  await fc.assert(
    fc.property(names, choices, fc.constantFrom("", "from,to\n"), (nodes, picks, header) => {
      const edges = nodes.slice(1).map((node, at) => [nodes[picks[at] % (at + 1)], node]);
      const text = header + edges.map((ends, at) => (picks[at + 1] % 2 ? ends : ends.toReversed())).join("\n");
      expect(
        asGraph(text, "", "network.sites.latency=1ms", `cluster.nodes=${nodes.length}`).nodeNames.toSorted(),
      ).toEqual(nodes.toSorted());
    }),
    { numRuns: cases(1000, 30) },
  );
});

describe("as pandas 1.5 writes it", () => {
  test.each([
    [";node1;node2\n0;Oslo;Sao Paulo\n1;Oslo;Lima\n", ["Oslo", "Sao Paulo", "Lima"]],
    [",web,12,db\nweb,0,1,0\n12,1,0,1\ndb,0,1,0\n", ["web", "12", "db"]],
    [
      "       from         to\n  East US 2   UK South\nWest Europe  East US 2",
      ["East US 2", "UK South", "West Europe"],
    ],
    ['[{"Source":"a","Target":"b"},{"Source":"b","Target":"c"}]', ["a", "b", "c"]],
    ['{"from":{"0":"a","1":"b"},"to":{"0":"b","1":"c"}}', ["a", "b", "c"]],
  ])("the graph %j has two edges among %j", (text, names) => {
    const { nodeNames, cluster } = asGraph(text, "", "network.sites.latency=1ms");
    expect([nodeNames.toSorted(), cluster.overlay.connections.length]).toEqual([names.toSorted(), 2]);
  });

  test.each([
    [",0,1,2\n0,1,2,178\n1,1,3,38\n2,2,3,220\n"],
    [",web,12,db\nweb,0,178,38\n12,178,0,220\ndb,38,220,0\n"],
    ["East US 2,East US,Central US\n0,178,38\n178,0,220\n38,220,0\n"],
    ["     from          to  rtt\nEast US 2    UK South  178\nEast US 2 West Europe   38\n UK South West Europe  220"],
    ['{"a":{"0":"p","1":"p","2":"q"},"b":{"0":"q","1":"r","2":"r"},"ms":{"0":178,"1":38,"2":220}}'],
  ])("the table %j has three sites", (text) => {
    const { sites, latency } = asTable(text).network;
    expect([sites.length, latency[1], latency[2], latency[5]]).toEqual([3, 89e6, 19e6, 110e6]);
  });

  test("a frame of numbers in JSON does not take its row numbers for sites", () => {
    const text = '{"a":{"0":1,"1":1,"2":2},"b":{"0":2,"1":3,"2":3},"ms":{"0":178,"1":38,"2":220}}';
    expect(() => asTable(text)).toThrow(/expected latencies such as/);
  });
});

test("names with spaces between commas are not names with commas between spaces", () => {
  const { nodeNames } = asGraph("Core Switch,Rack 1\nCore Switch,Rack 2", "", "network.sites.latency=1ms");
  expect(nodeNames).toEqual(["Core Switch", "Rack 1", "Rack 2"]);
});

test("decimal commas in every row are not taken for R's row names", () => {
  for (const read of [asTable, asGraph]) expect(() => read("from,to,rtt\na,b,30,5")).toThrow("between quotation marks");
});

test.each(["km,a,b\na,0,1000\nb,1000,0", "# distances in km\na,b,1000"])("%j is 5 ms either way", (text) => {
  for (const read of [asTable, asGraph]) expect(read(text).network.latency[1]).toBe(5e6);
});

describe.each([
  ["graph", asGraph],
  ["table", asTable],
])("a %s", (_, read) => {
  test.each([
    ["source,target,latency_ms,connected\na,b,10,True\nb,c,10,True\na,c,1,False", /ignored columns: "connected"/],
    ["from,to,rtt,bandwidth\na,b,10,100", /gives the unit.*ignored columns: "bandwidth"/],
    ["from,to,rtt,packet_loss\na,b,10,2.5", /gives the unit.*ignored columns: "packet_loss"/],
    ["from,to,rtt,loss\na,b,10,0.5", /50 %.*implausible/],
  ])("remarks on %j", (g, remark) => {
    expect(read(g).network.remarks.join()).toMatch(remark);
  });

  test("with distances asks for their unit", () => {
    const g = "from,to,distance\na,b,180";
    expect(() => read(g)).toThrow('if "distance" is in kilometres, write "unit: km"');
    expect(read(g, "unit: km").network.latency[1]).toBe(900_000);
    expect(read(`${g} km`, "unit: km").network.latency[1]).toBe(900_000);
    expect(read(g, "column: distance").network.remarks.join()).toContain('"unit: km"');
  });

  test.each([
    ["from,to,miles\na,b,1000", [0.1, 8.047, 8.047, 0.1]],
    ["# from to rtt_us\na b 4000", [0.1, 2, 2, 0.1]],
    ["from,to,rtt\n-,-,us\na,b,4000", [0.1, 2, 2, 0.1]],
    ["from,to,rtt\na,a,1\na,b,-1\na,b,0\na,b,4\nb,a,", [0.5, 2, 2, 0.1]],
  ])("reads %j", (g, ms) => {
    expect(read(g).network.latency.map((each) => each / 1e6)).toEqual(ms);
  });

  test("keeps its speeds where the scenario only sets a loss", () => {
    const { limits } = read(speeds, "", "network.links=[{ between: [a, b], loss: 1 % }]").network;
    expect(limits[0]).toMatchObject({ rate: 1e5, loss: 0.01 });
  });
});

const sample = fc.record({
  ms: fc.integer({ min: 1, max: 90 }),
  mbps: fc.integer({ min: 1, max: 900 }),
  percent: fc.integer({ min: 1, max: 9 }),
  isReversed: fc.boolean(),
});

const files = fc.record({
  // Each node after the first is connected to one or two earlier ones.
  nodes: fc.array(
    fc.array(fc.tuple(fc.nat(), fc.array(sample, { minLength: 1, maxLength: 3 })), { minLength: 1, maxLength: 2 }),
    { minLength: 1, maxLength: 5 },
  ),
  separator: fc.constantFrom(",", ";", "\t", " ", "json"),
  prefix: fc.constantFrom("pop-", "Zürich", "Austin,+TX"),
  // A heading, and the value that means 1 ms one way.
  unit: fc.constantFrom(["rtt_ms", 2], ["one_way_us", 1000], ["distance_km", 200]),
  extras: fc.shuffledSubarray(["bandwidth_mbps", "loss_percent", "probe", "carrier"]),
});

function written(records: readonly object[], columns: string[], separator: string): string {
  if (separator === "json") return JSON.stringify(records, columns);
  const quoted = (cell: unknown) => (`${cell}`.includes(separator) ? `"${cell}"` : cell);
  const rows = records.map((record) => columns.map((name) => quoted(record[name])));
  return [columns, ...rows].map((cells) => cells.join(separator)).join("\n");
}

/** Each direction has the means of its rows, or else of the opposite ones. */
function referenceOf(rows: readonly { source: string; target: string }[]): DirectedGraph {
  const graph = new DirectedGraph();
  const between = (a: string, b: string) => rows.filter(({ source, target }) => source === a && target === b);
  const add = (a: string, b: string) => {
    const own = between(a, b).length > 0 ? between(a, b) : between(b, a);
    const mean = (name: string) => own.reduce((sum, row) => sum + row[name] / own.length, 0);
    graph.mergeEdge(a, b, { weight: mean("ms"), rate: mean("bandwidth_mbps") * 1e6, loss: mean("loss_percent") / 100 });
  };
  for (const { source, target } of rows) {
    add(source, target);
    add(target, source);
  }
  return graph;
}

function latencyIn(graph: DirectedGraph, a: string, b: string): number {
  const path = graph.hasEdge(a, b) ? [a, b] : dijkstra.bidirectional(graph, a, b);
  return path.slice(1).reduce((sum, next, at) => sum + graph.getEdgeAttribute(path[at], next, "weight"), 0);
}

test("a random file gives the same network as a graph and as a table", { tags: "slow" }, async () => {
  const property = fc.property(files, ({ nodes, separator, prefix, unit: [heading, factor], extras }) => {
    const rows = nodes.flatMap((edges, node) =>
      edges.flatMap(([earlier, samples]) =>
        samples.map(({ ms, mbps, percent, isReversed }, probe) => {
          const ends = [node + 1, earlier % (node + 1)].map((end) => prefix + end);
          const [source, target] = isReversed ? ends.reverse() : ends;
          return {
            source,
            target,
            ms,
            [heading]: ms * factor,
            bandwidth_mbps: mbps,
            loss_percent: percent,
            probe,
            carrier: "acme",
          };
        }),
      ),
    );
    const text = written(rows, ["source", "target", ...extras, heading], separator);
    const reference = referenceOf(rows);
    for (const { network } of [asGraph(text), asTable(text)]) {
      const { sites, latency, limits, remarks } = network;
      expect(sites.toSorted(), text).toEqual(reference.nodes().sort());
      for (const [pair, value] of latency.entries()) {
        const [from, to] = [Math.floor(pair / sites.length), pair % sites.length];
        if (from === to) continue;
        expect(value / 1e6, text).toBeCloseTo(latencyIn(reference, sites[from], sites[to]), 4);
        const limit = limits.find((each) => each.from === from && each.to === to);
        const edge = reference.edge(sites[from], sites[to]);
        for (const [field, column] of Object.entries({ rate: "bandwidth_mbps", loss: "loss_percent" })) {
          const expected = edge && extras.includes(column) ? reference.getEdgeAttribute(edge, field) : 0;
          expect(limit?.[field] ?? 0, text).toBeCloseTo(expected, 4);
        }
      }
      const ignored = remarks.find((remark) => remark.startsWith("ignored")) ?? "";
      for (const column of extras) expect(ignored.includes(column), text).toBe(/probe|carrier/.test(column));
    }
  });
  await fc.assert(property, { numRuns: 150 });
});

test.for([asGraph, asTable])("repeated rows give their means, also to a direction without rows: %o", (read) => {
  const rows = "from,to,rtt_ms,bandwidth_mbps,loss_percent\na,b,10,1,0\na,b,10,2,0\na,b,40,6,3";
  const forth = { from: 0, to: 1, rate: 3e6, loss: 0.01 };
  expect(read(rows).network).toMatchObject({
    latency: [1e5, 10e6, 10e6, 1e5],
    limits: [forth, { ...forth, from: 1, to: 0 }],
  });
  expect(read(`${rows}\nb,a,8,5,2`).network).toMatchObject({
    latency: [1e5, 10e6, 4e6, 1e5],
    limits: [forth, { from: 1, to: 0, rate: 5e6, loss: 0.02 }],
  });
});

test.for([
  ["loss", "0.02", 0.02],
  ["loss", "2", 0.02],
  ["bw,loss", "10,0.5", 0.005],
])("under %s, %s is a loss of %d", ([headings, cells, loss]) => {
  expect(asTable(`from,to,rtt,${headings}\na,b,10,${cells}`).network.limits[0].loss).toBe(loss);
});
