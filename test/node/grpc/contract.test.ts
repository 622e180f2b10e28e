import { beforeEach, describe, expect, test } from "vitest";
import type { CockroachNode } from "../../../src/cockroach/node.ts";
import { cockroachCode } from "../../../src/cockroach/protocol.ts";
import type { Activity, ClientStreamHandler, Environment } from "../../../src/gossip/environment.ts";
import type { Gossip } from "../../../src/gossip/gossip.ts";
import { clusterIdKey, sentinelKey } from "../../../src/gossip/keys.ts";
import { later } from "../../../src/gossip/stamp.ts";
import { noStamps } from "../../../src/gossip/wire/message-stamps.ts";
import { makeRequest, type Response } from "../../../src/gossip/wire/messages.ts";
import type { NetworkNode } from "../../../src/node/grpc/network-node.ts";
import { addressOf } from "../../../src/simulation/address.ts";
import { fanOut } from "../../../src/simulation/trace.ts";
import { World } from "../../../src/simulation/world.ts";
import { millisecond, scenario } from "../../simulation/support.ts";
import { descriptorOf, listeningNode, until } from "./support.ts";

/** Three nodes that listen and have not started to look for each other. */
interface Place {
  readonly environments: readonly Environment[];
  readonly cores: readonly Gossip[];
  readonly addresses: readonly string[];
  /** Does something as a part of the first node's work, as all that its core does is. */
  perform(action: () => void): void;
  until(condition: () => boolean): Promise<void>;
  /** Lets time pass, by the clock of the nodes. */
  wait(nanoseconds: number): Promise<void>;
}

function simulated(): Promise<Place> {
  const three = scenario({ nodes: 3 });
  const world = new World(three, { seed: 1, trace: fanOut([]), encodes: true }, cockroachCode(three));
  const { scheduler } = world;
  const hosts = world.machines.map((machine) => machine.listen().system as CockroachNode);
  return Promise.resolve({
    environments: hosts,
    cores: hosts.map(({ gossip }) => gossip),
    addresses: hosts.map(({ id }) => addressOf(id)),
    perform: (action) => hosts[0]?.perform(action),
    async until(condition) {
      while (!condition()) scheduler.run(scheduler.now + millisecond);
    },
    async wait(nanoseconds) {
      scheduler.run(scheduler.now + nanoseconds);
    },
  });
}

async function real(): Promise<Place> {
  const nodes: NetworkNode[] = [];
  for (const nodeId of [1, 2, 3]) nodes.push((await listeningNode({ nodeId })).node);
  return {
    environments: nodes.map(({ environment }) => environment),
    cores: nodes.map(({ gossip }) => gossip),
    addresses: nodes.map(({ address }) => address),
    perform: (action) => action(),
    until,
    wait: (nanoseconds) => new Promise((resolve) => setTimeout(resolve, nanoseconds / 1e6)),
  };
}

describe.each([
  { name: "the simulation", enter: simulated },
  { name: "a process", enter: real },
])("the environment of $name", ({ enter }) => {
  let place: Place;
  let passes: Activity[];
  const owner = { pass: (loop: Activity) => void passes.push(loop) };
  const newLoop = () => environment().activity(owner, null);
  const environment = () => place.environments[0]!;

  beforeEach(async () => {
    place = await enter();
    passes = [];
  });

  test("runs a loop once for all pending signals, and never synchronously", async () => {
    const loop = newLoop();
    place.perform(() => {
      for (let times = 0; times < 3; times++) loop.signal();
      expect(passes).toHaveLength(0);
    });
    await place.until(() => passes.length > 0);
    await place.wait(5 * millisecond);
    expect(passes).toHaveLength(1);
  });

  test("a timer fires once and not early; setting it again replaces it", async () => {
    const loop = newLoop();
    const begin = environment().elapsed();
    loop.setTimer(millisecond);
    loop.setTimer(20 * millisecond);
    await place.until(() => passes.length > 0);
    expect(environment().elapsed() - begin).toBeGreaterThanOrEqual(20 * millisecond);
    await place.wait(30 * millisecond);
    expect(passes).toHaveLength(1);
  });

  test("a cleared timer and a stopped loop do nothing", async () => {
    const [cleared, stopped, signalled] = [newLoop(), newLoop(), newLoop()];
    place.perform(() => {
      cleared.setTimer(millisecond);
      cleared.clearTimer();
      stopped.setTimer(millisecond);
      stopped.stop();
      signalled.signal();
      signalled.stop();
    });
    await place.wait(20 * millisecond);
    expect(passes).toHaveLength(0);
  });

  test("clocks advance, and random numbers are in [0, 1)", async () => {
    const [elapsed, time] = [environment().elapsed(), environment().wallTime()];
    await place.wait(10 * millisecond);
    expect(environment().elapsed()).toBeGreaterThan(elapsed);
    expect(environment().wallTime() >= later(time, millisecond)).toBe(true);
    const draws = Array.from({ length: 100 }, () => environment().uniform());
    expect(draws.every((draw) => draw >= 0 && draw < 1)).toBe(true);
    expect(new Set(draws).size).toBeGreaterThan(50);
  });

  test("a stream opens, carries messages in both directions, and closing it ends the other side", async () => {
    const events: string[] = [];
    const responses: Response[] = [];
    const [, address = ""] = place.addresses;
    const stream = environment().dial(address, {
      opened: () => void events.push("opened"),
      received: (response) => void responses.push(response),
      closed: (reason) => void events.push(`closed: ${reason}`),
    });
    expect(events).toEqual([]);
    await place.until(() => events.length > 0);
    const identity = { address: place.addresses[0]!, clusterId: new Uint8Array(16) };
    stream.send(makeRequest({ kind: "request-first", nodeId: 1, identity, stamps: noStamps, delta: [] }));
    await place.until(() => responses.length > 0);
    expect(responses[0]?.nodeId).toBe(2);
    const { incoming } = place.cores[1]!.server;
    await place.until(() => incoming.has(1));
    stream.close();
    await place.until(() => !incoming.has(1));
    expect(events).toEqual(["opened"]);
  });

  test("dialling an address where nothing listens closes the stream with a reason", async () => {
    const reasons: (string | null)[] = [];
    const handler: ClientStreamHandler = {
      opened: () => expect.unreachable(),
      received: () => expect.unreachable(),
      closed: (reason) => void reasons.push(reason),
    };
    place.perform(() => {
      environment().dial("127.0.0.1:1", handler);
      expect(reasons).toEqual([]);
    });
    await place.until(() => reasons.length > 0);
    expect(reasons).toEqual([expect.any(String)]);
  });

  test("a server that refuses a client sends the reason", async () => {
    const reasons: (string | null)[] = [];
    const [, address = ""] = place.addresses;
    const stream = environment().dial(address, {
      opened() {
        const identity = { address: "", clusterId: new Uint8Array(16).fill(99) };
        stream.send(makeRequest({ kind: "request-first", nodeId: 1, identity, stamps: noStamps, delta: [] }));
      },
      received() {},
      closed: (reason) => void reasons.push(reason),
    });
    await place.until(() => reasons.length > 0);
    expect(reasons).toEqual(["cluster id mismatch"]);
  });

  test("three nodes become a cluster", { tags: "slow" }, async () => {
    for (const [index, core] of place.cores.entries()) {
      core.start(index === 0 ? [] : [place.addresses[0]!]);
      core.setNodeDescriptor(descriptorOf(index + 1, place.addresses[index]!));
    }
    const [founder] = place.cores;
    founder?.addInfo(clusterIdKey, new Uint8Array(16), 0);
    founder?.addInfo(sentinelKey, new Uint8Array(16), 0);
    const knowsAll = (core: Gossip) => [1, 2, 3].every((id) => core.addressOf(id) !== null);
    await place.until(() => place.cores.every((core) => knowsAll(core) && !core.isStalled));
    const infos = (core: Gossip) => core.store.infos().map(({ key, value, nodeId }) => ({ key, value, nodeId }));
    const settled = () => place.cores.every((core) => core.store.size === founder?.store.size);
    await place.until(settled);
    const keys = infos(founder!).map(({ key }) => key);
    expect(keys).toEqual(expect.arrayContaining(["node:1", "node:2", "node:3", "sentinel"]));
  });
});
