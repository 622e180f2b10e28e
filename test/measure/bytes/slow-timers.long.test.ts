import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { assertScenario, defineScenario, simulate, simulateAll } from "../../../src/index.ts";
import { folderWith, gossipsim, repository } from "../../cli/support.ts";
import { run } from "../../package/support.ts";

const scenario = (code: string) => `{ version: 2, seeds: 5, duration: 60 s, ${code}, baseline: { threshold: 5 % },
  cluster: { nodes: 2, overlay: line }, network: { sites: { latency: 1 ms } } }`;

/** Each calls `beat` every second, and has `slow`, which starts a timer of 5 min and returns what cancels it. */
const kinds = {
  "a module": {
    yaml: scenario("protocol: { module: ./code.mjs }, workload: [{ key: a, from: 1, every: 2 s, size: 100 B }]"),
    code: (setUp: string) => `export default { name: "pair", start(host) {
      const slow = () => { const timer = host.after(300e9, () => {}); return () => timer.cancel(); };
      let beat = () => {};
      const tick = () => { host.send(3 - host.id, null, 100); beat(); host.after(1e9, tick); };
      host.after(1e9, tick);
      ${setUp}
      return {
        publish: (item) => host.send(2, item, { bytes: item.bytes, items: [item] }),
        receive(from, item) { if (item) host.deliver(item, from); },
      };
    } };`,
  },
  "an application": {
    yaml: scenario("workload: [{ module: ./code.mjs }]"),
    code: (setUp: string) => `export default function (node, host) {
      const slow = () => host.every("5 min", () => {});
      let beat = () => {};
      host.every("1 s", () => { node.addInfo("load:" + node.id, 1); beat(); });
      ${setUp}
    }`,
  },
};

test.for(Object.entries(kinds))("the rates of %s are not steady while a timer has not fired", async ([, kind]) => {
  const folder = folderWith({ "a.yaml": kind.yaml, "code.mjs": kind.code("") });
  const command = (name: string, setUp: string, ...args: string[]) => {
    writeFileSync(join(folder, "code.mjs"), kind.code(setUp));
    return gossipsim(folder, [name, "a.yaml", "--allow-code", "--no-html", ...args]);
  };
  await command("check", "", "--update");
  expect((await command("run", "slow();")).out).toMatch(
    /all nodes, steady +~[\s\S]*a timer that never fired\s+\(5 min\)/,
  );
  expect((await command("check", "slow();")).out).toMatch(/~ not steady: it needs a run of 3\d\d s/);
  for (const timeout of ["beat = slow();", "let cancel = slow(); beat = () => { cancel(); cancel = slow(); };"])
    expect(await command("check", timeout, "--strict")).toMatchObject({
      code: 0,
      out: expect.not.stringContaining("it needs a run of"),
    });
});

const second = 1e9;
const pair = { version: 2, nodes: 2, network: { latency: "1 ms" } };
const nothing = () => {};

describe("duration: auto", () => {
  /** Runs an application that also reports its load every second, and calls `beat` then. */
  function runOf(setUp, fields = {}) {
    const app = (node, host) => {
      const beat = setUp(host, node);
      host.every("1 s", () => {
        node.addInfo(`load:${node.id}`, 1);
        beat?.();
      });
    };
    return simulate(defineScenario({ ...pair, name: "pair", ...fields }), { app }).measurements;
  }
  const loop = (host, delay, fire) =>
    host.after(delay(), () => {
      fire();
      loop(host, delay, fire);
    });

  test.for([
    ["an interval", 20, (host, fire) => host.every("20 s", fire)],
    ["an interval of ten minutes", 600, (host, fire) => host.every("10 min", fire)],
    ["an interval that begins late", 60, (host, fire) => host.after("25 s", () => host.every("1 min", fire))],
    ["an interval that a timeout starts", 60, (host, fire) => host.after("50 s", () => host.every("1 min", fire))],
    [
      "intervals with random phases",
      60,
      (host, fire) => host.after(Math.round(host.random() * 60_000), () => host.every("1 min", fire)),
    ],
    ["a timeout that sets itself again", 25, (host, fire) => loop(host, () => "25 s", fire)],
    ["one that is longer than the first run", 180, (host, fire) => loop(host, () => "3 min", fire)],
    ["one with jitter", 66, (host, fire) => loop(host, () => 54_000 + Math.round(host.random() * 12_000), fire)],
    [
      "one that pauses for work",
      60,
      function work(host, fire) {
        host.after("1 min", () => host.after("2 s", () => work(host, fire, fire())));
      },
    ],
  ])("lets %s fire three times", ([, period, start]) => {
    const fired = new Map();
    const { endTime, timersNeed } = runOf((host, { id }) => {
      fired.set(id, 0);
      start(host, () => fired.set(id, fired.get(id) + 1));
    });
    expect(Math.min(...fired.values())).toBeGreaterThanOrEqual(3);
    expect(endTime).toBeLessThan(5 * period * second);
    expect(timersNeed).toBeUndefined();
  });

  const watchdog = (method) => (host) => {
    let cancel = host[method]("5 min", nothing);
    return () => {
      cancel();
      cancel = host[method]("5 min", nothing);
    };
  };

  test.for([
    ["a watchdog that is reset", watchdog("after")],
    ["an interval that is used as one", watchdog("every")],
    ["timeouts of requests that are answered", (host) => () => host.after("1.5 s", host.after("10 min", nothing))],
    ["timeouts of requests that nobody cancels", (host) => () => host.after("10 min", nothing)],
    ["a timeout that has fired", (host) => void host.after("20 s", nothing)],
    ["a timer of over ten minutes", (host) => void host.every("11 min", nothing)],
    ["a timer of 10 s", (host) => void host.every("10 s", nothing)],
  ])("does not wait for %s", ([, setUp]) => {
    expect(runOf(setUp).endTime).toBe(runOf(nothing).endTime);
  });

  test("waits only once for a timeout that is not set again, and not for all of a backoff", () => {
    expect(runOf((host) => void host.after("2 min", nothing)).endTime / second).toBeCloseTo(133, -1);
    const backOff = (host, delay = 1000) => void host.after(delay, () => backOff(host, 2 * delay));
    expect(runOf((host) => backOff(host)).endTime).toBeLessThan(90 * second);
  });

  test("leaves a written duration, and a run that `stop` ends", () => {
    const slow = (host) => void host.every("1 min", nothing);
    expect(runOf(slow, { duration: "20 s" })).toMatchObject({ endTime: 20 * second, unfiredTimer: 60 * second });
    expect(runOf(slow, { stop: "membership" }).endTime).toBeLessThan(30 * second);
  });

  test.for([
    ["a module", kinds["a module"].code("const again = () => host.after(40e9, again); again();"), "module"],
    ["a program's interval", "export default () => { setInterval(() => {}, 40_000); };", "program"],
    [
      "a program that sleeps in a loop",
      `import { setTimeout as sleep } from "node:timers/promises";
      export default () => {
        const idle = setTimeout(() => {}, 300_000);
        setInterval(() => idle.refresh(), 1000);
        (async () => { for (;;) await sleep(40_000); })();
      };`,
      "program",
    ],
  ])("covers the timer of %s", async ([, code, kind]) => {
    const yaml = JSON.stringify({ ...pair, protocol: { [kind]: "./code.mjs" } });
    const folder = folderWith({ "a.yaml": yaml, "code.mjs": code });
    // A program needs a thread, and so the built package.
    const args = [join(repository, "dist/bundle/gossipsim.js"), "run", "a.yaml", "--allow-code", "--json", "--no-html"];
    expect(JSON.parse((await run(folder, "node", args)).out).scenario.duration / second).toBeCloseTo(141, -1);
  });
});

describe("a service that gains a slow timer", () => {
  const files = {
    "a.yaml": `{ version: 2, seeds: 5, nodes: 4, network: { latency: 1 ms }, baseline: { threshold: 5 % },
      workload: [{ module: ./app.mjs, options: { every: 0, size: 1000 } }] }`,
    "app.mjs": `export default function (node, host) {
      const { every, size } = host.options;
      host.every("5 s", () => node.addInfo("health:" + node.id, host.random()));
      if (every) host.every(every, () => node.addInfo("view:" + node.id, Array.from({ length: size }, () => host.random())));
    }`,
  };
  const minute = ["--set", "workload.0.options.every=1min"];
  const commandIn =
    (folder) =>
    (name, ...args) =>
      gossipsim(folder, [name, "a.yaml", "--allow-code", "--no-html", ...args]);
  const rateOf = ({ measurements: { bytes } }) => (bytes.unsteady ? Number.NaN : bytes.steady.wireBytesPerSecond);

  test.for(["47s", "1min", "5min"])("has the steady rate of a long run with a period of %s", async (period) => {
    const command = commandIn(folderWith(files));
    const rate = async (...args) => {
      const every = ["--set", `workload.0.options.every=${period}`];
      const { out } = await command("run", "--json", "--seed", "1", ...every, ...args);
      return rateOf(JSON.parse(out).runs[0]);
    };
    expect(Math.abs((await rate()) / (await rate("--set", "duration=40min")) - 1)).toBeLessThan(0.03);
  });

  test("runs all seeds and sides for one duration, whatever the number of threads", async () => {
    const folder = folderWith(files);
    const command = commandIn(folder);
    const one = await command("run", "--json", "--jobs", "1", ...minute);
    const two = await command("run", "--json", "--jobs", "2", ...minute);
    expect(two.out).toBe(one.out);
    const { scenario, runs } = JSON.parse(one.out);
    expect(runs.map(({ measurements }) => measurements.endTime)).toEqual(Array(5).fill(scenario.duration));
    expect((await command("compare", ...minute)).out).toMatch(/all nodes, steady +1\.2\d KiB\/s +4\.[67]\d KiB\/s/);
  });

  test.for([
    ["a threshold", files["a.yaml"]],
    ["an exact baseline", files["a.yaml"].replace("baseline: { threshold: 5 % },", "")],
  ])("must be recorded again under %s, and is then judged", async ([, yaml]) => {
    const folder = folderWith({ ...files, "a.yaml": yaml });
    const command = commandIn(folder);
    await command("check", "--update");
    writeFileSync(join(folder, "a.yaml"), yaml.replace("every: 0", "every: 1 min"));
    for (const strict of [[], ["--strict"]])
      expect(await command("check", ...strict)).toMatchObject({
        code: 1,
        out: expect.stringMatching(/RECORD AGAIN[\s\S]*too short for a timer/),
      });
    expect((await command("check", "--update")).code).toBe(0);
    expect(readFileSync(join(folder, "reports/baselines/a.yaml"), "utf8")).toMatch(/duration: (211|3 ?min)/);
    expect((await command("check", "--strict")).code).toBe(0);
    for (const edit of ["size=2000", "every=40s"]) {
      const { code, out } = await command("check", "--set", `workload.0.options.${edit}`);
      expect([code, /^FAILED|^CHANGED/.test(out)], out).toEqual([1, true]);
    }
  });

  test("is tuned for that duration", async () => {
    const tuned = files["a.yaml"].replace(
      "seeds: 5,",
      "tune: { minimize: bytes.wire, workload.0.options.size: [10, 1000] },",
    );
    const { out, err } = await commandIn(folderWith({ ...files, "a.yaml": tuned }))("tune", ...minute);
    expect(out, err).toContain("duration=211s");
  });

  test("is treated alike by assertScenario and simulateAll", async () => {
    const baseline = join(folderWith({}), "pair.yaml");
    const scenario = defineScenario({ ...pair, name: "pair", seeds: 2 });
    const appWith = (period) => (node, host) => {
      host.every("1 s", () => node.addInfo(`a:${node.id}`, 1));
      host.every(period, nothing);
    };
    const [fast, slow] = ["1 s", "40 s"].map((period) => ({ app: appWith(period), baseline }));
    await assertScenario(scenario, { ...fast, update: true });
    await expect(assertScenario(scenario, slow)).rejects.toThrow("too short for a timer");
    await expect(simulateAll(scenario, slow)).rejects.toThrow("too short for a timer");
    const { duration } = (await assertScenario(scenario, { ...slow, update: true })).scenario;
    expect(duration / second).toBeCloseTo(141, -1);
    for (const report of [await assertScenario(scenario, slow), await simulateAll(scenario, { app: slow.app })])
      expect(report.scenario.duration).toBe(duration);
  });
});
