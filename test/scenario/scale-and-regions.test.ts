import { describe, expect, test } from "vitest";
import { readWithSweep } from "../../src/scenario/sweep/study.ts";
import { parse, refusal } from "./support.ts";

const zones = `name: x
duration: 60 s
cluster:
  groups:
    - { name: n1, nodes: 1, site: eu-west-a }
    - { name: n2, nodes: 1, site: eu-west-b }
    - { name: n3-n4, nodes: 2, site: us-east-1a }
  join: { lists: { 1: [2], 3: [1], 4: [1, 3] } }
network: { sites: { names: [eu-west-a, eu-west-b, us-east-1a], latency: 10 ms } }
`;
const changed = (...overrides: string[]) => parse(zones, { overrides });

describe("a scaled cluster", () => {
  test("keeps the written nodes, and adds copies with their join lists", () => {
    const { nodes, join } = changed("cluster.scale=2").cluster;
    expect(nodes.map(({ group, site }) => `${group} ${site}`).join()).toBe(
      Array(2).fill("n1 0,n2 1,n3-n4 2,n3-n4 2").join(),
    );
    expect(join).toEqual({ kind: "lists", lists: [[2], [], [1], [1, 3], [2], [2], [1], [1, 3]] });
  });

  test("is the same with the total of nodes, and unchanged by a scale of 1", () => {
    expect(changed("cluster.nodes=12")).toEqual(changed("cluster.scale=3"));
    expect(changed("cluster.scale=1")).toEqual(changed());
  });

  test("keeps the proportions as well as whole nodes can", () => {
    const { nodes } = changed("cluster.scale=2.5").cluster;
    expect([0, 1, 2].map((site) => nodes.filter((node) => node.site === site).length)).toEqual([2, 3, 5]);
  });

  test("has the copies in its groups", () => {
    expect(changed("cluster.scale=3", "faults=[{ at: 1 s, crash: n2 }]").faults).toMatchObject([{ nodes: [2, 6, 10] }]);
  });

  test("may not be too large", () => {
    expect(refusal(zones, { overrides: ["cluster.scale=60000"] })).toContain("at most 200000 nodes, found 240000");
  });
});

describe("the name of a region", () => {
  test("selects its zones in faults, workloads, join lists and groups", () => {
    const { faults, workload, cluster } = changed(
      "faults=[{ at: 1 s, partition: [[eu-west], [us-east-1]] }]",
      "workload=[{ key: k, size: 1 B, at: 1 s, from: eu-west }]",
      "cluster.join=null",
      "cluster.join={ lists: { all: [1], eu: [3], eu-west-b: [4] } }",
    );
    expect(faults.map(({ sides }) => sides.join(" | "))).toEqual(["1,2 | 3,4"]);
    expect(workload).toMatchObject([{ from: [1, 2] }]);
    expect(cluster.join).toMatchObject({ lists: [[3], [4], [1], [1]] });
    expect(changed("cluster.groups.2.site=eu-west").cluster.nodes.map(({ site }) => site)).toEqual([0, 1, 0, 1]);
  });

  test.each([
    ["west", [1, 3, 4]],
    ['"zone=b"', [3, 4]],
  ])("is the value of a tier: %s", (name, nodes) => {
    const tiers = ['cluster.groups.0.locality="region=west,zone=a"', 'cluster.groups.2.locality="region=west,zone=b"'];
    expect(changed(...tiers, `faults=[{ at: 1 s, crash: ${name} }]`).faults).toMatchObject([{ nodes }]);
  });

  test("is suggested for a slip, and is no mere beginning of a name", () => {
    const crash = (name: string) => refusal(zones, { overrides: [`faults=[{ at: 1 s, crash: ${name} }]`] });
    expect(crash("eu-wset")).toContain('did you mean "eu-west"?');
    expect(crash("eu-w")).toContain('no group or site is called "eu-w"');
  });

  test("is spelt out for validate", () => {
    const text = `${zones}faults: [{ at: 1 s, crash: eu-west }]\n`;
    expect(readWithSweep({ file: "x.yaml", text, read: () => "", overrides: [] }).readings).toEqual([
      '"eu-west" as a region: nodes 1–2 at "eu-west-a", "eu-west-b"',
    ]);
  });
});
