import { describe, expect, test } from "vitest";
import * as z from "zod";
import { backgrounds, releases } from "../../src/gossip/releases/versions.ts";
import { ScenarioError } from "../../src/scenario/scenario-error.ts";
import { scenarioSchema } from "../../src/scenario/schema.ts";
import fc, { cases } from "../property.ts";
import { testRefusals } from "./refusals.ts";
import { base, parse, refusal, resolvedValues } from "./support.ts";

/** What a transport is when only its kind is written. */
const everything = { compression: "none", headers: true, acknowledgements: true, handshakes: true, heartbeats: true };

const full = `name: thirteen-regions
description: What does it cost?
seeds: [7, 8841]
duration: 2 min
stop: { when: membership, settle: 4 s }
cluster:
  groups:
    - { name: eu, nodes: 2, site: b }
    - { name: us, nodes: 1, site: a }
  join: { nodes: [1, 3] }
  start: { as: "new", ids: "round-trip", dialSelf: false, within: 1 s }
  descriptors: false
  locality: region={site},zone=z-{group},host=n{node}
network:
  sites: { rtt: data/ab.csv, unit: ms, values: round-trip }
  loopback: 10 us
  jitter: { kind: lognormal, sigma: 0.1 }
  host: { up: 1 Gbit/s, down: 125 MB/s }
  transport: grpc-tls
  keepalive: { heartbeat: 1 s, silence: 2 s }
  connectTimeout: 3 s
  writeQuota: 32 KiB
host:
  processing: { message: 10 us, info: 0 }
  order: go
  receiverFirst: 50 %
  persistAddresses: false
protocol:
  preset: cockroach-2.1
  maxHops: 6
  minPeers: 4
  peersRoot: 2
  resend: ratchet
  highWaterStamps: delta
  identity: first-request
  startMarkers: false
  firstSend: at-once
  emptyFirstReply: false
  clientsInterval: off
  clientsTtl: 5 s
  stallInterval: 3 s
  bootstrapInterval: 500 ms
  cullInterval: 1 min
  jitter: 10 %
  batchDelay: 10 ms
  tightenInterval: 1 s
  incomingSlack: 1
  callbacks: all
workload:
  - { use: { version: cockroach-2.0, storesPerNode: 2, storeSize: 240 B } }
  - { key: "load:{node}", from: all, at: 1 s, every: 10 s, jitter: 10 %, size: 64 B, ttl: 30 s }
  - { key: config, from: us, at: 20 s, size: 4 KiB }
faults:
  - { at: 20 s, for: 10 s, partition: [[eu], [3]] }
  - { at: 25 s, crash: { random: 50 % }, restart: 8 s }
measure: { settle: 3 s, bin: 500 ms }
`;
const files = { "scenarios/data/ab.csv": "from\\to,a,b\na,1,80\nb,90,2\n" };

const once = { within: 0, every: null, times: 1 };
const unscheduled = { of: null, burst: null, every: null, phase: "fixed", jitter: 0 };

/** What neither of the two scenarios below writes. */
const unwritten = {
  version: 1,
  oldDefaults: ["warmup"],
  groupReleases: [],
  invariants: null,
  expect: [],
  tolerances: [],
};
const plainLinks = { links: null, remarks: [], loss: 0, limits: [], congestionWindow: "distant" };

test("a scenario with every field", () => {
  expect(resolvedValues(parse(full, { files }))).toEqual({
    ...unwritten,
    name: "thirteen-regions",
    description: "What does it cost?",
    seeds: [7, 8841],
    duration: 120_000_000_000,
    stop: { when: "membership", settle: 4_000_000_000 },
    cluster: {
      nodes: [
        { group: "eu", site: 1, cluster: 0, startDelay: 0 },
        { group: "eu", site: 1, cluster: 0, startDelay: 0 },
        { group: "us", site: 0, cluster: 0, startDelay: 0 },
      ],
      join: { kind: "nodes", nodes: [1, 3] },
      start: { as: "new", ids: "round-trip", dialSelf: false, within: 1_000_000_000, listen: "at-start", order: "any" },
      descriptors: false,
      locality: [
        { key: "region", value: "{site}" },
        { key: "zone", value: "z-{group}" },
        { key: "host", value: "n{node}" },
      ],
    },
    network: {
      sites: ["a", "b"],
      latency: [500_000, 40_000_000, 45_000_000, 1_000_000],
      ...plainLinks,
      loopback: 10_000,
      jitter: { kind: "lognormal", sigma: 0.1 },
      host: { up: 1e9, down: 1e9 },
      transport: { kind: "grpc-tls", ...everything },
      keepalive: { heartbeat: 1_000_000_000, silence: 2_000_000_000 },
      connectTimeout: 3_000_000_000,
      writeQuota: 32_768,
    },
    host: {
      processing: { message: 10_000, info: 0, wakeUp: 0, wakeDelay: 0, stream: 0, streamSpread: 0 },
      processor: "own",
      order: "go",
      callbacks: [],
      receiverFirst: 0.5,
      persistAddresses: false,
    },
    protocol: {
      ...releases["cockroach-2.1"],
      preset: "cockroach-2.1",
      maxHops: 6,
      minPeers: 4,
      peersRoot: 2,
      resend: "ratchet",
      highWaterStamps: "delta",
      identity: "first-request",
      startMarkers: false,
      firstSend: "at-once",
      emptyFirstReply: false,
      clientsInterval: Number.POSITIVE_INFINITY,
      clientsTtl: 5_000_000_000,
      stallInterval: 3_000_000_000,
      bootstrapInterval: 500_000_000,
      cullInterval: 60_000_000_000,
      jitter: 0.1,
      batchDelay: 10_000_000,
      tightenInterval: 1_000_000_000,
      incomingSlack: 1,
      callbacks: "all",
    },
    workload: [
      { use: "cockroach-2.0", ...backgrounds["cockroach-2.0"], storesPerNode: 2, storeSize: 240 },
      {
        ...unscheduled,
        infos: [{ key: "load:{node}", size: 64, ttl: 30_000_000_000 }],
        from: [1, 2, 3],
        at: 1_000_000_000,
        every: 10_000_000_000,
        jitter: 0.1,
      },
      { ...unscheduled, infos: [{ key: "config", size: 4096, ttl: Infinity }], from: [3], at: 20_000_000_000 },
    ],
    faults: [
      { kind: "partition", name: null, ...once, at: 20_000_000_000, for: 10_000_000_000, sides: [[1, 2], [3]] },
      {
        kind: "crash",
        ...once,
        at: 25_000_000_000,
        nodes: { random: 2, of: null },
        each: 0,
        restart: 8_000_000_000,
        memory: "lost",
      },
    ],
    measure: { settle: 3_000_000_000, bin: 500_000_000 },
    remarks: expect.any(Array),
  });
});

test("a minimal scenario", () => {
  const least = "name: least\nduration: 10 s\ncluster: { nodes: 2 }\nnetwork: { sites: { latency: 1 ms } }\n";
  expect(resolvedValues(parse(least))).toEqual({
    ...unwritten,
    name: "least",
    description: "",
    seeds: [1],
    duration: 10_000_000_000,
    stop: null,
    cluster: {
      nodes: [
        { group: "", site: 0, cluster: 0, startDelay: 0 },
        { group: "", site: 0, cluster: 0, startDelay: 0 },
      ],
      join: { kind: "nodes", nodes: [1] },
      start: { as: "new", ids: "round-trip", dialSelf: false, within: 100_000_000, listen: "at-start", order: "any" },
      descriptors: true,
      locality: [],
    },
    network: {
      sites: ["site"],
      latency: [1_000_000],
      ...plainLinks,
      loopback: 20_000,
      jitter: { kind: "none" },
      host: { up: Number.POSITIVE_INFINITY, down: Number.POSITIVE_INFINITY },
      transport: { kind: "grpc", ...everything },
      keepalive: { heartbeat: 3_000_000_000, silence: 6_000_000_000 },
      connectTimeout: 6_000_000_000,
      writeQuota: 65_536,
    },
    host: {
      processing: { message: 60_000, info: 4_000, wakeUp: 0, wakeDelay: 0, stream: 0, streamSpread: 0 },
      processor: "own",
      order: "arrival",
      callbacks: [],
      receiverFirst: 0.014,
      persistAddresses: true,
    },
    protocol: { preset: "cockroach-2.1", ...releases["cockroach-2.1"] },
    workload: [{ use: "cockroach-2.1", ...backgrounds["cockroach-2.1"] }],
    faults: [],
    measure: { settle: 5_000_000_000, bin: 1_000_000_000 },
    remarks: [],
  });
});

describe("each field", () => {
  testRefusals("scenarios/x.yaml:10:", (text) => refusal(`${base}${text}\n`), {
    // The text is line 10, after the base scenario. The message begins with the column.
    "nam: x": '1: unknown key "nam"; did you mean "name"?',
    "name: y": '1: duplicate key "name"; the first is on line 1',
    "weather: x":
      '1: unknown key "weather"; known: version, name, extends, description, assumed, seed, seeds, duration, warmup, stop, maxEvents, cluster, network, host, protocol, workload, faults, measure, expect, baseline, scorecard, charts, sweep, explore, tune',
    "host: { __proto__: x }":
      '9: host: unknown key "__proto__"; known: processing, processor, cores, order, callbacks, receiverFirst, refusedSends, persistAddresses',
    "description: 7": "14: description: expected text, found 7",
    "seed: 1.5": "7: seed: expected a whole number from 0 to 4294967295, found 1.5",
    "seed: -1": "7: seed: expected a whole number from 0 to 4294967295, found -1",
    "seeds: 0": "8: seeds: expected a whole number from 1 to 100000, found 0",
    "seeds: []": "8: seeds: expected a list of seeds with at least 1, found 0",
    "seeds: [1, x]": '12: seeds.1: expected a whole number from 0 to 4294967295, found "x"',
    "seeds: x": '8: seeds: expected a number of seeds or a list of them, found "x"',
    "stop: { when: never }": '15: stop.when: expected membership, found "never"',
    "stop: { settle: 5 s }": '7: stop: missing key "when": expected membership',
    "host: 5": '7: host: expected a mapping with keys such as "processing", found 5',
    "host: []": '7: host: expected a mapping with keys such as "processing", found a list',
    "host: { processing: { message: 30 } }":
      '32: host.processing.message: expected a duration with its unit such as "60 s", found 30; did you mean "30 ms" or "30 s"?',
    "host: { receiverFirst: 101 % }": '24: host.receiverFirst: expected at most 100 %, found "101 %"',
    "protocol: { maxHops: 0 }": "22: protocol.maxHops: expected a whole number from 1 to 100, found 0",
    "protocol: { startMarkers: yes }": '27: protocol.startMarkers: expected true or false, found "yes"',
    "protocol: { preset: cockroach-3 }":
      '21: protocol.preset: expected a release such as cockroach-25.4, found "cockroach-3"; did you mean cockroach-2.1, which stands for 2.1?',
    "protocol: { stallInterval: 0 }": "28: protocol.stallInterval: expected a duration longer than 0 s",
    "protocol: { clientsInterval: 0 s }": "30: protocol.clientsInterval: expected a duration longer than 0 s, or off",
    "protocol: { clientsInterval: false }":
      '30: protocol.clientsInterval: expected a duration with its unit such as "60 s", or off, found false',
    "protocol: { jitter: }": '21: protocol.jitter: expected a percentage such as "10 %", found nothing',
    "workload: { use: x }": "11: workload: expected a list of what is published, found a mapping",
    "workload: [7]":
      "12: workload.0: expected a mapping with the key use, key, infos, replay, module or appKeys, found 7",
    "faults: [{ at: 1 s }]":
      "10: faults.0: expected a mapping with the key partition, heal, crash, powerOff, stop, upgrade, pause, slow, clock, churn, replay, degrade or linkDown, found none of them",
    "faults: [{ at: 1 s, crsh: 3 }]": '21: faults.0: unknown key "crsh"; did you mean "crash"?',
    "faults: [{ at: 1 s, crash: 3, for: 3 s }]": '31: faults.0: unknown key "for"; did you mean "restart"?',
    "measure: { bin: 0 s }": "17: measure.bin: expected a duration longer than 0 s, or auto",
  });

  test.each(["Thirteen", "a b", "../x", "-x", '""', "ä", "7"])("%s is not a valid name", (name) => {
    const found = name.startsWith('"') || name === "7" ? name : JSON.stringify(name);
    expect(refusal(base.replace("name: base", `name: ${name}`))).toBe(
      `scenarios/x.yaml:1:7: name: expected a name of lower-case letters, digits and hyphens such as "thirteen-regions", found ${found}`,
    );
  });

  test("required keys", () => {
    expect(refusal("version: 1").split("\n")).toEqual([
      'scenarios/x.yaml:1:1: missing key "name": expected a name of lower-case letters, digits and hyphens such as "thirteen-regions"',
      'scenarios/x.yaml:1:1: missing key "duration": expected a duration with its unit such as "60 s", or auto',
      'scenarios/x.yaml:1:1: missing key "cluster": expected a mapping with keys such as "nodes"',
    ]);
    expect(refusal("name: x\nduration: 1 s\ncluster: { nodes: 1 }\nnetwork: {}\n")).toBe(
      'scenarios/x.yaml:4:10: network: expected { latency: 5 ms }, or "sites" with { latency: 5 ms }, { rtt: matrix.csv }, { graphml: network.graphml } or { generate: ring, count: 9, latency: 5 ms }',
    );
  });

  test("a misspelt key is not also reported as missing", () => {
    expect(refusal(base.replace("nodes: 3", "nodse: 3"))).toBe(
      'scenarios/x.yaml:5:19: cluster.groups.0: unknown key "nodse"; did you mean "nodes"?',
    );
  });

  test.each([
    ["gossip: {}", 'unknown key "gossip"; did you mean "protocol"?'],
    ["seeds: 1-5", 'seeds: expected a number of seeds or a list of them such as 5, which means 1 to 5, found "1-5"'],
    ["seeds: 3-5", 'seeds: expected a number of seeds or a list of them such as [3, 4, 5], found "3-5"'],
    ['seeds: "1, 7"', 'seeds: expected a number of seeds or a list of them such as [1, 7], found "1, 7"'],
    ["seeds: 5-1", 'seeds: expected a number of seeds or a list of them, found "5-1"'],
  ])("what people write instead is understood: %s", (text, problem) => {
    expect(refusal(`${base}${text}\n`)).toMatch(
      new RegExp(`^scenarios/x.yaml:10:\\d+: ${problem.replace(/[[\]?.()]/g, "\\$&")}$`),
    );
  });

  test("all mistakes are reported, in the order of the file", () => {
    const text = base.replace("60 s", "60").replace("latency: 60 ms", "latency: fast");
    expect(refusal(`${text}stop: 5\nseed: x\n`).split("\n")).toEqual([
      'scenarios/x.yaml:2:11: duration: expected a duration with its unit such as "60 s", or auto, found 60; did you mean "60 ms" or "60 s"?',
      'scenarios/x.yaml:9:49: network.sites.latency: expected a duration with its unit such as "60 s", found "fast"',
      "scenarios/x.yaml:10:7: stop.when: expected membership, found 5",
      'scenarios/x.yaml:11:7: seed: expected a whole number from 0 to 4294967295, found "x"',
    ]);
  });
});

describe("contradictions between fields", () => {
  testRefusals("scenarios/x.yaml:", (text) => refusal(`${base}${text}\n`), {
    "seed: 1\nseeds: 3": '11:8: seeds: expected either "seed" or "seeds", found both',
    "seeds: [4, 5, 4]": "10:15: seeds.2: duplicate seed 4",
    "stop: { when: membership, settle: 61 s }":
      '10:35: stop.settle: expected at most the duration of the run, "60 s", found "61 s"',
    "measure: { settle: 2 min }":
      '10:20: measure.settle: expected at most the duration of the run, "60 s", found "2 min"',
    "measure: { bin: 1 us }":
      "10:17: measure.bin: the run has 60,000,000 bins of this width, at most 100,000 are allowed",
    "protocol: { resend: replace, highWaterStamps: delta }":
      '10:47: protocol.highWaterStamps: "delta" needs "resend: ratchet": differences say nothing to a peer that replaces what it knew',
    "protocol: { preset: cockroach-2.0, highWaterStamps: delta }":
      '10:53: protocol.highWaterStamps: "delta" needs "resend: ratchet": differences say nothing to a peer that replaces what it knew, which cockroach-2.0 does',
  });

  test("defaults can exceed a short run", () => {
    const short = parse(base.replace("60 s", "500 ms").replace("60 ms", "1 ms"));
    expect(short.measure).toEqual({ settle: 5_000_000_000, bin: 1_000_000_000 });
  });
});

test("bins are wider in long runs, unless the scenario sets their width", () => {
  const bin = (duration: string, more = "") => parse(`${base.replace("60 s", duration)}${more}`).measure.bin / 1e9;
  expect(["3 h", "181 min", "24 h", "168 h"].map((duration) => bin(duration))).toEqual([1, 2, 10, 60]);
  expect(bin("24 h", "measure: { bin: 2 s }\n")).toBe(2);
  expect(bin("24 h", "measure: { bin: 1 s }\n")).toBe(1);
  expect(bin("24 h", "measure: { bin: auto }\n")).toBe(10);
});

test("a number of seeds means that many, starting at 1", () => {
  expect(parse(`${base}seeds: 3\n`).seeds).toEqual([1, 2, 3]);
  expect(parse(`${base}seed: 4294967295\n`).seeds).toEqual([4_294_967_295]);
});

test("an option overrides its preset", () => {
  const { protocol } = parse(`${base}protocol: { preset: cockroach-2.0, resend: ratchet, highWaterStamps: delta }\n`);
  expect(protocol).toMatchObject({
    preset: "cockroach-2.0",
    resend: "ratchet",
    highWaterStamps: "delta",
    callbacks: "all",
  });
});

test("the definition yields a JSON Schema that requires the same keys", () => {
  const schema = z.toJSONSchema(scenarioSchema, { io: "input" });
  expect(schema.required).toEqual(["name", "duration", "cluster"]);
  expect(schema.additionalProperties).toBe(false);
});

describe("any text gives a scenario or a ScenarioError, with one line for each mistake", () => {
  const check = (text: string, overrides: readonly string[] = []) => {
    try {
      parse(text, { files, overrides });
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      expect(error.lines.filter((line) => !/^[^\n\r]+$/.test(line))).toEqual([]);
      expect(error.lines.length).toBeLessThanOrEqual(11);
      expect(error.message).not.toContain("Invalid input");
    }
  };
  const spaces = ["\n", " ", "  ", "\t"];
  const indicators = [":", ": ", "- ", "[", "]", "{", "}", ",", "&a ", "*a", "!!set ", "!x ", "? "];
  const scalars = ["null", "~", "0", "-1", "1e999", ".nan", "true"];
  const openers = ['"', "'", "|", ">", "#", "%"];
  const piece = fc.oneof(
    fc.string({ maxLength: 5, unit: "binary" }),
    fc.constantFrom(...spaces, ...indicators),
    fc.constantFrom(...scalars, ...openers, "<<: ", "__proto__: 1"),
    fc.constantFrom("---\n", "...\n", "extends: x.yaml", "rtt: data/ab.csv", "60 s", "10 %", "all", "even", "{node}"),
  );
  const lines = full.split("\n");
  const edit = fc.oneof(
    fc.record({ at: fc.nat(full.length), cut: fc.nat(12), put: piece }),
    fc.record({
      at: fc.nat(full.length),
      cut: fc.constant(0),
      put: fc.constantFrom(...lines).map((line) => `${line}\n`),
    }),
  );

  test("mutated scenarios", { tags: "slow" }, async () => {
    await fc.assert(
      fc.property(fc.array(edit, { minLength: 1, maxLength: 4 }), (edits) => {
        check(edits.reduce((text, { at, cut, put }) => text.slice(0, at) + put + text.slice(at + cut), full));
      }),
      { numRuns: cases(2000) },
    );
  });

  test("values of the wrong type in every place", { tags: "slow" }, async () => {
    const collections = ["[]", "{}", "[[]]", "[{}]", "{ a: 1 }"];
    const value = fc.constantFrom(...collections, "null", "0", "-1", "1.5", "x", "''", "true", ".inf", "'1 s'");
    const lineIndex = fc.nat(lines.length - 2);
    await fc.assert(
      fc.property(lineIndex, value, (index, put) => {
        const changed = lines.with(index, lines[index]!.replace(/: .*$/, `: ${put}`));
        check(changed.join("\n"));
      }),
      { numRuns: cases(1000) },
    );
  });

  test("assignments", { tags: "slow" }, async () => {
    const fields = ["seed", "cluster", "cluster.join", "faults.0", "faults.0.at", "workload.1.from.0"];
    const path = fc.constantFrom(...fields, "a..b", "", "0");
    const assignment = fc
      .tuple(path, fc.constantFrom("=", "", "==", ".0=", ".x="), piece)
      .map((parts) => parts.join(""));
    await fc.assert(
      fc.property(assignment, (written) => check(full, [written])),
      { numRuns: cases(1000) },
    );
  });
});

test("a message makes invisible characters visible", () => {
  const text = base.replaceAll("frankfurt", "wien").replace("[wien, dallas]", '["a\\0\\e", dallas]');
  expect(refusal(text)).toContain(
    'no site is called "wien"; known: even, round-robin, random, a\\u0000\\u001b, dallas',
  );
});

describe("hints for common mistakes", () => {
  test.each([
    [
      "workload: [{ key: k, from: 1, size: 1-4 KiB }]",
      'workload.0.size: expected a range written as { kind: uniform, min: 1 KiB, max: 4 KiB }, found "1-4 KiB"',
    ],
    [
      "workload: [{ key: k, from: 1, size: 1 B, every: 1 s to 2 min }]",
      'workload.0.every: expected a range written as { kind: uniform, min: 1 s, max: 2 min }, found "1 s to 2 min"',
    ],
    [
      "faults: [{ at: 1 s, crash: 1, pause: 2 }]",
      'faults.0: expected either "crash" or "pause", found both; they are two items of the list',
    ],
    ["protocol.maxHops: 4", 'unknown key "protocol.maxHops"; in a file it is written protocol: { maxHops: … }'],
    ["maxHops: 4", 'unknown key "maxHops" here; it belongs to "protocol"'],
    ["protocol: { duration: 3 s }", 'protocol: unknown key "duration" here; it belongs at the top level'],
    [
      "network: { sites: { latency: 1 ms }, up: 1 Gbit/s }",
      'network: unknown key "up" here; it belongs to "network.host"',
    ],
    [
      "protocol: { fanout: 3 }",
      'protocol: there is no "fanout": this protocol has no rounds: nodes send new infos immediately over open connections; see "minPeers", "peersRoot" and "batchDelay"',
    ],
    ["network: { loss: 0.02 }", 'network.loss: expected a percentage such as "10 %", found 0.02; did you mean "2 %"?'],
  ])("%s", (line, message) => {
    const [key = ""] = line.split(":");
    const text = `${base.replace(new RegExp(`^${key}:.*\\n(?: .*\\n)*`, "m"), "")}${line}\n`;
    expect(refusal(text)).toContain(message);
  });
});

describe("scorecard", () => {
  test("takes one metric or several, and is absent without any", () => {
    expect(parse(`${base}scorecard: hops.max`).scorecard).toEqual(["hops.max"]);
    expect(parse(`${base}scorecard: [redundancy, hops.max]`).scorecard).toEqual(["redundancy", "hops.max"]);
    for (const text of [base, `${base}scorecard: []`]) expect(parse(text)).not.toHaveProperty("scorecard");
  });

  test.each([
    ["[hops.max, redundncy]", /:10:23: .*no metric is called "redundncy"; did you mean "redundancy"\?/],
    ["dissemination.t99", /:10:12: .*needs a statistic, as in dissemination.t99.p50/],
  ])("refuses %s", (value, message) => {
    expect(refusal(`${base}scorecard: ${value}`)).toMatch(message);
  });
});
