import { describe, expect, it } from "vitest";
import { BaselineError, parseBaseline, serializeBaseline } from "../../src/report/check/baseline.ts";
import { parseBaselineTable, serializeBaselineTable } from "../../src/report/check/baseline-table.ts";
import { compareRecords } from "../../src/report/compare/comparison.ts";
import { recordOf } from "../../src/report/run/record.ts";
import fc from "../property.ts";
import { madeReport, madeReports } from "./made-reports.ts";
import { makeRecord, makeRun } from "./make-records.ts";

const record = makeRecord(
  makeRun(1, { "bytes.total": 1234, "membership.time": null, "infos.bytes.load": 70 }),
  makeRun(9, { "bytes.total": 1300.25, "membership.time": 5 }),
);
const text = serializeBaseline(record, "npx gossipsim check made.yaml --update");

/** What the text is refused with. */
function problem(damaged: string): string {
  try {
    parseBaseline(damaged);
  } catch (error) {
    if (error instanceof BaselineError) return error.message;
    throw error;
  }
  return "none";
}

describe("a baseline", () => {
  it("has a line for each metric and a column for each seed", () => {
    expect(text).toMatchInlineSnapshot(`
      "# The recorded metrics of a scenario, with which later runs are compared. Times in nanoseconds, sizes in bytes; one column per seed.
      # Recorded by: npx gossipsim check made.yaml --update
      format: gossipsim-baseline/6
      scenario: made
      settings: "12345678"
      seeds: [1, 9]
      metrics:
        bytes.total: [1234, 1300.25]
        membership.time: [null, 5]
        infos.bytes.load: [70, 0]
      runs:
        - { seed: 1, fingerprint: "00000000", events: 3, marks: "AAABBBCCC" }
        - { seed: 9, fingerprint: "00000000", events: 3, marks: "AAABBBCCC" }
      digest: "782e6f6b"
      "
    `);
  });

  it("survives a round trip", { tags: "slow" }, () => {
    const [first, second] = parseBaseline(text).runs;
    expect(first).toEqual(record.runs[0]);
    expect(second!.metrics).toEqual({ "bytes.total": 1300.25, "membership.time": 5, "infos.bytes.load": 0 });
    for (const name of Object.keys(madeReports)) {
      const recorded = recordOf(madeReport(name));
      const comparison = compareRecords(recorded, parseBaseline(serializeBaseline(recorded, "x")));
      expect(comparison).toMatchObject({ verdict: "same", unpaired: [], sameSettings: true });
      expect(comparison.seeds).toHaveLength(recorded.runs.length);
    }
  });

  it("survives a round trip with any keys and values", async () => {
    const values = fc.oneof(fc.double({ noNaN: true, noDefaultInfinity: true }), fc.constant(null), fc.integer());
    await fc.assert(
      fc.property(fc.dictionary(fc.string({ unit: "grapheme" }), values, { minKeys: 1 }), (metrics) => {
        const named = Object.fromEntries(Object.entries(metrics).map(([key, value]) => [`infos.bytes.${key}`, value]));
        const recorded = makeRecord(makeRun(1, named));
        const found = parseBaseline(serializeBaseline(recorded, "x")).runs[0]!.metrics;
        // Neither JSON nor YAML knows a negative zero.
        const expected = Object.fromEntries(
          Object.entries(named).map(([key, value]) => [key, value === 0 ? 0 : value]),
        );
        expect(Object.fromEntries(Object.entries(found).map(([k, v]) => [k, v === 0 ? 0 : v]))).toEqual(expected);
      }),
    );
  });

  it.each([
    ["Windows line ends", text.replaceAll("\n", "\r\n")],
    ["empty lines", `\n${text.replace("runs:", "\nruns:")}\n\n`],
    ["blanks at the ends of lines", text.replaceAll("\n", " \t\n")],
    ["no last line break", text.trimEnd()],
  ])("accepts %s", (_, edited) => {
    expect(parseBaseline(edited)).toEqual(parseBaseline(text));
  });

  it("keeps which values are censored", () => {
    const recorded = makeRecord({ ...makeRun(1, { "age.max": 55e9, "age.p50": 2 }), censored: ["age.max"] });
    const written = serializeBaseline(recorded, "x");
    expect(written).toContain('age.max: [">55000000000"]');
    expect(parseBaseline(written).runs).toEqual(recorded.runs);
    const table = { metrics: ["age.max", "age.p50"], records: new Map([[recorded.scenario, recorded]]) };
    const [run] = parseBaselineTable(serializeBaselineTable(table)).records.get(recorded.scenario)!.runs;
    expect(run).toMatchObject({ metrics: { "age.max": 55e9, "age.p50": 2 }, censored: ["age.max"] });
  });

  it("detects that it was truncated at any place", () => {
    for (let length = 0; length < text.length - 1; length++) expect(problem(text.slice(0, length))).not.toBe("none");
  });

  it("detects any modification", async () => {
    await fc.assert(
      fc.property(fc.nat({ max: text.length - 1 }), fc.constantFrom("0", "7", "x", " ", ""), (at, instead) => {
        const modified = text.slice(0, at) + instead + text.slice(at + 1);
        fc.pre(modified.trimEnd() !== text.trimEnd());
        expect(problem(modified)).not.toBe("none");
      }),
    );
  });

  it.each([
    ["nothing", "", "it is not a baseline: no line says its format"],
    ["another file", "name: quickstart\n", "it is not a baseline: no line says its format"],
    [
      "a format of something else",
      text.replace("-baseline/6", "-report/2"),
      'it is not a baseline: its format is "gossipsim-report/2"',
    ],
    [
      "a newer format",
      text.replace("-baseline/6", "-baseline/7"),
      "its format gossipsim-baseline/7 was written by a newer gossipsim; this one reads gossipsim-baseline/6",
    ],
    [
      "an edited metric",
      text.replace("1234,", "1235,"),
      "it was changed since it was recorded: its digest does not match",
    ],
    ["a lost end", text.slice(0, -30), "it is truncated"],
    ["an open merge", text.replace("metrics:", "<<<<<<< HEAD\nmetrics:"), "line 7 has an unresolved merge conflict"],
  ])("says what is wrong with %s", (_, damaged, message) => {
    expect(problem(damaged)).toBe(message);
  });
});
