import { expect, test, vi } from "vitest";
import { Gossip, type StartOptions } from "../../../src/node/index.ts";
import { freeAddress } from "../../free-port.ts";
import { until } from "../grpc/support.ts";
import { crash } from "./clusters.ts";
import { start, throttlingProxy } from "./proxy.ts";

async function boot(options: StartOptions): Promise<Gossip> {
  const node = await start(options);
  await node.ready();
  if (node.getInfo("limit") === undefined) node.addInfo("limit", 10);
  return node;
}

/** The reasons for which a node has hung up. */
function hangUps() {
  const reasons: string[] = [];
  const log: StartOptions["log"] = (_, event, details) =>
    void (event === "hung-up" && reasons.push(`${details?.reason}`));
  return { log, refused: () => until(() => reasons.some((reason) => reason.includes("is not that of this cluster"))) };
}

// The members tick quickly, so even a busy machine finds the first node within its wait of 40 s.
test.each([
  { how: "stops", listsItself: false },
  { how: "crashes", listsItself: true },
])("a first node that $how is found before it is ready (lists itself: $listsItself)", async ({ how, listsItself }) => {
  const listen = await freeAddress();
  const options = { listen, join: listsItself ? [listen] : [] };
  const old = await boot({ ...options, failureTimeout: "12 s" });
  const other = await boot({ join: [old.address], failureTimeout: "12 s" });
  other.addInfo("limit", 500);
  await until(() => old.getInfo("limit") === 500);
  await (how === "stops" ? old.stop() : crash(old));
  const first = await boot(options);
  expect([first.getInfo("limit"), other.getInfo("limit")]).toEqual([500, 500]);
});

test.each([false, true])(
  "a member that has joined elsewhere knows the first node (lists itself: %s)",
  async (listsItself) => {
    const listen = await freeAddress();
    const first = await boot({ listen, join: listsItself ? [listen] : [], failureTimeout: "3 s" });
    const second = await boot({ join: [first.address] });
    const third = await boot({ join: [second.address] });
    expect(Reflect.get(third, "platform").founders()).toEqual([listen]);
  },
);

test("a first node waits only at a fixed port, says so, and its callers wait with it", async () => {
  expect((await start()).metrics().gauges.ready).toBe(1);
  const first = await start({ listen: await freeAddress() });
  const caller = await start({ join: [first.address], failureTimeout: "3 s" });
  await expect(first.ready({ timeout: "2 s" })).rejects.toThrow("waits for members to dial it");
  await expect.poll(() => caller.status().problem).toContain(`${first.address} is still looking for the cluster`);
});

test("stop hands over a write from before ready", async () => {
  const service = await start();
  const script = await start({ join: [service.address] });
  script.addInfo("limit", 10);
  await script.stop();
  expect(service.getInfo("limit")).toBe(10);
});

test.each(["has no peer", "founds a cluster alone"])("a script that %s warns of its lost write", async (what) => {
  using warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  const address = await freeAddress();
  const script = await Gossip.start(what === "has no peer" ? { join: [address] } : { listen: address });
  script.addInfo("limit", 10);
  await script.stop();
  expect(warn).toHaveBeenCalledWith(expect.stringContaining("its writes are lost"), "GossipWarning");
});

test.each([
  ["has crashed", crash, 1],
  ["has left", (peer: Gossip) => peer.stop(), 0],
])("a ready node whose only peer %s warns of its last write only if a member should have it", async (_, end, count) => {
  const peer = await start();
  const node = await boot({ join: [peer.address] });
  await until(() => node.members().length === 2);
  await end(peer);
  await until(() => node.metrics().gauges.outgoingConnections + node.metrics().gauges.incomingConnections === 0);
  using warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
  node.addInfo("limit", 20);
  await node.stop();
  expect(warn.mock.calls.filter(([text]) => `${text}`.includes("the last writes"))).toHaveLength(count);
});

test("a member of an unnamed cluster that dials a named one neither reads nor writes there", async () => {
  const { log, refused } = hangUps();
  const gone = await start();
  const stray = await boot({ join: [gone.address], failureTimeout: "3 s", log });
  await gone.stop();
  const shop = await start({ cluster: "shop", listen: gone.address, failureTimeout: "1 s" });
  await shop.ready();
  for (const key of ["limit", "private"]) shop.addInfo(key, "shop");
  stray.addInfo("limit", "stray");
  await refused();
  expect([shop.getInfo("limit"), stray.getInfo("private"), shop.members().length]).toEqual(["shop", undefined, 1]);
});

test("a named node that dials an unnamed cluster is refused", async () => {
  const stray = await boot({});
  const shop = await start({ cluster: "shop", join: [stray.address] });
  await expect.poll(() => shop.status().problem).toContain("the cluster has no name");
  expect([shop.getInfo("limit"), stray.members().length]).toEqual([undefined, 1]);
});

test.each([
  [0, 200],
  [200, 0],
  [0, 0],
])("a node that joins a named cluster %i ms away and an unnamed one %i ms away is no bridge", async (...delays) => {
  const proxies = await Promise.all(delays.map((delay) => throttlingProxy({ delay })));
  const [shop, stray] = [await proxies[0]!.start({ cluster: "shop" }), await proxies[1]!.start()];
  shop.addInfo("shop", 1);
  stray.addInfo("stray", 1);
  const joiner = await start({ join: [shop.address, stray.address], failureTimeout: "6 s" });
  for (const { address } of [shop, stray]) Reflect.get(joiner, "platform").dial(address);
  await joiner.ready();
  await expect.poll(() => joiner.status().problem).toMatch(/different cluster names|has no name/);
  expect([shop, stray, joiner].map((node) => node.getInfos("").size)).toEqual([1, 1, 1]);
});

test("unnamed nodes that have waited for each other take the name of the seed that starts last", async () => {
  const listen = await freeAddress();
  const near = await start({ join: [listen] });
  const far = await start({ join: [near.address] });
  await until(() => near.status().server.connStatus.length > 0);
  const seed = await start({ cluster: "shop", listen, failureTimeout: "1 s" });
  seed.addInfo("limit", 10);
  await until(() => far.getInfo("limit") === 10);
  await (await start({ cluster: "shop", join: [far.address] })).ready();
});
