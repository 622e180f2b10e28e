import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { assertScenario, loadScenario } from "../../../src/index.ts";
import { tryScenario } from "../../../src/tools/explore/trial.ts";
import { folderWith, gossipsim, repository } from "../../cli/support.ts";
import { run } from "../../package/support.ts";
import { isRelease } from "../../tier.ts";

const store = join(repository, "test/tools/explore/store/store.yaml");
const command = (folder: string, ...args: string[]) => gossipsim(folder, [...args, "--allow-code", "--no-charts"]);
const hunt = (folder: string, file: string, ...more: string[]) =>
  command(folder, "explore", file, "--faults", "--save", "test/bug.yaml", ...more);
const regression = (folder: string) => assertScenario(join(folder, "test/bug.yaml"), { allowCode: true, jobs: 1 });

describe.each(["no-retry", "resurrect", "restart", "dedup", "storm", "wall-clock"])("the bug %s", (bug) => {
  test.each(isRelease ? [1, 2, 3, 4, 5, 6, 7, 8] : [1, 2, 3])(
    "becomes a test that the fix passes, with seed %i",
    async (seed) => {
      const folder = folderWith();
      const flags = ["--set", `protocol.options.bug=${bug}`, "--seed", `${seed}`, "--runs", "1000"];
      const { code } = await hunt(folder, store, ...flags);
      expect(code).toBe(1);
      const failuresWith = (...set: string[]) => {
        const scenario = loadScenario(join(folder, "test/bug.yaml"), { set });
        return tryScenario(scenario, { seed: scenario.seeds[0] }).failures;
      };
      expect(failuresWith()).not.toEqual([]);
      expect(failuresWith("protocol.options.bug=none")).toEqual([]);
      const [written, shrunk] = [loadScenario(store), loadScenario(join(folder, "test/bug.yaml"))];
      const writesOf = ({ workload }) => workload.map(({ from: _, ...item }) => item);
      expect(writesOf(written)).toEqual(expect.arrayContaining(writesOf(shrunk)));
      expect(shrunk.measure.gauges).toEqual(written.measure.gauges);
      expect(shrunk.duration).toBeGreaterThanOrEqual(written.duration);
    },
  );
});

test("the correct store passes", async () => {
  expect(await hunt(folderWith(), store, "--runs", isRelease ? "1000" : "50")).toMatchObject({ code: 0 });
});

describe("the manual's map", () => {
  const section = readFileSync(join(repository, "docs/protocols.md"), "utf8").split("## Finding bugs")[1];
  const [buggy, scenario, line, output] = [...section.matchAll(/```\w+\n(.*?)```/gs)].map(([, block]) => block);
  const fixed = buggy.replace("// The fix: ", "");
  const project = (code: string, more = "") => folderWith({ "map.mjs": code, "map.yaml": scenario + more });
  const fix = (folder: string, code = fixed) => writeFileSync(join(folder, "map.mjs"), code);

  test("fails as the manual shows, and passes with the fix", async () => {
    const folder = project(buggy);
    expect((await gossipsim(folder, [...line.trim().split(" ").slice(2), "--no-charts"])).out).toContain(output);
    fix(folder);
    await assertScenario(join(folder, "lost-write.yaml"), { allowCode: true });
    expect((await command(folder, "explore", "map.yaml", "--save", "lost-write.yaml")).err).toContain("exists already");
  });

  test("is told that a search without the flag tried no faults", async () => {
    expect((await command(project(buggy), "explore", "map.yaml", "--runs", "2")).out).toContain("no faults; --faults");
  });

  test("fails a test with the shrunk scenario, a page and a command", async () => {
    const folder = project(buggy);
    const cwd = vi.spyOn(process, "cwd").mockReturnValue(folder);
    onTestFinished(() => cwd.mockRestore());
    const { message } = await assertScenario("map.yaml", { allowCode: true, jobs: 1, explore: true }).catch(
      (error) => error,
    );
    const [, text, page, replay] = /\n(version: .*)\npage: (.*)\nreplay: npx gossipsim (.*)/s.exec(message);
    expect(existsSync(join(folder, page))).toBe(true);
    expect((await gossipsim(folder, [...replay.split(" "), "--no-charts"])).code).toBe(1);
    writeFileSync(join(folder, "saved.yaml"), text);
    fix(folder);
    await assertScenario("saved.yaml", { allowCode: true, jobs: 1, explore: { runs: 3 } });
    const protocol = new Function(buggy.replace("export default", "return"))();
    await expect(assertScenario("map.yaml", { protocol, explore: true })).rejects.toThrow("the nodes differ");
    await expect(assertScenario("map.yaml", { explore: { run: 5 } })).rejects.toThrow("expected runs or seed");
  });

  test("is slow and not wrong with a rare repair, unless the user sets the time to recover", async () => {
    const slow = fixed.replace("1e9", "70e9");
    expect(await hunt(project(slow), "map.yaml", "--runs", "30")).toMatchObject({
      code: 0,
      out: expect.stringMatching(/slow +\d+ runs? needed more than 20 s/),
    });
    expect((await hunt(project(slow, "explore: { recovery: 20 s }"), "map.yaml")).code).toBe(1);
  });

  test("is not accused of a repair that comes every half hour, and its bug's test waits for a slow fix", async () => {
    expect((await hunt(project(fixed.replace("1e9", "1800e9")), "map.yaml", "--runs", "16")).code).toBe(0);
    const folder = project(buggy);
    expect((await hunt(folder, "map.yaml")).code).toBe(1);
    fix(folder, fixed.replace("1e9", "300e9"));
    await regression(folder);
  });

  test("is held to a budget only if that leaves room for repair", async () => {
    // A healthy run sends 30 writes of 32 bytes to at most five nodes: 4,800 bytes.
    const greeting = buggy.replace("// The fix:", "if (host.life > 1) host.send(1 + (host.id % 2), [], 20_000); //");
    const limit = (max) => ["--set", `expect={ bytes.total: { max: ${max} } }`, "--set", "expect.invariants="];
    const within = (max) => hunt(project(greeting), "map.yaml", ...limit(max), "--runs", "16");
    expect(await within("5 kB")).toMatchObject({ code: 0, out: expect.stringContaining("faults: bytes.total") });
    expect((await within("15 kB")).code).toBe(1);
  });

  test("is not accused of a gauge that only the longer run takes beyond its limit", async () => {
    const code = fixed.replace("const repair = () => {", '$& host.gauge("age", host.now() / 1e9);');
    const folder = project(code, "explore: { recovery: 60 s }");
    const result = await hunt(folder, "map.yaml", "--set", "expect={ gauge.age.max: { max: 65 } }", "--runs", "3");
    expect(result).toMatchObject({ code: 0, out: expect.stringContaining("unjudged") });
  });

  test("is told, as an object, that its state outlives a run", async () => {
    const code = fixed
      .replace("export default", "const disks = []; return")
      .replace("new Map()", "(disks[host.id] ??= new Map())");
    const options = { protocol: new Function(code)(), explore: { runs: 2 } };
    await expect(assertScenario(join(project(fixed), "map.yaml"), options)).rejects.toThrow("keeps state");
  });

  test("is not accused of writes that are under way at the end", async () => {
    const busy = "workload=[{ key: k, from: all, size: 8 B, at: 999 ms, every: 1 s }]";
    expect((await hunt(project(fixed), "map.yaml", "--set", busy, "--runs", "8")).code).toBe(0);
  });

  test("hands over a storm that would never end as a run that does", async () => {
    const echo = "=> host.life > 1 ? [1, 2].forEach(() => host.send(host.id, entries, 8)) : merge(entries) }";
    const folder = project(fixed.replace("=> merge(entries) }", echo), "explore: { faults: [crash] }");
    expect((await hunt(folder, "map.yaml", "--runs", "2", "--shrink", "0")).out).toContain("a storm of messages");
    await expect(regression(folder)).rejects.toThrow("abandoned after");
    fix(folder);
    await regression(folder);
  });

  test("gets a page up to a failed assertion", async () => {
    const folder = project(buggy.replace("// The fix:", 'host.after(9e9, () => { throw new Error("too late"); }); //'));
    expect((await command(folder, "run", "map.yaml")).out).toContain("reports/map-failure.html");
    expect(readFileSync(join(folder, "reports/map-failure.html"), "utf8")).toContain("too late");
  });

  test("is searched over listed faults, and found from the report when --set names it", async () => {
    const folder = project(buggy, "explore: { vary: { faults: [[{ crash: 2, at: 55 s, restart: 4.9 s }]] } }");
    expect((await command(folder, "explore", "map.yaml", "--set", "protocol.module=./map.mjs")).code).toBe(1);
    fix(folder);
    expect((await command(folder, "run", "reports/map-explore/worst.yaml")).code).toBe(0);
  });
});

test("the template passes, and a bug in it that only deliveries show becomes a test that the template passes", async () => {
  const folder = folderWith();
  await gossipsim(folder, ["init", "--template", "protocol"]);
  const small = ["--set", "cluster.nodes=6"];
  expect(await hunt(folder, "scenario.yaml", ...small, "--runs", "16")).toMatchObject({ code: 0 });
  const file = join(folder, "push.mjs");
  const correct = readFileSync(file, "utf8").replace(/host\.state.*/, "");
  writeFileSync(file, correct.replace("items.filter(isNew)", "host.life > 1 ? [] : $&"));
  expect((await hunt(folder, "scenario.yaml", ...small, "--set", "duration=20 s")).code).toBe(1);
  writeFileSync(file, correct);
  await regression(folder);
});

test("a program is not accused of what it may have on its disk, but of what it never had", async () => {
  const program = `import { createSocket } from "node:dgram";
    export default (host) => {
      const socket = createSocket("udp4").bind(9).on("message", (value) => host.deliver(value));
      return { disk: host.dataDir, publish: (key, value) => socket.send(value, 9, host.addressOf(2)) };
    };`;
  const crashAt = (at) => {
    const fields = {
      ...{ name: "p", duration: "40 s", protocol: { program: "p.mjs" }, cluster: { nodes: 2 } },
      network: { sites: { latency: "1 ms" } },
      workload: [{ key: "k", from: 1, at: "2 s", size: "32 B" }],
      expect: { invariants: "converge" },
      explore: { vary: { faults: [[{ crash: 2, at, restart: "2 s" }]] } },
    };
    const folder = folderWith({ "p.mjs": program, "p.yaml": JSON.stringify(fields) });
    const line = "explore p.yaml --runs 2 --shrink 0 --allow-code --no-charts";
    return run(folder, "node", [join(repository, "dist/bundle/gossipsim.js"), ...line.split(" ")]);
  };
  expect(await crashAt("5 s")).toMatchObject({ code: 0, out: expect.stringMatching(/unjudged .* its disk/) });
  expect(await crashAt("1 s")).toMatchObject({ code: 1, out: expect.stringContaining("node 2 lacks k") });
});

test("a key that invented crashes wipe from every node is a bug only if `expect` limits lost keys", async () => {
  const huntWith = (limits: object) => {
    const fields = {
      ...{ version: 2, duration: "60 s", protocol: "gossipsim", nodes: 3, network: { latency: "1 ms" } },
      workload: [{ key: "k{node}", from: "all", at: "1 s", size: "16 B" }],
      expect: { invariants: "converge", ...limits },
      explore: { faults: ["crash"] },
    };
    return hunt(folderWith({ "s.yaml": JSON.stringify(fields) }), "s.yaml", "--runs", "60", "--jobs", "1");
  };
  expect(await huntWith({ "readable.lost": { max: 0 } })).toMatchObject({ code: 1 });
  expect(await huntWith({})).toMatchObject({ code: 0 });
});
