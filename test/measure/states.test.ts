import { describe, expect, test } from "vitest";
import { defineScenario, simulate } from "../../src/index.ts";
import { snapshotOf } from "../../src/kernel/state.ts";
import { formatDisagreement } from "../../src/measure/states/difference.ts";
import { folderWith, gossipsim } from "../cli/support.ts";

test.each([
  [
    [
      { a: 1, b: 2 },
      { b: 2, a: 1 },
    ],
    null,
  ],
  [[new Set([1, 2]), new Set([2, 1])], null],
  [[1, "1", 1], 'state is "1" on node 2; 1 on nodes 1, 3'],
  [
    [
      [1, 2],
      [2, 1],
    ],
    "state[0] is 1 on node 1; 2 on node 2 (2 of 2 entries differ)",
  ],
  [[new Map([["k", Buffer.of(10)]]), new Map()], 'state["k"] is 0x0a on node 1; missing on node 2'],
  [["a", "b"].map((end) => "x".repeat(99) + end), expect.stringMatching(/^state is …x+a" on node 1; …x+b" on node 2$/)],
])("compares the states %j", (states, text) => {
  expect(formatDisagreement(states.map((state, index) => [index + 1, snapshotOf(state)]))).toEqual(text);
});

test.each([undefined, Promise.resolve(1), new WeakMap(), new (class Opaque {})(), () => 1])(
  "refuses %o, which would always agree",
  (state) => {
    expect(() => snapshotOf(state)).toThrow(/^state: /);
  },
);

describe("invariants: converge", { tags: "slow" }, () => {
  const fields = {
    name: "s",
    duration: "60 s",
    cluster: { nodes: 3 },
    network: { sites: { latency: "1 ms" } },
    workload: [{ key: "k", from: 1, size: "8 B", at: "2 s" }],
    expect: { invariants: "converge" },
  };
  const verdict = (code, faults = []) =>
    simulate(defineScenario({ ...fields, faults }), code).measurements.invariants?.text;
  const start = (host) => {
    host.state(() => host.id === 3);
    return { publish() {} };
  };

  test("compares the nodes that run, and needs two", () => {
    const code = { protocol: { name: "p", start } };
    expect(verdict(code)).toContain("state is true on node 3; false on nodes 1–2");
    expect(verdict(code, [{ crash: 3, at: "5 s" }])).toBeUndefined();
    expect(verdict(code, [{ crash: [2, 3], at: "5 s" }])).toContain("fewer than two");
  });

  test("compares applications", () => {
    expect(verdict({ app: (node, host) => host.state(() => node.getInfo("k") !== undefined) })).toBeUndefined();
    expect(verdict({ app: (node, host) => host.state(() => node.id) })).toContain("1 on node 1; 2 on node 2");
  });

  test("tells code that reports nothing what to call", async () => {
    const folder = folderWith({
      "s.yaml": JSON.stringify({ ...fields, protocol: { module: "p.mjs" } }),
      "p.mjs": 'export default { name: "p", start: () => ({ publish() {} }) };',
    });
    const { out } = await gossipsim(folder, ["run", "s.yaml", "--allow-code", "--no-charts"]);
    expect(out).toMatch(/never calls host\.deliver.*neither host\.state nor/s);
    expect(out).not.toContain("did not reach");
  });
});
