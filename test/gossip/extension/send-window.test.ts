import { expect, test } from "vitest";
import { SendWindow } from "../../../src/gossip/extension/send-window.ts";

const [ms, KiB] = [1e6, 1024];

/** Sends until the window is full, and returns the bytes. */
function fill(window: SendWindow, now: number): number {
  let bytes = 0;
  for (let room = window.room(now); room > 0; room = window.room(now)) {
    window.sent(now, room, true);
    bytes += room;
  }
  return bytes;
}

/** The KiB that leave in each round trip. */
function rounds(delays: number[], window = new SendWindow(250 * ms), start = 0): number[] {
  let now = start;
  return delays.map((delay) => {
    const bytes = fill(window, now);
    now += delay * ms;
    window.confirmed(now, window.missingReceipts);
    return bytes / KiB;
  });
}

test("without queueing it grows from 16 KiB to 2 MiB, and an idle link starts again", () => {
  const window = new SendWindow(250 * ms);
  expect(rounds([1, 1, 1, 1, 1, 1], window)).toEqual([16, 64, 256, 1024, 2048, 2048]);
  expect(fill(window, 1000 * ms)).toBe(16 * KiB);
});

test("a long link still doubles", () => {
  expect(rounds([900, 900, 900])).toEqual([16, 32, 64]);
});

test("an idle link forgets its round trip, and believes one of up to four target delays", () => {
  const window = new SendWindow(1000 * ms);
  rounds([1], window);
  expect(rounds([3900, 3900, 3900], window, 5000 * ms)).toEqual([16, 32, 64]);
});

test("a queue shrinks it to what arrives in a round trip plus the target, and 4 KiB", () => {
  expect(rounds([6, 1024, 1])[2]).toBeCloseTo(64 / 4 + 4, 1);
});

test("small messages share a receipt", () => {
  const window = new SendWindow(250 * ms);
  expect([3, 3, 3, 3].map((size) => window.sent(0, size * KiB, false))).toEqual([false, false, true, false]);
});

test.each([
  [4, 4],
  [5, 0],
])("with 8 and %i KiB in flight, %i KiB may follow: half a part or nothing", (sent, room) => {
  const window = new SendWindow(250 * ms);
  expect([8, sent].map((size) => window.sent(0, size * KiB, false))).toEqual([true, false]);
  expect(window.room(0)).toBe(room * KiB);
});

test.each([
  [49, 17],
  [50, 16],
  [249, 16],
  [250, 8],
])("a KiB that queues for %i ms leaves parts of %i / 2 KiB", (queueing, size) => {
  const window = new SendWindow(250 * ms);
  window.sent(0, 0, true);
  window.confirmed(10 * ms, 1);
  window.sent(10 * ms, KiB, true);
  window.confirmed((20 + queueing) * ms, 1);
  expect(window.room((270 + queueing) * ms)).toBe((size / 2) * KiB);
});
