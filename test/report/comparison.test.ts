import { describe, expect, it } from "vitest";
import { attribute } from "../../src/report/compare/attribution.ts";
import { type Comparison, compareRecords } from "../../src/report/compare/comparison.ts";
import { changeCells, comparisonLines, formatAttribution } from "../../src/report/compare/comparison-text.ts";
import { makeRecord, makeRun } from "./make-records.ts";

type Metrics = Readonly<Record<string, number | null>>;

function compare(before: Metrics, after: Metrics, tolerances = []): Comparison {
  const fingerprint = JSON.stringify(before) === JSON.stringify(after) ? "00000000" : "11111111";
  return compareRecords(makeRecord(makeRun(1, before)), makeRecord(makeRun(1, after, fingerprint)), { tolerances });
}

/** A seed for each of these totals. */
const record = (...values: (number | null)[]) =>
  makeRecord(...values.map((value, index) => makeRun(index + 1, { "bytes.total": value }, `${value}`)));

describe("two records", () => {
  it("that are equal have no differences", () => {
    const same = compare({ "bytes.total": 5, "settled.time": null }, { "bytes.total": 5, "settled.time": null });
    expect(same).toMatchObject({ verdict: "same", sameSettings: true, seeds: [1] });
    expect([same.changes, same.unpaired, same.divergences, attribute(same)]).toEqual([[], [], [], []]);
  });

  it("differ for the better or the worse, depending on the metric", () => {
    const before = { "bytes.total": 100, "membership.share": 0.5, "overlay.edges": 10, "hops.max": 3 };
    const after = { ...before, "bytes.total": 101, "membership.share": 0.75, "overlay.edges": 9 };
    const { changes, verdict } = compare(before, after);
    expect(verdict).toBe("changed");
    expect(
      changes.map(({ metric, difference, relative, direction }) => [metric.name, difference, relative, direction]),
    ).toEqual([
      ["bytes.total", 1, 0.01, "worse"],
      ["membership.share", 0.25, 0.5, "better"],
      ["overlay.edges", -1, -0.1, "neither"],
    ]);
  });

  it("differ if something no longer happens, or happens for the first time", () => {
    const [gone] = compare({ "membership.time": 7 }, { "membership.time": null }).changes;
    expect(gone).toMatchObject({ before: null, after: null, difference: null, direction: "worse" });
    expect(compare({ "settled.time": null }, { "settled.time": 7 }).changes[0]!.direction).toBe("better");
  });

  it("are compared seed by seed", () => {
    const { changes, seeds, divergences } = compareRecords(
      record(100, 200, 300, 400, 500, null),
      record(110, 220, 300, 400, 520, 7),
    );
    expect(seeds).toEqual([1, 2, 3, 4, 5, 6]);
    expect(divergences.map(({ seed }) => seed)).toEqual([1, 2, 5, 6]);
    const [change] = changes;
    expect(change).toMatchObject({ before: 300, after: 310, difference: 10 });
    // Differences of 10, 20, 0, 0 and 20: 2.776 * 10 / sqrt(5) on either side of their mean.
    expect(change!.interval![0]).toBeCloseTo(10 - 12.4146, 2);
    // A metric that one seed has for the first time is better, however the others moved.
    expect(change!.direction).toBe("better");
    expect(compareRecords(record(1, 2), makeRecord(makeRun(2, { "bytes.total": 2 }, "2"))).seeds).toEqual([2]);
  });

  it("are neither better nor worse when seeds disagree, and have no interval with fewer than five", () => {
    const changeOf = (before: number[], after: number[]) =>
      compareRecords(record(...before), record(...after)).changes[0]!;
    expect(changeOf([10, 10], [11, 14])).toMatchObject({ interval: null, direction: "worse" });
    expect(changeOf([10, 10], [9, 14])).toMatchObject({ interval: null, direction: "neither" });
    expect(changeCells(changeOf([10, 10], [9, 14])).at(-1)).toBe("unclear");
    expect(changeOf([10, 10, 10, 10, 10], [9, 12, 9, 11, 10]).direction).toBe("neither");
    expect(changeOf([10, 10, 10, 10, 10], [12, 12, 13, 12, 12]).direction).toBe("worse");
  });

  it.each([
    [101, 50, { "*": 0.01 }, "tolerated"],
    [102, 50, { "*": 0.01 }, "changed"],
    [98, 50, { "*": 0.01 }, "changed"],
    [99, 49, { "bytes.total": 0.01 }, "changed"],
    // The last entry that fits holds.
    [102, 50, { "bytes.*": 0.5, "bytes.total": 0.01 }, "changed"],
    [102, 50, { "bytes.total": 0.01, "bytes.*": 0.5 }, "tolerated"],
    [null, 50, { "*": 1 }, "changed"],
  ])("with %s of 100 bytes and %i of 50 in infos, under %j, are %s", (total, infos, allowed, verdict) => {
    const tolerances = Object.entries(allowed).map(([metrics, tolerance]) => ({ metrics, tolerance }));
    const after = { "bytes.total": total, "bytes.infos": infos };
    expect(compare({ "bytes.total": 100, "bytes.infos": 50 }, after, tolerances).verdict).toBe(verdict);
  });

  it("with different fingerprints differ, even if no metric does", () => {
    const one = makeRecord(makeRun(1, { "bytes.total": 1 }, "aaaa"));
    const other = makeRecord(makeRun(1, { "bytes.total": 1 }, "bbbb"));
    const comparison = compareRecords(one, other);
    expect(comparison.verdict).toBe("changed");
    expect(comparisonLines(comparison, null)).toContain("no metric differs, but the events do");
    expect(compareRecords(one, other, { tolerances: [{ metrics: "bytes.*", tolerance: 0.1 }] }).verdict).toBe(
      "tolerated",
    );
  });

  it("of different versions are compared by their common metrics", () => {
    const { unpaired, changes } = compare({ "bytes.total": 1, "old.metric": 2 }, { "bytes.total": 1, "new.metric": 3 });
    expect(changes).toEqual([]);
    expect(unpaired).toEqual(["new.metric", "old.metric"]);
  });

  it("count a key that only one of them has as zero in the other", () => {
    const { changes, unpaired } = compare({ "bytes.total": 1 }, { "bytes.total": 1, "infos.bytes.load": 40 });
    expect(unpaired).toEqual([]);
    expect(changes[0]).toMatchObject({ before: 0, after: 40, difference: 40, direction: "worse" });
  });
});

it("the causes of a change are listed by area, the largest change first", () => {
  const columns = Object.entries({
    "bytes.total": [1000, 860],
    "bytes.infos": [500, 510],
    "bytes.stamps": [300, 150],
    "bytes.identity": [100, 100],
    "wire.headers": [40, 42],
    "bytes.wire": [1200, 1062],
    "dissemination.t50.p50": [10e6, 11e6],
    "dissemination.t99.p50": [20e6, 40e6],
    "connections.refused": [0, 2],
    "infos.bytes.node": [400, 402],
    "infos.bytes.load": [100, 108],
  });
  const [before, after] = [0, 1].map((side) => Object.fromEntries(columns.map(([name, both]) => [name, both[side]])));
  expect(attribute(compare(before, after)).map(formatAttribution)).toEqual([
    "payload bytes: stamps -150 B, infos +10 B (load +8 B, node +2 B)",
    "transport overhead: headers +2 B",
    "time: dissemination.t99.p50 +20 ms (+100 %), dissemination.t50.p50 +1 ms (+10 %)",
    "overlay: connections.refused +2",
  ]);
});
