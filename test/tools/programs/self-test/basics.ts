// The checks of the event loop, of sockets and of HTTP.

import { ChildProcess } from "node:child_process";
import crypto from "node:crypto";
import dgram from "node:dgram";
import diagnostics from "node:diagnostics_channel";
import dns from "node:dns";
import { once } from "node:events";
import http from "node:http";
import net from "node:net";
import promised from "node:timers/promises";
import { promisify } from "node:util";
import zlib from "node:zlib";
import { realImmediate } from "../../../../src/tools/programs/native/event-loop.ts";
import {
  activeChannels,
  agentModule,
  drainMicrotasks,
  isBlockedMethod,
  nodeBinding,
  reusesAddress,
  symbolOn,
} from "../../../../src/tools/programs/node-internals.ts";
import type { InternalChecks } from "./checks.ts";
import { BoundHandle, firesOnRefresh, listenForTest, PairedHandle, pipeRefusal, testAddress } from "./handles.ts";

const nothing = () => {};
const nextIteration = () => new Promise((resolve) => realImmediate(resolve));

const loopChecks: InternalChecks = {
  "draining microtasks"() {
    let hasRun = false;
    const run = () => {
      hasRun = true;
    };
    Promise.resolve().then(() => process.nextTick(run));
    drainMicrotasks();
    return hasRun;
  },
  async "waiting for immediates"() {
    await nextIteration().then(nextIteration);
    return true;
  },
  async "uncaught errors"(spy) {
    const error = new Error("the self-test's own error");
    const { emit } = process;
    const events = spy(process, "emit", (...values) => values[1] === error || Reflect.apply(emit, process, values));
    const has = (name: string) => events.some(([event, value]) => event === name && value === error);
    Promise.reject(error);
    drainMicrotasks();
    const isRejectedInTurn = has("unhandledRejection");
    realImmediate(() => {
      throw error;
    });
    await nextIteration();
    return isRejectedInTurn && has("uncaughtException");
  },
  async "disarming timeouts"(spy) {
    const fired: string[] = [];
    setTimeout(() => fired.push("disarmed"));
    const rearmed = setTimeout(() => fired.push("replaced"));
    spy(rearmed, "_onTimeout", () => fired.push("rearmed"));
    while (fired.length === 0) await nextIteration();
    return String(fired) === "rearmed";
  },
};

/** Node.js itself must go through the functions that the runtime replaces. */
const routeChecks: InternalChecks = {
  diagnostics_channel(spy) {
    const prototype = activeChannels();
    const calls = ["subscribe", "unsubscribe"].map((method) => spy(prototype, method));
    const name = Symbol("self-test");
    const channel = diagnostics.channel(name);
    // A channel's first subscriber takes another route than later ones.
    channel.subscribe(nothing);
    diagnostics.subscribe(name, nothing);
    channel.unsubscribe(nothing);
    diagnostics.unsubscribe(name, nothing);
    return calls.every(({ length }) => length === 2);
  },
  getRandomValues(spy) {
    const calls = spy(crypto.webcrypto, "getRandomValues", nothing);
    crypto.getRandomValues(new Uint8Array(1));
    globalThis.crypto.getRandomValues(new Uint8Array(1));
    return calls.length === 2;
  },
  "promisified timers": (spy) =>
    (["setTimeout", "setImmediate"] as const).every((name) => {
      spy(promised, name);
      return Reflect.get(globalThis[name], promisify.custom) === promised[name];
    }),
  "blocking native handles"() {
    const udp = Object(dgram.createSocket("udp4"));
    const [tcp, pipe] = [nodeBinding("tcp_wrap").TCP, nodeBinding("pipe_wrap").Pipe].map((one) => new (Object(one))(0));
    const methods = [
      [tcp, "open bind bind6 listen connect connect6"],
      [pipe, "open bind listen connect"],
      [udp[symbolOn(udp, "state symbol")].handle, "open bind bind6 connect connect6 send send6"],
      [Object(new ChildProcess())._handle, "spawn"],
      [Object(new dns.Resolver())._handle, "queryA querySrv getHostByAddr"],
    ] as const;
    for (const open of [tcp, pipe, udp]) open.close();
    return methods.every(([handle, names]) => names.split(" ").every((name) => isBlockedMethod(handle[name])));
  },
};

async function echoClient(options?: object): Promise<net.Socket> {
  await listenForTest(net.createServer((socket) => socket.pipe(socket)));
  const client = net.connect({ ...testAddress, ...options });
  await once(client, "connect");
  return client;
}

const socketChecks: InternalChecks = {
  async listeners() {
    const server = net.createServer();
    await listenForTest(server);
    const { address, port } = Object(server.address());
    return address === testAddress.host && port === testAddress.port;
  },
  "recognizing Unix sockets"() {
    return [() => new net.Socket().connect("path"), () => net.createServer().listen("path")].every((use) => {
      try {
        return !use();
      } catch (error) {
        return error === pipeRefusal;
      }
    });
  },
  async "reads and writes"() {
    const [client, chunks] = [await echoClient(), [] as Buffer[]];
    client.on("data", (data: Buffer) => chunks.push(data)).write("é");
    const isBlocked = client.writableLength > 0;
    client.write("é", "latin1");
    client.end(Buffer.of(1));
    await once(client, "close");
    return isBlocked && Buffer.concat(chunks).toString("hex") === "c3a9e901";
  },
  async "reading into a given buffer"() {
    const [fixed, generated] = [Buffer.alloc(1), Buffer.alloc(1)];
    for (const buffer of [fixed, () => generated])
      await once((await echoClient({ onread: { buffer, callback: nothing } })).end("a"), "close");
    return `${fixed}${generated}` === "aa";
  },
  async "connecting again"() {
    const client = await echoClient();
    const isAt = (port: number) => client.localPort === port && client.remotePort === port;
    const wasAtFirst = isAt(testAddress.port);
    await once(client.destroy(), "close");
    await once(client.connect(8, testAddress.host), "connect");
    return wasAtFirst && isAt(8);
  },
  async "socket options"(spy) {
    const [noDelay, keepAlive] = ["setNoDelay", "setKeepAlive"].map((name) =>
      spy(PairedHandle.prototype, name, () => 0),
    );
    (await echoClient()).setNoDelay().setKeepAlive(true, 3000);
    return `${noDelay?.at(-1)} ${keepAlive?.at(-1)?.slice(0, 2)}` === "true true,3";
  },
  async resets() {
    await listenForTest(net.createServer((socket) => socket.on("data", () => socket.resetAndDestroy())));
    const [error] = await once(net.connect(testAddress).end("a"), "error");
    return error.code === "ECONNRESET";
  },
  async "idle timers"() {
    await once((await echoClient()).setTimeout(firesOnRefresh).end("a"), "timeout");
    return true;
  },
  async datagrams(spy) {
    const binds = spy(BoundHandle.prototype, "bind");
    const socket = dgram.createSocket({ type: "udp4", reuseAddr: true });
    const sent = new Promise((resolve) => socket.send("a", 7, "127.0.0.1", (_, bytes) => resolve(bytes)));
    const [data, { address, port }] = await once(socket, "message");
    return `${data} ${address}:${port} ${await sent}` === "a 127.0.0.1:7 1" && reusesAddress(Number(binds[0]?.[2]));
  },
  async compression() {
    const quickly = { params: { [zlib.constants.BROTLI_PARAM_QUALITY]: 0 } };
    const run = (name: string, ...values: unknown[]) => promisify(Reflect.get(zlib, name))(...values);
    const roundTrips = async () => {
      let data = await run("gunzip", await run("gzip", "a"));
      data = await run("brotliDecompress", await run("brotliCompress", data, quickly));
      return "zstdCompress" in zlib ? run("zstdDecompress", await run("zstdCompress", data)) : data;
    };
    return String(await Promise.race([roundTrips(), nextIteration()])) === "a";
  },
  "HTTP's date"() {
    const response = new http.ServerResponse(new http.IncomingMessage(new net.Socket())).setHeader("A", "1");
    return Reflect.get(response.writeHead(200), "_header").includes("A: 1\r\nDate: then");
  },
  async "HTTP's agent"(spy) {
    const [socket, agent] = [await echoClient(), new http.Agent()];
    const resets = spy(PairedHandle.prototype, "asyncReset");
    spy(http.ClientRequest.prototype, "onSocket", nothing);
    Reflect.set(agent.freeSockets, agent.getName(testAddress), [socket]);
    const { globalAgent } = http;
    Object.assign(agentModule(), { globalAgent: agent });
    const { reusedSocket } = http.request(testAddress);
    Object.assign(agentModule(), { globalAgent });
    return reusedSocket && resets.length === 1;
  },
};

export const basicChecks: InternalChecks = { ...loopChecks, ...routeChecks, ...socketChecks };
