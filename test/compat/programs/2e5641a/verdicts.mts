// From docs/library.md, "a scenario keeps its promises".
import assert from "node:assert/strict";
import { loadScenario, simulateAll } from "gossipsim";

const { verdicts } = await simulateAll(loadScenario("tiny.yaml", { set: ["seeds=1"] }), { jobs: 1 });
assert.deepEqual(
  verdicts.filter(({ kept }) => !kept).map(({ subject }) => subject),
  [],
  "promises that are met do not read as kept",
);
