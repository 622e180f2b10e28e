import { describe, expect, test } from "vitest";
import { defineScenario, metricOf, Simulation, simulate } from "../../src/index.ts";
import type { App } from "../../src/node/app/interface.ts";
import { shippedDriver } from "../../src/runner/shipped-driver.ts";
import { parseScenario } from "../../src/scenario/parse.ts";
import { shippedProtocols } from "../../src/scenario/protocol/registry.ts";
import { run } from "../../src/simulation/run.ts";
import { Recorder, second } from "../simulation/support.ts";
import { isRelease } from "../tier.ts";

const plain = { name: "own", duration: "6 s", cluster: { nodes: 4 }, network: { sites: { latency: "1 ms" } } };
const own = (fields: object = {}) => defineScenario({ ...plain, protocol: { preset: "gossipsim" }, ...fields });
const status = { key: "status:{node}", from: "all", at: "2 s", every: "5 s", phase: "random", size: "100 B" };
const halves = { at: "5 s", partition: [["1-2"], ["rest"]] };

describe("preset: gossipsim", () => {
  test.each([{}, { maxHops: 3, batchDelay: "1 ms" }])("runs as an empty application does, with %j", (options) => {
    const empty = simulate(defineScenario({ ...plain, protocol: options, workload: [] }), { app: () => {} });
    expect(simulate(own({ protocol: { preset: "gossipsim", ...options } })).fingerprint).toBe(empty.fingerprint);
  });

  test("compresses a message only if that shortens it", () => {
    const network = { ...plain.network, transport: { kind: "grpc", compression: "snappy" } };
    const added: number[] = [];
    const probe = { wireMessage: (_time, _node, { compression }) => void added.push(compression) };
    run(shippedDriver(own({ duration: "5 s", network })), { seed: 1, probes: [probe] });
    expect(Math.max(...added)).toBe(0);
  });

  test("needs no code loader, which the playground lacks", () => {
    const recorder = new Recorder();
    run(shippedDriver(own({ workload: [{ key: "k", from: 2, size: "9 B" }] })), { seed: 1, probes: [recorder] });
    expect(recorder.storedAt(4, "k")).toBeLessThan(4.2 * second);
  });

  test.each([{}, { ids: "round-trip" }, { listen: "early", within: "1 s" }])(
    "writes, expires and removes values, with the start %j",
    async (start) => {
      const workload = [
        { key: "kept", from: 2, size: "9 B" },
        { key: "brief", from: 3, at: "7 s", size: "5 B", ttl: "2 s" },
        { key: "removed", from: 3, size: "7 B" },
        { key: "removed", from: 1, at: "9 s", size: "0 B" },
      ];
      const sim = await Simulation.start(own({ duration: "11 s", cluster: { nodes: 4, start }, workload }));
      const sizes = async () =>
        Object.fromEntries([...(await sim.node(4).getInfos(""))].map(([key, value]) => [key, value.length]));
      await sim.advance("8 s");
      expect(await sizes()).toEqual({ kept: 9, brief: 5, removed: 7 });
      await sim.advance("2 s");
      expect(await sizes()).toEqual({ kept: 9 });
      await sim.stop();
    },
  );

  test("replays a recording without its reserved keys, also rows from before a node's start", async () => {
    const text = JSON.stringify({ ...plain, protocol: { preset: "gossipsim" }, workload: [{ replay: "a.csv" }] });
    const read = () => "time,node,key,size\n0 s,2,a,4 B\n1 s,1,sentinel,16 B\n2 s,3,b,4 B\n";
    const sim = await Simulation.start(parseScenario({ file: "a.yaml", text, read, overrides: [] }));
    await sim.advance("5 s");
    expect([...(await sim.node(4).getInfos("")).keys()].sort()).toEqual(["a", "b"]);
    await sim.stop();
  });

  test("leaves out what only CockroachDB can publish, and says so", () => {
    const reserved = ["sentinel", "cluster-id"].map((key) => ({ key, from: 1, size: "16 B" }));
    const scenario = own({ workload: [{ use: "25.4" }, ...reserved, status] });
    expect(scenario.workload).toEqual(own({ workload: [status] }).workload);
    expect(scenario.remarks).toEqual([expect.stringContaining("`use`"), expect.stringMatching(/: "cluster-id"$/)]);
  });

  test("refuses what addInfo refuses, before the run if it can", () => {
    const large = { key: "k", from: 1, size: "2 MiB" };
    expect(() => own({ workload: [status, large] })).toThrow(/workload\.1: the value of "k" is too large/);
    const long = own({ workload: [{ key: "k".repeat(1025), from: 2, at: "1 s", size: "1 B" }] });
    expect(() => simulate(long)).toThrow(/^own: node 2 at 1 s: the key .* at most 1024/);
  });

  const many = isRelease ? 200 : 100;

  test(`${many} nodes settle, and deliver everything`, { tags: "slow" }, () => {
    const result = simulate(
      own({ duration: "20 s", cluster: { nodes: many }, network: { sites: { latency: "5 ms" } }, workload: [status] }),
    );
    expect(result.metrics).toMatchObject({ "membership.share": 1, "membership.lost": 0, "dissemination.delivered": 1 });
    expect(metricOf(result, "settled.time")).toBeLessThan(5 * second);
  });
});

test.each(["swim", "libp2p"])("the error for the unknown preset %s lists all presets", (preset) => {
  const names = shippedProtocols.flatMap(({ presets }) => Object.keys(presets));
  expect(names).toEqual(expect.arrayContaining(["cockroach-2.1", "gossipsim", "memberlist-lan"]));
  expect(() => own({ protocol: { preset } })).toThrow(`known: ${names.join(", ")}`);
});

describe("the membership of library nodes", () => {
  test.each([
    ["the preset", { protocol: { preset: "gossipsim" } }],
    ["an application", { workload: [] }],
    ["guests among CockroachDB's nodes", { workload: [{ use: "25.4" }], protocol: { preset: "25.4" } }],
  ])("follows members() with %s", (_, fields) => {
    const counts = new Map<number, number>();
    const app: App = (node, host) => void host.every("1 s", () => counts.set(node.id, node.members().length));
    const { metrics } = simulate(defineScenario({ ...plain, duration: "40 s", faults: [halves], ...fields }), { app });
    expect([...counts.values()]).toEqual([2, 2, 2, 2]);
    expect(metrics).toMatchObject({ "membership.share": 0.5, "membership.lost": 1 });
  });

  test.each([
    [{ ...halves, for: "15 s" }, 1],
    [{ at: "5 s", crash: 3 }, 0],
    [{ at: "5 s", crash: 3, restart: "100 ms" }, 1],
    [{ at: "5 s", stop: 3, drain: "6 s", restart: "1 s" }, 0],
  ])("is complete after %j, and was lost %i times", (fault, lost) => {
    const { metrics } = simulate(own({ duration: "40 s", workload: [status], faults: [fault] }));
    expect(metrics).toMatchObject({ "membership.share": 1, "membership.lost": lost });
  });

  test("is not lost when an application stops its node", () => {
    const app: App = (node, host) => void host.after("3 s", () => node.id === 3 && node.stop());
    expect(simulate(own(), { app }).metrics).toMatchObject({ "membership.share": 1, "membership.lost": 0 });
  });
});

test("a copy of a scenario keeps its author's choices, and gets the library's other defaults", () => {
  const groups = [
    { name: "a", nodes: 2 },
    { name: "b", nodes: 3, protocol: { batchDelay: "40 ms" } },
  ];
  const fields = { ...plain, cluster: { groups }, network: { ...plain.network, keepalive: { heartbeat: "1 s" } } };
  const scenario = defineScenario({ ...fields, workload: [] });
  const app: App = (node) => node.addInfo(`k${node.id}`, 1);
  const { fingerprint } = simulate(defineScenario({ ...fields, workload: [{ appKeys: ["k*"] }] }), { app });
  for (const one of [scenario, structuredClone(scenario)]) expect(simulate(one, { app }).fingerprint).toBe(fingerprint);
});
