import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { zipSync } from "fflate";
import { describe, expect, test } from "vitest";
import { folderWith, gossipsim, mistake } from "../../cli/support.ts";
import { descriptorOf, heard, infosOfNode, statusJson } from "./cockroach/cluster-of.ts";

const locality = (region: string) => [{ key: "region", value: region }];
const status = statusJson([
  ...infosOfNode(descriptorOf(1, { locality: locality("eu") })),
  ...infosOfNode(descriptorOf(2, { locality: locality("us") })),
  heard("sentinel", 1, "0123456789abcdef", { ttl: 6, hops: 0 }),
]);

describe("import", () => {
  test("writes a valid scenario, and never overwrites a file", async () => {
    const folder = folderWith({ "gossip.json": status });
    const { code, out } = await gossipsim(folder, ["import", "gossip.json"]);
    expect(code).toBe(0);
    expect(out).toContain("2 nodes, 5 infos, 0 connections");
    expect(out).toContain("npx gossipsim run cluster.yaml");
    const run = await gossipsim(folder, ["run", "cluster.yaml", "--set", "duration=5 s", "--no-charts", "--no-html"]);
    expect(run).toMatchObject({ code: 0, out: expect.stringMatching(/\n +start-up +\d/) });
    const again = await gossipsim(folder, ["import", "gossip.json"]);
    expect(again).toMatchObject({ code: 2, err: "gossipsim: cluster.yaml exists already; --force overwrites it\n" });
    expect((await gossipsim(folder, ["import", "gossip.json", "--force"])).code).toBe(0);
  });

  test("reads what run --status wrote", { tags: "slow" }, async () => {
    const small = "name: small\nduration: 13 s\ncluster: { nodes: 3 }\nnetwork: { sites: { latency: 1 ms } }\n";
    const folder = folderWith({ "small.yaml": `${small}workload: [{ use: cockroach-23.1 }]\n` });
    const run = await gossipsim(folder, ["run", "small.yaml", "--status", "5s", "--no-charts", "--no-html"]);
    expect(run.code).toBe(0);
    const { out } = await gossipsim(folder, ["import", "reports/small/status.zip", "--show"]);
    expect(out).toContain("3 nodes, ");
    expect(out).toContain("first-range         r1 on n1, n2, n3");
    expect(out).toContain("epoch 1, for 6.00 s");
    expect(out).not.toMatch(/not used|cannot be read/);
  });

  test("takes measured latencies from a table, relative to the scenario's folder", { tags: "slow" }, async () => {
    const folder = folderWith({ "gossip.json": status, "rtt.csv": "ms,EU,us\nEU,0.2,90\nus,90,0.2\n" });
    const { code } = await gossipsim(folder, ["import", "gossip.json", "--rtt", "rtt.csv", "--out", "new/prod.yaml"]);
    expect(code).toBe(0);
    expect(readFileSync(join(folder, "new/prod.yaml"), "utf8")).toContain('rtt: "../rtt.csv"');
    expect((await gossipsim(folder, ["validate", "new/prod.yaml"])).code).toBe(0);
  });

  test("reads the logs of a bundle that has no status of gossip", async () => {
    const nodes = [1, 2].map((nodeId) => ({ desc: { nodeId } }));
    const log = "[n2] gossip status (ok, 2 nodes)\ngossip client (1/3 cur/max conns)\n  1: ‹×› (5m0s: infos 9/4)\n";
    const zip = zipSync({
      "debug/nodes.json": Buffer.from(JSON.stringify({ nodes })),
      "debug/nodes/2/logs/cockroach-health.log": Buffer.from(log),
    });
    const { out } = await gossipsim(folderWith({ "debug.zip": zip }), ["import", "debug.zip", "--show"]);
    expect(out).toContain("n2 -> n1");
  });

  test("reports a node that is missing from the table", async () => {
    const folder = folderWith({ "gossip.json": status, "rtt.csv": "ms,eu,asia\neu,0.2,90\nasia,90,0.2\n" });
    expect(await mistake(folder, "import", "gossip.json", "--rtt", "rtt.csv")).toBe(
      'gossipsim: rtt.csv: no site is called like the locality of node 2, "region=us"; it has eu, asia\n',
    );
  });

  test("--show and --json print the contents of the files, and write nothing", async () => {
    const folder = folderWith({ "gossip.json": status });
    const { out } = await gossipsim(folder, ["import", "gossip.json", "--show"]);
    expect(out).toContain("store:2   on n2: 1,000 ranges, 333 leases");
    const json = JSON.parse((await gossipsim(folder, ["import", "gossip.json", "--json"])).out);
    expect(json).toMatchObject({ format: "gossipsim-cluster/1", nodes: [{ id: 1 }, { id: 2 }] });
    expect(json.infos[0]).toMatchObject({ key: "node:1", ttl: 7_200_000_000_000, value: { node_id: 1 } });
    expect(readdirSync(folder)).toEqual(["gossip.json"]);
  });

  test.each([
    ["nothing.json", "no such file or folder"],
    ["other.json", "found no gossip of a CockroachDB cluster"],
    ["cut.json", "line 1: JSON that is cut off"],
    ["empty.json", "no node and no info in it"],
  ])("refuses %s in one line and writes nothing", async (file, message) => {
    const folder = folderWith({
      "other.json": '{"members": ["serf"]}',
      "cut.json": status.slice(0, 300),
      "empty.json": '{"infos": {}}',
    });
    const err = await mistake(folder, "import", file);
    expect(err).toMatch(/^gossipsim: [^\n]*\n$/);
    expect(err).toContain(`${file}: ${message}`);
    expect(existsSync(join(folder, "cluster.yaml"))).toBe(false);
  });
});
