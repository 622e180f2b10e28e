import { describe, expect, test } from "vitest";
import { defineScenario } from "../../src/index.ts";
import { nodeIdIn, resolveNodeNames } from "../../src/scenario/cluster/node-names.ts";
import { formatIds, nodeSitesOf, nodeWords } from "../../src/scenario/cluster/node-words.ts";
import { siteNames } from "../../src/scenario/sites/site-names.ts";
import { testRefusals } from "./refusals.ts";
import { base, parse, refusal } from "./support.ts";

const threeSites = "network: { sites: { names: [a, b, c], latency: 1 ms } }\n";
const cluster = (text: string) => `name: x\nduration: 60 s\ncluster: ${text}\n${threeSites}`;
const sitesOf = (text: string) => parse(cluster(text)).cluster.nodes.map(({ site }) => site);

describe("placement", () => {
  test.each([
    ["{ nodes: 7 }", [0, 0, 0, 1, 1, 2, 2]],
    ["{ nodes: 6, placement: even }", [0, 0, 1, 1, 2, 2]],
    ["{ nodes: 5, placement: round-robin }", [0, 1, 2, 0, 1]],
    ["{ nodes: 2 }", [0, 1]],
    ["{ nodes: 2, placement: c }", [2, 2]],
    ["{ groups: [{ name: g, nodes: 3, site: b }, { name: h, nodes: 3, site: even }] }", [1, 1, 1, 0, 1, 2]],
  ])("%s", (text, sites) => {
    expect(sitesOf(text)).toEqual(sites);
  });

  test("a group needs no site if there is only one", () => {
    const text =
      "name: x\nduration: 1 s\ncluster: { groups: [{ name: g, nodes: 2 }] }\nnetwork: { sites: { latency: 0 } }\n";
    expect(parse(text).cluster.nodes).toEqual(Array(2).fill({ group: "g", site: 0, cluster: 0, startDelay: 0 }));
  });

  test("there can be at most 200,000 nodes", () => {
    expect(sitesOf("{ nodes: 200000 }")).toHaveLength(200_000);
  });

  testRefusals("scenarios/x.yaml:3:", (text) => refusal(cluster(text)), {
    "{ nodes: 0 }": "19: cluster.nodes: expected a whole number from 1 to 200000, found 0",
    "{ nodes: 200001 }": "19: cluster.nodes: expected a whole number from 1 to 200000, found 200001",
    "{ nodes: nine }": '19: cluster.nodes: expected a whole number from 1 to 200000, found "nine"',
    "{}": '10: cluster: expected either "nodes" or "groups"',
    "{ nodes: 1, groups: [{ name: g, nodes: 2, site: a }] }": `30: cluster.groups: "nodes" can only grow the groups' 2 nodes, so shrink a group's own "nodes" instead`,
    "{ nodes: 3, placement: d }":
      '33: cluster.placement: no site is called "d"; known: even, round-robin, random, a, b, c',
    "{ placement: a, groups: [{ name: g, nodes: 2, site: a }] }":
      '23: cluster.placement: goes with "nodes"; a group has its own "site"',
    "{ groups: [] }": "20: cluster.groups: expected a list of groups with at least 1, found 0",
    "{ groups: [{ name: g, nodes: 2 }] }": '21: cluster.groups.0: missing key "site": expected even or one of 3 sites',
    "{ groups: [{ name: g, nodes: 2, site: even }, { name: g, nodes: 2, site: a }] }":
      '64: cluster.groups.1.name: duplicate group "g"',
    "{ groups: [{ name: all, nodes: 2, site: a }] }": '29: cluster.groups.0.name: "all" is taken; choose another name',
    "{ groups: [{ name: '', nodes: 2, site: a }] }": "29: cluster.groups.0.name: expected a name, found an empty one",
    "{ groups: [{ name: g, nodes: 150000, site: a }, { name: h, nodes: 150000, site: a }] }":
      "20: cluster.groups: expected at most 200000 nodes, found 300000",
  });
});

describe("join", () => {
  test.each([
    ["first", { kind: "nodes", nodes: [1] }],
    ["ring", { kind: "ring" }],
    ["line", { kind: "line" }],
    ["{ random: 8 }", { kind: "random", count: 8 }],
    ["{ nodes: [2, 9] }", { kind: "nodes", nodes: [2, 9] }],
  ])("%s", (text, join) => {
    expect(parse(cluster(`{ nodes: 9, join: ${text} }`)).cluster.join).toEqual(join);
  });

  testRefusals("scenarios/x.yaml:", (text) => refusal(cluster(`{ nodes: 9, join: ${text} }`)), {
    frist:
      '3:28: cluster.join: expected first, ring, line, { first: 3 }, { random: 3 }, { dns: all }, { nodes: [1, 2] }, { lists: { eu: [1] } } or { file: join.csv }, found "frist"',
    "{ random: 9 }": "3:38: cluster.join.random: a node can know 8 others of 9 nodes, found 9",
    "{ nodes: [1, 10] }": "3:41: cluster.join.nodes.1: there is no node 10; ids are 1 to 9",
    "{ nodes: [1, 1] }": "3:41: cluster.join.nodes.1: duplicate node 1",
    "{ nodes: [eu] }": '3:38: cluster.join.nodes.0: expected a whole number from 1 to 200000, found "eu"',
  });
});

test("start", () => {
  expect(parse(cluster("{ nodes: 9, start: { within: 0 } }")).cluster.start).toEqual({
    as: "new",
    ids: "round-trip",
    dialSelf: false,
    within: 0,
    listen: "at-start",
    order: "any",
  });
  expect(parse(cluster("{ nodes: 9, start: { ids: 20 ms } }")).cluster.start.ids).toBe(20_000_000);
  expect(parse(cluster("{ nodes: 9, start: { as: restart } }")).cluster.start.ids).toBe("at-start");
  expect(refusal(cluster("{ nodes: 9, start: { as: restart, ids: 20 ms } }"))).toMatch(/goes with "as: new"/);
  expect(refusal(cluster("{ nodes: 9, start: { within: 61 s } }"))).toBe(
    'scenarios/x.yaml:3:39: cluster.start.within: expected at most the duration of the run, "60 s", found "61 s"',
  );
});

describe("locality", () => {
  test("keeps its placeholders", () => {
    const text = base.replace("cluster:", 'cluster:\n  locality: "region={site}, zone={group}-{node}"');
    expect(parse(text).cluster.locality).toEqual([
      { key: "region", value: "{site}" },
      { key: "zone", value: "{group}-{node}" },
    ]);
  });

  testRefusals("scenarios/x.yaml:", (text) => refusal(cluster(`{ nodes: 9, locality:  ${text} }`)), {
    '"region={siet}"': '3:33: cluster.locality: unknown placeholder "{siet}"; did you mean "{site}"?',
    '"region={group}"': '3:33: cluster.locality: unknown placeholder "{group}"; known: {node}, {site}',
    '"region={site"': '3:33: cluster.locality: unknown placeholder "{site"; did you mean "{site}"?',
    '"region"': '3:33: cluster.locality: expected tiers such as "region={site},zone={group}", found "region"',
    '""': '3:33: cluster.locality: expected tiers such as "region={site},zone={group}", found ""',
    '"a=1,a=2"': '3:33: cluster.locality: duplicate tier "a"',
  });
});

describe("several clusters", () => {
  const withGroups = (groups: string) =>
    parse(`name: x\nduration: 10 s\ncluster: { groups: [${groups}] }\nnetwork: { sites: { latency: 1 ms } }\n`);

  test("are numbered in the order of their first groups", () => {
    const { cluster } = withGroups(
      "{ name: a, nodes: 1, cluster: blue }, { name: b, nodes: 2, cluster: red }, { name: c, nodes: 1, cluster: blue }",
    );
    expect(cluster.nodes.map((node) => node.cluster)).toEqual([1, 2, 2, 1]);
  });

  test("are set for all groups, or for none", () => {
    expect(() => withGroups("{ name: a, nodes: 1, cluster: blue }, { name: b, nodes: 2 }")).toThrow(
      'cluster.groups.1: missing key "cluster": another group says which cluster it belongs to',
    );
  });
});

test("a group can start later, but not after the end", () => {
  const late = (delay: string) =>
    `name: x\nduration: 10 s\ncluster: { groups: [{ name: a, nodes: 1 }, { name: b, nodes: 1, startDelay: ${delay} }] }\nnetwork: { sites: { latency: 1 ms } }\n`;
  expect(parse(late("4 s")).cluster.nodes.map(({ startDelay }) => startDelay)).toEqual([0, 4e9]);
  expect(() => parse(late("10 s"))).toThrow(
    'cluster.groups.1.startDelay: expected a time before the end of the run at "10 s", found "10 s"',
  );
});

describe("names", () => {
  const nodes = ["a", "a", "b"].map((group, index) => ({ site: index === 0 ? 0 : 1, group }));
  const inGraph = new Map(Object.entries({ a: 3, hub: 2, "1-2": 3 }));
  const { seek } = resolveNodeNames(nodes, { sites: ["a", "x"] }, { locality: [] }, undefined, inGraph);

  test.each([
    [1, [1]],
    [3, [3]],
    ["1-3", [1, 2, 3]],
    ["2-2", [2]],
    ["hub", [2]],
  ])("of three nodes, %j stands for %j", (name, ids) => expect(seek(name)).toEqual(ids));

  test.each([0, 4, "0-2", "2-4", "3-2"])("of three nodes, %j is out of range", (name) => {
    expect(seek(name)).toContain("1 to 3");
  });

  test("a group comes before a site, and both it and a range before a node of the graph", () => {
    expect(seek("a")).toEqual([1, 2]);
    expect(seek("1-2")).toEqual([1, 2]);
  });

  test("a cell holds an id only if it is a whole number", () => {
    const cells = ["n3", "3.0", "1.2E+01", "3.5", "1.25E+01"];
    expect(cells.map(nodeIdIn)).toEqual([3, 3, 12, undefined, undefined]);
  });

  test("sites with the same label are numbered from 2, past the names that are taken", () => {
    const labelled = ["a", "a-2", "a", "b", "b", "all"].map((label, index) => ({ id: `${index}`, label }));
    expect(siteNames(labelled)).toEqual({
      names: ["a", "a-2", "a-3", "b", "b-2", "node-5"],
      given: ["a-3", "b-2", "node-5"],
    });
  });
});

test("small groups that are spread fill all sites evenly", () => {
  const groups = ["spread", "a", "spread", "spread"].map((site, index) => ({ name: `g${index}`, nodes: 2, site }));
  const network = { sites: { names: ["a", "b", "c"], latency: "1 ms" } };
  const { cluster } = defineScenario({ name: "s", duration: "1 s", cluster: { groups }, network });
  expect(cluster.nodes.map(({ site }) => site)).toEqual([0, 1, 0, 0, 2, 0, 1, 2]);
});

const wordsOf = (cluster: string, sites: string) => {
  const scenario = parse(`name: x\nduration: 1 s\ncluster: { ${cluster} }\nnetwork: { sites: ${sites} }\n`);
  return nodeWords(nodeSitesOf(scenario.cluster.nodes, scenario.network.sites));
};

describe("nodes are named as in the scenario", () => {
  const groups =
    "{ name: eu, nodes: 4, site: rome }, { name: core, nodes: 2, site: even }, { name: lone, nodes: 1, site: oslo }";
  const words = wordsOf(`groups: [${groups}]`, "{ names: [rome, oslo], latency: 1 ms }");

  test.each([
    ["a group", [1, 2, 3, 4], "eu"],
    ["a site, which is more than the group on it", [1, 2, 3, 4, 5], "rome"],
    ["a group, a site and single nodes", [5, 6, 7], "core and lone (node 7)"],
    ["part of a group", [3, 1, 2], "nodes 1–3"],
    ["what belongs to no whole group", [1, 7, 6], "oslo and node 1"],
    ["three things", [1, 2, 3, 4, 5, 7], "rome and lone (node 7)"],
    ["all", [1, 2, 3, 4, 5, 6, 7], "all nodes"],
  ])("%s", (_, ids, said) => {
    expect(words(ids)).toBe(said);
  });

  test("a single site is not mentioned", () => {
    const plain = wordsOf("nodes: 5", "{ latency: 1 ms }");
    expect([plain([2]), plain([1, 2, 4]), plain([1, 2, 3, 4, 5])]).toEqual(["node 2", "nodes 1–2, 4", "all nodes"]);
  });
});

test("ids after the eighth range are only counted", () => {
  expect(formatIds([1, 3, 5, 7, 9, 11, 13, 15, 17, 18])).toBe("1, 3, 5, 7, 9, 11, 13, 15 and 2 more");
});
