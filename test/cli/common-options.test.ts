import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { inflateSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { remarksBeforeRun } from "../../src/cli/remarks.ts";
import { defineScenario, metricOf, simulate } from "../../src/index.ts";
import { folderWith, gossipsim, tiny } from "./support.ts";

const small = "--set cluster.nodes=3 --set duration=6s";
const run = (command: string, folder = folderWith(), io = {}) =>
  gossipsim(folder, command, { textWidth: () => 1000, ...io });

test.each([
  ["run --nodes 50", "--set cluster.nodes=50"],
  ["compare --overlay ring", "--set cluster.overlay=ring"],
  ["play --network.loss=1%", "network.loss=1%"],
  ["sweep --set cluster.nodes=5", "--vary nodes=10,20"],
  ["compare --vary seed=1,2 --open --json", "add --out"],
  ["check --open --no-html", "--no-html leaves out"],
])("%s points to %s", async (command, hint) => {
  expect(await run(command)).toMatchObject({ code: 2, err: expect.stringContaining(hint) });
});

const searches = [
  "tune --minimize bytes.wire --runs 20 --seeds 2 --confirm 2 --no-charts",
  "explore --runs 2 --shrink 0 --no-charts",
  "explain --metric membership.time",
  "verify",
  "sweep --set sweep.cluster.nodes=[3,4] --no-charts --no-html",
];

test.each(searches)("%s runs without a file", { tags: "slow" }, async (command) => {
  // With random phases, so short a run would publish nothing, which no setting can repair.
  const phase = command.startsWith("tune") ? " --set workload.0.phase=fixed" : "";
  const { code, out, err } = await run(`${command} ${small}${phase}`);
  expect({ code, err }).toEqual({ code: 0, err: expect.stringContaining("no scenario file; the defaults are") });
  expect(out).not.toContain("(defaults)");
});

test.each(["play", "play s.yaml"])("%s --set changes the page's scenario", { tags: "slow" }, async (command) => {
  const folder = folderWith({ "s.yaml": tiny });
  await run(`${command} --set cluster.nodes=30`, folder);
  const [, data] = /id="[^"]*start"[^>]*>([^<]*)/.exec(readFileSync(join(folder, "playground.html"), "utf8"))!;
  expect(inflateSync(Buffer.from(data!, "base64")).toString()).toContain("nodes: 30");
});

test.each([
  `compare --vary cluster.overlay=ring,star ${small} --no-charts`,
  `sweep --set sweep.cluster.nodes=[3,4] ${small} --no-charts --pages 0`,
  "check s.yaml --no-baselines",
  "check s.yaml --no-baselines --reporter html=other.html",
])("%s --open opens the page that it wrote", { tags: "slow" }, async (command) => {
  const folder = folderWith({ "s.yaml": tiny });
  const { code, err } = await run(`${command} --open`, folder, { env: { BROWSER: join(folder, "missing") } });
  expect(code).toBe(0);
  expect(existsSync(/open (\S+\.html) in a browser/.exec(err)![1]!)).toBe(true);
});

describe("remarks", () => {
  const files = {
    "s.yaml": `${tiny.replace("nodes: 2", "nodes: 3, overlay: ring, join: line")}workload: [use: cockroach-25.4]\n`,
  };
  const commands = [
    "run --no-charts",
    "run --verbose --no-charts",
    "compare --vary cluster.nodes=3,4 --no-charts",
    "check --no-baselines",
    "play",
    ...searches,
  ];

  test.each(commands)("%s shows each once, before anything else", { tags: "slow" }, async (command) => {
    let text = "";
    const print = (more: string) => {
      text += more;
    };
    await run(`${command} s.yaml`, folderWith(files), { out: print, err: print });
    expect(text).toMatch(/^remark: .*join.* is ignored.*\nremark: the workload is that of/);
    expect(text.match(/is ignored|the workload is that of/g)).toHaveLength(2);
  });

  test.each(["compare --vary cluster.join=first,line", "sweep --set sweep.cluster.join=[first,line] --no-html"])(
    "%s names the variant, and keeps its JSON clean",
    { tags: "slow" },
    async (command) => {
      const { out, err } = await run(`${command} s.yaml --json --no-charts`, folderWith(files));
      expect(JSON.parse(out)).toHaveProperty("format");
      expect(err).toMatch(/^remark: \((cluster\.)?join=line\) .*is ignored/m);
      expect((await run(`${command} s.yaml --quiet --no-charts`, folderWith(files))).err).toBe("");
    },
  );

  test("a large cluster keeps the default preset, and is told what that costs", { tags: "slow" }, () => {
    const star = (nodes: number, protocol = {}) =>
      defineScenario({
        name: "star",
        duration: "4 s",
        protocol,
        cluster: { nodes, overlay: "star" },
        network: { sites: { latency: "5 ms" } },
        workload: [{ key: "k", from: 1, at: "3.5 s", size: "8 B" }],
        measure: { from: "3.4 s" },
      });
    expect(remarksBeforeRun(star(100))).toEqual([
      expect.stringMatching(/cockroach-2\.1.*1\.37 KiB.*preset=cockroach-25\.4/),
    ]);
    const measured = simulate(star(100));
    expect(metricOf(measured, "bytes.stamps")! / metricOf(measured, "bytes.messages")! / 1024).toBeCloseTo(1.37, 1);
    const others = [star(20), star(100, { preset: "cockroach-2.1" }), star(100, { preset: "cockroach-25.4" })];
    expect(others.flatMap(remarksBeforeRun)).toEqual([]);
  });
});
