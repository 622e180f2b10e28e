import { expect } from "vitest";
import {
  Activity,
  type ClientStream,
  type ClientStreamHandler,
  type ConnectionEvent,
  type Environment,
  type Loops,
  type ServerStream,
  type ServerStreamHandler,
} from "../../src/gossip/environment.ts";
import type { ExtensionSettings } from "../../src/gossip/extension/extension.ts";
import { Gossip } from "../../src/gossip/gossip.ts";
import { type Dialect, Info, type InfoFields } from "../../src/gossip/info.ts";
import { Key } from "../../src/gossip/keys.ts";
import type { BootstrapStorage } from "../../src/gossip/peers/bootstrap-addresses.ts";
import type { PolicyFactory } from "../../src/gossip/policy/policy.ts";
import type { GossipOptions } from "../../src/gossip/releases/options.ts";
import { releases } from "../../src/gossip/releases/versions.ts";
import { later, never } from "../../src/gossip/stamp.ts";
import { Callbacks } from "../../src/gossip/store/callbacks.ts";
import { MonotonicClock } from "../../src/gossip/store/clock.ts";
import { InfoStore } from "../../src/gossip/store/infostore.ts";
import { KeyMatchers } from "../../src/gossip/store/key-matcher.ts";
import type { Delta } from "../../src/gossip/store/records/info-table.ts";
import { Records } from "../../src/gossip/store/records/records.ts";
import { encodeValue } from "../../src/gossip/wire/checksum.ts";
import type { StampEntries } from "../../src/gossip/wire/message-stamps.ts";
import { copyMessage, type Request, type Response } from "../../src/gossip/wire/messages.ts";

export const second = 1_000_000_000;

export const v21: GossipOptions = releases["cockroach-2.1"];

/** v2.1 without the keys that a node publishes by itself. */
export const quiet: GossipOptions = { ...v21, clientsInterval: Number.POSITIVE_INFINITY };

/** An info that has been stamped by its origin; `time` is when it was made. */
export function info(fields: Partial<InfoFields> & { key: string }, dialect: Dialect = "v2"): Info {
  const value = fields.value ?? { bytes: encodeValue(fields.key, new Uint8Array()), time: 1 };
  const originStamp = later(value.time, 1);
  return Info.of({ value, originStamp, ttlStamp: never, nodeId: 1, hops: 0, peerId: 0, ...fields }, dialect);
}

/** `text` as a value made at `time`. */
export const madeAt = (key: string, text: string, time: number) => ({
  bytes: encodeValue(key, Buffer.from(text)),
  time,
});

/** Runs when woken, and has no timers. */
class PromptActivity extends Activity {
  wake(): void {
    this.run();
  }

  setTimer(): void {}

  clearTimer(): void {}
}

/** Callbacks that run at once when woken. */
export function promptCallbacks(policy: GossipOptions["callbacks"] = "changed-or-redundant"): Callbacks {
  const environment = { activity: (owner: Loops) => new PromptActivity(owner), elapsed: () => 0 };
  return new Callbacks({ policy, workers: "one", matchers: new KeyMatchers(), environment, observer: null });
}

export interface TestStore {
  readonly records: Records;
  readonly store: InfoStore;
  /** The whole delta for a peer with these stamps. */
  readonly deltaFor: (stamps: StampEntries, withMarkers?: boolean) => Info[];
  readonly clock: MonotonicClock;
  /** The wall clock. */
  time: number;
  uniform: () => number;
}

export function makeStore(
  options: { nodeId?: number; version?: "2.0" | "2.1"; callbacks?: GossipOptions["callbacks"] } = {},
): TestStore {
  const { nodeId = 1, version = "2.1", callbacks = "changed-or-redundant" } = options;
  const old = version === "2.0";
  const made = { time: 1000, uniform: () => 0 } as { -readonly [K in keyof TestStore]: TestStore[K] };
  made.clock = new MonotonicClock({ wallTime: () => made.time });
  made.records = new Records({ isChecked: true });
  made.deltaFor = (stamps, withMarkers) => {
    const { stampMaps } = made.records;
    const remote = stampMaps.create();
    for (const [origin, stamp] of stamps) stampMaps.ratchet(remote, origin, stamp);
    return infosOf(made.store.delta(remote, withMarkers), made.records);
  };
  made.store = new InfoStore({
    records: made.records,
    nodeId,
    clock: made.clock,
    callbacks: promptCallbacks(callbacks),
    dialect: "v2",
    deletesOnGet: old,
    ownMayBeDistant: old,
    ratchetsClock: !old,
    rng: made,
    observer: null,
  });
  return made;
}

export function infosOf(delta: Delta, { infos }: Records): Info[] {
  return Array.from({ length: delta.length }, (_, row) => infos.read(delta.infoAt(row), delta.peerAt(row)));
}

/** A stream that a node has dialled, seen from the far end. */
export class Dialled implements ClientStream {
  readonly address: string;
  readonly handler: ClientStreamHandler;
  readonly sent: Request[] = [];
  isClosed = false;

  constructor(address: string, handler: ClientStreamHandler) {
    this.address = address;
    this.handler = handler;
  }

  send(message: Request): void {
    if (!this.isClosed) this.sent.push(copyMessage(message));
  }

  close(): void {
    this.isClosed = true;
  }
}

/** A stream that somebody has opened to a node, seen from the far end. */
export class Accepted implements ServerStream {
  readonly sent: Response[] = [];
  isClosed = false;
  reason: string | null = null;
  handler!: ServerStreamHandler;

  send(message: Response): void {
    if (!this.isClosed) this.sent.push(copyMessage(message));
  }

  close(reason: string | null): void {
    this.isClosed = true;
    this.reason = reason;
  }
}

class FakeActivity extends Activity {
  readonly #environment: FakeEnvironment;

  constructor(owner: Loops, environment: FakeEnvironment) {
    super(owner);
    this.#environment = environment;
  }

  wake(): void {
    this.#environment.ready.push(this);
  }

  setTimer(delay: number): void {
    this.#environment.timers.set(this, this.#environment.time + delay);
  }

  clearTimer(): void {
    this.#environment.timers.delete(this);
  }
}

/** One node's world by hand: time stands until told to pass, and streams lead to the test. */
export class FakeEnvironment implements Environment {
  time = 1000;
  uniformNumber = 0;
  receiverFirst = false;
  sendsFirst: boolean | null = null;
  readonly dialled: Dialled[] = [];
  readonly events: ConnectionEvent[] = [];
  readonly ready: Activity[] = [];
  readonly timers = new Map<Activity, number>();

  wallTime(): number {
    return this.time;
  }

  elapsed(): number {
    return this.time;
  }

  uniform(): number {
    return this.uniformNumber;
  }

  /** Undefined: as on a real network. */
  scheduling: this | undefined = this;

  sendsAhead(): boolean | null {
    return this.sendsFirst;
  }

  activity(owner: Loops): FakeActivity {
    return new FakeActivity(owner, this);
  }

  race(sender: Activity, receiver: Activity): void {
    for (const activity of this.receiverFirst ? [receiver, sender] : [sender, receiver]) activity.wake();
  }

  /** Addresses that cannot be resolved now. */
  readonly unresolvable = new Set<string>();

  resolves(address: string): boolean {
    return !this.unresolvable.has(address);
  }

  dial(address: string, handler: ClientStreamHandler): ClientStream {
    const stream = new Dialled(address, handler);
    this.dialled.push(stream);
    return stream;
  }

  /** Runs what is awake until nothing is. */
  settle(): void {
    for (let passes = 0; this.ready.length > 0; passes++) {
      if (passes === 10_000) throw new Error("never settles");
      this.ready.shift()!.run();
    }
  }

  /** Lets time pass. */
  advance(duration: number): void {
    this.settle();
    const end = this.time + duration;
    for (;;) {
      const next = [...this.timers].sort((a, b) => a[1] - b[1])[0];
      if (next === undefined || next[1] > end) break;
      this.time = next[1];
      this.timers.delete(next[0]);
      next[0].signal();
      this.settle();
    }
    this.time = end;
  }
}

export class MemoryStorage implements BootstrapStorage {
  addresses: readonly string[];
  writes = 0;

  constructor(...addresses: string[]) {
    this.addresses = addresses;
  }

  read(): readonly string[] {
    return this.addresses;
  }

  write(addresses: Iterable<string>): void {
    this.addresses = [...addresses];
    this.writes++;
  }
}

export const addressOf = (id: number) => `host${id}:26257`;

export class TestNode {
  readonly environment = new FakeEnvironment();
  readonly records = new Records({ isChecked: true });
  readonly gossip: Gossip;
  connected = 0;

  constructor(
    options: {
      nodeId?: number;
      options?: GossipOptions;
      clusterId?: Uint8Array;
      isObserved?: boolean;
      policy?: PolicyFactory;
      extension?: ExtensionSettings;
    } = {},
  ) {
    const { nodeId = 1, options: protocol = quiet, clusterId = new Uint8Array(16), isObserved = true } = options;
    this.gossip = new Gossip({
      nodeId,
      address: addressOf(nodeId),
      clusterId,
      options: protocol,
      policy: options.policy,
      extension: options.extension,
      environment: this.environment,
      records: this.records,
      observer: isObserved
        ? {
            stored: () => {},
            refused: () => {},
            calledBack: () => {},
            callbacksWait: () => {},
            callbackStarted: () => {},
            combined: () => {},
            connection: (event) => this.environment.events.push(event),
          }
        : null,
      onConnected: () => this.connected++,
    });
  }

  /** The stream dialled last. */
  get lastDialled(): Dialled {
    return this.environment.dialled.at(-1)!;
  }

  /** Opens a stream to the node and sends a first Request from `peerId`. */
  accept(request: Request): Accepted {
    const stream = new Accepted();
    stream.handler = this.gossip.accept(stream);
    stream.handler.received(request);
    this.environment.settle();
    return stream;
  }

  /** Starts the node with this join list, and lets it dial. */
  start(addresses: readonly string[]): void {
    this.gossip.start(addresses);
    this.environment.settle();
  }

  /** Publishes a value, by default without expiry, and lets the node pass it on. */
  publish(key: string, data: Uint8Array = new Uint8Array(16), ttl = 0): void {
    this.gossip.addInfo(key, data, ttl);
    this.environment.settle();
  }

  /** Hands the node a message on one of its streams, and lets it react. */
  receive<Message>(stream: { handler: { received(message: Message): void } }, message: Message): void {
    stream.handler.received(message);
    this.environment.settle();
  }

  describe(nodeId: number, address: string): void {
    this.gossip.setNodeDescriptor(descriptor(nodeId, address));
    this.environment.settle();
  }
}

export const descriptor = (nodeId: number, address: string) => ({
  nodeId,
  address,
  attrs: [],
  locality: [],
  serverVersion: { major: 0, minor: 0, patch: 0, unstable: 0 },
  buildTag: "",
  startedAt: 0n,
  localityAddresses: [],
});

// An info is the same inside and outside a store, although only there its key has an index.
expect.addEqualityTesters([(a, b) => (a instanceof Key && b instanceof Key ? a.text === b.text : undefined)]);
