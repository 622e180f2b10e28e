import { describe, expect, it } from "vitest";
import { paretoFront } from "../../../src/report/charts/pareto-front.ts";
import { planeOf, sweepFront } from "../../../src/studies/sweep/report/pareto.ts";
import fc, { cases } from "../../property.ts";
import { numbers, statisticsOf } from "./support.ts";

type Costs = [number | null, number | null];

describe("paretoFront", () => {
  it("keeps equal points, and the better one of two that share one cost", () => {
    const items: Costs[] = [
      [3, 1],
      [1, 4],
      [1, 3],
      [2, 2],
      [2, 2],
      [3, 2],
      [4, 1],
    ];
    expect(paretoFront(items, (item) => item)).toEqual([
      [1, 3],
      [2, 2],
      [2, 2],
      [3, 1],
    ]);
  });

  it("never contains a point without a cost", () => {
    const items: Costs[] = [
      [null, 0],
      [0, null],
      [5, 5],
    ];
    expect(paretoFront(items, (item) => item)).toEqual([[5, 5]]);
    expect(paretoFront([], (item: Costs) => item)).toEqual([]);
  });

  it("contains exactly the points that no other one dominates, the fastest first", async () => {
    // Few values, so that ties are frequent.
    const cost = fc.option(fc.integer({ min: -4, max: 4 }), { freq: 12 });
    await fc.assert(
      fc.property(fc.array(fc.tuple(cost, cost), { maxLength: 30 }), (items) => {
        const whole = items.filter((item): item is [number, number] => item[0] !== null && item[1] !== null);
        const beats = ([a, b]: Costs, [c, d]: Costs) => a! <= c! && b! <= d! && (a! < c! || b! < d!);
        const unbeaten = whole.filter((item) => !whole.some((other) => beats(other, item)));
        const front = paretoFront(items, (item) => item) as [number, number][];
        expect(new Set(front)).toEqual(new Set(unbeaten));
        expect(front).toHaveLength(unbeaten.length);
        for (const [index, [first]] of front.slice(1).entries()) expect(first).toBeGreaterThanOrEqual(front[index]![0]);
      }),
      { numRuns: cases(500) },
    );
  });
});

describe("sweepFront", () => {
  const axes = [numbers("protocol.maxHops", [1, 2, 3, 4])];
  const times = [40, 30, 10, 20];
  const sizes = [1, 2, 9, 4];

  it("uses the first time and the first size among the metrics", () => {
    expect(planeOf(["redundancy", "settled.time", "bytes.wire", "membership.time", "bytes.total"])).toEqual({
      time: "settled.time",
      bytes: "bytes.wire",
    });
    expect(planeOf(["bytes.total", "hops.max"])).toBeNull();
    expect(sweepFront(statisticsOf({ axes, metrics: ["bytes.total"] }, () => ({})))).toBeNull();
  });

  it("compares means, and excludes points where a run has no value", () => {
    const statistics = statisticsOf({ axes }, ([level], seed) => ({
      "membership.time": level === 2 && seed === 5 ? null : times[level!]! + seed,
      "bytes.total": sizes[level!]!,
    }));
    // Point 2 would be the fastest, had it always got there.
    expect(sweepFront(statistics)).toEqual({
      time: "membership.time",
      bytes: "bytes.total",
      points: [3, 1, 0],
      groups: [{ levels: [null], points: [3, 1, 0], equals: [] }],
    });
  });

  it.each(["cluster.nodes", "network.loss", "workload.load.every"])(
    "has a front for each level of %s, which is no choice",
    (path) => {
      const statistics = statisticsOf(
        { axes: [numbers("protocol.maxHops", [3, 5]), numbers(path, [90, 30])] },
        ([hops, nodes]) => ({ "membership.time": 10 + hops!, "bytes.total": (nodes === 0 ? 900 : 300) + 9 * hops! }),
      );
      const pointAt = (hops: number, nodes: number) =>
        statistics.points.find(({ levels }) => levels[0] === hops && levels[1] === nodes)!.point;
      expect(sweepFront(statistics)).toEqual({
        time: "membership.time",
        bytes: "bytes.total",
        points: [pointAt(0, 0), pointAt(0, 1)],
        groups: [
          { levels: [null, 0], points: [pointAt(0, 0)], equals: [] },
          { levels: [null, 1], points: [pointAt(0, 1)], equals: [] },
        ],
      });
    },
  );

  it("does not exist if there is nothing to choose", () => {
    const statistics = statisticsOf({ axes: [numbers("network.loss", [1, 2, 3])] }, ([loss]) => ({
      "membership.time": loss!,
      "bytes.total": 9,
    }));
    expect(sweepFront(statistics)).toMatchObject({ points: [], groups: [] });
  });

  it("lists points that are not significantly worse than one on the front", () => {
    // Level 1 is slower in the mean, but not for every seed; level 2 is slower for each.
    const statistics = statisticsOf({ axes: [numbers("protocol.maxHops", [3, 4, 5])] }, ([level], seed) => ({
      "membership.time": 1000 + seed + (level === 1 ? (seed % 2 === 0 ? -40 : 50) : 100 * (level ?? 0)),
      "bytes.total": 7,
    }));
    expect(sweepFront(statistics)?.groups).toEqual([{ levels: [null], points: [0], equals: [{ point: 1, to: 0 }] }]);
  });
});
