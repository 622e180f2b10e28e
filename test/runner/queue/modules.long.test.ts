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
      "s.yaml": `${tiny}workload: [{ module: app.mjs }]`,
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
    const runner = await coordinator(server.url);
    const refusing = new Worker(["--queue", server.url, "--jobs", "1"]);
    await expect(runAll(runner, scenario, [1])).rejects.toThrow("code runs only with --allow-code");
    await expect(runAll(runner, own, [1])).rejects.toThrow("code runs only with --allow-code");
    refusing.kill("SIGINT");
    await refusing.ended;
    const allowing = new Worker(["--queue", server.url, "--jobs", "1", "--allow-code"]);
    expect(await runAll(runner, scenario, [1])).toEqual([local(scenario, 1)]);
    expect(await runAll(runner, own, [1])).toEqual([local(own, 1)]);
    allowing.kill("SIGINT");
    expect((await allowing.ended).err).toContain(
      "without GOSSIPSIM_QUEUE_KEY, whoever can write to the queue can run code",
    );
  });
});
