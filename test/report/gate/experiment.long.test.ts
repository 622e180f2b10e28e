// Edits to small services, judged from the recording to the exit code.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { assertScenario, BaselineError, compareWithBaseline, loadScenario, simulateAll } from "../../../src/index.ts";
import { parseBaseline } from "../../../src/report/check/baseline.ts";
import { outcome, projectWith } from "./project.ts";

type Edits = readonly (readonly [from: string, to: string])[];

/** Records a scenario with its module. `check` then applies edits to whichever of the two has their text. */
async function recorded(scenario: string, code = "") {
  const files = { "a.yaml": `version: 2\nbaseline: { threshold: 5 % }\n${scenario}`, "a.mjs": code };
  const { folder, file, baseline, check: cli } = projectWith(files);
  return {
    ...{ file, baseline, cli, recording: await cli("--update") },
    check(edits: Edits, ...args: string[]) {
      for (const [from] of edits) expect(Object.values(files).join()).toContain(from);
      const edited = (text: string) => edits.reduce((all, [from, to]) => all.replace(from, to), text);
      for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), edited(text));
      return cli(...args);
    },
  };
}

const presence = () =>
  recorded(
    `duration: 35 s
seeds: 8
cluster: { nodes: 4 }
network: { sites: { latency: 4 ms } }
workload: [{ module: ./a.mjs }]
faults: [{ at: 12 s, crash: 4, restart: 3 s }]`,
    `export default function (node, host) {
      const report = () => {
        node.addInfo("load:" + node.id, { cpu: host.random() });
        host.after(2500, report);
      };
      host.after(host.random() * 2500, report);
    }`,
  );
const longer = ["35 s", "70 s"] as const;

test("a run of another length must be recorded again, and its table shows the pace of the updates", async () => {
  const { check, cli } = await presence();
  const again = (row: string) =>
    outcome(1, new RegExp(`^RECORD AGAIN.*${row}.*times \\(duration\\)[^\\n]*; record again`, "s"));
  expect(await check([longer, ["after(2500", "after(2000"]])).toMatchObject(again("all updates[^\\n]* \\+[23]\\d"));
  expect((await check([longer, ["after(2500", "after(2000"]])).out).toMatch(/\(duration\); all updates \+[23]\d/);
  expect(await check([longer, ["after(2500", "after(5000"]])).toMatchObject(again("all updates[^\\n]* -[45]\\d"));
  const shorter = await check([["35 s", "25 s"]]);
  expect(shorter).toMatchObject(again("bytes per update"));
  expect(shorter.out).not.toContain("published less");
  expect(await check([longer])).toMatchObject(again("bytes per update"));
  await cli("--update");
  expect(await check([longer, ["cpu:", "use:"]])).toMatchObject(outcome(0, /^ok/));
  expect(await check([longer, ["after(2500", "after(2000"]])).toMatchObject(outcome(1, /^FAILED/));
});

const disk = '{ key: "disk:{node}", from: all, every: 10 s, size: 230 B }';
const stores = () =>
  recorded(
    `seeds: 5\ncluster: { nodes: 4, overlay: ring }\nnetwork: { sites: { latency: 5 ms } }\nworkload: [${disk}]`,
  );

test("a new slow key outgrows the recorded times: exit code 2, with the table", async () => {
  const { check, file, baseline } = await stores();
  const backup = '{ key: "backup:{node}", from: all, every: 2 min, size: 20 KiB }';
  expect(await check([[disk, `${disk}, ${backup}`]])).toMatchObject({
    ...outcome(2, /^RECORD AGAIN.*all nodes[^\n]* \+\d{3} %.*keys \(new: backup:\*\)/s),
    err: expect.stringContaining("no longer fits into the times of its baseline"),
  });
  const error = await assertScenario(file, { baseline, jobs: 1 }).catch((thrown) => thrown);
  expect(error).toBeInstanceOf(BaselineError);
  expect(error.message).toMatch(/no longer fits.*RECORD AGAIN.*all nodes/s);
  await expect(simulateAll(loadScenario(file), { baseline, jobs: 1 })).rejects.toThrow(BaselineError);
});

test("the command and the library agree on a renamed key and on a new fault", async () => {
  const { check, file, baseline } = await stores();
  for (const [edit, words] of [
    [["disk:", "store:"], "keys (new: store:*; gone: disk:*)"],
    [["seeds: 5", "seeds: 5\nfaults: [{ at: 5 s, pause: 2, for: 1 s }]"], "faults"],
  ] as const) {
    const sentence = `the experiment changed in its ${words}; record again`;
    expect(await check([edit])).toMatchObject({ code: 1, out: expect.stringContaining(sentence) });
    await expect(assertScenario(file, { baseline, strict: false, jobs: 1 })).rejects.toThrow(sentence);
    const report = await simulateAll(loadScenario(file), { baseline, jobs: 1 });
    expect(compareWithBaseline(report, baseline)).toMatchObject({ verdict: "changed", experiment: {} });
  }
});

test("a quiet service fails if it writes twice as often, but not for one more update at the window's edge", async () => {
  const { check } = await recorded(
    "duration: 4 min\nseeds: 8\ncluster: { nodes: 4 }\nnetwork: { sites: { latency: 2 ms } }\nworkload: [{ module: ./a.mjs }]",
    `export default function (node, host) {
      const write = () => node.addInfo("flag:checkout", { rule: host.random() });
      if (node.id === 1) host.every("60 s", () => { write(); });
    }`,
  );
  expect(await check([["write();", "write(); host.after(20000, write);"]])).toMatchObject(
    // The pace of uneven gaps is known only to within an update at each edge.
    outcome(1, /updates published +3 +6 .*5 %: all updates \+7\d[^\n]*most in infos \(flag\)/s),
  );
  expect(await check([["60 s", "59 s"]], "--strict")).toMatchObject(outcome(0, /updates published +3 +4 /));
});

test("a key with one update in the window fails if it comes twice as often, but not a second sooner", async () => {
  const { check } = await recorded(
    `seeds: 8
cluster: { nodes: 4 }
network: { sites: { latency: 2 ms } }
workload: [{ key: flag, from: 1, every: 60 s, size: 100 B }]`,
  );
  expect(await check([["60 s", "30 s"]])).toMatchObject(outcome(1, /updates published +1 +2 .*all updates \+\d\d/s));
  expect(await check([["60 s", "59 s"]], "--strict")).toMatchObject(outcome(0, /updates published +1 +2 /));
});

test("a time that no seeds resolve costs no seeds and passes other random numbers, but fails when it is slower", async () => {
  // Each run draws one delay for all its updates, which varies by half of their mean time.
  const { check, recording } = await recorded(
    `protocol: { module: ./a.mjs }
cluster: { nodes: 3 }
network: { sites: { latency: 10 ms } }
workload: [{ key: price, from: 1, every: 1 s, size: 400 B }]`,
    `export default {
      name: "late",
      start(host) {
        const delay = Math.round(40e6 * host.random() ** 2);
        const push = (item) => [2, 3].forEach((to) => host.send(to, item, { bytes: item.bytes, items: [item] }));
        return { publish: (item) => host.after(delay, () => push(item)), receive: (from, item) => host.deliver(item, from) };
      },
    };`,
  );
  expect(recording).toMatchObject(outcome(0, /recorded 20 seeds.*only if clearly worse: dissemination.t99.iqm/s));
  for (const draws of [1, 2, 3])
    expect(await check([["const delay", `${"host.random(); ".repeat(draws)}const delay`]], "--strict")).toMatchObject(
      outcome(0, /^ok/),
    );
  expect(await check([["10 ms", "15 ms"]])).toMatchObject(outcome(1, /5 %: .*typical update \(IQM\) \+/));
});

test("a recording of Consul's defaults stops at the seeds that its costs need", async () => {
  const { baseline, recording } = await recorded(`duration: 100 s
protocol: { preset: consul-lan }
cluster: { nodes: 8 }
network: { sites: { names: [a, b], latency: 1 ms, within: 0.3 ms } }
workload: [{ key: "deploy:{seq}", from: 1, every: 5 s, size: 200 B }]`);
  expect(recording).toMatchObject(outcome(0, /only if clearly worse: dissemination.t99.iqm/));
  expect(parseBaseline(readFileSync(baseline, "utf8")).runs.length).toBeLessThanOrEqual(200 / 3);
});

test.each(["membership", "{ when: membership, settle: 0 s }"])(
  "a cold start with `stop: %s` is judged by its time and its bytes, not by their rate",
  async (stop) => {
    const scenario = `cluster: { nodes: 12, overlay: tree }\nnetwork: { latency: 20 ms }\nstop: ${stop}`;
    const { check, recording } = await recorded(scenario);
    expect(recording.out).not.toMatch(/B\/s|no final value/);
    expect(await check([["20 ms", "10 ms"]], "--strict")).toMatchObject(outcome(0, /^improved.*start-up/s));
    expect(await check([["20 ms", "40 ms"]])).toMatchObject(outcome(1, /^FAILED.*worse/s));
    expect(await check([["nodes: 12", "nodes: 15"]])).toMatchObject(outcome(1, /than 5 %: wire bytes \+/));
  },
);
