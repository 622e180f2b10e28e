import { expect, test } from "vitest";
import { ArrivalLog } from "../../../src/measure/recording/arrival-log.ts";
import { groupOf } from "../../../src/measure/updates/key-group.ts";
import { pairsOf, plain, relayed, us, version } from "../rig.ts";

const logOf = (capacity: number, more = {}) =>
  new ArrivalLog(capacity, { isMeasured: () => false, prefixOf: groupOf, versions: 0, prefixes: 3, ...more });

/** Node 1 publishes the keys at the times 0, 1, 2 and so on. */
function publish(log: ArrivalLog, keys: string[]) {
  const infos = keys.map((key, time) => version(key, 1, time));
  for (const [time, info] of infos.entries()) log.stored(time, 1, info);
  return infos;
}

test("arrivals are grouped by version, with their senders and delays", () => {
  const log = logOf(99);
  const [old, other, next] = [
    version("a", 1, 1, { ttlStamp: 9 * us }),
    version("b", 2, 2),
    version("a", 1, 3, { ttlStamp: 0 }),
  ];
  log.stored(1 * us, 1, old);
  log.stored(2 * us, 2, other);
  log.stored(3 * us, 1, next);
  log.stored(5 * us, 2, relayed(old));
  log.stored(6 * us, 2, relayed(next));
  log.stored(8 * us, 1, relayed(old, 2));
  log.stored(9 * us, 3, version("unpublished", 1, 0));
  expect(plain(log.columns())).toEqual({
    keys: ["a", "b"],
    versionKey: [0, 1, 0],
    versionOrigin: [1, 2, 1],
    versionTime: [1000, 2000, 3000],
    versionTtl: [8001, 0, 1],
    versionArrivals: [3, 1, 2],
    arrivalNode: [1, 2, 1, 2, 1, 2],
    arrivalFrom: [0, 1, 2, 0, 0, 1],
    arrivalDelayUs: [0, 4, 7, 0, 0, 3],
  });
});

test("an expiry that is too far away to store counts as none", () => {
  const log = logOf(9);
  log.stored(0, 1, version("a", 1, 0, { ttlStamp: 4e15 }));
  expect(log.columns().versionTtl).toEqual([0]);
});

test("a version is followed however many newer ones there are", () => {
  const log = logOf(99);
  for (const info of publish(log, Array(10).fill("a"))) log.stored(10, 2, relayed(info));
  expect([...log.columns().versionArrivals]).toEqual(Array(10).fill(2));
});

test.for([
  ["nothing while it has room", "a a a a a a a a", [0, 1, 2, 3, 4, 5, 6, 7], 1, 1],
  ["every other version, later ones too", "a a a a a a a a a a a", [0, 2, 4, 6, 8, 10], 2, 1],
  ["every other key of each prefix", "a:1 a:2 a:3 b:1 b:2 b:3 b:4 a:4 a:5", [0, 2, 3, 5, 8], 1, 2],
  [
    "versions rather than keys if that frees a quarter",
    "a:1 a:2 a:2 a:2 a:2 a:2 a:2 a:3 a:4",
    [0, 1, 3, 5, 7, 8],
    2,
    1,
  ],
  ["versions if keys would free no more", "a a b c:1 c:2 a b:1 c:1 d", [0, 2, 3, 4, 5, 6, 8], 2, 1],
  ["keys that each have their own prefix", "a b c d e f g h i j", [0, 1, 2, 3, 5, 7, 9], 1, 2],
] as const)("a log of eight arrivals drops %s", ([, published, kept, versions, keys]) => {
  const log = logOf(8);
  publish(log, published.split(" "));
  expect([log.columns().versionTime, log.thinned]).toEqual([kept, { versions, keys }]);
});

test("arrivals before and after a thinning stay with their versions", () => {
  const log = logOf(6);
  const infos = publish(log, Array(5).fill("a"));
  for (const [index, node] of pairsOf("1-2 2-3 2-4 3-5 4-6")) log.stored(node * us, node, relayed(infos[index]));
  expect(plain(log.columns())).toMatchObject({
    versionArrivals: [1, 3, 2],
    arrivalNode: [1, 1, 3, 4, 1, 6],
    arrivalDelayUs: [0, 0, 3, 4, 0, 6],
  });
});

test("thinning spares the first versions of a prefix's first measured key", () => {
  const log = logOf(11, { isMeasured: (key: string) => key !== "a:1", versions: 3 });
  publish(log, "a:1 a:1 a:2 a:3 a:3 a:2 a:2 a:2 a:2 a:2 a:2 a:2".split(" "));
  expect(log.columns().versionTime).toEqual([0, 2, 3, 5, 6, 8, 10]);
});

test("a log that cannot be thinned stops recording", () => {
  const log = logOf(2);
  const [info] = publish(log, ["a"]);
  for (const node of [2, 3, 4, 5]) log.stored(1, node, relayed(info));
  expect([...log.columns().arrivalNode]).toEqual([1, 2, 3]);
});
