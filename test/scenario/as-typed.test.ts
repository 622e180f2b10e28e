import { expect, test } from "vitest";
import { parseDuration, parseOffset } from "../../src/kernel/units.ts";
import { base, parse, refusal } from "./support.ts";

test.each([
  ["1m30s", 90],
  ["5m", 300],
  ["1 min 30 s", 90],
  ["1h30m", 5400],
  ["2m0.5s", 120.5],
  ["1s500ms", 1.5],
])("the duration %s", (text, seconds) => {
  expect(parseDuration(text)).toBe(seconds * 1e9);
  expect(parseOffset(`-${text}`)).toBe(-seconds * 1e9);
});

test.each(["30s1m", "1m30", "5 m", "1s 2s"])("%s is no duration", (text) => {
  expect(() => parseDuration(text)).toThrow(/expected|no unit/);
});

test.each([
  ["stop: [3, 2, 1], each: 8 s, restart: 2 s", [3, 2, 1]],
  ["crash: [us, 2, eu], each: 1 s", [4, 5, 6, 2, 1, 3]],
  ["upgrade: { to: cockroach-25.4, nodes: [9, 1] }, each: 20 s", [9, 1]],
  ["crash: [3, 2, 1]", [1, 2, 3]],
])("nodes take their turns as they are listed: %s", (fault, nodes) => {
  expect(parse(`${base}faults: [{ at: 5 s, ${fault} }]\n`).faults).toMatchObject([{ nodes }]);
});

const network = "network: { sites: { latency: 1 ms } }\n";
const noBreak = "a no-break space (U+00A0)";

test.each([
  ["cluster:\n  groups:\n\t- name: a\n      nodes: 2\n", "5:1: indented with a tab"],
  ["cluster:\n  nodes: 2\n  \tjoin: ring\n", "5:3: indented with a tab"],
  ["cluster:\n\u00a0\u00a0nodes: 2\n", `4:1: ${noBreak}`],
  ["cluster:\n  nodes:\u00a02\n", `4:9: ${noBreak}`],
  ["cluster:\n  groups:\n    -\u00a0name: a\n", `5:6: ${noBreak}`],
  ["cluster: {\u00a0nodes: 2 }\n", `it has ${noBreak} in it`],
  ["cluster: { nodes: 2\u200b }\n", "it has a zero-width space (U+200B) in it"],
])("the message for %j names the character", (cluster, words) => {
  expect(refusal(`name: x\nduration: 3 s\n${cluster}${network}`).split("\n")[0]).toContain(words);
});

test("such characters are text within texts", () => {
  const text = `name: x\nduration: 3\u00a0s\ndescription: |\n  a:\u00a0b\n  \tc\ncluster: { nodes: 2 }\n${network}`;
  expect(parse(text)).toMatchObject({ duration: 3e9, description: expect.stringContaining("a:\u00a0b") });
});
