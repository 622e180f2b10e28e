import { describe, expect, onTestFinished, test, vi } from "vitest";
import { flagId, flags, infersId, keyCountId } from "../../../src/gossip/extension/flags.ts";
import { Reassembly } from "../../../src/gossip/extension/fragments.ts";
import type { Info } from "../../../src/gossip/info.ts";
import type { GossipOptions } from "../../../src/gossip/releases/options.ts";
import { StampList } from "../../../src/gossip/wire/message-stamps.ts";
import { makeResponse, type Request, type Response } from "../../../src/gossip/wire/messages.ts";
import { responseFrom } from "../conversation.ts";
import { addressOf, info, madeAt, quiet, second, TestNode } from "../support.ts";

function libraryNode(nodeId: number, options: Partial<GossipOptions> = {}) {
  const node = new TestNode({
    nodeId,
    options: { ...quiet, ...options },
    extension: { life: nodeId, isRetained: () => false },
  });
  const extension = node.gossip.extension!;
  const hooks = new Proxy({} as Record<string, ReturnType<typeof vi.fn>>, {
    get: (made, name: string) => (made[name] ??= vi.fn()),
  });
  extension.hooks = hooks as never;
  extension.pacing = { targetDelay: second / 4, isUrgent: ({ key }) => key.text === "urgent", advanceCopies: () => [] };
  const write = (key: string, data = new Uint8Array(1)) => node.publish(key, data);
  return Object.assign(node, { extension, hooks, write, link: () => [...extension.links][0]! });
}

const large = Uint8Array.from({ length: 40_000 }, (_, index) => index % 251);

/** A client joins a server that holds one value. Messages move only in `exchange`. */
function setUp(value = large, options: Partial<GossipOptions> = {}) {
  const [server, client] = [libraryNode(1, options), libraryNode(2, options)];
  server.extension.phase = "complete";
  server.write("large", value);
  client.gossip.connect(addressOf(1));
  const up = client.lastDialled;
  up.handler.opened();
  const down = server.accept(up.sent.shift()!);
  const exchange = (times = 1) => {
    for (let left = times; left > 0; left--) {
      for (const message of down.sent.splice(0)) up.handler.received(message);
      client.environment.advance(1e6);
      for (const message of up.sent.splice(0)) down.handler.received(message);
      server.environment.advance(1e6);
    }
  };
  return { server, client, up, down, exchange };
}

test("a transfer waits for receipts, and the joiner is complete only at its end", () => {
  const { server, client, down, exchange } = setUp();
  const state = () => [client.extension.phase, client.link().isTransferring, server.link().isSending];
  expect(down.sent.flatMap(({ delta }) => delta)).toHaveLength(2);
  exchange();
  expect(state()).toEqual(["catching up", true, true]);
  exchange(5);
  expect(state()).toEqual(["complete", false, false]);
  expect(Buffer.compare(client.gossip.getInfo("large")!, large)).toBe(0);
});

test("an urgent info overtakes as a copy, and enters the store in its turn", () => {
  const { server, client, exchange } = setUp();
  server.write("urgent");
  exchange();
  expect(client.hooks.arrivedInAdvance).toHaveBeenCalledOnce();
  expect(client.gossip.getInfo("urgent")).toBeUndefined();
  exchange(5);
  expect(client.gossip.getInfo("urgent")).toBeDefined();
});

test.each(["client", "server"] as const)(
  "only the first message, and the first after the %s's ping, is an answer",
  (side) => {
    const { [side]: node, client, exchange, down } = setUp();
    exchange(6);
    expect(client.hooks.answered).toHaveBeenCalledOnce();
    node.hooks.answered!.mockClear();
    node.link().ping();
    exchange(4);
    expect(node.hooks.answered).toHaveBeenCalledOnce();
    expect(down.sent).toEqual([]);
  },
);

test.each([
  [29, false],
  [31, true],
])("after %i s without a receipt, closed is %s", (seconds, isClosed) => {
  const { server, down } = setUp();
  server.environment.advance(seconds * second);
  server.write("more");
  expect(down.isClosed).toBe(isClosed);
});

test("decoded fragments are joined in order, and their memory is freed", () => {
  const reassembly = new Reassembly();
  const add = (bytes: number[], isLast: boolean) =>
    reassembly.add(info({ key: "k", value: { bytes: Uint8Array.from(bytes), time: 1 } }).record, isLast)?.value.bytes;
  expect(add([1, 2], false)).toBeUndefined();
  expect([add([3], true), add([4], true)]).toEqual([Uint8Array.of(1, 2, 3), Uint8Array.of(4)]);
  expect(reassembly.weight).toBe(0);
});

test("a first delta that fits into one message completes the joiner", () => {
  const { client, exchange } = setUp(new Uint8Array(1));
  exchange();
  expect(client.extension.phase).toBe("complete");
});

test("a link learns the peer's id, its response time, and how much it has confirmed", () => {
  const { server, client, exchange } = setUp(new Uint8Array(1));
  expect(server.link().responseTime).toBe(Infinity);
  server.environment.advance(5e6);
  client.write("own");
  exchange(3);
  const confirmed = server.gossip.store.highWater.get(1);
  expect(server.link()).toMatchObject({
    peerId: 2,
    dialled: null,
    responseTime: 5e6,
    confirmed,
    isPaced: true,
    keyCount: 0,
  });
  expect(new Set(server.hooks.heard!.mock.calls.map(([origin]) => origin))).toEqual(new Set([1, 2]));
});

test.each([
  [large, true],
  [Uint8Array.of(1), false],
])("only a split delta counts as a transfer afterwards (%#)", (value, isBusy) => {
  const { server, client, exchange } = setUp(value);
  exchange(6);
  expect([server, client].map(({ extension }) => extension.isBusySince(0))).toEqual([isBusy, isBusy]);
});

test("a leaving node stays so when values arrive, and a closed link is reported once", () => {
  const { client, exchange } = setUp();
  client.extension.phase = "leaving";
  exchange(6);
  const link = client.link();
  for (const _ of [1, 2]) link.hangUp("keepalive timed out");
  client.environment.settle();
  expect([client.extension.phase, client.extension.links.size]).toEqual(["leaving", 0]);
  expect(client.hooks.closed).toHaveBeenCalledOnce();
});

test.each([
  [0, 0],
  [1, 1],
])("incomplete values of 256 MiB and %i bytes end %i links, whose share is freed", (excess, refusals) => {
  const { client, exchange } = setUp();
  // As if the two fragments had been decoded.
  const add = vi.spyOn(Reassembly.prototype, "add").mockImplementation(function (this: Reassembly) {
    this.weight += 100;
    return null;
  });
  onTestFinished(() => add.mockRestore());
  const others = 256 * 2 ** 20 - 200 + excess;
  client.extension.incompleteBytes = others;
  exchange();
  expect(client.hooks.reachedLimit).toHaveBeenCalledTimes(refusals);
  expect(client.extension.incompleteBytes - others).toBe(refusals === 0 ? 200 : 0);
});

test("a copy that is sent in advance reaches the peer, but not its store", () => {
  const { server, client, exchange } = setUp();
  server.link().sendInAdvance(info({ key: "audit" }));
  exchange(6);
  expect(client.hooks.arrivedInAdvance!.mock.calls.map(([{ key }]) => key)).toEqual(["audit"]);
  expect(client.gossip.getInfo("audit")).toBeUndefined();
});

describe("a client whose server is the test", () => {
  function setUpClient() {
    const { client } = setUp();
    const receive = (stamps: [number, number][], delta: Info[] = []) =>
      client.receive(client.lastDialled, responseFrom(1, delta, new StampList(stamps)));
    return { client, receive };
  }

  test.each([0, flags.incomplete])(
    "stays empty after a message without infos, and waits if more is promised (%i)",
    (bits) => {
      const { client, receive } = setUpClient();
      receive([[flagId, flags.paces + bits]]);
      expect([client.extension.phase, client.extension.isBusySince(0)]).toEqual(["empty", bits !== 0]);
    },
  );

  test("takes only the stamp of its own id as a confirmation", () => {
    const { client, receive } = setUpClient();
    receive([[2, 10]]);
    receive([[5, 50]]);
    expect(client.link().confirmed).toBe(10);
  });

  test("reads the number of keys and of receipts from one message", () => {
    const { client, receive } = setUpClient();
    const confirmed = vi.spyOn(client.link().sender, "confirmed");
    receive([
      [keyCountId, 7],
      [flagId, 3 * flags.receipt],
    ]);
    expect([client.link().keyCount, confirmed.mock.calls]).toEqual([7, [[3]]]);
  });

  test.each([
    [0, [[5, 50]]],
    [flags.incomplete, []],
  ])("skips what a stamp covers only for a complete peer (flags: %i)", (bits, calls) => {
    const { client, receive } = setUpClient();
    // The flags of the message itself count, not those of the one before.
    receive([[flagId, flags.paces + flags.incomplete - bits]]);
    const cover = vi.spyOn(client.link().sender.backlog, "cover");
    receive([
      [flagId, flags.paces + bits],
      [5, 50],
    ]);
    expect(cover.mock.calls).toEqual(calls);
  });

  test.each([
    ["sentinel", 1],
    ["other", 0],
  ])("reports each stamp of %s, and %i repeated sentinels", (key, repeats) => {
    const { client, receive } = setUpClient();
    const counts = [10, 20, 20].map((time) => {
      receive([], [info({ key, nodeId: 5, value: madeAt(key, "v", time), originStamp: time })]);
      expect(client.hooks.heard).toHaveBeenLastCalledWith(5, time);
      return client.hooks.repeatedSentinel!.mock.calls.length;
    });
    expect(counts).toEqual([0, 0, repeats]);
  });
});

test("a receipt gives a slow peer another 30 s, even if it makes no room", () => {
  const { server, down } = setUp();
  server.environment.advance(29 * second);
  server.link().sender.confirmed(1);
  server.environment.advance(29 * second);
  server.write("more");
  expect([down.sent.flatMap(({ delta }) => delta).length, down.isClosed]).toEqual([2, false]);
});

test("a caller's response time does not include its batch delay", () => {
  const { server, exchange } = setUp(new Uint8Array(1), { batchDelay: second });
  exchange(2);
  expect(server.link().responseTime).toBeLessThan(2e6);
});

test.each([true, false])(
  "a leaving node takes in other infos, and the sentinel only if it relays that (%s)",
  (relays) => {
    const { server, client, exchange } = setUp(new Uint8Array(1));
    client.extension.phase = "leaving";
    client.hooks.relaysSentinel!.mockReturnValue(relays);
    for (const key of ["sentinel", "other"]) server.write(key);
    exchange(3);
    expect(["sentinel", "other"].map((key) => client.gossip.getInfo(key) !== undefined)).toEqual([relays, true]);
  },
);

describe("inferred stamps", () => {
  const options = { resend: "ratchet", highWaterStamps: "delta" } as const;
  const idsIn = (sent: readonly (Request | Response)[]) =>
    sent.flatMap(({ stamps }) => stamps.entries().map(([id]) => id));

  test("an info travels without its stamp, is not sent back, and is confirmed to its writer", () => {
    const { server, client, up, down, exchange } = setUp(new Uint8Array(1), options);
    exchange(4);
    client.write("own");
    expect([up.sent.length, idsIn(up.sent)]).toEqual([1, []]);
    exchange();
    expect([down.sent.flatMap(({ delta }) => delta), idsIn(down.sent)]).toEqual([[], [2]]);
    expect(server.gossip.getInfo("own")).toBeDefined();
  });

  test.each([
    ["CockroachDB", [], 0],
    ["a library node of 0.5", [[flagId, flags.paces]], 1],
  ] as const)("%s, which infers none, gets every stamp, and an offer only if it paces", (_, stamps, offers) => {
    const node = libraryNode(2, options);
    node.gossip.connect(addressOf(1));
    const { handler, sent } = node.lastDialled;
    handler.opened();
    handler.received(makeResponse({ kind: "response-first", nodeId: 1, stamps: new StampList(stamps) }));
    for (const key of ["a", "b", "c"]) node.write(key);
    expect(idsIn(sent).filter((id) => id === infersId)).toHaveLength(offers);
    expect(idsIn(sent.slice(-1))).toEqual([2]);
  });
});
