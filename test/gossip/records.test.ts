import { describe, expect, test } from "vitest";
import { hopsLimit } from "../../src/gossip/info.ts";
import type { Stamp } from "../../src/gossip/stamp.ts";
import { Arena, ArenaFullError, blockLength, lineWords } from "../../src/gossip/store/records/arena.ts";
import { Records } from "../../src/gossip/store/records/records.ts";
import type { GossipMessage } from "../../src/gossip/wire/messages.ts";
import fc from "../property.ts";
import { CheckedArena } from "./checked-arena.ts";
import { connectedNode, responseFrom } from "./conversation.ts";
import { arbitraryRequest, arbitraryResponse, arbitraryStamp } from "./messages-support.ts";
import { info } from "./support.ts";

test.each([Arena, CheckedArena])("records of %o keep their contents while others come and go", async (Class) => {
  const step = fc.oneof(fc.record({ words: fc.integer({ min: 3, max: 300 }), stamp: arbitraryStamp }), fc.nat());
  await fc.assert(
    fc.property(fc.array(step, { maxLength: 300, size: "max" }), (steps) => {
      const arena = new Class<number>();
      const live: { id: number; words: number; stamp: Stamp }[] = [];
      for (const step of steps) {
        if (typeof step === "number") {
          for (const { id, words } of live.splice(step % (live.length + 9), 1)) arena.free(id, words);
          continue;
        }
        const id = arena.allocate(step.words);
        arena.setStamp(id, 0, step.stamp);
        for (let field = 2; field < step.words; field++) arena.setInt(id, field, id);
        live.push({ id, ...step });
      }
      expect(arena.size).toBe(live.length);
      expect(live.map(({ id, words }) => ({ id: arena.int(id, words - 1), words, stamp: arena.stamp(id, 0) }))).toEqual(
        live,
      );
    }),
    { numRuns: 20 },
  );
});

test("a block wastes less than a third of its lines, and the one freed last is reused first", () => {
  const lines = Array.from({ length: 17 }, (_, before) => blockLength(before * lineWords + 1) / lineWords);
  expect(lines).toEqual([1, 2, 3, 4, 6, 6, 8, 8, 12, 12, 12, 12, 16, 16, 16, 16, 24]);
  const arena = new Arena<number>();
  const ids = [arena.allocate(16), arena.allocate(16)];
  for (const id of ids) arena.free(id, 16);
  expect([arena.allocate(1), arena.allocate(1)]).toEqual(ids.toReversed());
});

test("an arena refuses a record beyond its limit, and stays usable", () => {
  const arena = new Arena<number>();
  const first = arena.allocate(1);
  expect(() => arena.allocate(2 ** 31 - 1)).toThrow(ArenaFullError);
  expect(arena.allocate(1)).toBe(first + lineWords);
});

test("records announce their total size before they grow, and stay usable if that is refused", () => {
  const limit = 1_000_000;
  const totals: number[] = [];
  const { messages, stampMaps } = new Records({
    onGrowth(bytes) {
      if (bytes > limit) throw new Error("no room");
      totals.push(bytes);
    },
  });
  // 64 bytes each.
  const maps = Array.from({ length: 4000 }, () => stampMaps.create());
  const ofMaps = Math.max(...totals);
  expect(ofMaps).toBeGreaterThan(64 * maps.length);
  expect(ofMaps).toBeLessThanOrEqual(2 * 64 * (maps.length + 1));

  // This message would fit by itself: 8 bytes an info, and as much again to grow into.
  expect(() => messages.create("request-delta", 1, 49_000, 0)).toThrow("no room");
  expect(messages.infoCountOf(messages.create("request-delta", 1, 1000, 0))).toBe(1000);
  expect(totals.at(-1)).toBeGreaterThan(ofMaps + 8 * 1000);
});

describe("a checked arena", () => {
  test("rejects each use of a freed record, even when its block has been reused", () => {
    const arena = new CheckedArena<number>();
    const id = arena.allocate(4);
    const index = arena.indexOf(id);
    const uses = [
      () => arena.int(id, 0),
      () => arena.setInt(id, 0, 1),
      () => arena.stamp(id, 0),
      () => arena.setStamp(id, 0, 1),
      () => arena.indexOf(id),
      () => arena.free(id, 4),
    ];
    arena.free(id, 4);
    for (const use of uses) expect(use).toThrow("after it was freed");
    let other = arena.allocate(4);
    for (let left = 100; left > 0 && arena.indexOf(other) !== index; left--) {
      arena.free(other, 4);
      other = arena.allocate(4);
    }
    expect(arena.indexOf(other)).toBe(index);
    for (const use of uses) expect(use).toThrow("after it was freed");
  });

  test("rejects fields that a record does not have, and does not start it with zeros", () => {
    const arena = new CheckedArena<number>();
    const id = arena.allocate(3);
    expect(arena.int(id, 2)).not.toBe(0);
    expect(() => arena.int(id, 3)).toThrow("no word 3");
    expect(() => arena.int(id, -1)).toThrow("no word -1");
    expect(() => arena.double(id, 2)).toThrow("no word 3");
    expect(() => arena.double(id, 1)).toThrow("cannot begin at word 1");
    expect(() => arena.free(id, 4)).toThrow("freed as one of 4");
  });
});

test.each([0, hopsLimit - 20])("S5: hops are counted from %i on, beyond those that fit into an id", (first) => {
  const { infos } = new Records({ isChecked: true });
  let held = infos.create(info({ key: "a" }).record, first);
  for (let more = 1; more <= 40; more++) {
    const next = infos.relayed(held);
    infos.release(held);
    held = next;
    expect([infos.hopsOf(held), infos.size]).toEqual([Math.min(first + more, hopsLimit), 1]);
  }
});

describe("the view of a message", () => {
  const contentOf = (message: GossipMessage) => {
    const { kind, nodeId, identity, alternate, delta, stamps } = message;
    const sizes = [message.length, message.lengths, message.infoCount, message.stampCount, message.changeCount];
    const entries = delta.map((info, place) => [
      message.keyIndexAt(place) === info.keyIndex,
      message.entryLengthAt(place),
    ]);
    return { kind, nodeId, identity, alternate, delta, stamps, sizes, entries };
  };

  test("A.4: shows what was written", async () => {
    const records = new Records({ isChecked: true });
    await fc.assert(
      fc.property(fc.oneof(arbitraryRequest("v2"), arbitraryResponse("v2")), (message) => {
        const id = records.keep(message);
        expect(contentOf(records.view(id, null))).toEqual(contentOf(message));
        records.messages.release(id);
        expect(records.sizes).toEqual({ facts: 0, messages: 0, stamps: 0 });
      }),
    );
  });

  test("throws in checked mode once another is shown", () => {
    const records = new Records({ isChecked: true });
    const first = records.view(records.keep(responseFrom(2)), null);
    records.view(records.keep(responseFrom(3)), null);
    for (const part of ["nodeId", "length", "infoCount"] as const)
      expect(() => first[part]).toThrow("after it was freed");
  });

  test("has the identity in a later Request only while it is sent", () => {
    const { node, stream } = connectedNode();
    const { records } = node;
    expect.assertions(2);
    stream.send = (message) => {
      expect(message.identity?.address).toBe("host1:26257");
      expect(() => records.view(records.keep(message), null).identity).toThrow("only while it is sent");
    };
    node.publish("a", new Uint8Array());
  });
});
