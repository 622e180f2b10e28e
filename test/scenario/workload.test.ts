import { expect, test } from "vitest";
import { backgrounds } from "../../src/gossip/releases/versions.ts";
import { outlivesDescriptors } from "../../src/scenario/cockroach/descriptor-traffic.ts";
import { printScenario } from "../../src/scenario/print.ts";
import { testRefusals } from "./refusals.ts";
import { base, parse, refusal, resolvedValues } from "./support.ts";

const workload = (item: string) => `${base}workload:\n  - ${item}\n`;

test("the background traffic of a release, with its defaults", () => {
  expect(parse(workload("use: cockroach-2.1")).workload).toEqual([
    { use: "cockroach-2.1", ...backgrounds["cockroach-2.1"] },
  ]);
});

test.each(["use: 25.4", 'use: "25.4"', "use: { version: 25.4 }", 'use: { version: "25.4" }'])(
  "a release by its number: %s",
  (use) => {
    const named = parse(`${base}workload:\n  - use: cockroach-25.4\nprotocol: { preset: cockroach-24.3 }\n`);
    const text = `${base}workload:\n  - ${use}\nprotocol: { preset: 24.3 }\n`;
    expect(parse(text)).toEqual(named);
    expect(resolvedValues(parse(printScenario({ file: "x.yaml", text, read: () => "" })))).toEqual(
      resolvedValues(named),
    );
  },
);

const byDefault = { of: null, at: 0, every: null, burst: null, phase: "fixed", jitter: 0 };

test("an info with its defaults", () => {
  expect(parse(workload('{ key: "k{node}", from: 2, size: 0 B }')).workload).toEqual([
    { ...byDefault, infos: [{ key: "k{node}", size: 0, ttl: Number.POSITIVE_INFINITY }], from: [2] },
  ]);
});

test("several infos at once, one for each of some nodes, with random phases", () => {
  const item =
    '{ infos: [{ key: "a{of}", size: 1 B }, { key: b, size: 2 B, ttl: 3 s }], from: all, of: eu, every: 4 s, phase: random }';
  expect(parse(workload(item)).workload).toEqual([
    {
      ...byDefault,
      infos: [
        { key: "a{of}", size: 1, ttl: Number.POSITIVE_INFINITY },
        { key: "b", size: 2, ttl: 3_000_000_000 },
      ],
      from: [1, 2, 3, 4, 5, 6, 7, 8, 9],
      of: [1, 2, 3],
      every: 4_000_000_000,
      phase: "random",
    },
  ]);
});

test("sizes and intervals from distributions, and bursts", () => {
  const item =
    "{ key: k, from: 1, size: { kind: lognormal, mean: 1 KiB, sigma: 0.5 }, every: { kind: exponential, mean: 2 s }, burst: { count: 20, spacing: 1 ms } }";
  expect(parse(workload(item)).workload[0]).toMatchObject({
    infos: [{ size: { kind: "lognormal", mean: 1024, sigma: 0.5 } }],
    every: { kind: "exponential", mean: 2_000_000_000 },
    burst: { count: 20, spacing: 1_000_000 },
  });
});

test.each([
  ["all", [1, 2, 3, 4, 5, 6, 7, 8, 9]],
  ["9", [9]],
  ["us", [4, 5, 6]],
  ["dallas", [4, 5, 6, 9]],
  ["[8, us, 4, 1]", [1, 4, 5, 6, 8]],
])("from: %s", (from, ids) => {
  expect(parse(workload(`{ key: k, from: ${from}, size: 1 B }`)).workload[0].from).toEqual(ids);
});

testRefusals("scenarios/x.yaml:", (item) => refusal(workload(item)), {
  "{ key: k, from: 10, size: 1 B }": "11:21: workload.0.from: there is no node 10; ids are 1 to 9",
  "{ key: k, from: 0, size: 1 B }": "11:21: workload.0.from: expected a whole number from 1 to 200000, found 0",
  "{ key: k, from: [1, eq], size: 1 B }":
    '11:25: workload.0.from.1: no group or site is called "eq"; known: all, eu, us, both, frankfurt, dallas',
  "{ key: k, from: dalas, size: 1 B }":
    '11:21: workload.0.from: no group or site is called "dalas"; did you mean "dallas"?',
  "{ key: k, from: [], size: 1 B }": "11:21: workload.0.from: expected a list of nodes with at least 1, found 0",
  "{ key: k, from: 1, size: 1 TB }":
    '11:30: workload.0.size: expected a size with its unit such as "64 KiB", found the unknown unit "TB"; known: B, kB, MB, GB, KiB, MiB, GiB',
  "{ key: k, from: 1, size: 1 B, phase: random }": '11:42: workload.0.phase: goes with "every", which is missing',
  "{ key: k, from: 1, size: 1 B, of: all }": '11:39: workload.0.of: goes with "every", which is missing',
  '{ infos: [{ key: "k{of}", size: 1 B }], from: 1 }':
    '11:22: workload.0.infos.0.key: unknown placeholder "{of}"; known: {node}, {site}, {group}, {seq}',
  "{ infos: [], from: 1 }": "11:14: workload.0.infos: expected a list of infos with at least 1, found 0",
  "{ key: k, from: 1, size: 1 GB }": '11:30: workload.0.size: expected a size from 0 B to 67108864 B, found "1 GB"',
  '{ key: "", from: 1, size: 1 B }': "11:12: workload.0.key: expected a key, found an empty one",
  '{ key: "node:7", from: 1, size: 1 B }':
    '11:12: workload.0.key: keys that begin with "node:" are published by the nodes themselves',
  '{ key: "gossip-clients:{node}", from: 1, size: 1 B }':
    '11:12: workload.0.key: keys that begin with "gossip-clients:" are published by the nodes themselves',
  '{ key: "my-system-db", from: 1, size: 1 B }':
    '11:12: workload.0.key: a key that contains "system-db" as a part makes every CockroachDB node exit (K6)',
  '{ key: "k{nod}", from: 1, size: 1 B }': '11:12: workload.0.key: unknown placeholder "{nod}"; did you mean "{node}"?',
  '{ key: "k}", from: 1, size: 1 B }':
    '11:12: workload.0.key: unknown placeholder "}"; known: {node}, {site}, {group}, {seq}',
  "{ key: k, from: 1, size: 1 B, jitter: 5 % }": '11:43: workload.0.jitter: goes with "every", which is missing',
  "{ key: k, from: 1, size: 1 B, at: 60 s }":
    '11:39: workload.0.at: expected a time before the end of the run at "60 s", found "60 s"',
  "{ key: k, from: 1, size: 1 B, every: 0 s }": "11:42: workload.0.every: expected a duration longer than 0 s",
  "{ key: k, from: 1, size: { kind: uniform, min: 2 B, max: 1 B } }":
    '11:62: workload.0.size.max: expected at least "min", "2 B", found "1 B"',
  "{ key: k, from: 1, size: { kind: poisson, mean: 2 B } }":
    '11:30: workload.0.size: expected 64 B or a distribution such as { kind: exponential, mean: 64 B }; kinds: uniform, exponential, lognormal, found the kind "poisson"',
  "{ key: k, from: 1, size: 1 B, every: { kind: exponential, mean: 1 s }, jitter: 5 % }":
    '11:84: workload.0.jitter: goes with a fixed "every", found a distribution',
  "{ key: k, from: 1, size: 1 B, burst: { count: 0, spacing: 1 s } }":
    "11:51: workload.0.burst.count: expected a whole number from 1 to 100000, found 0",
  "{ key: k, from: 1, size: 1 B, storeSize: 1 B }":
    '11:35: workload.0: unknown key "storeSize"; known: key, size, ttl, from, of, at, every, burst, phase, jitter',
  "use: cockroach-23.2":
    '11:10: workload.0.use: expected a release such as cockroach-25.4, found "cockroach-23.2"; did you mean cockroach-23.1, which stands for 23.1 to 23.2?',
  "use: 2.0":
    "11:10: workload.0.use: expected a release such as cockroach-25.4, found 2; did you mean cockroach-2.0, which stands for 2.0?",
  "use: {}": '11:10: workload.0.use: missing key "version": expected a release such as cockroach-25.4',
  "use: { version: cockroach-25.4, maxStoreChanges: 2 }":
    "11:54: workload.0.use.maxStoreChanges: the minimum of 5 changes is more than the maximum of 2",
  "use: cockroach-2.1\n  - use: cockroach-2.0":
    "12:10: workload.1.use: workload.0 already says what nodes publish by themselves",
});

test("a site without nodes publishes nothing", () => {
  const text = "name: x\nduration: 1 s\ncluster: { nodes: 1 }\nnetwork: { sites: { names: [a, b], latency: 0 } }\n";
  expect(refusal(`${text}workload: [{ key: k, from: b, size: 1 B }]\n`)).toBe(
    'scenarios/x.yaml:5:28: workload.0.from: the site "b" has no nodes',
  );
});

test("a group takes precedence over a site of the same name", () => {
  const text = base.replace("name: both, nodes: 3, site: even", "name: dallas, nodes: 1, site: frankfurt");
  const [item] = parse(`${text}workload: [{ key: k, from: dallas, size: 1 B }]\n`).workload;
  expect(item).toMatchObject({ from: [7] });
});

test("an option that another release lacks lapses with a remark, so that an imported cluster can be upgraded", () => {
  const text = `${base}workload: [{ use: { version: cockroach-2.1, systemConfig: 1 KiB } }]\n`;
  const { workload, remarks } = parse(text, { overrides: ["workload.0.use.version=cockroach-22.1"] });
  expect(workload).toMatchObject([{ use: "cockroach-22.1", systemConfig: null }]);
  expect(remarks).toEqual([
    '"systemConfig" of `use` does nothing, since cockroach-22.1 does not gossip this: cockroach-1.0 to cockroach-21.2 do',
  ]);
});

// The descriptors of version 2.1 last two hours.
test.each([
  [["duration=7199 s"], false],
  [["duration=7200 s"], true],
  [["duration=7200 s", "workload=[{ use: cockroach-2.1 }]"], false],
])("with %j, the cluster has to renew descriptors: %s", (overrides, renews) => {
  expect(outlivesDescriptors(parse(`${base}workload: []`, { overrides }))).toBe(renews);
});
