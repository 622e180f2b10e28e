import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { tune } from "gossipsim";

const result = await tune("scenarios/tuned.yaml", { jobs: 1 });
assert.ok(["tuned", "unchanged"].includes(result.outcome), result.outcome);
const stored = JSON.parse(readFileSync("reports/tuned-tune/tuning.json", "utf8"));
assert.deepEqual(
  Object.keys(stored).filter((key) => !(key in result)),
  [],
);
