import { Ajv } from "ajv";
import { describe, expect, test } from "vitest";
import { parse as parseYaml } from "yaml";
import { defineScenario } from "../../src/index.ts";
import { parseRate } from "../../src/kernel/units.ts";
import { printScenario } from "../../src/scenario/print.ts";
import { readStudy, readWithSweep } from "../../src/scenario/sweep/study.ts";
import { setField, setNodes, setPreset } from "../../src/tools/play/edits.ts";
import { folderWith, gossipsim } from "../cli/support.ts";
import { jsonSchema } from "./schema/json-schema.ts";
import { parse, refusal } from "./support.ts";

const short = `version: 2
nodes: 20
protocol: memberlist-lan
network: { latency: 5 ms, loss: 0, host: { up: 10 Mbps } }
workload: [{ key: config, size: 100 B }]
stop: membership
`;
const long = `version: 2
cluster: { nodes: 20 }
protocol: { preset: memberlist-lan }
network: { sites: { latency: 5 ms }, loss: 0 %, host: { up: 10 Mbit/s } }
workload: [{ key: config, size: 100 B }]
stop: { when: membership, settle: 0 s, timeHousekeeping: false }
`;
const source = (text: string, ...overrides: string[]) => ({ file: "x.yaml", text, read: () => "", overrides });

test("short forms equal their long forms, in a file, in code and in print", () => {
  expect(JSON.stringify(parse(short))).toBe(JSON.stringify(parse(long)));
  expect(defineScenario(parseYaml(short))).toEqual(defineScenario(parseYaml(long)));
  expect(parseYaml(printScenario(source(short))).workload[0].from).toBe(20);
});

test("a file in short forms passes the exact baseline of its long form", { tags: "slow" }, async () => {
  const folder = folderWith({ "long.yaml": `name: x\n${long}`, "short.yaml": `name: x\n${short}` });
  const check = (...words: string[]) => gossipsim(folder, ["check", ...words, "--baselines", "recorded"]);
  expect((await check("long.yaml", "--update")).code).toBe(0);
  expect(await check("short.yaml", "--strict")).toMatchObject({ code: 0, err: "" });
});

describe.each([
  ["nodes: 7", "cluster: { nodes: 7 }"],
  ["protocol: consul-wan", "protocol: { preset: consul-wan }"],
  ["protocol: 25.4", "protocol: { preset: cockroach-25.4 }"],
  ["network: { latency: 9 ms }", "network: { sites: { latency: 9 ms } }"],
  ["network: { host: 1 Gbps }", "network: { host: { up: 1 Gbit/s, down: 1 Gbit/s } }"],
  ["stop: membership", "stop: { when: membership, settle: 0 s, timeHousekeeping: false }"],
])("%s", (one, other) => {
  test.each([short, long])("overrides either form, in a file and with --set", (base) => {
    const below = base.replace(/stop: .*/, "stop: { when: membership, settle: 3 s }");
    const over = (line: string, text = below) =>
      parse(`extends: /base.yaml\n${line}`, { files: { "/base.yaml": text } });
    const assignment = one.replace(/: \{ (.*) \}/, ".$1").replace(": ", "=");
    expect(over(one)).not.toEqual(parse(below));
    expect(over(one)).toEqual(over(other));
    expect(over(other, base)).toEqual(over(one, long));
    expect(parse(below, { overrides: [assignment] })).toEqual(over(one));
  });
});

test("a setting merges into a short form", () => {
  const overrides = ["protocol.gossipNodes=5", "stop.settle=2s", "cluster.overlay=self-organizing"];
  expect(parse(short, { overrides })).toEqual(parse(long, { overrides }));
  expect(parse(short, { overrides }).protocol.preset).toBe("memberlist-lan");
});

test.each([
  ['{ key: "k{node}", size: 0 }', 20],
  ['{ infos: [{ key: a, size: 1 B }, { key: "k{node}", size: 1 B }] }', 20],
  ['{ key: "k{seq}", size: 1 B }', 1],
])("the publishers of %s", (item, count) => {
  expect(parse(short, { overrides: [`workload=[${item}]`] }).workload[0].from).toHaveLength(count);
});

test.each([
  [`${short}cluster: { nodes: 3 }`, '2:1: expected either "nodes" or "cluster.nodes", found both'],
  [
    short.replace("loss: 0", "sites: { latency: 1 ms }"),
    '4:12: expected either "network.latency" or "network.sites.latency", found both',
  ],
  [`${short}sweep: { nodes: [1], cluster.nodes: [2] }`, '7:10: expected either "nodes" or "cluster.nodes", found both'],
  [short.replace("20", "many"), "2:8: nodes: expected a whole number"],
  [short.replace("-lan", "-lam"), "3:11: protocol.preset: expected"],
  [short.replace("5 ms", "5"), "4:21: network.latency: expected a duration"],
  [short.replace("membership", "never"), "6:7: stop.when: expected membership"],
])("a mistake is reported where it is written: %#", (text, message) => {
  expect(refusal(text)).toContain(`x.yaml:${message}`);
});

test("sweep, tune and explore vary the long form", () => {
  const varied = "{ nodes: [3, 4], protocol: [consul-lan, 25.4], network.latency: [0, 1 ms] }";
  const paths = ["cluster.nodes", "protocol.preset", "network.sites.latency"];
  const { study, tuning, exploration } = readWithSweep(
    source(`${short}sweep: ${varied}\ntune: ${varied}\nexplore: { vary: ${varied} }`, "sweep.nodes=5,6"),
  );
  expect(study.sweep.axes.map(({ name }) => name)).toEqual(paths);
  expect(study.scenarioAt(7).cluster.nodes).toHaveLength(6);
  for (const { fields } of [tuning, exploration]) expect(fields.map(({ path }) => path)).toEqual(paths);
  const rates = readStudy(source(`${short}sweep: { together: [{ nodes: [2, 3], network.host: [1 Mbps, 2 Mbps] }] }`));
  expect(rates.scenarioAt(1).network.host).toEqual({ up: 2e6, down: 2e6 });
});

test("sweep takes --vary, and names it in errors", { tags: "slow" }, async () => {
  const folder = folderWith({ "x.yaml": short });
  const sweep = (...words: string[]) => gossipsim(folder, ["sweep", "x.yaml", "--dry-run", ...words]);
  const { out, err } = await sweep("--vary", "nodes=2,3,4", "--vary", "network.loss=0,10%");
  expect(out + err).toContain("6 runs");
  expect((await sweep("--vary", "nodse=2,3")).err).toMatch(/^(gossipsim: )?--vary nodse=2,3: /);
});

test("bits are not taken for bytes", () => {
  const rates = ["8 bps", "8 kbps", "8 Kbps", "8Mbps", "8 Gbps", "8 Mb/s", "1 MB/s"];
  expect(rates.map(parseRate)).toEqual([8, 8e3, 8e3, 8e6, 8e9, 8e6, 8e6]);
  for (const rate of ["8 mbps", "8 MBps", "8 kb/s"]) expect(() => parseRate(rate)).toThrow("there is no unit");
});

test("the JSON Schema takes either form, but not both", { tags: "slow" }, () => {
  const validate = new Ajv({ strict: false }).compile(jsonSchema());
  const texts = [short, long, short.replace("{ up: 10 Mbps }", "1 Mbps"), `${short}cluster: { overlay: ring }`];
  expect(texts.map((text) => validate(parseYaml(text)))).toEqual([true, true, true, true]);
  const wrong = [`${long}nodes: 3`, short.replace("-lan", "-lam"), short.replace("20", "0"), short.replace("ship", "")];
  expect(wrong.map((text) => validate(parseYaml(text)))).toEqual([false, false, false, false]);
});

test("the playground's controls edit the form that is written", () => {
  expect(setPreset(setField(setNodes(short, 5), "network.sites.latency", "2 ms"), "consul-lan", true)).toBe(
    short.replace("20", "5").replace("5 ms", "2 ms").replace("memberlist", "consul"),
  );
  const withOption = (text: string) => parse(setField(text, "protocol.gossipNodes", "5"));
  expect(withOption(short)).toEqual(withOption(long));
});

test.each(["host: 10", "host: fast"])("one bad value is one mistake: %s", (host) => {
  const mistakes = [expect.objectContaining({ problem: expect.stringMatching(/^network\.host: /) })];
  expect(() => parse(short.replace("host: { up: 10 Mbps }", host))).toThrow(expect.objectContaining({ mistakes }));
  expect(refusal(short.replace("10 Mbps", "fast, down: fast")).split("\n")).toHaveLength(2);
});

test.each(["{ rtt: 15 ms }", "{ sites: { rtt: 15ms } }", "{ sites: { names: [a, b], rtt: 0.015 s } }"])(
  "a duration in place of the file of round trips is told its latency: %s",
  (network) => {
    expect(refusal(`version: 2\nnodes: 3\nnetwork: ${network}`)).toMatch(
      /^.*; write "latency: 7\.5 ms", which is one way$/,
    );
  },
);

test("a file without a network is shown the short form", () => {
  expect(refusal("version: 2\nnodes: 3")).toContain("network: expected { latency: 5 ms }, or");
});

test.each([
  ["nodes=4", "cluster.nodes"],
  ["cluster={ nodes: 4 }", "cluster.nodes"],
  ["network.host=3Mbps", "network.host"],
  ["network.loss=1%", undefined],
  ["cluster={ overlay: self-organizing }", undefined],
])("sweep says whether it overrides --set %s", { tags: "slow" }, async (setting, path) => {
  const folder = folderWith({ "x.yaml": `${short}sweep: { nodes: [2, 3], network.host: [1 Mbps] }` });
  const { code, err } = await gossipsim(folder, ["sweep", "x.yaml", "--dry-run", "--set", setting]);
  expect(code).toBe(0);
  expect(/remark: the sweep varies .*? values/.exec(err.replace(/\s+/g, " "))?.[0]).toBe(
    path && `remark: the sweep varies ${path}, which overrides --set ${setting}; --vary ${path}=… replaces its values`,
  );
});
