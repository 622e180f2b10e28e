import { rmSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { readScenarioFile } from "../../../src/runner/files/load-scenario.ts";
import { folderWith, tiny } from "../../cli/support.ts";
import { scenarioOf } from "../../protocols/support.ts";
import { coordinator, isWanted, local, runAll, Server, Worker } from "./support.ts";

describe.skipIf(!isWanted)("a scenario with a module (needs redis-server or valkey-server)", () => {
  test("fails on a worker without --allow-code, and runs on one with it, which has no copy of the file", async () => {
    const cwd = folderWith({
      "s.yaml": `${tiny.replace("3 s", "7 s")}workload: [{ module: app.mjs }]`,
      "app.mjs": 'export default (node) => node.addInfo("id:" + node.id, node.id);',
    });
    const scenario = readScenarioFile("s.yaml", [], { cwd });
    rmSync(join(cwd, "app.mjs"));
    const own = scenarioOf(`name: own
duration: 2 s
protocol: { module: rumour.mjs }
cluster: { nodes: 4 }
network: { sites: { latency: 1 ms } }
workload: [{ key: value, size: 1 B, from: 1 }]`);
    const server = await Server.start();
    const key = "k".repeat(32);
    const runner = await coordinator(server.url, "study", key);
    const refusing = new Worker(["--queue", server.url, "--jobs", "1"], { GOSSIPSIM_QUEUE_KEY: key });
    await expect(runAll(runner, scenario, [1])).rejects.toThrow("code runs only with --allow-code");
    await expect(runAll(runner, own, [1])).rejects.toThrow("code runs only with --allow-code");
    refusing.kill("SIGINT");
    await refusing.ended;
    new Worker(["--queue", server.url, "--jobs", "1", "--allow-code"], { GOSSIPSIM_QUEUE_KEY: key });
    expect(await runAll(runner, scenario, [1])).toEqual([local(scenario, 1)]);
    expect(await runAll(runner, own, [1])).toEqual([local(own, 1)]);
  });

  test("is refused to a worker without a key", async () => {
    const server = await Server.start();
    const worker = new Worker(["--queue", server.url, "--allow-code"], { GOSSIPSIM_QUEUE_KEY: "" });
    expect(await worker.ended).toEqual({
      code: 2,
      err: expect.stringContaining("--allow-code needs GOSSIPSIM_QUEUE_KEY"),
    });
  });
});
