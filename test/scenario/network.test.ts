import { describe, expect, test } from "vitest";
import { testRefusals } from "./refusals.ts";
import { errorOf, parse, refusal } from "./support.ts";

const network = (text: string) => `name: x\nduration: 60 s\ncluster: { nodes: 3 }\nnetwork: ${text}\n`;
const sites = (text: string) => network(`{ sites: ${text} }`);

describe("sites", () => {
  test.each([
    ["{ latency: 0.5 ms }", ["site"], [500_000]],
    ["{ latency: 0 }", ["site"], [0]],
    ["{ names: [a], latency: 2 ns }", ["a"], [2]],
    ["{ names: [a, b], latency: 2 ns }", ["a", "b"], [2, 2, 2, 2]],
    ["{ names: [a, b], latency: 5 ns, within: 1 ns }", ["a", "b"], [1, 5, 5, 1]],
  ])("%s", (text, names, latency) => {
    expect(parse(sites(text)).network).toMatchObject({ sites: names, latency });
  });

  testRefusals("scenarios/x.yaml:4:", (text) => refusal(sites(text)), {
    "5 ms":
      '19: network.sites: expected { latency: 5 ms }, { rtt: matrix.csv }, { graphml: network.graphml } or { generate: ring, count: 9, latency: 5 ms }, found "5 ms"',
    "{ names: [a] }": '19: network.sites: missing key "latency": expected a duration with its unit such as "60 s"',
    "{ latency: 5 ms, within: 1 ms }":
      '44: network.sites.within: with one site there is one latency; write "latency" alone, or several "names"',
    "{ latency: 5 ms, names: [a, b, a] }": '50: network.sites.names.2: duplicate site "a"',
    "{ latency: 5 ms, names: [a, even] }": '43: network.sites.names: "even" is taken; choose another name',
    "{ latency: 5 ms, names: [] }": "43: network.sites.names: expected a list of site names with at least 1, found 0",
    "{ rtt: m.csv }": "26: cannot read scenarios/m.csv: no such file",
    "{ rtt: 7 }": "26: network.sites.rtt: expected the path of a CSV file, found 7",
  });

  test("the path of a matrix is relative to the scenario", () => {
    const csv = "from\\to,a\na,1\n";
    const at = (rtt: string, path: string, file?: string) =>
      parse(sites(`{ rtt: "${rtt}" }`), { files: { [path]: csv }, ...(file && { file }) }).network.latency;
    expect(at("m.csv", "scenarios/m.csv")).toEqual([500_000]);
    expect(at("./data/../m.csv", "scenarios/m.csv")).toEqual([500_000]);
    expect(at("../m.csv", "m.csv")).toEqual([500_000]);
    expect(at("../../m.csv", "../m.csv")).toEqual([500_000]);
    expect(at("/etc/m.csv", "/etc/m.csv")).toEqual([500_000]);
    expect(at("m.csv", "m.csv", "x.yaml")).toEqual([500_000]);
    expect(at("../m.csv", "/a/m.csv", "/a/b/x.yaml")).toEqual([500_000]);
  });

  test("a mistake in a matrix is reported in the matrix", () => {
    expect(refusal(sites("{ rtt: m.csv }"), { files: { "scenarios/m.csv": "from\\to,a,b\na,0,xyz\nb,1,0\n" } })).toBe(
      'scenarios/m.csv:2:5: expected a latency in milliseconds, or with its unit, found "xyz"',
    );
  });
});

describe("a matrix in the scenario itself", () => {
  const table = (...rows: readonly string[]) =>
    network(`\n  sites:\n    table: |\n${rows.map((row) => `      ${row}\n`).join("")}`);

  test("is read like one in a file", () => {
    const { sites, latency } = parse(table("ms, a,   b", "a,  0.2, 40", "b,  40,  0.2")).network;
    expect(sites).toEqual(["a", "b"]);
    expect(latency).toEqual([100_000, 20_000_000, 20_000_000, 100_000]);
  });

  test("has its mistakes reported by line", () => {
    expect(refusal(table("ms, a, b", "a, 0.2, 6x0", "b, 40, 0.2"))).toBe(
      'scenarios/x.yaml:6:12: network.sites.table: the table:2:9: expected a latency in milliseconds, or with its unit, found "6x0"',
    );
  });
});

describe("other network settings", () => {
  test("values", () => {
    const text = network("{ sites: { latency: 1 ms }, host: { up: 1 kbit/s }, keepalive: { heartbeat: 6 s } }");
    expect(parse(text).network).toMatchObject({
      host: { up: 1000, down: Number.POSITIVE_INFINITY },
      keepalive: { heartbeat: 6_000_000_000, silence: 6_000_000_000 },
    });
    expect(parse(network("{ sites: { latency: 1 ms }, jitter: none }")).network.jitter).toEqual({ kind: "none" });
  });

  test("a transport is a name, or a name with options", () => {
    const transport = (text: string) => parse(network(`{ sites: { latency: 1 ms }${text} }`)).network.transport;
    const all = { compression: "none", headers: true, acknowledgements: true, handshakes: true, heartbeats: true };
    expect(transport("")).toEqual({ kind: "grpc", ...all });
    expect(transport(", transport: grpc-tls")).toEqual({ kind: "grpc-tls", ...all });
    expect(transport(", transport: none")).toEqual({ kind: "none", ...all });
    expect(transport(", transport: {}")).toEqual({ kind: "grpc", ...all });
    expect(transport(", transport: { kind: grpc-tls, compression: snappy, heartbeats: false }")).toEqual({
      ...all,
      kind: "grpc-tls",
      compression: "snappy",
      heartbeats: false,
    });
  });

  testRefusals("scenarios/x.yaml:4:", (text) => refusal(network(`{ sites: { latency: 1 ms }, ${text} }`)), {
    "jitter: some":
      '46: network.jitter: expected none or a mapping such as { kind: lognormal, sigma: 0.1 }, found "some"',
    "jitter: { kind: lognormal }": '46: network.jitter: missing key "sigma": expected a number from 0 to 3',
    "jitter: { kind: lognormal, sigma: .inf }":
      "72: network.jitter.sigma: expected a number from 0 to 3, found Infinity",
    "jitter: { kind: gauss, sigma: 1 }":
      '46: network.jitter: expected a kind that is uniform, normal, lognormal, exponential, pareto or empirical, found "gauss"',
    "jitter: {}":
      "46: network.jitter: expected a kind that is uniform, normal, lognormal, exponential, pareto or empirical, found nothing",
    "jitter: { kind: normal }": '46: network.jitter: missing key "deviation": expected a percentage such as "10 %"',
    "jitter: { kind: normal, deviation: 60 % }":
      '73: network.jitter.deviation: expected at most 100 % less "least": most factors would be cut off',
    "jitter: { kind: uniform, spread: 101 % }": '71: network.jitter.spread: expected at most 100 %, found "101 %"',
    "jitter: { kind: pareto, shape: 1 }": "69: network.jitter.shape: expected a number from 1.5 to 100, found 1",
    "jitter: { kind: empirical, file: no.csv }": "71: cannot read scenarios/no.csv: no such file",
    "host: { up: 0 bit/s }": "50: network.host.up: expected a rate of at least 1 bit/s",
    "host: { up: 5 }":
      '50: network.host.up: expected a rate with its unit such as "1 Gbit/s", or unlimited, found 5; did you mean "5 Mbit/s"?',
    "transport: tcp": '49: network.transport: expected grpc, grpc-tls or none, found "tcp"',
    "transport: [grpc]":
      "49: network.transport: expected grpc, grpc-tls, none or { kind: grpc, compression: snappy }, found a list",
    "transport: { kind: none, compression: snappy }":
      "76: network.transport.compression: expected none: without a transport there is nothing to compress",
    "transport: { heartbeat: false }": '51: network.transport: unknown key "heartbeat"; did you mean "heartbeats"?',
    "writeQuota: 0 B": '50: network.writeQuota: expected a size from 1 B to 67108864 B, found "0 B"',
    "keepalive: { heartbeat: 3 s, silence: 2 s }":
      '76: network.keepalive.silence: expected at least the interval of the heartbeat, found "2 s"',
    "keepalive: { heartbeat: 7 s }":
      '49: network.keepalive.silence: expected at least the interval of the heartbeat, found "6 s"',
    "los: 1 %": '38: network: unknown key "los"; did you mean "loss"?',
    "bandwidth: 1 %":
      '38: network: unknown key "bandwidth"; for each host, write "host: 10 Mbit/s"; between sites, a "rate" in "links"',
  });
});

describe("jitter", () => {
  const jitter = (text: string, files: Record<string, string> = {}) =>
    parse(network(`{ sites: { latency: 1 ms }, jitter: ${text} }`), { files }).network.jitter;

  test.each([
    ["none", { kind: "none" }],
    ["{ kind: uniform, spread: 20 % }", { kind: "uniform", spread: 0.2 }],
    ["{ kind: normal, deviation: 10 % }", { kind: "normal", deviation: 0.1, least: 0.5 }],
    ["{ kind: normal, deviation: 10 %, least: 90 % }", { kind: "normal", deviation: 0.1, least: 0.9 }],
    ["{ kind: lognormal, sigma: 0.1 }", { kind: "lognormal", sigma: 0.1 }],
    ["{ kind: exponential, share: 100 % }", { kind: "exponential", share: 1 }],
    ["{ kind: pareto, shape: 1.5 }", { kind: "pareto", shape: 1.5 }],
  ])("%s", (text, expected) => {
    expect(jitter(text)).toEqual(expected);
  });

  const empirical = (csv: string) => jitter("{ kind: empirical, file: m.csv }", { "scenarios/m.csv": csv });
  const quantiles = (...pairs: [number, number][]) => ({
    kind: "empirical",
    quantiles: pairs.map(([share, factor]) => ({ share, factor })),
  });

  test.each([
    ["# measured\nms\n30\n10\n20\n", quantiles([0, 0.5], [0.5, 1], [1, 1.5])],
    ["factor\n1.5\n.5e0\n1\n", quantiles([0, 0.5], [0.5, 1], [1, 1.5])],
    ["RTT (ms),note\n30,a\n-1,lost\n10,\n20,b\n", quantiles([0, 0.5], [0.5, 1], [1, 1.5])],
    ["ms\n1,5\n0,5\n", quantiles([0, 0.5], [1, 1.5])],
    ["ms\n7\n", quantiles([0, 1], [1, 1])],
    ["quantile,ms\n0,2\n0.5,2\n1,6\n", quantiles([0, 2 / 3], [0.5, 2 / 3], [1, 2])],
  ])("measured: %j is divided by its mean", (csv, expected) => {
    expect(empirical(csv)).toEqual(expected);
  });

  test("measured: many values are reduced to a thousand quantiles", { tags: "slow" }, () => {
    const values = Array.from({ length: 20_001 }, (_, index) => index);
    const read = empirical(`ms\n${values.join("\n")}\n`);
    const kept = read.kind === "empirical" ? read.quantiles : [];
    expect(kept).toHaveLength(1001);
    expect(kept[250]).toEqual({ share: 0.25, factor: expect.closeTo(0.5, 12) });
  });

  testRefusals("scenarios/m.csv:", (csv) => errorOf(() => empirical(csv)).message, {
    "": "1:1: expected measured latencies, found an empty file",
    "x\n1\n": '1:1: expected the header "ms", "factor", "quantile,ms" or "quantile,factor", found other text',
    "ms\n": "1:1: expected values below the header, found none",
    "ms\n1\n-2\n": '3:1: expected a number that is not negative, found "-2"',
    "ms\n1\nfast\n": '3:1: expected a number that is not negative, found "fast"',
    "ms\n0\n0\n": "2:1: expected latencies that are not all 0",
    "quantile,ms\n0.1,2\n1,3\n": "2:1: expected the quantile 0 first, found 0.1",
    "quantile,ms\n0,2\n0.9,3\n": "3:1: expected the quantile 1 last, found 0.9",
    "quantile,ms\n0,2\n0,3\n1,4\n": "3:1: expected quantiles in ascending order, found 0 after 0",
    "quantile,ms\n0,2\n1,1\n": "3:3: expected at least the value before, 2, found 1",
    "quantile,ms\n0\n1,1\n": "2:1: expected a quantile and its value",
  });
});
