// What a file of version 2 gets without asking, and what a file of version 1 keeps.

import { describe, expect, test } from "vitest";
import { parse as parseYaml } from "yaml";
import { metricOf, simulate } from "../../src/index.ts";
import { steppedScenario } from "../../src/library/simulation.ts";
import { formatSubject } from "../../src/report/subject.ts";
import { printScenario } from "../../src/scenario/print.ts";
import { folderWith, gossipsim } from "../cli/support.ts";
import { parse, refusal } from "./support.ts";

const ms = 1e6;
const [version1, version2] = ["name: x\nduration: 9 s", "version: 2"];
const printed = (text: string) => parseYaml(printScenario({ file: "x.yaml", text, read: () => "", overrides: [] }));

describe("a key without `from`", () => {
  const file = (cluster: string, head = version2, item = "key: config, size: 200 B") =>
    `${head}\ncluster: ${cluster}\nnetwork: { latency: 20 ms }\nworkload: [{ ${item} }]`;
  const groups = (...delays: string[]) =>
    `{ groups: [${delays.map((delay, at) => `{ name: g${at}, nodes: 3, startDelay: ${delay} }`)}] }`;

  test.each([
    ["the last node", file("{ nodes: 31 }"), [31]],
    ["the last node, with several keys", file("{ nodes: 4 }", version2, "infos: [{ key: a, size: 1 B }]"), [4]],
    ["all nodes, if it names them", file("{ nodes: 2 }", version2, 'key: "a:{node}", size: 1 B'), [1, 2]],
    ["no node that joins a running cluster", file(groups("0 s", "0 s", "30 s")), [6]],
    ["the last node, if seeds merely start first", file(groups("0 s", "500 ms")), [6]],
    ["one of the first to start, if all are late", file(groups("40 s", "20 s", "60 s")), [6]],
    ["node 1 in version 1", file("{ nodes: 31 }", version1), [1]],
  ])("is published by %s", (_, text, from) => {
    expect(parse(text).workload[0].from).toEqual(from);
    expect(printed(text).workload[0].from).toBe(from.length > 1 ? "all" : from[0]);
  });

  // A hop takes the latency and the batch delay of 10 ms.
  test.each([
    ["star", 2],
    ["tree", 8],
    ["line", 30],
  ])("crosses the whole diameter of a %s", { tags: "slow" }, (overlay, hops) => {
    const time = metricOf(simulate(parse(file(`{ nodes: 31, overlay: ${overlay} }`))), "dissemination.t100.max");
    expect(Math.round(time / (30.2 * ms))).toBe(hops);
  });
});

describe("named sites", () => {
  const file = (sites: string, head = version2) => `${head}\nnodes: 4\nnetwork: { sites: { ${sites} } }`;

  test.each([
    ["are 0.1 ms wide", file("names: [eu, us], latency: 40 ms"), [0.1, 40, 40, 0.1]],
    ["are as wide as `within` says", file("names: [eu, us], latency: 40 ms, within: 2 ms"), [2, 40, 40, 2]],
    ["are no wider than they are apart", file("names: [a, b], latency: 0.05 ms"), [0.05, 0.05, 0.05, 0.05]],
    ["have their `latency` if there is one", file("names: [eu], latency: 40 ms"), [40]],
    ["are as wide as they are apart in version 1", file("names: [a, b], latency: 4 ms", version1), [4, 4, 4, 4]],
  ])("%s", (_, text, latencies) => {
    expect(parse(text).network.latency).toEqual(latencies.map((latency) => latency * ms));
  });

  test("equal a table of the same sites, and print their width", () => {
    const text = file("names: [eu, us], latency: 40 ms");
    expect(parse(text).network.latency).toEqual(parse(file('table: ",eu,us\\neu,0,80\\nus,80,0"')).network.latency);
    expect(printed(text).network.sites.within).toBe("100 us");
  });
});

describe("the version", () => {
  const rest = "nodes: 3\nnetwork: { latency: 1 ms }";

  test.each(["", "name: x", "duration: 9 s", "name: x\nseed: many\nnonsense: 1"])(
    "is all that a file with %j is asked for",
    (head) => expect(refusal(`${head}\n${rest}`)).toMatch(/^[^\n]*: missing key "version": write "version: 2"$/),
  );

  test.each([
    [version1, "cockroach-2.1 with database traffic, no fixed topology, version 1"],
    [`version: 1\n${version1}\nworkload: []`, "cockroach-2.1, no fixed topology, version 1"],
    [version2, "cockroach-25.4 with database traffic, no fixed topology"],
    [`${version2}\nworkload: [{ key: a, size: 1 B }]`, "cockroach-25.4, no fixed topology"],
    [`${version2}\nprotocol: gossipsim`, "gossipsim, no fixed topology"],
  ])("and the database's traffic stand in the heading of %j", (head, subject) => {
    expect(formatSubject([parse(`${head}\n${rest}`)])).toBe(subject);
  });

  test("of a comparison's sides, and their traffic, stand side by side", () => {
    const sides = [version1, `${version2}\nworkload: []`].map((head) => parse(`${head}\n${rest}`));
    expect(formatSubject(sides)).toMatch(/ with \/ without database traffic, .*, version 1 \/ 2$/);
  });

  test("is 2 for a command without a file", async () => {
    const { out } = await gossipsim(folderWith({}), ["validate", "--set", "nodes=3", "--print"]);
    expect(parseYaml(out)).toMatchObject({ version: 2, protocol: { preset: "cockroach-25.4" } });
  });
});

test("a test's inline scenario is of version 2, unless it is a complete one of version 1", () => {
  const presetOf = (more: object) =>
    steppedScenario({ nodes: 2, network: { latency: "1 ms" }, ...more }).protocol.preset;
  expect([{}, { duration: "9 s" }].map(presetOf)).toEqual(["cockroach-25.4", "cockroach-25.4"]);
  expect(
    steppedScenario({ nodes: 2, network: { latency: "1 ms" }, workload: [{ key: "a", size: "1 B" }] }).warmup,
  ).toBeUndefined();
  expect([{ version: 1 }, { name: "x", duration: "9 s" }].map(presetOf)).toEqual(["cockroach-2.1", "cockroach-2.1"]);
});

describe("`stop` with keys of your own", { tags: "slow" }, () => {
  const file = (item: string, more = "stop: membership") =>
    `version: 2\nnodes: 10\nnetwork: { latency: 5 ms }\n${more}\nworkload: [${item}]`;
  const [busy, once] = ['{ key: "load:{node}", every: 1 s, size: 64 B }', "{ key: config, size: 64 B }"];

  test.each([
    file(busy),
    file(once),
    file('{ key: "rare:{node}", every: 1 h, size: 64 B }'),
    file(busy, "stop: membership\nprotocol: memberlist-lan"),
    file(once, "stop: membership\nprotocol: gossipsim"),
    file(busy, "stop: { when: membership, settle: 500 ms }"),
    file(busy, "stop: { when: membership }"),
  ])("passes a check: %j", async (text) => {
    const { code, out } = await gossipsim(folderWith({ "a.yaml": text }), ["check", "a.yaml", "--no-baselines"]);
    expect(code, out).toBe(0);
  });

  test("fails a slower start-up", async () => {
    const gate = "stop: membership\ncluster: { overlay: ring }\nseeds: 5\nbaseline: { threshold: 5 % }";
    const folder = folderWith({ "a.yaml": file(once, gate) });
    const check = (...words: string[]) => gossipsim(folder, ["check", "a.yaml", "--no-html", ...words]);
    await check("--update");
    expect(await check("--set", "cluster.start.within=2s")).toMatchObject({
      code: 1,
      out: expect.stringMatching(/worse.*\(membership\.time\)/),
    });
  });

  test("counts them in the cold start", () => {
    const [withKeys, without] = [busy, ""].map((item) => simulate(parse(file(item))));
    const published = metricOf(withKeys, "dissemination.published");
    expect(published).toBeGreaterThan(0);
    expect(metricOf(withKeys, "bytes.wire")).toBeGreaterThan(metricOf(without, "bytes.wire") + published * 9 * 64);
  });
});

test("`metricOf` throws for a time that is only a lower bound", { tags: "slow" }, () => {
  const run = simulate(
    parse(`${version2}\ncluster: { nodes: 3, overlay: line }\nnetwork: { latency: 1 ms }
workload: [{ key: a, size: 1 B, at: 9 s }]\nfaults: [{ crash: 2, at: 5 s }]`),
  );
  expect(run.metrics["dissemination.t99.max"]).toBeGreaterThan(0);
  for (const name of ["dissemination.t99.max", "median update"])
    expect(() => metricOf(run, name)).toThrow(/is only a lower bound/);
  expect(metricOf(run, "dissemination.delivered")).toBe(0);
});
