// Small programs that must give the same result on real sockets and on simulated ones.

import { AsyncLocalStorage } from "node:async_hooks";
import crypto from "node:crypto";
import dgram from "node:dgram";
import dns from "node:dns/promises";
import { once } from "node:events";
import fs from "node:fs";
import http from "node:http";
import http2 from "node:http2";
import https from "node:https";
import net from "node:net";
import { buffer, text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import tls from "node:tls";
import { inherits, promisify } from "node:util";
import zlib from "node:zlib";

const host = "127.0.0.1";
const failure = async (emitter) => (await once(emitter, "error")).map(({ code, syscall }) => `${syscall} ${code}`);
const digest = (data) => crypto.createHash("sha1").update(data).digest("hex");

async function listening(server) {
  await once(server.listen(0, host).unref(), "listening");
  return server.address().port;
}

async function pair(options = {}) {
  const server = net.createServer(options);
  const client = net.connect({ port: await listening(server), host, ...options });
  const [[accepted]] = await Promise.all([once(server, "connection"), once(client, "connect")]);
  server.close();
  return [client, accepted];
}

async function bound() {
  const socket = dgram.createSocket("udp4");
  await once(socket.bind(0, host), "listening");
  return socket;
}

export function credentials(curve = "P-256") {
  const pem = fs.readFileSync(new URL(`certs/${curve}.pem`, import.meta.url));
  return { key: pem, cert: pem, ca: pem, servername: "node" };
}

async function exchangeOverHttp2(server, scheme) {
  server.on("stream", (stream, headers) => {
    if (headers[":path"] === "/never") return;
    stream.respond({ a: "1" }, { waitForTrailers: true });
    stream.on("wantTrailers", () => stream.sendTrailers({ b: "2" })).pipe(stream);
  });
  const session = http2.connect(`${scheme}://${host}:${await listening(server)}`, credentials());
  const request = session.request({ ":method": "POST" }).end(Buffer.alloc(300_000, "abc"));
  const [[{ a, date }], [{ b }], body] = await Promise.all([
    once(request, "response"),
    once(request, "trailers"),
    buffer(request),
  ]);
  const ping = await new Promise((resolve) =>
    session.ping((error, time, { length }) => resolve([error, time >= 0, length])),
  );
  const idle = session.request({ ":path": "/never" });
  for (const each of [idle, session]) await new Promise((resolve) => each.setTimeout(10, resolve));
  idle.resume().close(http2.constants.NGHTTP2_CANCEL);
  await new Promise((resolve) => session.close(resolve));
  return [a, b, Math.abs(Date.parse(date) - Date.now()) < 3_600_000, digest(body), ping, idle.rstCode];
}

/** Connects twice, the second time with the first's session. Returns for each whether it resumed, and its bytes. */
export async function handshakes(curve, settings) {
  const options = { ...credentials(curve), ...settings };
  const server = tls.createServer(options, (socket) => socket.on("data", () => socket.end("b")));
  const port = await listening(server);
  let [bytes, session] = [0];
  const count = (socket) =>
    socket.on("data", (data) => {
      bytes += data.length;
    });
  const relay = (near) =>
    count(near)
      .pipe(count(net.connect({ port, host, allowHalfOpen: true })))
      .pipe(near);
  const proxy = net.createServer({ allowHalfOpen: true }, relay);
  const [via, results] = [await listening(proxy), []];
  for (; results.length < 2; bytes = 0) {
    const client = tls.connect(via, host, { ...options, session }).on("session", (given) => {
      session = given;
    });
    const [[near]] = await Promise.all([once(proxy, "connection"), once(client, "secureConnect")]);
    const isResumed = client.isSessionReused();
    client.resume().write("a");
    await once(near, "close");
    results.push({ isResumed, bytes });
  }
  for (const each of [server, proxy]) each.close();
  return results;
}

export const cases = {
  async "the server speaks first"() {
    const client = net.connect(await listening(net.createServer((socket) => socket.end("héllo"))), host);
    const events = [];
    for (const name of ["connect", "ready", "data", "end", "finish", "close"])
      client.on(name, (value) => events.push(`${name} ${value}`));
    await once(client, "close");
    return [events, client.bytesRead];
  },
  async "half-close"() {
    const [client, server] = await pair({ allowHalfOpen: true });
    const ends = [client.localPort === server.remotePort, client.remotePort === server.localPort, server.remoteAddress];
    client.end("question");
    await once(server.resume(), "end");
    const states = [client.readyState, server.readyState];
    server.end("answer");
    return [ends, states, await text(client)];
  },
  async backpressure() {
    const [client, server] = await pair();
    const data = Buffer.alloc(24 << 20, "abcdefg");
    let isWritten = false;
    const hasRoom = client.write(data, () => {
      isWritten = true;
    });
    await sleep(200);
    const before = isWritten;
    client.once("drain", () => client.end());
    return [hasRoom, before, (await buffer(server)).equals(data), isWritten];
  },
  async "small writes merge and large ones split"() {
    const [client, server] = await pair({ noDelay: true });
    for (const word of ["one", "two"]) client.write(word);
    const [first] = await once(server, "data");
    client.end(Buffer.alloc(200_000));
    const [second] = await once(server, "data");
    return [String(first), second.length < 200_000];
  },
  async "a port in use, and a closed one"() {
    const server = net.createServer();
    const port = await listening(server);
    const inUse = await failure(net.createServer().listen(port, host));
    await once(server.close(), "close");
    return [inUse, await failure(net.connect(port, host))];
  },
  async reset() {
    const [client, server] = await pair();
    server.resetAndDestroy();
    return failure(client);
  },
  async "writing to a peer that is gone"() {
    const [client, server] = await pair({ allowHalfOpen: true });
    server.destroy();
    await once(client.resume(), "end");
    const timer = setInterval(() => client.write("x"), 5);
    return failure(client).finally(() => clearInterval(timer));
  },
  async "an idle timeout"() {
    const [client] = await pair();
    await once(client.setTimeout(20), "timeout");
    return [client.destroyed, client.destroy().destroyed];
  },
  async "an old-style subclass that connects twice"() {
    function Client() {
      net.Socket.call(this);
    }
    inherits(Client, net.Socket);
    const port = await listening(net.createServer((socket) => socket.pipe(socket)));
    const heard = [];
    const client = new Client().on("data", (data) => heard.push(String(data)));
    for (const word of ["6162", "6364"]) await once(client.connect(port, host).end(word, "hex"), "close");
    return heard;
  },
  async datagrams() {
    const [a, b, c] = [await bound(), await bound(), dgram.createSocket("udp4")];
    const { port } = b.address();
    a.send(Buffer.from("abcdef"), 1, 3, port, host);
    const [message, from] = await once(b, "message");
    const tooLong = await new Promise((resolve) => a.send(Buffer.alloc(70_000), port, host, resolve));
    a.connect(port, host, () => a.send(["x", "y"]));
    const [second] = await once(b, "message");
    const result = [
      `${message} ${second}`,
      { ...from, port: from.port === a.address().port },
      tooLong.code,
      await failure(c.bind(port, host)),
    ];
    for (const socket of [a, b, c]) socket.close();
    return result;
  },
  async "HTTP with a connection that is used again"() {
    const heads = [
      (out) => out.setHeader("A", ["1", "2"]),
      (out) => out.writeHead(201, { B: 1 }),
      (out) => out.writeHead(202, ["C", "1"]),
    ];
    const server = http.createServer((request, response) => request.pipe(heads.shift()(response)));
    const port = await listening(server);
    const results = [];
    while (heads.length > 0) {
      const request = http.request({ host, port, method: "POST" }).end("x".repeat(100_000));
      const [response] = await once(request, "response");
      const isToday = Math.abs(Date.parse(response.headers.date) - Date.now()) < 3_600_000;
      results.push([
        response.statusCode,
        response.rawHeaders.filter((one) => !one.endsWith("GMT")),
        isToday,
        digest(await buffer(response)),
        request.reusedSocket,
      ]);
      await sleep(5);
    }
    await once(server.close(), "close");
    return results;
  },
  async "timers and their context"() {
    const order = [];
    const storage = new AsyncLocalStorage();
    clearTimeout(+setTimeout(() => order.push("cleared"), 1));
    storage.run("context", () => setTimeout((word) => order.push(word, storage.getStore()), 1, "timer"));
    queueMicrotask(() => order.push("microtask"));
    await promisify(setTimeout)(20);
    storage.disable();
    return [
      order,
      await sleep(1e6, 0, { signal: AbortSignal.timeout(5) }).catch(({ code }) => code),
      new Date().constructor === Date,
    ];
  },
  async "the thread pool"() {
    const file = new URL(import.meta.url);
    const data = await fs.promises.readFile(file);
    return [
      await dns.lookup("localhost", 4),
      Object.keys(await promisify(crypto.generateKeyPair)("ed25519")),
      await promisify(zlib.gunzip)(data).catch(({ code }) => code),
      digest(await buffer(fs.createReadStream(file).pipe(zlib.createGzip()).pipe(zlib.createGunzip()))),
      digest(await promisify(zlib.brotliDecompress)(await promisify(zlib.brotliCompress)(data))),
      digest(await promisify(crypto.pbkdf2)("a", "b", 1, 8, "sha1")),
      digest(Buffer.from(await crypto.subtle.digest("SHA-256", data))),
    ];
  },
  "HTTP/2": () => exchangeOverHttp2(http2.createServer(), "http"),
  "HTTP/2 over TLS": () => exchangeOverHttp2(http2.createSecureServer(credentials()), "https"),
  async "an HTTP/2 response whose body is read after awaiting its headers"() {
    let hasFinished = false;
    const server = http2.createServer().on("stream", (stream) => {
      stream.pipe(stream).respond();
      stream.on("finish", () => {
        hasFinished = true;
      });
    });
    const session = http2.connect(`http://${host}:${await listening(server)}`);
    await once(session, "connect");
    const request = session.request({ ":method": "POST" }).end("body");
    await once(request, "response");
    const body = await text(request);
    for (const each of [session, server]) each.close();
    return [body, hasFinished];
  },
  async "HTTPS with a large body, and a wrong name"() {
    const port = await listening(https.createServer(credentials(), (request, response) => request.pipe(response)));
    const options = { host, port, method: "PUT", ...credentials() };
    const [response] = await once(https.request(options).end(Buffer.alloc(2e6, "abc")), "response");
    return [digest(await buffer(response)), await failure(https.get({ ...options, servername: "other" }))];
  },
  async "TLS on a socket that was used, and its reset"() {
    const [client, server] = await pair();
    client.write("STARTTLS");
    await once(server, "data");
    const secure = tls.connect({ socket: client, ...credentials() });
    await once(server, "readable");
    new tls.TLSSocket(server, { isServer: true, ...credentials() }).write("secret");
    const [data] = await once(secure, "data");
    server.resetAndDestroy();
    return [String(data), secure.authorized, await failure(secure)];
  },
  async fetch() {
    const server = http.createServer((request, response) => {
      if (request.url === "/") response.writeHead(307, { location: "/echo" }).end();
      if (request.url === "/echo") request.pipe(zlib.createGzip()).pipe(response.setHeader("content-encoding", "gzip"));
    });
    const url = `http://${host}:${await listening(server)}`;
    const response = await fetch(new Request(url, { method: "POST", body: "hello" }));
    const result = [
      [response instanceof Response, response.redirected, await response.clone().text(), await response.text()],
      await fetch(`${url}/never`, { signal: AbortSignal.timeout(20) }).catch(({ name }) => name),
      await new Response(new Blob(["a", "b"]).stream()).text(),
    ];
    server.close().closeAllConnections();
    return result;
  },
  async "the context of sockets' callbacks"() {
    const [storage, seen] = [new AsyncLocalStorage(), {}];
    const watch = (emitter, ...events) => {
      for (const event of events) emitter.on(event, () => Object.assign(seen, { [event]: storage.getStore() }));
      return emitter;
    };
    const port = await storage.run("server", () =>
      listening(
        watch(
          net.createServer((socket) => socket.end("a")),
          "connection",
        ),
      ),
    );
    await once(
      storage.run("client", () => watch(net.connect(port, host), "connect", "data", "end", "close")),
      "close",
    );
    const udp = watch(await storage.run("udp", bound), "message");
    udp.send("a", udp.address().port, host);
    await once(udp, "message");
    udp.close();
    const web = await listening(http.createServer((_, response) => response.end()));
    for (const name of ["first", "second"]) {
      const get = (resolve) =>
        http.get({ host, port: web }, (response) => resolve(response.resume() && storage.getStore()));
      seen[name] = await storage.run(name, () => new Promise(get));
      await sleep(5);
    }
    storage.disable();
    return seen;
  },
  ...("WebSocket" in globalThis && {
    async WebSocket() {
      const server = http.createServer().on("upgrade", ({ headers }, socket) => {
        const key = `${headers["sec-websocket-key"]}258EAFA5-E914-47DA-95CA-C5AB0DC85B11`;
        const accept = `Sec-WebSocket-Accept: ${Buffer.from(digest(key), "hex").toString("base64")}`;
        socket
          .resume()
          .end(`HTTP/1.1 101 OK\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n${accept}\r\n\r\n\x81\x02hi`, "latin1");
      });
      const [event] = await once(new WebSocket(`ws://${host}:${await listening(server)}`), "message");
      return [event.data, event instanceof MessageEvent];
    },
  }),
  async BroadcastChannel() {
    const channels = ["a", "a", "b"].map((name) => new BroadcastChannel(name));
    const heard = [];
    for (const [index, channel] of channels.entries()) channel.onmessage = ({ data }) => heard.push([index, data]);
    channels[0].postMessage(new Map([[1, 2]]));
    await once(channels[1], "message");
    for (const channel of channels) channel.close();
    return heard;
  },
  async "the global agent, events of the process, marks and disposal"() {
    const ports = new Set();
    const port = await listening(
      http.createServer(({ socket }, response) => ports.add(socket.remotePort) && response.end()),
    );
    http.globalAgent.maxSockets = 1;
    await Promise.all([1, 2, 3].map(async () => text((await once(http.get({ host, port }), "response"))[0])));
    http.globalAgent.maxSockets = Infinity;
    setTimeout(() => ports.clear(), 1)[Symbol.dispose]();
    const before = performance.now();
    performance.mark("begin");
    await sleep(20);
    const { startTime, duration } = performance.measure("all", "begin");
    const isWithin = startTime >= before && duration >= 10 && startTime + duration <= performance.now() + 1e-6;
    return [
      ports.size,
      process.once("own", () => {}).emit("own"),
      isWithin,
      performance.getEntriesByName("all").length,
    ];
  },
};

export default () => ({ ...cases, handshakes });
