import fs from "node:fs";
import timers from "node:timers/promises";
import { describe, expect, onTestFinished, test } from "vitest";
import { metricOf } from "../../../src/index.ts";
import { lifeInTurn } from "../../../src/tools/programs/life.ts";
import { folderWith } from "../../cli/support.ts";
import { clusterWith, expectRefusal, onNode, outcomeOf, program, useRuntime } from "./cluster.ts";

useRuntime();
const fail = () => {
  throw new Error("bug");
};
const running = (source: string, fields = {}) =>
  clusterWith({ ...fields, protocol: { program: `${folderWith({ "a.mjs": source })}/a.mjs` } });
const isUp = (sim, id = 1) => sim.run(id, () => true).catch(() => false);

/** Stands in for standard error: a pipe that takes a few bytes at a time, and first gives these errors. */
function captureOutput(...codes: string[]): () => string {
  const [{ writeSync }, chunks] = [fs, []];
  fs.writeSync = (fd, data, ...rest) => {
    if (fd !== 2 || lifeInTurn()) return writeSync(fd, data, ...rest);
    if (codes.length > 0) throw { code: codes.shift() };
    chunks.push(data.subarray(0, 9));
    return chunks.at(-1).length;
  };
  onTestFinished(() => void Object.assign(fs, { writeSync }));
  return () => chunks.join("");
}

/** Never the real function, whatever is broken. */
const { kill: realKill } = process;
const signalSelf = (signal?: string | number) => process.kill !== realKill && process.kill(process.pid, signal);

describe("the host", () => {
  test("names the node, its seeds and its options", async () => {
    const sim = clusterWith({ protocol: { program, options: { name: "n{node}" } } });
    const read = ({ id, nodes, life, address, options, seeds }) => [id, nodes, life, address, options, seeds];
    expect(await sim.run(2, read)).toEqual([2, 2, 1, "127.1.0.2", { name: "n2" }, ["127.1.0.1"]]);
    expect(await sim.run(2, (host) => host.idOf("node-1:80"))).toBe(1);
    expect(await sim.run(1, ({ seeds }) => seeds)).not.toContain("127.1.0.1");
  });

  test("updates of the workload and of a test count once they are delivered", async () => {
    const [sim, published] = [clusterWith({ workload: [{ key: "a", size: "9 B", from: 1, at: "2 s" }] }), []];
    const publish = (key, value) => published.push({ key, value });
    await sim.run(1, (_, node) => void Object.assign(node, { publish }));
    await sim.advance("3 s");
    expect([await sim.node(1).publish("b", "own"), await sim.node(1).publish("c", "lost")]).toEqual([2, 3]);
    await sim.node(1).publish("not bytes", 1);
    await sim.node(1).publish(1, "no key");
    await expect(sim.node(1).other("d", "value")).rejects.toThrow("returned no method other");
    await sim.run(2, (host) => [published[0].value, Buffer.from("own"), "unknown", 1].map(host.deliver));
    const run = await sim.stop();
    expect(published[0]).toMatchObject({ key: "a", value: expect.stringMatching(/^.{9}$/) });
    expect(["published", "complete"].map((name) => metricOf(run, `dissemination.${name}`))).toEqual([3, 2]);
  });

  test("a method's error rejects the call, and leaves the node running", async () => {
    const sim = clusterWith();
    await expect(sim.run(1, fail)).rejects.toThrow("bug");
    expect(await isUp(sim)).toBe(true);
  });

  test("views and gauges reach the report", async () => {
    const sim = clusterWith({ protocol: { program, membership: true } });
    await sim.advance("2 s");
    for (const id of [1, 2]) await sim.run(id, (host) => [host.sees(3 - id, "alive"), host.gauge("height", 7)]);
    const run = await sim.stop();
    expect([metricOf(run, "membership.time"), JSON.stringify(run).includes("height")]).toEqual([2e9, true]);
    await expect(onNode((host) => host.sees(1, "dead"))).resolves.toBeUndefined();
  });

  test("a wrong report ends the run", async () => {
    for (const peer of [0, 17, 1.5])
      await expectRefusal((host) => host.sees(peer, "alive"), `from 1 to 16, found ${peer}`);
    await expectRefusal((host) => host.sees(1, "up"), "alive, suspect, dead, left, found 'up'");
    await expectRefusal((host) => host.gauge("a", "1"), "gauge");
    await expect(running('export default (host) => host.deliver(Buffer.from("x"))').advance("2 s")).rejects.toThrow(
      "was given, found 'x'",
    );
  });
});

describe("starting", () => {
  test.each([
    ["export const a = 1;", /expected a program as the default export/],
    ['export default () => { throw new Error("a", { cause: new Error("mjs\\nc") }); }', /a.mjs:1: .*: a: mjs \(seed/],
    ['export default () => { throw new Error("a b", { cause: new Error("b") }); }', /: a b \(seed/],
  ])("%s fails", (source, message) => expect(running(source).advance("2 s")).rejects.toThrow(message));

  test.each([
    [4, 6, true],
    [6, 4, false],
    [200, 61, true],
    [200, 59, false],
  ])("a start at %d s that is pending for %d s is stuck: %s", async (before, after, isStuck) => {
    const sim = running("\n\n  export default ({ life }) => life === 1 || new Promise(() => {});");
    await sim.advance(`${before} s`);
    await sim.restart(2);
    await sim.advance(`${after} s`);
    expect(await sim.stop().then(() => "fine", String)).toMatch(isStuck ? /a.mjs:3: node 2 .*never settled/ : /^fine$/);
  });

  test("a pending start is not stuck while its process is paused, or once it has crashed", async () => {
    const sim = running("export default () => new Promise(() => {});");
    await sim.advance("2 s");
    await sim.fault({ pause: 1, for: "1 min" });
    await sim.fault({ crash: 2 });
    await sim.advance("9 s");
    expect(await sim.stop().then(() => "fine", String)).toBe("fine");
  });

  test("updates wait for the start to settle, and keep their order", async () => {
    const source = `export default async () => {
      await new Promise((done) => setTimeout(done, 5000));
      const keys = [];
      return { publish: (key) => keys.push(key), keys: () => keys };
    };`;
    const sim = running(source, {
      workload: [2, 3].map((at) => ({ key: `k${at}`, size: "9 B", from: 1, at: `${at} s` })),
    });
    await sim.advance("4 s");
    expect(await sim.node(1).keys()).toEqual(["k2", "k3"]);
  });

  test("a group's own program is named in its errors", async () => {
    const own = `${folderWith({ "b.mjs": "export default () => new Promise(() => {});" })}/b.mjs`;
    const sim = clusterWith({
      cluster: {
        groups: [
          { name: "a", nodes: 1 },
          { name: "b", nodes: 1, protocol: { program: own } },
        ],
      },
    });
    await sim.advance("9 s");
    await expect(sim.stop()).rejects.toThrow("b.mjs:1: node 2");
  });
});

describe("uncaught errors", () => {
  test.each(
    Object.entries({
      timer: () => setTimeout(fail),
      tick: () => process.nextTick(fail),
      microtask: () => queueMicrotask(fail),
      promise: () => Promise.resolve().then(fail),
    }),
  )("one in a %s ends the run, unless the process listens", async (kind, begin) => {
    await expectRefusal(() => new Promise(begin), "bug");
    const listen = () =>
      new Promise((done) => begin(process.once("uncaughtException", (_, origin) => setTimeout(done, 1, origin))));
    expect(await onNode(listen)).toBe(kind === "promise" ? "unhandledRejection" : "uncaughtException");
  });

  test("one in a listener ends the run", () =>
    expectRefusal(() => new Promise(() => process.on("unhandledRejection", fail) && Promise.reject(1)), "bug"));

  test("listeners and a wrapped emit are a process's own", async () => {
    await onNode(() => void Object.assign(process.on("own", fail), { emit: fail }));
    const use = () => [
      process.emit("own"),
      process.on("own", () => {}) === process,
      process.listenerCount("own"),
      process.emit("own"),
    ];
    expect(await onNode(use)).toEqual([false, true, 1, true]);
  });
});

describe("stopping", () => {
  test.each([
    ["a listener gets SIGTERM, and no more updates", ["listener"], "2 s", ["SIGTERM 15"], true],
    ["without a listener it runs on", [], "2 s", ["publish"], true],
    ["stop replaces the signal, and ends the process", ["listener", "stop"], "2 s", ["stop", "exit 0"], false],
    ["without a drain, a listener gets one turn", ["listener"], "0 s", ["SIGTERM 15"], false],
    ["without a drain, a program with stop hears nothing", ["listener", "stop"], "0 s", [], false],
  ])("%s", async (_, has, drain, expected, staysUp) => {
    const log = [];
    const sim = clusterWith({
      faults: [{ stop: 1, at: "2 s", drain }],
      workload: [{ key: "a", size: "9 B", from: 1, at: "2100 ms" }],
    });
    await sim.run(1, (_, node) => {
      node.publish = () => log.push("publish");
      process.on("exit", (code) => log.push(`exit ${code}`));
      if (has.includes("listener")) process.on("SIGTERM", (...values) => log.push(values.join(" ")));
      if (has.includes("stop")) node.stop = () => timers.setTimeout(200).then(() => log.push("stop"));
    });
    await sim.advance("2500 ms");
    expect([log, await isUp(sim)]).toEqual([expected, staysUp]);
  });

  test("a process that is still starting gets SIGTERM, and may exit quietly with any code", async () => {
    const output = captureOutput();
    const sim = running('export default () => new Promise(() => process.on("SIGTERM", () => process.exit(1)));');
    await sim.advance("2 s");
    await sim.fault({ stop: 1, drain: "9 s" });
    await sim.advance("1 s");
    await expect(sim.node(1).any()).rejects.toThrow("is down");
    expect(output()).toBe("");
  });

  test("an error in `stop` ends the run", async () => {
    const sim = clusterWith({ faults: [{ stop: 1, at: "2 s", drain: "1 s" }] });
    await sim.run(1, (_, node) => void Object.assign(node, { stop: async () => fail() }));
    await expect(sim.advance("3 s")).rejects.toThrow("bug");
  });

  test("a paused process that is stopped without a drain hears nothing", async () => {
    const [sim, log] = [clusterWith(), []];
    await sim.run(1, () => void process.on("SIGTERM", (signal) => log.push(signal)));
    await sim.fault({ pause: 1, for: "1 s" });
    await sim.fault({ stop: 1, drain: "0 s" });
    await sim.advance("2 s");
    expect([log, await isUp(sim)]).toEqual([[], false]);
  });

  test("a signal to itself reaches a listener, or ends the process", async () => {
    const sim = clusterWith();
    const signal = async () => [
      signalSelf(0),
      await outcomeOf(() => signalSelf("SIGNONE")),
      await new Promise((done) => process.on("SIGINT", done) && signalSelf(2)),
    ];
    expect([await sim.run(1, signal), await isUp(sim)]).toEqual([[true, "ERR_UNKNOWN_SIGNAL", "SIGINT"], true]);
    await expect(sim.run(1, () => new Promise(() => signalSelf()))).rejects.toThrow("went down");
  });

  test.each([
    ["an error fails a gate", 3, { onError: undefined }, false, /exit\(3\), and no fault/],
    ["an error is forgiven after a restart", 3, { onError: undefined }, true, /^fine$/],
    ["an error is left to a test", 3, {}, false, /^fine$/],
    ["no code is a success", undefined, { onError: undefined }, false, /^fine$/],
  ])("an exit with %s", async (_, code, setup, restarts, expected) => {
    const [sim, output] = [clusterWith({}, setup), captureOutput()];
    const exit = () => outcomeOf(() => process.exit(code)).then(() => process.stdout.write("too late"));
    await expect(sim.run(1, exit)).rejects.toThrow("went down");
    if (restarts) await sim.restart(1);
    expect(output().split(": ").slice(1)).toEqual([`the program called process.exit(${code ?? 0})\n`]);
    expect(await sim.stop().then(() => "fine", String)).toMatch(expected);
  });
});

test("each line of output has its node and time, and only a full pipe is tried again", async () => {
  const [sim, output] = [clusterWith(), captureOutput("EPIPE", "EAGAIN")];
  await sim.advance("2 s");
  const print = async () => [
    process.stdout.write("lost"),
    await new Promise((done) => process.stderr.write("a\nb\n", "utf8", done)),
    fs.writeSync(process.stdout.fd, "c"),
    fs.writevSync(process.stderr.fd, [Buffer.from("d"), Buffer.from("e")]),
  ];
  expect(await sim.run(2, print)).toEqual([true, null, 1, 2]);
  expect(output()).toBe(["a", "b", "c", "de"].map((line) => `node 2 at 2 s: ${line}\n`).join(""));
});
