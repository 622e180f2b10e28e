import { AssertionError } from "node:assert";
import { execSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { assertScenario, defineScenario, loadScenario, parseScenario, simulate } from "../../src/index.ts";
import { folderWith, gossipsim } from "../cli/support.ts";

const fields = {
  name: "a",
  duration: "6 s",
  seeds: 3,
  cluster: { nodes: 3, overlay: "star" },
  network: { sites: { latency: "5 ms" } },
  workload: [{ module: "./app.mjs" }],
};
const writer =
  (bytes = 20) =>
  (node, host) =>
    void host.every("1 s", () => node.addInfo(`k:${node.id}`, "x".repeat(bytes)));
const app = writer();
const source = 'export default (node, host) => void host.every("1 s", () => node.addInfo("k:" + node.id, 1));';
const threaded = { allowCode: true, jobs: 1 };
const partition = "faults=[{ at: 3 s, partition: [[3], [rest]] }]";

let folder: string;
beforeEach(() => {
  folder = folderWith({
    "a.yaml": JSON.stringify(fields),
    "gate.yaml": "{ extends: a.yaml, seeds: null, baseline: { threshold: 20 % } }",
    "app.mjs": source,
  });
  vi.spyOn(process, "cwd").mockReturnValue(folder);
  vi.stubEnv("GOSSIPSIM_UPDATE", "");
});
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});

async function failureOf(...args: Parameters<typeof assertScenario>): Promise<AssertionError> {
  const error = await assertScenario(...args).then(
    () => "passed",
    (error) => error,
  );
  expect(error).toBeInstanceOf(AssertionError);
  return error;
}

describe("without a baseline", () => {
  test("a healthy cluster passes with all its seeds, and writes nothing", async () => {
    const { runs } = await assertScenario(pathToFileURL(join(folder, "a.yaml")), { app });
    expect(runs.map(({ seed }) => seed)).toEqual([1, 2, 3]);
    expect(existsSync(join(folder, "reports"))).toBe(false);
  });

  const throwing = (node, host) => {
    vi.spyOn(process, "emitWarning").mockImplementation(() => {});
    node.subscribe("k:", () => JSON.parse("{"));
    app(node, host);
  };
  test.each([
    ["bytes.wire", app, ["expect.bytes.wire.max=1KiB"], "expect.bytes.wire.max=1MiB"],
    ["app.errors", throwing, [], "expect.app.errors.max=1000"],
    ["none of your keys", () => {}, [], "expect.workload.updates.max=0"],
    ["did not reach every node", app, [partition], "expect.dissemination.delivered.min=10%"],
    ["nothing reached", app, ["faults=[{ at: 0.5 s, crash: [2, 3] }]"], "expect.dissemination.deliveries.max=0"],
  ])("fails with '%s', unless expect allows it", async (reason, app, set, allowance) => {
    expect((await failureOf("a.yaml", { app, set })).message.split("\n")[0]).toContain(reason);
    await assertScenario("a.yaml", { app, set: [...set, allowance] });
  });

  test("a cluster that dies after some deliveries fails, unless it may be empty", async () => {
    const set = ["faults=[{ at: 3.5 s, crash: all }]"];
    expect((await failureOf("a.yaml", { app, set })).message).toMatch(/^a: every node is down/);
    await assertScenario("a.yaml", { app, set, allowEmpty: true });
  });

  test("a cluster that is paused for good fails", async () => {
    const set = ["faults=[{ at: 3.5 s, pause: all }]"];
    expect((await failureOf("a.yaml", { app, set })).message).toMatch(/^a: every node is down or paused/);
  });

  test.each(["min: 100 %, to: 2.5 s", "min: 10 %, nodes: [1]", "max: 100 %"])(
    "a limit of { %s } allows no loss elsewhere",
    async (limit) => {
      const set = [partition, `expect.dissemination.delivered={ ${limit} }`];
      expect((await failureOf("a.yaml", { app, set })).message).toMatch(/^a: \d+ of 45 updates did not reach/);
    },
  );

  test("allowing the loss of some keys does not allow that of others", async () => {
    const publishing = (at: string) => (node, host) => {
      app(node, host);
      host.after(at, () => node.addInfo(`other:${node.id}`, 1));
    };
    const set = [partition, 'expect.dissemination.delivered={ keys: "k:*", min: 10 % }'];
    await assertScenario("a.yaml", { app: publishing("1 s"), set });
    // Node 3 misses two updates, and two nodes miss its own.
    expect((await failureOf("a.yaml", { app: publishing("4 s"), set })).message).toMatch(
      /^a: \d+ of 54 updates did not reach/,
    );
  });

  test("an exception that ends the run is the cause", async () => {
    const { message, cause } = await failureOf("a.yaml", { app: () => JSON.parse("{"), seed: 7 });
    expect(message).toMatch(/seed 7 failed: .*SyntaxError[\s\S]*replay: .*seed: 7/);
    expect(cause).toBeInstanceOf(Error);
  });

  test("aborting it ends the runs", async () => {
    const controller = new AbortController();
    const aborting = vi.fn(() => controller.abort(new Error("timed out")));
    await expect(assertScenario("a.yaml", { app: aborting, signal: controller.signal })).rejects.toThrow("timed out");
    expect(aborting).toHaveBeenCalledTimes(3);
  });

  test.each([
    [{ basline: true }, 'did you mean "baseline"'],
    [{ baseline: { threshold: "5 %" } }, "a threshold belongs in the scenario"],
    [{ update: true }, "update needs a baseline"],
    [{ baseline: true, update: "false" }, "expected true or false"],
    [{ set: "seeds=2" }, "expected a list"],
    [{ seed: -1 }, "expected a whole number"],
    [{}, "allowCode"],
  ])("%j is refused", (options, message) => expect(assertScenario("a.yaml", options)).rejects.toThrow(message));
});

describe("the replay command", () => {
  const set = ["expect.bytes.wire.max=1 KiB", "cluster.nodes=4"];
  test.each([
    ["a file", () => ["a.yaml", { set }]],
    ["a copy of a loaded file", () => [{ ...loadScenario("a.yaml", { set }) }]],
    ["fields", () => [fields, { set }]],
    ["a text", () => [parseScenario("extends: a.yaml", { set })]],
  ])("repeats the worst run of %s", async (_, make) => {
    const [given, options] = make();
    const { message } = await failureOf(given, { ...threaded, ...options });
    const words = execSync(`printf '%s\\n' ${/^replay: npx gossipsim (.*)/m.exec(message)![1]}`, { encoding: "utf8" });
    const { code, out } = await gossipsim(folder, [...words.trimEnd().split("\n"), "--json"]);
    const runs = [1, 2, 3].map((seed) => simulate(loadScenario("a.yaml", { set }), { seed, allowCode: true }));
    const [worst] = runs.sort((a, b) => b.metrics["bytes.wire"] - a.metrics["bytes.wire"]);
    expect([code, JSON.parse(out).runs[0].fingerprint]).toEqual([1, worst.fingerprint]);
  });

  test("never names a file that says something else", async () => {
    const edited = { ...loadScenario("a.yaml", { set }), duration: 3e9 };
    expect((await failureOf(edited, threaded)).message).toContain("replay: await assertScenario(");
  });
});

describe("a baseline", () => {
  const read = (file: string) => readFileSync(join(folder, file), "utf8");

  test.each(["a.yaml", "gate.yaml"])("of %s is the file that check records", async (file) => {
    await assertScenario(file, { ...threaded, baseline: "own", update: true });
    await gossipsim(folder, ["check", file, "--update", "--allow-code", "--no-html"]);
    expect(read("own/a.yaml")).toBe(read("reports/baselines/a.yaml"));
  });

  test.each(["a.yaml", "gate.yaml"])("of %s fails until it is recorded, and after a regression", async (file) => {
    const baseline = "snapshots/any-name.yaml";
    expect((await failureOf(file, { app, baseline })).message).toContain("GOSSIPSIM_UPDATE=1");
    vi.stubEnv("GOSSIPSIM_UPDATE", "1");
    await assertScenario(file, { app, baseline });
    const recorded = read(baseline);
    await failureOf(file, { app: () => {}, baseline });
    vi.stubEnv("GOSSIPSIM_UPDATE", "0");
    await assertScenario(file, { app, baseline });
    const { message } = await failureOf(file, { app: writer(2000), baseline });
    expect(message.match(/replay: /g)).toHaveLength(1);
    expect(read(baseline)).toBe(recorded);
  });

  test("is not recorded by two different tests in one update", async () => {
    vi.stubEnv("GOSSIPSIM_UPDATE", "1");
    await assertScenario("a.yaml", { app, baseline: true });
    await expect(assertScenario("a.yaml", { app: writer(99), baseline: true })).rejects.toThrow("another test");
  });

  test("that is too noisy to decide fails, or warns", async () => {
    const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
    const scenario = defineScenario({ ...fields, seeds: 6, baseline: { threshold: "1 %", metrics: ["bytes.total"] } });
    /** Runs alternate between small and large values, so the mean is the same whichever comes first. */
    const alternating = (starts: number) => (node, host) => writer(starts++ % 6 < 3 ? 20 : 2000)(node, host);
    await assertScenario(scenario, { app: alternating(0), baseline: true, update: true });
    expect((await failureOf(scenario, { app: alternating(3), baseline: true })).message).toContain("undecided");
    await assertScenario(scenario, { app: alternating(3), baseline: true, strict: false });
    expect(warn.mock.calls.map(([text]) => text).join()).toMatch(/too noisy.*undecided/);
  });
});
