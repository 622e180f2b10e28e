import { setImmediate as nextTurn } from "node:timers/promises";
import type { Observer } from "../../gossip/environment.ts";
import type { ExtensionSettings } from "../../gossip/extension/extension.ts";
import { Gossip } from "../../gossip/gossip.ts";
import type { PolicyFactory } from "../../gossip/policy/policy.ts";
import type { GossipOptions } from "../../gossip/releases/options.ts";
import type { Tier } from "../../gossip/wire/descriptors.ts";
import { Codec } from "../../gossip/wire/wire.ts";
import { formatAddress, type HostPort } from "./address.ts";
import type { ClusterGuard } from "./cluster-guard.ts";
import type { Credentials } from "./credentials.ts";
import { ProcessEnvironment } from "./environment.ts";
import { GossipClient } from "./gossip-client.ts";
import { serveGossip } from "./gossip-service.ts";
import type { Handshake } from "./handshake.ts";
import { defaultIntakeLimits, Intake, type IntakeLimits } from "./intake.ts";
import type { Log, OnLimit } from "./log.ts";
import { paths } from "./paths.ts";
import { PingService } from "./ping-service.ts";
import type { RpcMethods } from "./rpc-calls.ts";
import { defaultClientOptions } from "./rpc-client.ts";
import { defaultLimits, RpcServer, type ServerLimits } from "./rpc-server.ts";

export interface NetworkNodeSettings {
  readonly listen: HostPort;
  /** The advertised address; null: the listening address. Port 0 stands for the listening port. */
  readonly advertise: HostPort | null;
  /** 0 while the cluster has not assigned one. */
  readonly nodeId: number;
  /** 16 bytes; all zero while unknown. The array may be filled in once the id is known. */
  readonly clusterId: Uint8Array;
  readonly locality: readonly Tier[];
  readonly options: GossipOptions;
  /** By default the shipped one. */
  readonly policy?: PolicyFactory;
  /** Null: without TLS. */
  readonly credentials: Credentials | null;
  /** The name that the certificate at an address must have; by default its host. */
  readonly serverNameOf?: (address: string) => string | undefined;
  readonly extension?: ExtensionSettings;
  readonly guard?: ClusterGuard;
  /** As in `keepAlive`. */
  readonly silenceMs?: number;
  readonly onLimit?: OnLimit;
  readonly compresses: boolean;
  /** Milliseconds between two pings of a connection. */
  readonly pingInterval: number;
  /** Uniform in [0, 1). */
  readonly uniform: () => number;
  readonly limits?: Partial<ServerLimits & IntakeLimits>;
  readonly log: Log;
  /** The core threw an exception, and no longer works. */
  readonly failed: (error: unknown) => void;
}

/** A gossip core that serves and dials over a real network. */
export class NetworkNode {
  readonly gossip: Gossip;
  /** Where others find it. */
  readonly address: string;
  readonly listensAt: HostPort;
  /** The same, with a host name resolved. */
  readonly boundTo: HostPort;
  readonly environment: ProcessEnvironment;
  /** A library node sets this before it starts the core. */
  handshake: Handshake | undefined;
  /** Is told by how many milliseconds, at least, a neighbour's clock is ahead. */
  clockMeasured: (address: string, offsetMs: number) => void = () => {};
  readonly #server: RpcServer;
  #credentials: Credentials | null;

  /** Resolves when the node accepts connections; rejects with the system's error when it cannot listen. */
  static async listen(settings: NetworkNodeSettings): Promise<NetworkNode> {
    const { clusterId, credentials, log, options, guard, silenceMs, onLimit } = settings;
    const limits = { ...defaultLimits, ...defaultIntakeLimits, ...settings.limits };
    const codec = new Codec(options.dialect);
    // Never called before the node exists, since the server passes on nothing before it listens.
    const gossip = () => node.gossip;
    const intake = new Intake({
      limits,
      stored: () => gossip().store.infos(),
      forget: () => gossip().forgetUnusedIds(),
      guard,
      keys: () => gossip().store.keyTable,
      wallTime: () => node.environment.wallTime(),
      log,
    });
    const pings = new PingService({
      nodeId: () => gossip().nodeId,
      clusterId,
      introduction: () => node.handshake?.introduction(),
      clockMeasured: (address, offsetMs) => {
        if (gossip().server.isConnected(address)) node.clockMeasured(address, offsetMs);
      },
      log,
    });
    const methods: RpcMethods = {
      unary: { [paths.ping]: (request, peer) => pings.answer(request, peer) },
      streams: { [paths.gossip]: (stream) => serveGossip(stream, { gossip: gossip(), codec, intake }) },
    };
    const server = new RpcServer({ methods, credentials, limits, silenceMs, log, onLimit });
    const listening = await server.listen(settings.listen);
    const node: NetworkNode = new NetworkNode(settings, { server, codec, intake, listening });
    return node;
  }

  private constructor(
    settings: NetworkNodeSettings,
    parts: { server: RpcServer; codec: Codec; intake: Intake; listening: HostPort },
  ) {
    const { server, codec, intake, listening } = parts;
    const { nodeId, clusterId, credentials, compresses, locality, log, options, guard, silenceMs, onLimit } = settings;
    this.#credentials = credentials;
    this.#server = server;
    this.boundTo = listening;
    this.listensAt = { ...settings.listen, port: listening.port };
    const { host, port } = settings.advertise ?? settings.listen;
    this.address = formatAddress({ host, port: port || listening.port });
    this.environment = new ProcessEnvironment({
      uniform: settings.uniform,
      dial: (address, handler) =>
        new GossipClient(address, handler, {
          ownAddress: this.address,
          clusterId,
          guard,
          handshake: this.handshake,
          clockMeasured: (peer, offsetMs) => this.clockMeasured(peer, offsetMs),
          codec,
          intake,
          transport: {
            ...defaultClientOptions,
            identity: this.#credentials?.client ?? null,
            serverName: settings.serverNameOf?.(address),
            compresses,
            silenceMs,
            onLimit,
          },
          pingInterval: settings.pingInterval,
          log,
        }),
      failed: settings.failed,
    });
    this.gossip = new Gossip({
      nodeId,
      address: this.address,
      locality,
      clusterId,
      options,
      policy: settings.policy,
      extension: settings.extension,
      environment: this.environment,
      observer: loggingObserver(log),
    });
  }

  /** Uses other certificates for new connections. The node must have started with TLS. */
  setCredentials(credentials: Credentials): void {
    this.#server.setIdentity(credentials.server);
    this.#credentials = credentials;
  }

  /** Ends all connections: the node's own at once, then those that others have opened to it. */
  async stop(): Promise<void> {
    this.gossip.stop();
    await this.#server.close();
    // A client's session ends in one turn of the event loop, its socket in the next, and that is released in the third.
    for (let turn = 0; turn < 3; turn++) await nextTurn();
  }
}

/** Logs what happens to connections. */
function loggingObserver(log: Log): Observer {
  return {
    connection(event) {
      // The code is internal, and follows from the reason.
      const { type, code: _, ...details } = { code: null, ...event };
      log("info", type, details);
    },
    // None of these is worth a log entry.
    stored() {},
    refused() {},
    calledBack() {},
    callbacksWait() {},
    callbackStarted() {},
    combined() {},
  };
}
