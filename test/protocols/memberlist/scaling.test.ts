import { expect, test } from "vitest";
import { memberlistPresets } from "../../../src/protocols/memberlist/presets.ts";
import {
  pushPullPeriod,
  retransmitLimit,
  suspicionBounds,
  suspicionTimeout,
} from "../../../src/protocols/memberlist/scaling.ts";
import { memberlistTiming } from "../../../src/protocols/memberlist/timing.ts";

test("transmissions grow with the digits of the cluster's size", () => {
  expect([1, 9, 10, 99, 100, 999, 1000].map((n) => retransmitLimit(4, n))).toEqual([4, 4, 8, 8, 12, 12, 16]);
});

test("push/pull slows down with each doubling beyond 32 members", () => {
  expect([1, 32, 33, 64, 65, 128, 129].map((n) => pushPullPeriod(30, n))).toEqual([30, 30, 60, 60, 90, 90, 120]);
});

test.each([
  ["memberlist-lan", 32, [36_120, 17_129, 6020]],
  ["memberlist-lan", 128, [50_568, 23_980, 8428]],
  ["memberlist-lan", 1000, [72_000, 34_144, 12_000]],
  ["memberlist-lan", 3, [4000, 4000, 4000]],
  ["memberlist-wan", 8, [180_000, 115_398, 77_609]],
  ["memberlist-local", 8, [18_000, 3000, 3000]],
] as const)("a suspicion of %s among %i members lasts %j ms with 0, 1 and 2 confirmations", (preset, members, ms) => {
  const bounds = suspicionBounds(memberlistPresets[preset].options, members);
  expect([0, 1, 2].map((confirmations) => suspicionTimeout(bounds, confirmations) / 1e6)).toEqual(ms);
});

test("the warm-up lasts until the news of all joins is sent", () => {
  const options = { ...memberlistPresets["memberlist-lan"].options, pushPullInterval: 0, metaSize: 512 };
  // A node sends each member's metadata 12 times, in three packets of 1,400 B every 200 ms.
  const rounds = (100 * 512 * 12) / (3 * 1400);
  expect(memberlistTiming(options, { nodes: 100, updates: [] }).warmUp).toBeGreaterThan(rounds * 200e6);
});
