import { appendFileSync, existsSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { assertScenario, loadScenario, simulateAll } from "../../src/index.ts";
import { folderWith, gossipsim } from "./support.ts";

const first = `cluster: { nodes: 20 }
network: { sites: { latency: 1 ms } }
workload: [{ key: hello, from: 1, size: 100 B }]
seeds: 10
baseline: { threshold: 5 % }`;
const files = {
  "new.yaml": `version: 2\n${first}`,
  "old.yaml": `name: old\nduration: 10 s\nprotocol: { preset: cockroach-25.4 }\n${first}`,
};
const quick = ["--no-charts", "--no-html"];

test("four lines run, chart and gate without a remark or a mark", async () => {
  const folder = folderWith({
    "four.yaml": `version: 2
cluster: { nodes: 200, overlay: random }
network: { sites: { latency: 5 ms } }
workload: [{ key: config, from: 1, size: 1 KiB }]`,
  });
  for (const args of [["run"], ["check", "--update"], ["check", "--strict"]]) {
    const { code, out, err } = await gossipsim(folder, [...args, "four.yaml"]);
    expect(code).toBe(0);
    expect(out).toContain("; cockroach-25.4, random topology\n");
    expect(out + err).not.toMatch(/remark|~|`|measured from|membership gossip/);
  }
  expect(existsSync(join(folder, "reports/four/convergence.png"))).toBe(true);
});

test("a ring is slower than a cluster that has organized itself, in one window", async () => {
  const folder = folderWith(files);
  const vary = ["--vary", "cluster.overlay=ring,self-organizing"];
  const { out } = await gossipsim(folder, ["compare", "new.yaml", ...vary, "--verbose", ...quick]);
  const [, ring, own] = /update time +([\d.]+) ms [\d.]+× +([\d.]+) ms\n/.exec(out);
  expect(ring / own).toBeGreaterThan(2.5);
  expect(ring / own).toBeLessThan(3.7);
  expect(out).toMatch(/measured from \d+ s to \d+ s;/);
});

test("a longer batch delay fails the gate, at the baseline's warm-up and duration", async () => {
  const folder = folderWith(files);
  const [window] = /measured from .*?;/.exec((await gossipsim(folder, "check new.yaml --update --verbose")).out);
  for (const delay of ["50ms", "400ms"]) {
    const { code, out } = await gossipsim(folder, `check new.yaml --set protocol.batchDelay=${delay} --verbose`);
    expect(code).toBe(1);
    expect(out).toContain(window);
    expect(out).toMatch(/update time.*worse/);
    expect(out).toContain("changed since the baseline: settings (protocol)\n");
  }
  const [file, baseline] = [join(folder, "new.yaml"), join(folder, "reports/baselines/new.yaml")];
  const slow = loadScenario(file, { set: ["protocol.batchDelay=400ms"] });
  expect(slow.warmup).toBeGreaterThan(loadScenario(file).warmup);
  expect((await simulateAll(slow, { baseline, jobs: 1 })).scenario.warmup).toBe(loadScenario(file).warmup);
  await expect(assertScenario(slow, { baseline, jobs: 1 })).rejects.toThrow(
    /worse by more than 5 %: update time \+\d+ %\n/,
  );
  expect(readFileSync(baseline, "utf8")).toMatch(/^ {2}auto: \{ warmup: \d+, duration: \d+/m);
});

test.each([
  ["run", ...quick],
  ["compare", "--vary", "cluster.overlay=ring,self-organizing", ...quick],
  ["sweep", "--set", "sweep={ cluster.nodes: [10, 20] }", ...quick],
  ["check", "--update"],
])("%s names version 2 where updates fell into start-up", async (command, ...args) => {
  const { out } = await gossipsim(folderWith(files), [command, "old.yaml", ...args]);
  expect(out.match(/Updates were timed during start-up \(until .*\); `version: 2` adds a warm-up/g)).toHaveLength(1);
});

test.each([
  ["random", "2", true],
  ["random", "1", false],
  ["{ kind: random, seed: 1 }", "2", false],
  ["ring", "2", false],
])("with the overlay %s and %s seeds, one graph is pointed out: %s", async (overlay, seeds, isSaid) => {
  const set = ["--set", `cluster.overlay=${overlay}`, "--set", "workload.0.at=3s", "--seeds", seeds];
  const { out } = await gossipsim(folderWith(files), ["run", "old.yaml", ...set, ...quick]);
  expect(/.*version: 2.*/.exec(out)?.[0].trim()).toBe(
    isSaid ? "All seeds share one random graph; `version: 2` draws a graph for each seed." : undefined,
  );
});

test("the gate fails an application that loses or doubles its first writes", async () => {
  const folder = folderWith({
    "app.mjs": `export default function (node, host) {
      const { edit } = host.options;
      const text = (length) => Array.from({ length }, () => Math.floor(host.random() * 36).toString(36)).join("");
      const profile = (name) => node.addInfo(name + node.id, text(edit === "larger" ? 800 : 400));
      if (edit !== "lost" || node.id > 3) profile("profile:");
      if (edit === "doubled") profile("profile:copy");
      if (edit === "repeated") host.after("4.5 s", () => profile("profile:"));
      const report = () => node.addInfo("usage:" + node.id, text(120));
      host.after(host.random() * 2000, () => host.every("2 s", report));
    }`,
    "app.yaml": `version: 2
seeds: 8
cluster: { nodes: 6, start: { order: ids } }
network: { sites: { latency: 5 ms } }
workload: [{ module: ./app.mjs }]
baseline: { threshold: 5 % }`,
  });
  const check = (...args: string[]) => gossipsim(folder, ["check", "app.yaml", "--allow-code", ...args]);
  await check("--update");
  for (const edit of ["larger", "doubled", "repeated", "lost"]) {
    const { code, out } = await check("--verbose", "--set", `workload.0.options.edit=${edit}`);
    expect(code, out).toBe(1);
    expect(out).toMatch(edit === "lost" ? /published less/ : /start-up bytes.*worse/);
  }
});

test.each([
  ["ring", false],
  ["star", true],
])("the loss of node 1 in a %s needs a cause: %s", async (overlay, hasCause) => {
  const set = ["--set", `cluster.overlay=${overlay}`, "--set", "faults=[{ at: 5 s, crash: 1 }]", "--seeds", "1"];
  const { out } = await gossipsim(folderWith(files), ["run", "new.yaml", ...set, ...quick]);
  expect(/^ {2}cause /m.test(out)).toBe(hasCause);
});

test("a scenario that has outgrown its baseline's duration does not pass", async () => {
  const folder = folderWith({
    "a.yaml": files["new.yaml"].replace("nodes: 20", "nodes: 4, overlay: ring"),
    "late.csv": "time,node,key,size\n0 s,1,t,10 B\n60 s,1,t,2 MiB\n",
  });
  const check = (...args: string[]) => gossipsim(folder, ["check", "a.yaml", ...args]);
  await check("--update");
  for (const edit of [
    "workload.0.at=1min",
    "workload=[{ key: 'rare:{node}', from: all, every: 6 h, size: 1 MiB }]",
    "faults=[{ at: 3 s, churn: { every: 5 min, down: 10 min } }]",
    "workload=[{ replay: late.csv }]",
  ])
    expect(await check("--set", edit)).toMatchObject({ code: 2, err: expect.stringContaining("no longer fits") });
});

const onePublisher = `version: 2
seeds: 3
cluster: { nodes: 8, overlay: ring }
network: { sites: { latency: 5 ms } }
workload: [{ key: x, from: 1, every: 1 s, size: 10 KiB }]
baseline: { threshold: 5 % }`;

test("a shorter period fails, and a longer run hides no slower one", async () => {
  const folder = folderWith({ "scenario.yaml": onePublisher });
  await gossipsim(folder, ["check", "--update"]);
  const check = async (every: string, ...args: string[]) =>
    (await gossipsim(folder, ["check", "--set", `workload.0.every=${every}`, ...args])).out;
  expect(await check("920ms")).toMatch(/^FAILED/);
  expect(await check("2s", "--set", "duration=21s")).toMatch(/^RECORD AGAIN.*all updates .* -50(?:\.0)? %/s);
});

test("a short partition leaves the steady rate as it is without one", async () => {
  const folder = folderWith({ "a.yaml": `${onePublisher.replace("key: x", 'key: "x{seq}"')}\nduration: 70 s` });
  const rateWith = async (faults: string) => {
    const { out } = await gossipsim(folder, ["run", "a.yaml", "--json", "--seed", "1", "--set", `faults=[${faults}]`]);
    return JSON.parse(out).runs[0].metrics["steady.wirePerSecond"];
  };
  const usual = await rateWith("");
  for (const length of [2, 3, 5])
    expect((await rateWith(`{ at: 10 s, for: ${length} s, partition: [[1-4], [5-8]] }`)) / usual).toBeCloseTo(1, 2);
});

test("compare says when --vary overrides a setting", async () => {
  const folder = folderWith({ "a.yaml": onePublisher });
  const args = ["compare", "a.yaml", "--no-charts", "--no-html", "--vary", "cluster.nodes=3,4", "--set"];
  expect((await gossipsim(folder, [...args, "cluster.nodes=5"])).err).toContain('precedence over "cluster.nodes=5"');
  expect((await gossipsim(folder, [...args, "cluster.overlay=star"])).err).not.toContain("precedence");
});

const star = `version: 2
seeds: 2
cluster: { nodes: 4, overlay: star }
network: { sites: { latency: 5 ms } }
workload: [{ key: x, from: 2, every: 1 s, size: 100 B }]
`;

test("the advice for a cluster that is meant to break leads to a check that passes", async () => {
  const folder = folderWith({ "a.yaml": star });
  const check = (...args: string[]) => gossipsim(folder, ["check", "a.yaml", "--no-html", ...args]);
  await check("--update");
  appendFileSync(join(folder, "a.yaml"), "faults: [{ at: 3 s, crash: 1 }]\n");
  const { code, out } = await check();
  expect(code).toBe(1);
  const [line] = /expect: \{[^`]*/.exec(out);
  appendFileSync(join(folder, "a.yaml"), line);
  expect([(await check("--update")).code, (await check("--strict")).code]).toEqual([0, 0]);
});

test("recording warns if it takes the baseline of another file that still exists", async () => {
  const folder = folderWith({ "a's b.yaml": `name: one\n${star}`, "copy.yaml": `name: one\n${star}` });
  const record = async (file: string) => (await gossipsim(folder, ["check", file, "--update", "--no-html"])).err;
  for (const file of ["a's b.yaml", "./a's b.yaml"]) expect(await record(file)).not.toContain("warning");
  expect(await record("copy.yaml")).toMatch(
    /replaces reports\/baselines\/one.yaml, the baseline of (\.\/)?a's b.yaml;/,
  );
  rmSync(join(folder, "copy.yaml"));
  expect(await record("a's b.yaml")).not.toContain("warning");
});

test("a postponed first write is no improvement, and a timer that never fired is named", async () => {
  const folder = folderWith({
    "app.mjs": `export default function (node, host) {
      host.after(host.options.delay ?? 0, () => node.id === 1 && node.addInfo("config", 1));
      host.every("1 s", () => node.addInfo("load:" + node.id, 1));
      host.every("11 min", () => {});
    }`,
    "a.yaml": files["new.yaml"].replace("nodes: 20", "nodes: 4").replace(/\{ key.*\}/, "{ module: ./app.mjs }"),
  });
  const check = (...args: string[]) => gossipsim(folder, ["check", "a.yaml", "--allow-code", ...args]);
  expect((await check("--update")).out).toContain("timer of 11 min never fired");
  const { out } = await check("--set", "workload.0.options.delay=20s");
  expect(out).toContain("config, partly at start-up");
  expect(out).not.toMatch(/config.*better/);
});
