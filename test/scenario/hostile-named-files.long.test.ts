import { describe, expect, test } from "vitest";
import { ScenarioError } from "../../src/scenario/scenario-error.ts";
import { withinTimeLimit } from "../machine.ts";
import fc, { cases } from "../property.ts";
import { parse } from "./support.ts";

const oddNumbers = ["-1", "-", "1e309", "1e-320", "NaN", "Infinity", "0x10", "1,5"];
const markup = ['"', '"a', '"a"b', "&amp;", "&#x1b;", "&unknown;", "<", "]]>"];
const controls = ["\u001b[2J", "\u202egnp", "\u0000", "\ufeff", "\r"];

/** Texts that stand where a name, a number or a quantity does. */
const cell = fc.oneof(
  { weight: 6, arbitrary: fc.constantFrom("1", "2", "0", "a", "b", "c", "1 s", "64 B", "0.5", "12 ms", "eu", "n1") },
  fc.constantFrom("", ...oddNumbers, "__proto__", "constructor", "null", "*"),
  fc.constantFrom(...markup, ...controls),
  fc.constantFrom("9".repeat(400), "x".repeat(20_000), "1 ".repeat(5000), "=1+1", "../../x", "🦊".repeat(300)),
  fc.string({ maxLength: 12 }),
);

/** A table with this header, whose cells are mostly what belongs into their columns. */
const table = (header: string, ...columns: readonly (readonly string[])[]) => {
  const row = fc.tuple(
    ...columns.map((good) =>
      fc.oneof({ weight: 30, arbitrary: fc.constantFrom(...good) }, { weight: 1, arbitrary: cell }),
    ),
  );
  return fc
    .record({
      top: fc.oneof({ weight: 9, arbitrary: fc.constant(header.split(",")) }, fc.array(cell, { maxLength: 6 })),
      rows: fc.array(fc.oneof({ weight: 30, arbitrary: row }, fc.array(cell, { maxLength: 6 })), { maxLength: 8 }),
      separator: fc.constantFrom(",", ",", ",", ";", "\t", " ", "|"),
      end: fc.constantFrom("\n", "\n", "\r\n", "\r"),
    })
    .map(({ top, rows, separator, end }) => [top, ...rows].map((row) => row.join(separator)).join(end));
};

const id = fc.oneof({ weight: 8, arbitrary: fc.constantFrom("0", "1", "2", "3") }, cell);
const ofEdges = ["LinkLabel", "latency", "loss", "bandwidth"];
const attribute = fc.constantFrom("label", "Latitude", "Longitude", ...ofEdges, "id", "source");

const xmlData = fc.tuple(attribute, cell).map(([key, value]) => `<data key="${key}">${value}</data>`);
const graphml = fc
  .record({
    keys: fc.array(fc.tuple(attribute, fc.constantFrom("node", "edge", "all", "graph")), { maxLength: 8 }),
    nodes: fc.array(fc.tuple(id, fc.array(xmlData, { maxLength: 4 })), { maxLength: 6 }),
    edges: fc.array(fc.tuple(id, id, fc.array(xmlData, { maxLength: 3 })), { maxLength: 8 }),
    depth: fc.constantFrom(0, 0, 0, 1, 3, 400, 5000),
    start: fc.constantFrom(
      "",
      "",
      '<?xml version="1.0"?>',
      '<!DOCTYPE g [<!ENTITY a "aaaa"><!ENTITY b "&a;&a;&a;">]>',
      "\ufeff",
      "<!--",
    ),
    isCut: fc.nat(9),
  })
  .map(({ keys, nodes, edges, depth, start, isCut }) => {
    const text = [
      `${start}<graphml>`,
      ...keys.map(([name, kind]) => `<key id="${name}" for="${kind}" attr.name="${name}" attr.type="double"/>`),
      '<graph edgedefault="undirected">',
      ...nodes.map(([name, data]) => `<node id="${name}">${data.join("")}</node>`),
      ...edges.map(([from, to, data]) => `<edge source="${from}" target="${to}">${data.join("")}</edge>`),
      `${"<graph>".repeat(depth)}${"</graph>".repeat(depth)}`,
      "</graph></graphml>",
    ].join("\n");
    return isCut === 0 ? text.slice(0, text.length / 2) : text;
  });

const gmlField = fc
  .tuple(attribute, cell)
  .map(([key, value]) => `${key} ${/^[\d.-]+$/.test(value) ? value : `"${value}"`}`);
const gml = fc
  .record({
    nodes: fc.array(fc.tuple(id, fc.array(gmlField, { maxLength: 4 })), { maxLength: 6 }),
    edges: fc.array(fc.tuple(id, id, fc.array(gmlField, { maxLength: 3 })), { maxLength: 8 }),
    depth: fc.constantFrom(0, 0, 0, 1, 3, 400, 20_000),
    isCut: fc.nat(9),
  })
  .map(({ nodes, edges, depth, isCut }) => {
    const text = [
      "graph [",
      ...nodes.map(([name, data]) => `node [ id ${name} ${data.join(" ")} ]`),
      ...edges.map(([from, to, data]) => `edge [ source ${from} target ${to} ${data.join(" ")} ]`),
      `${"x [ ".repeat(depth)}${"] ".repeat(depth)}`,
      "]",
    ].join("\n");
    return isCut === 0 ? text.slice(0, text.length / 2) : text;
  });

const sites = ["a", "b", "c", "d"];
const latencies = ["1", "2.5", "0.1", "", "3 ms"];
const formats: readonly (readonly [string, string, fc.Arbitrary<string>])[] = [
  ["GraphML", "network: { sites: { graphml: file } }", graphml],
  ["GML", "network: { sites: { graphml: file } }", gml],
  [
    "a matrix of latencies",
    "network: { sites: { rtt: file } }",
    table(",a,b,c,d", sites, latencies, latencies, latencies, latencies),
  ],
  ["a list of latencies", "network: { sites: { rtt: file } }", table("from,to,rtt", sites, sites, latencies)],
  [
    "a recording",
    "network: { sites: { latency: 1 ms } }\nworkload: [{ replay: file }]",
    table(
      "time,node,key,size,ttl",
      ["1 s", "0 s", "20 ms"],
      ["1", "2", "3"],
      ["a", "load:1"],
      ["1 B", "64 B"],
      ["", "5 s"],
    ),
  ],
  ["a join list", "network: { sites: { latency: 1 ms } }", table("node,knows", ["1", "2", "3"], ["1", "2", "3"])],
  [
    "measured jitter",
    "network: { sites: { latency: 1 ms }, jitter: { kind: empirical, file: file } }",
    table("ms", ["1", "2", "0.5"]),
  ],
];

const count = cases(2000, 40);

describe("any file that a scenario refers to is read, or refused in short lines", () => {
  test.each(formats)("%s", async (name, line, texts) => {
    const join = name === "a join list" ? ", join: { file: file }" : "";
    const scenario = `name: x\nduration: 3 s\ncluster: { nodes: 3${join} }\n${line}\n`;
    const seen = { read: 0, refused: 0 };
    await fc.assert(
      fc.asyncProperty(texts, async (text) => {
        try {
          await withinTimeLimit(2, () => parse(scenario, { files: { "scenarios/file": text } }));
          seen.read++;
        } catch (error) {
          if (!(error instanceof ScenarioError)) throw error;
          seen.refused++;
          for (const line of error.lines) {
            expect(line.length, line).toBeLessThanOrEqual(400);
            expect(line).toMatch(/^(?:scenarios\/|… and )[^\p{Cc}\u2028\u2029\u202a-\u202e]+$/u);
          }
        }
      }),
      { numRuns: count },
    );
    expect(seen.refused).toBeGreaterThan(0);
    // A sample may have none.
    if (count === 2000) expect(seen.read, "the generator makes some that are right").toBeGreaterThan(0);
  });
});

test("a very long cell in a table with tabs takes linear time", async () => {
  const scenario = "name: x\nduration: 3 s\ncluster: { nodes: 3 }\nnetwork: { sites: { rtt: file } }\n";
  const files = { "scenarios/file": `from\tto\trtt\n${"x".repeat(50_000)}\t1\t${"y".repeat(50_000)}` };
  await expect(withinTimeLimit(2, () => parse(scenario, { files }))).rejects.toThrow("expected a latency");
});
