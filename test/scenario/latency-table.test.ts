import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import type { LatencyTableOptions } from "../../src/scenario/sites/latencies/cells.ts";
import { parseLatencyTable } from "../../src/scenario/sites/latency-table.ts";
import { errorOf, parse } from "./support.ts";

const byDefault = { within: 100_000 } as const;

function read(text: string, options: Partial<LatencyTableOptions> = {}) {
  const { names, latency, remarks } = parseLatencyTable("m.csv", text, { ...byDefault, ...options });
  const rows = names.map((_, from) => latency.slice(from * names.length, (from + 1) * names.length));
  return { names, milliseconds: rows.map((row) => row.map((value) => value / 1e6)), remarks };
}

const refused = (text: string, options: Partial<LatencyTableOptions> = {}) => errorOf(() => read(text, options)).lines;

/** One way, of the round trips 5.6, 68.2 … below. */
const three = [
  [2.8, 34.1, 95.05],
  [34.25, 1.55, 61],
  [95.2, 60.85, 1.1],
];

/** The three sites under these names, read without a remark. */
const threeCalled = (...names: string[]) => ({ names, milliseconds: three, remarks: [] });

const noWithin = (count) => `${count} of 3 sites have no latency between their own nodes; assuming 100 µs one way`;
const oneWayOnly = (count) => `${count} of 3 pairs with a latency one way only: the same for the other`;

const values = "5.6,68.2,190.1\n68.5,3.1,122.0\n190.4,121.7,2.2\n";
const [first, second, third] = values.split("\n") as [string, string, string];
const square = (corner: string) => `${corner},us,eu,ap\nus,${first}\neu,${second}\nap,${third}\n`;
const tabs = (text: string) => text.replaceAll(",", "\t");

describe("common forms of one matrix", () => {
  test.each([
    ["with the corner of a matrix", square("from\\to")],
    ["with an empty corner", square("")],
    ["with a word in the corner", square("Region")],
    ["with from/to in the corner", square("from/to")],
    ["with a unit in the corner", square("RTT (ms)")],
    ["in another order of rows", `,us,eu,ap\nap,${third}\nus,${first}\neu,${second}\n`],
    ["with semicolons", square("").replaceAll(",", ";")],
    ["with semicolons and decimal commas", square("x").replaceAll(",", ";").replaceAll(".", ",")],
    ["with semicolons, as a spreadsheet says itself", `sep=;\n${square("x").replaceAll(",", ";")}`],
    ["with tabs", tabs(square(""))],
    ["with tabs and decimal commas", tabs(square("x")).replaceAll(".", ",")],
    ["with bars", square("x").replaceAll(",", " | ")],
    ["in columns between spaces", square("x").replaceAll(",", "    ")],
    ["in quotation marks", square("x").replace(/[^,\n]+/g, '"$&"')],
    ["with units", square("x").replace(/\d+\.\d/g, "$& ms")],
    ["in microseconds, as its corner says", square("us").replace(/(\d+)\.(\d)/g, "$1$200")],
    ["with the empty columns and rows of a spreadsheet", `${square("").replaceAll("\n", ",,\n")},,,,,\n,,,,,\n`],
    ["with the ends of lines of Windows", square("").replaceAll("\n", "\r\n")],
    ["with a title above", `Round trips of spring,,,\n${square("")}`],
    ["with an empty column", square("").replace(/^([^,]*),/gm, "$1,,")],
    ["with the names of rows at the end", square("").replace(/^([^,]*),(.*)$/gm, "$2,$1")],
    ["with names of rows in another spelling", square("").replace(/^us/m, "US").replace("\nap", "\nA P")],
    ["with comments above", `# measured in spring, by hand\n\n${square("")}`],
    ["behind row numbers", square("From").replace(/^(?=.)/gm, (_, at) => (at === 0 ? "," : `${at},`))],
    [
      "as pandas prints a pivot table",
      `dst us eu ap\nsrc\nus,${first}\neu,${second}\nap,${third}`.replaceAll(",", "  "),
    ],
    ["with pandas' two levels of columns", `,rtt_ms,rtt_ms,rtt_ms\n${square("dst").replace("\n", "\nsrc,,,\n")}`],
    [
      "whose corner puts the senders on top",
      "To \\ From,us,eu,ap\nus,5.6,68.5,190.4\neu,68.2,3.1,121.7\nap,190.1,122,2.2",
    ],
    ["below a title that speaks of from and to", `From site to site\n${square("x").replaceAll(",", " ")}`],
    ["with names above alone", `us,eu,ap\n${values}`],
    ["with names at the side alone", `us,${first}\neu,${second}\nap,${third}\n`],
  ])("%s", (_, text) => {
    expect(read(text)).toEqual(threeCalled("us", "eu", "ap"));
  });

  test("without names, or with those of the scenario", () => {
    expect(read(values)).toEqual(threeCalled("site-1", "site-2", "site-3"));
    expect(read(values, { names: ["x", "y", "z"] })).toEqual(threeCalled("x", "y", "z"));
    expect(read(values.replaceAll(",", " ")).milliseconds).toEqual(three);
  });

  const numbered = `1,2,3\n1,${first}\n2,${second}\n3,${third}\n`;
  test.each([
    `,${numbered}`,
    `site,${numbered}`,
    numbered,
    `  ${numbered.replaceAll(",", "  ")}`,
    `March 2026\n;${numbered.replaceAll(",", ";").replaceAll(".", ",")}`,
  ])("with numbers as site names: %j", (text) => {
    expect(read(text)).toEqual(threeCalled("site-1", "site-2", "site-3"));
  });

  test.each(["All", "Total", "mean"])("with a row and a column called %s, as in a pivot table", (name) => {
    const text = `src,us,eu,ap,${name}\nus,${first},88\neu,${second},64\nap,${third},105\n${name},88,64,104,86\n`;
    expect(read(text)).toMatchObject({ names: ["us", "eu", "ap"], milliseconds: three });
  });

  test("with a column of notes, which is ignored with a remark", () => {
    const text = `,us,eu,ap,by\nus,${first},ann\neu,${second},ann\nap,${third},bob\n`;
    expect(read(text)).toEqual({
      names: ["us", "eu", "ap"],
      milliseconds: three,
      remarks: ['the column "by" has no latencies between sites: left out'],
    });
  });

  test("with one-way latencies", () => {
    expect(read(square(""), { values: "one-way" }).milliseconds[0]).toEqual([5.6, 68.2, 190.1]);
  });
});

describe("missing values in a matrix", () => {
  const symmetrical = [
    [0.1, 17, 61.5],
    [17, 0.1, 46.5],
    [61.5, 46.5, 0.1],
  ];

  test.each([
    ["an empty diagonal", ",a,b,c\na,,34,123\nb,34,,93\nc,123,93,\n", [noWithin(3)]],
    ["a diagonal of dashes", ",a,b,c\na,-,34,123\nb,34,-,93\nc,123,93,–\n", [noWithin(3)]],
    ["a diagonal of zeros", ",a,b,c\na,0,34,123\nb,34,0,93\nc,123,93,0.0\n", [noWithin(3)]],
    ["the lower triangle", ",a,b,c\na,0.2,34,123\nb,,0.2,93\nc,,,0.2\n", [oneWayOnly(3)]],
    ["the upper triangle", ",a,b,c\na,0.2\nb,34,0.2\nc,123,93,0.2\n", [oneWayOnly(3)]],
    ["a row", ",a,b,c\na,0.2,34,123\nb,34,0.2,93\n", [noWithin(1), oneWayOnly(2)]],
  ])("%s", (_, text, remarks) => {
    expect(read(text)).toEqual({ names: ["a", "b", "c"], milliseconds: symmetrical, remarks });
  });

  test("a missing pair takes the shortest path over others", () => {
    const { milliseconds, remarks } = read(",a,b,c,d\na,1,10,30,\nb,10,1,10,\nc,30,10,1,4\nd,,,,1\n");
    expect(milliseconds[0]?.[3]).toBe(12);
    expect(milliseconds[3]?.[0]).toBe(12);
    expect(remarks).toContain("2 of 6 pairs without a latency: that of the shortest path over other sites");
  });
});

describe("a list of pairs", () => {
  test.each([
    ",,0\na,b,20\nb,c,40",
    "src,dst,0\na,b,20\nb,c,40",
    ",level_0,level_1,0\n0,a,b,20\n1,b,c,40",
    ",,rtt_us,rtt_us\n,,mean,max\nsrc,dst,,\na,b,20000,31000\nb,c,40000,52000",
    ",rtt_us,rtt_us\ndst,b,c\nsrc,,\na,20000,\nb,,40000",
  ])("as pandas writes a series or an aggregate: %j", (text) => {
    const { names, milliseconds } = read(text);
    expect(["b", "c"].map((name) => milliseconds[names.indexOf("a")][names.indexOf(name)])).toEqual([10, 30]);
  });

  test("with one value for each pair", () => {
    const text =
      "source,destination,avg_ms\nus-east-1,eu-west-1,68.2\nus-east-1,ap-south-1,190.1\neu-west-1,us-east-1,68.5\n";
    expect(read(text)).toEqual({
      names: ["us-east-1", "eu-west-1", "ap-south-1"],
      milliseconds: [
        [0.1, 34.1, 95.05],
        [34.25, 0.1, 129.3],
        [95.05, 129.15, 0.1],
      ],
      remarks: [
        noWithin(3),
        oneWayOnly(1),
        "1 of 3 pairs without a latency: that of the shortest path over other sites",
      ],
    });
  });

  test.each([
    ["without a header", "a,b,20\nb,a,20\n"],
    ["with columns in any order and of any case", "Latency;To Region;From Region\n20;b;a\n20;a;b\n"],
    ["in seconds", "src,dst,rtt_s\na,b,0.02\n"],
    ["with units", "client\tserver\tping\na\tb\t20 ms\n"],
    ["with a mean among other columns", "source,destination,timestamp,min,avg,max,mdev\na,b,1700000000,18,20,31,2\n"],
    ["measured several times", "from,to,ms\na,b,10\na,b,30\n"],
  ])("%s", (_, text) => {
    expect(read(text).milliseconds).toEqual([
      [0.1, 10],
      [10, 0.1],
    ]);
  });

  test("asks for the column if it is ambiguous, and uses the given one", () => {
    const text = "from,to,p95,p99\na,b,20,40\n";
    expect(refused(text)).toEqual([
      'm.csv:1:9: which column has the latencies? Say "column: p95"; columns with numbers: p95, p99',
    ]);
    expect(read(text, { column: "P99" }).milliseconds[0]).toEqual([0.1, 20]);
    expect(refused(text, { column: "p999" })).toEqual(['m.csv:1:1: no column is called "p999"; known: p95, p99']);
  });
});

describe("mistakes are reported together", () => {
  test.each([
    ["", ["m.csv:1:1: expected latencies between sites, found an empty file"]],
    ["a,b\n", ["m.csv:1:1: expected latencies between sites, found none"]],
    [",Z\uFFFDrich\n", ['m.csv:1:3: this character is not UTF-8; save the file as UTF-8 ("CSV UTF-8" in Excel)']],
    ["# only\n# comments\n", ["m.csv:1:1: expected latencies between sites, found an empty file"]],
    [
      ",a,b\na,1,x1\nb,-2,1\n",
      [
        'm.csv:2:5: expected a latency in milliseconds, or with its unit, found "x1"',
        'm.csv:3:3: expected a latency in milliseconds, or with its unit, found "-2"',
      ],
    ],
    [
      ",a,a,b\na,1,2,3\nc,1,2,3\na,1,2,3,4\n",
      [
        'm.csv:1:4: duplicate site "a"',
        'm.csv:4:1: duplicate row "a"; the first is on line 2',
        "m.csv:4:9: expected at most 4 fields, as many as above, found 5",
      ],
    ],
    [",north,b\nnorht,1,2\nb,1,1\n", ['m.csv:2:1: no column is called "norht"; did you mean "north"?']],
    [",a,b\na,1,1e400\nb,1,1\n", ['m.csv:2:5: expected a latency in milliseconds, or with its unit, found "1e400"']],
    [
      ",a,b\na,1,\nb,,1\n",
      ['m.csv:1:1: there is no latency between "a" and "b", nor any path over others (0, -1 and dashes are no values)'],
    ],
    [
      "x a b c\na   2 4\nb 2   6\n",
      ["m.csv:2:7: expected a value in each column; between spaces, write a dash for none"],
    ],
    ["1,2\n3,4\n5,6\n", ["m.csv:1:1: expected as many rows as columns, found 3 rows and 2 columns of values"]],
  ])("%j", (text, lines) => {
    expect(refused(text)).toEqual(lines);
  });

  test("at most ten lines", () => {
    const rows = Array.from({ length: 12 }, (_, index) => `s${index},wrong,1`);
    const lines = refused(`,${rows.map((row) => row.split(",")[0]).join()}\n${rows.join("\n")}\n`);
    expect(lines).toHaveLength(11);
    expect(lines.at(-1)).toBe("… and 2 more");
  });

  test("too many sites", () => {
    const names = Array.from({ length: 1001 }, (_, index) => `s${index}`);
    expect(refused(`,${names}\ns0,1\n`)).toEqual(["m.csv:1:4892: expected at most 1000 sites, found 1001"]);
  });
});

test("a scenario reports its assumptions", () => {
  const text = "name: x\nduration: 3 s\ncluster: { nodes: 2 }\nnetwork: { sites: { rtt: m.csv, within: 0.5 ms } }\n";
  const { network } = parse(text, { files: { "scenarios/m.csv": ",a,b\na,,20\nb,20,\n" } });
  expect(network.latency).toEqual([500_000, 10_000_000, 10_000_000, 500_000]);
  expect(network.remarks).toEqual([
    "2 of 2 sites have no latency between their own nodes; assuming 500 µs one way",
    "m.csv: read as round trips in ms (assuming `values: round-trip, unit: ms`)",
  ]);
});

describe("the bundled tables", () => {
  const table = (file: string) => {
    const text = readFileSync(new URL(`../../scenarios/data/${file}`, import.meta.url), "utf8");
    const { names, latency, remarks } = parseLatencyTable(file, text, byDefault);
    expect(remarks).toEqual([]);
    return {
      names,
      oneWay: (from: string, to: string) => latency[names.indexOf(from) * names.length + names.indexOf(to)],
    };
  };

  test("13 regions", () => {
    const { names, oneWay } = table("ibm-cloud-regions-rtt-2026-08.csv");
    expect(names).toHaveLength(13);
    expect(oneWay("us-south", "us-south")).toBe(795_000);
    expect(oneWay("us-south", "eu-de")).toBe(61_500_000);
    expect(oneWay("eu-de", "us-south")).toBe(62_000_000);
  });

  test("40 zones", () => {
    const { names, oneWay } = table("ibm-cloud-zones-rtt-2026-08.csv");
    expect(names).toHaveLength(40);
    expect(oneWay("us-south-dal10-a", "us-south-dal12-a")).toBe(1_005_000);
    expect(oneWay("eu-de-fra02-a", "us-south-dal10-a")).toBe(62_000_000);
  });
});

describe("a square table is one set of sites", () => {
  const table = (...rows: string[]) =>
    `| ms | Lyon | Turin | Lima |\n| --- | :-: | :-: | :-: |\n| ${rows[0]} | | 8 | 200 |\n| ${rows[1]} | 8 | | 206 |\n| ${rows[2]} | 200 | 206 | |`;
  const plain = table("Lyon", "Turin", "Lima");

  test.each(["**X**", "*X*", "__X__", "_X_", "`X`", "**_X_**"])("whose names are written %s", (form) => {
    const marked = (name: string) => form.replace("X", name);
    expect(read(table(...["Lyon", "Turin", "Lima"].map(marked)))).toEqual(read(plain));
    expect(read(plain.replace(/Lyon|Turin|206/g, marked))).toEqual(read(plain));
    expect(read(plain).milliseconds[0]).toEqual([0.1, 4, 100]);
  });

  test("whose names keep their own underscores", () => {
    expect(read(plain.replaceAll("Lyon", "eu_west_1")).names[0]).toBe("eu_west_1");
  });

  test.each([
    [["LYS", "TRN", "LIM"], 'm.csv:3:3: the row "LYS" differs from the column "Lyon"'],
    [["Lyon", "Torino", "LIM"], 'm.csv:4:3: the row "Torino" differs from the column "Turin"'],
  ])("or is refused: %j", (rows, message) => {
    expect(refused(table(...rows))).toEqual([expect.stringContaining(message)]);
    expect(read(table(...rows), { layout: "matrix" }).names.length).toBeGreaterThan(3);
  });

  test("of which a published one may lack a row and a column", () => {
    const text = "Source,Lyon,Porto,Riga,Turin\nLyon,,30,44,8\nOslo,36,62,20,40\nPorto,30,,70,38\nRiga,44,70,,46";
    expect(read(text).names).toEqual(["Lyon", "Porto", "Riga", "Turin", "Oslo"]);
    expect(read(text).milliseconds[4]).toEqual([18, 31, 10, 20, 0.1]);
    // Azure writes 0 for a region that it has not measured.
    expect(read(text.replace(/,\d+$/gm, ",0")).names).toEqual(["Lyon", "Porto", "Riga", "Oslo"]);
  });

  test.each([",a,b\nb,2,\nc,4,6", ",b,c\na,2,4\nb,,6"])("or a triangle without its diagonal: %j", (text) => {
    expect(read(text).names.toSorted()).toEqual(["a", "b", "c"]);
  });
});
