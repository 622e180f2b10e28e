import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { parse } from "yaml";
import { loadScenario } from "../../../../src/library/scenarios.ts";
import type { ReadSetting } from "../../../../src/tools/import/memberlist/configuration.ts";
import { folderWith, gossipsim } from "../../../cli/support.ts";

const mimir = `target: all
ingester: { ring: { kvstore: { store: memberlist } } }
memberlist:
  join_members: [dns+gossip-ring:7946]
  retransmit_factor: 2
  pull_push_interval: 1m30s
  compression_enabled: no
  cluster_label: prod-eu
  leave_timeout: 20s
`;

const consul = `datacenter = "dc1" # a comment
encrypt = "c2VjcmV0"
retry_join = ["a", "b",]
/* gossip_lan { gossip_nodes = 9 } */
gossip_lan {
  gossip_nodes = 4
  probe_interval = "2s"
}
gossip_wan = { probe_timeout = "5s" }
service "web" { port = 80 }
`;

async function imported(files: Record<string, string>, ...flags: string[]) {
  const folder = folderWith(files);
  return { folder, ...(await gossipsim(folder, ["import", ...Object.keys(files), ...flags])) };
}

async function settingsOf(files: Record<string, string>) {
  const { out, err } = await imported(files, "--json");
  expect(err).toBe("");
  return JSON.parse(out).settings.map(({ option, value, from }: ReadSetting) => `${from.line} ${option}: ${value}`);
}

describe("import of a configuration", () => {
  test("takes Mimir's settings, says what it did not use, and writes a valid scenario", { tags: "slow" }, async () => {
    const { folder, out } = await imported({ "mimir.yaml": mimir });
    expect(out.split("\n").slice(0, 12)).toEqual([
      "settings of Mimir, over the preset dskit:",
      "  retransmitMult: 2  (memberlist.retransmit_factor, mimir.yaml:5)",
      "  pushPullInterval: 90 s  (memberlist.pull_push_interval, mimir.yaml:6)",
      "  compression: false  (memberlist.compression_enabled, mimir.yaml:7)",
      "  labelSize: 7 B  (memberlist.cluster_label, mimir.yaml:8)",
      "  packetDialTimeout: 500 ms  (default of Mimir)",
      "  maxConcurrentWrites: 5  (default of Mimir)",
      "  acquireWriterTimeout: 1 s  (default of Mimir)",
      "  nameSize: 26 B  (assumed)",
      "not used:",
      expect.stringContaining("memberlist.join_members, mimir.yaml:4: addresses are not simulated"),
      "  memberlist.leave_timeout, mimir.yaml:9: give it as the `drain` of a `stop` fault",
    ]);
    expect(JSON.stringify(loadScenario(join(folder, "cluster.yaml")).protocol)).toContain('"retransmitMult":2,');
    expect((await gossipsim(folder, ["import", "mimir.yaml"])).err).toContain("exists already");
  });

  test("takes Consul's from HCL, and never shows the key", { tags: "slow" }, async () => {
    expect(await settingsOf({ "consul.hcl": consul })).toEqual([
      "2 encryption: true",
      "6 gossipNodes: 4",
      "7 probeInterval: 2 s",
    ]);
    const { folder, out } = await imported({ "consul.hcl": consul });
    expect(out).toContain("gossip_wan.probe_timeout, consul.hcl:9: only the LAN pool");
    expect(out).toContain("2 settings not about gossip");
    expect(out + readFileSync(join(folder, "cluster.yaml"), "utf8")).not.toContain("c2VjcmV0");
    expect(JSON.stringify(loadScenario(join(folder, "cluster.yaml")).protocol)).toContain('"gossipNodes":4,');
  });

  test.each<[string, Record<string, string>, number]>([
    ["JSON", { "c.json": '{"server":true,"gossip_lan":[{"gossip_nodes":5,"probe_timeout":null}]}' }, 1],
    [
      "a later file",
      { "a.hcl": "gossip_lan { gossip_nodes = 4 }", "b.json": '{\n"gossip_lan": {"gossip_nodes": 5}}' },
      2,
    ],
    [
      "Helm values",
      { "v.yaml": "memberlist: { service: { a: 1 } }\nloki:\n  memberlistConfig: { gossip_nodes: 5 }" },
      3,
    ],
    ["a ConfigMap", { "m.yaml": "kind: A\n---\ndata:\n  mimir.yaml: |\n    memberlist:\n      gossip_nodes: 5\n" }, 6],
    ["an anchor", { "a.yaml": "base: &b { gossip_nodes: 5 }\nmemberlist: { <<: *b }" }, 1],
    ["Loki's extra block", { "v.yaml": "loki:\n  extraMemberlistConfig: { gossip_nodes: 5 }" }, 2],
    ["nested JSON", { "n.json": '{ "consul": { "config": { "gossip_lan": { "gossip_nodes": 5 } } } }' }, 1],
    ["Consul's values", { "v.yaml": 'server:\n  extraConfig: |\n    { "gossip_lan": { "gossip_nodes": 5 } }' }, 3],
    [
      "a quoted file",
      { "m.json": JSON.stringify({ kind: "ConfigMap", data: { "c.yaml": "a: 1\nmemberlist:\n  gossip_nodes: 5" } }) },
      1,
    ],
    ["a Secret", { "s.yaml": `kind: Secret\ndata:\n  cortex.yaml: ${btoa("memberlist: { gossip_nodes: 5 }")}` }, 3],
    ["a variable's default", { "e.yaml": `memberlist:\n  join_members: [\${PEER}]\n  gossip_nodes: \${N:-5}` }, 3],
    [
      "structuredConfig, over config",
      {
        "v.yaml":
          "mimir:\n  structuredConfig: { memberlist: { gossip_nodes: 5 } }\n  config: |\n    memberlist: { gossip_nodes: 2 }",
      },
      2,
    ],
    [
      "the branch of a template that applies",
      {
        "v.yaml":
          "wide: true\nn: 5\nconfig: |\n  memberlist:\n  {{- if .Values.wide }}\n    gossip_nodes: {{ .Values.n }}\n  {{- else }}\n    gossip_nodes: 2\n  {{- end }}",
      },
      6,
    ],
  ])("finds a setting in %s", async (_, files, line) => {
    expect(await settingsOf(files)).toEqual([`${line} gossipNodes: 5`]);
  });

  test.each([
    ["memberlist:\n  gossip_interval: 200", "2: memberlist.gossip_interval: expected a duration"],
    ["mimir: {}\nloki: {}", "2: found mimir and loki"],
    ["memberlist: &a { b: *a }", "1: too many settings, or nested too deeply"],
    ["memberlist:\n  retransmit_factor: 0", "2: memberlist.retransmit_factor: expected a whole number from 1"],
    ["memberlist:\n  gossip_nodes: [1", "2: not YAML"],
    ["a:\n  memberlist: { gossip_nodes: 1 }\nmemberlist: { gossip_nodes: 2 }", "3: this memberlist block differs"],
    ["gossip_lan {\n  gossip_nodes = 4\n", "2: expected the name of a setting, found the end of the file"],
  ])("refuses %j with its line, and writes nothing", async (text, message) => {
    const { folder, code, err } = await imported({ config: text });
    expect([code, err]).toEqual([2, expect.stringContaining(`config:${message}`)]);
    expect(existsSync(join(folder, "cluster.yaml"))).toBe(false);
  });
});

test.each([
  ["v.yaml", "a: 1\nb: [1\nc: 2", [], "v.yaml:3: not YAML"],
  ["v.hcl", "ports {\n  dns = 1", [], "v.hcl:2: expected the name of a setting"],
  ["v.json", '{"encrypt": "a" "server": true}', [], "v.json:1: not JSON"],
  ["v.yaml", "a: 1", [], "v.yaml: cannot tell what this configures"],
  ["cluster.yaml", mimir, ["--force"], "cluster.yaml is a file to import"],
])("names what is wrong with %s, and leaves it alone", async (name, text, flags, message) => {
  const { folder, code, err } = await imported({ [name]: text }, ...flags);
  expect([code, err, readFileSync(join(folder, name), "utf8")]).toEqual([2, expect.stringContaining(message), text]);
});

test("gives each reason for not using a setting once", async () => {
  const text = "memberlist:\n  bind_port: 1\n";
  const { out } = await imported({ a: text, b: `${text}  advertise_port: 2` }, "--show");
  expect(out.split("not used:\n")[1].split("\n").slice(0, 3)).toEqual([
    expect.stringMatching(/^ {2}addresses are not simulated.*:$/),
    "    memberlist.bind_port, b:2 and in earlier files",
    "    memberlist.advertise_port, b:3",
  ]);
});

test.each([
  ['["10.0.0.1"]', { first: 1 }],
  ['[\n"10.0.0.1:8301",\n"10.0.0.2:8301"\n]', { first: 2 }],
  ['["provider=aws tag_key=role tag_value=consul"]', { dns: 3 }],
])("retry_join = %j means the same in HCL, in JSON and in JSON with a comment", async (list, expected) => {
  const json = `{ "retry_join": ${list} }`;
  const files = {
    "a.hcl": `retry_join = ${list}`,
    "a.json": json,
    "b.json": `// seeds\n${json}`,
    "c.json": `/* seeds */ ${json}`,
  };
  for (const [name, text] of Object.entries(files)) {
    const { folder } = await imported({ [name]: text }, "--nodes", "10");
    expect(parse(readFileSync(join(folder, "cluster.yaml"), "utf8")).cluster.join, name).toEqual(expected);
  }
});
