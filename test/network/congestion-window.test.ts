import { expect, test } from "vitest";
import { Scheduler } from "../../src/kernel/scheduler.ts";
import { Cubic } from "../../src/network/tcp/cubic.ts";
import { ControlPacket } from "../../src/network/tcp/packet.ts";
import { SendQueue } from "../../src/network/tcp/send-queue.ts";
import { millisecond } from "./support.ts";

const latency = 50 * millisecond;
const roundTrip = 2 * latency;
const segment = 1500;

/** What happens after how many round trips; `send`: so many segments more, or more than may leave. */
type Event = readonly ["lost" | "timedOut", number] | readonly ["send", number, number?];
const lostAt = (trips: number): Event => ["lost", trips];
const timeoutAt = (trips: number): Event => ["timedOut", trips];
const sendAt = (trips: number, segments?: number): Event => ["send", trips, segments];

/** How many segments leave in each of the first round trips, when these things happen after so many of them. There is always more to send than may leave. */
function flights(count: number, events: readonly Event[], first = 10_000): number[] {
  const scheduler = new Scheduler();
  const sent = new Array<number>(count).fill(0);
  const leave = (bytes: number) => {
    const trip = Math.floor(scheduler.now / roundTrip);
    if (trip < count) sent[trip]! += bytes / segment;
    const arrival = scheduler.now + latency;
    scheduler.scheduleAt(arrival, () => window.acknowledgeAt(arrival + latency, window.land(bytes)));
  };
  const window = new SendQueue(
    scheduler,
    {
      senderId: 1,
      slowStartAfterIdle: true,
      roundTrip: () => roundTrip,
      isThin: false,
      isLossy: () => false,
      launch: (packet) => leave(packet.bytes),
      launchPart: (packet, bytes) => {
        packet.bytes -= bytes;
        leave(bytes);
      },
      drop: () => {},
    },
    null,
    null,
  );
  const send = (segments: number) => {
    const cost = { content: segments * segment, tls: 0, headers: 0 };
    window.send(new ControlPacket({ carrier: { arrived: () => {} }, cost, component: "handshake", onArrival: null }));
  };
  for (const [what, trips, segments] of events) {
    scheduler.scheduleAt(Math.round(trips * roundTrip), () => {
      if (what === "send") send(segments ?? 10_000);
      else window.lost(window.landed, 0);
      if (what === "timedOut") window.timedOut();
    });
  }
  send(first);
  scheduler.run(count * roundTrip - 1);
  return sent;
}

test("doubles until the first loss", () => {
  expect(flights(5, [])).toEqual([10, 20, 40, 80, 160]);
});

test("shrinks to 0.7 for a loss, and then grows by about a segment a round trip", () => {
  // 40 + 0.4 (t - 3.1 s)³ rises by 11.6 segments a second at first.
  expect(flights(7, [lostAt(2.5)])).toEqual([10, 20, 40, 28, 28, 29, 30]);
});

test("CUBIC is back at the old window after K seconds, and as far above it after 2 K as it was below (RFC 9438 4.2)", () => {
  // K³ = 0.3 × 288 / 0.4 = 216.
  const cubic = new Cubic(288 * segment, null);
  const sizes = [cubic.threshold];
  for (let trip = 0; trip < 120; trip++)
    sizes.push(cubic.grow(sizes[trip]!, sizes[trip]!, trip * roundTrip, roundTrip));
  expect([0, 60, 120].map((trip) => Math.round(sizes[trip]! / segment))).toEqual([201, 288, 374]);
});

test("shrinks once for all losses among what is in flight, and again for those after it", () => {
  expect(flights(7, [lostAt(2.5), lostAt(2.6)])).toEqual(flights(7, [lostAt(2.5)]));
  expect(flights(6, [lostAt(2.5), lostAt(3.6)])).toEqual([10, 20, 40, 28, 19, 19]);
});

test("starts again with one segment after a timeout, and doubles up to 0.7 of what it was", () => {
  expect(flights(10, [timeoutAt(3.5), sendAt(3.6)], 70)).toEqual([10, 20, 40, 1, 2, 4, 8, 16, 32, 56]);
});

test("grows by what arrives after a timeout although it was taken for lost", () => {
  expect(flights(6, [timeoutAt(2.5)])).toEqual([10, 20, 40, 28, 29, 30]);
});

test("a loss that is noticed after a timeout, among what was in flight then, changes nothing", () => {
  expect(flights(6, [timeoutAt(1.5), lostAt(1.6), sendAt(1.7)], 12)).toEqual([10, 2, 3, 6, 12, 14]);
});

test("does not grow while at most half of it is used", () => {
  expect(flights(4, [sendAt(1.5)], 5)).toEqual([5, 10, 20, 40]);
  expect(flights(4, [sendAt(1.5)], 6)).toEqual([6, 16, 32, 64]);
});

test("starts again with the initial window after a pause, and doubles up to three quarters of what it was", () => {
  // 900 segments end just below the plateau of 40, so slow start goes on to 29 instead of 28.
  expect(flights(63, [lostAt(2.5), sendAt(60)], 900).slice(60)).toEqual([10, 20, 29]);
});

test.each([
  [5, 80],
  [6, 40],
  [8, 40],
  [9, 20],
  [20, 10],
])("is after a pause until trip %i %i segments: it halves for each timeout that has passed", (trips, size) => {
  // The last of 70 segments leave in trip 2, and a timeout takes three.
  expect(flights(trips + 1, [sendAt(trips)], 70)).toEqual([10, 20, 40, ...new Array(trips - 3).fill(0), size]);
});

test("grows as long as some of its largest flight are not acknowledged", () => {
  // 10 segments at first, and 9 more for those that are acknowledged by then.
  expect(flights(2, [sendAt(0.5, 4), sendAt(1.1, 1), sendAt(1.8)], 5)).toEqual([9, 19]);
});
