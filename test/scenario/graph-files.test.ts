import { execFileSync, spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { settingsOf } from "../../src/report/run/record.ts";
import { readWithSweep } from "../../src/scenario/sweep/study.ts";
import { folderWith, gossipsim } from "../cli/support.ts";
import { isRelease } from "../tier.ts";
import { parse } from "./support.ts";

const scenarioOf = (nodes: number, overlay: string) =>
  `name: s\nduration: 1 s\nnetwork: { sites: { latency: 1 ms } }\ncluster: { nodes: ${nodes}, overlay: ${overlay} }\n`;

/** The file has no extension, so its content alone decides. */
const read = (nodes: number, text: string, settings = "") =>
  readWithSweep({ file: "s.yaml", text: scenarioOf(nodes, `{ file: g, ${settings} }`), read: () => text });
const sorted = (pairs) =>
  pairs
    .map(([a, b]) => `${Math.min(a, b)}-${Math.max(a, b)}`)
    .sort()
    .join(" ");
const edges = (...given: Parameters<typeof read>) => sorted(read(...given).scenario.cluster.overlay!.connections);

describe("graph files", () => {
  test.each([
    ["an adjacency list with both directions", "0 1 2 3\n1 0\n2 0 3\n3 0 2\n"],
    ["an adjacency list with colons", "1: 2, 3, 4\n2:\n3: 4\n"],
    ["a column of neighbours", 'node,neighbors\n1,"[2, 3, 4]"\n3,4\n'],
    ["pandas' row numbers", ",u,v\n0,0,1\n1,0,2\n2,0,3\n3,2,3\n"],
    ["pandas' numbered columns", ",0,1\n0,0,1\n1,0,2\n2,0,3\n3,2,3\n"],
    ["R's row numbers", '"V1" "V2"\n"1" 1 2\n"2" 1 3\n"3" 1 4\n"4" 3 4\n'],
    ["an id for each edge", "id,a,b\n7,1,2\n8,1,3\n9,1,4\n10,3,4\n"],
    ["an unknown header above names", "x,y\noslo,rome\noslo,lima\noslo,bern\nlima,bern\n"],
    ["names that look like a header", "node1 node2\nnode1 node3\nnode1 node4\nnode3 node4\n"],
    ["counts in one line", "4 4\n0 1\n0 2\n0 3\n2 3\n"],
    ["counts in two lines", "4\n4\n0 1\n0 2\n0 3\n2 3\n"],
    ["SNAP", "# Nodes: 4 Edges: 4\n# FromNodeId\tToNodeId\n10\t20\n10\t35\n10\t99\n35\t99\n"],
    ["KONECT", "% sym weighted\n% 4 4 4\n1 2\t1\t99\n1 3\t1\t99\n1 4\t2\t99\n3 4\t1\t99\n"],
    ["a Markdown table", "| a | b |\n|---|---|\n| 1 | 2 |\n| 1 | 3 |\n| 1 | 4 |\n| 3 | 4 |\n"],
    ["a matrix with blanks", ";a;b;c;d\na;;1;1;1\nb;;;;\nd;;;0,5;\nc;;;;\n"],
    ["a pattern in Matrix Market", "%MatrixMarket matrix coordinate pattern symmetric\n4 4 4\n2 1\n3 1\n4 1\n4 3\n"],
    ["Maelstrom's message", '{"body":{"type":"topology","topology":{"n3":["n4"],"n1":["n2","n3","n4"]}}}'],
    [
      "D3's indices",
      `{"nodes":[{"name":"a"},{"name":"b"},{"name":"c"},{"name":"d"}],
        "links":[{"source":0,"target":1},{"source":0,"target":2},{"source":0,"target":3},{"source":2,"target":3}]}`,
    ],
    ["a matrix below a title", "My overlay\n,A,B,C,D\na,0,1,1,1\nb,1,0,0,0\nc,1,0,0,1\nd,1,0,1,0\n"],
    [
      "pandas' printed rows",
      "   source  target\n0       1       2\n1       1       3\n2       1       4\n3       3       4",
    ],
    ["a matrix behind row numbers", ",node,a,b,c,d\n0,a,0,1,1,1\n1,b,1,0,0,0\n2,c,1,0,0,1\n3,d,1,0,1,0\n"],
    ["a title and a margin", ",Links of March 2026,\n,,\n,u,v\n,1,2\n,1,3\n,1,4\n,3,4\n"],
    ["pandas' split JSON", '{"columns":["source","target"],"index":[0,1,2,3],"data":[[1,2],[1,3],[1,4],[3,4]]}'],
    ["JSON pairs", "[[1,2],[1,3],[1,4],[3,4]]"],
    [
      "DOT by hand",
      '/* a\nb */ strict graph "my net" {\n node [shape=box]; rankdir=LR\n 1 -- {2 3} // x\n subgraph s { 3:n -- "4" -- 1 [color=red] } }',
    ],
    ["DOT without spaces", "digraph{a->b;a->{c;d};c->d}"],
    [
      "DOT with names that begin like keywords",
      "graph { node1 -- edge1; node1 -- graph1; node1 -- Zürich; graph1 -- Zürich }",
    ],
  ])("reads %s", (_, text) => {
    expect(edges(4, text)).toBe("1-2 1-3 1-4 3-4");
  });

  test("a written header beats a guess", () => {
    expect(edges(2, "Source,Target,Type,Id,Weight\n1,2,Undirected,0,1\n")).toBe("1-2");
  });

  test("the ends of an edge in GML are none of its attributes", () => {
    const text = "graph [ node [ id 0 ] node [ id 1 ] edge [ source 0 target 1 ] ]";
    const alone = (settings: string) => () =>
      parse(`version: 2\ncluster: { overlay: { file: g, ${settings} } }`, { file: "s.yaml", files: { g: text } });
    expect(read(2, text).scenario.remarks).toEqual([]);
    expect(alone("")).toThrow("the edges have no latencies; write");
    expect(alone("column: target, unit: ms")).toThrow('no numbers called "target"');
  });

  test("an ambiguous file names the settings, and each gives its reading", () => {
    const text = "1 2 3\n2 3 4\n3 4 5\n4 5 1\n5 1 2\n";
    expect(read(5, text).scenario.remarks.join()).toMatch(
      /read as an edge list.*"format: adjacency-list".*"format: edge-list"/,
    );
    expect(edges(5, text, "format: edge-list")).toBe("1-2 1-5 2-3 3-4 4-5");
    expect(edges(5, text, "format: adjacency-list").split(" ")).toHaveLength(10);
    const numbered = "0,0,1\n1,0,2\n2,0,3\n3,2,3\n";
    expect(() => read(4, numbered)).toThrow("ends: [2, 3]");
    expect(edges(4, numbered, "ends: [2, 3]")).toBe("1-2 1-3 1-4 3-4");
  });

  test("a first line that may be counts or an edge gets a remark until header decides", () => {
    const text = "5 4\n1 2\n1 3\n1 4\n1 5\n";
    expect(edges(5, text)).toBe("1-2 1-3 1-4 1-5");
    expect(read(5, text).scenario.remarks.join()).toMatch(/first line.*cluster.overlay.header/);
    expect(read(5, text, "header: true").scenario.remarks).toEqual([]);
    expect(edges(5, text, "header: false")).toBe("1-2 1-3 1-4 1-5 4-5");
  });

  test.each([
    ["names a sixth node", "5 4\n0 1\n0 2\n0 3\n0 4\n", undefined],
    ["alone has no weight", "5 4\n1 2 9\n1 3 9\n1 4 9\n1 5 9\n", undefined],
    ["lacks a weight like another line", "5 4\n1 2 9\n1 3\n1 4 9\n1 5 9\n", "the numbers of nodes and edges"],
    ["alone names the fifth node", "5 3\n1 2 9\n2 3 9\n3 4 9\n", "an edge"],
  ])("whether a line of counts is in doubt if it %s", (_, text, guess) => {
    expect(/first line.*was read as (.*?);/.exec(read(5, text).scenario.remarks.join())?.[1]).toBe(guess);
  });

  test("a first line that may be pandas' column numbers gets a remark until header decides", () => {
    const text = "0,1\n0,2\n2,1\n";
    expect(read(3, text).scenario.remarks.join()).toMatch(/"0,1", was read as an edge.*header to true if it is pandas/);
    expect(edges(3, text, "header: true")).toBe("1-3 2-3");
    expect(settingsOf(read(3, text).scenario)).toBe(settingsOf(read(3, text, "header: false").scenario));
    expect(read(3, text, "header: false").scenario.remarks).toEqual([]);
    expect(read(3, `${text}1,0\n`).scenario.remarks).toEqual([expect.stringContaining("directions dropped")]);
    expect(edges(3, "# hosts\n0,1\na,b\nb,c\n")).toBe("1-2 2-3");
  });

  test.each([
    ["weights that could be neighbours", "1 2 3\n2 3 4\n3 4 5\n4 5 1\n5 1 2\n"],
    ["some weights", "1,5\n5,4,1\n4,3\n3,2,1\n2,1\n"],
    ["weights without a heading", "from to\n1 2 1\n2 3 1\n3 4 1\n4 5 1\n5 1 1\n"],
    ["nodes in a column called id", "id,next,cost\n1,2,1\n2,3,1\n3,4,1\n4,5,1\n5,1,1\n"],
    ["a first edge that could be counts, in any order", "5 4\n1 2\n2 3\n3 4\n1 5\n"],
    ["latencies before the nodes", "ms,peers,node\n5,2,1\n5,3,2\n1,4,3\n2,5,4\n3,1,5\n"],
    ["a column of peers beside their latencies", "node,peers,ms\n1,2,5\n2,3,5\n3,4,1\n4,5,2\n5,1,3\n"],
    ["a first edge that could be counts", "5 4\n4 3\n3 2\n2 1\n1 5\n"],
    ["notes after the names", "a b lan\nb c\nc d slow wan link\nd e\ne a\n"],
    ["sources above targets", "0 0 1 2 3\n1 4 2 3 4\n"],
  ])("reads the edges of a ring with %s", (_, text) => {
    expect(edges(5, text)).toBe("1-2 1-5 2-3 3-4 4-5");
  });

  test.each([
    [gzipSync("1 2\n2 3\n").toString(), "this is a gzip file"],
    ["New York Oslo {}\nSan Jose Oslo {}\n", "seem to contain spaces"],
    ["c a path\np edge 3 2\ne 1 2\ne 2 3\n", "this is a DIMACS file"],
    ["3 2\n2\n1 3\n2\n", "this is a METIS file"],
    ["% bip unweighted\n1 1\n2 3\n", "bipartite"],
    ["graph {\n 1 -- ;\n}", /^g:2:\d+: cannot read this DOT/],
    ['{"nodes":[1,2,3],"links":[{"source":1,"target":7}]}', '"7" is not among the nodes'],
    ['{"name":"x"}', "neither node-link data nor a topology"],
    ["%%MatrixMarket matrix coordinate pattern general\n3 3 2\n1 2\n", "g:2:1: the file has 1 entries"],
    ["0 1 -1\n1 0 1\n-1 1 0\n", "g:1:5: expected 0 or a positive weight"],
    ["graph { a -- { b -- c } }", "a -- { b c }"],
    ["graph { subgraph s { b } a -- subgraph s { c } }", "a -- { b c }"],
    ["0 1 1 0\n1 0 x 0\n1 0 0 1\n0 0 1 0\n", 'g:2:5: expected a number in an adjacency matrix, found "x"'],
    ["0 1 1\n1 0 1\n", "expected an adjacency matrix with as many rows as columns"],
    ["# nothing\n", "found no nodes"],
  ])("refuses %j", (text, message) => {
    expect(() => read(3, text)).toThrow(message);
  });

  test.each(["dot", "graphml"])(
    "validate and run say what they read in our own %s export",
    { tags: "slow" },
    async (type) => {
      const folder = folderWith({
        "a.yaml": scenarioOf(7, "scale-free"),
        "b.yaml": scenarioOf(7, `{ file: g.${type} }`),
      });
      const fingerprint = async (...args: string[]) =>
        JSON.parse((await gossipsim(folder, ["run", "--json", ...args])).out).runs[0].fingerprint;
      expect(await fingerprint("a.yaml", "--export", `g.${type}`)).toBe(await fingerprint("b.yaml"));
      for (const command of [["validate"], ["run", "--no-charts", "--no-html"]]) {
        const { out } = await gossipsim(folder, [...command, "b.yaml"]);
        expect(out.replace(/\s+/g, " ")).toMatch(
          /read g.\w+: (DOT|GraphML) with 7 nodes, \d+ edges and 1 component; .* are nodes 1 to 7/,
        );
      }
    },
  );

  test("compare and sweep repeat what was assumed", { tags: "slow" }, async () => {
    const folder = folderWith({
      "g.csv": "0,1\n0,2\n2,1\n",
      "a.yaml": `${scenarioOf(3, "{ file: g.csv }")}sweep: { network.sites.latency: [1 ms, 2 ms] }`,
      "b.yaml": `${scenarioOf(3, "ring")}sweep: { cluster.nodes: [3, 4, 5] }`,
    });
    const output = async (...args: string[]) => {
      const { out, err } = await gossipsim(folder, [...args, "--no-charts", "--no-html", "--jobs", "1"]);
      return (err + out).replace(/\s+/g, " ");
    };
    expect(await output("compare", "a.yaml", "--set", "cluster.overlay=line")).toContain("pandas' column numbers");
    expect(await output("sweep", "a.yaml")).toContain("pandas' column numbers");
    expect(await output("sweep", "b.yaml")).toContain("the 100 ms within which nodes start");
  });

  test("reads back what networkx, pandas, NumPy and SciPy write", { tags: "slow" }, ({ skip }) => {
    const python = "/usr/bin/python3";
    if (process.env.CI !== "true")
      skip(spawnSync(python, ["-c", "import networkx, pandas, pydot, scipy"]).status !== 0);
    const script = fileURLToPath(new URL("write-graphs.py", import.meta.url));
    const output = execFileSync(python, ["-Wignore", script, isRelease ? "120" : "18"], { maxBuffer: 1e9 });
    const { cases, grids, others } = JSON.parse(output.toString());
    const wrong = cases.flatMap(({ seed, size, edges, files }) =>
      Object.entries<string>(files).flatMap(([format, text]) => {
        try {
          const { scenario, readings } = read(size, text);
          // Names are mapped as the reading says, so that is checked too.
          const idOf = (node: number) =>
            Number(new RegExp(`"host${node}x" is (\\d+)`).exec(readings.join())?.[1] ?? node + 1);
          const isSame = sorted(scenario.cluster.overlay!.connections) === sorted(edges.map((edge) => edge.map(idOf)));
          return isSame ? [] : `${format}, seed ${seed}: ${readings}`;
        } catch (error) {
          return `${format}, seed ${seed}: ${error}`;
        }
      }),
    );
    expect(wrong).toEqual([]);
    for (const text of grids) expect(read(12, text).overlayReading).toContain("12 nodes, 17 edges and 1 component");
    for (const [name, text] of Object.entries<string>(others))
      expect(() => read(34, text)).toThrow(new RegExp(`this is .*${name}`));
  });
});

// The expected edges are those that Graphviz's gvpr lists.
test.each([
  ["1 -- 2, 3, 4", "1-2 1-3 1-4"],
  ["1, 2 -- 3, 4", "1-3 1-4 2-3 2-4"],
  ["1 -- 2,3 -- 4 [color=red, style=bold]", "1-2 1-3 2-4 3-4"],
  ['1, 2, 3, 4 [shape=box]; 1:p:n, "2" /* , 3 */ -- 4', "1-4 2-4"],
  ["{ rank=same; 1, 2 } 1 -- 2, // 4,\n 3 4 -- 3", "1-2 1-3 3-4"],
  ["1 -- subgraph { 2 3 } -- 4", "1-2 1-3 2-4 3-4"],
  ["subgraph s { 1, 2 } -- SubGraph t { 3; 4 }", "1-3 1-4 2-3 2-4"],
  ["subgraph s { 1 -- 2 } subgraph s { 3 -- 4 }", "1-2 3-4"],
  ['1 -- 2 [x="a], b" + "c"][y=<<b>1, 2</b>>]; 3 -- "" + "4", 1', "1-2 1-3 3-4"],
])("DOT's shorthands: %s", (body, expected) => {
  expect(edges(4, `graph { ${body} }`)).toBe(expected);
});
