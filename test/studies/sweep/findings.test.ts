import { describe, expect, it } from "vitest";
import type { PointLevels } from "../../../src/scenario/sweep/sweep.ts";
import { analyseSweep } from "../../../src/studies/sweep/report/analysis.ts";
import { sweepPictures } from "../../../src/studies/sweep/report/charts.ts";
import { growthTables } from "../../../src/studies/sweep/report/growth-table.ts";
import { narrowScorecard, sweepScorecard } from "../../../src/studies/sweep/report/sweep-scorecard.ts";
import { effectsOf, type MadeRun, makeSweep, names, numbers } from "./support.ts";

const nodes = numbers("cluster.nodes", [10, 20, 40]);
const stamps = names("stamps", ["full", "delta"]);
const metrics = ["bytes.total"] as const;

function found(axes: Parameters<typeof makeSweep>[0]["axes"], run: (levels: PointLevels, seed: number) => MadeRun) {
  return effectsOf(analyseSweep(makeSweep({ axes, metrics, seeds: [1, 2, 3] }, run)));
}

describe("growth", () => {
  const growth = (run: (levels: PointLevels, seed: number) => number, axes = [nodes]) => {
    const sweep = makeSweep({ axes, metrics, seeds: [1, 2, 3] }, (levels, seed) => ({
      "bytes.total": run(levels, seed),
    }));
    return growthTables(analyseSweep(sweep)).flatMap(({ head, rows }) => [head, ...rows].map((row) => row.join("|")));
  };

  it("is an exponent with its interval", () => {
    expect(growth(([level]) => 5 * 4 ** level!)).toContain("exponent|2.00 ± 0.00");
    expect(growth(([level]) => 500 / 2 ** level!)).toContain("exponent|-1.00 ± 0.00");
    expect(growth(() => 7).at(-1)).toBe("growth|constant");
    expect(growth((_, seed) => seed).at(-1)).toBe("growth|no clear trend");
  });

  it("gives the values if no curve fits", () => {
    expect(growth(([level]) => [100, 400, 800][level!]!).join("; ")).toBe(
      "nodes|value; 10|100 B; 20|400 B; 40|800 B; growth|rising; last step|1.00",
    );
  });

  it("is given for each combination of the other axes", () => {
    expect(growth(([level, other]) => 2 ** (level! * (other! + 1)), [nodes, stamps])).toEqual(
      expect.arrayContaining(["nodes|full|delta", "40|4 B|16 B", "exponent|1.00 ± 0.00|2.00 ± 0.00"]),
    );
  });

  it("is given along every numeric axis, the size first", () => {
    const rows = growth(([peers, size]) => 2 ** peers! * 4 ** size!, [numbers("peers", [1, 2, 4]), nodes]);
    expect(rows.filter((row) => /^(nodes|peers|growth)/.test(row))).toEqual([
      "nodes|1|2|4",
      "growth|n^2.00|n^2.00|n^2.00",
      "peers|10|20|40",
      "growth|n^1.00|n^1.00|n^1.00",
    ]);
  });
});

describe("effects", () => {
  it("are the largest relative changes that are significant", () => {
    const [effect] = found([stamps, names("transport", ["a", "b"])], ([level, other], seed) => ({
      // At a 1000 more than a million, at b 40 less than 200, which is more.
      "bytes.total": seed + (other === 0 ? 1e6 + 1000 * level! : 198 - 40 * level!),
    })).filter((text) => text.includes("as stamps"));
    expect(effect).toBe("With b, as stamps goes from full to delta, payload goes from 200 B to 160 B.");
  });

  it("exclude changes that may be due to chance", () => {
    expect(found([stamps], ([level], seed) => ({ "bytes.total": 100 + level! * [50, -40, 10][seed - 1]! }))).toEqual([
      "No time or cost clearly changes with stamps.",
    ]);
  });

  it("exclude a small change in a single seed", () => {
    const sweep = makeSweep({ axes: [stamps], metrics, seeds: [1] }, ([level]) => ({ "bytes.total": 100 + level! }));
    expect(effectsOf(analyseSweep(sweep))).toEqual(["No time or cost clearly changes with stamps."]);
  });
});

describe("the scorecard", () => {
  const loss = names("network.loss", ["0 %", "1 %", "5 %"]);
  const cardOf = (...made: Parameters<typeof makeSweep>) => sweepScorecard(analyseSweep(makeSweep(...made)));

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
    [[50, 50, 50], "delta is best throughout."],
    [[50, 50, 200], "delta is best with 0 % and 1 % packet loss; full is best with 5 % packet loss."],
    [[50, 100, 100], "delta is best with 0 % packet loss."],
  ])("judges every environment: %j against 100", (bytes, sentence) => {
    const card = cardOf({ axes: [loss, stamps] }, ([at, kind]) => ({ "bytes.wire": kind === 0 ? 100 : bytes[at!]! }));
    expect(card.sentences[0]).toBe(sentence);
  });

  it("shows the whole range of a long axis", () => {
    const levels = Array.from({ length: 23 }, (_, index) => index);
    const { sides } = cardOf({ axes: [numbers("network.jitter", levels)], seeds: [1] }, () => ({}));
    expect(sides.map(Number)).toEqual(levels.filter((level) => level % 2 === 0));
  });

  it("keeps, where it is too wide, what differs, what is bad and what the user asked for", () => {
    const analysis = analyseSweep(
      makeSweep({ axes: [stamps], metrics: ["hops.max"] }, ([at]) => ({
        "bytes.wirePerUpdate": 100 + at!,
        "membership.time": null,
      })),
    );
    const shown = narrowScorecard(sweepScorecard(analysis), analysis)
      .rows.filter(({ isDetail }) => !isDetail)
      .map(({ label }) => label);
    expect(shown).toEqual(
      expect.arrayContaining(["delivered", "start-up", "bytes per update", "hops at arrival, max"]),
    );
    expect(shown).not.toContain("median update");
  });

  it("says where environments fail and what they change, and calls none of them best", () => {
    const judge = (point: number) => [{ subject: "bytes.wire", met: point === 0, finding: "", miss: point }];
    const card = cardOf({ axes: [loss], expect: { limits: [], judge } }, ([at]) => ({
      "bytes.wirePerUpdate": 100 * (1 + at!),
    }));
    expect(card.best).toEqual([]);
    expect(card.sentences).toEqual([
      "1 of 3 points meets expect; 1 % and 5 % packet loss fail on bytes.wire.",
      "As packet loss goes from 0 % to 5 %, bytes per update goes from 100 B to 300 B.",
    ]);
  });
});

it("findings and charts repeat an import's guesses wherever they show traffic between sites", () => {
  const billed = "steady.crossSiteWirePerSecond";
  const analysis = analyseSweep(
    makeSweep(
      { axes: [nodes, stamps], metrics: ["membership.time", billed], assumed: ["size"] },
      ([size, kind], seed) => ({
        "membership.time": 1e9 * (1 + size! + kind!) + seed,
        [billed]: 1000 * 4 ** (size! - kind!) + seed,
      }),
    ),
  );
  const isMarked = (text: string) => text.includes("(assumed: size)");
  const all = [...effectsOf(analysis), ...growthTables(analysis).map(({ title }) => title)];
  // The effect of each axis, and growth.
  expect(all.filter(isMarked)).toEqual(all.filter((text) => text.includes(billed) || text.includes("across sites")));
  expect(all.filter(isMarked)).toHaveLength(3);
  const charts = sweepPictures(analysis).filter(({ notes }) => notes.some(isMarked));
  expect(charts.map(({ file }) => file).sort()).toEqual([billed, "time-and-bytes"]);
});
