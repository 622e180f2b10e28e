import { spawn } from "node:child_process";
import dns from "node:dns";
import { once } from "node:events";
import { cpSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http2";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "rolldown";
import { afterAll, afterEach, expect, onTestFinished, test, vi } from "vitest";
import { Info } from "../../../src/gossip/info.ts";
import { later, never, type Stamp } from "../../../src/gossip/stamp.ts";
import { encodeValue } from "../../../src/gossip/wire/checksum.ts";
import { withHead } from "../../../src/node/grpc/message-reader.ts";
import type { Gossip, StartOptions } from "../../../src/node/index.ts";
import { RealNode } from "../../../src/node/process/real-node.ts";
import { settingsFrom } from "../../../src/node/process/settings.ts";
import { freePort } from "../../free-port.ts";
import { certificates, firstRequest, pem, rawStream, serve, until } from "../grpc/support.ts";
import { start } from "./proxy.ts";

const folder = mkdtempSync(join(tmpdir(), "gossipsim-deployment-"));

afterEach(() => void vi.restoreAllMocks());
afterAll(() => rmSync(folder, { recursive: true }));

function resolveTo(...hosts: string[]): void {
  vi.spyOn(dns.promises, "lookup").mockResolvedValue(hosts.map((address) => ({ address, family: 4 })) as never);
}

/** Why a node with these options fails to join. */
function refusalOf(options: StartOptions): Promise<unknown> {
  return new Promise((resolve) =>
    start({ ...options, log: (_, event, details) => event === "hung-up" && resolve(details?.reason) }),
  );
}

/** Opens a gossip stream, and resolves to the trailers. */
async function call(node: Gossip, body: Uint8Array | null, headers = {}) {
  const stream = rawStream(node, headers);
  const { session } = stream;
  if (body !== null) stream.end(body);
  const [trailers] = await once(stream.resume(), "trailers");
  await new Promise(setImmediate);
  session!.destroy();
  return trailers;
}

/** Relays the goodbyes of many former members. */
function relayGoodbyes(
  node: Gossip,
  first: number,
  count: number,
  time: Stamp = (node as RealNode).platform.wallTime(),
) {
  const delta = Array.from({ length: count }, (_, index) => {
    const key = `gossip-member:${first + index}`;
    const value = { bytes: encodeValue(key, new Uint8Array()), time };
    return Info.of(
      { key, value, originStamp: time, ttlStamp: later(time, 1), nodeId: first + index, hops: 0, peerId: 0 },
      "v2",
    );
  });
  return call(node, firstRequest({ nodeId: 0, delta }));
}

test.runIf(process.platform === "linux")(
  "a join name stands for all its addresses, the node's own among them",
  async () => {
    const port = await freePort();
    const at = (host: string) => start({ listen: `${host}:${port}`, join: [`localhost:${port}`] });
    vi.spyOn(dns.promises, "lookup").mockRejectedValue(new Error("unknown name"));
    const first = await at("127.0.0.2");
    await expect(first.ready({ timeout: 10 })).rejects.toThrow(`localhost:${port}: unknown name`);
    resolveTo("127.0.0.1", "127.0.0.3", "127.0.0.2");
    await first.ready();
    first.addInfo("k", 1);
    const second = await at("127.0.0.1");
    await second.ready();
    expect(second.getInfo("k")).toBe(1);
  },
);

test.each(["127.0.0.256:7946", "127.0.1:7946", "a.0x1:7946"])("the mistyped address %s is refused", async (address) => {
  await expect(start({ join: [address] })).rejects.toThrow("join: expected HOST:PORT");
});

test("a node forgets former members, so that ever new ids never reach the limit", async () => {
  const node = await start();
  for (const first of [100_000, 200_000, 300_000]) {
    expect((await relayGoodbyes(node, first, 4000))["grpc-status"]).toBe("0");
    await until(() => (node as RealNode).platform.gossip.store.highWater.count === 1);
  }
  (await start({ join: [node.address] })).addInfo("k", 1);
  await until(() => node.getInfo("k") === 1);
});

test("a limit that a peer reaches is an error event, and the node goes on", async () => {
  const node = await start();
  const errors: string[] = [];
  node.on("error", ({ message }) => errors.push(message.replace(/.*: /, "")));
  await relayGoodbyes(node, 100_000, 10_001);
  await relayGoodbyes(node, node.id, 1, never);
  node.addInfo("k", 1);
  await expect.poll(() => errors).toEqual(["more than 10000 nodes", "a timestamp centuries ahead"]);
});

test("a node without a name joins one of two named clusters, and is refused by the other", async () => {
  const named = [await start({ cluster: "production" }), await start({ cluster: "staging" })];
  for (const node of named) node.addInfo("owner", node.id);
  const options = { join: named.map(({ address }) => address), failureTimeout: "3 s" };
  expect(await refusalOf(options)).toContain("is not that of this cluster");
  for (const node of named) expect(node.getInfo("owner")).toBe(node.id);
});

test.runIf(process.platform === "linux")(
  "a certificate may name the service in place of the node's address",
  async () => {
    const tls = pem("ca", "node");
    const { address } = await start({ tls, listen: "127.0.0.2:0" });
    expect(await refusalOf({ tls, join: [address] })).toContain("does not match certificate");
    expect(await refusalOf({ tls, join: [address], tlsServerName: "other.test" })).toContain(
      "does not match certificate",
    );
    await (await start({ tls, join: [address], tlsServerName: "localhost" })).ready();
    resolveTo("127.0.0.2");
    await (await start({ tls, join: [address.replace("127.0.0.2", "localhost")] })).ready();
  },
);

test("certificates are replaced while a node runs: by setTls, or in their folder", async () => {
  const certsDir = join(folder, "certs");
  cpSync(certificates, certsDir, { recursive: true });
  const [given, watched] = [await start({ tls: pem("ca", "node") }), await start({ certsDir })];
  const tls = pem("split/ca", "split/client.node");
  for (const { address } of [given, watched]) expect(await refusalOf({ tls, join: [address] })).toMatch(/certificate/);
  expect(() => given.setTls({ ...tls, key: "none" })).toThrow("tls: the certificates cannot be used");
  given.setTls(pem("split/ca-client", "split/node"));
  cpSync(join(certificates, "split"), certsDir, { recursive: true });
  await until(() => given.members().length === 2 && watched.members().length === 2);
});

test.each(["cjs", "esm"] as const)(
  "a bundle (%s) without snappy can be dialled by a node that has it",
  async (format) => {
    const [input, file] = [join(folder, "main.js"), join(folder, format === "cjs" ? "out.cjs" : "out.mjs")];
    const library = fileURLToPath(new URL("../../../dist/bundle/gossip.js", import.meta.url));
    writeFileSync(
      input,
      `import { Gossip } from ${JSON.stringify(library)}; Gossip.start().then((n) => console.log(n.address));`,
    );
    // esbuild leaves `import.meta` empty in CommonJS.
    const define = format === "cjs" ? { "import.meta.url": "undefined" } : {};
    await build({ input, platform: "node", logLevel: "silent", transform: { define }, output: { file, format } });
    const child = spawn(process.execPath, [file], { env: {} });
    onTestFinished(() => void child.kill());
    const node = await start({ join: [String(await once(child.stdout, "data")).trim()] });
    await node.ready();
    expect(node.members()).toHaveLength(2);
  },
);

test("an answer that is not gRPC is reported by its HTTP status", async () => {
  const server = createServer((_, response) =>
    response.writeHead(503, { "content-type": "text/plain" }).end("no upstream"),
  );
  const reason = await refusalOf({ join: [await serve(server)] });
  expect(reason).toBe("ping failed: not a gRPC answer: HTTP status 503, content type text/plain");
});

test("a server keeps to grpc-timeout, and refuses compression that was not announced", async () => {
  const node = await start();
  expect(await call(node, null, { "grpc-timeout": "20m" })).toMatchObject({ "grpc-status": "4" });
  expect((await call(node, withHead(new Uint8Array(), true)))["grpc-message"]).toContain("grpc-encoding");
});

test("members send heartbeats while one of them is of an older version", async () => {
  const options = { failureTimeout: "1.5 s" };
  const node = await start(options);
  const legacy = await RealNode.start({ ...settingsFrom({ ...options, join: [node.address] }), isLegacy: true });
  onTestFinished(() => legacy.stop());
  const renewals = new Set<unknown>();
  await expect
    .poll(() => renewals.add(legacy.status().infos[`gossip-member:${node.id}`]?.origStamp).size)
    .toBeGreaterThan(4);
});
