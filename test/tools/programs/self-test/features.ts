// The checks of TLS, HTTP/2 and `fetch`, which are slow.

import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import http from "node:http";
import http2 from "node:http2";
import net from "node:net";
import { text } from "node:stream/consumers";
import tls from "node:tls";
import { evaluateUndici, undiciClasses } from "../../../../src/tools/programs/builtins/fetch.ts";
import type { InternalChecks } from "./checks.ts";
import { firesOnRefresh, listenForTest, testAddress } from "./handles.ts";

// `fetch` refuses low ports.
const url = `http://${testAddress.host}:8000`;

/** A key, and the smallest certificate that OpenSSL takes for it (RFC 5280, 4.1). Nobody checks its signature. */
function credentials(): tls.TlsOptions {
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  const der = (tag: number, ...parts: Buffer[]) =>
    Buffer.concat([Buffer.of(tag, Buffer.concat(parts).length), ...parts]);
  const [algorithm, name] = [Buffer.from("300506032b6570", "hex"), der(0x30)];
  const [time, key] = [der(0x17, Buffer.from("250101000000Z")), publicKey.export({ type: "spki", format: "der" })];
  const body = der(0x30, der(2, Buffer.of(1)), algorithm, name, der(0x30, time, time), name, key);
  const certificate = der(0x30, body, algorithm, der(3, Buffer.alloc(2))).toString("base64");
  return {
    key: privateKey.export({ type: "pkcs8", format: "pem" }),
    cert: `-----BEGIN CERTIFICATE-----\n${certificate}\n-----END CERTIFICATE-----\n`,
  };
}

// An empty `ca` saves loading the usual ones.
const tlsServer = () => tls.createServer({ ...credentials(), ca: [] }, (socket) => socket.pipe(socket));

async function echoOverTls(options?: tls.ConnectionOptions) {
  const socket = tls.connect({ ...testAddress, ca: [], rejectUnauthorized: false, ...options });
  const sessions: Buffer[] = [];
  socket.on("session", (session) => sessions.push(session)).write("a");
  const [echo] = await once(socket, "data");
  const [isResumed, ticket] = [socket.isSessionReused(), socket.getTLSTicket()];
  await once(socket.end(), "close");
  return { echo: String(echo), session: sessions.at(-1), isResumed, ticket };
}

async function resumesById(server: net.Server, maxVersion: tls.SecureVersion): Promise<boolean> {
  await listenForTest(server);
  const { session, ticket = [] } = await echoOverTls({ maxVersion });
  return ticket.length <= 32 && (await echoOverTls({ maxVersion, session })).isResumed;
}

const tlsChecks: InternalChecks = {
  async TLS(spy) {
    await listenForTest(tlsServer());
    const [contexts, handshakes] = [spy(tls, "createSecureContext"), spy(tls.TLSSocket.prototype, "_finishInit")];
    return (await echoOverTls()).echo === "a" && contexts.length === 1 && handshakes.length === 2;
  },
  "resuming TLS 1.2": () => resumesById(tlsServer(), "TLSv1.2"),
  "resuming TLS 1.3": () => resumesById(tlsServer(), "TLSv1.3"),
  "TLS on a socket with unread data"() {
    const secure = tlsServer();
    const plain = net.createServer((socket) => socket.once("readable", () => secure.emit("connection", socket)));
    return resumesById(plain, "TLSv1.3");
  },
};

async function echoSession(): Promise<http2.ClientHttp2Session> {
  await listenForTest(http2.createServer().on("stream", (stream) => stream.pipe(stream).respond()));
  return http2.connect(url);
}

const post = (session: http2.ClientHttp2Session) => session.request({ ":method": "POST" });

const http2Checks: InternalChecks = {
  async "HTTP/2"() {
    const request = post(await echoSession()).end("a");
    await once(request, "response");
    // The ticks between the headers and the body have run.
    return request.readableLength === 0 && (await text(request)) === "a";
  },
  async "HTTP/2's date"() {
    const [{ date }] = await once(post(await echoSession()), "response");
    return date === "then";
  },
  async "HTTP/2's idle timers"() {
    const session = await echoSession();
    const stream = post(session).end("a");
    await Promise.all(
      [session, stream].map((one) => new Promise<void>((fire) => one.setTimeout(firesOnRefresh, fire))),
    );
    return true;
  },
};

const fetchChecks: InternalChecks = {
  async fetch(spy) {
    const wasm = Reflect.get(globalThis, "WebAssembly");
    spy(wasm, "compile", async (bytes) => new wasm.Module(bytes));
    spy(wasm, "instantiate", async (module, imports) => new wasm.Instance(module, imports));
    await listenForTest(http.createServer((_, response) => response.end("a")));
    const global = {};
    const view = new Proxy(global, { get: (own, key) => Reflect.get(typeof key === "symbol" ? own : globalThis, key) });
    const undici = evaluateUndici(view);
    const body = await Object(await undici.fetch(url)).text();
    const hasOwnPool = Reflect.ownKeys(global).some((key) => "dispatch" in Object(Reflect.get(global, key)));
    return body === "a" && hasOwnPool && undiciClasses.every((name) => name in undici);
  },
};

export const featureChecks: InternalChecks = { ...tlsChecks, ...http2Checks, ...fetchChecks };
