import { expect, test } from "vitest";
import { second } from "../../../src/kernel/time.ts";
import { compareToBaseline } from "../../../src/report/check/baseline-comparison.ts";
import { gateOn, recordOf, seeds } from "./support.ts";

const rate = "steady.wirePerSecond";

/** Three seeds that need so many seconds for a steady rate. `events` names what happened in them. */
function side(needs: number | number[], { events = "a", workload = "a", code = "a", gossipsim = "0.7.0" } = {}) {
  const each = Array.isArray(needs) ? needs : seeds(3, needs);
  const record = recordOf({
    "bytes.wire": seeds(3, 1000),
    [rate]: seeds(3, 100),
    "steady.needs": each.map((seconds) => seconds * second),
  });
  return {
    ...record,
    runs: record.runs.map((run) => ({ ...run, fingerprint: events + run.seed })),
    inputs: { gossipsim, settings: { workload }, modules: { "app.mjs": code } },
  };
}

test.each([
  ["nothing is edited", side(65), side(65), "ok"],
  ["a setting changes no event", side(65), side(65, { workload: "b" }), "undecided"],
  ["a setting changes the events", side(65), side(65, { workload: "b", events: "b" }), "ok"],
  ["a setting shortens the slowest period", side(65), side(35, { workload: "b", events: "b" }), "undecided"],
  ["a setting moves the rounded duration by a step", side(65), side(70, { workload: "b", events: "b" }), "ok"],
  ["the seeds' durations overlap", side([35, 65, 65]), side([30, 30, 40], { workload: "b", events: "b" }), "ok"],
  ["code is refactored", side(65), side(65, { code: "b" }), "ok"],
  ["code shortens a timer", side(600), side(65, { code: "b" }), "undecided"],
  ["code adds a slower timer", side(65), side(600, { code: "b" }), "undecided"],
  ["only the edited workload is steady", side(65), side(0, { workload: "b", events: "b" }), "undecided"],
  ["the same workload has become steady", side(65), side(0, { events: "b" }), "ok"],
  ["both sides are steady", side(0), side(0, { workload: "b" }), "ok"],
  ["an upgrade changes the duration", side(35, { gossipsim: "0.6.0" }), side(145, { workload: "b" }), "ok"],
])("if %s, the check is right about the steady rate", (_, before, after, result) => {
  const { gate } = compareToBaseline(before, after, { tolerances: [], gate: gateOn("bytes.wire", rate) });
  expect(gate.result).toBe(result);
  expect(gate.metrics.map((metric) => metric.result)).toEqual(["ok", result]);
});
