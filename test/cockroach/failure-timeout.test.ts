import { expect, test } from "vitest";
import { defineScenario, metricOf, simulate } from "../../src/index.ts";

const scenario = (protocol: object, more: object = {}) =>
  defineScenario({
    name: "paused",
    duration: "12 s",
    cluster: { nodes: 4 },
    network: { sites: { latency: "1 ms" } },
    protocol: { preset: "gossipsim", ...protocol },
    faults: [{ at: "3 s", pause: 4, for: "5 s" }],
    expect: { "membership.falseDeaths": { max: 0 } },
    ...more,
  });

test("a pause beyond protocol.failureTimeout is a false death at each other node, and a crash is none", {
  tags: "slow",
}, () => {
  const deaths = (protocol: object, more?: object) =>
    metricOf(simulate(scenario(protocol, more)), "membership.falseDeaths");
  expect(deaths({})).toBe(0);
  expect(deaths({ failureTimeout: "3 s" })).toBe(3);
  expect(deaths({ failureTimeout: "3 s" }, { faults: [{ at: "3 s", crash: 4, restart: "5 s" }] })).toBe(0);
});

test.each([
  [{ failureTimeout: "1 ms" }, [], "protocol.failureTimeout: expected at least 300 ms"],
  [{ failureTimeout: "3 s", preset: "cockroach-25.4" }, [], 'goes with "preset: gossipsim"'],
  [
    { failureTimeout: "3 s" },
    [{ appKeys: ["*"], failureTimeout: "4 s" }],
    "give either this or protocol.failureTimeout",
  ],
])("the protocol %j with the workload %j is refused", (protocol, workload, message) => {
  expect(() => scenario(protocol, { workload })).toThrow(message);
});
