// docs/library.md: a ScenarioError is one line, with .file, .line and .column.
import assert from "node:assert/strict";
import { parseScenario, ScenarioError } from "gossipsim";

assert.throws(
  () => parseScenario("name: x\nduration: 1 s\ncluster: { nodes: 0 }\nnetwork: { sites: { latency: 3 } }\n"),
  (error) => {
    assert.ok(error instanceof ScenarioError && error.line === 3);
    assert.ok(!error.message.includes("\n"), "the message of a ScenarioError has several lines");
    return true;
  },
);
