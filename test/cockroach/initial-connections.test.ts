import { describe, expect, test } from "vitest";
import { defineScenario, simulate } from "../../src/index.ts";
import { record, second } from "../simulation/support.ts";

const scenarioOf = (nodes: number, connections: object, fields: object = {}, start: object = {}) =>
  defineScenario({
    name: "resumed",
    duration: "12 s",
    protocol: { preset: "25.4" },
    cluster: { nodes, start: { connections, ...start } },
    network: { sites: { latency: "5 ms" } },
    ...fields,
  });
const line = Object.fromEntries(Array.from({ length: 8 }, (_, index) => [index + 1, [index + 2]]));

describe("initial connections", { tags: "slow" }, () => {
  test.each([{}, { as: "restart" }, { within: "5 s" }])("are the only dials of a healthy cluster: %j", (start) => {
    const run = record(scenarioOf(9, line, {}, start));
    expect(run.edges().join()).toBe("1->2,2->3,3->4,4->5,5->6,6->7,7->8,8->9");
    expect(run.events("dialled")).toHaveLength(8);
    for (let id = 1; id <= 9; id++) expect(run.storedAt(9, `store:${id}`)).toBeLessThan(6 * second);
  });

  test("have the limits of the whole cluster from the start", () => {
    const tree = Array.from({ length: 29 }, (_, index) => [index + 2, [1 + Math.floor(index / 4)]]);
    const run = record(scenarioOf(30, Object.fromEntries(tree), { duration: "1 s" }));
    expect([run.edges().length, run.events("refused")]).toEqual([29, []]);
  });

  test("get shortcuts under a lower maxHops", () => {
    expect(record(scenarioOf(9, line, { protocol: { maxHops: 3 } })).edges().length).toBeGreaterThan(8);
  });

  test.each([
    ["a relay crashes", line, [{ at: "8 s", crash: 5 }]],
    ["a relay never starts", line, [{ at: "0 s", powerOff: 5 }]],
    ["they are in two parts", { 2: [1], 8: [9] }, []],
    ["a server has too many", { all: [1] }, []],
  ])("are repaired when %s", (_, connections, faults) => {
    const scenario = scenarioOf(9, connections, { duration: "30 s", faults, expect: { invariants: "hold" } });
    expect(record(scenario).storedAt(9, "sentinel", 27 * second)).toBeLessThan(30 * second);
    expect(simulate(scenario).measurements.invariants).toBeNull();
  });
});

test.each([{ preset: "memberlist-lan" }, { preset: "gossipsim" }, { policy: "regional" }])(
  "initial connections are ignored, with a remark, by %j",
  (protocol) => {
    const { cluster, remarks } = scenarioOf(9, line, { protocol });
    expect(cluster).not.toHaveProperty("initialConnections");
    expect(remarks.join()).toContain("cluster.start.connections");
  },
);

test("mistakes in initial connections are named", () => {
  expect(() => scenarioOf(3, { 1: [4] })).toThrow("ids are 1 to 3");
  expect(() => scenarioOf(3, { 2: [2] })).toThrow("node 2 cannot be connected to itself");
  expect(() => scenarioOf(3, { 2: [1] }, {}, { ids: "round-trip" })).toThrow('goes with "ids: at-start"');
});
