import { get as httpGet, type IncomingMessage } from "node:http";
import { text } from "node:stream/consumers";
import { expect, test } from "vitest";
import type { Credentials } from "../../../src/node/grpc/credentials.ts";
import { readClientIdentity, readNodeCredentials } from "../../../src/node/process/certificates.ts";
import { observeInfoStatus } from "../../../src/tools/import/cockroach/info-status.ts";
import { ClusterObserver } from "../../../src/tools/import/cockroach/observer.ts";
import { gossipsim } from "../../cli/support.ts";
import { addressOf, type Running, runNode } from "./node-process.ts";
import { certificates, listeningNode, until } from "./support.ts";

/** What the node answers over HTTP. */
async function get(node: Running, path: string): Promise<Response> {
  return fetch(`http://${(await node.line("serving HTTP")).address}${path}`);
}

async function statusOf(node: Running): Promise<ClusterObserver> {
  const observer = new ClusterObserver({ isContinuous: false });
  observeInfoStatus(await (await get(node, "/_status/gossip/local")).json(), observer);
  return observer;
}

/** `fetch` cannot set the Host header. */
async function getAs(node: Running, host: string, path: string): Promise<string> {
  const url = `http://${(await node.line("serving HTTP")).address}${path}`;
  return text(await new Promise<IncomingMessage>((resolve) => httpGet(url, { headers: { host } }, resolve)));
}

const pause = () => new Promise((resolve) => setTimeout(resolve, 50));

test("nodes that join at the same time get distinct ids, know each other, and can read each other's infos", {
  tags: "slow",
}, async () => {
  const founder = runNode("--http", "127.0.0.1:0");
  const address = await addressOf(founder);
  const others = [1, 2, 3].map((zone) => runNode("--join", address, "--locality", `region=eu,zone=${zone}`));
  let cluster = (await statusOf(founder)).cluster();
  const describesItself = (id: number) => cluster.infos.some(({ key, size }) => key === `node:${id}` && size > 0);
  // A node that has lost an id to another shows under both, until the winner's descriptor arrives.
  const isWhole = () =>
    new Set(cluster.nodes.map(({ address }) => address)).size === 4 &&
    cluster.nodes.every(({ id, stores }) => stores.length > 0 && describesItself(id));
  for (; !isWhole(); await pause()) cluster = (await statusOf(founder)).cluster();
  expect(cluster.nodes.map(({ id }) => id)).toEqual([1, 2, 3, 4]);
  expect(new Set(cluster.nodes.map(({ address }) => address)).size).toBe(4);
  expect(cluster.nodes.filter(({ locality }) => locality.length === 2)).toHaveLength(3);
  expect(cluster.skipped).toEqual([]);
  expect(cluster.clusterId).toMatch(/^[\da-f]{8}-[\da-f]{4}-4[\da-f]{3}-[89ab][\da-f]{3}-[\da-f]{12}$/);
  const keys = cluster.infos.map(({ key }) => key);
  expect(keys).toEqual(
    expect.arrayContaining(["first-range", "sentinel", "distsql-version:1", "store:4", "system-db"]),
  );
  for (const node of [founder, ...others]) expect((await node.stop()).code).toBe(0);
});

test("a node serves its status over HTTP like CockroachDB, and metrics for Prometheus", { tags: "slow" }, async () => {
  const node = runNode("--http", "127.0.0.1:0", "--preset", "cockroach-24.1");
  const status = (await (await get(node, "/_status/gossip/local")).json()) as { infos: object };
  expect(status).toEqual({
    infos: expect.objectContaining({
      "node:1": {
        value: { rawBytes: expect.any(String), timestamp: { wallTime: expect.stringMatching(/^\d{19}$/), logical: 0 } },
        origStamp: expect.stringMatching(/^\d{19}$/),
        ttlStamp: expect.stringMatching(/^\d{19}$/),
        hops: 0,
        nodeId: 1,
        peerId: 0,
      },
    }),
    client: { connStatus: [], maxConns: 3 },
    server: {
      connStatus: [],
      maxConns: 3,
      metrics: { bytesReceived: "0", bytesSent: "0", infosReceived: "0", infosSent: "0", connsRefused: "0" },
    },
    connectivity: { sentinelNodeId: 1, clientConns: [] },
  });
  expect(status.infos).toMatchObject({ "cluster-id": { ttlStamp: "9223372036854775807" } });
  const metrics = await get(node, "/metrics");
  expect(metrics.headers.get("content-type")).toContain("version=0.0.4");
  expect(await metrics.text()).toMatch(/^# TYPE gossip_bytes_sent counter\ngossip_bytes_sent 0$/m);
  expect((await get(node, "/")).status).toBe(404);
});

test("an interrupted node announces that it is draining before it leaves", { tags: "slow" }, async () => {
  const founder = runNode("--http", "127.0.0.1:0");
  const second = runNode("--join", await addressOf(founder));
  const draining = async () => {
    const { infos } = (await statusOf(founder)).cluster();
    return infos.find(({ key }) => key === "distsql-draining:2")?.value[1];
  };
  while ((await draining()) !== 0) await pause();
  const stopped = second.stop();
  while ((await draining()) !== 1) await pause();
  expect((await stopped).code).toBe(0);
  await founder.line("left");
});

test("with certificates, nodes use TLS, and clients without a certificate for node or root are refused", {
  tags: "slow",
}, async () => {
  const founder = runNode("--certs-dir", certificates);
  const address = await addressOf(founder);
  const second = runNode("--certs-dir", certificates, "--join", address);
  await second.line("node id");
  const dial = async (credentials: Credentials | null) => {
    const client = await listeningNode({ nodeId: 9, credentials, clusterId: new Uint8Array(16) });
    client.node.gossip.connect(address);
    await until(() => client.lines.some(({ event }) => event === "hung-up" || event === "accepted"));
    await client.node.stop();
    return client.lines.at(-1);
  };
  await dial(null);
  await dial({ ...readNodeCredentials(certificates, "/"), client: readClientIdentity(certificates, "eve", "/") });
  await until(() => founder.lines.filter(({ level }) => level === "warning").length >= 2);
  const reasons = founder.lines.filter(({ level }) => level === "warning").map(({ reason }) => reason);
  expect(reasons).toContain("the certificate is for eve, not for node");
  const log = JSON.stringify([founder.lines, second.lines]);
  expect(log).not.toContain("PRIVATE");
});

test("where clients have a CA of their own, nodes dial with client.node.crt, and tap chooses its certificate", {
  tags: "slow",
}, async () => {
  const split = `${certificates}split`;
  const founder = runNode("--certs-dir", split);
  const address = await addressOf(founder);
  await runNode("--certs-dir", split, "--join", address).line("node id");
  const tap = async (isDone: (heard: string) => boolean, ...args: string[]) => {
    const [controller, texts] = [new AbortController(), [] as string[]];
    const print = (text: string) => void texts.push(text);
    const io = { out: print, err: print, interrupted: controller.signal };
    const ended = gossipsim("/", ["tap", address, "--json", "--for", "1h", "--certs-dir", split, ...args], io);
    await until(() => isDone(texts.join("")));
    controller.abort();
    await ended;
    return texts.join("");
  };
  // The folder's client.root.crt is for a user that the node refuses.
  expect(await tap((heard) => heard.includes("waiting for"))).not.toContain("node:1");
  expect(await tap((heard) => heard.includes("node:1"), "--user", "node")).not.toContain("waiting for");
});

test("a cluster of imitations keeps a sentinel after its founder has left", { tags: "slow" }, async () => {
  const founder = runNode("--preset", "cockroach-25.4");
  const second = runNode("--preset", "cockroach-25.4", "--join", await addressOf(founder), "--http", "127.0.0.1:0");
  await second.line("node id");
  await founder.stop();
  const status = async () => (await (await get(second, "/_status/gossip/local")).json()) as { connectivity: object };
  await expect.poll(async () => (await status()).connectivity).toMatchObject({ sentinelNodeId: 2 });
});

test.each([false, true])(
  "the status page shows values only under its own name (certificates: %s)",
  { tags: "slow" },
  async (isSecure) => {
    const node = runNode("--http", "127.0.0.1:0", ...(isSecure ? ["--certs-dir", certificates] : []));
    await node.line("node id");
    const own = ["127.0.0.1", "127.0.0.1:8080", "[::1]:8080", "[::1]", "localhost", "LocalHost:80"];
    const foreign = ["other.example", "other.example:80", "localhost.example", "127.0.0.1.example:80", "[localhost"];
    for (const host of [...own, ...foreign]) {
      const isShown = !isSecure && own.includes(host);
      const page = await getAs(node, host, "/_status/gossip/local?x");
      expect([page.includes("rawBytes"), "infosHidden" in JSON.parse(page)], host).toEqual([isShown, !isShown]);
      expect(await getAs(node, host, "/metrics")).toContain("gossip_infos ");
    }
  },
);
