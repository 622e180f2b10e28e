// Times to shares of the nodes that the catalogue does not list, wherever a metric is named.
import { join } from "node:path";
import { expect, test } from "vitest";
import { metricOf, parseScenario, simulate } from "../../src/index.ts";
import { settingsOf } from "../../src/report/run/record.ts";
import { folderWith, gossipsim } from "./support.ts";

// A hop takes 100 ms, so the k-th node of the line has an update after (k − 1) × 100 ms.
const line = `version: 2
cluster: { nodes: 10, overlay: line }
protocol: { batchDelay: 0 s }
host: { processing: { message: 1 ns, info: 0 s } }
network: { sites: { latency: 100 ms } }
workload: [{ key: a, from: 1, every: 2 s, size: 10 B }]
`;
const t80 = "dissemination.t80.mean";
const scenario = (...set: string[]) => parseScenario(line, { set });

/** Runs commands in one folder, with one cache. */
function commands(more = "") {
  const folder = folderWith({ "line.yaml": line + more });
  return (args: string) => gossipsim(folder, args, { env: { GOSSIPSIM_CACHE: join(folder, "cache") } });
}

test.each([
  [10, 0],
  [40, 3],
  [66.7, 6],
  [80, 7],
  [80.001, 8],
  [99.99, 9],
])("%s percent of a line are %i hops away", (percent, hops) => {
  const run = simulate(scenario(`scorecard=dissemination.t${percent}.p50`));
  expect(metricOf(run, `${percent} % of nodes reached, mean of updates`) / 100e6).toBeCloseTo(hops, 2);
});

test("naming a share adds its five statistics, and changes nothing else", () => {
  const scenarios = [scenario(), scenario(`scorecard=${t80}`)];
  const [plain, named] = scenarios.map((one) => simulate(one));
  expect(named).toMatchObject({ fingerprint: plain.fingerprint, metrics: plain.metrics });
  expect(Object.keys(named.metrics)).toHaveLength(Object.keys(plain.metrics).length + 5);
  expect(settingsOf(scenarios[1])).toBe(settingsOf(scenarios[0]));
  expect(() => metricOf(plain, t80)).toThrow('add it to the scenario\'s "scorecard"');
});

test("expect limits it for some keys, some nodes, or a share of the updates", () => {
  const limits = "[{ max: 1 s, keys: a }, { max: 1 s, nodes: [1, 2, 3, 4, 5] }, { max: 750 ms, share: 90 % }]";
  const { expected } = simulate(scenario(`expect.dissemination.t80=${limits}`)).measurements;
  expect(expected.map(({ value }) => value)).toEqual([expect.closeTo(700e6, -6), expect.closeTo(300e6, -6), 1]);
});

test.each([
  ["run line.yaml --no-html --no-charts", `scorecard: ${t80}`],
  ["run line.yaml --no-html --no-charts", `expect: { ${t80}: { max: 1 s } }`],
  [`compare line.yaml --vary cluster.overlay=line,star --metric ${t80} --no-html --no-charts`, ""],
  [`compare line.yaml --set cluster.overlay=star --set scorecard=${t80} --no-html --no-charts`, ""],
  ["sweep line.yaml --no-html --no-charts", `sweep: { cluster.nodes: [5, 10], metrics: [${t80}] }`],
  ["sweep line.yaml --no-html --no-charts", `sweep: { cluster.nodes: [5, 10] }\nexpect: { ${t80}: { min: 1 ms } }`],
  [`tune line.yaml --minimize ${t80} --no-html`, "tune: { protocol.batchDelay: [0 s, 10 ms] }"],
  [`explore line.yaml --metric ${t80} --runs 4`, ""],
  ["explain line.yaml --metric dissemination.t80", ""],
  ["validate line.yaml --print", `expect: { ${t80}: { max: 700 ms } }\nbaseline: { tolerance: { ${t80}: 5 % } }`],
])("%s shows it with %j", async (args, more) => {
  expect((await commands(more)(args)).out).toContain("700 ms");
});

test("a threshold gates it", async () => {
  const command = commands(`seeds: 5\nbaseline: { threshold: 5 %, metrics: [${t80}] }`);
  await command("check line.yaml --update --no-html");
  expect(await command("check line.yaml --no-html --set network.sites.latency=150ms")).toMatchObject({
    code: 1,
    out: expect.stringContaining(`${t80} +50`),
  });
});

test("a cached run without it is repeated, and a report without it is refused", async () => {
  const command = commands();
  const run = "run line.yaml --no-html --no-charts";
  await command(run);
  expect(await command(`compare reports/line line.yaml --metric ${t80}`)).toMatchObject({
    code: 2,
    err: expect.stringContaining(`reports/line: ${t80} was not measured`),
  });
  expect((await command(`${run} --set scorecard=${t80}`)).out).toContain("700 ms");
  expect(await command(`${run} --set expect.${t80}.max=1ms`)).toMatchObject({
    code: 1,
    err: expect.stringContaining("reused 1 of 1"),
  });
});

test("--set takes t99.1 for an item where the scenario has a list, and else for a share", () => {
  const [list, set] = [
    "expect.dissemination.t99=[{ max: 1 s }, { max: 1 s, keys: a }]",
    "expect.dissemination.t99.1.max=2s",
  ];
  expect(scenario(list, set).expect).toMatchObject([{ max: 1e9 }, { metric: "dissemination.t99.max", max: 2e9 }]);
  expect(scenario(set).expect).toMatchObject([{ metric: "dissemination.t99.1.max", max: 2e9 }]);
});

test.each([
  ...["t0", "t101", "t080", "t80.0", "t99.9999"].map((share) => [`${share}.mean`, "shares go from t0.001 to t100"]),
  ["t80.p95", "dissemination.t80 has the statistics mean, p50"],
])("%s is refused with its place", (name, advice) => {
  for (const more of [`scorecard: dissemination.${name}`, `expect: { dissemination.${name}: { max: 1 s } }`])
    expect(() => parseScenario(line + more)).toThrow(new RegExp(`^scenario:7:.*${advice}`));
});
