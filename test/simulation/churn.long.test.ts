import { describe, expect, test } from "vitest";
import { run } from "../running.ts";
import { type ScenarioParts, scenario, second } from "./support.ts";

/** When nodes went down and came up. */
function logOf(parts: ScenarioParts, seed = 1) {
  const downs: { readonly time: number; readonly node: number }[] = [];
  const ups: typeof downs = [];
  const probe = {
    nodeDown: (time: number, node: number) => void downs.push({ time, node }),
    nodeUp: (time: number, node: number) => void ups.push({ time, node }),
  };
  run(scenario(parts), { seed, probes: [probe] });
  return { downs, ups };
}

describe("churn", () => {
  const churned = (text: string, seed = 1, rest = "") =>
    logOf(
      { nodes: 10, duration: "600 s", faults: [`{ churn: { ${text} }${rest} }`], protocol: "clientsInterval: off" },
      seed,
    );

  test("has the given rate and duration", () => {
    const log = churned("every: 2 s, down: { kind: exponential, mean: 1 s }");
    const outages = log.downs.length;
    // Poisson: the variance is the mean. Almost none is left out, since nine other nodes are up.
    expect(Math.abs(outages - 300)).toBeLessThan(3.5 * Math.sqrt(300));
    const spans = log.downs.flatMap(({ time, node }) => {
      const up = log.ups.find((start) => start.node === node && start.time > time);
      return up === undefined ? [] : [up.time - time];
    });
    const mean = spans.reduce((sum, span) => sum + span, 0) / spans.length;
    expect(Math.abs(mean - second)).toBeLessThan((3.5 * second) / Math.sqrt(spans.length));
  });

  test("accepts a rate as a share of the nodes per time", () => {
    const log = churned("rate: 10 %/s, down: 100 ms");
    expect(Math.abs(log.downs.length - 600)).toBeLessThan(3.5 * Math.sqrt(600));
  });

  test("keeps `keep` nodes up, and affects only the given nodes in the given time", () => {
    const log = churned("every: 500 ms, down: 30 s, nodes: [1, 2, 3, 4], keep: 2", 1, ", at: 10 s, until: 60 s");
    const down = new Set<number>();
    const events = [
      ...log.downs.map((e) => ({ ...e, up: false })),
      ...log.ups.slice(10).map((e) => ({ ...e, up: true })),
    ];
    for (const { node, up } of events.sort((a, b) => a.time - b.time)) {
      if (up) down.delete(node);
      else down.add(node);
      expect(down.size).toBeLessThanOrEqual(2);
      expect(node).toBeLessThanOrEqual(4);
    }
    expect(log.downs.length).toBeGreaterThan(3);
    expect(log.downs.every(({ time }) => time >= 10 * second && time < 60 * second)).toBe(true);
  });

  test("never stops the last node", () => {
    const log = logOf({ nodes: 1, duration: "60 s", faults: ["{ churn: { every: 1 s, down: 1 s, keep: 0 } }"] });
    expect(log.downs).toEqual([]);
  });

  test("depends only on the seed", () => {
    const text = "every: 10 s, down: 1 s";
    expect(churned(text, 2).downs).toEqual(churned(text, 2).downs);
    expect(churned(text, 2).downs).not.toEqual(churned(text, 3).downs);
  });
});
