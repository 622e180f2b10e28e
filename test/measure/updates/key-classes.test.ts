import { expect, test } from "vitest";
import { keyClassesOf, namedPatterns, unpublishedPatterns } from "../../../src/measure/updates/measured-keys.ts";
import { clusterOf } from "../rig.ts";

const base = clusterOf(2, { network: { sites: { names: ["eu", "us"], latency: "1 ms" } } });
const keyed = (...keys: string[]) => keys.map((key) => ({ key }));
const workload = [
  { infos: keyed("conf:1", "{site}.{node}", "g-{group}", "m{node}{seq}:x", "sentinel") },
  { replay: keyed("r/1", "r/2", "t{node}") },
  {},
];
const scenarioWith = (keys?: string[]) => ({
  ...base,
  cluster: { nodes: [{ group: "db" }] },
  workload,
  measure: { keys },
});

test.for([
  ["conf:1", true, "conf:1", "conf"],
  ["conf:2", false, "conf:*", "conf"],
  ["us.12", true, "*.*", "us.12"],
  ["usx12", false, "usx*", "usx12"],
  ["asia.1", false, "asia.*", "asia.1"],
  ["g-db", true, "g-*", "g-db"],
  ["m12:x", true, "m*:x", "m*"],
  ["r/1", true, "r/*", "r/1"],
  ["t{node}", false, "t{node}", "t{node}"],
  ["/a1", false, "/*", "/a1"],
  ["1a", false, "*", "1a"],
  ["sentinel", false, "sentinel", "sentinel"],
])("%s is the user's: %s, of the kind %s and the prefix %s", ([key, ...expected]) => {
  const { isUsers, kindOf, prefixOf } = keyClassesOf(scenarioWith());
  expect([isUsers(key), kindOf(key), prefixOf(key)]).toEqual(expected);
});

test("measure.keys narrows a kind, and its wildcard merges none", () => {
  const [some, all] = [["eu.*", "conf*"], ["*"]].map((keys) => keyClassesOf(scenarioWith(keys)));
  expect(some.selection).toBe("some");
  expect(["eu.1", "us.1", "conf:1", "conf:2"].map(some.kindOf)).toEqual(["eu.*", "*.*", "conf:1", "conf*"]);
  expect(keyClassesOf({ ...base, measure: { keys: ["a"] } }).selection).toBe("some");
  expect([all.selection, all.kindOf("a:1")]).toEqual(["all", "a:*"]);
  const selections = workload.map((item) => keyClassesOf({ ...base, workload: [item] }).selection);
  expect(selections).toEqual(["some", "some", "users if any"]);
});

test("patterns are known before a run", () => {
  expect(namedPatterns(scenarioWith())).toEqual(["conf:1", "*.*", "g-*", "m*:x", "r/*", "t*"]);
  expect(namedPatterns(scenarioWith(["a"]))).toEqual(["a"]);
  expect(unpublishedPatterns({ workload }, ["*.*", "g-*"])).toEqual(["conf:1", "m*:x"]);
});
