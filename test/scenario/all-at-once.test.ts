import { expect, test } from "vitest";
import { refusal } from "./support.ts";

const rest = `
workload: [{ key: "k:{nod}", from: [7], every: 1 s, size: 10 B }]
faults: [{ at: 30 s, crash: 9 }]
`;
const others = [
  'x.yaml:5:19: workload.0.key: unknown placeholder "{nod}"; did you mean "{node}"?',
  "x.yaml:5:37: workload.0.from.0: there is no node 7; ids are 1 to 3",
  'x.yaml:6:16: faults.0.at: expected a time before the end of the run at "20 s", found "30 s"',
  "x.yaml:6:29: faults.0.crash: there is no node 9; ids are 1 to 3",
];

/** The lines with which a scenario with these sites, jitter and join list is refused. */
function lines(sites: string, files: Record<string, string> = {}, cluster = "nodes: 3, placement: eest"): string[] {
  const text = `name: x\nduration: 20 s\ncluster: { ${cluster} }\nnetwork: { sites: { ${sites} } }${rest}`;
  return refusal(text, { files, file: "x.yaml" }).split("\n");
}

test("mistakes in the sites do not hide others", () => {
  expect(lines("names: [west, all, west], latency: 1 ms")).toEqual([
    'x.yaml:4:28: network.sites.names: "all" is taken; choose another name',
    'x.yaml:4:40: network.sites.names.2: duplicate site "west"',
    ...others,
  ]);
  expect(lines("rtt: m.csv")).toEqual(["x.yaml:4:26: cannot read m.csv: no such file", ...others]);
  expect(lines("rtt: m.csv", { "m.csv": ",west,east\nwest,1,-3\neast,-2,1" })).toEqual([
    ...others,
    expect.stringContaining("m.csv:2:8: "),
    expect.stringContaining("m.csv:3:6: "),
  ]);
  expect(lines("graphml: g.gml", { "g.gml": "graph [ node [" })).toEqual([
    ...others,
    expect.stringContaining("g.gml:"),
  ]);
});

test("mistakes in other files do not hide others either", () => {
  const found = lines("latency: 1 ms }, jitter: { kind: empirical, file: j.csv", {}, "nodes: 3, join: { file: k.csv }");
  expect(found.filter((line) => line.includes("cannot read"))).toHaveLength(2);
  expect(found).toEqual(expect.arrayContaining(others.slice(2)));
});

test("mistakes in single fields do not hide those in what refers to others", () => {
  const found = (text: string) => refusal(`name: x\n${text}`, { files: {}, file: "x.yaml" }).split("\n");
  const network = "network: { sites: { names: [a, b, a], latency: 1 ms } }\n";
  expect(
    found(`duration: 1 hour\ncluster: { nodes: 3 }\n${network}faults: [{ at: 2 s, crash: 12 }]\nseeds: ten\n`),
  ).toEqual([
    'x.yaml:2:11: duration: there is no unit "hour"; did you mean "1 h"?',
    'x.yaml:4:35: network.sites.names.2: duplicate site "a"',
    "x.yaml:5:28: faults.0.crash: there is no node 12; ids are 1 to 3",
    'x.yaml:6:8: seeds: expected a number of seeds or a list of them, found "ten"',
  ]);
  // Without the number of nodes nobody knows which there are, and without the sites not what they are called.
  expect(found(`duration: 9 s\ncluster: { nodes: "3" }\n${network}faults: [{ at: 2 s, crash: 12 }]\n`)).toEqual([
    'x.yaml:3:19: cluster.nodes: expected a whole number from 1 to 200000, found "3"; write it without quotes',
    'x.yaml:4:35: network.sites.names.2: duplicate site "a"',
  ]);
  const cut = "faults: [{ at: 2 s, for: 1 s, partition: [[12], [c]] }]";
  expect(found(`duration: 9 s\ncluster: { nodes: 3 }\nnetwork: { sites: { latency: fast } }\n${cut}\n`)).toEqual([
    'x.yaml:4:30: network.sites.latency: expected a duration with its unit such as "60 s", found "fast"',
    "x.yaml:5:44: faults.0.partition.0.0: there is no node 12; ids are 1 to 3",
  ]);
});

test("a long list has its mistakes in their places, and is checked only until there are a thousand", {
  tags: "slow",
}, () => {
  const found = (wrong: number) => {
    const seeds = [...Array.from({ length: 250 }, (_, seed) => seed), ...Array(wrong).fill("x")];
    const text = `name: x\nduration: 9 s\ncluster: { nodes: 3 }\nnetwork: { sites: { latency: 1 ms } }\nseeds:\n`;
    return refusal(text + seeds.map((seed) => `- ${seed}\n`).join(""), { file: "x.yaml" }).split("\n");
  };
  expect(found(1)).toEqual(['x.yaml:256:3: seeds.250: expected a whole number from 0 to 4294967295, found "x"']);
  expect(found(999).at(-1)).toBe("… and 989 more");
  expect(found(5000).at(-1)).toBe("… and at least 1040 more");
});
