import dns from "node:dns";
import { once } from "node:events";
import { createServer as createHttp2Server } from "node:http2";
import { connect, createServer, type Socket } from "node:net";
import { pipeline } from "node:stream";
import { createServer as createTlsServer } from "node:tls";
import { afterEach, describe, expect, test, vi } from "vitest";
import { parseAddress } from "../../../src/node/grpc/address.ts";
import { paths } from "../../../src/node/grpc/paths.ts";
import { defaultLimits } from "../../../src/node/grpc/rpc-server.ts";
import type { Gossip, StartOptions } from "../../../src/node/index.ts";
import type { RealNode } from "../../../src/node/process/real-node.ts";
import { folderWith } from "../../cli/support.ts";
import { freeAddress, freePort } from "../../free-port.ts";
import { listeningNode, pem, serve, until } from "../grpc/support.ts";
import { crash } from "./clusters.ts";
import { start, throttlingProxy } from "./proxy.ts";

afterEach(() => void vi.restoreAllMocks());

const quick = { failureTimeout: "1.5 s" };
const patient = { failureTimeout: "10 min" };
const reset = (socket: Socket) => socket.resetAndDestroy();
const nameFor = ({ address }: Gossip) => address.replace("127.0.0.1", "peer.test");
const failLookups = (code: string) =>
  vi.spyOn(dns.promises, "lookup").mockRejectedValue(Object.assign(new Error(code), { code }));
const loopback = [{ address: "127.0.0.1", family: 4 }] as never;

/** The address of a TCP server, for one test. */
function serving(handle: (socket: Socket) => void): Promise<string> {
  return serve(createServer((socket) => handle(socket.on("error", () => {}))));
}

/** Starts a node that is in its own join list, and so may found a cluster. */
async function startListed(other: string, options: StartOptions = {}): Promise<Gossip> {
  const listen = await freeAddress();
  return start({ ...quick, listen, join: [listen, other], ...options });
}

/** The node gives that reason, and stays unready for longer than its search for a cluster takes. */
async function expectWaiting(node: Gossip, reason: string): Promise<void> {
  await expect(node.ready({ timeout: "1.5 s" })).rejects.toThrow("not ready");
  await expect.poll(() => node.ready({ timeout: 1 }).catch(String)).toContain(reason);
}

test.each([
  [1, 0, true],
  [3, 0, true],
  [3, 1, true],
  [3, 1, false],
])(
  "%i nodes start behind a balancer that leads each %i further (in their own lists: %s)",
  async (count, shift, isListed) => {
    const ports = await Promise.all(Array.from({ length: count }, freePort));
    const starting = ports.map(async (port, index) => {
      const backend = ports[(index + shift) % count]!;
      const balancer = await serving((socket) => pipeline(socket, connect(backend, "127.0.0.1"), socket, () => {}));
      const listen = `127.0.0.1:${port}`;
      return start({ ...quick, listen, join: isListed ? [listen, balancer] : [balancer] });
    });
    for (const node of await Promise.all(starting)) {
      await node.ready();
      await expect.poll(() => node.members().length).toBe(shift === 0 ? 1 : count);
    }
  },
);

test("nodes meet behind a round-robin balancer that first leads each to itself", async () => {
  const ports = [await freePort(), await freePort()];
  let turn = 0;
  const balancer = await serving((socket) =>
    pipeline(socket, connect(ports[turn++ % 2]!, "127.0.0.1"), socket, () => {}),
  );
  const first = await start({ ...quick, listen: `127.0.0.1:${ports[0]}`, join: [balancer] });
  await until(() => turn > 0);
  const second = await start({ ...quick, listen: `127.0.0.1:${ports[1]}`, join: [balancer] });
  await Promise.all([first.ready(), second.ready()]);
  await expect.poll(() => [first, second].map((node) => node.members().length)).toEqual([2, 2]);
});

test("a node that finds only itself behind a balancer says how to start alone", async () => {
  const port = await freePort();
  const balancer = await serving((socket) => pipeline(socket, connect(port, "127.0.0.1"), socket, () => {}));
  await expectWaiting(await start({ ...quick, listen: `127.0.0.1:${port}`, join: [balancer] }), "own address to join");
});

describe("a node founds no cluster", () => {
  test("while a lookup fails, nor does one that joins through it", async () => {
    const old = await start(quick);
    old.addInfo("limit", "chosen");
    const lookup = failLookups("EAI_AGAIN");
    const node = await startListed(nameFor(old));
    const follower = await start({ ...quick, join: [node.address] });
    await Promise.all([expectWaiting(node, "EAI_AGAIN"), expectWaiting(follower, "is still looking for the cluster")]);
    const last = await start({ ...quick, join: [follower.address] });
    await expectWaiting(last, "is still looking for the cluster");
    lookup.mockResolvedValue(loopback);
    const read = (one: Gossip) => one.ready().then(() => one.getInfo("limit"));
    expect(await Promise.all([node, follower, last].map(read))).toEqual(["chosen", "chosen", "chosen"]);
  });

  const [tls, foreign] = [pem("ca", "node"), pem("split/ca", "split/node")];

  test.each([
    ["has no cluster name", {}, { cluster: "shop" }],
    ["has another cluster name", { cluster: "other" }, { cluster: "shop" }],
    ["needs TLS", { tls }, {}],
    ["has no TLS", {}, { tls }],
    ["has a certificate for another name", { tls }, { tls, tlsServerName: "other.test" }],
    ["has another CA", { tls }, { tls: foreign }],
    ["refuses its certificate", { tls }, { tls: { ...foreign, ca: Buffer.concat([tls.ca, foreign.ca]) } }],
  ])("while a listed peer %s, but does once that has gone", async (_, theirs, own) => {
    const old = await start(theirs);
    const node = await startListed(old.address, own);
    await expectWaiting(node, old.address);
    await old.stop();
    await node.ready();
  });

  test("if its own event loop is blocked for longer than its search takes", async () => {
    const old = await start(quick);
    old.addInfo("limit", "chosen");
    const node = await startListed(old.address);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1000);
    await node.ready();
    expect(node.getInfo("limit")).toBe("chosen");
  });

  test("while a listed peer is frozen", async () => {
    await expectWaiting(await startListed(await serving((socket) => socket.resume())), "no answer");
  });

  test.each([
    ["at once", reset],
    ["when it has read", (socket: Socket) => socket.once("data", () => reset(socket))],
  ])("while a listed peer resets %s, and has its values afterwards", async (_, refuse) => {
    const old = await start(patient);
    old.addInfo("limit", "chosen");
    let handle: (socket: Socket) => void = refuse;
    const address = await serving((socket) => handle(socket));
    const node = await startListed(address, { ...patient, protocol: { bootstrapInterval: "200 ms" } });
    await expectWaiting(node, address);
    handle = (socket) => pipeline(socket, connect(parseAddress(old.address)!), socket, () => {});
    await node.ready();
    expect(node.getInfo("limit")).toBe("chosen");
  });

  test.each([
    ["without", {}],
    ["with", { tls }],
  ])("while a listed peer %s TLS is at its limit of connections", async (_, options) => {
    vi.spyOn(defaultLimits, "maxConnections", "get").mockReturnValue(0);
    const old = await start(options);
    old.on("error", () => {});
    const proxy = await serving((socket) => pipeline(socket, connect(parseAddress(old.address)!), socket, () => {}));
    await Promise.all([old.address, proxy].map((address) => expectNoFounding(address, options)));
  });

  /** Waits for several failure timeouts, and for longer than a probe takes. */
  async function expectNoFounding(address: string, options: StartOptions = {}): Promise<void> {
    const node = await startListed(address, { failureTimeout: "600 ms", ...options });
    await expect(node.ready({ timeout: "2.5 s" }), address).rejects.toThrow("not ready");
  }

  test("while a listed server replies with an error, even if it hangs up on a probe", async () => {
    const answering = (headers: object) => {
      const server = createHttp2Server().on("stream", (stream) => {
        stream.on("error", () => {}).respond({ ...headers }, { endStream: true });
      });
      return (socket: Socket) => server.emit("connection", socket);
    };
    const http1 = (socket: Socket) =>
      socket.once("data", (data) => socket.end(data.includes("HTTP") ? "HTTP/1.1 503 Unavailable\r\n\r\n" : ""));
    const grpc = answering({ "content-type": "application/grpc", "grpc-status": "14" });
    const plain = await Promise.all([http1, answering({ ":status": 503 }), grpc].map(serving));
    const secure = createTlsServer(tls, (socket) => socket.destroy());
    const onlyH2 = await serving((socket) =>
      socket.once("data", (hello) => {
        if (!hello.includes("\x02h2")) return void socket.end();
        socket.pause().unshift(hello);
        secure.emit("connection", socket);
      }),
    );
    await Promise.all([
      ...plain.map((address) => expectNoFounding(address)),
      ...[tls, foreign].map((own) => expectNoFounding(onlyH2, { tls: own })),
    ]);
  });

  test("with mayFound: false, even among others like it, until a node that may has founded one", async () => {
    const join = [...(await Promise.all([1, 2, 3].map(freeAddress))), await serving((socket) => socket.end())];
    const nodes = await Promise.all(
      join.slice(0, 2).map((listen) => start({ ...quick, listen, join, mayFound: false })),
    );
    await Promise.all(nodes.map((node) => expectWaiting(node, "mayFound is false")));
    await start({ ...quick, listen: join[2]!, join });
    await Promise.all(nodes.map((node) => node.ready()));
    await expect(start({ mayFound: "no" as never })).rejects.toThrow("mayFound: expected true or false");
  });
});

test("a duplicate connection between waiting nodes is not the reason that they wait", async () => {
  const log = vi.fn();
  const other = await startListed(await freeAddress(), { ...patient, mayFound: false });
  const node = await startListed(other.address, { ...patient, mayFound: false, log });
  await expect
    .poll(() => {
      (node as RealNode).platform.gossip.connect(other.address);
      return JSON.stringify(log.mock.calls);
    })
    .toContain("duplicate connection");
  await expect(node.ready({ timeout: 1 })).rejects.not.toThrow("does not admit");
  await expectWaiting(node, "mayFound is false");
});

test("a node founds a cluster if the other name does not exist", async () => {
  failLookups("ENOTFOUND");
  await expect((await startListed("peer.test:1")).ready()).resolves.toBeUndefined();
});

test.each([
  ["at once", (socket: Socket) => socket.destroy()],
  ["when it has read", (socket: Socket) => socket.once("data", () => socket.end())],
])("a node founds a cluster if the other address is a proxy without a backend, which closes %s", async (_, close) => {
  await expect((await startListed(await serving(close), patient)).ready()).resolves.toBeUndefined();
});

test("a node founds a cluster, with a warning, if the other address resets for a whole failure timeout", async () => {
  const log = vi.fn();
  await (await startListed(await serving(reset), { log })).ready();
  expect(log).toHaveBeenCalledWith("warning", expect.stringContaining("counts as having no cluster"), undefined);
});

test("nodes that start together with one list form one cluster", async () => {
  const join = await Promise.all([1, 2, 3, 4, 5].map(freeAddress));
  const nodes = await Promise.all(join.map((listen) => start({ ...quick, listen, join })));
  await Promise.all(nodes.map((node) => node.ready()));
  await expect.poll(() => nodes.map((node) => node.members().length)).toEqual([5, 5, 5, 5, 5]);
});

describe.each([{}, { id: 7 }])("with the options %j", (own) => {
  test("a node that reaches only a full seed becomes a member", async () => {
    const protocol = { minPeers: 1, incomingSlack: 0, peersRoot: 10 };
    const seed = await start({ protocol });
    while (seed.metrics().counters.connectionsForwarded === 0) {
      const firewall = await throttlingProxy();
      firewall.cut();
      await (await firewall.start({ protocol, join: [seed.address] })).ready();
    }
    const node = await start({ ...own, join: [seed.address] });
    await node.ready();
    node.addInfo("hello", 1);
    await expect.poll(() => seed.getInfo("hello")).toBe(1);
  });

  test("a node that its seed's policy rejects is not ready, and says why", async () => {
    const seed = await start({ ...quick, policy: { name: "closed", start: () => ({ admit: () => "reject" }) } });
    await expectWaiting(await start({ ...quick, ...own, join: [seed.address] }), "does not admit this node");
  });

  test("a node of the regional policy gets ready", async () => {
    const options = { policy: "regional", locality: "region=a" } as const;
    const node = await start({ ...options, ...own, join: [(await start(options)).address] });
    await node.ready();
    expect(node.members()).toHaveLength(2);
  });
});

describe("the address of a former member", () => {
  test.each([
    ["said goodbye", "a member", {}],
    ["crashed", "a member", {}],
    ["crashed", "the founder", {}],
    ["said goodbye", "the founder", { cluster: "trial" }],
  ])("that %s is taken by %s of another cluster %j: they stay apart", async (end, role, name) => {
    let refusals = 0;
    const log = (_: string, __: string, details?: object) => {
      if (JSON.stringify(details)?.includes("belongs to another cluster")) refusals++;
    };
    const live = await start({ ...quick, log });
    const gone = await start({ ...quick, join: [live.address] });
    await until(() => live.members().length === 2);
    live.addInfo("database", "live");
    await (end === "crashed" ? crash(gone) : gone.stop());
    const join = role === "a member" ? [(await start(quick)).address] : [];
    const next = await start({ ...quick, ...name, listen: gone.address, join });
    next.addInfo("database", "trial");
    await until(() => refusals >= 2 || live.getInfo("database") !== "live");
    expect([live.getInfo("database"), next.getInfo("database")]).toEqual(["live", "trial"]);
  });

  test.each(["the founder", "a node whose seed has gone"])(
    "is taken by %s after a restart: it rejoins",
    async (who) => {
      const first = await start(quick);
      const second = await start({ ...quick, join: [first.address] });
      await second.ready();
      const third = await start({ ...quick, join: [second.address] });
      const fourth = await start({ ...quick, join: [third.address] });
      await until(() => fourth.members().length === 4);
      fourth.addInfo("k", 1);
      for (const node of [first, second, third]) await node.stop();
      const place =
        who === "the founder" ? { listen: first.address } : { listen: second.address, join: [first.address] };
      const again = await start({ ...quick, ...place });
      await expect.poll(() => again.getInfo("k")).toBe(1);
    },
  );
});

describe.each(["join", "addressFile"])("an address in %s", (option) => {
  /** Returns a node that has lost its only peer, once `replace` has started another at that address. */
  async function afterReplacing(replace: (listen: string) => Promise<Gossip>) {
    const [listen, log] = [await freeAddress(), vi.fn()];
    const seed = await start({ ...quick, listen, join: [listen] });
    const own = { ...quick, log, addressFile: `${folderWith()}/peers.json` };
    const first = await start({ ...own, join: [listen] });
    await first.ready();
    if (option === "addressFile") await first.stop();
    await seed.stop();
    const next = await replace(listen);
    next.addInfo("database", "next");
    await next.ready();
    return { node: option === "join" ? first : await start(own), log };
  }

  test.each(["founder", "member"])("that another cluster's %s has taken is left alone", async (role) => {
    const join = role === "member" ? [(await start(quick)).address] : [];
    // Unnamed clusters are told apart by the millisecond of their founding, and a fast machine founds two in one.
    const founded = Date.now();
    await until(() => Date.now() > founded + 1);
    const { node, log } = await afterReplacing((listen) => start({ ...quick, listen, join }));
    await node.ready();
    await until(() => node.members().length > 1 || JSON.stringify(log.mock.calls).includes("does not gossip there"));
    expect([node.members().length, node.getInfo("database")]).toEqual([1, undefined]);
    await node.stop();
  });

  test("whose node has restarted and founded a cluster is joined again", async () => {
    const { node } = await afterReplacing((listen) => start({ ...quick, listen, join: [listen] }));
    await expect.poll(() => node.getInfo("database")).toBe("next");
    await node.stop();
  });
});

test("a cluster restarts from its address files alone", async () => {
  const [a, b] = ["a", "b"].map((name) => ({ ...quick, addressFile: `${folderWith()}/${name}.json` }));
  const first = await start(a);
  const second = await start({ ...b, join: [first.address] });
  await until(() => first.members().length === 2);
  for (const node of [first, second]) await node.stop();
  const again = await start({ ...b, listen: second.address });
  again.addInfo("k", 1);
  const moved = await start(a);
  await expect.poll(() => moved.getInfo("k")).toBe(1);
  await Promise.all([again.stop(), moved.stop()]);
});

test("a peer that sends GOAWAY with a stream open, and falls silent, is dropped", async () => {
  const { node, lines } = await listeningNode({ silenceMs: 500 });
  const frame = (type: number, flags: number, stream: number, body: Buffer) =>
    Buffer.concat([Buffer.of(0, 0, body.length, type, flags, 0, 0, 0, stream), body]);
  const headers = {
    ":method": "POST",
    ":scheme": "http",
    ":authority": "a",
    ":path": paths.gossip,
    "content-type": "application/grpc",
  };
  const literal = (text: string) => String.fromCharCode(text.length) + text;
  const block = Object.entries(headers).map(([name, value]) => `\0${literal(name)}${literal(value)}`);
  const socket: Socket = connect(node.listensAt).on("error", () => {});
  const [settings, opening] = [frame(4, 0, 0, Buffer.of()), frame(1, 4, 1, Buffer.from(block.join("")))];
  socket.write(Buffer.concat([Buffer.from("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"), settings, opening]));
  await once(socket, "data");
  socket.write(frame(7, 0, 0, Buffer.alloc(8)));
  await new Promise((resolve) => socket.resume().on("close", resolve));
  await expect.poll(() => JSON.stringify(lines)).toContain("keepalive timed out");
});
