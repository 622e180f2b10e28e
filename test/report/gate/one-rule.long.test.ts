// Broken clusters, chance losses, shifted periods and other node counts, through the command.
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { assertScenario, compareWithBaseline, loadScenario, simulateAll } from "../../../src/index.ts";
import { outcome, projectWith } from "./project.ts";

const threshold = "baseline: { threshold: 5 % }\n";

const project = (text: string, files: Record<string, string> = {}) =>
  projectWith({ "a.yaml": `version: 2\nnetwork: { latency: 1 ms }\n${text}`, ...files });

const adviceIn = (text: string): string => /add `(expect: .*?)`/.exec(text)?.[1] ?? "";

describe("a broken cluster", () => {
  const split = `duration: 12 s\nprotocol: gossipsim\nnodes: 3
workload: [{ key: "k{node}", size: 100 B, every: 1 s }]
faults: [{ at: 6 s, partition: [[1], [2, 3]] }]\n`;
  const allowed = "expect: { dissemination.delivered: { min: 1 % } }\n";

  test.for(["", `seeds: 3\n${threshold}`])("fails against a baseline that is just as broken: %j", async (more) => {
    const { file, baseline, check, edit } = project(split + more + allowed);
    expect(await check("--update")).toMatchObject({ code: 0 });
    edit(allowed, "");
    for (const options of [[], ["--no-baselines"]])
      expect(await check(...options)).toMatchObject(outcome(1, /^FAILED.*broken: .*add `expect: /s));
    expect((await check("--reporter", "junit")).out).toContain('<failure type="health"');
    expect(compareWithBaseline(await simulateAll(loadScenario(file)), baseline).verdict).toBe("changed");
    await expect(assertScenario(file, { baseline })).rejects.toThrow(/add `expect: /);
  });

  test("is not recorded, unlike the scenarios beside it, until the advised line is pasted", async () => {
    const { folder, check, edit } = project(split, { "b.yaml": "version: 2\nnodes: 2\nnetwork: { latency: 1 ms }" });
    const { code, err } = await check("b.yaml", "--update", "-q");
    expect([code, readdirSync(join(folder, "reports/baselines"))]).toEqual([1, ["b.yaml"]]);
    edit(/$/, `${adviceIn(err)}\nseeds: 8\n${threshold}`);
    expect([await check("--update"), await check("--strict")]).toMatchObject([{ code: 0 }, { code: 0 }]);
  });

  test("that loses at random is allowed in other seeds by the line that one seed advised", async () => {
    const { check } = project(`duration: 25 s\nnodes: 12\nprotocol: { preset: memberlist-lan, retransmitMult: 1 }
workload: [{ key: "e:{seq}", every: 500 ms, size: 100 B }]\n`);
    const limits = adviceIn((await check("--no-baselines")).out).replace("expect: ", "expect=");
    expect(await check("--no-baselines", "seeds=20", limits)).toMatchObject({ code: 0 });
  });
});

test("memberlist's chance losses record and pass, but the cost of ending them fails, and so do more of them", async () => {
  const { check } = project(`seeds: 20\nduration: 40 s\nnodes: 20\nprotocol: memberlist-lan
workload: [{ key: "e:{seq}", every: 1 s, size: 100 B }]\n${threshold}`);
  const recorded = await check("--update");
  expect(recorded).toMatchObject(outcome(0, /updates did not reach every node/));
  expect(recorded.out + recorded.err).not.toMatch(/broken|warning|intended/);
  expect(await check("--strict")).toMatchObject({ code: 0 });
  expect(await check("--strict", "protocol.gossipInterval=199ms")).toMatchObject({ code: 0 });
  expect(await check("protocol.retransmitMult=8")).toMatchObject(outcome(1, /bytes per update \+9\d/));
  expect((await check("protocol.retransmitMult=3")).out).not.toMatch(/improved|better/);
  expect(await check("protocol.retransmitMult=2")).toMatchObject(outcome(1, /broken: /));
});

test.for([5, 6, 7, 8])(
  "memberlist with one update on %d nodes records, and survives a harmless edit",
  async (nodes) => {
    const { check } = project(
      `nodes: ${nodes}\nprotocol: memberlist-lan\nworkload: [{ key: a, size: 200 B }]\n${threshold}`,
    );
    expect(await check("--update")).toMatchObject({ code: 0 });
    const { code, out } = await check("protocol.gossipInterval=201ms");
    expect(code, out).toBe(0);
    // A seed in which a node missed the update must not stand for a change of its time.
    expect(out).not.toMatch(/unknown|[<>] [+-]\d/);
  },
);

describe("a period that is 1 % shorter or longer passes, and one that is 10 % shorter fails", () => {
  async function expectEdges(checkWith: (factor: number) => Promise<{ code: number }>): Promise<void> {
    const results = [await checkWith(0.99), await checkWith(1.01), await checkWith(0.9)];
    expect(results).toMatchObject([{ code: 0 }, { code: 0 }, outcome(1, /worse by more than 5 %/)]);
  }

  test.for<[string, string, number]>([
    ["cockroach-25.4", "key: config, size: 2 KiB", 10],
    ["cockroach-25.4", "key: config, size: 100 B", 60],
    ["cockroach-25.4", 'key: "load:{node}", size: 100 B', 5],
    ["cockroach-25.4", 'key: "load:{node}", size: 2 KiB, phase: random', 10],
    ["gossipsim", 'key: "load:{node}", size: 500 B', 2],
    ["memberlist-lan", 'key: "load:{node}", size: 500 B', 5],
  ])("on %s, for { %s } every %i s", async ([protocol, entry, seconds]) => {
    const cluster = protocol === "cockroach-25.4" ? "{ nodes: 3, overlay: line }" : "{ nodes: 4 }";
    const { check } = project(`seeds: 10\nprotocol: ${protocol}\ncluster: ${cluster}
workload: [{ ${entry}, every: ${seconds} s }]\n${threshold}`);
    await check("--update");
    await expectEdges((factor) => check(`workload.0.every=${Math.round(1000 * factor * seconds)}ms`));
  });

  test.for([0, 2900])("in an application that starts its timer after %i ms", async (delay) => {
    const app = `export default (node, host) => host.after(${delay}, () =>
      host.every(7000, () => node.addInfo("load:" + node.id, "x".repeat(500) + host.now())));`;
    const { check, edit } = project(
      `seeds: 10\nduration: 35 s\ncluster: { nodes: 3, overlay: line }\nworkload: [{ module: ./app.mjs }]\n${threshold}`,
      { "app.mjs": app },
    );
    await check("--update");
    await expectEdges((factor) => {
      edit(/every\(\d+/, `every(${Math.round(7000 * factor)}`, "app.mjs");
      return check();
    });
  });
});

test("a new node count is judged against the baseline beside a fault, but a fault's other node or time is not", async () => {
  const { check } = project(`seeds: 5\nduration: 30 s\ncluster: { nodes: 6, overlay: ring }
workload: [{ key: "load:{node}", every: 1 s, size: 64 B }]
faults: [{ partition: [1-2, rest], at: 10 s, for: 3 s }]\n${threshold}`);
  await check("--update");
  expect(await check("nodes=7")).toMatchObject(outcome(1, /worse by more than 5 %: wire bytes/));
  expect(await check("nodes=5")).toMatchObject(outcome(1, /^FAILED.*published less/s));
  expect(await check("nodes=7", "faults.0.at=11s")).toMatchObject(outcome(1, /^RECORD AGAIN/));
  expect(await check("faults.0.partition=[1-3, rest]")).toMatchObject(outcome(1, /^RECORD AGAIN/));
});
