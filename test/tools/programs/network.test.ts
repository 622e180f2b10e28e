import hooks from "node:async_hooks";
import { constants } from "node:crypto";
import dgram from "node:dgram";
import dns from "node:dns";
import { once } from "node:events";
import http from "node:http";
import http2 from "node:http2";
import https from "node:https";
import net from "node:net";
import { buffer, text } from "node:stream/consumers";
import timers from "node:timers/promises";
import tls from "node:tls";
import { promisify } from "node:util";
import { describe, expect, test } from "vitest";
import { metricOf } from "../../../src/index.ts";
import { cases, credentials, handshakes } from "./cases.mjs";
import { clusterWith, expectRefusal, onNode, outcomeOf, useRuntime } from "./cluster.ts";

const asInNode = useRuntime();
const realHandshakes = {};
for (const maxVersion of ["TLSv1.2", "TLSv1.3"]) realHandshakes[maxVersion] = await handshakes("P-256", { maxVersion });
const host = "127.0.0.1";
const sleep = (milliseconds: number) => timers.setTimeout(milliseconds);
const nothing = () => {};

async function serving(server: net.Server, use: (port: number) => unknown): Promise<unknown> {
  await once(server.listen(0, host), "listening");
  try {
    return await use(server.address().port);
  } finally {
    server.close();
    server.closeAllConnections?.();
  }
}

/** Node 2's `client` is connected to node 1's `server`. `log` has their ends and errors. */
async function connected(options: object = {}, setup: object = {}) {
  const link = { sim: clusterWith({}, setup), log: [], client: null, server: null };
  const keep = (name) => (socket) => {
    link[name] = socket
      .on("end", () => link.log.push(`${name} end`))
      .on("error", ({ code }) => link.log.push(`${name} ${code}`));
  };
  const listen = () => void net.createServer({ allowHalfOpen: true, pauseOnConnect: true }, keep("server")).listen(80);
  await link.sim.run(1, listen);
  await link.sim.run(2, () => keep("client")(net.connect({ port: 80, host: "node-1", ...options })));
  await link.sim.advance("100 ms");
  /** Runs the code on a node, and lets its effects arrive. */
  const act = (id: number, code: () => unknown) =>
    link.sim.run(id, () => void code()).then(() => link.sim.advance("1 s"));
  return { ...link, act };
}

for (const name of [
  "half-close",
  "a port in use, and a closed one",
  "reset",
  "writing to a peer that is gone",
  "datagrams",
  "an HTTP/2 response whose body is read after awaiting its headers",
  "TLS on a socket that was used, and its reset",
])
  asInNode(name, cases[name]);

describe("TCP", () => {
  asInNode("encodings, corked writes, a given read buffer and counters", () =>
    serving(
      net.createServer((socket) => socket.pipe(socket)),
      async (port) => {
        const bytes = [];
        const onread = {
          buffer: () => Buffer.alloc(3),
          callback: (length, data) => bytes.push(...data.subarray(0, length)),
        };
        const client = net.connect({ port, host, onread });
        await once(client, "connect");
        for (const encoding of ["utf8", "latin1", "ascii", "ucs2"]) client.write("é", encoding);
        for (const chunks of [
          ["61", Buffer.of(1), "62"],
          [Buffer.of(2), Buffer.of(3)],
        ]) {
          client.cork();
          for (const chunk of chunks) client.write(chunk, "hex");
          client.uncork();
        }
        await once(client.end(), "close");
        return [bytes, client.bytesRead, client.bytesWritten];
      },
    ),
  );

  test("both ends know their addresses", async () => {
    const { client, server } = await connected({ localPort: 99 });
    expect(client.address()).toEqual({ address: "127.1.0.2", family: "IPv4", port: 99 });
    expect([server.remoteAddress, server.remotePort, server.localAddress]).toEqual(["127.1.0.2", 99, "127.1.0.1"]);
  });

  test.each([
    ["Nagle's algorithm holds all but the first", false, [1, 29]],
    ["without it, a window of ten segments leaves", true, [10, 20]],
  ])("of 30 small writes, %s", async (_, noDelay, expected) => {
    const [{ act, client, server }, reads] = [await connected({ noDelay }), []];
    await act(1, () => server.resume().on("data", ({ length }) => reads.push(length)));
    await act(2, () => Array.from({ length: 30 }, () => client.write("a")));
    expect(reads).toEqual(expected);
  });

  test("Nagle's algorithm can be turned back on", async () => {
    const [{ act, client, server }, reads] = [await connected({ noDelay: true }), []];
    await act(1, () => server.resume().on("data", ({ length }) => reads.push(length)));
    await act(2, () => client.setNoDelay(false));
    await act(2, () => Array.from({ length: 30 }, () => client.write("a")));
    expect(reads).toEqual([1, 29]);
  });

  test("the payload is the bytes that both ends wrote", async () => {
    const { sim, act, client, server } = await connected();
    await act(2, () => client.write(Buffer.alloc(70_000)));
    await act(1, () => server.write("é"));
    expect(metricOf(await sim.stop(), "bytes.total")).toBe(70_002);
  });

  test("destroying a socket completes its blocked write", async () => {
    const { act, client, log } = await connected();
    await act(2, () => client.write(Buffer.alloc(1e6), () => log.push("write ended")));
    expect(log).toEqual([]);
    await act(2, () => client.destroy());
    expect(log).toEqual(["write ended"]);
  });

  test("a large write is read in whole segments, but at once if it has piled up", async () => {
    const [{ sim, act, client, server }, reads] = [await connected(), []];
    await act(2, () => client.setNoDelay().write(Buffer.alloc(2000)));
    await act(1, () => server.resume().on("data", ({ length }) => reads.push(length)));
    await act(2, () => client.write(Buffer.alloc(2000)));
    await act(2, () => [0, 2].map((delay) => setTimeout(() => client.write("a"), delay)));
    await sim.fault({ pause: 1, for: "500 ms" });
    await act(2, () => [1, 50, 100].map((delay) => setTimeout(() => client.write(Buffer.alloc(1000)), delay)));
    expect(reads).toEqual([2000, 1448, 552, 1, 1, 3000]);
  });

  test("a writer blocks when 724 KiB are unread, also after the reader has caught up once", async () => {
    const { act, client, server } = await connected();
    await act(2, () => [client.write(Buffer.alloc(724 * 1024)), client.write("a")]);
    expect(client.writableLength).toBe(1);
    await act(1, () => server.resume());
    expect([client.writableLength, server.bytesRead]).toEqual([0, 724 * 1024 + 1]);
    await act(1, () => server.pause());
    // The stream itself takes up to two reads before it stops reading.
    await act(2, () => [client.write(Buffer.alloc(600 * 1024)), client.write(Buffer.alloc(300 * 1024))]);
    expect(client.writableLength).toBe(300 * 1024);
  });

  test("closing sends a FIN, but resets if data is unread, which ends a blocked write", async () => {
    for (const [bytes, expected] of [
      [0, "client end"],
      [1e6, "client ECONNRESET"],
    ]) {
      const { act, client, server, log } = await connected();
      await act(2, () => client.write(Buffer.alloc(bytes), () => log.push("write ended")));
      await act(1, () => server.destroy());
      expect(log).toEqual(["write ended", expected]);
    }
  });

  test.each([
    ["crash", ["client ECONNRESET"]],
    ["stop", ["client end"]],
    ["powerOff", []],
  ])("a peer's %s gives %j", async (kind, expected) => {
    const { sim, log } = await connected();
    await sim.fault({ [kind]: 1 });
    await sim.advance("1 min");
    expect(log).toEqual(expected);
  });

  test("keepalive fails ten seconds after the first unanswered probe", async () => {
    const { sim, log } = await connected({ keepAlive: true, keepAliveInitialDelay: 4000 });
    // The probe at 4 s is answered, and that at 8 s is not.
    await sim.advance("5 s");
    await sim.fault({ powerOff: 1 });
    await sim.advance("12500 ms");
    expect(log).toEqual([]);
    await sim.advance("1 s");
    expect(log).toEqual(["client ETIMEDOUT"]);
  });

  test.each([
    ["a paused peer", "pause", [true, 1000]],
    ["being turned off", "powerOff", [false]],
    ["its default of two hours", "powerOff", [true]],
  ])("keepalive allows for %s", async (_, kind, values) => {
    const { sim, act, client, log } = await connected({ keepAlive: true, keepAliveInitialDelay: 4000 });
    await act(2, () => client.setKeepAlive(...values));
    await sim.fault({ [kind]: 1, ...(kind === "pause" && { for: "2 min" }) });
    await sim.advance("1 min");
    expect(log).toEqual([]);
  });

  test("data from the peer postpones the keepalive probe", async () => {
    const { sim, act, server, log } = await connected({ keepAlive: true, keepAliveInitialDelay: 4000 });
    await sim.advance("2 s");
    // Data at 2.1 s moves the probe from 4 s to 6.1 s, and its failure to 16.1 s.
    await act(1, () => server.write("a"));
    await sim.fault({ powerOff: 1 });
    await sim.advance("12500 ms");
    expect(log).toEqual([]);
    await sim.advance("1 s");
    expect(log).toEqual(["client ETIMEDOUT"]);
  });

  test("keepalive goes on probing a paused peer, and notices when it loses power", async () => {
    const { sim, log } = await connected({ keepAlive: true, keepAliveInitialDelay: 4000 });
    await sim.fault({ pause: 1, for: "2 min" });
    await sim.advance("20 s");
    await sim.fault({ powerOff: 1 });
    await sim.advance("15 s");
    expect(log).toEqual(["client ETIMEDOUT"]);
  });

  test("what a program writes in `stop` arrives before its connection ends", async () => {
    const { sim, act, client, server, log } = await connected();
    await act(1, () => server.resume().on("data", (data) => log.push(`${data}`)));
    await sim.run(2, (_, node) => {
      node.stop = () => process.nextTick(() => client.write("goodbye"));
    });
    await sim.fault({ stop: 2, drain: "9 s" });
    await sim.advance("1 s");
    expect(log).toEqual(["goodbye", "server end"]);
  });

  test("an idle timeout counts from the last write, and ends with 0 or with the socket", async () => {
    const { act, client, log } = await connected();
    await act(2, () => client.setTimeout(1500).on("timeout", () => log.push("timeout")));
    await act(2, () => client.write("a"));
    expect(log).toEqual([]);
    await act(2, nothing);
    await act(2, () => client.setTimeout(5).setTimeout(0));
    await act(2, () => client.setTimeout(5).destroy().setTimeout(5));
    expect(log).toEqual(["timeout"]);
  });

  test("a node that is down refuses connections, and a listener that closes in the handshake resets them", async () => {
    const [sim, server] = [clusterWith(), net.createServer()];
    const dial = () => sim.run(2, () => outcomeOf(() => once(net.connect(80, "node-1"), "close")));
    await sim.advance("2 s");
    await sim.run(1, () => void setTimeout(server.listen(80).close.bind(server), 10));
    expect(await dial()).toBe("ECONNRESET");
    await sim.crash(1);
    expect(await dial()).toBe("ECONNREFUSED");
  });

  test("verify sees each write, and may end the run", async () => {
    const onSend = (to, data) => {
      throw new Error(`${data} to ${to}`);
    };
    const { act, client } = await connected({}, { onSend });
    await expect(act(2, () => client.write("a"))).rejects.toThrow("a to 1");
  });

  test("another node's socket, a Unix socket and a socket outside a node are refused", async () => {
    const { act, client } = await connected();
    await expect(act(1, () => client.write("a"))).rejects.toThrow(
      "using a socket of node 2 cannot be simulated; all nodes",
    );
    await expectRefusal(({ dataDir }) => net.connect(`${dataDir}/a`), "a Unix socket cannot");
    await expectRefusal(({ dataDir }) => net.createServer().listen(`${dataDir}/a`), "a Unix socket cannot");
    expect(() => dgram.createSocket("udp4").bind(0, host)).toThrow("a socket outside a node");
  });
});

describe("DNS", () => {
  asInNode("an address resolves to itself", async () => [
    await promisify(dns.lookup)("::1"),
    await dns.promises.lookup(host, { all: true }),
  ]);

  test.each([["node-16", "127.1.0.16"], ["localhost", host], ["node-17"], ["node-1.invalid"], ["a-node-1"]])(
    "%s resolves to %s",
    async (name, address) => {
      const found = address ? [{ address, family: 4 }, [{ address, family: 4 }]] : ["ENOTFOUND", "ENOTFOUND"];
      const both = (lookup) => [outcomeOf(() => lookup(name)), outcomeOf(() => lookup(name, { all: true }))];
      const outcomes = await onNode(() => Promise.all([promisify(dns.lookup), dns.promises.lookup].flatMap(both)));
      expect(outcomes).toEqual([...found, ...found]);
    },
  );

  test("there are no text records", async () => {
    const ask = (resolve) => outcomeOf(() => resolve("node-1"));
    const outcomes = await onNode(() => Promise.all([promisify(dns.resolveTxt), dns.promises.resolveTxt].map(ask)));
    expect(outcomes).toEqual(["ENODATA", "ENODATA"]);
  });
});

describe("HTTP", () => {
  asInNode("headers in every form get one date, and each request keeps its context", () => {
    const heads = [
      (out) => out.setHeader("A", ["1", "2"]),
      ...[undefined, { B: "date" }, ["C", "1"], [["D", "1"]], { date: "own" }, { "X-Date": 1, Dates: 2 }].map(
        (headers) => (out) => out.writeHead(200, headers),
      ),
      (out) => Object.assign(out, { sendDate: false }),
    ];
    return serving(
      http.createServer((_, out) => heads.shift()(out).end()),
      async (port) => {
        const [storage, seen] = [new hooks.AsyncLocalStorage(), []];
        while (heads.length > 0) {
          const request = storage.run(heads.length, () =>
            http.get({ host, port }, () => seen.push(storage.getStore())),
          );
          const [response] = await once(request, "response");
          seen.push(
            request.reusedSocket,
            response.rawHeaders.map((one) =>
              one.endsWith("GMT") ? Math.abs(Date.parse(one) - Date.now()) < 864e5 : one,
            ),
          );
          await text(response).then(() => timers.setImmediate());
        }
        storage.disable();
        return seen;
      },
    );
  });

  asInNode("the global agents' pooling", () =>
    [http, https].map(({ globalAgent: { keepAlive, scheduling, options } }) => [
      keepAlive,
      scheduling,
      options.timeout,
    ]),
  );

  test("each node has its own global agents", async () => {
    const agents = new Set();
    for (const _ of [1, 2]) await onNode(() => void agents.add(http.globalAgent).add(https.globalAgent));
    expect(agents.size).toBe(4);
  });

  test("fetch reaches another node", async () => {
    const sim = clusterWith();
    await sim.run(1, () => void http.createServer((request, out) => request.pipe(out)).listen(80));
    const post = async () => {
      const response = await fetch("http://node-1", { method: "POST", body: "a" });
      return [response instanceof Response, await response.text()];
    };
    expect(await sim.run(2, post)).toEqual([true, "a"]);
  });
});

describe("HTTP/2", () => {
  const withSession = (onStream, use) =>
    serving(http2.createServer().on("stream", onStream), async (port) => {
      const session = http2.connect(`http://${host}:${port}`);
      await once(session, "connect");
      return use(session).finally(() => session.close());
    });

  asInNode("a response gets a date unless it has or declines one", () => {
    const answers = [[], [{ a: "1", "x-date": "1", dates: "2" }], [{ date: "own" }], [{}, { sendDate: false }]];
    return withSession(
      (stream) => stream.pipe(stream).respond(...answers.shift()),
      async (session, seen = []) => {
        while (answers.length > 0) {
          const request = session.request({ ":method": "POST" }).end("body");
          const [{ a, date }] = await once(request, "response");
          seen.push([a, Math.abs(Date.parse(date) - Date.now()) < 864e5 || date, await text(request)]);
        }
        return seen;
      },
    );
  });

  test("pings and settings take a virtual round trip, and a ping carries the virtual time", async () => {
    const sim = clusterWith();
    await sim.run(1, () => void http2.createServer().listen(80));
    const measure = async () => {
      const session = http2.connect("http://node-1");
      const call = (name, ...values) => new Promise((done) => session[name](...values, (_, ...rest) => done(rest)));
      await sleep(100);
      const now = process.hrtime.bigint();
      const [ping, time] = await call("ping");
      const [, own] = await call("ping", Buffer.from("12345678"));
      const [, settings] = await call("settings", {});
      session.settings({});
      await sleep(100);
      return [Math.round(ping / 5), Math.round(settings / 5), time.readBigUInt64LE() - now, String(own)];
    };
    expect(await sim.run(2, measure)).toEqual([2, 2, 0n, "12345678"]);
  });

  test("respondWithFile is refused", () => {
    const respond = (stream) => stream.respondWithFile("");
    const use = () => withSession(respond, (session) => once(session.request(), "close"));
    return expectRefusal(use, "respondWithFile cannot");
  });

  test.each(
    Object.entries({
      "an event": (session, fail) => session.on("localSettings", fail),
      "a ping's callback": (session, fail) => session.ping(fail),
      "a write's callback": (session, fail) => session.request({ ":method": "PUT" }).write("a", fail),
    }),
  )("an exception in %s is not lost", (_, use) =>
    expectRefusal(
      () => withSession(nothing, (session) => new Promise(() => use(session, () => null.bug))),
      "reading 'bug'",
    ),
  );
});

describe("TLS", () => {
  const echoServer = (options?: object) =>
    tls.createServer({ ...credentials(), ...options }, (socket) => socket.pipe(socket));

  async function visit(port: number, options?: object, data: Buffer | string = "a") {
    const [client, sessions] = [tls.connect({ port, host, ...credentials(), ...options }), []];
    client.on("session", (session) => sessions.push(session));
    await once(client, "secureConnect");
    return { isResumed: client.isSessionReused(), echo: await buffer(client.end(data)), session: sessions.at(-1) };
  }

  test.each(["TLSv1.2", "TLSv1.3"])(
    "full and resumed handshakes of %s are within 5 percent of real ones",
    async (maxVersion) => {
      const ours = await onNode(() => handshakes("P-256", { maxVersion }));

      expect(ours.map(({ isResumed }) => isResumed)).toEqual([false, true]);
      for (const [index, { bytes }] of realHandshakes[maxVersion].entries())
        expect(Math.abs(ours[index].bytes / bytes - 1)).toBeLessThan(0.05);
    },
  );

  test.each([
    ["within its lifetime", { sessionTimeout: 100 }, 99, 1, true],
    ["after its lifetime", { sessionTimeout: 100 }, 101, 1, false],
    ["by another server", {}, 0, 2, false],
    ["without tickets", { secureOptions: constants.SSL_OP_NO_TICKET }, 0, 1, false],
  ])("whether a session is resumed %s", async (_, options, seconds, port, expected) => {
    const resume = async () => {
      for (const own of new Set([1, port])) echoServer(options).listen(own, host);
      const { session } = await visit(1);
      await sleep(seconds * 1000);
      return (await visit(port, { session })).isResumed;
    };
    expect(await onNode(resume)).toBe(expected);
  });

  test("a write beyond the window arrives whole", async () => {
    const data = Buffer.alloc(8e5, "abc");
    expect(
      await onNode(() => serving(echoServer(), async (port) => (await visit(port, {}, data)).echo.equals(data))),
    ).toBe(true);
  });

  test("verify sees the plaintext, and of the ciphertext only the length", async () => {
    const sent = [];
    const sim = clusterWith({}, { onSend: (to, data) => sent.push(`${to} ${data}`) });
    await sim.run(1, () => void echoServer().listen(1));
    await sim.run(2, () => visit(1, { host: "node-1" }, "secret"));
    expect(sent.filter((one) => !/^\d \d+$/.test(one))).toEqual(["1 secret", "2 secret"]);
  });

  test.each(
    Object.entries({
      ticketKeys: { ticketKeys: Buffer.alloc(48) },
      "TLSv1.1": { minVersion: "TLSv1", maxVersion: "TLSv1.1", ciphers: "ALL@SECLEVEL=0" },
      CCM_8_SHA256: { ciphers: "TLS_AES_128_CCM_8_SHA256:ALL@SECLEVEL=0" },
      "a secp256k1 key": { ...credentials("secp256k1"), maxVersion: "TLSv1.2", ecdhCurve: "secp256k1" },
    }),
  )("%s is refused", (what, options) =>
    expectRefusal(() => serving(echoServer(options), (port) => visit(port, options)), `${what} cannot`),
  );

  test("nesting, renegotiation and new ticket keys are refused", async () => {
    const socket = (inner?: net.Socket) => new tls.TLSSocket(inner, { ca: [] });
    await expectRefusal(() => socket(socket()), "TLS inside TLS");
    await expectRefusal(() => socket().renegotiate({}), "TLS with renegotiate");
    await expectRefusal(() => echoServer().setTicketKeys(), "TLS with setTicketKeys");
  });
});

test("a datagram for a port that nobody has bound is dropped, and the node carries on", async () => {
  const [sim, heard] = [clusterWith(), []];
  await sim.run(1, () => void dgram.createSocket("udp4", (data) => heard.push(`${data}`)).bind(8));
  for (const port of [7, 8]) {
    await sim.run(2, () => dgram.createSocket("udp4").send(`to ${port}`, port, "node-1"));
    await sim.advance("100 ms");
  }
  expect(heard).toEqual(["to 8"]);
});
