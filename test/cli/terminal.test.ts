import { describe, expect, test } from "vitest";
import { coloured } from "../../src/cli/process-io.ts";
import { terminalSummary } from "../../src/report/run/summary/terminal.ts";
import { textWidth } from "../../src/report/text-layout.ts";
import { endEstimate } from "../../src/runner/cost/work.ts";
import { madeReport } from "../report/made-reports.ts";
import { scenario, second } from "../simulation/support.ts";

test("colours highlight only the verdicts at the beginning of lines", () => {
  expect(coloured("ok        quickstart\nVIOLATED  x\n  VIOLATED: y\n  remark   z\nCHANGED   a\n")).toBe(
    "\x1b[32mok\x1b[39m        quickstart\n\x1b[31mVIOLATED\x1b[39m  x\n  \x1b[31mVIOLATED\x1b[39m: y\n  \x1b[33mremark\x1b[39m   z\n\x1b[33mCHANGED\x1b[39m   a\n",
  );
  expect(coloured("  ✓ a\n  ✗ b\n  fault  c\n  fault: d\n")).toBe(
    "  \x1b[32m✓\x1b[39m a\n  \x1b[31m✗\x1b[39m b\n  \x1b[33mfault\x1b[39m  c\n  fault: d\n",
  );
  const plain = '{ "remarks": [] }\nokay then\nall CHANGED\n  "ok": true\n';
  expect(coloured(plain)).toBe(plain);
});

test("texts use the width of the terminal, within limits", () => {
  expect([null, 0, 20, 80, 120, 400].map(textWidth)).toEqual([100, 100, 60, 80, 120, 140]);
  for (const width of [60, 80, 140]) {
    const lines = terminalSummary(madeReport("ten-nodes"), width).split("\n");
    const longest = Math.max(...lines.map(({ length }) => length));
    expect(longest).toBeLessThanOrEqual(width);
    expect(longest).toBeGreaterThan(width - 20);
  }
});

describe("the estimated end of a run that stops at complete membership", () => {
  const stops = scenario({ duration: "3600 s", stop: "{ when: membership, settle: 5 s }" });

  test("follows the growth of membership, and is exact once it is complete", () => {
    const end = endEstimate(stops);
    expect(end(0, 0)).toBe(3600 * second);
    expect(end(1 * second, 0.25)).toBe(9 * second);
    expect(end(2 * second, 1)).toBe(7 * second);
    expect(end(4 * second, 1)).toBe(7 * second);
  });

  test("is the duration for a run without `stop`", () => {
    expect(endEstimate(scenario({ duration: "60 s" }))(1 * second, 0.5)).toBe(60 * second);
  });
});
