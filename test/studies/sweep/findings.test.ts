import { describe, expect, it } from "vitest";
import type { PointLevels } from "../../../src/scenario/sweep/sweep.ts";
import { analyseSweep } from "../../../src/studies/sweep/report/analysis.ts";
import { sweepPictures } from "../../../src/studies/sweep/report/charts.ts";
import { growthTables } from "../../../src/studies/sweep/report/growth-table.ts";
import { sweepScorecard } from "../../../src/studies/sweep/report/sweep-scorecard.ts";
import { sweepTerminal } from "../../../src/studies/sweep/report/terminal.ts";
import { bestPointsIn } from "../../report/scorecard/commands.ts";
import { analysisOf, type MadeRun, makeSweep, names, numbers } from "./support.ts";

const nodes = numbers("cluster.nodes", [10, 20, 40]);
const stamps = names("stamps", ["full", "delta"]);
const metrics = ["bytes.total"] as const;

describe("growth", () => {
  const growth = (run: (levels: PointLevels, seed: number) => number, axes = [nodes]) => {
    const analysis = analysisOf({ axes, metrics, seeds: [1, 2, 3] }, (...at) => ({ "bytes.total": run(...at) }));
    return growthTables(analysis).flatMap(({ head, rows }) => [head, ...rows].map((row) => row.join("|")));
  };

  it("is an exponent with its interval", () => {
    expect(growth(([level]) => 5 * 4 ** level!)).toContain("exponent|2.00 ± 0.00");
    expect(growth(([level]) => 500 / 2 ** level!)).toContain("exponent|-1.00 ± 0.00");
    expect(growth(() => 7)).toContain("exponent|0.00 ± 0.00");
    expect(growth(([level]) => level!).at(-1)).toBe("exponent|no fit");
  });

  it("is the values and their exponents, without a class that would predict other sizes", () => {
    // Plumtree under loss. A line fits these, and predicts 1.5 s for a size that takes 353 ms.
    expect(growth(([level]) => [161, 196, 291][level!]!).join("; ")).toBe(
      "nodes|value; 10|161 B; 20|196 B; 40|291 B; exponent|0.43 ± 0.07; last step|0.57",
    );
  });

  it("is given for each combination of the other axes", () => {
    expect(growth(([level, other]) => 2 ** (level! * (other! + 1)), [nodes, stamps])).toEqual(
      expect.arrayContaining(["nodes|full|delta", "40|4 B|16 B", "exponent|1.00 ± 0.00|2.00 ± 0.00"]),
    );
  });

  it("is given along every numeric axis, the size first", () => {
    const rows = growth(([peers, size]) => 2 ** peers! * 4 ** size!, [numbers("peers", [1, 2, 4]), nodes]);
    expect(rows.filter((row) => /^(nodes|peers|last step)/.test(row))).toEqual([
      "nodes|1|2|4",
      "last step|2.00|2.00|2.00",
      "peers|10|20|40",
      "last step|1.00|1.00|1.00",
    ]);
  });
});

describe("ratios", () => {
  const ratios = (made: Parameters<typeof makeSweep>[0], run: (levels: PointLevels, seed: number) => MadeRun) =>
    sweepScorecard(analysisOf({ metrics, seeds: [1, 2, 3], ...made }, run))
      .rows.filter(({ metric }) => metric === "bytes.total")
      .flatMap(({ cells }) => cells.map(({ ratio }) => ratio));

  it("are to the lowest under the same condition", () => {
    const axes = [stamps, names("network.loss", ["0 %", "1 %"])];
    const run = ([level, loss]) => ({ "bytes.total": (200 - 100 * level) * (1 + 2 * loss) });
    expect(ratios({ axes }, run)).toEqual(["2.0×", undefined, "2.0×", undefined]);
  });

  it.each([
    ["changes that may be due to chance", [1, 2, 3], [50, -40, 10]],
    ["a small change in a single seed", [1], [1]],
  ])("exclude %s", (_, seeds, changes) => {
    const run = ([level], seed) => ({ "bytes.total": 100 + level * changes[seed - 1] });
    expect(ratios({ axes: [stamps], seeds }, run)).toEqual([undefined, "≈"]);
  });
});

describe("the scorecard", () => {
  const loss = names("network.loss", ["0 %", "1 %", "5 %"]);

  const cardOf = (...made: Parameters<typeof makeSweep>) => sweepScorecard(analysisOf(...made));

  it("counts the seeds that never finished", () => {
    const { rows } = cardOf({ axes: [stamps] }, ([level], seed) => ({
      "membership.time": level === 1 && seed > 3 ? null : 1e9,
    }));
    expect(rows.find(({ label }) => label === "start-up")?.cells).toMatchObject([
      { text: "1 s" },
      { text: "never (2 of 5 seeds)" },
    ]);
  });

  it.each([
    { bytes: [50, 50, 50], best: [1, 3, 5] },
    { bytes: [50, 50, 200], best: [1, 3, 4] },
    { bytes: [50, 100, 100], best: [1] },
  ])("finds the best of every environment, and the table says nothing: $bytes against 100", ({ bytes, best }) => {
    const analysis = analysisOf({ axes: [loss, stamps] }, ([at, kind]) => ({
      "bytes.wirePerUpdate": kind === 0 ? 100 : bytes[at!]!,
    }));
    expect([bestPointsIn(analysis), sweepScorecard(analysis).sentences]).toEqual([best, []]);
  });

  it("gives ratios among the points of the same size", () => {
    const sizes = numbers("cluster.nodes", [10, 20]);
    const ratios = (axes) =>
      cardOf({ axes }, ([size, kind = 0]) => ({ "bytes.wirePerUpdate": 100 * 10 ** size * (1 + kind) }))
        .rows.filter(({ label }) => label === "bytes per update")
        .flatMap(({ cells }) => cells.map(({ ratio }) => ratio));
    expect(ratios([sizes, stamps])).toEqual([undefined, "2.0×", undefined, "2.0×"]);
    expect(ratios([sizes])).toEqual([undefined, "10×"]);
  });

  it("names no winner along an axis that changes the size too", () => {
    const axis = names("design", ["small", "large"], { paths: ["protocol.maxPeers", "cluster.nodes"] });
    const analysis = analysisOf({ axes: [axis] }, ([at]) => ({ "bytes.wirePerUpdate": 100 * (1 + at!) }));
    expect([bestPointsIn(analysis), sweepScorecard(analysis).sentences]).toEqual([[], []]);
  });

  it("shows the whole range of a long axis", () => {
    const levels = Array.from({ length: 23 }, (_, index) => index);
    const { sides } = cardOf({ axes: [numbers("network.jitter", levels)], seeds: [1] }, () => ({}));
    expect(sides.map(Number)).toEqual(levels.filter((level) => level % 2 === 0));
  });

  it.each([true, false])("picks no point where only conditions vary, and expect is met: %s", (met) => {
    const judge = (point: number) => [{ subject: "bytes.wire", met, finding: "", miss: met ? 0 : 1 + point }];
    for (const axes of [[loss], [loss, nodes], [loss, names("stamps", ["full"])]]) {
      const analysis = analysisOf({ axes, expect: { limits: [], judge } }, () => ({}));
      expect(analysis.best.groups).toEqual([]);
      expect(analysis.best.meeting).toHaveLength(met ? analysis.points.length : 0);
      expect(sweepTerminal(analysis, 100, () => "--set")).not.toMatch(/closest|best|--set/);
    }
  });

  it("says where environments fail and what they change, and calls none of them best", () => {
    const judge = (point: number) => [
      { subject: "bytes.wire", met: point === 0, finding: `${point} B over`, miss: point },
    ];
    const analysis = analysisOf({ axes: [loss], expect: { limits: [], judge } }, ([at]) => ({
      "bytes.wirePerUpdate": 100 * (1 + at!),
    }));
    const card = sweepScorecard(analysis);
    expect(bestPointsIn(analysis)).toEqual([]);
    expect(card.sentences).toEqual([
      "1 of 3 points meets expect; 1 % packet loss violates wire bytes: 1 B over; 5 % packet loss violates wire bytes: 2 B over.",
    ]);
    const { cells } = card.rows.find(({ label }) => label === "bytes per update");
    expect(cells.map(({ ratio }) => ratio)).toEqual([undefined, "2.0×", "3.0×"]);
  });
});

it("findings and charts repeat an import's guesses wherever they show traffic between sites", () => {
  const billed = "steady.crossSiteWirePerSecond";
  const analysis = analysisOf(
    { axes: [nodes, stamps], metrics: ["membership.time", billed], assumed: ["size"] },
    ([size, kind], seed) => ({
      "membership.time": 1e9 * (1 + size! + kind!) + seed,
      [billed]: 1000 * 4 ** (size! - kind!) + seed,
    }),
  );
  const isMarked = (text: string) => text.includes("(assumed: size)");
  const all = [...sweepScorecard(analysis).footnotes, ...growthTables(analysis).map(({ title }) => title)];
  // The table, and growth.
  expect(all.filter(isMarked)).toEqual(all.filter((text) => text.includes(billed) || text.includes("across sites")));
  expect(all.filter(isMarked)).toHaveLength(2);
  const charts = sweepPictures(analysis).filter(({ notes }) => notes.some(isMarked));
  expect(charts.map(({ file }) => file).sort()).toEqual([billed, "time-and-bytes"]);
});

it("says how many seeds might decide a tie, unless no number would", () => {
  const bestWith = (...differences: number[][]) => {
    const axes = [names("stamps", ["full", "delta", "none"].slice(0, 1 + differences.length))];
    const met = { limits: [], judge: () => [{ subject: "limit", met: true, finding: "", miss: 0 }] };
    const sweep = makeSweep({ axes, metrics, expect: met }, ([level], seed) => ({
      "bytes.total": 1000 + (differences[level - 1]?.[seed - 1] ?? 0),
    }));
    return analyseSweep(sweep).best.groups[0];
  };
  expect(bestWith([0, 0, 0, 0, 0])).toMatchObject({ ties: [1], seedsToDecide: null });
  expect(bestWith([30, -10, 20, -5, 25]).seedsToDecide).toBeGreaterThan(5);
  // Of two ties, the closer one decides.
  const [wide, close] = [20, 8].map((mean) => [-20, 20, -20, 20, 0].map((noise) => mean + noise));
  expect(bestWith(wide, close).seedsToDecide).toBeGreaterThan(bestWith(wide, wide).seedsToDecide);
});
