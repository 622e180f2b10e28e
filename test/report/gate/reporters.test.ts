import { expect, test } from "vitest";
import { checkedGithub } from "../../../src/report/check/github.ts";
import { checkedJson } from "../../../src/report/check/json.ts";
import { checkedJunit } from "../../../src/report/check/junit.ts";
import { checkedMarkdown } from "../../../src/report/check/markdown.ts";
import { checkedText } from "../../../src/report/check/text.ts";
import { schemaErrors } from "../check-schema.ts";
import { hugeCheck, madeChecks } from "../made-checks.ts";
import { bytes, checkedWith, checks, exact, gated, seeds, time } from "./support.ts";

test("JUnit skips an undecided or unmeasured metric, and passes no other", () => {
  const unmeasured = checkedWith(gated({ [time]: [null] }, { [time]: [null] }));
  const isSkipped = (checked) => checkedJunit([checked], "none").includes("<skipped");
  expect([checks.undecided, unmeasured, checks.within].map(isSkipped)).toEqual([true, true, false]);
});

test("the JSON Schema describes every field of the JSON report", () => {
  const all = [...Object.values(madeChecks).map((make) => make()), ...Object.values(checks)];
  const json = checkedJson(all, "none");
  expect(schemaErrors(json)).toEqual([]);
  expect(schemaErrors(json.replace('"worstSeed"', '"bestSeed"'))).not.toEqual([]);
});

test("a failure shows its metrics and how to replay it, above the folded details", () => {
  const [comment] = checkedMarkdown([checks.worse], "none").split("<details>");
  for (const text of [comment, checkedText([checks.worse], "none")])
    expect(text).toMatch(/wire bytes.*100.B.*120.B.*worse[\s\S]*REPLAY 2/);
});

test.each([
  ["wire.headers", "on the wire"],
  ["steady.wirePerSecond", "on the wire"],
  ["coldStart.wire", "on the wire"],
  ["infos.bytes.wire.a", "protobuf bytes"],
  ["bound.bytes", "protobuf bytes"],
  ["bytes.wirePerSecondPerNode.max", "on the wire"],
  ["steady.crossSiteWirePerSecond", "on the wire"],
  ["bound.time", "time"],
  ["hops.max", "overlay"],
  ["recovery.dissemination.max", "other metrics"],
  ["detection.connections.max", "other metrics"],
  ["protocol.bytes.tcp", "other metrics"],
])("JUnit fails %s under %s", (name, group) =>
  expect(checkedJunit([checkedWith(exact({ [name]: [1] }, { [name]: [2] }))], "none")).toMatch(
    new RegExp(`name="baseline: ${group}">\\s*<failure`),
  ),
);

const tooNoisy = {
  ...checks.same,
  sensitivity: [{ metric: bytes, detectable: 1, seedsNeeded: 900, isTooNoisy: true }],
};

test.each([
  ["nothing", "none", [checks.same, checks.within]],
  ["nothing", "done", [checks.same]],
  ["notice", "none", [checks.better]],
  ["notice", "done", [checks.undecided]],
  ["notice notice", "done", [checks.within, checks.unrecorded]],
  ["error", "withheld", [checks.failed]],
  ["warning", "done", [tooNoisy]],
  ["error warning", "none", [checks.undecided, checks.worse]],
  ["error", "none", [checks.strict]],
])("GitHub gets %s (recording: %s)", (levels, recording, all) => {
  const found = checkedGithub(all, recording).match(/(?<=^::)\w+/gm);
  expect(found?.join(" ") ?? "nothing").toBe(levels);
});

test("the tenth annotation stands for the rest, at their highest level", () => {
  const last = (all) => checkedGithub(all, "none").trim().split("\n").at(-1);
  expect(last(seeds(10, checks.worse))).toMatch(/^::error file=/);
  expect(last([checks.better, ...seeds(10, checks.worse)])).toMatch(/^::error .*2 more scenarios::a, a$/);
  expect(last(seeds(11, checks.better))).toMatch(/^::notice .*2 more/);
});

test("JSON has each judged metric by name", () =>
  expect(JSON.parse(checkedJson([checks.worse], "none")).scenarios[0].baseline.gate).toMatchObject({
    result: "worse",
    metrics: [{ metric: bytes, before: 100, after: 120 }],
  }));

test("the terminal gives the verdict and advice of every gate, but the table of only the worst", () => {
  const text = checkedText([checks.worse, checks.better, checks.within, checks.redefined], "none");
  expect(text).toMatch(/better by more.*\n(?:.*\n)? +accept: RECORD/);
  expect(text).not.toMatch(/no regression|definition changed since|--strict/);
  expect(text.match(/baseline +now/g)).toHaveLength(1);
  expect(checkedText([checks.worse, tooNoisy], "done")).toContain("set seeds: 900");
  expect(checkedText([checks.worse, checks.undecided], "none")).toContain("undecided fails with --strict");
  expect(checkedText([checks.strict], "none")).toMatch(/fails with --strict\n/);
});

test("failed seeds are listed up to a limit, and violations in full", () => {
  const failing = (count) => [{ ...checks.failed, failed: seeds(count, { seed: 1, reason: "boom" }) }];
  expect(checkedText(failing(5), "none")).toMatch(/5 of .* failed\n(?:.*boom\n){2}$/);
  expect(checkedText(failing(5), "none", true).match(/boom/g)).toHaveLength(5);
  expect(checkedMarkdown(failing(34), "none")).toMatch(/```\w*\n(?:.*boom\n){30}.*2 more/);
  const violated = { ...checks.violated, expectations: seeds(5, checks.violated.expectations[0]) };
  expect(checkedText([violated], "none").match(/ x: /g)).toHaveLength(5);
});

test("a comment shows one subject, and folds several", () => {
  const about = (subject) => ({ ...checks.same, subject });
  const comment = (...subjects) => checkedMarkdown(subjects.map(about), "none");
  expect(comment("x")).toContain("\n\nsimulated: x\n");
  expect(comment("x", "y")).toMatch(/<summary>What was simulated[^>]*>[^<]*simulated: y/);
});

test("a comment that is one byte too long drops the next least important part", () => {
  const divergence = { seed: 1, words: "event 3", lines: seeds(9, "an event") };
  const comment = (limit) => checkedMarkdown([{ ...hugeCheck("a", 90), divergence }], "none", limit);
  let text = comment(Infinity);
  expect(comment(Buffer.byteLength(text))).toBe(text);
  for (const omitted of [
    "most of the other metrics._",
    "all but the scorecards._",
    "come from._",
    "all metrics._",
    "The rest",
  ]) {
    text = comment(Buffer.byteLength(text) - 1);
    expect(text).toContain(omitted);
    const hasSources = /other metrics|scorecards/.test(omitted);
    expect(text.includes("an event")).toBe(hasSources);
    expect(/traffic\*\* +\| \w/m.test(text)).toBe(hasSources || omitted === "come from._");
  }
});
