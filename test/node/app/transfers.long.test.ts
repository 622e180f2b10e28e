import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { connect } from "node:http2";
import { expect, test } from "vitest";
import type { Gossip } from "../../../src/node/index.ts";
import { until } from "../grpc/support.ts";
import { start, throttlingProxy } from "./proxy.ts";

const mebibyte = 1024 * 1024;

function fill(node: Gossip, count: number, value = randomBytes(mebibyte)): void {
  for (let index = 0; index < count; index++) node.addInfo(`k:${node.id}:${index}`, value);
}

test("a node joins 16 MiB over a slow link, resumes after a cut, and is ready only when it has it all", async () => {
  const proxy = await throttlingProxy({ rate: 12e6, cutAfter: 9.5 * mebibyte });
  const first = await proxy.start();
  fill(first, 16);
  const late = await start({ join: [first.address] });
  await late.ready();
  expect(proxy.bytes).toBeGreaterThan(9.5 * mebibyte);
  expect(late.getInfos("k:").size).toBe(16);
  expect(Number(late.status().server.metrics.bytesReceived)).toBeLessThan(17 * mebibyte);
});

test("a node joins a cluster that concurrent writers have filled beyond the size of one message", async () => {
  const a = await start();
  const b = await start({ join: [a.address] });
  await b.ready();
  for (const node of [a, b]) fill(node, 33, Buffer.alloc(mebibyte));
  await until(() => a.getInfo(`k:${b.id}:32`) !== undefined);
  const late = await start({ join: [a.address] });
  await late.ready();
  expect(Object.keys(late.status().infos).filter((key) => key.startsWith("k:"))).toHaveLength(66);
});

test("a server lets a client upload megabytes in one round trip", async () => {
  const session = connect(`http://${(await start()).address}`);
  await once(session, "remoteSettings");
  await new Promise((resolve) => session.ping(resolve));
  const windows = [session.remoteSettings.initialWindowSize!, session.state.remoteWindowSize!];
  session.destroy();
  expect(Math.min(...windows)).toBeGreaterThanOrEqual(2 * mebibyte);
});

test.each([
  ["dialled", "shipped"],
  ["was dialled", "shipped"],
  ["was dialled", "regional"],
] as const)("stop delivers the last write and the goodbye of a node that %s (%s)", async (role, policy) => {
  const server = await (await throttlingProxy({ delay: 40, rate: 2e6 })).start({ policy });
  const client = await start({ join: [server.address], policy });
  const [leaver, peer] = role === "dialled" ? [client, server] : [server, client];
  await until(() => server.members().length === 2);
  const reason = new Promise((resolve) => peer.on("leave", (_, why) => resolve(why)));
  fill(leaver, 2, randomBytes(200_000));
  await leaver.stop();
  expect([peer.getInfos("k:").size, await reason]).toEqual([2, "left"]);
});

test("a node whose only neighbour stops with it hands its last write to another member", async () => {
  const a = await start();
  const b = await start({ join: [a.address] });
  const c = await start({ join: [b.address] });
  await until(() => [a, b, c].every((node) => node.members().length === 3));
  fill(c, 2);
  await Promise.all([b.stop(), c.stop()]);
  expect(a.getInfos("k:").size).toBe(2);
});

test("with a common join list, ready waits for a running peer, so a quick rolling restart loses nothing", async () => {
  const proxies = [await throttlingProxy(), await throttlingProxy()];
  const join = proxies.map(({ address }) => address);
  const nodes = [await proxies[0]!.start({ join })];
  await nodes[0]!.ready();
  nodes[0]!.addInfo("config", "chosen");
  for (const index of [1, 0, 1, 0]) {
    await nodes[index]?.stop();
    nodes[index] = await proxies[index]!.start({ join });
    await nodes[index].ready();
    expect(nodes[index].getInfo("config")).toBe("chosen");
  }
});

test("a node that stops before it has found a peer logs that its writes are lost", async () => {
  const events: string[] = [];
  const gone = await start();
  await gone.stop();
  const node = await start({ join: [gone.address], log: (_, event) => events.push(event) });
  node.addInfo("k", 1);
  await node.stop();
  expect(events).toContainEqual(expect.stringContaining("its writes are lost"));
});
