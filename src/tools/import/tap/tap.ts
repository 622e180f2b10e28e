import type { Info } from "../../../gossip/info.ts";
import { never } from "../../../gossip/stamp.ts";
import { HighWater } from "../../../gossip/store/high-water.ts";
import { KeyTable } from "../../../gossip/store/key-table.ts";
import { StampList } from "../../../gossip/wire/message-stamps.ts";
import { makeRequest, type Response } from "../../../gossip/wire/messages.ts";
import { Codec } from "../../../gossip/wire/wire.ts";
import type { TlsIdentity } from "../../../node/grpc/credentials.ts";
import { defaultIntakeLimits, Intake } from "../../../node/grpc/intake.ts";
import { paths } from "../../../node/grpc/paths.ts";
import { defaultClientOptions, RpcClient } from "../../../node/grpc/rpc-client.ts";

export interface TapOptions {
  /** Null: without TLS. */
  readonly identity: TlsIdentity | null;
  /**
   * The infos of one message, in the order of their keys. `isFirst`: those that the node held when the tap connected
   * for the first time.
   */
  readonly heard: (infos: readonly Info[], isFirst: boolean) => void;
  /** Called when the connection state changes: null for connected, otherwise the reason. */
  readonly state: (problem: string | null) => void;
}

/**
 * Receives everything that a node gossips, without joining the cluster. A stream whose client has the id 0 takes no
 * place at the server and is never forwarded; it gets all infos, and then each one that is new to the server. The tap
 * sends one message for each connection, which contains only its high-water stamps, and requests no compression. If the
 * node disappears, the tap waits for it.
 *
 * After a reconnection the server repeats some infos, which are reported again.
 */
export class Tap {
  readonly #address: string;
  readonly #options: TapOptions;
  /** Permanent, since whoever listens keeps something for each key. */
  readonly #keys = new KeyTable({ isPermanent: true });
  readonly #codec = new Codec("v2", this.#keys);
  readonly #intake = new Intake({
    limits: defaultIntakeLimits,
    keys: () => this.#keys,
    stored: () => [],
    wallTime: () => never,
    log: () => {},
  });
  readonly #stamps = new HighWater();
  #connection: RpcClient | null = null;
  #timer: NodeJS.Timeout | null = null;
  #problem: string | null = "not connected yet";
  #hasHeard = false;

  constructor(address: string, options: TapOptions) {
    this.#address = address;
    this.#options = options;
    this.#connect();
  }

  close(): void {
    if (this.#timer !== null) clearTimeout(this.#timer);
    const connection = this.#connection;
    this.#connection = null;
    connection?.close();
  }

  #connect(): void {
    const transport = { ...defaultClientOptions, identity: this.#options.identity, compresses: false, window };
    const connection = new RpcClient(this.#address, transport, {
      connected: () => this.#listen(connection),
      disconnected: (reason) => this.#lost(connection, reason),
    });
    this.#connection = connection;
  }

  #listen(connection: RpcClient): void {
    const codec = this.#codec;
    const stream = connection.open(paths.gossip, {
      received: (bytes) =>
        this.#hear(this.#intake.read(bytes, "response", (message) => codec.decodeResponse(message, "response-delta"))),
      closed: (reason) => this.#lost(connection, reason ?? "the node has ended the stream"),
    });
    const request = makeRequest({
      kind: "request-first",
      nodeId: 0,
      identity: { address: "", clusterId: new Uint8Array(16) },
      stamps: new StampList(this.#stamps.entries()),
      delta: [],
    });
    stream.send(codec.encodeRequest(request));
  }

  #hear({ delta }: Response): void {
    this.#tell(null);
    if (delta.length === 0) return;
    for (const { nodeId, originStamp } of delta) this.#stamps.ratchet(nodeId, originStamp);
    const isFirst = !this.#hasHeard;
    this.#hasHeard = true;
    this.#options.heard(delta, isFirst);
  }

  /** A connection that breaks reports it, and so does the stream on it. */
  #lost(connection: RpcClient, reason: string): void {
    if (connection !== this.#connection) return;
    this.#connection = null;
    connection.close();
    this.#tell(reason);
    this.#timer = setTimeout(() => this.#connect(), retryInterval);
  }

  #tell(problem: string | null): void {
    if (problem === this.#problem) return;
    this.#problem = problem;
    this.#options.state(problem);
  }
}

/** Bytes that the node may send ahead. Once they are used up, it forgets versions that a newer one has replaced. */
const window = 64 * 1024 * 1024;

/** Milliseconds. */
const retryInterval = 1000;
