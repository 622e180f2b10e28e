import { nearestName } from "../../../../src/scenario/nearest-name.ts";
import { readMemberlistConfiguration } from "../../../../src/tools/import/memberlist/read.ts";

/** Reads files by their names, or one text as the file `f`. */
export function read(files: string | Record<string, string>, options = {}) {
  const texts = Object.entries(typeof files === "string" ? { f: files } : files).map(([name, text]) => ({
    name,
    text,
  }));
  return readMemberlistConfiguration(texts, { product: null, nodes: null, nearestName, ...options });
}

export const podsOf = (files, options = {}) =>
  Object.fromEntries(read(files, options).deployment.groups.map(({ name, nodes }) => [name, nodes]));

const document = (object: object) => `---\n${JSON.stringify(object)}\n`;

export function statefulSet(name: string, replicas: number, args: string[], more = {}) {
  const { image = "grafana/mimir:2.16.0", namespace = "metrics", configMap = null } = more;
  const spec = { containers: [{ image, args }], volumes: configMap ? [{ configMap: { name: configMap } }] : [] };
  return document({ kind: "StatefulSet", metadata: { name, namespace }, spec: { replicas, template: { spec } } });
}

export const configMap = (name: string, text: string, namespace = "metrics") =>
  document({ kind: "ConfigMap", metadata: { name, namespace }, data: { "config.yaml": text } });

export const release = (name: string, chart: string, values: object, version?: string) =>
  document({ kind: "HelmRelease", metadata: { name }, spec: { chart: { spec: { chart, version } }, values } });

export const ingester = (address: string) => ["-target=ingester", `-memberlist.join=${address}`];

/** One of each kind of input, with the pods that it deploys. */
export const samples: { name: string; text: string; nodes?: number; pods: Record<string, number> }[] = [
  {
    name: "Mimir beside Pyroscope",
    text:
      statefulSet("a", 3, ingester("ring.metrics")) +
      statefulSet("b", 9, ingester("ring.profiles"), { image: "grafana/pyroscope:1.13.0", namespace: "profiles" }),
    pods: { ingester: 3 },
  },
  {
    name: "a target in a configuration",
    text: "target: all\nblocks_storage: {}\nmemberlist: { join_members: [host-1, host-2, host-3] }",
    nodes: 4,
    pods: { "single-binary": 4 },
  },
  {
    name: "a single fixed seed",
    text: "storage: { trace: {} }\nmemberlist: { join_members: [10.0.0.1] }",
    nodes: 4,
    pods: { ingester: 4 },
  },
  {
    name: "targets in ConfigMaps, and fixed names",
    text: ["write", "read"]
      .map(
        (target) =>
          configMap(target, `target: ${target}\nmemberlist: { join_members: [ring], randomize_node_name: false }`) +
          statefulSet(target, 2, [], { image: "grafana/loki", configMap: target }),
      )
      .join(""),
    pods: { write: 2, read: 2 },
  },
  {
    name: "Mimir in Compose",
    text: `services:
  ingester: &mimir { image: grafana/mimir, command: [-target=ingester, -memberlist.join=ingester], deploy: { replicas: 3 } }
  distributor: { <<: *mimir, command: -target=distributor -memberlist.join=ingester, deploy: {} }
  spare: { extends: ingester, profiles: [spare] }
  grafana: { image: grafana/grafana }`,
    pods: { ingester: 3, distributor: 1 },
  },
  {
    name: "Consul in Compose",
    text: `services:
  server: { image: "consul:1.15", command: agent -server }
  client: { image: "consul:1.15", environment: ['CONSUL_LOCAL_CONFIG={"retry_join": ["server"]}'], scale: 3 }
  setup: { image: "consul:1.15", command: kv put a b }`,
    pods: { agent: 4 },
  },
  {
    name: "a seed that is no ingester",
    text: statefulSet("a", 3, ingester("q-0.q")) + statefulSet("q", 1, ["-target=querier", "-memberlist.join=q-0.q"]),
    pods: { ingester: 3, querier: 1 },
  },
  { name: "Consul's chart", text: "global: { name: consul }\nserver: { replicas: 3 }", pods: { agent: 3 } },
  {
    name: "Tempo's chart",
    text: release("traces", "tempo-distributed", {}),
    pods: { ingester: 3, distributor: 1, querier: 1, compactor: 1 },
  },
  {
    name: "Mimir's chart, with several ingesters down at a time",
    text: "mimir: { structuredConfig: { memberlist: { join_members: [dns+ring:7946] } } }",
    nodes: 18,
    pods: { ingester: 18 },
  },
  {
    name: "loki-stack",
    text: release("logs", "loki-stack", { loki: { enabled: true } }),
    pods: { "single-binary": 1 },
  },
  {
    name: "loki-stack's values",
    text: "loki: { replicas: 2 }\npromtail: { enabled: true }",
    pods: { "single-binary": 2 },
  },
];
