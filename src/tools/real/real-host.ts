import type { SimulatedSink } from "../../cockroach/activity-job.ts";
import { CockroachNode, type CockroachNodeOptions } from "../../cockroach/node.ts";
import type { ClientStream, ClientStreamHandler, ServerStream, ServerStreamHandler } from "../../gossip/environment.ts";
import { copyMessage, type Request, type Response } from "../../gossip/wire/messages.ts";
import { Codec } from "../../gossip/wire/wire.ts";
import { assertDefined } from "../../kernel/assert.ts";
import type { Duration } from "../../kernel/time.ts";
import type { StreamEnd } from "../../network/tcp/stream.ts";
import { GossipClient } from "../../node/grpc/gossip-client.ts";
import { serveGossip } from "../../node/grpc/gossip-service.ts";
import { defaultIntakeLimits, Intake } from "../../node/grpc/intake.ts";
import type { Log } from "../../node/grpc/log.ts";
import type { RpcStream, RpcStreamHandler } from "../../node/grpc/rpc-calls.ts";
import { defaultClientOptions } from "../../node/grpc/rpc-client.ts";
import type { GrpcSink } from "../../node/grpc/timer-activity.ts";
import type { Job } from "../../simulation/job.ts";
import type { SystemHost } from "../../simulation/system.ts";
import type { GrpcServer, GrpcThread } from "./grpc-threads.ts";
import { leadToServer, Tunnel } from "./tunnel.ts";

export interface RealRun {
  /** Runs an action as part of the run. */
  readonly enter: (action: () => void) => void;
  readonly compresses: boolean;
  readonly pingInterval: Duration;
  /** These payload bytes leave a host. */
  readonly sent: (host: number, bytes: number) => void;
  /** The threads among which the hosts' gRPC servers are divided. */
  readonly threads: readonly GrpcThread[];
}

/** The nodes of a run log nothing. */
const log: Log = () => {};

/** A host whose node is a gRPC server on a port of its own. It reaches the others over gRPC, through tunnels. */
export class RealHost extends CockroachNode {
  readonly run: RealRun;
  readonly #codec: Codec;
  readonly #intake: Intake;
  readonly #server: GrpcServer;
  readonly #clients = new Set<GossipClient>();
  /** The tunnels that lead here, by the address that the server sees. */
  readonly #incoming = new Map<string, StreamEnd>();

  constructor(host: SystemHost, options: CockroachNodeOptions, run: RealRun) {
    super(host, options);
    this.run = run;
    this.#codec = new Codec(options.gossip.dialect, options.records.keys);
    this.#intake = new Intake({
      limits: defaultIntakeLimits,
      stored: () => this.gossip.store.infos(),
      keys: () => options.records.keys,
      wallTime: () => this.wallTime(),
      log,
    });
    const thread = assertDefined(run.threads[host.id % run.threads.length]);
    this.#server = thread.serve(options.clusterId, (stream) => this.#accept(stream));
  }

  override listen(): void {
    const { endpoint } = this.host;
    endpoint.listen((end) => {
      const tunnel = new Tunnel(this.run.enter, endpoint, end);
      void this.#server.port.then((port) =>
        leadToServer(tunnel, port, (address) => {
          this.#incoming.set(address, end);
          tunnel.on("close", () => this.#incoming.delete(address));
        }),
      );
      return tunnel.handler;
    });
  }

  override dial(address: string, handler: ClientStreamHandler): ClientStream {
    const { clusterId, resolve } = this.options;
    const target = assertDefined(resolve(address) ?? undefined);
    const { run } = this;
    const tunnel = new Tunnel(run.enter, this.host.endpoint, target);
    const client: GossipClient = new GossipClient(address, this.#entered(handler, tunnel.outlet), {
      ownAddress: this.options.address,
      clusterId,
      codec: this.#codec,
      intake: this.#intake,
      transport: { ...defaultClientOptions, compresses: run.compresses, dial: () => tunnel },
      pingInterval: run.pingInterval / 1e6,
      log,
    });
    this.#clients.add(client);
    tunnel.on("close", () => this.#clients.delete(client));
    return new TracedStream<Request>(this, client, tunnel.outlet);
  }

  override dispose(): void {
    this.disconnect();
    super.dispose();
  }

  /** Closes all that is open. */
  disconnect(): void {
    for (const client of this.#clients) client.close();
    this.#server.close();
  }

  /** Hands the events of a client's stream to the core, as work of the host. */
  #entered(handler: ClientStreamHandler, end: StreamEnd): ClientStreamHandler {
    return {
      opened: () => this.#work(() => handler.opened()),
      received: (message) => this.#work(() => this.#receive(message, end, () => handler.received(message))),
      closed: (reason) => this.#work(() => handler.closed(reason)),
    };
  }

  #work(task: () => void): void {
    this.run.enter(() => this.perform(task));
  }

  #receive(message: Request | Response, end: StreamEnd, deliver: () => void): void {
    this.trace.messageReceived(this.scheduler.now, this.id, message, end.peerHost, end);
    deliver();
  }

  /** Hands a gossip stream that another host has opened to the core; null when its connection has ended meanwhile. */
  #accept(stream: RpcStream): RpcStreamHandler | null {
    const end = this.#incoming.get(stream.peer);
    if (end === undefined) return null;
    const accept = (opened: ServerStream): ServerStreamHandler => {
      const outlet = opened as ServerStream & GrpcSink;
      let handler: ServerStreamHandler | null = null;
      this.#work(() => {
        handler = this.gossip.accept(new TracedStream<Response>(this, outlet, end) as ServerStream);
      });
      return {
        received: (message) => this.#work(() => this.#receive(message, end, () => handler?.received(message))),
        closed: (reason) => this.#work(() => handler?.closed(reason)),
      };
    };
    return serveGossip(stream, { gossip: { accept }, codec: this.#codec, intake: this.#intake });
  }
}

type Outlet<Message> = GrpcSink & { send(message: Message): void; close(reason: string | null): void };

/** A stream over gRPC as the core and the host's jobs use it. */
class TracedStream<Message extends Request | Response> implements SimulatedSink {
  readonly #host: RealHost;
  readonly #stream: Outlet<Message>;
  readonly #end: StreamEnd;

  constructor(host: RealHost, stream: Outlet<Message>, end: StreamEnd) {
    this.#host = host;
    this.#stream = stream;
    this.#end = end;
  }

  get isBlocked(): boolean {
    return this.#stream.isBlocked;
  }

  whenFree(job: Job): void {
    this.#stream.whenFree(() => this.#host.run.enter(() => this.#host.processor.submit(job)));
  }

  send(message: Message): void {
    const { trace, scheduler, id, run } = this.#host;
    const shown = trace.keepsMessages ? (copyMessage(message) as Message) : message;
    trace.messageSent(scheduler.now, id, shown, this.#end.peerHost, this.#end);
    run.sent(id, message.length);
    this.#stream.send(message);
  }

  close(reason: string | null = null): void {
    this.#stream.close(reason);
  }
}
