import protobuf from "protobufjs";
import { afterEach, describe, expect, test, vi } from "vitest";
import type { App, GossipNode, Member } from "../../../src/node/app/interface.ts";
import { limits, protobufCodec } from "../../../src/node/app/public.ts";
import { type Cluster, realCluster, simulatedCluster } from "./clusters.ts";

// What an application may rely on, wherever it runs. Real nodes may be arbitrarily slow, so nothing here says how long a thing takes at most.

const ids = (node: GossipNode) => node.members().map(({ id }) => id);

describe.each([
  { name: "real", create: realCluster },
  { name: "simulated", create: simulatedCluster },
])("a $name node", ({ create }) => {
  let cluster: Cluster;

  afterEach(async () => {
    vi.restoreAllMocks();
    await cluster.end();
  });

  /** Nodes 1 and 2, once they know each other. By default no member fails, however busy the machine is. */
  async function pair(failureTimeout = "10 min", app?: App): Promise<[GossipNode, GossipNode]> {
    cluster = create(failureTimeout);
    const nodes: [GossipNode, GossipNode] = [await cluster.start(1, app), await cluster.start(2, app)];
    await cluster.until(() => nodes.every((node) => ids(node).length === 2));
    return nodes;
  }

  test.each(["stops", "restarts"])("loses the ephemeral values of a writer that %s, and no others", async (how) => {
    const [a, b] = await pair(how === "stops" ? "10 min" : "2 s");
    const told = new Map<string, unknown>();
    a.subscribe("", (key, value) => told.set(key, value));
    b.addInfo("gone", "lasting");
    for (const key of ["gone", "kept", "taken"]) b.addInfo(key, "of b", { ephemeral: true });
    b.addInfo("kept", "lasting");
    await cluster.until(() => told.get("gone") === "of b" && told.get("kept") === "lasting" && told.has("taken"));
    a.addInfo("taken", "of a", { ephemeral: true });
    if (how === "stops") b.stop();
    else await cluster.crash(2).then(() => cluster.start(2));
    await cluster.until(() => told.get("gone") === undefined);
    expect(Object.fromEntries(a.getInfos(""))).toEqual({ kept: "lasting", taken: "of a" });
    expect(() => a.addInfo("k", 1, { ephemeral: "yes" as never })).toThrow('expected true or false, found "yes"');
  });

  test("getInfos reports an unreadable value once, and returns the others", async () => {
    const [a] = await pair();
    const codec = { encode: (byte: number) => Uint8Array.of(byte), decode: ([byte]: Uint8Array) => byte };
    const read = () => Object.fromEntries(a.getInfos("", { codec }));
    const errors: unknown[] = [];
    a.on("error", ({ message }) => errors.push([message, read()]));
    a.addInfo("bad", "text");
    a.addInfo("good", 7, { codec });
    expect([read(), read()]).toEqual([{ good: 7 }, { good: 7 }]);
    expect(errors).toEqual([['cannot decode the value of "bad": it is a string, not bytes', { good: 7 }]]);
    expect(() => a.getInfo("bad", { codec })).toThrow("cannot decode");
  });

  test("shares values of every kind, which are read back as what they were", async () => {
    const [a, b] = await pair();
    const values = {
      bytes: Uint8Array.of(7, 0, 255),
      "no bytes": new Uint8Array(),
      text: '{"größe": "😀"}',
      "no text": "",
      "half a pair": "\ud83d",
      json: { max: 10, list: [1, null, "x"] },
      zero: 0,
      no: false,
      nothing: null,
      // The core looks for descriptors under keys that contain these words.
      "my-node:1": "x",
      "store:1": Uint8Array.of(8, 1),
    };
    for (const [key, value] of Object.entries(values)) a.addInfo(key, value);
    expect(Object.fromEntries(a.getInfos(""))).toEqual(values);
    await cluster.until(() => b.getInfos("").size === Object.keys(values).length);
    expect(Object.fromEntries(b.getInfos(""))).toEqual(values);
    expect([...b.getInfos("no ").keys()]).toEqual(["no bytes", "no text"]);
    b.getInfo<Uint8Array>("bytes")!.fill(1);
    values.bytes.fill(2);
    expect([a.getInfo("bytes"), b.getInfo("bytes")]).toEqual([Uint8Array.of(7, 0, 255), Uint8Array.of(7, 0, 255)]);
  });

  test("carries protobufjs messages through a codec", async () => {
    const [a, b] = await pair();
    const { root } = protobuf.parse('syntax = "proto3"; message Load { uint32 requests = 1; string zone = 2; }');
    const codec = protobufCodec<object>(root.lookupType("Load"));
    const seen: unknown[] = [];
    b.subscribe("load:", (_, load) => seen.push({ ...load }), { codec });
    a.addInfo("load:1", { requests: 300, zone: "eu" }, { codec });
    await cluster.until(() => seen.length > 0);
    expect(seen).toEqual([{ requests: 300, zone: "eu" }]);
    expect(b.getInfo("load:1")).toEqual(Uint8Array.of(8, 172, 2, 18, 2, 101, 117));
    expect(() => a.addInfo("load:1", { requests: "many" }, { codec })).toThrow("requests: integer expected");
    a.addInfo("other", { requests: 1 });
    expect(() => a.getInfo("other", { codec })).toThrow('cannot decode the value of "other": it is JSON');
  });

  test("tells a subscriber of present values, changes and removals under its prefix, and of no renewals", async () => {
    const [a, b] = await pair();
    a.addInfo("config:old", 1);
    await cluster.until(() => b.getInfo("config:old") === 1);
    const seen: unknown[] = [];
    const cancel = b.subscribe("config:", (key, value) => seen.push([key, value]));
    expect(seen).toEqual([]);
    const step = async (action: () => void) => {
      const count = seen.length;
      action();
      await cluster.until(() => seen.length > count);
    };
    await step(() => {});
    await step(() => {
      a.addInfo("config:old", 1);
      a.addInfo("other:config:", 1);
      a.addInfo("config:new", 2);
    });
    await step(() => b.addInfo("config:new", 3));
    await step(() => a.removeInfo("config:old"));
    cancel();
    a.addInfo("config:last", 4);
    await cluster.until(() => b.getInfo("config:last") === 4);
    const removed = ["config:old", undefined];
    expect(seen).toEqual([["config:old", 1], ["config:new", 2], ["config:new", 3], removed]);
    expect([a.getInfo("config:old"), b.getInfo("config:old")]).toEqual([undefined, undefined]);
  });

  test("lets a value expire, tells subscribers, and tells them again when the same value returns", async () => {
    const [a, b] = await pair("3 s");
    const seen: unknown[] = [];
    b.subscribe("lease", (_, value) => seen.push(value));
    for (const count of [2, 4]) {
      a.addInfo("lease", "mine");
      await cluster.until(() => seen.length === count - 1);
      a.addInfo("lease", "mine", { ttl: 30 });
      // One that expires on the way does not replace the value at the peer.
      b.addInfo("lease", "mine", { ttl: "30 ms" });
      await cluster.until(() => seen.length === count);
    }
    expect(seen).toEqual(["mine", undefined, "mine", undefined]);
    expect(b.getInfo("lease")).toBeUndefined();
  });

  test("agrees with its peer on writes made at the same moment, and lets a later write win", async () => {
    const [a, b] = await pair();
    const keys = Array.from({ length: 50 }, (_, index) => `key:${index}`);
    for (const key of keys) for (const node of [a, b]) node.addInfo(key, node.id);
    await cluster.until(() => keys.every((key) => a.getInfo(key) === b.getInfo(key)));
    for (const key of keys) a.addInfo(key, "later");
    await cluster.until(() => keys.every((key) => b.getInfo(key) === "later"));
    expect(a.getInfos("key:")).toEqual(b.getInfos("key:"));
  });

  test("is ready when it has the cluster's infos and members, and then publishes what it wrote before", async () => {
    const [a] = await pair();
    a.addInfo("old", 1);
    let atReady: unknown;
    await cluster.start(3, (node) => {
      node.addInfo("early", 2);
      expect(node.getInfo("early")).toBe(2);
      node.ready().then(() => {
        atReady = [node.getInfo("old"), ids(node)];
      });
    });
    await cluster.until(() => atReady !== undefined && a.getInfo("early") === 2);
    expect(atReady).toEqual([1, [1, 2, 3]]);
  });

  test("reports members that join and leave, and runs an application's clean-up before it leaves", async () => {
    const [a] = await pair();
    const events: unknown[] = [];
    a.on("join", (member) => events.push(["join", member]));
    a.on("leave", (member, reason) => events.push([reason, member]));
    const c = await cluster.start(3, (node) => () => node.addInfo("last words", "bye"));
    await cluster.until(() => events.length === 1);
    const member = c.members().find(({ id }) => id === 3) as Member;
    expect(member).toEqual({ id: 3, address: c.address, startedAt: expect.any(Number) });
    let hasStopped = false;
    c.stop().then(() => (hasStopped = true));
    await cluster.until(() => hasStopped && events.length === 2);
    expect(events).toEqual([
      ["join", member],
      ["left", member],
    ]);
    expect([ids(a), a.getInfo("last words"), c.getInfo("last words")]).toEqual([[1, 2], "bye", "bye"]);
    expect(() => c.addInfo("more", 1)).toThrow("addInfo: the node has stopped");
  });

  test("outlives the first node, which gets its infos back when it restarts", { tags: "slow" }, async () => {
    const [a, b] = await pair("1.5 s");
    const c = await cluster.start(3);
    a.addInfo("legacy", 1);
    await cluster.until(() => [b, c].every((node) => node.getInfo("legacy") === 1 && ids(node).length === 3));
    const reasons: string[] = [];
    b.on("leave", ({ id }, reason) => id === 1 && reasons.push(reason));
    await cluster.crash(1);
    b.addInfo("after", 2);
    const holder = (node: GossipNode) => node.status().connectivity.sentinelNodeId;
    const isWhole = () => [b, c].every((node) => ids(node).join() === "2,3" && holder(node) > 1);
    await cluster.until(() => isWhole() && holder(b) === holder(c) && c.getInfo("after") === 2);
    expect(new Set(reasons)).toEqual(new Set(["failed"]));
    const again = await cluster.start(1);
    await cluster.until(() => again.getInfos("").size === 2 && [again, b, c].every((node) => ids(node).length === 3));
    expect(Object.fromEntries(again.getInfos(""))).toEqual({ after: 2, legacy: 1 });
  });

  test("goes on when a callback throws: with an error event, or else a warning", async () => {
    const warn = vi.spyOn(process, "emitWarning").mockImplementation(() => {});
    const [a, b] = await pair();
    const errors: string[] = [];
    const seen: string[] = [];
    for (const node of [a, b]) {
      node.subscribe("", (key) => {
        throw new Error(`broken by ${key}`);
      });
    }
    b.on("error", ({ message }) => errors.push(message));
    b.subscribe("", (key) => seen.push(key));
    for (const key of ["first", "second"]) {
      a.addInfo(key, 1);
      await cluster.until(() => seen.includes(key));
    }
    expect(errors).toEqual(["broken by first", "broken by second"]);
    expect(warn.mock.calls.map(([text]) => String(text).replace(/.*broken/, "broken"))).toEqual(errors);
  });

  test("refuses what it cannot publish, and says why", async () => {
    const [a] = await pair();
    const refusals: [() => void, string][] = [
      [() => a.addInfo("", 1), 'expected a key, found ""'],
      [() => a.addInfo("é".repeat(513), 1), "has 1026 bytes, at most 1024 are allowed"],
      [() => a.addInfo("\ud83d", 1), "half of a surrogate pair"],
      [() => a.addInfo("node:1", 1), '"node:1" is reserved'],
      [() => a.removeInfo("gossip-member:2"), "is reserved"],
      [() => a.addInfo("my-system-db", 1), "is reserved"],
      [() => a.addInfo("k", new Uint8Array(limits.valueBytes + 1)), "has 1048577 bytes, at most 1048576"],
      [() => a.addInfo("k", undefined as never), "removeInfo removes a key"],
      [() => a.addInfo("k", { load: Number.NaN }), 'found NaN at "load"'],
      [() => a.addInfo("k", { tags: new Set() }), 'found a Set at "tags"'],
      [() => a.addInfo("k", [1n]), "is not JSON"],
      [() => a.addInfo("k", 1, { ttl: "soon" }), "ttl: expected a duration"],
      [() => a.addInfo("k", 1, { ttl: 0 }), "ttl: expected a finite time of at least 1 ms, found 0"],
      [() => a.addInfo("k", 1, { tll: "1 s" } as never), 'the options ttl, codec, ephemeral, found "tll"'],
      [() => a.addInfo("k", 1, "1 s" as never), "expected an object"],
      [() => a.on("left" as never, (() => {}) as never), 'expected "join", "leave" or "error"'],
    ];
    for (const [action, message] of refusals) expect(action).toThrow(message);
    expect(a.getInfos("").size).toBe(0);
  });

  test("gives its status with the fields of InfoStatus, and publishes nothing of CockroachDB's", async () => {
    const [a, b] = await pair();
    a.addInfo("k", "v", { ttl: "1 h" });
    await cluster.until(() => b.getInfo("k") === "v");
    const { infos, client } = b.status();
    const keys = Object.keys(infos).filter((key) => key !== "cluster-id");
    expect(keys).toEqual(["gossip-member:1", "gossip-member:2", "k", "node:1", "node:2", "sentinel"]);
    expect(infos.k).toMatchObject({ hops: 1, nodeId: 1, peerId: 1 });
    expect(Number(BigInt(infos.k!.ttlStamp) - BigInt(infos.k!.origStamp)) / 3.6e12).toBeCloseTo(1, 1);
    expect(client.connStatus.map(({ connStatus }) => connStatus.address)).toEqual([a.address]);
  });

  test("gives an application timers that can be cancelled and end with it, a clock, and random numbers", async () => {
    cluster = create("10 min");
    const calls: string[] = [];
    const times: number[] = [];
    const draws: number[] = [];
    const node = await cluster.start(1, (_, host) => {
      times.push(host.now());
      host.after(5, () => calls.push("cancelled"))();
      host.after("1 h", () => calls.push("late"));
      const cancel = host.every("10 ms", () => {
        times.push(host.now());
        draws.push(host.random());
        if (calls.push("every") < 3) return;
        cancel();
        host.after(30, () => calls.push("after"));
      });
    });
    await cluster.until(() => calls.includes("after"));
    node.stop();
    expect(calls).toEqual(["every", "every", "every", "after"]);
    expect(times[3]! - times[0]!).toBeGreaterThanOrEqual(25);
    expect(new Set(draws.filter((draw) => draw >= 0 && draw < 1)).size).toBe(3);
  });
});
