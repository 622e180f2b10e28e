import { expect, test } from "vitest";
import { delaysOf, sumOfDelays } from "../../../src/tools/explain/probes/delays.ts";

const passing = (text: string) =>
  text.split(", ").map((part) => ({ time: Number.parseInt(part, 10), waypoint: part.replace(/\d+ /, "") }));
const way = { storedAt: 0, upAt: 0, connectedAt: 0, sentAt: 0, waypoints: [] };

test("each stretch between two waypoints is charged to its cause", () => {
  const waypoints = passing(
    "10 begun, 15 processed, 21 accepted, 28 put, 36 departed, 55 arrived, 60 departed, 66 arrived, 78 taken in, 91 delivered, 105 read, 120 begun",
  );
  expect(delaysOf({ ...way, upAt: 1, connectedAt: 3, sentAt: 6, waypoints, receivedAt: 136 }, 9)).toEqual({
    down: 1,
    unconnected: 2,
    waiting: 3,
    senderQueue: 4,
    senderWork: 5,
    writeQuota: 6,
    blocked: 7,
    uplink: 8,
    latency: 9,
    variation: 10,
    retransmission: 11,
    downlink: 12,
    ordering: 13,
    unread: 14,
    receiverQueue: 15,
    receiverWork: 16,
  });
});

test("only the variation can be negative", () => {
  const waypoints = passing("1 begun, 9 arrived");
  expect(delaysOf({ ...way, upAt: 5, connectedAt: 7, sentAt: 2, waypoints, receivedAt: 9 }, 10)).toEqual({
    down: 2,
    latency: 10,
    variation: -3,
  });
});

test("a message that never crosses the network has no latency", () => {
  expect(delaysOf({ ...way, waypoints: passing("1 begun"), receivedAt: 3 }, 10)).toEqual({
    senderQueue: 1,
    receiverWork: 2,
  });
});

test("delays add up by cause", () => {
  expect(sumOfDelays([{ down: 1, latency: 2 }, { latency: 4 }])).toEqual({ down: 1, latency: 6 });
});
