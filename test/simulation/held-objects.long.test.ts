import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { folderWith, repository } from "../cli/support.ts";
import { isRelease } from "../tier.ts";

const churn = `name: churn
duration: ${isRelease ? 16 : 8} min
cluster: { nodes: 6 }
network: { sites: { latency: 5 ms } }
faults:
  - { crash: { random: 1 }, at: 20 s, restart: 5 s, every: 30 s }
`;

/**
 * How many there may be for each node, with those that crashed within the last 75 seconds, whose timers have not run out. What is held too long grows
 * with each crash or each message.
 */
const limits = { Client: 3, Stream: 3, Connection: 4, Event: 40, InfoRecord: 50, facts: 50, messages: 5, stamps: 16 };

/** Each takes a heap snapshot per class. A leak is largest in the last one, at the end of the run. */
const samples = isRelease ? 4 : 1;

test("a cluster with repeated crashes does not leak streams, timers or records", () => {
  const folder = folderWith({ "churn.yaml": churn });
  const script = join(repository, "test/simulation/held-objects.mjs");
  const words = ["--no-warnings", script, join(folder, "churn.yaml"), `${samples}`];
  const { stdout, stderr } = spawnSync(process.execPath, words, { encoding: "utf8" });
  expect(stderr).toBe("");
  const counts = JSON.parse(stdout) as Record<string, number>[];
  expect(counts.length).toBeGreaterThanOrEqual(samples);
  for (const { Gossip: nodes = 0, ...held } of counts) {
    expect(nodes).toBeLessThanOrEqual(6 + 5);
    for (const [name, limit] of Object.entries(limits)) {
      expect(held[name]! / nodes, name).toBeLessThanOrEqual(limit);
    }
  }
});
