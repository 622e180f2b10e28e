import dns from "node:dns";
import http from "node:http";
import https from "node:https";
import net from "node:net";
import { ipOfNode, nodeInText } from "../addresses.ts";
import { type Life, lifeInTurn, refuseUse } from "../life.ts";
import { virtualizeHttp2 } from "../native/http2.ts";
import { virtualizeTls } from "../native/tls.ts";
import { agentModule, blockNativeHandles, type HandleFactory, replaceHandles } from "../node-internals.ts";
import { type Callback, virtualize, virtualizeValue } from "../patch.ts";
import { errno } from "../sockets/ports.ts";
import { ListenerHandle, TcpHandle } from "../sockets/tcp-handle.ts";
import { UdpHandle } from "../sockets/udp-handle.ts";
import { completeLater, promiseLater } from "./thread-pool.ts";
import { VirtualTimer } from "./timers.ts";

const owner = (): Life => lifeInTurn() ?? refuseUse("a socket outside a node");

const virtualHandles: HandleFactory = {
  tcp: () => new TcpHandle(owner()),
  listener: (address, port) => new ListenerHandle(owner(), { address, port }),
  udp: () => new UdpHandle(owner()),
  pipe: () => refuseUse("a Unix socket", "use a TCP port"),
  idleTimer: (milliseconds, fire) => new VirtualTimer(owner(), fire, { milliseconds }),
  date: () => new Date().toUTCString(),
  threadPool() {
    const life = lifeInTurn();
    return life && ((complete) => new VirtualTimer(life, complete, {}));
  },
};

/** Puts the factory's handles under all sockets of this thread, and blocks the native ones. */
export function virtualizeSockets(factory: HandleFactory): void {
  blockNativeHandles(refuseUse);
  replaceHandles(factory);
  virtualizeTls(factory);
  virtualizeHttp2(factory);
}

/** For the rest of the thread's life, so that a callback that outlives the run finds no network either. */
export function virtualizeNetwork(): void {
  virtualizeSockets(virtualHandles);
  // Trying several addresses would make native handles.
  net.setDefaultAutoSelectFamily(false);
  virtualizeLookup();
  virtualizeTextRecords();
  // Each process has its own pools of connections.
  const pooling = { keepAlive: true, scheduling: "lifo", timeout: 5000 } as const;
  virtualizeValue(agentModule(), "globalAgent", () => new http.Agent(pooling));
  virtualizeValue(https, "globalAgent", () => new https.Agent(pooling));
}

function virtualizeLookup(): void {
  const real: Callback = virtualize(dns, "lookup", (life, name: string, ...rest: unknown[]) => {
    // Node.js answers for an address by itself, in the next tick.
    if (!name || net.isIP(name)) return real(name, ...rest);
    const found = () => (Object(rest[0]).all ? [[lookUp(life, name)]] : Object.values(lookUp(life, name)));
    return completeLater(life, found, rest.at(-1) as Callback);
  });
  virtualize(dns.promises, "lookup", (life, name: string, options?: dns.LookupOptions) =>
    promiseLater(life, () => (options?.all ? [lookUp(life, name)] : lookUp(life, name))),
  );
}

function lookUp({ host }: Life, hostname: string): dns.LookupAddress {
  const id = /^node-\d+$/.test(hostname) ? nodeInText(hostname, host.nodes) : undefined;
  const address = id !== undefined ? ipOfNode(id) : hostname === "localhost" ? "127.0.0.1" : hostname;
  if (net.isIP(address)) return { address, family: net.isIP(address) };
  const details = { errno: errno.EAI_NONAME, code: "ENOTFOUND", syscall: "getaddrinfo", hostname };
  throw Object.assign(new Error(`getaddrinfo ENOTFOUND ${hostname}`), details);
}

/** gRPC asks for a service configuration whenever it dials a name. There is none. */
function virtualizeTextRecords(): void {
  const noData = (hostname: string) => () => {
    throw Object.assign(new Error(`queryTxt ENODATA ${hostname}`), { code: "ENODATA", syscall: "queryTxt", hostname });
  };
  for (const resolver of [dns, dns.Resolver.prototype])
    virtualize(resolver, "resolveTxt", (life, name: string, done: Callback) => completeLater(life, noData(name), done));
  for (const resolver of [dns.promises, dns.promises.Resolver.prototype])
    virtualize(resolver, "resolveTxt", (life, name: string) => promiseLater(life, noData(name)));
}
