// Newcomers' comparisons, and the finding that each table must show.

import { expect, test } from "vitest";
import { folderWith, gossipsim } from "../../cli/support.ts";

const news = "workload: [{ key: news, from: 1, every: 1 s, size: 100 B }]";
const scenario = (nodes, latency, more = "") =>
  `version: 2\ncluster: { nodes: ${nodes} }\nnetwork: { sites: { latency: ${latency} } }\n${news}\n${more}`;

async function output(text, line) {
  const [command, ...options] = line.split(" ");
  const folder = folderWith({ "s.yaml": text });
  return (await gossipsim(folder, [command, "s.yaml", ...options, "--no-charts", "--no-html"])).out;
}

async function asked(text, line) {
  const { rows, sentences } = JSON.parse(await output(text, `${line} --json`)).scorecard;
  const cells = (name) => rows.find(({ label, isDetail }) => label === name && !isDetail).cells;
  const ratios = (name) => cells(name).map(({ ratio }) => ratio);
  return { rows, sentences, cells, ratios };
}

test("a ring takes half the time of a line, for about the same bytes", async () => {
  const { ratios, sentences } = await asked(scenario(32, "10 ms"), "compare --vary cluster.overlay=line,ring");
  // 31 hops against 16, and 32 copies against 31.
  expect([ratios("median update"), ratios("bytes per update"), sentences]).toEqual([
    ["1.9×", undefined],
    [undefined, "≈"],
    [],
  ]);
});

test("a size is no choice", async () => {
  const line = "compare --set-both cluster.overlay=tree --vary cluster.nodes=8,16,32 --seeds 4";
  const { ratios, sentences } = await asked(scenario(8, "10 ms"), line);
  // Three, four and five hops.
  expect(ratios("median update")).toEqual([undefined, "1.3×", "1.7×"]);
  expect(sentences).toEqual([]);
});

test("a sweep marks a large difference in time as it does a smaller one in bytes", async () => {
  const sweep = "seeds: 3\nsweep: { network.loss: [10 %], cluster.overlay: [tree, random] }";
  const { ratios } = await asked(scenario(30, "10 ms", sweep), "sweep");
  expect([ratios("slow update (p99)")[0], ratios("bytes per update")[1]]).toEqual(
    Array(2).fill(expect.stringMatching(/×$/)),
  );
});

test("a sweep over sizes with a fault shows how the fault's figures grow", async () => {
  const text = scenario(8, "5 ms", "faults: [{ at: 10 s, for: 5 s, pause: 2 }]");
  const out = await output(text, "sweep --vary nodes=4,8");
  expect(out.match(/(?<=\()[a-z]+\.[\w.]+(?=\)\n)/g)).toEqual(["fault.slowestUpdate", "fault.peakWirePerSecond"]);
});

test.each([2, 6])("a pause of node %i stalls a branch of a tree, but only itself in a random graph", async (node) => {
  const text = scenario(40, "5 ms", `faults: [{ at: 10 s, for: 5 s, pause: ${node} }]`);
  const { ratios, cells } = await asked(text, "compare --vary cluster.overlay=tree,random");
  expect(ratios("slowest update")).toContain("≈");
  const [tree, random] = cells("nodes cut off").map(({ value }) => value);
  expect(tree).toBeGreaterThan(4);
  expect(random).toBe(0);
});

test.each([
  ["cluster.nodes=4,8", false],
  ["cluster.overlay=star,line", true],
])("the details of a comparison of %s call changes better or worse: %s", async (vary, isJudged) => {
  const out = await output(scenario(8, "10 ms", "seeds: 5"), `compare --vary ${vary} --verbose`);
  expect(out).toMatch(/bytes\.wirePerUpdate|dissemination\.t99/);
  expect(/(?:better|worse)$/m.test(out)).toBe(isJudged);
});

test("each side that misses expect gets its reason", async () => {
  const text = scenario(8, "10 ms", "expect: { median update: { max: 1 ms }, all nodes: { max: 1 B/s } }");
  const { sentences } = await asked(text, "compare --vary cluster.overlay=star,line");
  expect(sentences[0]).toMatch(
    /^star violates median update.* and 1 more; line violates median update.* and 1 more\.$/,
  );
});
