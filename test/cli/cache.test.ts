import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test, vi } from "vitest";
import { createInlineSimulator } from "../../src/runner/threads/inline-simulator.ts";
import fc from "../property.ts";
import { isRelease } from "../tier.ts";
import { cached, filesIn, small } from "./cache-support.ts";
import { folderWith, gossipsim } from "./support.ts";

const run = ["run", "a.yaml", "--no-charts"];
const json = ["run", "a.yaml", "--json"];

describe("a finished run", () => {
  test("is reused, also under another name, and gives the same files", async () => {
    const folder = folderWith({ "a.yaml": small });
    await cached(folder, run);
    const renamed = [...run, "--set", "name=b", "--set", "description=Other", "--seeds", "2"];
    const again = await cached(folder, renamed);
    expect(again).toMatchObject({ code: 0, simulated: [2], err: "gossipsim: reused 1 of 2 runs from the cache\n" });
    const files = filesIn(folder, "reports/b");
    expect(Object.keys(files)).toContain("recording.bin");
    expect(await cached(folder, [...renamed, "--no-cache"])).toMatchObject({ simulated: [1, 2], out: again.out });
    expect(filesIn(folder, "reports/b")).toEqual(files);
  });

  test("is judged by today's limit", async () => {
    const folder = folderWith({ "a.yaml": small });
    const limit = (max: string) => `expect={ dissemination.t99.max: { from: 2 s, max: ${max} } }`;
    const check = (max: string) =>
      cached(folder, ["check", "a.yaml", "--no-baselines", "--no-html", "--set", limit(max)]);
    expect(await check("1 s")).toMatchObject({ code: 0, simulated: [1] });
    expect(await check("1 ms")).toMatchObject({ code: 1, simulated: [] });
  });

  test("serves a further side, and the first event that differs", { tags: "slow" }, async () => {
    const folder = folderWith({ "a.yaml": small });
    const compare = (sides: string) =>
      cached(folder, ["compare", "a.yaml", "--json", "--vary", `cluster.overlay=${sides}`]);
    const first = await compare("ring,star");
    expect(first.replays).toBeGreaterThan(0);
    expect(await compare("ring,star")).toMatchObject({ simulated: [], replays: 0, out: first.out });
    expect((await compare("ring,star,line")).simulated).toEqual([1]);
  });

  test("gives a sweep its pages", { tags: "slow" }, async () => {
    const folder = folderWith({ "a.yaml": `${small}seeds: 2\nsweep: { cluster.nodes: [3, 4] }\n` });
    const sweep = ["sweep", "a.yaml", "--no-charts", "-q"];
    expect((await cached(folder, sweep)).simulated).toEqual([1, 1, 2, 2]);
    expect((await cached(folder, sweep)).simulated).toEqual([]);
    expect((await cached(folder, [...sweep, "--no-cache", "--out", "fresh"])).simulated).toEqual([1, 1, 2, 2]);
    expect(filesIn(folder, "reports/a-sweep")).toEqual(filesIn(folder, "fresh/a-sweep"));
  });

  test("is repeated for a sweep's pages in no more threads than --jobs", { tags: "slow" }, async () => {
    const folder = folderWith({ "a.yaml": `${small}seeds: 1\nsweep: { cluster.nodes: [3, 4, 5] }\n` });
    const sweep = ["sweep", "a.yaml", "--no-charts", "-q", "--jobs", "2"];
    await gossipsim(folder, [...sweep, "--no-html"]);
    const createSimulator = vi.fn(async (_: { max: number }) => createInlineSimulator());
    expect(await gossipsim(folder, sweep, { cores: 8, createSimulator })).toMatchObject({ code: 0 });
    expect(createSimulator.mock.calls.map(([{ max }]) => max)).toEqual([2]);
  });

  test("is repeated once for a recording or a window that it lacks, and then has both", { tags: "slow" }, async () => {
    const folder = folderWith({ "a.yaml": small });
    const windowed = [...json, "--set", "expect={ bytes.total: { from: 1 s, max: 1 MB } }"];
    const counts = [];
    for (const args of [json, run, windowed, run, windowed, json])
      counts.push((await cached(folder, args)).simulated.length);
    expect(counts).toEqual([1, 1, 1, 0, 0, 0]);
  });

  test("is repeated for files that only a run can write", { tags: "slow" }, async () => {
    const folder = folderWith({ "a.yaml": small });
    for (const more of [[], ["--export", "a.jsonl"], ["--status", "1s"]]) await cached(folder, [...run, ...more]);
    expect(["a.jsonl", "reports/a/status.zip"].map((file) => existsSync(join(folder, file)))).toEqual([true, true]);
  });
});

describe("no result is stale", () => {
  const options = { numRuns: isRelease ? 20 : 2 };
  const base = "name: a\nduration: 2 s\n";
  const lan = "network: { sites: { latency: 1 ms } }\n";
  const plain = `${base}cluster: { nodes: 4 }\n`;
  const setting = (text: (n: number) => string) => (n: number) => ({
    "base.yaml": small,
    "a.yaml": `extends: base.yaml\nname: a\n${text(n)}`,
  });
  const inputs: Record<string, (n: number) => Record<string, string>> = {
    seed: setting((n) => `seed: ${n}`),
    duration: setting((n) => `duration: ${n} s`),
    stop: setting((n) => `stop: { when: membership, settle: ${n} ms }`),
    cluster: setting((n) => `cluster: { nodes: ${n} }`),
    network: setting((n) => `network: { sites: { latency: ${n} ms } }`),
    host: setting((n) => `host: { cores: ${n} }`),
    protocol: setting((n) => `protocol: { batchDelay: ${n} ms }`),
    workload: setting((n) => `workload: [{ key: k, from: 1, size: ${n} B }]`),
    faults: setting((n) => `faults: [{ at: 1 s, crash: ${n} }]`),
    measure: setting((n) => `measure: { deadline: ${n} ms }`),
    invariants: setting(
      (n) => `duration: 50 s\n${n === 2 ? "" : `expect: { invariants: ${n === 3 ? "hold" : "converge"} }`}`,
    ),
    "extended file": (n) => ({ "a.yaml": "extends: base.yaml\nname: a", "base.yaml": small.replace("64 B", `${n} B`) }),
    "overlay file": (n) => ({
      "a.yaml": `${base}${lan}cluster: { nodes: 4, overlay: { file: f.txt } }`,
      "f.txt": `2 3\n3 4\n1 ${n}\n`,
    }),
    "join file": (n) => ({
      "a.yaml": `${base}${lan}cluster: { nodes: 4, join: { file: f.csv } }`,
      "f.csv": `node,knows\n1,${n}\n2,1\n3,1\n4,1\n`,
    }),
    "latency table": (n) => ({
      "a.yaml": `${plain}network: { sites: { rtt: f.csv } }`,
      "f.csv": `,x,y\nx,1,${n}0\ny,${n}0,1\n`,
    }),
    "graph of sites": (n) => ({
      "a.yaml": `${plain}network: { sites: { graphml: f.gml } }`,
      "f.gml": `graph [ node [ id 0 label "x" Latitude 1 Longitude 1 ] node [ id 1 label "y" Latitude ${n} Longitude 1 ] edge [ source 0 target 1 ] ]`,
    }),
    "jitter table": (n) => ({
      "a.yaml": `${plain}network: { sites: { latency: 1 ms }, jitter: { kind: empirical, file: f.csv } }`,
      "f.csv": `ms\n1\n${n}\n`,
    }),
    "latency changes": (n) => ({
      "a.yaml": `${plain}network: { sites: { names: [x, y], latency: 1 ms }, latencyChanges: f.csv }`,
      "f.csv": `time,from,to,latency\n1 s,x,y,${n} ms\n`,
    }),
    trace: (n) => ({
      "a.yaml": `${plain}${lan}workload: [{ replay: f.csv }]`,
      "f.csv": `time,node,key,size,ttl\n1 s,1,k,${n} B,\n`,
    }),
  };

  test.for(Object.entries(inputs))("after a change of the %s", { tags: "slow" }, async ([, filesOf]) => {
    const property = fc.property(fc.shuffledSubarray([2, 3, 4], { minLength: 2 }), async (values) => {
      const folder = folderWith();
      for (const [turn, value] of [...values, values[0]!].entries()) {
        for (const [name, text] of Object.entries(filesOf(value))) writeFileSync(join(folder, name), text);
        const { simulated, err } = await cached(folder, json);
        expect(simulated, err).toHaveLength(turn < values.length ? 1 : 0);
      }
    });
    await fc.assert(property, options);
  });

  test("whichever expectations the run was made with", { tags: "slow" }, async () => {
    const ms = fc.constantFrom(1, 30, 2000);
    const expectation = fc.oneof(
      ms.map((n) => `dissemination.t99.max: { max: ${n} ms }`),
      ms.map((n) => `dissemination.t100.max: { max: ${n} ms, share: 90 % }`),
      ms.map((n) => `dissemination.t50.p50: { max: ${n} ms, keys: "*", from: 1 s }`),
      ms.map((n) => `steady.bytesPerSecond: { max: ${n} KiB/s, to: 3 s }`),
      ms.map((n) => `bytes.total: { max: ${n} KiB, nodes: [2] }`),
      fc.constantFrom("dissemination.delivered: { min: 100 % }", "recovery.bytes: { max: 2 }"),
    );
    const lists = fc.array(fc.uniqueArray(expectation, { selector: (text) => text.split(":")[0] }), {
      minLength: 4,
      maxLength: 4,
    });
    const fault = fc.constantFrom("crash: 2", "pause: 3, for: 1 s", "partition: [[1], rest]");
    const preset = fc.constantFrom("cockroach-2.1", "memberlist-lan", "gossipsim");
    let reused = 0;
    const property = fc.property(lists, fault, preset, async (all, fault, preset) => {
      const folder = folderWith({
        "a.yaml": `${small}faults: [{ at: 2.5 s, ${fault} }]\nprotocol: { preset: ${preset} }`,
      });
      for (const list of all) {
        const args = [...json, "--set", `expect={ ${list.join(", ")} }`];
        const [warm, cold] = [await cached(folder, args), await cached(folder, [...args, "--no-cache"])];
        expect(cold.simulated, cold.err).toEqual([1]);
        expect([warm.code, warm.out]).toEqual([cold.code, cold.out]);
        reused += 1 - warm.simulated.length;
      }
    });
    await fc.assert(property, { ...options, numRuns: 10 * options.numRuns });
    expect(reused).toBeGreaterThan(10);
  });

  test("users' code always runs, and verify keeps nothing", { tags: "slow" }, async () => {
    const app = small.replace(/workload.*/, "workload: [{ module: app.mjs }]");
    const folder = folderWith({
      "a.yaml": small,
      "b.yaml": app,
      "app.mjs": 'export default (node) => void node.addInfo("k:" + node.id, 1);',
    });
    const check = ["check", "b.yaml", "--no-baselines", "--allow-code"];
    for (const _ of [1, 2]) expect(await cached(folder, check)).toMatchObject({ code: 0, simulated: [1] });
    expect((await cached(folder, ["verify", "a.yaml"])).code).toBe(0);
    expect(existsSync(join(folder, "cache"))).toBe(false);
  });
});

describe("a broken cache costs only time", () => {
  test("a damaged entry is replaced", async () => {
    const folder = folderWith({ "a.yaml": small });
    const { out } = await cached(folder, json);
    const file = join(folder, "cache", readdirSync(join(folder, "cache"))[0]!);
    writeFileSync(file, readFileSync(file).subarray(0, 100));
    expect(await cached(folder, json)).toMatchObject({ out, err: "", simulated: [1] });
    expect(await cached(folder, json)).toMatchObject({ out, simulated: [] });
  });

  test("a folder that cannot be written gets one warning", async () => {
    const { code, err } = await cached(folderWith({ "a.yaml": small, cache: "" }), [...json, "--seeds", "2"]);
    expect(code).toBe(0);
    expect(err).toMatch(/^gossipsim: runs are not cached: cannot write to .*\n$/);
  });
});
