import { expect, test } from "vitest";
import { formatSetUp } from "../../../src/report/scorecard/set-up.ts";
import { runsOf } from "../gate/support.ts";

const side = (scenario, needs: number[]) => ({ scenario, runs: runsOf({ "warmup.needs": needs }) });

test.each([
  [[0, 0], null],
  [[0, 7e9, 6e9], expect.stringMatching(/^In 2 of 3 runs, start-up .* set `warmup: 7 s`/)],
  [[7.001e9, 0], expect.stringContaining("set `warmup: 8 s`")],
])("the advised warm-up covers the slowest of the start-ups %j", (needs, advice) => {
  expect(formatSetUp([side({ warmup: 5e9 }, needs)])).toEqual(advice);
});

test("a side without a warm-up does not lengthen that of another", () => {
  expect(formatSetUp([side({ warmup: 0 }, [9e9]), side({ warmup: 5e9 }, [6e9])])).toContain("`warmup: 6 s`");
});

test.each([
  [1, null],
  [2, expect.stringContaining("All seeds share one random graph")],
])("sharing a graph takes several seeds, not several sides: %i", (count, sentence) => {
  const old = side({ oldDefaults: ["cluster.overlay.seed"] }, Array(count).fill(0));
  expect(formatSetUp([old, old])).toEqual(sentence);
});
