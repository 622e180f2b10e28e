import { randomUUID } from "node:crypto";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, expect, test, vi } from "vitest";
import { Gossip, IdCollisionError, limits, type StartOptions } from "../../../src/node/index.ts";
import { run } from "../../package/support.ts";
import { certificates, pem, serve, until } from "../grpc/support.ts";

const folder = mkdtempSync(join(tmpdir(), "gossipsim-node-"));
const nodes: Gossip[] = [];

afterEach(async () => {
  vi.restoreAllMocks();
  await Promise.all(nodes.splice(0).map((node) => node.stop()));
});
afterAll(() => rmSync(folder, { recursive: true }));

async function start(options: StartOptions = {}): Promise<Gossip> {
  const node = await Gossip.start(options);
  nodes.push(node);
  return node;
}

function errorsOf(node: Gossip): Error[] {
  const errors: Error[] = [];
  node.on("error", (error) => errors.push(error));
  return errors;
}

test("nodes listen on loopback, and pick ids that CockroachDB does not hand out", async () => {
  const a = await start();
  const b = await start({ join: [a.address] });
  await b.ready();
  expect(a.address).toMatch(/^127\.0\.0\.1:\d+$/);
  expect(b.members().map(({ id }) => id)).toEqual([a.id, b.id].sort((x, y) => x - y));
  expect(Math.min(a.id, b.id)).toBeGreaterThanOrEqual(1_000_000);
  const advertised = () => start({ advertise: "127.0.0.1:7946" });
  expect((await advertised()).id).toBe((await advertised()).id);
});

test.each<[StartOptions, string]>([
  [{ listen: "0.0.0.0:0" }, "listen: other machines could connect to 0.0.0.0:0; give tls or certsDir, or insecure"],
  [{ listen: "0.0.0.0:0", insecure: true }, "advertise: expected the address at which other nodes find this one"],
  [{ listen: "7946" }, 'listen: expected HOST:PORT, such as 127.0.0.1:7946, found "7946"'],
  [{ join: "127.0.0.1:1" as never }, "join: expected a list of addresses"],
  [{ join: ["127.0.0.1:0"] }, "join: expected HOST:PORT"],
  [{ id: 0 }, "id: expected a whole number from 1 to 2147483647, found 0"],
  [{ failureTimeout: 12 }, "failureTimeout: expected a finite time of at least 300 ms, found 12"],
  [{ preset: "new" }, "preset: expected one of cockroach-25.4"],
  [{ tls: { ca: "ca.crt", cert: "node.crt", key: "node.key" } }, "tls: the CA's certificate is not in PEM format"],
  [{ certsDir: folder }, "ca.crt: no such file"],
  [{ addressFile: join(folder, "missing/peers.json") }, "peers.json: no such file or folder"],
  [{ seeds: [] } as never, 'found "seeds"'],
])("refuses the options %j", async (options, message) => {
  await expect(start(options)).rejects.toThrow(message);
});

test("says when its address is in use", async () => {
  const { address } = await start();
  const message = `cannot listen on ${address}: another program listens there`;
  await expect(start({ listen: address })).rejects.toMatchObject({ message, code: "EADDRINUSE" });
});

test("a node that joins with a live node's id stops before it has published anything", { tags: "slow" }, async () => {
  const a = await start({ id: 7, failureTimeout: "1.5 s" });
  const b = await start({ id: 7, join: [a.address], failureTimeout: "10 min" });
  const errors = errorsOf(b);
  b.addInfo("intruder", 1);
  await expect(b.ready()).rejects.toThrow(`the node at ${a.address} has the id 7 too; this node started later`);
  expect(errors).toEqual([expect.any(IdCollisionError)]);
  expect(a.getInfo("intruder")).toBeUndefined();
  expect(a.members()).toEqual([expect.objectContaining({ address: a.address })]);
});

test("when two clusters with the same id meet, the later node stops", { tags: "slow" }, async () => {
  const options = { cluster: "twins", failureTimeout: "1.5 s" };
  const early = await start({ ...options, id: 7 });
  await until(() => Date.now() > early.members()[0]!.startedAt + 1);
  const late = await start({ ...options, id: 7 });
  const [ofEarly, ofLate] = [errorsOf(early), errorsOf(late)];
  early.addInfo("kept", 1);
  const bridge = await start({ ...options, id: 8, join: [late.address, early.address] });
  const addresses = () => bridge.members().map(({ address }) => address);
  await until(() => ofLate.length > 0 && bridge.getInfo("kept") === 1 && addresses()[0] === early.address);
  expect(ofLate).toMatchObject([{ id: 7, address: early.address, stops: true }]);
  expect(ofEarly).not.toContainEqual(expect.objectContaining({ stops: true }));
  const descriptor = () => Buffer.from(bridge.status().infos["node:7"].value.rawBytes, "base64").toString("latin1");
  await expect.poll(descriptor).toContain(early.address);
});

test("a node of another cluster is refused, and ready says why", { tags: "slow" }, async () => {
  const events: string[] = [];
  const a = await start({ cluster: "one" });
  const b = await start({ cluster: "two", join: [a.address], log: (_, event) => events.push(event) });
  await until(() => events.includes("hung-up"));
  await expect(b.ready({ timeout: 10 })).rejects.toThrow(
    /not ready after 10 ms: 127.*is not that of this cluster.*different cluster names/,
  );
});

test("nodes that only know each other form a cluster", { tags: "slow" }, async () => {
  const options = { cluster: "no founder", failureTimeout: "1.5 s" };
  const a = await start({ ...options, id: 1, join: ["127.0.0.1:1"] });
  const b = await start({ ...options, id: 2, join: [a.address] });
  await Promise.all([a.ready(), b.ready()]);
  await until(() => a.members().length === 2 && a.status().connectivity.sentinelNodeId !== 0);
  expect([a.id, b.id]).toContain(a.status().connectivity.sentinelNodeId);
});

test("a node finds its cluster again by its address file, and never overwrites another file", async () => {
  const addressFile = join(folder, "peers.json");
  const a = await start();
  const b = await start({ join: [a.address], addressFile });
  await b.ready();
  await b.stop();
  const stored = { format: "gossipsim-addresses/1", addresses: [a.address] };
  expect(JSON.parse(readFileSync(addressFile, "utf8"))).toEqual(stored);
  const again = await start({ addressFile });
  await until(() => again.members().some(({ id }) => id === a.id));
  for (const [text, message] of [
    ["my notes", 'expected JSON with "format"'],
    ['{ "format": "gossipsim-addresses/2" }', "a newer gossipsim has written it"],
    [JSON.stringify({ ...stored, addresses: ["a"] }), 'addresses.0: expected HOST:PORT, found "a"'],
  ] as const) {
    const other = join(folder, "other.json");
    writeFileSync(other, text);
    await expect(start({ addressFile: other })).rejects.toThrow(message);
    expect(readFileSync(other, "utf8")).toBe(text);
  }
  writeFileSync(join(folder, "new.json.lineage"), "my notes");
  await expect(start({ addressFile: join(folder, "new.json") })).rejects.toThrow("new.json.lineage: expected JSON");
});

test("the address file has every member as soon as the node lists it", { tags: "slow" }, async () => {
  // No periodic task runs within the test's time limit.
  const options = { cluster: randomUUID(), failureTimeout: "10 h" };
  const addressFile = join(folder, "early.json");
  const seed = await start(options);
  const earlier = await start({ ...options, join: [seed.address] });
  await until(() => seed.members().length === 2);
  const node = await start({ ...options, join: [seed.address], addressFile });
  const stored = () => JSON.parse(readFileSync(addressFile, "utf8")).addresses.sort();
  await until(() => node.members().length === 3);
  expect(stored()).toEqual([seed.address, earlier.address].sort());
  const later = await start({ ...options, join: [seed.address] });
  await until(() => node.members().length === 4);
  expect(stored()).toEqual([seed.address, earlier.address, later.address].sort());
});

test("with mutual TLS a node lets in those with a certificate of its CA, and no others", { tags: "slow" }, async () => {
  const a = await start({ tls: pem("ca", "node") });
  const events: string[] = [];
  const plain = await start({ join: [a.address], log: (_, event) => events.push(event) });
  const b = await start({ tls: pem("ca", "client.eve"), join: [a.address] });
  await until(() => a.members().some(({ id }) => id === b.id) && events.includes("hung-up"));
  expect([a.members().length, plain.members().length]).toEqual([2, 1]);
});

test("a cluster takes no more than a joining node can be sent", { tags: "slow" }, async () => {
  const node = await start();
  const value = new Uint8Array(limits.valueBytes);
  for (let index = 0; index < 47; index++) node.addInfo(`big:${index}`, value);
  expect(() => node.addInfo("one more", value)).toThrow('no room for "one more": a cluster holds at most 50331648');
  node.removeInfo("big:0");
  node.addInfo("one more", value);
});

test("an async callback that rejects is an error event", async () => {
  const node = await start();
  const errors = errorsOf(node);
  node.subscribe("", () => Promise.reject(new Error("later")));
  node.addInfo("k", 1);
  await until(() => errors.length > 0);
  expect(errors[0]?.message).toBe("later");
});

test("stop leaves nothing open, not even a dial that gets no answer", { tags: "slow" }, async () => {
  const sockets: Socket[] = [];
  const silent = createServer({ allowHalfOpen: true }, (socket) => sockets.push(socket.on("error", () => {})));
  const program = `
    import { Gossip } from ${JSON.stringify(new URL("../../../dist/bundle/gossip.js", import.meta.url).href)};
    const silent = ["${await serve(silent)}"];
    const waiting = [await Gossip.start({ join: silent }), await Gossip.start({ join: silent, certsDir: ${JSON.stringify(certificates)} })];
    const a = await Gossip.start();
    const b = await Gossip.start({ join: [a.address] });
    b.run((node, host) => void host.every("1 s", () => node.addInfo("k", 1, { ttl: "1 h" })));
    await b.ready();
    await Promise.all([a, b, ...waiting].map((node) => node.stop()));
    // The timer that has resumed this code is still listed.
    await new Promise((resolve) => setImmediate(resolve));
    console.log(process.getActiveResourcesInfo().filter((kind) => /TCP|Timeout|TLS/.test(kind)).join() || "nothing");`;
  const outcome = await run(folder, "node", ["--input-type=module", "-e", program]);
  for (const socket of sockets) socket.destroy();
  expect(outcome).toEqual({ code: 0, out: "nothing\n", err: "" });
});
