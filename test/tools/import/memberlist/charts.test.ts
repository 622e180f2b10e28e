import { expect, test } from "vitest";
import { isConfiguration } from "../../../../src/tools/import/memberlist/recognise.ts";
import { podsOf, read } from "./samples.ts";

// The gossiping pods in `helm template` of mimir-distributed 6.0.6, loki 7.0.0 and tempo-distributed 1.61.3.
const mimir = { ingester: 3, distributor: 1, querier: 2, "store-gateway": 3, compactor: 1, ruler: 1, alertmanager: 1 };
const loki = { write: 3, read: 3, backend: 3 };
const tempo = { ingester: 3, distributor: 1, querier: 1, compactor: 1 };

test.each([
  ["mimir: { structuredConfig: {} }", mimir],
  ["mimir: {}\nquerier: { enabled: true }", mimir],
  ["mimir: {}\ningester: { replicas: 8 }\nruler: { enabled: false }", { ...mimir, ingester: 9, ruler: undefined }],
  ["mimir: {}\nruler: { remoteEvaluationDedicatedQueryPath: true }", { ...mimir, "ruler-querier": 2 }],
  ["mimir: {}\ningester: { replicas: 9 }\ningester: { resources: {} }", mimir],
  ["loki: { useTestSchema: true }", loki],
  ["write: { replicas: 6 }\nread: { autoscaling: { enabled: true } }", { ...loki, write: 6, read: 2 }],
  ["deploymentMode: Distributed\ningester: { replicas: 4 }\ncompactor: { resources: {} }", { ingester: 6 }],
  ["deploymentMode: Monolithic\nsingleBinary: { replicas: 2 }", { "single-binary": 2 }],
  ["loki: {}\ningester: { replicas: 4 }", { ingester: 4, distributor: 1, querier: 1, "query-frontend": 1 }],
  ["traces: { otlp: { grpc: { enabled: true } } }", tempo],
  ["metricsGenerator: { enabled: true }", { ...tempo, "metrics-generator": 1 }],
  ["tempo: { resources: { limits: { cpu: 1 } } }", { "single-binary": 1 }],
  ["config: { blocks_storage: { backend: s3 } }", { ...mimir, distributor: 2, "store-gateway": 1 }],
  ["global: { name: consul }", { agent: 1 }],
])("deploys what Helm would for %j", (text, pods) =>
  expect([isConfiguration(text), podsOf(text)]).toEqual([true, pods]),
);

const six = "{ ingester: { replicas: 6 } }";

test.each([
  ["an alias", "metrics: { mimir: { structuredConfig: {} }, ingester: { replicas: 6 } }"],
  ["an umbrella chart with globals", `global: { extraEnv: [] }\nmimir: ${six}`],
  [
    "a Helmfile",
    `releases:\n- { chart: grafana/mimir-distributed, values: [${six}] }\n- { chart: redis, values: [{ replicas: 2 }] }`,
  ],
  ["a kustomization", `helmCharts: [{ name: mimir-distributed, valuesInline: ${six} }]`],
  ["a HelmChart", `kind: HelmChart\nspec: { chart: mimir-distributed, valuesContent: "${six}" }`],
  [
    "Argo CD's parameters",
    "kind: Application\nspec: { source: { chart: mimir-distributed, helm: { parameters: [{ name: ingester.replicas, value: '6' }] } } }",
  ],
])("finds the values in %s", (_, text) =>
  expect([isConfiguration(text), podsOf(text)]).toEqual([true, { ...mimir, ingester: 6 }]),
);

test("states the pods that it adds, and the values that it was not given", () => {
  const text = `kind: HelmRelease\nspec: { chart: tempo-distributed, valuesFrom: [{ name: a }], values: ${six} }`;
  expect(read(text).assumed.slice(0, 2)).toEqual([
    expect.stringContaining("values in other files"),
    expect.stringMatching(/^1 × distributor, 1 × querier, 1 × compactor, as the tempo-distributed chart/),
  ]);
});

test("--nodes is the whole cluster only where the values have no replicas", () => {
  expect(podsOf("mimir: { structuredConfig: {} }", { nodes: 7 })).toEqual({ ingester: 7 });
  expect(podsOf("mimir: {}\nquerier: { replicas: 2 }", { nodes: 7 })).toEqual({ ...mimir, ingester: 7 });
});

test("a product's own configuration is not mistaken for values", () =>
  expect(podsOf("schema_config: {}\npattern_ingester: { enabled: true }")).toEqual({ ingester: 30 }));

test.each([
  ["metricsGenerator: { replicas: 2 }", "switched off"],
  ["mimir: {}\ningester: { replicaCount: 7 }", "calls it `replicas`"],
  ["memberlist: { gossip_nodes: 4 }\nmemberlist: {}", "line 2 replaces this whole block"],
  ["mimir: {}\n---\nkind: Secret\ndata:\n  other.yaml: ENC[AES256_GCM,data:a]", "decrypt it first"],
])("lists what has no effect in %j", (text, reason) =>
  expect(read(text).unused).toMatchObject([{ reason: expect.stringContaining(reason) }]),
);

test("another release's components do not override the product's", () => {
  const release = (chart, values) => `---\nkind: HelmRelease\nspec: { chart: ${chart}, values: ${values} }\n`;
  const text = release("mimir-distributed", six) + release("thanos", "{ compactor: { replicas: 4 } }");
  expect(podsOf(text)).toEqual({ ...mimir, ingester: 6 });
  expect(read(text).unused).toMatchObject([{ line: 6, reason: expect.stringContaining("thanos is an unknown chart") }]);
});

test.each(["server {\n bootstrap_expect = 3\n}", 'client {\n servers = ["a"]\n}'])(
  "Nomad is not taken for Consul: %j",
  (block) => {
    expect(() => read(`datacenter = "dc1"\ndata_dir = "/opt/data"\n${block}\n`)).toThrow("looks like Nomad");
  },
);
