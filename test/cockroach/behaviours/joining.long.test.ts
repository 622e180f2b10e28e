import { expect, test } from "vitest";
import { metrics, small } from "./support.ts";

test.each(small)("E1: refusals stop when all nodes have joined through one address (%i nodes, seed %i)", (...run) => {
  const { refused, forwarded, last, late, membership } = metrics(1, "version 2.1", run);
  expect(refused).toBeGreaterThan(0);
  expect(forwarded).toBeGreaterThan(0);
  expect(late).toBe(0);
  expect(last).toBeLessThan(2);
  expect(membership).toBeLessThan(2);
});

test.each(small)("E2: the fewer incoming slots, the more refusals (%i nodes, seed %i)", (...run) => {
  const [fewer, equal, spare] = ["one incoming slot fewer", "as many", "two more"].map((setting) =>
    metrics(2, setting, run),
  );
  expect(fewer!.refused).toBeGreaterThan(equal!.refused);
  expect(equal!.refused).toBeGreaterThan(spare!.refused);
  expect([equal!.late, spare!.late]).toEqual([0, 0]);
});

test("E2: with one incoming slot too few, surplus connections are refused until the end; with enough slots, all are accepted", () => {
  const run = [64, 1] as const;
  expect(metrics(2, "one incoming slot fewer", run).late).toBeGreaterThan(100);
  expect(metrics(2, "as many", run).late).toBe(0);
});

test("E2: up to 64 nodes, a fourth-root limit causes more refusals than a cube-root limit, and both end", () => {
  for (const seed of [1, 2, 3]) {
    const [four, three] = ["root 4", "root 3"].map((setting) => metrics(2, setting, [64, seed]));
    expect(four!.refused).toBeGreaterThan(1.2 * three!.refused);
    expect([four!.late, three!.late]).toEqual([0, 0]);
  }
});

test.each(small)(
  "E6: after joining, the overlay is a tree plus one connection dialled by node 1 (%i nodes, seed %i)",
  (...run) => {
    const { surplus, byFirst, late } = metrics(6, "no limit", run);
    expect(surplus).toBeGreaterThanOrEqual(0);
    expect(surplus).toBeLessThanOrEqual(byFirst);
    expect(byFirst).toBeLessThanOrEqual(1);
    expect(late).toBe(0);
  },
);

test("E6: the five-hop limit adds connections once the tree is deeper, and only while nodes join", () => {
  for (const seed of [1, 2, 3]) {
    expect(metrics(6, "five hops", [9, seed])).toMatchObject({ tightened: 0, late: 0 });
    const { surplus, late } = metrics(6, "five hops", [27, seed]);
    expect(surplus).toBeGreaterThan(5);
    expect(late).toBe(0);
  }
});
