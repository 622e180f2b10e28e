import { describe, expect, test } from "vitest";
import { parse, refusal } from "./support.ts";

const scenario = (sites: string, more = "") =>
  `name: x\nduration: 20 s\ncluster: { nodes: 3 }\nnetwork: { sites: { ${sites} } }\n${more}`;

describe("common forms of latency tables", () => {
  const latencies = (text: string) => {
    const { sites, latency } = parse(scenario("rtt: m"), { files: { "scenarios/m": text } }).network;
    return [sites, latency.map((nanoseconds) => nanoseconds / 1e6)];
  };
  const known = [
    ["a", "b", "c"],
    [0.1, 5, 10, 5, 0.1, 7.5, 10, 7.5, 0.1],
  ];

  test.each([
    ["aligned with spaces", "      a    b    c\na     -    10   20\nb     10   -    15\nc     20   15   -\n"],
    ["Markdown", "| | a | b | c |\n|:--|--:|--:|--:|\n| a | - | 10 | 20 |\n| b | 10 | - | 15 |\n| c | 20 | 15 | - |\n"],
    ["semicolons and decimal commas", ";a;b;c\na;;10,0;20\nb;10;;15\nc;20;15;\n"],
    [
      "drawn in a terminal",
      "+---+----+----+----+\n|   | a  | b  | c  |\n+---+----+----+----+\n| a | -  | 10 | 20 |\n| b | 10 | -  | 15 |\n| c | 20 | 15 | -  |\n+---+----+----+----+\n",
    ],
    ["written by R, which names no corner", "a\tb\tc\na\tNA\t10\t20\nb\t10\tNA\t15\nc\t20\t15\tNA\n"],
    ["with means beside it", ",a,b,c,avg\na,,10,20,15\nb,10,,15,12\nc,20,15,,17\n"],
    ["pairs below an unclear header", "region,region,p50\na,b,10\na,c,20\nb,c,15\n"],
    ["a list of pairs", "from,to,rtt_ms\na,b,10\na,c,20\nb,c,15\n"],
  ])("%s", (_, text) => {
    expect(latencies(text)).toEqual(known);
  });

  test("JSON is recognized, whatever the file is called", () => {
    const given = { files: { "scenarios/m": '{ "a": { "b": 12 } }' } };
    expect(parse(scenario("rtt: m"), given).network.latency).toEqual([1e5, 6e6, 6e6, 1e5]);
  });
});

describe("graphs", () => {
  const graph = (text: string, more = "") => {
    const given = { files: { "scenarios/g.gml": text } };
    return { network: () => parse(scenario(`graphml: g.gml${more}`), given).network, given };
  };
  const refused = (text: string) => refusal(scenario("graphml: g.gml"), graph(text).given);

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
    const { limits } = graph(
      'graph [ node [ id 0 label "a" ] edge [ source 0 target 0 latency "1 ms" packet_loss 0.2 ] ]',
    ).network();
    expect(limits).toEqual([{ from: 0, to: 0, rate: null, loss: 0.2 }]);
  });
});

test.each([
  ["kill: 1", 'expected "crash", "stop" or "powerOff", found "kill"'],
  ["restart: 1", 'expected what takes the node down, as in { at: 5 s, crash: 1, restart: 10 s }, found "restart"'],
  ["delay: 5 ms", "degrade: { between: [1, 2], loss: 5 % }"],
  ["isolate: 1", 'expected "partition" or "linkDown", found "isolate"'],
  ["freeze: 1", 'expected "pause", found "freeze"'],
])("the fault { at: 5 s, %s } has a better name here", (fault, message) => {
  expect(refusal(scenario("latency: 1 ms", `faults: [{ at: 5 s, ${fault} }]`))).toContain(message);
});

test.each([
  ["loss: 3 %\n", 'unknown key "loss" here; it belongs to "network"'],
  ["cluster: 3\n", "did you mean { nodes: 3 }?"],
  ["network: { sites: { latency: m.csv } }\n", "expected { rtt: m.csv }, found { latency: m.csv }"],
  ["network: { sites: { gml: m.gml } }\n", "expected { graphml: m.gml }, found { gml: m.gml }"],
  ["workload: { use: cockroach-2.1 }\n", "a list with one item is written [{ … }]"],
  ["faults: [{ at: 2 s, crash: 1, duration: 3 s }]\n", 'unknown key "duration"; did you mean "restart"?'],
  ["faults: [{ at: 2 s, pause: 1, duration: 3 s }]\n", 'unknown key "duration"; did you mean "for"?'],
])("%s is answered with what was meant", (text, hint) => {
  expect(refusal(`name: x\nduration: 9 s\n${text}`)).toContain(hint);
});
