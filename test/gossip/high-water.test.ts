import { describe, expect, test } from "vitest";
import { type Stamp, stampEntryLength, unset } from "../../src/gossip/stamp.ts";
import { HighWater } from "../../src/gossip/store/high-water.ts";
import { PeerViews } from "../../src/gossip/store/peer-view.ts";
import { emptyDelta } from "../../src/gossip/store/records/info-table.ts";
import { IntList } from "../../src/gossip/store/records/int-list.ts";
import type { MessageId } from "../../src/gossip/store/records/message-records.ts";
import { type StampMapId, StampMaps } from "../../src/gossip/store/records/stamp-maps.ts";
import { encodeStamps } from "../../src/gossip/wire/encoded-stamps.ts";
import { FullStamps, StampList } from "../../src/gossip/wire/message-stamps.ts";
import { makeResponse, type Response } from "../../src/gossip/wire/messages.ts";
import fc, { cases, endless } from "../property.ts";
import { CheckedArena } from "./checked-arena.ts";
import { arbitraryStamp } from "./messages-support.ts";
import { makeStore, v21 } from "./support.ts";

type Model = Map<number, Stamp>;

const raise = (model: Model, nodeId: number, stamp: Stamp) => {
  if (nodeId !== 0 && stamp > (model.get(nodeId) ?? unset)) model.set(nodeId, stamp);
};
const sorted = (model: Model) => [...model].sort((a, b) => a[0] - b[0]);

const nodeId = fc.oneof(
  fc.nat(6),
  fc.constantFrom(0, 127, 128, 16_383, 16_384, 65_535, 65_536, 200_000, -1, -(2 ** 31)),
);
const stamp = fc.oneof(fc.nat(20), fc.integer({ min: -1000, max: 2 ** 50 }), arbitraryStamp);
/** Either a stamp that is raised, or a message that goes out. */
const step = fc.oneof(
  { weight: 3, arbitrary: fc.record({ nodeId, stamp }) },
  { weight: 1, arbitrary: fc.constant("message" as const) },
);
const steps = fc.array(step, { maxLength: 60 });

function entriesOf(maps: StampMaps, map: StampMapId) {
  const nodeIds = new IntList();
  maps.findAbove(map, unset, nodeIds);
  expect(nodeIds.length).toBe(maps.sizeOf(map));
  return Array.from(nodeIds.values().sort(), (id) => [id, maps.get(map, id)]);
}

/** A node's stamps, with both ends of its streams. */
function sender(highWaterStamps: "full" | "delta") {
  const { store, records } = makeStore();
  const identity = { address: "", clusterId: new Uint8Array(16) };
  const views = new PeerViews({ store, records, identity, options: { ...v21, highWaterStamps } });
  const stampsOf = (message: MessageId) => records.view<Response>(message, views).stamps;
  return {
    highWater: store.highWater,
    stampsOf,
    /** As it would be decoded. */
    messageWith: (entries: StampList["changes"]) =>
      records.keep(makeResponse({ kind: "response-ack", nodeId: 1, stamps: new StampList(entries) })),
    stream() {
      const [near, far] = [views.open(), views.open()];
      return {
        next: () => views.compose(near, "response-ack", emptyDelta),
        /** Returns what the receiver knows then. */
        deliver(message: MessageId) {
          views.learn(far, message);
          return entriesOf(records.stampMaps, far);
        },
      };
    },
  };
}

describe("a map of stamps", () => {
  function checkRaises(raises: readonly { nodeId: number; stamp: Stamp }[]): void {
    const maps = new StampMaps(() => new CheckedArena());
    const map = maps.create();
    const model: Model = new Map();
    for (const { nodeId, stamp } of raises) {
      const before = model.get(nodeId);
      raise(model, nodeId, stamp);
      expect(maps.lacks(map, nodeId, stamp)).toBe(stamp > (before ?? unset));
      expect(maps.ratchet(map, nodeId, stamp)).toBe(model.get(nodeId) !== before);
      expect(maps.get(map, nodeId)).toBe(model.get(nodeId) ?? unset);
    }
    expect(entriesOf(maps, map)).toEqual(sorted(model));
    maps.free(map);
    expect(maps.size).toBe(0);
  }

  test("is a map whose values only increase, and ignores node 0 (S8)", async () => {
    await fc.assert(fc.property(fc.array(fc.record({ nodeId, stamp })), checkRaises));
  });

  test("behaves the same when it grows from few nodes to many", { tags: "slow" }, async () => {
    const ids = fc.uniqueArray(fc.integer({ min: 1, max: 400 }), { minLength: 100, maxLength: 400 });
    await fc.assert(
      fc.property(ids, fc.array(fc.nat(399)), (ids, again) => {
        const all = [...ids, ...again.map((at) => ids[at % ids.length]!)];
        // A bigint now and then.
        checkRaises(all.map((nodeId, time) => ({ nodeId, stamp: time % 7 === 0 ? 2n ** 60n + BigInt(time) : time })));
      }),
      { numRuns: cases(50) },
    );
  });
});

test("a single high node id takes no row, and is gone with its map", () => {
  const maps = new StampMaps();
  const map = maps.create();
  maps.ratchet(map, 60_000, 1);
  expect([maps.get(map, 60_000), maps.size]).toEqual([1, 1]);
  maps.free(map);
  expect(maps.get(maps.create(), 60_000)).toBe(unset);
});

describe.each(["full", "delta"] as const)("HighWater with %s stamps", (kind) => {
  const full = kind === "full";

  test.each(["records", "bytes"])("message by message, as %s, tells the receiver all", async (form) => {
    await fc.assert(
      fc.property(steps, (steps) => {
        const { highWater, stream, stampsOf, messageWith } = sender(kind);
        const { next, deliver } = stream();
        const model: Model = new Map();
        let atLastMessage: Model = new Map();
        for (const what of steps) {
          if (what !== "message") {
            highWater.ratchet(what.nodeId, what.stamp);
            raise(model, what.nodeId, what.stamp);
            continue;
          }
          const message = next();
          const sent = stampsOf(message);
          const changed = sorted(model).filter(([id, stamp]) => atLastMessage.get(id) !== stamp);
          const carried = full ? sorted(model) : changed;
          expect(sent.entries()).toEqual(carried);
          expect(sent.count).toBe(carried.length);
          expect(sent.length).toBe(carried.reduce((sum, [id, stamp]) => sum + stampEntryLength(id, stamp), 0));
          expect(sent.changes.length).toBe(changed.length);
          atLastMessage = new Map(model);
          expect(deliver(form === "records" ? message : messageWith(sent.entries()))).toEqual(sorted(model));
        }
        for (const [id, stamp] of model) expect(highWater.get(id)).toBe(stamp);
      }),
      { numRuns: cases(300) },
    );
  });

  test("messages can be merged long after they were sent, and streams are independent of each other", async () => {
    await fc.assert(
      fc.property(steps, endless(fc.nat(1)), (steps, choices) => {
        const { highWater, stream } = sender(kind);
        const streams = [stream(), stream()];
        const model: Model = new Map();
        const sent = steps.flatMap((what) => {
          const { next, deliver } = streams[choices.next().value!]!;
          if (what === "message") return [{ deliver, message: next(), expected: sorted(model) }];
          highWater.ratchet(what.nodeId, what.stamp);
          raise(model, what.nodeId, what.stamp);
          return [];
        });
        for (const { deliver, message, expected } of sent) expect(deliver(message)).toEqual(expected);
      }),
    );
  });
});

test("merging is idempotent and commutative (S8)", async () => {
  const list = fc.uniqueArray(fc.tuple(nodeId, stamp), { selector: ([id]) => id, maxLength: 10 });
  await fc.assert(
    fc.property(list, list, (a, b) => {
      const { stream, messageWith } = sender("full");
      const merged = (...lists: (typeof a)[]) => lists.map(messageWith).map(stream().deliver).at(-1);
      expect(merged(a, b)).toEqual(merged(b, a));
      expect(merged(a, b, a, b)).toEqual(merged(a, b));
    }),
  );
});

test("D.1 19: finds the stamps that changed since the last message", () => {
  const { highWater, stream, stampsOf } = sender("delta");
  const { next } = stream();
  const sent = () => Object.fromEntries(stampsOf(next()).entries());
  for (const node of [1, 2, 3]) highWater.ratchet(node, 10 * node);
  expect([sent(), sent()]).toEqual([{ 1: 10, 2: 20, 3: 30 }, {}]);
  for (const stamp of [21, 40, 22, 30]) highWater.ratchet(Math.floor(stamp / 10), stamp);
  expect([sent(), sent()]).toEqual([{ 2: 22, 4: 40 }, {}]);
});

test("full stamps cannot be listed once they have changed, or their node is gone", () => {
  const highWater = new HighWater();
  const stamps = new FullStamps([], highWater);
  highWater.ratchet(1, 10);
  expect(() => stamps.entries()).toThrow("before the next change");
  expect(() => stamps.encoded(3)).toThrow("before the next change");
  const last = new FullStamps([], highWater);
  highWater.dispose();
  expect(() => last.entries()).toThrow("before the next change");
});

test("stamps that are written over those before are encoded as if they were new", async () => {
  await fc.assert(
    fc.property(steps, fc.constantFrom(3, 6), (steps, field) => {
      const highWater = new HighWater();
      for (const step of steps) {
        if (step !== "message") {
          highWater.ratchet(step.nodeId, step.stamp);
          continue;
        }
        const stamps = new FullStamps([], highWater);
        expect(stamps.encoded(field)).toEqual(encodeStamps(field, stamps.entries(), stamps.length));
      }
    }),
    { numRuns: cases(200) },
  );
});
