import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parse, stringify } from "yaml";
import { isConfiguration } from "../../../../src/tools/import/memberlist/recognise.ts";
import { tuningPictures } from "../../../../src/tools/tune/report/chart.ts";
import { folderWith, gossipsim } from "../../../cli/support.ts";
import { configMap, ingester, podsOf, read, release, samples, statefulSet } from "./samples.ts";

test.each(samples)("counts the pods of $name", ({ text, nodes = null, pods }) =>
  expect([isConfiguration(text), podsOf(text, { nodes })]).toEqual([true, pods]),
);

const three = statefulSet("a", 3, [...ingester("ring"), "-memberlist.cluster-label=blue"]);

test.each([
  ["loki", three + statefulSet("b", 6, ingester("ring"), { image: "grafana/loki" })],
  ["staging", three + statefulSet("a", 6, ingester("ring"), { namespace: "staging" })],
  ["b", three + statefulSet("b", 6, ingester("other-ring"))],
  ["green", three + statefulSet("b", 6, [...ingester("ring"), "-memberlist.cluster-label=green"])],
  [
    "b",
    three +
      configMap("c", "memberlist: { join_members: [other] }") +
      statefulSet("b", 6, ["-target=ingester"], { configMap: "c" }),
  ],
  ["new", release("old", "mimir-distributed", {}) + release("new", "mimir-distributed", { ingester: { replicas: 6 } })],
])("lists separate clusters, and imports the one called %s", (cluster, text) => {
  expect(() => read(text)).toThrow(
    expect.objectContaining({ details: [expect.any(String), expect.stringMatching(`^${cluster} `)] }),
  );
  expect(podsOf(text, { cluster }).ingester).toBe(6);
  expect(() => read(text, { cluster: "x" })).toThrow("nothing matches --cluster x");
});

test.each([
  ["the same service from another namespace", ingester("dns+ring.metrics.svc.cluster.local.:7946"), "other"],
  ["a pod of the other workload", ingester("a-0.a:7946"), "metrics"],
  ["an address that the files do not show", ["-target=ingester"], "metrics"],
])("pods belong together if they join %s", (_, args, namespace) =>
  expect(podsOf(three + statefulSet("b", 6, args, { namespace }))).toEqual({ ingester: 9 }),
);

test("invents no ingesters where they are scaled to 0", () => {
  const text =
    statefulSet("a", 0, ingester("ring")) + statefulSet("b", 2, ["-target=querier", "-memberlist.join=ring"]);
  expect([podsOf(text), read(text).guessed]).toEqual([{ querier: 2 }, ["size"]]);
  expect(podsOf(text, { nodes: 3 })).toEqual({ ingester: 3, querier: 2 });
});

test("counts workloads of other kinds, and those without an image", () => {
  const other = statefulSet("b", 2, ingester("ring"), { image: null }).replace("StatefulSet", "CloneSet");
  expect(podsOf(three + other)).toEqual({ ingester: 5 });
});

test("a release takes values from the ConfigMap that it names", () => {
  const text = `kind: HelmRelease\nspec: { chart: tempo-distributed, valuesFrom: [{ name: v }], values: { querier: { replicas: 2 } } }\n`;
  const values = configMap("v", "ingester: { replicas: 8 }\nquerier: { replicas: 5 }");
  expect(podsOf(text + values)).toMatchObject({ ingester: 8, querier: 2 });
});

test("a subchart that is switched off is no rival", () =>
  expect(read("mimir: { enabled: false }\ntempo: { ingester: { replicas: 2 } }").program).toBe("Tempo"));

test("--nodes keeps the proportions of the ingesters' groups", () =>
  expect(podsOf(three + statefulSet("b", 6, ["-target=write"]), { nodes: 3 })).toEqual({ ingester: 1, write: 2 }));

test("a pinned pod does not draw the others into its zone, and an affinity names theirs", () => {
  const key = "topology.kubernetes.io/zone";
  const placed = (text, spec) => text.replace('"containers"', `${JSON.stringify(spec).slice(1, -1)},"containers"`);
  const pinned = placed(statefulSet("b", 1, ["-target=compactor"]), { nodeSelector: { [key]: "east" } });
  expect(read(three + pinned).deployment.zones).toEqual(["east", "zone-a", "zone-b"]);
  const nodeSelectorTerms = [{ matchExpressions: [{ key, operator: "In", values: ["east", "west"] }] }];
  const nodeAffinity = { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } };
  expect(read(placed(three, { affinity: { nodeAffinity } })).deployment.zones).toEqual(["east", "west"]);
});

test("each Compose service reads the file that it mounts", () => {
  const service = (name) => `  ${name}: { image: grafana/loki, volumes: ["./conf/${name}.yaml:/etc/loki.yaml:ro"] }\n`;
  const config = (target) => `target: ${target}\nmemberlist: { join_members: [a] }`;
  const files = {
    "compose.yaml": `services:\n${service("a")}${service("b")}`,
    "conf/a.yaml": config("write"),
    "conf/b.yaml": config("read"),
    "conf/old.yaml": config("all"),
  };
  expect(podsOf(files)).toEqual({ write: 1, read: 1 });
});

test.each([
  ["common: { ring: { kvstore: { store: inmemory } } }", /common.ring.kvstore.store: inmemory .* does not gossip/],
  ["ingester: { ring: { kvstore: { store: etcd } } }", /ingester.ring.kvstore.store: etcd .* does not gossip/],
  ["global: { name: consul }\nserver: { enabled: false }", /f:2: server.enabled: false.* does not gossip/],
  [release("a", "loki-stack", { loki: { enabled: false } }), /loki.enabled: false.* does not gossip/],
  ["kind: LokiStack\nspec: { size: 1x.small }", /an operator decides the pods of a LokiStack/],
  [statefulSet("a", 0, ingester("ring")), /0 replicas/],
  [release("a", "loki-simple-scalable", {}), /spec.chart.spec.chart: loki-simple-scalable is an unknown chart/],
  [release("a", "bitnami/consul", {}), /Bitnami's consul is an unknown chart/],
  [statefulSet("a", 3, [], { image: "grafana/pyroscope" }), /pyroscope, which is not modelled/],
])("refuses %j by name", (text, message) => expect(() => read(text)).toThrow(message));

test.each([
  [release("a", "mimir-distributed", {}, "4.4.1"), "4.4.1"],
  [{ "Chart.yaml": "name: mine\nversion: 1.0.0\ndependencies: [{ name: loki, version: 5.8.0 }]" }, "5.8.0"],
  ["mimir: {}\nimage: { tag: 2.9.0 }", "2.9.0"],
  [three, "2.16.0"],
])("lists the pinned version in %j", (files, version) =>
  expect(read(files).unused.map(({ reason }) => reason)).toContainEqual(
    expect.stringContaining(`${version} is not applied`),
  ),
);

test.each([
  [three, null, []],
  [three + statefulSet("b", 6, ["-target=store-gatway"]), null, ["rings"]],
  [`${three}---\nreplicas: [{ name: a, count: 9 }]`, null, ["size"]],
  [samples[4].text.replace("replicas: 3", `replicas: "\${N:-3}"`), null, ["size", "zones"]],
  [samples[1].text, 4, []],
  [samples[1].text, null, ["size"]],
  [samples[2].text, 4, ["rings", "version"]],
  ["schema_config: {}", null, ["size", "rings", "gossip"]],
  [release("a", "loki", {}, "5.0.0"), null, ["chart defaults", "version"]],
])("records the guesses in %j with --nodes %s", (text, nodes, guessed) =>
  expect(read(text, { nodes }).guessed).toEqual(guessed),
);

test("says that it leaves out Loki's scheduler ring, unless the files decide", () => {
  const isSaid = (text) => read(`target: all\nschema_config: {}\n${text}`).assumed.join().includes("scheduler ring");
  expect(["", "query_scheduler: { use_scheduler_ring: true }"].map(isSaid)).toEqual([true, false]);
});

describe("the command", { tags: "slow" }, () => {
  test("repeats a guess beside every bill", async () => {
    const folder = folderWith({ "a.hcl": "server = true" });
    await gossipsim(folder, ["import", "a.hcl"]);
    const textOf = (name) => readFileSync(join(folder, name), "utf8");
    const limit = "expect: { steady.crossSiteWirePerSecond: { max: 9 GB/month } }";
    writeFileSync(join(folder, "cluster.yaml"), textOf("cluster.yaml").replace("nodes: 30", "nodes: 3") + limit);
    const { out } = await gossipsim(folder, ["run", "cluster.yaml", "--no-charts"]);
    for (const text of [out, textOf("reports/cluster/summary.md")]) {
      expect(text).toMatch(/across sites, steady[ |]+[\d.]+.\w*B\/s[\s\S]*rests\s+on\s+guesses\s+\\?\(assumed:\s+size/);
      expect(text).toMatch(/GB\/month\\?\) \\?\(assumed: size/);
    }
  });

  test("repeats a guess wherever a study shows traffic between sites", async () => {
    const metric = "steady.crossSiteWirePerSecond";
    const scenario = {
      ...{ name: "a", assumed: ["size"], duration: "30 s", cluster: { nodes: 3 } },
      protocol: { preset: "memberlist-lan" },
      network: { sites: { names: ["x", "y"], latency: "1 ms" } },
      sweep: { "cluster.nodes": [3, 4], metrics: [metric, "membership.time"] },
      tune: { minimize: metric, "protocol.probeInterval": ["1 s", "2 s"] },
    };
    const folder = folderWith({ "a.yaml": stringify(scenario) });
    const outOf = async (...args) => (await gossipsim(folder, [...args, "a.yaml", "--no-charts", "-j", "1"])).out;
    const swept = await outOf("sweep", "--no-html");
    for (const text of [swept, readFileSync(join(folder, "reports/a-sweep/summary.md"), "utf8"), await outOf("tune")]) {
      expect(text).toMatch(/across\s+sites\s+rests\s+on\s+guesses\s+\\?\(assumed:\s+size/);
      expect(text).not.toMatch(/(membership\.time|start-up (?!and)).*assumed/);
    }
    const tuned = JSON.parse(readFileSync(join(folder, "reports/a-tune/tuning.json"), "utf8"));
    expect(tuningPictures(tuned, scenario.assumed)[0].notes.join()).toContain("(assumed: size)");
  });

  test("lays a folder's override over its base, and keeps the seed that it names", async () => {
    const service = (target) =>
      `  ${target}: { image: grafana/mimir, scale: 1, command: -target=${target} -memberlist.join=querier }\n`;
    const folder = folderWith({
      "compose.yaml": `services:\n${service("ingester")}${service("querier")}`,
      "compose.override.yaml": "services: { ingester: { scale: 6 } }",
    });
    await gossipsim(folder, ["import", "."]);
    expect(readFileSync(join(folder, "cluster.yaml"), "utf8")).toContain("join: { nodes: [7] }");
  });

  const filler = { apiVersion: "v1", kind: "ConfigMap", data: { page: "x".repeat(10_000) } };
  const items = [...new Array(900).fill(filler), parse(three), filler];
  test.each([
    ["documents", () => items.map((item) => `---\n${stringify(item)}`).join("")],
    ["a YAML list", () => stringify({ items, kind: "List" }, { indentSeq: false, aliasDuplicateObjects: false })],
    ["a JSON list", () => JSON.stringify({ items, kind: "List" }, null, 4)],
  ])("finds the pods among 9 MB of %s", async (_, text) => {
    const { out, err } = await gossipsim(folderWith({ dump: text() }), ["import", "dump", "--show"]);
    expect(err + out).toContain("3 × ingester");
  });

  test.each([
    ["the limit of 8 MiB", () => `memberlist: {}\npage: ${"x".repeat(9e6)}`],
    ["this deploys CockroachDB", () => "image: { repository: cockroachdb/cockroach }"],
  ])("says %s", async (message, text) =>
    expect((await gossipsim(folderWith({ "a.yaml": text() }), ["import", "a.yaml"])).err).toContain(message),
  );
});
