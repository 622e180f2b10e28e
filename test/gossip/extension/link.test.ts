import { expect, onTestFinished, test, vi } from "vitest";
import { Reassembly } from "../../../src/gossip/extension/fragments.ts";
import { addressOf, info, second, TestNode } from "../support.ts";

function libraryNode(nodeId: number) {
  const node = new TestNode({ nodeId, extension: { life: nodeId, isRetained: () => false } });
  const extension = node.gossip.extension!;
  const hooks = new Proxy({} as Record<string, ReturnType<typeof vi.fn>>, {
    get: (made, name: string) => (made[name] ??= vi.fn()),
  });
  extension.hooks = hooks as never;
  extension.pacing = { targetDelay: second / 4, isUrgent: ({ key }) => key.text === "urgent", advanceCopies: () => [] };
  const write = (key: string, data = new Uint8Array(1)) => {
    node.gossip.addInfo(key, data, 0);
    node.environment.settle();
  };
  return Object.assign(node, { extension, hooks, write, link: () => [...extension.links][0]! });
}

const large = Uint8Array.from({ length: 40_000 }, (_, index) => index % 251);

/** A client joins a server that holds one value. Messages move only in `exchange`. */
function setUp(value = large) {
  const [server, client] = [libraryNode(1), libraryNode(2)];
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
  return { server, client, down, exchange };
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

test.each(["client", "server"] as const)("the %s's ping is answered once", (side) => {
  const { [side]: node, exchange, down } = setUp();
  exchange(6);
  node.hooks.answered!.mockClear();
  node.link().ping();
  exchange(4);
  expect(node.hooks.answered).toHaveBeenCalledOnce();
  expect(down.sent).toEqual([]);
});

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
  expect([add([1, 2], false), add([3], true), add([4], true)]).toEqual([
    undefined,
    Uint8Array.of(1, 2, 3),
    Uint8Array.of(4),
  ]);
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
  expect([client.extension.phase, client.hooks.closed!.mock.calls.length, client.extension.links.size]).toEqual([
    "leaving",
    1,
    0,
  ]);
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
