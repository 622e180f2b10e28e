// Ordinary questions, asked through the command line.

import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { folderWith, gossipsim } from "../../cli/support.ts";

const cases = join(import.meta.dirname, "cases");
const files = Object.fromEntries(readdirSync(cases).map((name) => [name, readFileSync(join(cases, name), "utf8")]));
files["repair-once.mjs"] = files["repair.mjs"].replace("host.after(1e9, tick);", "");

async function ask(line, folder = folderWith(files)) {
  const options = ["--allow-code", "--no-html", ...(line.startsWith("check") ? [] : ["--no-charts"])];
  const { code, out, err } = await gossipsim(folder, [...line.split(" "), ...options]);
  const row = (label, hasRatios = false) =>
    out
      .split("\n")
      .map((text) =>
        text
          .replace(/^ {2}(?:delivery|whole run|before the fault|before|fault|time|traffic|other) /, "")
          .trim()
          .replace(/ (?:[\d.,]+×|≈)(?= |$)/g, (ratio) => (hasRatios ? `${ratio} ` : "  "))
          .trimEnd()
          .split(/ {2,}/),
      )
      .find(([first]) => first === label)
      ?.slice(1);
  return { code, out, err, row, words: out.replace(/\s+/g, " ") };
}

async function recorded(file, changed = {}) {
  const folder = folderWith({ ...files, ...changed });
  expect((await ask(`check ${file} --update`, folder)).code).toBe(0);
  return (options) => ask(`check ${file} ${options}`, folder);
}

describe("compare", () => {
  test("fits four healthy topologies into 24 lines of 100 columns, without a caveat", async () => {
    const { out, err, row } = await ask("compare overlays --vary cluster.overlay=ring,star,tree,random --seeds 5");
    // The line with the chart's path is left out here.
    expect(out.trimEnd().split("\n").length).toBeLessThanOrEqual(23);
    expect(out).not.toMatch(/.{101}|[~>] |remark|--seeds/);
    expect([err, row("topology"), row("busiest node per update", true)[1]]).toEqual([
      "",
      ["ring", "star", "tree", "random"],
      expect.stringMatching(/ KiB [\d.]+×$/),
    ]);
    expect(out).toMatch(/busiest node per update.*\n? *node 1/);
    // A hundred hops of 5 ms, each after 10 ms of batching.
    expect(row("update time")[0]).toBe("1.50 s");
  });

  test("shows the slow updates of a partition, and does not call it best", async () => {
    const { row, words } = await ask("compare two-regions.yaml --set faults= --seeds 10");
    expect(row("slowest update")).toEqual([expect.stringMatching(/^[\d.]+ s$/), "–"]);
    expect(row("median update")).toEqual([expect.stringMatching(/ ms$/), expect.stringMatching(/ ms$/)]);
    expect(words).not.toMatch(/best|better/);
  });

  test("shows what loss does to the tail, and any other metric on request", async () => {
    const { row } = await ask("compare tail.yaml --vary network.loss=0%,5% --seeds 3 --metric hops.max");
    expect(row("slow update (p99)", true)[1]).toMatch(/×$/);
    expect(row("hops at arrival, max")).toEqual(["9", "9"]);
    expect(await ask("compare tail.yaml --set duration=9s --metric hops")).toMatchObject({
      code: 2,
      err: expect.stringContaining("hops.p50"),
    });
  });

  test("names the hub of a star", async () => {
    const { row } = await ask("compare hub.yaml --vary cluster.overlay=star,tree --seeds 3");
    expect(row("busiest node, steady", true)[0]).toMatch(/^node 1: .* \d\d×$/);
  });

  test("calls no side best for having lost nodes", async () => {
    const { words } = await ask(
      'compare tail.yaml --set-both duration=20s --seeds 5 --set faults=[{"at":3s,"crash":8-10}]',
    );
    expect(words).toMatch(/all nodes, afterwards – [\d.~ ]+KiB\/s/);
    expect(words).not.toMatch(/best|better/);
  });

  test.each([
    "compare hub.yaml --metric bytes.busiestNode",
    "run hub.yaml --set expect.bytes.busiestNode.max=9",
    "tune hub.yaml --minimize bytes.busiestNode",
  ])("does not take a node's id for its load: %s", async (line) => {
    expect(await gossipsim(folderWith(files), line.split(" "))).toMatchObject({
      code: 2,
      err: expect.stringContaining("its rate is bytes.wirePerSecondPerNode.max"),
    });
  });

  test("has the readable keys among its details", async () => {
    const { row } = await ask(
      "compare tail.yaml --set-both workload.0.every=2s --set workload.0.ttl=1s --seeds 3 --verbose",
    );
    const [long, short] = row("readable keys").map(Number);
    expect(short).toBeLessThan(0.6 * long);
  });

  test("shows the updates that a thin link skips", async () => {
    const { row } = await ask("compare thin.yaml --vary workload.0.every=200ms,25ms");
    expect(row("skipped")).toEqual(["0 %", expect.stringMatching(/^[34]\d/)]);
  });

  test("shows when start-up decides the bytes, and keeps them apart after a warm-up", async () => {
    const line = "compare tail.yaml --vary cluster.overlay=ring,tree --set cluster.nodes=40 --set duration=8s";
    expect((await ask(`${line} --verbose`)).row("your keys' share")).toHaveLength(2);
    const { words } = await ask(`${line} --set warmup=auto`);
    expect((await ask(`${line} --set warmup=auto --verbose`)).row("start-up bytes")).toHaveLength(2);
    expect(words).not.toContain("your keys' share");
  });

  test("says that a protocol without repair is much slower", async () => {
    const { row } = await ask("compare repair.yaml --set protocol.module=repair-once.mjs --seeds 10");
    expect(row("slow update (p99)", true)[1]).toMatch(/×$|unfinished|^> /);
  });
});

describe("sweep", () => {
  test("recommends the overlay on which the user's key is fastest", async () => {
    const { words } = await ask("sweep config.yaml");
    expect(words).toMatch(/best: --set cluster.overlay=tree/);
  });

  test("shows what fan-out does to the user's updates", async () => {
    const { words } = await ask("sweep fanout.yaml --set sweep.protocol.gossipNodes=[1,6]");
    expect(words).toMatch(/(?:median update|update time) [\d.]+ m?s [\d.]+× [\d.]+ ms [a-z]/);
  });
});

describe("check", () => {
  test.each([
    ["tail.yaml", "network.loss=2%"],
    ["repair.yaml", "protocol.module=repair-once.mjs"],
  ])("fails %s for its slow updates with %s", async (file, setting) => {
    const check = await recorded(file, { [file]: `${files[file]}seeds: 12\n` });
    expect(await check(`--set ${setting}`)).toMatchObject({
      code: 1,
      out: expect.stringMatching(/^FAILED.*(?:slow|mean) update[^\n]*worse/s),
    });
  });

  test("fails a registry that loses or leaks its endpoints", async () => {
    const check = await recorded("registry.yaml");
    const bugs = {
      ttl: "readable.keys",
      delete: "readable.keys",
      "one-key": "readable.keys",
      leak: "readable.growth",
      silent: "workload.kinds",
    };
    for (const [bug, metric] of Object.entries(bugs)) {
      const { code, out } = await check(`--set workload.0.options.bug=${bug} --reporter json`);
      expect([code, JSON.parse(out).scenarios[0].baseline.gate.lapses[0].metric]).toEqual([1, metric]);
    }
  });

  test("sees a rate behind a large first write, and a rare key behind a frequent one", async () => {
    const check = await recorded("service.yaml");
    const withBug = async (bug) => (await check(`--set workload.0.options.bug=${bug}`)).words;
    expect(await withBug("big")).toMatch(/^FAILED.*worse by more than 20 %: bytes per update, load:\* \+/);
    expect(await withBug("freeze")).toMatch(/^FAILED.*the updates of config fell from 4 to 1/);
    expect(await withBug("grow")).toMatch(/^FAILED.*bytes per update, load:\* \+/);
  });

  test("does not call the loss of half the nodes an improvement", async () => {
    const check = await recorded("tail.yaml", { "tail.yaml": `${files["tail.yaml"]}seeds: 5\n` });
    expect((await check('--set faults=[{"at":3s,"crash":6-10}]')).words).toMatch(
      /^RECORD AGAIN .*changed in its faults/,
    );
  });

  test("passes later writes, which move only a rate that is not steady", async () => {
    const check = await recorded("late-fault.yaml");
    const { code, row } = await check("--strict --set workload.0.at=5s");
    expect([code, row("all nodes, steady")[1][0]]).toEqual([0, "~"]);
  });

  test.each(["baseline: { threshold: 5 % }\n", ""])(
    "is broken without any delivery, unless that is expected: %s",
    async (mode) => {
      const dead = files["dead.yaml"].replace(/^baseline.*\n/m, mode);
      expect(await ask("check dead.yaml --update", folderWith({ ...files, "dead.yaml": dead }))).toMatchObject({
        code: 1,
        out: expect.stringMatching(/every node is down/),
      });
      const expected = await recorded("dead.yaml", {
        "dead.yaml": `${dead}expect: { dissemination.deliveries: { max: 0 } }\n`,
      });
      expect((await expected("--strict")).code).toBe(0);
    },
  );
});
