import { describe, expect, it } from "vitest";
import type { PointLevels } from "../../../src/scenario/sweep/sweep.ts";
import { analyseSweep } from "../../../src/studies/sweep/report/analysis.ts";
import { sweepPictures } from "../../../src/studies/sweep/report/charts.ts";
import { findings } from "../../../src/studies/sweep/report/findings.ts";
import { type MadeRun, makeSweep, names, numbers } from "./support.ts";

const nodes = numbers("cluster.nodes", [10, 20, 40]);
const stamps = names("stamps", ["full", "delta"]);
const metrics = ["bytes.total"] as const;

function found(axes: Parameters<typeof makeSweep>[0]["axes"], run: (levels: PointLevels, seed: number) => MadeRun) {
  return findings(analyseSweep(makeSweep({ axes, metrics, seeds: [1, 2, 3] }, run)));
}

describe("growth", () => {
  const growth = (run: (levels: PointLevels, seed: number) => number, axes = [nodes]) =>
    found(axes, (levels, seed) => ({ "bytes.total": run(levels, seed) }))[0];

  it("is an exponent with its interval", () => {
    expect(growth(([level]) => 5 * 4 ** level!)).toBe(
      "as cluster.nodes increases, bytes.total grows from 5 B to 80 B (power law, exponent 2.00 ± 0.00)",
    );
    expect(growth(([level]) => 500 / 2 ** level!)).toBe(
      "as cluster.nodes increases, bytes.total falls from 500 B to 125 B (power law, exponent -1.00 ± 0.00)",
    );
    expect(growth(() => 7)).toBe("as cluster.nodes increases, bytes.total does not change");
    expect(growth((_, seed) => seed)).toMatch(
      /^as cluster.nodes increases, bytes.total does not clearly grow or fall \(2 B, 2 B, 2 B\)$/,
    );
  });

  it("gives the values if no curve fits", () => {
    expect(growth(([level]) => [100, 400, 800][level!]!)).toBe(
      "as cluster.nodes increases, bytes.total grows (100 B, 400 B, 800 B)",
    );
  });

  it("gives the smallest and the largest of several", () => {
    expect(growth(([level, other]) => 2 ** (level! * (other! + 1)), [nodes, stamps])).toBe(
      "as cluster.nodes increases, bytes.total grows from 1 B to 4 B (power law, exponent 1.00 ± 0.00) at stamps full; " +
        "it grows from 1 B to 16 B (power law, exponent 2.00 ± 0.00) at stamps delta",
    );
    const three = names("stamps", ["a", "b", "c"]);
    expect(growth(([level, other]) => 2 ** (level! * (other! + 1)), [nodes, three])).toMatch(
      /at stamps a; it grows .* at stamps c; 1 more combination in between$/,
    );
    expect(growth(([level]) => 2 ** level!, [nodes, stamps])).toMatch(
      / at stamps full, with a similar trend at stamps delta$/,
    );
    expect(growth((_, seed) => seed, [nodes, stamps])).toBe(
      "bytes.total does not clearly grow or fall with cluster.nodes in any of 2 combinations of the other axes",
    );
  });
});

describe("effects", () => {
  it("are the largest relative changes that are significant", () => {
    const [effect] = found([stamps, names("transport", ["a", "b"])], ([level, other], seed) => ({
      // At a 1000 more than a million, at b 40 less than 200, which is more.
      "bytes.total": seed + (other === 0 ? 1e6 + 1000 * level! : 198 - 40 * level!),
    })).filter((text) => text.startsWith("stamps"));
    expect(effect).toBe(
      "stamps delta instead of full changes bytes.total by -40 B (-20 %; better for each of 3 seeds) at transport b",
    );
  });

  it("are written as multiples if they more than double", () => {
    expect(found([stamps], ([level], seed) => ({ "bytes.total": (10 + seed) * (level === 0 ? 1 : 3.5) }))[0]).toMatch(
      /^stamps delta instead of full changes bytes.total by \+30 B \(3.50 ×; worse for each of 3 seeds\)$/,
    );
  });

  it("exclude changes that may be due to chance", () => {
    expect(found([stamps], ([level], seed) => ({ "bytes.total": 100 + level! * [5, -4, 1][seed - 1]! }))).toEqual([
      "no clear difference between the levels of stamps in bytes.total (try about 1,000 seeds)",
    ]);
  });

  it("do not exist for a single seed", () => {
    const sweep = makeSweep({ axes: [stamps], metrics, seeds: [1] }, ([level]) => ({ "bytes.total": 100 + level! }));
    expect(findings(analyseSweep(sweep))).toEqual([]);
  });
});

it("failures to complete come first, with their settings", () => {
  const texts = found([stamps], ([level], seed) => ({ "bytes.total": level === 1 && seed > 1 ? null : seed }));
  expect(texts[0]).toBe("bytes.total has no value in 2 of 6 runs, at stamps delta (2 of 3)");
  expect(found([stamps], () => ({ "bytes.total": null }))).toEqual(["bytes.total has no value in any run"]);
});

it("findings and charts repeat an import's guesses wherever they show traffic between sites", () => {
  const billed = "steady.crossSiteWirePerSecond";
  const analysis = analyseSweep(
    makeSweep(
      { axes: [nodes, stamps], metrics: ["membership.time", billed], assumed: ["size"] },
      ([size, kind], seed) => ({
        "membership.time": 1e9 * (1 + size! + kind!) + seed,
        [billed]: 1000 * 2 ** (size! - kind!) + seed,
      }),
    ),
  );
  const isMarked = (text: string) => text.includes("(assumed: size)");
  const all = findings(analysis);
  // Growth, the effect of each axis, the Pareto front and the range.
  expect(all.filter(isMarked)).toHaveLength(5);
  expect(all.filter(isMarked)).toEqual(all.filter((text) => text.includes(billed)));
  const charts = sweepPictures(analysis).filter(({ notes }) => notes.some(isMarked));
  expect(charts.map(({ file }) => file).sort()).toEqual([billed, "time-and-bytes"]);
});
