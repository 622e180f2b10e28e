import { join } from "node:path";
import { expect, test } from "vitest";
import { defineScenario, metricOf, simulate } from "../../src/index.ts";
import { repository } from "../cli/support.ts";

// The references are median times in milliseconds, measured on edge lists that a separate script wrote.
test.each([
  [{}, 228],
  [{ between: "spanning-tree" }, 303],
  [{ between: "full-mesh" }, 165],
  [{ within: "ring", gateways: 2 }, 257],
] as const)("a two-level overlay with %j spreads over 13 regions in %i ms", (settings, time) => {
  const scenario = defineScenario({
    name: "world",
    duration: "12 s",
    protocol: { preset: "cockroach-25.4" },
    cluster: { nodes: 130, overlay: { kind: "two-level", ...settings }, descriptors: false },
    network: { sites: { rtt: join(repository, "scenarios/data/ibm-cloud-regions-rtt-2026-08.csv") } },
    workload: [{ key: "load:{node}", from: "all", at: "4 s", every: "8 s", phase: "random", size: "256 B" }],
  });
  const median = metricOf(simulate(scenario), "dissemination.t100.p50")! / 1e6;
  expect(Math.abs(median / time - 1)).toBeLessThan(0.03);
});
