import { expect, test } from "vitest";
import { metricValues } from "../../../src/measure/metrics/metric-values.ts";
import { metrics } from "../../../src/scenario/metrics/catalog.ts";
import { parseScenario } from "../../../src/scenario/parse.ts";
import { explainable, isExplainable } from "../../../src/tools/explain/explainable.ts";
import { spreadProbe } from "../../../src/tools/explain/probes/spread.ts";
import { decidingCaseProbe, measure, run } from "../../running.ts";

const text = `name: returning
duration: 25 s
cluster: { nodes: 8, join: first }
network: { sites: { latency: 5 ms }, jitter: { kind: lognormal, sigma: 0.2 } }
workload:
  - use: cockroach-2.1
  - { key: "load:{node}", from: all, every: 1 s, phase: random, size: 64 B, ttl: 1 h }
faults:
  - { at: 8 s, powerOff: 3, restart: 9 s }
`;
const scenario = parseScenario({ file: "returning.yaml", text, read: () => "" });

const measured = measure(scenario);
run(scenario, { seed: 1, probes: [...measured.probes] });
const values = metricValues(measured.measurements());

const explained = metrics.filter(({ name }) => isExplainable(name));

test("there are metrics of every family", () => {
  for (const prefix of explainable) {
    const name = explained.find((metric) => metric.name.startsWith(prefix))?.name ?? "";
    expect(values[name as keyof typeof values], name).not.toBeNull();
  }
});

test.each(explained.filter(({ name }) => /time|recovery|t99\.|max/.test(name)))(
  "$name: the case that decided it took as long as the metric says",
  ({ name }) => {
    const { probes, decidingCase } = decidingCaseProbe(scenario, name);
    run(scenario, { seed: 1, probes: [...probes] });
    const decided = decidingCase();
    expect(decided?.value).toBe(values[name]);
    const { time = 0, took = null } = decided?.case ?? {};
    if (took !== null && !name.endsWith("mean")) expect(took / (values[name] ?? 0)).toBeCloseTo(1, 1);
    if (name.startsWith("recovery.")) expect(time).toBe(17e9 + (values[name] ?? 0));
    if (/^(?:membership|settled)\.time$/.test(name)) expect(time).toBe(values[name]);
  },
);

test("an info that a node gets again after a restart is followed to there", () => {
  const { probes, decidingCase } = decidingCaseProbe(scenario, "recovery.membership");
  run(scenario, { seed: 1, probes: [...probes] });
  const { time, what } = decidingCase()?.case ?? {};
  if (what?.type !== "arrival") throw new Error("membership is complete when an info arrives");
  const probe = spreadProbe(scenario, { key: what.key, at: what.publishedAt, restarted: what.node });
  run(scenario, { seed: 1, probes: [probe] });
  const { spread } = probe.followed();
  const last = spread?.afterRestart ?? spread?.arrivals.find(({ node }) => node === what.node);
  expect(last?.time).toBe(time);
  expect(what.node).toBe(3);
  expect(spread?.afterRestart?.delays.down).toBeGreaterThan(8e9);
});
