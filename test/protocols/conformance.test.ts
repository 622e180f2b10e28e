// What the simulator promises of every protocol, and asks of it. A new preset is tested here without further ado.

import { describe, expect, test } from "vitest";
import { releaseNames, releases } from "../../src/gossip/releases/versions.ts";
import { second } from "../../src/kernel/time.ts";
import { runMetrics } from "../../src/measure/metrics/metric-values.ts";
import { driverOf } from "../../src/runner/drivers.ts";
import { defaults } from "../../src/scenario/defaults.ts";
import { metricByName } from "../../src/scenario/metrics/catalog.ts";
import { isApplicable } from "../../src/scenario/metrics/meaning.ts";
import { shippedProtocols } from "../../src/scenario/protocol/registry.ts";
import type { Probe } from "../../src/simulation/trace.ts";
import { measure, run } from "../running.ts";
import { scenarioOf } from "./support.ts";

// CockroachDB's many releases are one implementation: the default and the newest stand for all.
const presets = shippedProtocols
  .flatMap(({ presets }) => Object.keys(presets))
  .filter((name) => !(name in releases) || name === defaults.preset || name === releaseNames[0]);
const protocols = [
  ...presets.map((preset) => `{ preset: ${preset} }`),
  "{ module: push.mjs }",
  "{ module: push-pull.mjs }",
  "{ module: rumour.mjs, options: { k: 8 } }",
];

const latency = 5_000_000;

function observe(protocol: string, { faults = "", seed = 1, isMeasured = true } = {}) {
  const scenario = scenarioOf(`name: conformance
duration: 24 s
protocol: ${protocol}
cluster: { nodes: 5, start: { within: 0 } }
network: { sites: { latency: 5 ms } }
workload:
  - { key: sentinel, size: 8 B, from: 1, every: 5 s }
  - { key: "value:{node}", size: 40 B, from: [1, 2], at: 8 s, every: 6 s }
faults: [${faults}]`);
  const sent: { time: number; node: number; to: number; kind: string }[] = [];
  const received: { time: number; node: number; from: number }[] = [];
  const stored: { time: number; node: number; key: string; hops: number; from: number; published: number }[] = [];
  const probe: Probe = {
    borrowsMessages: true,
    messageSent: (time, node, { kind }, to) => void sent.push({ time, node, to, kind }),
    messageReceived: (time, node, _, from) => void received.push({ time, node, from }),
    stored: (time, node, { key, hops, peerId, record }) =>
      void stored.push({ time, node, key, hops, from: peerId, published: Number(record.time) }),
  };
  const measured = measure(scenario);
  run(scenario, { seed, probes: isMeasured ? [...measured.probes, probe] : [probe] });
  const values = stored.filter(({ key }) => key.startsWith("value:"));
  return { scenario, sent, received, stored, values, measured };
}

const between = (from: number, to: number) => (event: { time: number }) =>
  event.time > from * second && event.time < to * second;

describe.each(protocols)("%s", { tags: "slow" }, (protocol) => {
  let known: ReturnType<typeof observe> | undefined;
  const healthy = () => {
    known ??= observe(protocol);
    return known;
  };

  test("a run depends on its seed, and not on who observes it", () => {
    expect(observe(protocol, { isMeasured: false }).sent).toEqual(healthy().sent);
    expect(observe(protocol, { isMeasured: false, seed: 2 }).sent).not.toEqual(healthy().sent);
  });

  test("values reach the nodes once each, no faster than the network, and misses are counted", () => {
    const arrivals = healthy().values.filter(({ hops }) => hops > 0);
    const missed = 2 * 3 * 4 - arrivals.length;
    expect(new Set(arrivals.map(({ node, key, published }) => `${node} ${key} ${published}`)).size).toBe(
      arrivals.length,
    );
    // A protocol that stops retransmitting may miss a node.
    expect(missed).toBeLessThanOrEqual(2);
    const { incomplete, overtaken } = healthy().measured.measurements().dissemination;
    expect(incomplete + overtaken).toBeGreaterThanOrEqual(Math.min(missed, 1));
    for (const { time, published, hops } of arrivals) expect(time - published).toBeGreaterThanOrEqual(hops * latency);
  });

  test("bytes add up by kind, part, node and on the wire", () => {
    const { bytes, protocol: own } = healthy().measured.measurements();
    const sum = (values: object) => Object.values(values).reduce((a, b) => a + b, 0);
    const { total, ...wire } = bytes.wire;
    expect(bytes.total).toBeGreaterThan(0);
    expect(sum(Object.values(bytes.byKind).map((kind) => kind.bytes))).toBe(bytes.total);
    expect(sum(bytes.byComponent)).toBe(bytes.total);
    expect(sum(bytes.sentPerNode)).toBe(bytes.total);
    expect(sum(own?.parts ?? {})).toBeLessThanOrEqual(bytes.byComponent.envelope);
    expect(sum(wire)).toBe(total);
  });

  test("it has its own metrics, and no other protocol's", () => {
    const { scenario, sent, measured } = healthy();
    const { metrics } = runMetrics(measured.measurements());
    expect(driverOf(scenario).kinds).toEqual(expect.arrayContaining([...new Set(sent.map(({ kind }) => kind))]));
    expect(Object.keys(metrics).filter((name) => !metricByName.has(name) || !isApplicable(name, scenario))).toEqual([]);
    expect(metrics["bytes.messages"]).toBe(sent.length);
    if (scenario.cluster.descriptors) expect(metrics["membership.share"]).toBe(1);
  });

  test.each(["{ crash: 3, at: 7 s, restart: 3 s }", "{ pause: 3, at: 7 s, for: 3 s }"])(
    "a node does nothing during %s, and takes part again",
    (faults) => {
      const { sent, received, stored, values } = observe(protocol, { faults });
      expect([...sent, ...received, ...stored].filter(between(7, 10)).filter(({ node }) => node === 3)).toEqual([]);
      expect(values.filter(({ node, published }) => node === 3 && published >= 14 * second)).not.toEqual([]);
    },
  );

  test("nothing crosses a partition, and the run says so", () => {
    const { received, measured } = observe(protocol, { faults: "{ partition: [[1, 3], [2, 4, 5]], at: 7 s }" });
    const side = (node: number) => node === 1 || node === 3;
    expect(received.filter(between(7.1, 24)).filter(({ node, from }) => side(node) !== side(from))).toEqual([]);
    const { isSplit, dissemination } = measured.measurements();
    expect(isSplit).toBe(true);
    expect(dissemination.incomplete).toBeGreaterThanOrEqual(6);
  });
});
