import { expect, test } from "vitest";
import { rowsFor } from "../../../src/report/scorecard/rows.ts";
import { formatLosses } from "../../../src/report/scorecard/sentences.ts";
import { standingOf } from "../../../src/report/scorecard/standing.ts";
import { bytes, delivered, runsOf, seeds } from "../gate/support.ts";

/** Each side has one cost in all its ten seeds. */
function standing(sides: Record<string, { cost: number; share?: number; meets?: boolean; breaksInvariant?: true }>) {
  const scored = Object.entries(sides).map(([name, { cost, share = 1, ...fields }]) => ({
    name,
    runs: runsOf({ [bytes]: seeds(10, cost), [delivered]: seeds(10, share) }),
    ...fields,
  }));
  return standingOf(scored, rowsFor(scored[0].runs, []), { threshold: 0.25, tests: 1 });
}

test.each([
  ["only the dearer side meets its limits", { meets: false }, { meets: true }, []],
  ["neither side meets its limits", { meets: false }, { meets: false }, ["cheap"]],
  ["the cheaper side breaks an invariant", { breaksInvariant: true }, {}, ["dear"]],
  ["both sides break an invariant", { breaksInvariant: true }, { breaksInvariant: true }, []],
] as const)("who is best where %s", (_, cheap, dear, expected) => {
  const { best } = standing({ cheap: { cost: 100, ...cheap }, dear: { cost: 200, ...dear } });
  expect(best.map(({ name }) => name)).toEqual(expected);
});

test("the side that delivered least is named first", () => {
  const { sides } = standing({ a: { cost: 1, share: 0.9 }, b: { cost: 1, share: 0.5 }, c: { cost: 1, share: 0.7 } });
  const loss = { isLoss: true, words: "x" };
  expect(formatLosses(sides, () => loss)).toBe("b delivered less: x; c and a also fell short.");
});
