// Small programs that must give the same result on real sockets and on simulated ones.
import { AsyncLocalStorage } from "node:async_hooks";
import crypto from "node:crypto";
import dgram from "node:dgram";
import dns from "node:dns/promises";
import { once } from "node:events";
import fs from "node:fs";
import http from "node:http";
import net from "node:net";
import { buffer, text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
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
};

export default () => cases;
