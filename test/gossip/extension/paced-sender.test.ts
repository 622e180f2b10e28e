import { expect, test } from "vitest";
import { Extension } from "../../../src/gossip/extension/extension.ts";
import { flags, needsStamps } from "../../../src/gossip/extension/flags.ts";
import { PacedSender } from "../../../src/gossip/extension/paced-sender.ts";
import { emptyDelta } from "../../../src/gossip/store/records/info-table.ts";
import { info, infosOf, madeAt, makeStore } from "../support.ts";

const { moreFollows, incomplete, paces, wantsReceipt, inAdvance, fragment, lastFragment, goodbye, receipt } = flags;

/** A sender whose peer is the test. A message is logged as its keys and its flags. */
function setUp(peerFlags: number | null = paces, resend = "ratchet") {
  const { store, records } = makeStore();
  const extension = new Extension();
  extension.phase = "complete";
  extension.pacing = { targetDelay: 1e9, isUrgent: ({ key }) => key.text === "urgent", advanceCopies: () => [] };
  const log: [string, unknown][] = [];
  let [time, isSignalled] = [0, false];
  const environment = {
    elapsed: () => 0,
    activity: () => ({
      stop() {},
      signal() {
        isSignalled = true;
      },
    }),
  };
  const send = (delta = emptyDelta) => {
    const keys = infosOf(delta, records).map(({ key }) => key);
    log.push([keys.join(), sender.takeFlags(delta)?.at(-1)?.[1]]);
  };
  const node = { store, records, environment, options: { resend } };
  const sender = new PacedSender(node as never, extension, {} as never, send);
  const sent = () => {
    while (isSignalled) {
      isSignalled = false;
      sender.pass();
    }
    return log.splice(0);
  };
  const write = (keys: string[], size = 1, nodeId = 2) => {
    const delta = keys.map((key) => info({ key, nodeId, value: madeAt(key, "v".repeat(size), ++time) }));
    store.combineList(delta, 2);
    const part = sender.firstPart(store.deltaOf(keys.map((key) => store.keyTable.find(key)!.index)));
    if (part !== null) send(part);
    return sent();
  };
  if (peerFlags !== null) sender.heard(peerFlags);
  return { sender, environment, extension, records, write, sent };
}

test("small writes leave at once, and only the first has flags", () => {
  const { write } = setUp();
  expect([...write(["a"]), ...write(["urgent"])]).toEqual([
    ["a", paces],
    ["urgent", undefined],
  ]);
});

test("values and advance copies wait until the peer has spoken", () => {
  const { sender, write, sent } = setUp(null);
  expect([...write(["a"]), ...write(["urgent"])]).toEqual([["", paces + moreFollows + incomplete]]);
  sender.heard(paces);
  expect(sent()).toEqual([
    ["urgent", inAdvance + moreFollows + incomplete],
    ["a,urgent", wantsReceipt],
  ]);
});

test("a first delta is being sent until its last fragment has a receipt", () => {
  const { sender, write, sent } = setUp();
  const part = ["a", fragment + wantsReceipt + moreFollows + incomplete];
  expect(write(["a"], 20_000)).toEqual([["", paces + moreFollows + incomplete], part, part]);
  sender.confirmed(1);
  expect(sent()).toEqual([["a", fragment + lastFragment + wantsReceipt]]);
  expect([1, 1].map((count) => sender.confirmed(count) ?? sender.isSending)).toEqual([true, false]);
});

test("a later transfer counts as being sent only once the node leaves", () => {
  const { sender, extension, write } = setUp();
  write(["a"]);
  expect([write(["b"], 20_000)[0], sender.isSending]).toEqual([["", moreFollows], false]);
  extension.phase = "leaving";
  expect(sender.isSending).toBe(true);
});

test("another program gets whole values without receipts, and no advance copies", () => {
  const { write } = setUp(0);
  expect(write(["a", "b", "urgent"], 140_000)).toEqual([
    ["", paces + moreFollows + incomplete],
    ["a", moreFollows + incomplete],
    ["b", moreFollows + incomplete],
    ["urgent", undefined],
  ]);
});

test("a release that repeats unconfirmed infos does not split", () => {
  expect(setUp(paces, "replace").write(["a", "b"], 20_000)).toEqual([["a,b", paces + wantsReceipt]]);
});

test("a promise of more is withdrawn when the peer has got the rest elsewhere", () => {
  const { sender, write, sent } = setUp(null);
  write(["a"]);
  sender.backlog.cover(2, 100);
  sender.heard(paces);
  expect(sent()).toEqual([["", undefined]]);
});

test.each([
  ["empty", 0],
  ["complete", incomplete],
] as const)("a node that is %s adds up its receipts, and says if a first delta is to come", (phase, bits) => {
  const { sender, extension, sent } = setUp();
  extension.phase = phase;
  for (const _ of [1, 2]) sender.oweReceipt();
  expect(sent()).toEqual([["", paces + 2 * receipt + bits]]);
});

test.each([
  ["leaving", paces, goodbye + wantsReceipt],
  ["leaving", 0, goodbye + wantsReceipt],
  ["complete", paces + goodbye, goodbye],
  ["catching up", paces, incomplete],
] as const)("a node that is %s, and has heard the flags %i, sets %i", (phase, heard, bits) => {
  const { extension, write } = setUp(heard);
  extension.phase = phase;
  expect(write(["a"])).toEqual([["a", paces + bits]]);
});

test("the first message has the number of keys", () => {
  const { sender, extension, write } = setUp();
  extension.hooks = { keyCount: () => 3 } as never;
  expect(sender.takeFlags(emptyDelta)).toEqual([
    [-2, 3],
    [-1, paces + incomplete],
  ]);
  expect(write(["a"])).toEqual([["a", undefined]]);
});

test("all flags but routine receipts need the changed stamps", () => {
  const needs = (bits: number) =>
    needsStamps([
      [-2, 3],
      [-1, bits],
    ]);
  expect([receipt, wantsReceipt, -1, moreFollows, goodbye].map(needs)).toEqual([false, false, false, true, true]);
});

test("a node that starts to catch up says so before its next delta, and until the first one after it", () => {
  const { sender, extension, write, sent } = setUp();
  const answerWhile = (phase: Extension["phase"]) => {
    extension.phase = phase;
    sender.oweReceipt();
    return sent();
  };
  write(["a"]);
  expect(answerWhile("catching up")).toEqual([["", receipt + incomplete]]);
  write(["b"]);
  expect(answerWhile("complete")).toEqual([["", receipt + incomplete]]);
  expect(write(["c"])).toEqual([["c", undefined]]);
});

test("another origin's small value does not wait for all fragments of a large one", () => {
  const { sender, write, sent } = setUp();
  write(["large"], 200_000);
  expect(write(["small"], 1, 3)).toEqual([]);
  sender.confirmed(1);
  expect(sent().map(([keys]) => keys)).toContain("small");
});

test("a new link gets the node's advance copies, once", () => {
  const { sender, extension, sent } = setUp(null);
  extension.pacing!.advanceCopies = () => [info({ key: "urgent" })];
  expect([1, 2].map(() => sender.heard(paces) ?? sent().map(([keys]) => keys))).toEqual([["urgent"], []]);
});

test("a sender that stops frees its fragments, and the replaced versions that it had sent or queued", () => {
  const { sender, records, write } = setUp();
  for (const _ of [1, 2, 3]) write(["a"], 50_000);
  sender.stop();
  expect(records.infos.size).toBe(1);
});

test("an urgent info that nothing holds up leaves at once beside a transfer, without a copy", () => {
  const { write } = setUp();
  write(["large"], 200_000);
  expect(write(["urgent"], 1, 3).map(([keys, bits]) => [keys, Number(bits) & inAdvance])).toEqual([["urgent", 0]]);
});

test("a node that does not pace waits for no peer, and sets no flags", () => {
  const { sender, extension, write } = setUp(null);
  extension.pacing = null;
  expect([sender.takeFlags(emptyDelta), write(["a"])]).toEqual([null, [["a", undefined]]]);
  sender.heard(paces);
  expect(sender.isPaced).toBe(false);
});

test("a leaving node asks for no receipt of a receipt", () => {
  const { sender, extension, write, sent } = setUp();
  write(["a"]);
  extension.phase = "leaving";
  sender.oweReceipt();
  expect(sent()).toEqual([["", receipt + goodbye]]);
});

test("advance copies leave together, in the order of their keys", () => {
  const { sender, sent } = setUp();
  for (const key of ["b", "c", "a", "b"]) sender.sendInAdvance(info({ key }));
  expect(sent().map(([keys]) => keys)).toEqual(["a,b,c"]);
});

test.each([
  ["a library node", paces, [5, 1, 0, 5, 3, 0]],
  ["another program", 0, [5, 5, 5, 5, 5, 5]],
])(
  "only between library nodes, a batch waits no longer than two batch delays after the last: %s",
  (_, peerFlags, expected) => {
    const { sender, environment, write } = setUp(peerFlags);
    const waitAt = (time: number) => {
      environment.elapsed = () => time;
      return sender.batchWait(5);
    };
    const whenNew = [0, 9, 11].map(waitAt);
    write(["a"]);
    expect([...whenNew, ...[16, 18, 21].map(waitAt)]).toEqual(expected);
  },
);
