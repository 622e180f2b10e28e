import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { afterEach, describe, expect, test, vi } from "vitest";
import { Interrupt } from "../../src/runner/terminal/exit-code.ts";
import { folderWith, gossipsim, inline, simulatorWith } from "./support.ts";

const plain = `name: a
duration: 2 s
cluster: { nodes: 3 }
network: { sites: { latency: 1 ms } }
workload: [{ key: k, from: 1, at: 1 s, size: 10 B }]
expect: { bytes.total: { max: 100 kB } }
sweep: { cluster.nodes: [3, 4, 5] }
tune: { minimize: bytes.total, cluster.nodes: [3, 4], confirm: 2 }
`;
const project = () =>
  folderWith({
    "plain.yaml": plain,
    "code.yaml": `${plain}protocol: { module: ./direct.mjs }`,
    "direct.mjs": `export default { name: "direct", start: (host) => ({
      publish(item) {
        for (let to = 2; to <= host.nodes; to++) host.send(to, item, { bytes: Number(process.env.SENT_BYTES ?? 100), items: [item] });
      },
      receive: (from, item) => host.deliver(item, from),
    }) };`,
  });
afterEach(() => vi.unstubAllEnvs());

/** Counts the runs that a command finishes. Ctrl-C comes after `limit` of them. */
async function counted(folder: string, args: readonly string[], limit = Number.POSITIVE_INFINITY) {
  const controller = new AbortController();
  let runs = 0;
  const counting =
    (method) =>
    async (...given) => {
      if (runs === limit) controller.abort(new Interrupt("interrupted", 130));
      controller.signal.throwIfAborted();
      runs++;
      return method(...given);
    };
  const createSimulator = simulatorWith({ summarize: counting(inline.summarize), ask: counting(inline.ask) });
  const io = { createSimulator, interrupted: controller.signal };
  const outcome = await gossipsim(folder, [...args, "--allow-code"], io);
  return { ...outcome, runs };
}

describe.each([
  ["sweep", ["--no-charts", "--no-html"]],
  ["tune", ["--no-charts"]],
  ["explore", ["--runs", "4", "--shrink", "0"]],
])("%s", (command, options) => {
  test("with --no-cache repeats every run, keeps the journal, and can be resumed", async () => {
    const [folder, args] = [project(), [command, "plain.yaml", ...options]];
    const journal = () => readFileSync(join(folder, `reports/a-${command}.journal`), "utf8");
    const { runs } = await counted(folder, args);
    const before = journal();
    expect((await counted(folder, [...args, "--no-cache"], 2)).err).toContain("without --no-cache to resume");
    expect((await counted(folder, args)).runs).toBe(runs - 2);
    expect((await counted(folder, [...args, "--no-cache"])).runs).toBe(runs);
    expect((await counted(folder, args)).runs).toBe(0);
    expect(journal().startsWith(before)).toBe(true);
  });

  test("reuses runs of users' code only to resume", async () => {
    const [folder, args] = [project(), [command, "code.yaml", ...options]];
    const { runs } = await counted(folder, args);
    for (const _ of [1, 2]) expect(await counted(folder, args, 1)).toMatchObject({ code: 130, runs: 1 });
    expect((await counted(folder, args)).runs).toBe(runs - 2);
    expect((await counted(folder, args)).runs).toBe(runs);
  });
});

test("a sweep and its merge show what the code does now, and never mix that with older runs", async () => {
  const [folder, args] = [project(), ["code.yaml", "--no-charts", "--no-html"]];
  const merge = () => counted(folder, ["sweep", "merge", "code.yaml", "reports/a-sweep.journal", ...args.slice(1)]);
  const table = () => readFileSync(join(folder, "reports/a-sweep/sweep.csv"), "utf8");
  await counted(folder, ["sweep", ...args]);
  vi.stubEnv("SENT_BYTES", "901");
  await counted(folder, ["sweep", ...args], 1);
  expect((await merge()).err).toContain("2 of 3 runs missing");
  await counted(folder, ["sweep", ...args]);
  const swept = table();
  for (const peers of [2, 3, 4]) expect(swept).toContain(`,${901 * peers},`);
  expect([(await merge()).code, table()]).toEqual([0, swept]);
});

test("deleting the journal of an interrupted sweep starts it over", async () => {
  const [folder, args] = [project(), ["sweep", "plain.yaml", "--no-charts", "--no-html"]];
  const { out } = await counted(folder, args);
  await counted(folder, [...args, "--no-cache"], 1);
  rmSync(join(folder, "reports/a-sweep.journal"));
  expect(await counted(folder, args)).toMatchObject({ runs: 3, out });
});
