import { expect, test } from "vitest";
import { base, parse, refusal } from "./support.ts";

const bomb = ["a0: &a0 [x, x]", ...Array.from({ length: 30 }, (_, i) => `a${i + 1}: &a${i + 1} [*a${i}, *a${i}]`)].join(
  "\n",
);

test.each([
  ["", "1:1: expected a scenario, found an empty file"],
  ["# nothing\n", "1:1: expected a scenario, found an empty file"],
  ["---\n", '1:4: expected a scenario, a mapping with keys such as "name", found nothing'],
  ["- a\n", '1:1: expected a scenario, a mapping with keys such as "name", found a list'],
  ["\n\nhello\n", '3:1: expected a scenario, a mapping with keys such as "name", found a text'],
  ["name: \0", '1:7: expected UTF-8 text, found the character U+0000; save the file as UTF-8 ("CSV UTF-8" in Excel)'],
  ["a: 1\nb: \u001b[0m", "2:4: expected UTF-8 text, found the character U+001B"],
  ["\ufffd\ufffd\ufffd", '1:1: this character is not UTF-8; save the file as UTF-8 ("CSV UTF-8" in Excel)'],
  ["name: x\n\tfoo: 1", "2:1: indented with a tab; YAML takes spaces"],
  [
    "name: a: b",
    '1:7: a second ": " in one line; put text that has a colon in quotation marks, and a nested key on a line of its own',
  ],
  ["name: x\n  seed: 1", "2:3: indented below a key that already has a value"],
  ["name: a:b\r\n\r\n seed: 1", "3:2: indented below a key that already has a value"],
  ["workload: [{ key: load:{node}, from: all }]", '1:19: inside brackets, "load:{node}" needs quotation marks'],
  ["workload:\n- { from: 1, key: m{node}/{seq} }", '2:19: inside brackets, "m{node}/{seq}" needs quotation marks'],
  ["name: 'x", "1:7: a quotation mark is not closed"],
  ["name: x\n---\nname: y\n", "2:1: expected one YAML document, found a second"],
  ["name: !secret x", "1:7: unresolved tag: !secret; a scenario has no tags"],
  ["name: !!binary aGk=", "1:16: expected plain text, a number, true or false"],
  ["name: x\nseed: 1\nseed: 2", '3:1: duplicate key "seed"; the first is on line 2'],
  ["host: { a: 1, a: 2 }", '1:15: duplicate key "a"; the first is on line 1'],
  ["? [a]\n: 1", '1:3: expected a key such as "name"'],
  ["name: *x", "1:7: there is no anchor &x before this alias"],
  ["name: &x [*x]", "1:10: nested more than 50 deep"],
  [bomb, "1:9: aliases stand for more than 1000 values"],
  ["[".repeat(10_000), "nested more than 50 deep"],
  [`name: ${"[".repeat(60)}${"]".repeat(60)}`, "1:57: nested more than 50 deep"],
])("%j", (text, message) => {
  const told = refusal(text);
  // How deep the YAML library itself gets before it gives up depends on the stack.
  if (text.startsWith("[[")) expect(told).toMatch(/^scenarios\/x\.yaml:1:\d+: nested more than 50 deep$/);
  else expect(told).toBe(`scenarios/x.yaml:${message}`);
});

test.each([
  ["text", `description: ${"x".repeat(8 * 1024 * 1024)}`, "1:1: larger than 8 MiB; put recordings"],
  ["values", `workload: [${"1,".repeat(1_800_000)}]`, "more than 1,800,000 keys and values; put recordings"],
  ["keys", Array.from({ length: 2001 }, (_, index) => `k${index}: 1\n`).join(""), "more than 2000 keys in one mapping"],
])("too many %s are refused before they take memory", { tags: "slow" }, (_, text, message) => {
  expect(refusal(text)).toContain(message);
});

test("anchors can repeat values", () => {
  const text = `${base}measure: { settle: &t 2 s, bin: *t }\n`;
  expect(parse(text).measure).toEqual({ settle: 2_000_000_000, bin: 2_000_000_000 });
});

test("an alias stands for the last anchor of its name before it", () => {
  const text = `${base}description: &t 1 s\nmeasure: { settle: *t, bin: &t 2 s }\nfaults: [{ at: *t, crash: 1 }]\n`;
  expect(parse(text)).toMatchObject({ measure: { settle: 1e9 }, faults: [{ at: 2e9 }] });
});

test("a scenario of 8 MiB is read", { tags: "slow" }, () => {
  const comment = `# ${"generated ".repeat(1000)}\n`;
  const items = Array.from({ length: 830 }, (_, index) => `  - { key: "k:${index}", from: 1, size: 8 B } ${comment}`);
  const text = `${base}workload:\n${items.join("")}`;
  expect(text.length / 2 ** 20).toBeCloseTo(8, 1);
  expect(parse(text).workload).toHaveLength(830);
});

test("Windows line ends and a byte order mark are accepted", () => {
  expect(parse(`\ufeff${base.replaceAll("\n", "\r\n")}`)).toEqual(parse(base));
});
