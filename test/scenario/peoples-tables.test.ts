import { describe, expect, test } from "vitest";
import { readWithSweep } from "../../src/scenario/sweep/study.ts";
import { parse, refusal } from "./support.ts";

const head = "name: x\nduration: 60 s\n";
const withSites = (sites: string) => `${head}cluster: { nodes: 3 }\nnetwork: { sites: { ${sites} } }\n`;
const given = (text: string) => ({ files: { "scenarios/f": text } });

/** One way, in milliseconds. */
function read(text: string, more = "", key = "rtt") {
  const { network, remarks } = parse(withSites(`${key}: f${more}`), given(text));
  const { sites, latency } = network;
  const rows = sites.map((_, from) => sites.map((_, to) => latency[from * sites.length + to]! / 1e6));
  return { ...network, rows, warnings: remarks };
}

const refused = (text: string, more = "") => refusal(withSites(`rtt: f${more}`), given(text));

const readingsOf = (scenario: string, text: string) =>
  readWithSweep({ file: "x.yaml", text: scenario, read: () => text, overrides: [] }).readings;

describe("round trips of 30, 40 and 60 ms between three sites", () => {
  const list = (header: string, ab = "30", bc = "40", ac = "60") => `${header}\na,b,${ab}\nb,c,${bc}\na,c,${ac}\n`;
  const matrix = ",a,b,c\na,,30,60\nb,30,,40\nc,60,40,\n";

  test.each([
    ["seconds in the header", list("from,to,rtt_seconds", "0.03", "0.04", "0.06")],
    ["a unit in the midst of the header", list("from,to,rtt_us_avg", "30000", "40000", "60000")],
    ["a unit in camel case", list("from,to,latencyMicros", "30000", "40000", "60000")],
    ["a unit in the title", `Round trips in microseconds,,\n${list("from,to,value", "30000", "40000", "60000")}`],
    ["a unit in a comment", `# RTT (s)\n${list("from,to,value", "0.03", "0.04", "0.06")}`],
    ["a row of units", list("from,to,rtt\n,,[µs]", "30000", "40000", "60000")],
    ["a column of units", list("from,to,value,unit", "30,ms", "0.04,s", "60000,us")],
    ["units behind the names of a matrix", ",a (s),b (s),c (s)\na,,0.03,0.06\nb,0.03,,0.04\nc,0.06,0.04,\n"],
    ["units between spaces", "a b 30000 us\nb c 40 ms\na c 0.06 s\n"],
    ["one way in the header", list("from,to,one_way_latency_ms", "15", "20", "30")],
    ["a header in a comment", "# from to rtt_us\na b 30000\nb c 40000\na c 60000\n"],
    ["a mean of something else", list("from,to,avg_loss_pct,rtt_ms", "0.5,30", "0.1,40", "0.2,60")],
    ["jitter and extremes", list("from,to,jitter_ms,rtt_min,rtt", "1,2,30", "1,2,40", "1,2,60")],
    [
      "probes without an answer",
      "from,dst_addr,timestamp,rcvd,avg\na,b,17,3,30\na,b,18,0,-1\nb,c,17,3,40\na,c,17,3,60\n",
    ],
    ["other names of the ends", list("site_a,site_b,rtt")],
    ["names of the ends behind the value", "rtt,x,y\n30,a,b\n40,b,c\n60,a,c\n"],
    ["names of groups of columns", `Route,,Values\n${list("from,to,rtt")}`],
    ["details of an export", `Report,,,\nExported,2024-03-01,,\nSamples,100,,\n,,,\n${matrix}`],
    ["a title between spaces", "Latency from site to site\na b 30\nb c 40\na c 60\n"],
    ["the number of rows on top", "3\na 0 30 60\nb 30 0 40\nc 60 40 0\n"],
    ["the index of a data frame", ",x,y,value\n0,a,b,30.0\n1,b,c,40.0\n2,a,c,60.0\n"],
    ["a total", `${list("from,to,rtt")}Total,,130\n`],
    ["a row of means and a source", `${matrix}Average,45,35,50\nSource: ping,,,\n`],
    ["a repeated header", "from,to,rtt\na,b,30\nfrom,to,rtt\nb,c,40\na,c,60\n"],
    ["comments between and behind rows", "from,to,rtt\na,b,30 # by cable\n#a,d,5\n// more\nb,c,40\na,c,60\n"],
    ["a note of two lines", list("from,to,rtt,note", '30,"first,\nand ""best"""', "40,", "60,")],
    ["a code fence", `\`\`\`csv\n${matrix}\`\`\`\n`],
    ["Markdown", "| from | to | rtt |\n|:--|:--|--:|\n| a | b | 30 |\n| b | c | 40 |\n| a | c | 60 |\n"],
    [
      "a drawn table",
      "┌──────┬────┬─────┐\n│ from │ to │ rtt │\n├──────┼────┼─────┤\n│ a │ b │ 30 │\n│ b │ c │ 40 │\n│ a │ c │ 60 │\n",
    ],
    ["a title with commas above semicolons", "Latency, March, by hand\nfrom;to;rtt\na;b;30,0\nb;c;40,0\na;c;60,0\n"],
    ["decimal commas between spaces", "a b 30,0\nb c 40,0\na c 60,0\n"],
    ["quoted decimal commas", list("from,to,rtt", '"30,0"', '"40,0"', '"60,0"')],
    ["spaces between thousands", "from;to;rtt (µs)\na;b;30\u00a0000\nb;c;40 000\na;c;60'000\n"],
    ["full-width digits", list("from,to,rtt", "３０")],
    ["R's quotation marks", '"a" "b" "c"\n"a" 0 30 60\n"b" 30 0 40\n"c" 60 40 0\n'],
    ["zeros and dashes one way", ",a,b,c\na,,0,-1\nb,30,,--\nc,60,40,\n"],
    ["a plain list of pairs", list("from,to,rtt_ms")],
    ["an unclear header", list("region,region,p50")],
    ["a matrix aligned with spaces", "      a    b    c\na     -    30   60\nb     30   -    40\nc     60   40   -\n"],
    ["a matrix with semicolons and decimal commas", ";a;b;c\na;;30,0;60\nb;30;;40\nc;60;40;\n"],
    ["a matrix of R, which names no corner", "a\tb\tc\na\tNA\t30\t60\nb\t30\tNA\t40\nc\t60\t40\tNA\n"],
    ["a matrix with means beside it", ",a,b,c,avg\na,,30,60,45\nb,30,,40,35\nc,60,40,,50\n"],
    [
      "a matrix in Markdown",
      "| | a | b | c |\n|:--|--:|--:|--:|\n| a | - | 30 | 60 |\n| b | 30 | - | 40 |\n| c | 60 | 40 | - |\n",
    ],
    [
      "a matrix drawn in a terminal",
      "+---+----+----+----+\n|   | a  | b  | c  |\n+---+----+----+----+\n| a | -  | 30 | 60 |\n| b | 30 | -  | 40 |\n| c | 60 | 40 | -  |\n+---+----+----+----+\n",
    ],
  ])("%s", (_, text) => {
    const { sites, rows } = read(text);
    expect(sites).toEqual(["a", "b", "c"]);
    expect(rows).toEqual([
      [0.1, 15, 30],
      [15, 0.1, 20],
      [30, 20, 0.1],
    ]);
  });
});

test("JSON is recognized, whatever the file is called", () => {
  expect(read('{ "a": { "b": 12 } }').latency).toEqual([1e5, 6e6, 6e6, 1e5]);
});

describe("what has no value", () => {
  test("0 between two sites, with a remark", () => {
    const { rows, remarks } = read("Source,North,South,Gulf\nNorth,,30,0\nSouth,32,,0\nGulf,120,100,\n");
    expect([rows[0]![2], rows[1]![2]]).toEqual([60, 50]);
    expect(remarks).toContain("0 between two sites, in 2 cells: no value");
  });

  test("a row without a column is a site", () => {
    const { sites, rows, remarks } = read("Source,North,South\nNorth,,30\nIsland,60,70\nSouth,32,\n");
    expect(sites).toEqual(["North", "South", "Island"]);
    expect([rows[2]![0], rows[0]![2]]).toEqual([30, 30]);
    expect(remarks).toContain('1 of 3 sites with a row and no column: "Island"');
  });
});

describe("1,210", () => {
  const tabs = (near: string, far: string) => `from\tto\trtt\na\tb\t${near}\nb\tc\t${far}\n`;

  test.each([
    ["is thousands beside decimal points", tabs("40.5", "1,210"), "", 605],
    ["is a fraction beside decimal commas", tabs("40,5", "1,210"), "", 0.605],
    ["is what the scenario says", tabs("40", "1,210"), ", decimal: point", 605],
    ["is what a comment says", `# decimal: comma\n${tabs("40", "1,210")}`, "", 0.605],
    ["with a point is thousands beside decimal commas", tabs("40,5", "1.210"), "", 605],
    ["with a point is a fraction otherwise", tabs("40", "1.210"), "", 0.605],
  ])("%s", (_, text, more, expected) => {
    expect(read(text, more).rows[1]![2]).toBe(expected);
  });

  test("is refused where nothing decides", () => {
    expect(refused(tabs("40", "1,210"))).toBe(
      'scenarios/f:3:5: "1,210" may be 1.21 or 1210: write "decimal: comma" for the first, or "decimal: point" for the second',
    );
  });

  test("is a fraction in a semicolon-separated table, with a remark", () => {
    const { rows, remarks } = read(tabs("40", "1,210").replaceAll("\t", ";"));
    expect(rows[1]![2]).toBe(0.605);
    expect(remarks[0]).toBe('"1,210" is read with a decimal comma; for thousands, write "decimal: point"');
  });
});

describe("the column of latencies", () => {
  test("is blamed for its own wrong cell", () => {
    expect(refused("from,to,avg_ms,note\na,b,about 40,first try\nb,c,50,second try\na,c,60,by cable\n")).toBe(
      'scenarios/f:2:5: expected a latency in milliseconds, or with its unit, found "about 40"',
    );
  });

  test("is blamed where none of its cells is right", () => {
    expect(refused("from,to,rtt\na,b,10 ± 2\nb,c,<1\n")).toMatch(/f:2:5: .*found "10 ± 2"\n.*f:3:5: .*found "<1"/);
  });

  test("is never one of losses", () => {
    expect(refused("from,to,loss_pct\na,b,1\n")).toContain(
      'if "loss_pct" is one, name it with "column", and give its "unit"',
    );
  });

  test("loses no digits behind an unquoted decimal comma", () => {
    expect(refused("from,to,rtt\na,b,30,5\nb,c,40\n")).toContain(
      "f:2:8: expected 3 fields, one for each column, found 4",
    );
  });

  test("is what the scenario says, whatever its header", () => {
    expect(read("from,to,one_way_ms\na,b,30\n", ", values: round-trip, unit: s").rows[0]![1]).toBe(15_000);
  });
});

describe("names of sites", () => {
  test.each([
    ["three rows", "0 1 10\n1 2 20\n0 2 40\n", 3, 20],
    ["four rows", "0 1 10\n1 2 20\n2 3 40\n3 0 6\n", 4, 15],
    ["a header", "i,j,latency\n0,1,10\n1,2,20\n0,2,40\n", 3, 20],
  ])("numbered pairs are no matrix: %s", (_, text, count, far) => {
    const { sites, rows } = read(text);
    expect([sites.length, rows[0]![1], rows[0]![2]]).toEqual([count, 5, far]);
  });

  test("a matrix of whole numbers is no list", () => {
    expect(read("0 2 4\n2 0 6\n4 6 0\n").rows[1]).toEqual([1, 0.1, 3]);
    expect(read("0 1 10\n1 2 20\n0 2 40\n", ", layout: matrix").rows[0]![1]).toBe(0.5);
  });

  test.each([
    ["symmetric values beside names", "a,,2,4\nb,2,,6\nc,4,6,\n"],
    ["symmetric values alone", "- 2.0 4.0\n2.0 - 6.0\n4.0 6.0 -\n"],
    ["a lower triangle below names", "a b c\n- - -\n2 - -\n4 6 -\n"],
    ["a lower triangle beside names", "a,,,\nb,2,,\nc,4,6,\n"],
    ["names with numbers between tabs", "ms\tUS 1\tUS 2\tUS 3\nUS 1\t\t2\t4\nUS 2\t2\t\t6\nUS 3\t4\t6\t\n"],
  ])("values are no names: %s", (_, text) => {
    expect(read(text).rows[2]).toEqual([2, 3, 0.1]);
  });

  test("a triangle that may lack its diagonal gets a remark", () => {
    expect(read(",,\n56,,\n25,90,\n").remarks[0]).toContain("the edge of the triangle is taken for latencies within");
    expect(read("1\n56,1\n25,90,1\n").remarks).toEqual([
      "3 of 3 pairs with a latency one way only: the same for the other",
      expect.stringContaining("round trips in ms"),
    ]);
  });

  test("spellings of one name are one site", () => {
    const { sites, remarks } = read("from,to,ms\nOslo,rome,40\nrome,oslo,42\noslo,r1-11,210\nrome,r11-1,200\n");
    expect(sites).toEqual(["Oslo", "rome", "r1-11", "r11-1"]);
    expect(remarks).toContain('names that differ only by case or spacing are one site: "oslo" is "Oslo"');
  });

  test("may have commas or spaces between spaces", () => {
    const commas = read("Ash+Vale,+AA11 Birch,+BB12 4\nBirch,+BB12 Cedar,+CC13 7\n", ", values: one-way");
    expect(commas.rows[0]).toEqual([0.1, 4, 11]);
    const spaces = read("East US    West US 2   60\nWest US 2  North Isle  80\n");
    expect(spaces.sites).toEqual(["East US", "West US 2", "North Isle"]);
  });

  test("may be called like the columns of a list, or like a total", () => {
    expect(read(",client,server,max\nclient,,2,4\nserver,2,,6\nmax,4,6,\n").rows[2]).toEqual([2, 3, 0.1]);
    expect(read("from,to,rtt\nmax,us,2\nus,eu,4\n").sites).toEqual(["max", "us", "eu"]);
  });

  test.each([
    ["NFD", "NFC"],
    ["NFC", "NFD"],
  ])("in %s are found by a scenario in %s", (inFile, inScenario) => {
    const name = "São Paulo".normalize(inScenario);
    const text = `${head}cluster: { nodes: 2, placement: ${name} }\nnetwork: { sites: { rtt: f } }\nfaults: [{ at: 1 s, crash: ${name} }]\n`;
    const { cluster } = parse(text, given("a,São\u00a0Paulo,20\n".normalize(inFile)));
    expect(cluster.nodes.map(({ site }) => site)).toEqual([1, 1]);
  });
});

describe("graphs", () => {
  const gml = (edge: string, graph = "", node = "") =>
    `graph [ ${graph} node [ id 0 label "a" ${node} ] node [ id 1 label "b" ${node} ] edge [ source 0 target 1 ${edge} ] ]`;
  const graph = (...parts: Parameters<typeof gml>) => read(gml(...parts), "", "graphml");

  test.each([
    ['bw 10 delay "5ms" loss 1', 0.01],
    ['bw 10 delay "5ms" loss 0.5', 0.005],
    ["delay 5 loss 0.05", 0.05],
    ["delay 5 loss_pct 0.5", 0.005],
    ["delay 5 packet_loss 0.5", 0.5],
  ])("the loss of %s", (edge, loss) => {
    expect(graph(edge).limits[0]!.loss).toBe(loss);
  });

  test("units are those of the graph or of the name", () => {
    expect(graph("delay 500", 'delay_unit "us"').rows[0]![1]).toBe(0.5);
    expect(graph("latency_seconds 0.5").rows[0]![1]).toBe(500);
    expect(graph("delay 1 capacity 10", 'capacity_unit "Mbps"').links![0]!.rate).toBe(1e7);
    const xml = `<graphml><key id="u" for="graph" attr.name="delay_unit"/><key id="d" for="edge" attr.name="delay"/><graph><data key="u">s</data>
      <node id="a"/><node id="b"/><edge source="a" target="b"><data key="d">2</data></edge></graph></graphml>`;
    expect(read(xml, "", "graphml").rows[0]![1]).toBe(2000);
  });

  test.each([
    ["100 Mibit", 104_857_600],
    ["100 Mbit", 1e8],
    ["10 MB/s", 8e7],
    ["1 Kibyte", 8192],
  ])("a bandwidth of %s", (text, up) => {
    expect(graph("delay 1", "", `host_bandwidth_up "${text}"`).siteHosts![0]!.up).toBe(up);
  });

  test("a loss of all packets gets a remark", () => {
    expect(graph("delay 5 packet_loss 1").warnings).toEqual([
      'a loss of 100 % from "a" to "b" is implausible; if a bare number in the file means percent, add the sign: "1 %"',
    ]);
  });
});

test.each([
  ["64000", "1 min 4 s"],
  ["0.0004", "400 ns"],
])("a round trip of %s ms gets a remark", (value, words) => {
  expect(read(`a,b,${value}\n`).warnings[0]).toContain(`a round trip of ${words} between "a" and "b" is implausible`);
});

test("the reading of a table names format, column, unit, sites and extremes", () => {
  expect(readingsOf(withSites("rtt: f"), "from;to;loss;rtt_s\na;b;1;0,064\nb;c;2;0,092\n")).toEqual([
    'f: a list of pairs (sites in "from" and "to", latencies in "rtt_s") separated by semicolons, round trips in s (as the header says); 3 sites ("a", "b", "c"); round trips from 64 ms ("a" and "b") to 156 ms ("a" and "c")',
  ]);
});

describe("the other tables", () => {
  const sites = "sites: { names: [a, b], latency: 20 ms }";
  const replay = `${head}cluster: { nodes: 3 }\nnetwork: { ${sites} }\nworkload: [{ replay: f }]\n`;

  test.each([
    "Time;Node;Key;Size;TTL\n1,5 s;2;cfg;1200 B;\n;;;;\n",
    'Schema changes,,,,\n\nKey,Remarks,Size (bytes),Time (s),Node ID\ncfg,first,"1,200",1.5,n2\nTotal,,1200,,\n',
    "time\tnode\tkey\tsize\nms\t\t\tkB\n1500\t2.0\tcfg\t1.2\n# done\n",
    "time node key size\n1.5 s 2 cfg 1200 B\n",
  ])("a recording: %j", (text) => {
    expect(parse(replay, given(text)).workload).toEqual([
      { replay: [{ at: 1.5e9, node: 2, key: "cfg", size: 1200, ttl: Number.POSITIVE_INFINITY }], leftOut: 0 },
    ]);
  });

  test("keys may look like comments and totals; columns that are not read are named", () => {
    const text = "key,time,node,size,by\n#1,1 s,1,1 B,\ntotal,1 s,1,1 B,\n";
    expect(parse(replay, given(text)).workload).toMatchObject([{ replay: [{ key: "#1" }, { key: "total" }] }]);
    expect(readingsOf(replay, text)).toEqual(['f: columns "key", "time", "node", "size" separated by commas']);
    expect(parse(replay, given(text)).remarks).toContain('f: a recording: ignored columns: "by"');
  });

  test.each([
    "Node,Knows,Remarks\n2,1,rack 4\n3,2,\n",
    "Join lists\nknows;node\n;1\n1;2\n2;3\n",
    "| node | knows |\n|---|---|\n| n1 | - |\n| n2 | n1 |\n| n3 | n2 |\n",
  ])("join lists: %j", (text) => {
    const scenario = `${head}cluster: { nodes: 3, join: { file: f } }\nnetwork: { ${sites} }\n`;
    expect(parse(scenario, given(text)).cluster.join).toEqual({ kind: "lists", lists: [[], [1], [2]] });
  });

  test.each([
    "time;from;to;latency\n0;a;b;20\n1;a;b;30,5\n",
    "Changes\nTo,From,Delay (µs),Time,Note\nB,A,20000,0:00:00,\nb,a,-1,0.5,lost\nb,a,30500,0:00:01,\n",
    "timestamp,src,dst,latency\n2024-02-29T23:59:59Z,a,b,20\n2024-03-01 01:00:00+01:00,a,b,30.5\n",
    "timestamp,src,dst,latency\n1704067200000,a,b,20\n1704067201000,a,b,30.5\n",
  ])("latency changes: %j", (text) => {
    const scenario = `${head}cluster: { nodes: 2 }\nnetwork: { ${sites}, latencyChanges: f }\n`;
    const changes = parse(scenario, given(text)).network.latencyChanges!;
    expect(changes).toEqual([
      { at: 0, from: 0, to: 1, latency: 20e6 },
      { at: 1e9, from: 0, to: 1, latency: 30.5e6 },
    ]);
  });
});
