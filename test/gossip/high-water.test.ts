import { describe, expect, test } from "vitest";
import { encodeStamps } from "../../src/gossip/encoded-stamps.ts";
import { HighWater, StampList, type Stamps } from "../../src/gossip/high-water.ts";
import type { LogReader } from "../../src/gossip/log.ts";
import { type Stamp, stampEntryLength, unset } from "../../src/gossip/stamp.ts";
import { StampMap } from "../../src/gossip/stamp-map.ts";
import fc, { cases } from "../property.ts";
import { arbitraryStamp } from "./messages-support.ts";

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

/** Bytes as they would come: without a place in anybody's log. */
const received = (stamps: Stamps) => new StampList([...stamps.entries()]);

/** Returns a function that gives the stamps for the next message of a new stream. */
function streamOf(highWater: HighWater, isFull: boolean): () => Stamps {
  let reader: LogReader | null = null;
  return () => {
    if (reader !== null) return highWater.next(reader, isFull);
    reader = highWater.changes.open();
    return highWater.all();
  };
}

describe("StampMap", () => {
  test("takes the later of two stamps for each node from another map", () => {
    const mapOf = (model: Model) => {
      const map = new StampMap();
      for (const [nodeId, stamp] of model) map.ratchet(nodeId, stamp);
      return map;
    };
    const raises = fc.array(fc.tuple(nodeId, stamp), { maxLength: 20 });
    fc.assert(
      fc.property(raises, raises, (ours, theirs) => {
        const [mine, other]: [Model, Model] = [new Map(), new Map()];
        for (const [id, stamp] of ours) raise(mine, id, stamp);
        for (const [id, stamp] of theirs) raise(other, id, stamp);
        const map = mapOf(mine);
        map.ratchetAll(mapOf(other));
        for (const [id, stamp] of other) raise(mine, id, stamp);
        expect(map.entries()).toEqual(sorted(mine));
      }),
    );
  });

  test("is a map whose values only increase, and ignores node 0 (S8)", () => {
    fc.assert(
      fc.property(fc.array(fc.record({ nodeId, stamp })), (raises) => {
        const map = new StampMap();
        const model: Model = new Map();
        for (const { nodeId, stamp } of raises) {
          const before = model.get(nodeId);
          raise(model, nodeId, stamp);
          expect(map.lacks(nodeId, stamp)).toBe(stamp > (before ?? unset));
          expect(map.ratchet(nodeId, stamp)).toBe(model.get(nodeId) !== before);
          expect(map.get(nodeId)).toBe(model.get(nodeId) ?? unset);
        }
        expect(map.entries()).toEqual(sorted(model));
      }),
    );
  });

  test("behaves the same when it grows from few nodes to many", { tags: "slow" }, () => {
    const ids = fc.uniqueArray(fc.integer({ min: 1, max: 400 }), { minLength: 100, maxLength: 400 });
    fc.assert(
      fc.property(ids, fc.array(fc.nat(399)), (ids, again) => {
        const map = new StampMap();
        const model: Model = new Map();
        for (const [time, id] of [...ids, ...again.map((at) => ids[at % ids.length]!)].entries()) {
          // A bigint now and then.
          const stamp = time % 7 === 0 ? 2n ** 60n + BigInt(time) : time;
          raise(model, id, stamp);
          map.ratchet(id, stamp);
          expect(map.get(id)).toBe(model.get(id));
        }
        expect(map.entries()).toEqual(sorted(model));
      }),
      { numRuns: cases(50) },
    );
  });
});

test("a single high node id does not allocate space for the others", () => {
  const before = process.memoryUsage().heapUsed;
  const maps = Array.from({ length: 200 }, () => new StampMap());
  for (const map of maps) map.ratchet(60_000, 1);
  // An array of 60,000 numbers in each would be 96 MB.
  expect(process.memoryUsage().heapUsed - before).toBeLessThan(20e6);
  expect(maps.every((map) => map.get(60_000) === 1)).toBe(true);
});

describe.each(["full", "delta"] as const)("HighWater with %s stamps", (kind) => {
  const full = kind === "full";

  test.each([
    ["as objects", (stamps: Stamps) => stamps],
    ["as bytes", received],
  ])("message by message, %s, tells the receiver all", (_, travel) => {
    fc.assert(
      fc.property(steps, (steps) => {
        const highWater = new HighWater();
        const model: Model = new Map();
        const remote = new StampMap();
        let atLastMessage: Model = new Map();
        const next = streamOf(highWater, full);
        for (const what of steps) {
          if (what !== "message") {
            highWater.ratchet({ nodeId: what.nodeId, originStamp: what.stamp });
            raise(model, what.nodeId, what.stamp);
            continue;
          }
          const sent = next();
          const carried = full ? sorted(model) : sorted(model).filter(([id, stamp]) => atLastMessage.get(id) !== stamp);
          expect(sent.entries()).toEqual(carried);
          expect(sent.count).toBe(carried.length);
          expect(sent.length).toBe(carried.reduce((sum, [id, stamp]) => sum + stampEntryLength(id, stamp), 0));
          expect(sent.changed).toBe([...model].filter(([id, stamp]) => atLastMessage.get(id) !== stamp).length);
          atLastMessage = new Map(model);
          const message: Stamps = travel(sent);
          message.mergeInto(remote);
          expect(remote.entries()).toEqual(sorted(model));
        }
        for (const [id, stamp] of model) expect(highWater.get(id)).toBe(stamp);
      }),
      { numRuns: cases(300) },
    );
  });

  test("messages can be merged long after they were sent, in order", () => {
    fc.assert(
      fc.property(steps, (steps) => {
        const highWater = new HighWater();
        const next = streamOf(highWater, full);
        const messages: { stamps: Stamps; model: Model }[] = [];
        const model: Model = new Map();
        for (const what of steps) {
          if (what === "message") {
            const stamps = next();
            messages.push({ stamps, model: new Map(model) });
          } else {
            highWater.ratchet({ nodeId: what.nodeId, originStamp: what.stamp });
            raise(model, what.nodeId, what.stamp);
          }
        }
        const remote = new StampMap();
        for (const { stamps, model } of messages) {
          stamps.mergeInto(remote);
          expect(remote.entries()).toEqual(sorted(model));
        }
      }),
    );
  });

  test("streams are independent of each other", () => {
    const highWater = new HighWater();
    highWater.ratchet({ nodeId: 1, originStamp: 10 });
    const [nextA, nextB] = [streamOf(highWater, full), streamOf(highWater, full)];
    nextA();
    highWater.ratchet({ nodeId: 2, originStamp: 20 });
    const b = nextB();
    highWater.ratchet({ nodeId: 1, originStamp: 11 });
    const a2 = nextA();
    const b2 = nextB();
    expect(a2.entries()).toEqual([
      [1, 11],
      [2, 20],
    ]);
    expect(b2.entries()).toEqual(
      full
        ? [
            [1, 11],
            [2, 20],
          ]
        : [[1, 11]],
    );
    const remote = new StampMap();
    b.mergeInto(remote);
    b2.mergeInto(remote);
    expect(remote.entries()).toEqual([
      [1, 11],
      [2, 20],
    ]);
  });
});

test("merging is idempotent and commutative (S8)", () => {
  const list = fc.uniqueArray(fc.tuple(nodeId, stamp), { selector: ([id]) => id, maxLength: 10 });
  fc.assert(
    fc.property(list, list, (a, b) => {
      const merged = (...lists: (typeof a)[]) => {
        const map = new StampMap();
        for (const entries of lists) new StampList(entries).mergeInto(map);
        return map.entries();
      };
      expect(merged(a, b)).toEqual(merged(b, a));
      expect(merged(a, b, a, b)).toEqual(merged(a, b));
    }),
  );
});

test("D.1 19: finds the stamps that changed since the last message, and merges them in full", () => {
  const highWater = new HighWater();
  const next = streamOf(highWater, false);
  for (const [node, stamp] of [
    [1, 10],
    [2, 20],
    [3, 30],
  ] as const)
    highWater.ratchet({ nodeId: node, originStamp: stamp });
  expect(next().entries()).toEqual([
    [1, 10],
    [2, 20],
    [3, 30],
  ]);
  expect(next().entries()).toEqual([]);
  for (const [node, stamp] of [
    [2, 21],
    [4, 40],
    [2, 22],
    [3, 30],
  ] as const)
    highWater.ratchet({ nodeId: node, originStamp: stamp });
  const changed = [
    [2, 22],
    [4, 40],
  ];
  expect(next().entries()).toEqual(changed);
  expect(next().entries()).toEqual([]);
});

test("full stamps cannot be listed once they have changed", () => {
  const highWater = new HighWater();
  const stamps = highWater.next(highWater.changes.open(), true);
  highWater.ratchet({ nodeId: 1, originStamp: 10 });
  expect(() => stamps.entries()).toThrow("before the next change");
  expect(() => stamps.encoded(3)).toThrow("before the next change");
});

test("stamps that are written over those before are encoded as if they were new", () => {
  fc.assert(
    fc.property(steps, fc.constantFrom(3, 6), (steps, field) => {
      const highWater = new HighWater();
      for (const step of steps) {
        if (step !== "message") {
          highWater.ratchet({ nodeId: step.nodeId, originStamp: step.stamp });
          continue;
        }
        const stamps = highWater.next(highWater.changes.open(), true);
        expect(stamps.encoded(field)).toEqual(encodeStamps(field, stamps.entries(), stamps.length));
        expect(stamps.encoded(field)).toEqual(highWater.all().encoded(field));
      }
    }),
    { numRuns: cases(200) },
  );
});
