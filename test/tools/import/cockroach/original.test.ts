import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { second } from "../../../../src/kernel/time.ts";
import { readBundle } from "../../../../src/tools/import/bundle.ts";
import { keyKinds } from "../../../../src/tools/import/cluster-report/terminal.ts";
import { ClusterObserver } from "../../../../src/tools/import/cockroach/observer.ts";
import { scenarioText } from "../../../../src/tools/import/cockroach/scenario.ts";
import { observeText } from "../../../../src/tools/import/cockroach/sources.ts";
import { measure, run } from "../../../running.ts";
import { parse } from "../../../scenario/support.ts";

const dumps = fileURLToPath(new URL("dumps", import.meta.url));

async function clusterIn(...files: readonly string[]) {
  const observer = new ClusterObserver({ isContinuous: false });
  for (const file of files) {
    for await (const part of readBundle(file, { cwd: dumps })) observeText("text" in part ? part.text : "", observer);
  }
  return observer.cluster();
}

const statuses = ["n1-1.json.gz", "n1-2.json.gz", "n2-1.json.gz", "n2-2.json.gz"];

test("two snapshots of real nodes yield the intervals of their infos", async () => {
  const kinds = keyKinds(await clusterIn(...statuses));
  expect(kinds.map(({ pattern, count, interval }) => [pattern, count, interval])).toEqual([
    ["cluster-id", 1, 2.25 * second],
    ["distsql-draining:*", 5, null],
    ["distsql-version:*", 5, null],
    ["first-range", 1, 2.25 * second],
    ["gossip-clients:*", 5, 2 * second],
    ["liveness:*", 5, 4.5 * second],
    ["node:*", 5, null],
    ["sentinel", 1, 2.25 * second],
    ["store:*", 5, null],
  ]);
});

test("the output of debug gossip-values has the same nodes, connections and infos", async () => {
  const [text, json] = [await clusterIn("gossip-values-n1.txt"), await clusterIn("n1-2.json.gz")];
  expect(text.nodes).toEqual(json.nodes);
  expect(text.connections).toEqual(json.connections);
  expect(text.infos.map(({ key }) => key)).toEqual(json.infos.map(({ key }) => key));
});

/** What a node had sent on all its connections, in bytes. */
function sentBytes(file: string): number {
  const { server, client } = JSON.parse(gunzipSync(readFileSync(`${dumps}/${file}`)).toString());
  const connections: { metrics: { bytesSent: string } }[] = client.connStatus;
  return [server, ...connections].reduce((sum, { metrics }) => sum + Number(metrics.bytesSent), 0);
}

test("a scenario made from real nodes sends as many bytes per second as they did", { tags: "slow" }, async () => {
  const scenario = parse(scenarioText(await clusterIn(...statuses), { name: "real", source: "dumps", rtt: null }));
  const measured = measure(scenario);
  run(scenario, { seed: 1, probes: measured.probes });
  const [simulated = 0] = measured.measurements().bytes.sentPerNode;
  const real = (sentBytes("n1-2.json.gz") - sentBytes("n1-1.json.gz")) / 10.08;
  // The centre of the star: a part of all messages.
  expect(simulated / (scenario.duration / second) / real).toBeCloseTo(1, 1);
});
