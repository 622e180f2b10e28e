import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test, vi } from "vitest";
import { defineScenario, metricOf, Simulation, simulate, terminalSummary } from "../../src/index.ts";
import { folderWith } from "../cli/support.ts";

const small = { cluster: { nodes: 6 }, network: { sites: { latency: "5 ms" } } };
const busy = {
  ...small,
  name: "busy",
  duration: "8 s",
  workload: [{ key: "k:{node}", from: "all", every: "300 ms", size: "3 KiB" }],
};

test("a value crosses a partition only after it heals, and the page shows the fault", async () => {
  const sim = await Simulation.start(small, { seed: 1 });
  await sim.advance("5 s");
  await sim.partition("1-3", "rest");
  await sim.node(1).addInfo("limit", { max: 10 });
  await sim.advance("10 s");
  expect(await sim.node(6).getInfo("limit")).toBeUndefined();
  await sim.heal();
  const healedAt = sim.now;
  expect(await sim.until(() => sim.node(6).getInfo("limit"), { timeout: "2 min" })).toBe(sim.now - healedAt);
  expect(await sim.node(6).getInfo("limit")).toEqual({ max: 10 });
  expect((await sim.stop()).measurements.faults).toMatchObject([{ from: 5e9, to: healedAt }]);
  const page = join(folderWith(), "page.html");
  await sim.writePage(page);
  expect(readFileSync(page, "utf8")).toContain("at 5 s, partition of");
  await expect(sim.advance("1 s")).rejects.toThrow("has stopped");
});

test("steps and reads leave the fingerprint alone, with several simulations at once and fake timers", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const stepped = async (steps) => {
    const sim = await Simulation.start(busy);
    for (let step = 0; step < steps; step++) {
      await sim.advance(`${8000 / steps} ms`);
      const node = sim.node(sim.now < 3e9 ? 1 : 1 + (step % 6));
      await Promise.all([node.getInfo("a"), node.members(), node.status()]);
    }
    return (await sim.stop()).fingerprint;
  };
  const { fingerprint } = simulate(defineScenario(busy), { app() {} });
  expect(await Promise.all([1, 32].map(stepped))).toEqual([fingerprint, fingerprint]);
});

const faults = [
  { partition: [["1-2"], ["rest"]], for: "2 s" },
  { partition: { from: 1, to: 2 } },
  { crash: { random: 2 }, restart: "1 s" },
  { powerOff: 2, restart: "1 s" },
  { stop: 2, drain: "1 s" },
  { pause: 2, for: "1 s", every: "2 s", times: 2 },
  { slow: { node: 1, factor: "x10" } },
  { clock: { node: 1, offset: "1 s" } },
  { churn: { every: "1 s", down: "1 s" } },
  { upgrade: { nodes: 2, to: "cockroach-25.4" }, drain: "1 s", restart: "1 s" },
  { linkDown: { nodes: 1 } },
  { degrade: { nodes: 1, latency: "x3", loss: "10 %", duplicate: "5 %" } },
];

test.each(faults)("%j from code is the same run as from a scenario", async (fault) => {
  const sim = await Simulation.start(busy);
  await sim.advance("2345 ms");
  await sim.fault(fault);
  await sim.advance("5655 ms");
  const written = simulate(defineScenario({ ...busy, faults: [{ ...fault, at: "2345 ms" }] }), { app() {} });
  const { fingerprint, metrics, measurements } = await sim.stop();
  // Only a scenario's run goes on to decide its open deliveries, and whether a split heals.
  const { owed, done } = measurements.dissemination.account;
  const drained = written.measurements.dissemination.account;
  expect([owed, done]).toEqual([drained.owed, drained.done - drained.afterEnd]);
  const isComparable = ([name]) =>
    drained.closedAt === measurements.endTime ||
    !/^(dissemination|bound|fault\.slowestUpdate|afterFaults\.(backlog|medianUpdate)|workload\.overtaken|bytes\.\w+(PerUpdate|OfUpdates))/.test(
      name,
    );
  const comparable = (values) => Object.entries(values).filter(isComparable);
  const atEnd = { ...written.metrics, ...(written.measurements.splitHealed && { connected: 0 }) };
  expect([fingerprint, comparable(metrics)]).toEqual([written.fingerprint, comparable(atEnd)]);
});

test("rate limits that pile up on busy connections slow them down and keep their order", async () => {
  const sim = await Simulation.start(busy);
  for (const rate of ["1 Mbit/s", "300 kbit/s", "10 Mbit/s"]) {
    await sim.advance("1 s");
    await sim.fault({ degrade: { nodes: "all", rate, loss: "1 %" }, for: "2 s" });
  }
  await sim.advance("5 s");
  const slowest = (run) => metricOf(run, "dissemination.t50.p90");
  expect(slowest(await sim.stop())).toBeGreaterThan(2 * slowest(simulate(defineScenario(busy), { app() {} })));
});

test("nodes come back one by one, and a fault can be ended early", async () => {
  const sim = await Simulation.start(small);
  await sim.advance("2 s");
  await sim.crash([2, 3]);
  const pauses = await sim.fault({ pause: 4, for: "5 s", every: "6 s", times: 3 });
  await sim.advance("1 s");
  await sim.restart(2);
  await pauses.end();
  await expect(sim.node(3).members()).rejects.toThrow("members: node 3 is down at 3 s");
  await sim.advance("1 s");
  await sim.restart([3, 5]);
  await sim.node(3).ready();
  await sim.advance("10 s");
  expect((await sim.stop()).measurements.faults.map(({ to }) => to)).toEqual([4e9, 3e9, 4.001e9]);
  expect((await sim.report()).scenario.faults).toMatchObject([{ restart: 2e9 }, { times: 1 }, { nodes: [5] }]);
  expect(terminalSummary(await sim.report())).toContain("crash");
});

test("exceptions reject the pending call", async () => {
  const fail = () => JSON.parse("{");
  const sim = await Simulation.start(small, { app: (node, host) => void (node.id === 4 && host.after("9 s", fail)) });
  await expect(sim.node(1).addInfo("", 1)).rejects.toThrow(/key/);
  await sim.node(2).subscribe("a", fail);
  await sim.node(1).addInfo("a", 1);
  await expect(sim.advance("5 s")).rejects.toThrow(/node 2 at .*SyntaxError/);
  await expect(sim.advance("20 s")).rejects.toThrow(/node 4 at .*SyntaxError/);
});

test("other protocols offer publish, and mistakes leave the simulation usable", async () => {
  const sim = await Simulation.start({ ...small, duration: "6 s", protocol: { preset: "memberlist-lan" } });
  await expect(sim.advance(5)).rejects.toThrow('such as "5 s"');
  await expect(sim.partition("1-7", "rest")).rejects.toThrow(/^fault: partition.0.0: .* 1 to 6/);
  await expect(sim.fault({ crahs: 1 })).rejects.toThrow('"crash"');
  await expect(sim.until(() => false, { timeout: "3 s" })).rejects.toThrow("still false after 3 s");
  await expect(sim.fault({ crash: 1, at: "1 s" })).rejects.toThrow("already 3 s");
  await expect(sim.node(1).addInfo("a", 1)).rejects.toThrow("offers publish");
  await sim.node(1).publish("a", "value");
  await expect(sim.advance("1 min")).rejects.toThrow("duration of 6 s");
  expect(metricOf(await sim.stop(), "dissemination.complete")).toBe(1);
});

test("it can be stopped at once", async () => {
  expect(metricOf(await (await Simulation.start(small)).stop(), "bytes.total")).toBe(0);
});

test("invariants allow for a wrong clock that the test has set", async () => {
  const workload = [{ key: "sentinel", from: 1, every: "1 s", ttl: "3 s", size: "16 B" }];
  const sim = await Simulation.start({ ...small, cluster: { nodes: 4 }, workload, expect: { invariants: "hold" } });
  await sim.advance("2 s");
  await sim.fault({ clock: { node: 2, offset: "1 min" } });
  await sim.advance("2 s");
  expect((await sim.stop()).measurements.invariants).toBeNull();
});
