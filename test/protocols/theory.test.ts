// The example protocols against theory. All nodes start together, so that their timers are in step.

import { expect, test } from "vitest";
import { run } from "../running.ts";
import { isRelease } from "../tier.ts";
import { scenarioOf } from "./support.ts";

const round = 200_000_000;

/** For each seed: how many nodes got one value, and in which round the last of them did. */
function spread(protocol: string, nodes: number, rounds: number, seeds: number) {
  const scenario = scenarioOf(`name: theory
duration: ${200 * rounds + 100} ms
protocol: ${protocol}
cluster: { nodes: ${nodes}, start: { within: 0 } }
network: { sites: { latency: 1 ms } }
host: { processing: { message: 0, info: 0 } }
workload: [{ key: value, size: 8 B, from: 1, at: 100 ms }]`);
  return Array.from({ length: seeds }, (_, seed) => {
    const result = { reached: 0, rounds: 0 };
    const stored = (time: number) => {
      result.reached++;
      result.rounds = Math.floor(time / round);
    };
    run(scenario, { seed, probes: [{ stored }] });
    return result;
  });
}

const mean = (values: number[]) => values.reduce((a, b) => a + b) / values.length;

/** Within three standard errors, and what the rounding of the published figure leaves open. */
function expectMean(values: number[], expected: number, rounding: number) {
  const average = mean(values);
  const error = Math.sqrt(mean(values.map((value) => (value - average) ** 2)) / (values.length - 1));
  if (isRelease) console.log(`${average.toPrecision(4)} ± ${error.toPrecision(2)}, expected ${expected}`);
  expect(Math.abs(average - expected)).toBeLessThanOrEqual(3 * error + rounding);
}

test("push takes log2 n + ln n + 1.1 rounds", { tags: "slow" }, () => {
  const runs = spread("{ module: push.mjs }", 256, 28, isRelease ? 1000 : 80);
  expect(runs.every(({ reached }) => reached === 256)).toBe(true);
  const rounds = runs.map((one) => one.rounds);
  expectMean(rounds, 14.65, 0.05);
});

test("push-pull takes log3 n + log2 ln n rounds, and a constant more", { tags: "slow" }, () => {
  const runs = spread("{ module: push-pull.mjs }", 256, 14, isRelease ? 300 : 20);
  const leading = Math.log(256) / Math.log(3) + Math.log2(Math.log(256));
  expect(runs.every(({ reached }) => reached === 256)).toBe(true);
  expect(Math.abs(mean(runs.map(({ rounds }) => rounds)) - leading)).toBeLessThan(1);
});

/**
 * With k = 1 a node pushes again only if its peer did not know the rumour, so the shares of a large cluster follow from round to round. The result is
 * 0.1745; Demers' 0.18 is a simulated mean in two digits.
 */
function residueOfOnePush(nodes: number): number {
  let [ignorant, active] = [1 - 1 / nodes, 1 / nodes];
  while (active > 1e-9) {
    const told = ignorant * (1 - Math.exp(-active));
    [ignorant, active] = [ignorant - told, told + active * ignorant];
  }
  return ignorant;
}

test.each([
  [1, 0.18, 0.005],
  [2, 0.037, 0.0005],
  [3, 0.011, 0.0005],
  [4, 0.0036, 0.00005],
  [5, 0.0012, 0.00005],
])("rumour mongering with k = %i leaves Demers' residue of %f", { tags: "slow" }, (k, residue, rounding) => {
  const seeds = isRelease ? (k === 1 ? 1000 : 200) : 10;
  const runs = spread(`{ module: rumour.mjs, options: { k: ${k} } }`, 1000, 32, seeds);
  const residues = runs.map(({ reached }) => 1 - reached / 1000);
  expectMean(residues, residue, rounding);
  if (k === 1) expectMean(residues, residueOfOnePush(1000), 0);
});
