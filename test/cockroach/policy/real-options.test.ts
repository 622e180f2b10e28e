import { expect, test } from "vitest";
import type { NodeFacts } from "../../../src/gossip/policy/policy.ts";
import { parseScenario } from "../../../src/index.ts";
import { tuningOf } from "../../../src/node/process/protocol-options.ts";
import { settingsFrom } from "../../../src/node/process/settings.ts";
import type { StartOptions } from "../../../src/node/process/start-options.ts";
import { cockroachTunable } from "../../../src/scenario/cockroach/tunable.ts";
import { gossipsim } from "../../cli/support.ts";

const inScenario = (name: string, value: unknown) => {
  const text = "name: a\nduration: 1 s\ncluster: { nodes: 2 }\nnetwork: { sites: { latency: 1 ms } }\n";
  return Reflect.get(parseScenario(`${text}protocol: { policy: regional, ${name}: ${value} }`).protocol, name);
};
const onRealNode = (name: string, value: unknown) => Reflect.get(tuningOf({ [name]: value }, "regional"), name);

test.each(["shipped", "regional"])(
  "a real node takes what tune tries under the %s policy, as a scenario does",
  (policy) => {
    const tunable = cockroachTunable({ preset: "cockroach-25.4", options: { policy }, metrics: ["recovery.time"] });
    for (const [name, values] of Object.entries(tunable) as [string, unknown[]][]) {
      for (const value of [values[0], values.at(-1)]) expect(onRealNode(name, value)).toBe(inScenario(name, value));
    }
  },
);

test.each([
  ["minPeers", 0],
  ["peersRoot", 11],
  ["maxHops", 101],
  ["incomingSlack", 1001],
  ["treeFanout", 1],
  ["treeFanout", 2.5],
  ["rootDelay", "1001 ms"],
  ["linkTimeout", "99 ms"],
  ["cullInterval", "0 s"],
])("neither takes %s: %s", (name, value) => {
  expect(() => inScenario(name, value)).toThrow(name);
  expect(() => onRealNode(name, value)).toThrow(`protocol.${name}: expected`);
});

test("the options reach the core and the policy", () => {
  const policyOf = (options: StartOptions) => {
    const { policy, protocol } = settingsFrom(options);
    return policy(() => {})({ options: protocol } as NodeFacts);
  };
  expect(policyOf({ protocol: { minPeers: 7, incomingSlack: 2 } }).limits(0)).toEqual({ outgoing: 7, incoming: 9 });
  const regional = policyOf({ policy: "regional", protocol: { rootDelay: "800 ms", linkTimeout: 400 } });
  expect([regional.reviewInterval, regional.longestWait]).toEqual([50e6, 1e9]);
  const policy = { name: "own", start: (_: NodeFacts, { wait = 0 }) => ({ longestWait: wait }) };
  expect(policyOf({ policy, policyOptions: { wait: 5 } }).longestWait).toBe(5);
});

test.each([
  [{ protocol: { rootDelay: 5 } }, "protocol.rootDelay: does nothing without the regional policy"],
  [{ protocol: { batchdelay: 5 } }, "protocol.batchdelay: a real node takes only batchDelay, "],
  [{ protocol: { policy: "regional" } }, 'protocol.policy: a node has its own option "policy"'],
  [{ protocol: "cockroach-25.4" }, "protocol: expected an object with the options batchDelay, "],
  [{ policy: "regional", policyOptions: { rootDelay: 5 } }, "policyOptions: goes with a policy of your own"],
])("%j is refused", (options, message) => {
  expect(() => settingsFrom(options as StartOptions)).toThrow(message);
});

test.each([
  ["protocol.treeFanout=17", "--set protocol.treeFanout: expected a whole number from 2 to 16, found 17"],
  ["protocol.rootDelay=20", "--set protocol.rootDelay: expected a duration with its unit"],
  ["cluster.nodes=3", "--set: expected protocol.NAME=VALUE"],
])("gossipsim node refuses --set %s", async (set, message) => {
  const node = ["node", "--listen", "127.0.0.1:0", "--policy", "regional"];
  const args = [...node, "--set", "protocol.minPeers=4", "--set", set];
  expect(await gossipsim(process.cwd(), args)).toMatchObject({ code: 2, err: expect.stringContaining(message) });
});
