import { spawnSync } from "node:child_process";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, test, vi } from "vitest";
import { defineScenario, metricOf, simulate } from "../../../src/index.ts";
import { sumBy } from "../../../src/kernel/sum.ts";
import { start } from "../app/proxy.ts";

const links = 4;
/** A whole number of pings and of sentinels. */
const seconds = 12;

/** The IP bytes in both directions of the connections that a server has accepted. */
function kernelBytes(address: string): number {
  const { stdout } = spawnSync("ss", ["-tinH", "src", address], { encoding: "utf8" });
  const sum = (counters: RegExp) => sumBy([...stdout.matchAll(counters)], ([, count]) => Number(count));
  return sum(/ bytes_(?:sent|received):(\d+)/g) + 52 * sum(/ segs_(?:in|out):(\d+)/g);
}

function simulatedRate(): number {
  const scenario = defineScenario({
    name: "idle",
    duration: "90 s",
    cluster: { nodes: links + 1 },
    network: { sites: { latency: "0.1 ms" } },
    protocol: { preset: "gossipsim" },
    workload: [],
    measure: { from: "30 s" },
  });
  return metricOf(simulate(scenario), "bytes.wire") / 60 / links;
}

test.runIf(spawnSync("ss", ["-V"]).status === 0)(
  "an idle link carries at most 260 B/s by Linux's counters, and its simulation agrees within 10 % (needs ss)",
  async () => {
    const simulated = simulatedRate();
    const options = { cluster: "idle", failureTimeout: "12 s" };
    const { address } = await start(options);
    for (let link = 0; link < links; link++) await (await start({ ...options, join: [address] })).ready();
    await sleep(3000);
    const measure = async () => {
      const before = kernelBytes(address);
      await sleep(1000 * seconds);
      const real = (kernelBytes(address) - before) / seconds / links;
      expect(real).toBeLessThanOrEqual(260);
      expect(Math.abs(simulated / real - 1), `${simulated} B/s against ${real}`).toBeLessThan(0.1);
    };
    // A cluster that a busy machine has stalled is not idle, so that period is measured again.
    await vi.waitFor(measure, { timeout: 10_000 * seconds });
  },
);
