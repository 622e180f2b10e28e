import seedrandom from "seedrandom";
import { afterEach, expect, test, vi } from "vitest";
import type { ClientStreamHandler } from "../../../src/gossip/environment.ts";
import type { Gossip as Core } from "../../../src/gossip/gossip.ts";
import { stampOf } from "../../../src/gossip/stamp.ts";
import { WireError } from "../../../src/gossip/wire/proto.ts";
import { Codec } from "../../../src/gossip/wire/wire.ts";
import { ProcessEnvironment, preciseTime } from "../../../src/node/grpc/environment.ts";
import { serveGossip } from "../../../src/node/grpc/gossip-service.ts";
import { defaultIntakeLimits, Intake } from "../../../src/node/grpc/intake.ts";
import { RpcError } from "../../../src/node/grpc/rpc-error.ts";
import { IdCollisionError } from "../../../src/node/index.ts";
import { ProcessPlatform } from "../../../src/node/process/process-platform.ts";
import { RealNode } from "../../../src/node/process/real-node.ts";
import { settingsFrom } from "../../../src/node/process/settings.ts";
import { isRelease, sampleSeeds } from "../../tier.ts";
import { OddMessages } from "./odd-messages.ts";

// A real node under fake timers, the long ones cut short so that its hourly work runs too. Its streams stay within the
// process, so it dials none of the made-up addresses. FUZZ_NODES=5000 tries more nodes.

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

interface Stream {
  readonly type: "Request" | "Response";
  received(bytes: Uint8Array): void;
  closed(reason: string): void;
}

/** The other ends of a node's streams. They check that another node would admit what this one sends. */
class Peers {
  readonly streams = new Set<Stream>();
  readonly errors: unknown[] = [];
  readonly #codec = new Codec("v2");
  readonly #core: () => Core;
  readonly #intake = new Intake({
    limits: defaultIntakeLimits,
    stored: () => [],
    keys: () => this.#core().store.keyTable,
    wallTime: () => stampOf(preciseTime()),
    log: () => {},
  });

  constructor(core: () => Core) {
    this.#core = core;
  }

  call(): void {
    const end = {
      ...this.#endOf(() => stream),
      peer: "",
      send: (bytes: Uint8Array) => void this.#readResponse(bytes),
    };
    const parts = { gossip: this.#core(), codec: this.#codec, intake: this.#intake };
    const stream: Stream = { type: "Request", ...serveGossip(end, parts) };
    this.streams.add(stream);
  }

  answer(handler: ClientStreamHandler): ReturnType<ProcessEnvironment["dial"]> {
    const codec = this.#codec;
    const stream: Stream = {
      type: "Response",
      received: (bytes) => handler.received(this.#readResponse(bytes)),
      closed: (reason) => handler.closed(reason),
    };
    this.streams.add(stream);
    setImmediate(() => this.streams.has(stream) && handler.opened());
    const decode = (bytes: Uint8Array) => codec.decodeRequest(bytes, "request-delta");
    return {
      ...this.#endOf(() => stream),
      send: (request) => void this.#intake.read(codec.encodeRequest(request), "request", decode),
    };
  }

  send(stream: Stream, bytes: Uint8Array): void {
    try {
      stream.received(bytes);
    } catch (error) {
      if (!(error instanceof RpcError || error instanceof WireError)) this.errors.push(error);
      this.hangUp(stream);
    }
  }

  hangUp(stream: Stream): void {
    if (this.streams.delete(stream)) stream.closed("connection lost");
  }

  #readResponse(bytes: Uint8Array) {
    return this.#intake.read(bytes, "response", () => this.#codec.decodeResponse(bytes, "response-delta"));
  }

  #endOf(stream: () => Stream) {
    return {
      isBlocked: false,
      whenFree: () => {},
      close: () => void this.streams.delete(stream()),
      fail: (error: unknown) => void this.errors.push(error),
    };
  }
}

const seeds = sampleSeeds(Number(process.env.FUZZ_NODES ?? (isRelease ? 300 : 12)));

test.each(seeds)("a node outlives messages with missing and extreme fields (seed %i)", async (seed) => {
  vi.useFakeTimers({ now: 1.8e12 });
  const odd = new OddMessages(seedrandom(`messages ${seed}`));
  const peers = new Peers(() => node.platform.gossip);
  vi.spyOn(ProcessEnvironment.prototype, "dial").mockImplementation((_, handler) => peers.answer(handler));
  vi.spyOn(ProcessPlatform.prototype, "after").mockImplementation((delay, action) => {
    const timer = setTimeout(action, Math.min(Math.max(1, Math.ceil(delay / 1e6)), 15_000));
    return () => clearTimeout(timer);
  });
  const settings = settingsFrom({
    id: 1,
    advertise: "127.0.0.1:1",
    join: odd.pick([[], [], ["127.0.0.1:2"]]),
    locality: "region=a",
    policy: odd.pick(["shipped", "shipped", "regional"] as const),
    preset: odd.pick(["cockroach-25.4", "cockroach-2.1"]),
    log: () => {},
  });
  const node: RealNode = await RealNode.start({ ...settings, uniform: seedrandom(`node ${seed}`) });
  // A node is meant to give way to an older one that keeps renewing a record with its id.
  node.on("error", (error) => error instanceof IdCollisionError || peers.errors.push(error.cause ?? error));
  node.subscribe("own", () => {});
  for (let step = 0; step < 100 && !node.hasStopped; step++) {
    if (peers.streams.size === 0 || step % 10 === 0) peers.call();
    vi.advanceTimersByTime(1);
    const stream = odd.pick([...peers.streams]);
    if (stream !== undefined) peers.send(stream, odd.message(stream.type));
    if (step % 25 === 24) peers.hangUp(stream);
    if (step % 5 === 0 && !node.hasStopped) use(node, odd);
    if (step % 40 === 39) vi.setSystemTime(Date.now() + odd.pick([0, 2, 50]) * 3_600_000);
    vi.advanceTimersByTime(odd.pick([0, 1, 100, 100, 2500]));
  }
  node.leave();
  vi.advanceTimersByTime(100);
  vi.useRealTimers();
  await new Promise<void>((resolve) => node.platform.exit(resolve));
  if (peers.errors.length > 0) throw peers.errors[0];
});

function use(node: RealNode, odd: OddMessages): void {
  const key = odd.pick(["a", "b"]);
  node.addInfo(key, "own", odd.pick([{}, { ttl: "5 s" }]));
  expect(node.getInfo(key)).toBe("own");
  if (odd.pick([true, false])) node.removeInfo(key);
  node.status();
  node.metrics();
}
