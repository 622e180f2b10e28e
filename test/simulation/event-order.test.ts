import { afterEach, expect, test, vi } from "vitest";
import { noNode } from "../../src/kernel/event.ts";
import { Random } from "../../src/kernel/random.ts";
import { jitterOf } from "../../src/simulation/jitter.ts";
import { begin } from "../running.ts";
import { scenario, second } from "./support.ts";

afterEach(() => vi.restoreAllMocks());

test.each(["cores: 1", "cores: 2", "processor: shared"])(
  "once all nodes have started, every event of a run without faults belongs to a node (%s)",
  { tags: "slow" },
  (processor) => {
    const cluster = scenario({
      nodes: 5,
      duration: "20 s",
      latency: "40 ms",
      network: "loss: 5 %, host: { up: 10 Mbit/s, down: 10 Mbit/s }, writeQuota: 1000 B",
      host: `{ ${processor}, processing: { message: 60 us, wakeDelay: 10 us, stream: 1 ms } }`,
      workload: ["use: cockroach-25.4", "{ key: large, from: all, every: 3 s, size: 30 KiB }"],
    });
    const { scheduler } = begin(cluster, { seed: 1, probes: [] });
    const post = vi.spyOn(scheduler, "post");
    scheduler.run(20 * second);
    const nodes = new Set(post.mock.calls.map(([, , nodeId]) => nodeId ?? noNode));
    expect([...nodes].sort()).toEqual([1, 2, 3, 4, 5]);
  },
);

test("log-normal jitter is cut off four sigma below its median", () => {
  const jitter = jitterOf({ kind: "lognormal", sigma: 0.1 })!;
  const random = new Random("jitter");
  const uniform = vi.spyOn(random, "uniform");
  /** The factor for a normal deviate, from the two numbers that Box and Muller's method needs for it. */
  const factorAt = (sigmas: number) => {
    uniform.mockReturnValueOnce(1 - Math.exp((-sigmas * sigmas) / 2)).mockReturnValueOnce(sigmas < 0 ? 0.5 : 0);
    return jitter(random);
  };
  expect(factorAt(-3.9)).toBeCloseTo(Math.exp(-0.395), 6);
  expect(factorAt(-4.1)).toBeCloseTo(Math.exp(-0.405), 6);
  expect(factorAt(-6)).toBe(factorAt(-4.1));
  expect(factorAt(5)).toBeCloseTo(Math.exp(0.495), 6);
});
