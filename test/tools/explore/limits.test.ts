import { expect, test } from "vitest";
import { second } from "../../../src/kernel/time.ts";
import { readLayers } from "../../../src/scenario/layers.ts";
import { timeAt } from "../../../src/tools/explore/search/edits.ts";
import { withLastingLimits, withTimeUntil } from "../../../src/tools/explore/search/limits.ts";
import { lastChangeOf } from "../../../src/tools/explore/search/recovery.ts";
import { scenarioOf } from "../../measure/support.ts";

const workload = [{ key: "k", from: 1, every: "1 s", size: "1 B" }];

function written(changed: object) {
  const fields = { duration: "60 s", cluster: { nodes: 3 }, workload, ...changed };
  const tree = readLayers({ file: "s.yaml", text: JSON.stringify(fields), read: () => "", overrides: [] });
  return { tree, scenario: scenarioOf(fields) };
}

test.each([
  ["300 B", 100, true],
  ["299 B", 100, false],
  ["0 B", 0, true],
  ["1 B", 0, false],
])("a budget of %s, of which a healthy run takes %i, holds under faults: %s", (max, usual, lasts) => {
  const variant = written({ expect: { "bytes.total": { max } } });
  const { skipped } = withLastingLimits(variant, 40 * second, { "bytes.total": usual });
  expect(skipped).toEqual(lasts ? [] : ["bytes.total (no room for repair)"]);
});

test.each([
  ["40 s", []],
  ["39999 ms", ["dissemination.delivered"]],
])("with recovery at 40 s, a limit from %s skips %j", (from, expected) => {
  const variant = written({ expect: { "dissemination.delivered": { min: "100 %", from } } });
  expect(withLastingLimits(variant, 40 * second, {}).skipped).toEqual(expected);
});

test.each([
  [59, 60, undefined],
  [60, 60, undefined],
  [61, 61, 60],
])("with time until %i s, a run of 60 s lasts %i s, and its budget ends at %s", (end, duration, to) => {
  const { tree, scenario } = written({ expect: { "bytes.total": { max: "1 MiB" } } });
  const longer = withTimeUntil(tree, scenario, end * second);
  expect(timeAt(longer, ["duration"])).toBe(duration * second);
  expect(timeAt(longer, ["expect", "bytes.total", "to"]) ?? undefined).toBe(to && to * second);
});

test.each([
  ["5 s", 20],
  ["25 s", 25],
])("beside a pause until 20 s, a lasting partition at %s puts the last change at %i s", (at, last) => {
  const faults = [
    { at, partition: [[1], [2, 3]] },
    { at: "10 s", pause: 1, for: "10 s" },
  ];
  expect(lastChangeOf(written({ faults }).scenario.faults)).toBe(last * second);
});
