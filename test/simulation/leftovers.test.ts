import { expect, test } from "vitest";
import { collectGarbage } from "../garbage.ts";
import { measure, run } from "../running.ts";
import { scenario } from "./support.ts";

/** Runs a scenario with 200 long keys and a callback pattern that no other has. Returns the highest index of a key. */
function runWithFreshKeys(number: number): number {
  const name = `run-${number}-${"x".repeat(150)}`;
  const given = scenario({
    nodes: 2,
    duration: "20 ms",
    host: `{ callbacks: [{ keys: "${name}*", duration: 1 us }] }`,
    workload: [`{ key: "${name}:{node}", from: 1, size: 1 B }`],
  });
  const replay = Array.from({ length: 200 }, (_, key) => ({
    at: 0,
    node: 1,
    key: `${name}:k${key}`,
    size: 1,
    ttl: 1e9,
  }));
  const withKeys = { ...given, workload: [{ replay, leftOut: 0 }] };
  let highest = 0;
  const stored = (_: number, __: number, { keyIndex }: { keyIndex: number }) => {
    highest = Math.max(highest, keyIndex);
  };
  run(withKeys, { seed: 1, probes: [...measure(withKeys).probes, { stored }] });
  return highest;
}

test("a hundred runs with fresh keys leave nothing behind", { tags: "slow" }, () => {
  const heapAfter = (from: number, to: number) => {
    for (let number = from; number < to; number++) expect(runWithFreshKeys(number)).toBe(first);
    collectGarbage();
    return process.memoryUsage().heapUsed;
  };
  const first = runWithFreshKeys(0);
  expect(first).toBeGreaterThan(200);
  const warm = heapAfter(1, 30);
  // The keys of 70 runs would take more than 4 MB; compiled code takes a few hundred kilobytes.
  expect(heapAfter(30, 100) - warm).toBeLessThan(2_000_000);
});
