import { expect, test, vi } from "vitest";
import { Ephemerals } from "../../../src/node/app/store/ephemerals.ts";
import { ownerOf } from "../../../src/node/app/store/ownership.ts";
import fc from "../../property.ts";
import { isRelease } from "../../tier.ts";
import { withOlderRecords } from "../app/older-records.ts";
import { unreachedBy } from "./coverage.ts";
import { ephemeralHistories, histories, longAbsences, problemsOf } from "./history.ts";

// HISTORIES=20000 PROPERTY_SEED=7 tries more and others. A failure is shrunk, and printed as a history.
const count = Number(process.env.HISTORIES ?? (isRelease ? 5000 : 150));

test("random histories keep the contract", { timeout: 3_600_000 }, async () => {
  const all = fc.oneof({ arbitrary: histories, weight: 9 }, { arbitrary: longAbsences, weight: 1 });
  const property = fc.property(all, (history) => void expect(problemsOf(history)).toEqual([]));
  expect(await unreachedBy("writes", () => fc.assert(property, { numRuns: count }))).toEqual([]);
});

test("random histories with ephemeral values keep the contract", { timeout: 3_600_000 }, async () => {
  const property = fc.property(ephemeralHistories, (history) => void expect(problemsOf(history)).toEqual([]));
  expect(await unreachedBy("ephemeral", () => fc.assert(property, { numRuns: Math.ceil(count / 2) }))).toEqual([]);
});

test("random histories meet expect.invariants, with every message encoded", { timeout: 3_600_000 }, async () => {
  const property = fc.property(histories, (history) => void expect(problemsOf(history, true)).toEqual([]));
  await fc.assert(property, { numRuns: Math.ceil(count / 25) });
});

test("a process with the hash of the previous one is not taken for it", () => {
  using seen = vi.spyOn(Ephemerals.prototype, "memberChanged");
  const faults = [{ kind: "partition", at: 161, span: 322, node: 0, side: 0 }];
  const cluster = { nodes: 3, seed: 141, variant: "shipped", seeds: 1, lateStart: 0, endsWithRollingRestart: true };
  expect(problemsOf({ ...cluster, writes: [], faults, registers: true })).toEqual([]);
  const processes = new Map(seen.mock.calls.filter(([{ id }]) => id === 1).map(([each]) => [each.startedAt, each]));
  const [first, second] = processes.values().map(ownerOf);
  expect(second).toBe(first);
});

test("a value that was adopted during a partition of hours does not return to the side that replaced it", () => {
  withOlderRecords();
  const writes = [
    { at: 58, node: 2, key: "e", ttl: null },
    { at: 226, node: 4, key: "e", ttl: 10 },
  ];
  const faults = [
    { kind: "partition", at: 211, span: 224, node: 0, side: 91 },
    { kind: "stop", at: 199, span: 116, node: 2 },
  ];
  expect(problemsOf({ nodes: 7, seed: 3, variant: "hours", seeds: 1, lateStart: 204, writes, faults })).toEqual([]);
});

test("a node that wakes after hours does not remove a checkpoint that it has not seen", () => {
  const writes = [
    { at: 31, node: 3, key: "a", ttl: 10 },
    { at: 176, node: 4, key: "d", ttl: 1, size: 140_000 },
    { at: 196, node: 3, key: "b", ttl: null },
    { at: 240, node: 4, key: "b", ttl: 10 },
  ];
  const faults = [
    { kind: "pause", at: 218, span: 242, node: 5 },
    { kind: "clock", at: 121, span: 17, node: 4, offset: 30 },
    { kind: "gone", at: 226, span: 29, node: 3 },
  ];
  expect(problemsOf({ nodes: 6, seed: 157, variant: "hours", seeds: 2, lateStart: 162, writes, faults })).toEqual([]);
});

test("a value that was replaced before the author of a checkpoint saw it does not return", () => {
  const writes = [
    { at: 30, node: 0, key: "f", ttl: null },
    { at: 60, node: 0, key: "f", ttl: 0 },
    { at: 207, node: 0, key: "e", ttl: null },
    { at: 213, node: 1, key: "e", ttl: 10 },
  ];
  const faults = [
    { kind: "partition", at: 236, span: 73, node: 0, side: 4 },
    { kind: "partition", at: 50, span: 250, node: 1, side: 0 },
  ];
  for (let seed = 1; seed <= 10; seed++) {
    const history = { nodes: 4, seed, variant: "hours", seeds: 1, lateStart: 0, incomingSlack: 16, writes, faults };
    expect(problemsOf(history), `seed ${seed}`).toEqual([]);
  }
});

test.for([
  ["replaced", "hours", [null]],
  ["replaced and then removed", "day", [null, 0]],
  ["replaced and then removed", "hours", [null, 0]],
])("an ephemeral value that is %s while its writer is cut off keeps the contract: %s", ([, variant, ttls]) => {
  const writes = [
    { at: 1, node: 1, key: "d", ttl: null, ephemeral: true },
    ...ttls.map((ttl, index) => ({ at: 96 + 180 * index, node: 3 * index, key: "d", ttl })),
  ];
  const faults = [{ kind: "partition", at: 62, span: 388, node: 1, side: 0 }];
  expect(problemsOf({ nodes: 6, seed: 1, variant, seeds: 1, lateStart: 0, writes, faults })).toEqual([]);
});

test("subscribers lose an ephemeral value whose tombstone arrives together with a checkpoint", () => {
  const writes = [
    { at: 187, node: 0, key: "d", ttl: null, ephemeral: true },
    { at: 264, node: 3, key: "d", ttl: 1, ephemeral: true },
  ];
  const faults = [{ kind: "pause", at: 181, span: 237, node: 1 }];
  const history = { nodes: 7, seed: 414, variant: "hours", seeds: 3, lateStart: 294, registers: true, writes, faults };
  expect(problemsOf(history)).toEqual([]);
});

test.each([
  { nodes: 3, at: 101, span: 139, side: 0 },
  { nodes: 4, at: 61, span: 147, side: 84 },
])(
  "the invariants hold when $nodes nodes hear again of a dead node that they had forgotten",
  ({ nodes, at, span, side }) => {
    const faults = [
      { kind: "gone", at, span: 30, node: 1 },
      { kind: "partition", at, span, node: 0, side },
    ];
    const history = { nodes, seed: 1, variant: "hours", seeds: 1, lateStart: 0, writes: [], faults };
    expect(problemsOf(history, true)).toEqual([]);
  },
);

test("a root that accepts distant callers beyond its limit violates no invariant", () => {
  const history = { nodes: 6, seed: 366, variant: "shipped", seeds: 3, lateStart: 0, incomingSlack: 0 };
  expect(problemsOf({ ...history, writes: [], faults: [] }, true)).toEqual([]);
});
