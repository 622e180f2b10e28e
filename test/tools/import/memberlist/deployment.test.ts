import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { parseSize } from "../../../../src/kernel/units.ts";
import { loadScenario } from "../../../../src/library/scenarios.ts";
import { isConfiguration } from "../../../../src/tools/import/memberlist/recognise.ts";
import { folderWith, gossipsim } from "../../../cli/support.ts";
import { read } from "./samples.ts";

// Leaves out the pods that only the chart adds: import-charts.test.ts has those.
const groupsOf = (text, options = {}) =>
  read(text, options)
    .deployment.groups.filter(({ source }) => source !== "the chart's default")
    .map(({ nodes, name, zone, heartbeats }) => {
      const rings = heartbeats.map(({ tokens, period }) => `${tokens}/${period / 1e9}`);
      return [nodes, name, ...(zone ? [zone] : []), ...rings].join(" ");
    });

const workload = (replicas, args, rest = {}) =>
  `---\n${JSON.stringify({ kind: "StatefulSet", spec: { replicas, template: { spec: { containers: [{ image: "grafana/mimir:3", args, ...rest }] } } } })}\n`;

const values = `mimir:
  structuredConfig:
    ingester: { ring: { heartbeat_period: 15s } }
    common: { storage: { s3: { secret_access_key: hunter2 } } }
ingester: { replicas: 3, zoneAwareReplication: { zones: [{ name: east }, { name: "west: 1" }] } }
querier: { replicas: 1 }
nginx: { replicas: 9 }
distributor: &off { enabled: false }
store_gateway: *off
compactor: *off
ruler: *off
alertmanager: *off
`;

test.each([
  ["Tempo", "storage: { trace: { backend: local } }\nmemberlist: {}"],
  ["Loki", "schema_config: {}\ningester: { lifecycler: { ring: { kvstore: { consul: { host: a } } } } }"],
  ["Mimir", "blocks_storage: { backend: s3 }\ncompactor: { data_dir: /data }"],
  ["Cortex", "blocks_storage: { backend: s3 }\ningester: { lifecycler: { num_tokens: 64 } }"],
  ["Consul", "global:\n  name: consul"],
  ["Consul", "global: { name: consul }"],
  ["Consul", "server = true"],
  ["Loki", "write:\n  replicas: 6"],
  ["Consul", 'datacenter = "north"'],
])("recognizes %s without any gossip setting", (program, text) =>
  expect([isConfiguration(text), read(text).program]).toEqual([true, program]),
);

test.each([
  ["values over the chart's defaults", values, {}, ["4 ingester 512/15", "1 querier"]],
  ["--nodes beside replicas", values, { nodes: 50 }, ["50 ingester 512/15", "1 querier"]],
  ["--as and --nodes", "memberlist: {}", { product: "mimir", nodes: 7 }, ["7 ingester 128/15"]],
  [
    "Loki's mode",
    "deploymentMode: SimpleScalable\nwrite: { replicas: 4 }\ningester: { replicas: 9 }",
    {},
    ["4 write 128/5 1/5"],
  ],
  ["Loki's common ring", "common: { ring: { kvstore: { store: memberlist } } }", {}, ["30 ingester 128/15"]],
  [
    "a ring in etcd",
    "ingester: { ring: { kvstore: { store: etcd } } }\nruler: { ring: { kvstore: { store: memberlist } } }",
    {},
    ["30 ingester"],
  ],
  [
    "an umbrella chart",
    "loki: { ingester: { replicas: 2 } }\ntempo: { ingester: { replicas: 5 } }",
    { product: "tempo" },
    ["5 ingester 128/5"],
  ],
  [
    "a HelmRelease",
    "kind: HelmRelease\nspec: { values: { mimir: {}, ingester: { replicas: 6, extraArgs: { ingester.ring.num-tokens: 64 } } } }",
    {},
    ["6 ingester 64/120"],
  ],
  [
    "an autoscaler",
    "tempo: {}\ningester: { replicas: 1, autoscaling: { enabled: true, minReplicas: 8 } }",
    {},
    ["8 ingester 128/5"],
  ],
  ["Consul's servers alone", "global: { datacenter: a }\nserver: { replicas: 5 }", {}, ["5 agent"]],
  [
    "Consul with clients",
    "global: { datacenter: a }\nserver: { replicas: 5 }\nclient: { enabled: true }",
    { nodes: 80 },
    ["80 agent"],
  ],
])("builds the groups of %s", (_, text, options, groups) => expect(groupsOf(text, options)).toEqual(groups));

test("says that a single node does not gossip", async () => {
  const folder = folderWith({ "values.yaml": "global: { datacenter: a }\nserver: { replicas: 1 }" });
  expect((await gossipsim(folder, ["import", "values.yaml"])).out).toContain("nobody to gossip with");
});

test("takes targets, zones, roles and overriding flags from manifests", () => {
  const routing = "-memberlist.zone-aware-routing";
  const text = [
    "kind: ConfigMap\ndata:\n  mimir.yaml: |\n    memberlist: { gossip_nodes: 5 }\n",
    workload(
      4,
      [
        "-target=ingester",
        "-ingester.ring.instance-availability-zone=a",
        "--memberlist.gossip-nodes",
        "2",
        "-ingester.ring.heartbeat-period=$(BEAT)",
      ],
      { env: [{ name: "BEAT", value: "1m" }] },
    ),
    workload(2, [
      "-target=memberlist-kv",
      `${routing}.role=bridge`,
      `${routing}.instance-availability-zone=b`,
      "-memberlist.gossip-nodes=9",
    ]),
    workload(3, ["-target=query-scheduler"]),
  ].join("");
  expect(groupsOf(text)).toEqual(["4 ingester a 128/60", "2 memberlist-kv-bridge b"]);
  expect(read(text).settings).toMatchObject([{ option: "gossipNodes", value: "2" }]);
  expect(read(text).unused.map(({ reason }) => reason)).toEqual([
    "this target does not gossip",
    "overridden by f:6",
    expect.stringContaining("most nodes have another value"),
    expect.stringContaining("version 3 is not applied"),
  ]);
});

test.each([
  ["memberlist: { gosip_nodes: 4 }", "did you mean gossip_nodes?"],
  [`memberlist:\n  gossip_nodes: \${N}`, "filled in elsewhere"],
  [
    'config: |\n  memberlist:\n  {{- if eq .Values.a "b" }}\n    gossip_nodes: 4\n  {{- end }}',
    "condition could not be evaluated",
  ],
  ["services: { a: { command: -memberlist.gossip-nodes=4 } }", "no imported node has this flag"],
])("lists what it cannot use of %j", (text, reason) => {
  const { settings, unused } = read(text);
  expect(settings).toEqual([]);
  expect(unused.map((setting) => setting.reason).join()).toContain(reason);
});

test("rejoins go to all pods behind a service, and only to the listed ones otherwise", () => {
  const seeds = (list) => read(`memberlist: { rejoin_interval: 1m, join_members: [${list}] }`).deployment.seeds;
  expect([seeds("dns+ring:7946"), seeds("a, b")]).toEqual(["all", 2]);
});

test("reads consul.d in the order of its names, and publishes nothing", async () => {
  const folder = folderWith({
    "b.json": '{"gossip_lan":{"gossip_nodes":5}}',
    "a.hcl": "gossip_lan { gossip_nodes = 4 }",
    "consul.env": "?",
  });
  await gossipsim(folder, ["import", ".", "--nodes", "2"]);
  expect(loadScenario(join(folder, "cluster.yaml"))).toMatchObject({
    protocol: { options: { gossipNodes: 5 } },
    workload: [],
    faults: [],
  });
});

test("the scenario gives a steady bill that can be limited, and its comments can be switched on", {
  tags: "slow",
}, async () => {
  const folder = folderWith({ "values.yaml": values });
  const path = join(folder, "cluster.yaml");
  const imported = await gossipsim(folder, ["import", "values.yaml"]);
  const text = readFileSync(path, "utf8");
  expect(imported.out + text).not.toContain("hunter2");
  writeFileSync(
    path,
    `${text.replace("# pricePerGB: 0.02", "pricePerGB: 2")}expect: { steady.crossSiteWirePerSecond: { max: 1 GB/month } }`,
  );
  const { code, out } = await gossipsim(folder, ["run", "cluster.yaml", "--no-charts"]);
  const [{ metrics }] = JSON.parse(readFileSync(join(folder, "reports/cluster/report.json"), "utf8")).runs;
  const rate = metrics["steady.crossSiteWirePerSecond"];
  // Of the 20 ordered pairs among two and three nodes, 12 cross.
  expect(rate / metrics["steady.wirePerSecond"]).toBeCloseTo(0.6, 1);
  expect(out.replace(/\s+/g, " ")).toContain(`B/s monthly bill ${((2 * rate * 86_400 * 30) / 1e9).toFixed(2)} `);
  expect([code, out.replace(/\s+/g, " ")]).toEqual([1, expect.stringContaining("386 B/s (1 GB/month) expected")]);
  writeFileSync(path, text.replace(/^# (faults:| {2}- )/gm, "$1"));
  expect(loadScenario(path).faults.map(({ kind }) => kind)).toEqual(["stop", "powerOff"]);
});

test("a comparison says by how much the bill changes", { tags: "slow" }, async () => {
  const folder = folderWith({ "a.hcl": "server = true" });
  await gossipsim(folder, ["import", "a.hcl", "--nodes", "3"]);
  const line = "compare cluster.yaml --vary protocol.probeInterval=1s,2s --verbose --no-charts --no-html";
  const { out } = await gossipsim(folder, line.split(" "));
  const [before, after] = /across sites a month +([\d.]+) GB [\d.]+× +([\d.]+) GB/.exec(out).slice(1).map(Number);
  const [was, is] = /across sites, steady +([\d.]+ \w+)\/s(?: [\d.]+×)? +([\d.]+ \w+)\/s/
    .exec(out)
    .slice(1)
    .map((size) => parseSize(size));
  expect(after).toBeLessThan(before);
  expect(after / before).toBeCloseTo(is / was, 1);
});
