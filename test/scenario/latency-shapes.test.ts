import { describe, expect, test } from "vitest";
import { remarksBeforeRun } from "../../src/cli/remarks.ts";
import { parseLatencyTable } from "../../src/scenario/sites/latency-table.ts";
import { parse } from "./support.ts";

/** The names, and the round trips of the upper triangle in milliseconds. */
function read(data: unknown, options = {}) {
  const text = typeof data === "string" ? data : JSON.stringify(data);
  const { names, latency } = parseLatencyTable("f", text, { within: 100_000, ...options });
  const size = names.length;
  return { names, trips: latency.flatMap((value, at) => (at % size > Math.floor(at / size) ? value / 5e5 : [])) };
}

test.each(["-1", "−1", "-1.0", "-1.000e+00", "NaN", "-"])(
  "%s on the diagonal makes no names of the first row",
  (mark) => expect(read("D\t30\t50\n30\tD\t12\n50\t12\tD".replaceAll("D", mark)).trips).toEqual([30, 50, 12]),
);

test.each([
  ["one place, in a list", "from,to,rtt\na,b,0\na,c,90\nb,c,92", [0.2, 90, 92]],
  ["one place, in a matrix", "0,0,90\n0,0,90\n90,90,0", [0.2, 90, 90]],
  ["one place, without other sites", "from,to,rtt\na,b,0", [0.2]],
  ["no value, if others see the two apart", "from,to,rtt\na,b,0\na,c,20\nb,c,90", [110, 20, 90]],
  ["no value, if the way back has one", "0,0,90\n8,0,90\n90,90,0", [8, 90, 90]],
])("0 between sites means %s", (_, text, trips) => expect(read(text).trips).toEqual(trips));

describe("JSON", () => {
  const names = ["us", "eu", "ap"];
  const matrix = [
    [0, 80, 150],
    [80, 0, 220],
    [150, 220, 0],
  ];
  const byName = (make) => Object.fromEntries(names.map((name, index) => [name, make(index)]));
  const nested = (leaf = (value): unknown => value) => byName((from) => byName((to) => leaf(matrix[from][to])));
  const pairs = [
    ["us", "eu", 80],
    ["us", "ap", 150],
    ["eu", "ap", 220],
  ] as const;
  const records = pairs.map(([source, target, rtt]) => ({ source, target, rtt }));

  test.each(
    Object.entries({
      "a map of maps": nested(),
      "half of one": { us: { eu: "80 ms", ap: "150 ms" }, eu: { ap: "0.22 s" } },
      "a unit in the metadata": { metadata: { unit: "seconds" }, data: nested((value) => value / 1000) },
      "a unit in the key": { rtt_us: nested((value) => value * 1000), bandwidth: nested(() => 5) },
      "one way": { one_way_ms: nested((value) => value / 2) },
      statistics: nested((avg) => ({ min: 1, avg, max: 999 })),
      samples: nested((value) => [value / 2, value * 1.5]),
      percentiles: { p99: nested(() => 999), p50: nested() },
      "a matrix beside its names": { regions: names, matrix },
      "a matrix beside places": { sites: names.map((name) => ({ name, lat: 1, lon: 2 })), matrix },
      "named rows": byName((from) => matrix[from]),
      "rows as records": names.map((region) => ({ region, ...nested()[region] })),
      "sources with maps": names.map((name) => ({ From: name, Values: nested()[name] })),
      "sources with lists": names.map((region, from) => ({
        region,
        averages: names.map((regionTo, to) => ({ regionTo, average: matrix[from][to] })),
      })),
      records,
      "a comment": `// in May\n${JSON.stringify(records)}`,
      triples: pairs,
      "nodes and links": { nodes: names.map((id) => ({ id })), links: records },
      columns: { src: ["us", "us", "eu"], dst: ["eu", "ap", "ap"], ms: [80, 150, 220] },
      "keys with hyphens": { "us-eu": 80, "us-ap": 150, "eu-ap": 220 },
      "keys with arrows": { "us->eu": 80, "us->ap": 150, "eu->ap": 220 },
      lines: records.map((record) => JSON.stringify(record)).join("\r\n"),
      "Python's NaN": JSON.stringify(nested((value) => value || null)).replaceAll("null", "NaN"),
      Prometheus: {
        data: {
          result: pairs.map(([src, dst, rtt]) => ({
            metric: { __name__: "rtt_seconds", src, dst },
            value: [1.7e9, `${rtt / 1000}`],
          })),
        },
      },
    }),
  )("%s", (_, data) => expect(read(data)).toEqual({ names, trips: [80, 150, 220] }));

  test("a bare matrix, and a single source", () => {
    expect(read(matrix).trips).toEqual([80, 150, 220]);
    expect(read({ hub: { "us-east": 10, "us-west": 30 } })).toEqual({
      names: ["hub", "us-east", "us-west"],
      trips: [10, 30, 40],
    });
  });

  test("asks which of two tables is meant", () => {
    const both = { may: nested(), june: nested(() => 9) };
    expect(() => read(both)).toThrow('"may" or "june"? Say "column: may"');
    expect(read(both, { column: "june" }).trips).toEqual([9, 9, 9]);
  });

  test.each(['{"token": "secret"}', '{"token": secret}', '[{"a": "secret"}]'])("does not quote %s", (text) =>
    expect(() => read(text)).toThrow(/^f(?!.*secret).*(?:found none|not valid JSON)$/),
  );
});

describe("coordinates", () => {
  const places = [
    { name: "a", lat: 0, lng: 0 },
    { name: "b", lat: 0, lng: -90 },
    { name: "c", lat: -45, lng: 0 },
  ];

  // A quarter of a great circle is 10,007.6 km.
  test.each([
    ["lat,lon,name\n0,0,a\n0,-90,b\n-45,0,c"],
    ["Our sites\nid;City;Longitude (°);Latitude (°)\n1;a;0,000;0\n2;b;−90,000;0\n3;c;0;-45,0"],
    ["site\tlat\tlong\na\t0 N\t0 E\nb\t0° N\t90° W\nc\t45S\t0"],
    ["sep=;\nname;lat;lon\n;deg;deg\na;0;0\nb;0;-90\nc;-45;0"],
    ["a 0.0 0.0\nb 0.0 -90.0\nc -45.0 0.0"],
    [{ servers: places }],
    [Object.fromEntries(places.map(({ name, ...location }) => [name, { location }]))],
    [
      {
        features: places.map(({ name, lat, lng }) => ({
          properties: { name },
          geometry: { type: "Point", coordinates: [lng, lat] },
        })),
      },
    ],
  ])("%j", (data) => expect(read(data)).toEqual({ names: ["a", "b", "c"], trips: [100.076, 50.038, 100.076] }));

  test("at another speed", () => expect(read(places, { propagation: 1e8 }).trips[1]).toBe(100.076));

  test("out of range", () =>
    expect(() => read("lat,lon\n135,34")).toThrow('f:2:1: expected a latitude from -90 to 90 degrees, found "135"'));

  test.each(["from,to,rtt,lat,lon\na,b,30,1,2", ",LAT,LON\nLAT,0,30\nLON,30,0"])("are not seen in %j", (text) =>
    expect(read(text).trips).toEqual([30]),
  );
});

test("commands that simulate repeat the doubts about files", () => {
  const network = "{ sites: { rtt: m.csv }, jitter: { kind: empirical, file: j.csv } }";
  const files = { "scenarios/m.csv": "from,to,rtt\na,b,0", "scenarios/j.csv": "n;latency\n1;1,210\n2;1,420" };
  const remarks = remarksBeforeRun(
    parse(`name: x\nduration: 3 s\ncluster: { nodes: 2 }\nnetwork: ${network}`, { files }),
  );
  expect(remarks.join()).toMatch(/listed at 0 \("a", "b"\).*j\.csv: .*"1,210" is read with a decimal comma/);
});
