import { expect, test } from "vitest";
import { Random } from "../../../src/kernel/random.ts";
import { TransmitQueue } from "../../../src/protocols/memberlist/transmit-queue.ts";

type Named = { name: string; bytes: Uint8Array };
const named = (name: string, length = 10): Named => ({ name, bytes: new Uint8Array(length) });

function queueOf() {
  const counts = { evictions: 0 };
  const queue = new TransmitQueue<Named>(0, () => counts.evictions++);
  const take = (room = 1000, limit = 4) => {
    const packet: Named[] = [];
    queue.fill(packet, room, limit);
    return packet.map(({ name }) => name);
  };
  return { queue, take, counts };
}

test("messages leave by fewest transmissions, then longest, then newest; those that do not fit are skipped", () => {
  const { queue, take } = queueOf();
  for (const [slot, message] of [named("old"), named("long", 20), named("new"), named("huge", 99)].entries())
    queue.put(slot, message);
  expect([take(34), take(34), take(33)]).toEqual([
    ["long", "new"],
    ["old", "long"],
    ["new", "old"],
  ]);
});

test("a message leaves with its last transmission, and a newer one in its slot starts over", () => {
  const { queue, take } = queueOf();
  queue.put(5, named("first"));
  take(100, 2);
  queue.put(5, named("second"));
  expect([take(100, 2), take(100, 2), take(100, 2), queue.size]).toEqual([["second"], ["second"], [], 0]);
});

test("serial numbers start over while all messages are out for a packet, so that one can evict another", () => {
  const { queue, take, counts } = queueOf();
  queue.put(1, named("victim"));
  take();
  queue.put(2, named("twin"));
  expect([take(12), take(), counts.evictions]).toEqual([["twin"], ["twin"], 1]);
});

test("it behaves as a sorted list does, under random use", () => {
  const random = new Random("queue");
  const { queue, take, counts } = queueOf();
  type Entry = { slot: number; message: Named; serial: number; transmits: number };
  const order = (a: Entry, b: Entry) =>
    a.transmits - b.transmits || b.message.bytes.length - a.message.bytes.length || b.serial - a.serial;
  let [list, serial] = [[] as Entry[], 0];
  const insert = (entry: Entry) => {
    list = [...list.filter((other) => order(other, entry) !== 0), entry].sort(order);
  };
  const remove = (entry: Entry) => {
    list = list.filter((other) => other !== entry);
    if (list.length === 0) serial = 0;
  };
  for (let step = 0; step < 3000; step++) {
    if (random.uniform() < 0.6) {
      const entry = {
        slot: random.below(30),
        message: named(`${step}`, 10 + random.below(2)),
        serial: ++serial,
        transmits: 0,
      };
      for (const old of list.filter(({ slot }) => slot === entry.slot)) remove(old);
      insert(entry);
      queue.put(entry.slot, entry.message);
      continue;
    }
    const room = random.below(step % 600 < 300 ? 50 : 300);
    let left = room;
    const taken = list.filter(({ message: { bytes } }) => {
      if (bytes.length + 2 > left) return false;
      left -= bytes.length + 2;
      return true;
    });
    taken.forEach(remove);
    for (const entry of taken) if (++entry.transmits < 4) insert(entry);
    expect([take(room), queue.size, queue.disorder()]).toEqual([
      taken.map(({ message }) => message.name),
      list.length,
      null,
    ]);
  }
  expect(counts.evictions).toBeGreaterThan(10);
});
