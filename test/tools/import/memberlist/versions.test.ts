import { expect, test } from "vitest";
import { isConfiguration } from "../../../../src/tools/import/memberlist/recognise.ts";
import { read, release, statefulSet } from "./samples.ts";

/** Each group's size, then the tokens of its rings. */
const groupsOf = (text) =>
  Object.fromEntries(
    read(text).deployment.groups.map(({ name, nodes, heartbeats }) => [
      name,
      [nodes, ...heartbeats.map(({ tokens }) => tokens)],
    ]),
  );

const running = (image: string, ...targets: string[]) =>
  targets.map((target) => statefulSet(target, 2, [`-target=${target}`, "-memberlist.join=ring"], { image })).join("");

// From the values of tempo-distributed 3.3.0, and the lifecyclers of Tempo 3.0.3.
const tempo3 = {
  "live-store": [3, 0],
  "block-builder": [3],
  distributor: [1],
  querier: [1],
  "backend-worker": [1, 512],
  "backend-scheduler": [1],
};

test.each([
  "liveStore: { replicas: 3 }",
  "liveStore: { enabled: true }\ningester: { replicas: 0 }",
  "traces: { otlp: {} }\ningest: { kafka: { address: kafka } }",
  "tempo: { image: { tag: 3.0.1 } }\ningester: { replicas: 5 }",
  release("traces", "tempo-distributed", {}, "3.3.0"),
])("deploys Tempo 3 for %j", (text) => expect([isConfiguration(text), groupsOf(text)]).toEqual([true, tempo3]));

test.each([
  "liveStore: { enabled: true }\ningester: { replicas: 3 }",
  "liveStore: { enabled: false }",
  release("traces", "tempo-distributed", { backendWorker: { replicas: 1 } }, "2.9.0"),
])("deploys Tempo 2 for %j", (text) => expect(groupsOf(text).ingester).toEqual([3, 128]));

test.each([
  ["2.9.0", "ingester", [2, 256]],
  ["latest", "ingester", [2, 256]],
  ["3.0.1", "live-store", [2]],
  ["latest", "live-store", [2]],
])("the generators of tempo:%s beside %s", (tag, target, generators) =>
  expect(groupsOf(running(`grafana/tempo:${tag}`, target, "metrics-generator"))["metrics-generator"]).toEqual(
    generators,
  ),
);

test("the chart's values set the live stores' heartbeat", () => {
  const [store] = read("liveStore: { replicas: 2, config: { ring: { heartbeat_period: 9s } } }").deployment.groups;
  expect(store.heartbeats).toMatchObject([{ period: 9e9 }]);
});

test.each([running("grafana/tempo:3.0.1", "all"), "tempo: { tag: 3.0.1, retention: 1h }"])(
  "Tempo 3's single binary does not gossip: %j",
  (text) => expect(() => read(text)).toThrow("does not gossip"),
);

test.each([
  [true, running("grafana/mimir:4.0.0", "ingester")],
  [true, running("grafana/loki:10.1", "write")],
  [true, running("grafana/tempo:4", "live-store")],
  [true, running("cortexproject/cortex:v2.0.0@sha256:12", "ingester")],
  [true, 'services: { a: { image: "hashicorp/consul:2.0.2", command: agent } }'],
  [true, "global: { name: consul, image: hashicorp/consul:2.0.2 }"],
  [true, "mimir: {}\nimage: { tag: 4.1.0 }"],
  [true, "metricsGenerator: { enabled: true }"],
  [false, running("grafana/mimir:3.0.0", "ingester")],
  [false, running("grafana/mimir:r345-1a2b3c4", "ingester")],
  [false, running("grafana/loki:7d3f2a1", "write")],
  [false, running("grafana/tempo:3.9.0", "live-store")],
  [false, "mimir: {}\ngrafana: { image: { tag: 12.0.0 } }"],
  [false, "services: { a: { image: consul:1.15, command: agent }, b: { image: redis:7 } }"],
])("the version is assumed (%s) in %j", (isAssumed, text) =>
  expect(read(text).guessed.includes("version")).toBe(isAssumed),
);
