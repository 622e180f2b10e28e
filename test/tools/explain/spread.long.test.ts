import { describe, expect, test } from "vitest";
import { delayCauses } from "../../../src/tools/explain/probes/delays.ts";
import { type Spread, spreadProbe } from "../../../src/tools/explain/probes/spread.ts";
import { run } from "../../running.ts";
import { type ScenarioParts, scenario } from "../../simulation/support.ts";

const keys = '{ key: "key:{node}", from: all, at: 1 s, every: 2 s, size: 4 KiB, ttl: 10 s }';

/** Everything that can delay a message, in one small world. */
const stormy: ScenarioParts = {
  nodes: 8,
  duration: "12 s",
  latency: "20 ms",
  network:
    "jitter: { kind: pareto, shape: 3 }, loss: 5 %, writeQuota: 4 KiB, links: [{ from: site, to: site, rate: 2 Mbit/s }], host: { up: 5 Mbit/s, down: 3 Mbit/s }",
  workload: ["{ use: cockroach-2.1 }", keys],
  faults: [
    "{ at: 2 s, for: 3 s, partition: [[1, 2, 3], [4, 5]] }",
    "{ at: 3 s, for: 4 s, slow: { node: 6, factor: x20 } }",
    "{ at: 6 s, for: 1 s, pause: 2 }",
  ],
};

function spreadOf(parts: ScenarioParts, key: string, at: number | null = null): Spread {
  const given = scenario(parts);
  const probe = spreadProbe(given, { key, at });
  run(given, { seed: 1, probes: [probe] });
  const { spread } = probe.followed();
  if (spread === null) throw new Error(`${key} was not published`);
  return spread;
}

describe("delays of an info", () => {
  const spreads = [1, 4, 6, 8].flatMap((node) => [null, 3.5e9, 6.5e9].map((at) => spreadOf(stormy, `key:${node}`, at)));

  test("the parts of each hop add up exactly", () => {
    for (const { publisher, publishedAt, arrivals } of spreads) {
      const arrivedAt = new Map([[publisher, publishedAt], ...arrivals.map(({ node, time }) => [node, time] as const)]);
      for (const { from, time, delays } of arrivals) {
        const sum = delayCauses.reduce((sum, cause) => sum + (delays[cause] ?? 0), 0);
        expect(sum).toBe(time - (arrivedAt.get(from) ?? Number.NaN));
        for (const cause of delayCauses)
          if (cause !== "variation") expect(delays[cause] ?? 0).toBeGreaterThanOrEqual(0);
      }
    }
    expect(spreads.flatMap(({ arrivals }) => arrivals).length).toBeGreaterThan(40);
  });

  test("every kind of delay is found", () => {
    const found = new Set(spreads.flatMap(({ arrivals }) => arrivals.flatMap(({ delays }) => Object.keys(delays))));
    for (const cause of ["waiting", "uplink", "latency", "variation", "retransmission", "downlink", "blocked"]) {
      expect(found).toContain(cause);
    }
  });

  test("on an idle network, there is only latency and processing", () => {
    const { arrivals } = spreadOf({ nodes: 2, duration: "5 s", latency: "20 ms", workload: [keys] }, "key:1", 3.5e9);
    expect(arrivals).toHaveLength(1);
    expect(arrivals[0]).toMatchObject({ node: 2, from: 1, hops: 1, bound: 128_000 + 20e6, delays: { latency: 20e6 } });
  });
});
