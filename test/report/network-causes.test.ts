import { expect, test } from "vitest";
import { parseScenario, simulate } from "../../src/index.ts";
import { obstacleOf } from "../../src/report/run/obstacles.ts";
import { rateWarnings } from "../../src/report/run/unfinished.ts";

const scenarioOf = (network: string, rest = "workload: []") =>
  parseScenario(`name: n\nduration: 40 s\nprotocol: { preset: memberlist-lan, disableTcpPings: true }
cluster: { groups: [{ name: servers, nodes: 1 }, { name: clients, nodes: 3 }] }
network: { sites: { latency: 1 ms }, ${network} }\n${rest}`);

function outcomeOf(network: string, rest?: string) {
  const scenario = scenarioOf(network, rest);
  const run = simulate(scenario, { seed: 1 });
  const warnings = Object.fromEntries(rateWarnings({ runs: [run], scenario }));
  return { ...run.measurements, warning: warnings.queues, cause: obstacleOf(run.measurements, scenario) };
}

const flood = 'workload: [{ key: "k:{node}", from: all, every: 500 ms, size: 1 kB }]';

test("drops are counted, and named as the cause", () => {
  const { warning, cause } = outcomeOf("host: { up: 20 kbit/s }, buffer: 4 kB", flood);
  expect(warning).toMatch(
    /^4 full buffers \(`network.buffer`\) dropped [\d,]+ packets, above all at the uplink of node/,
  );
  expect(cause).toBe(warning);
});

test("a run that queues for seconds without a buffer says so, and an idle one does not", () => {
  expect(outcomeOf("host: { up: 20 kbit/s }", flood).warning).toMatch(/waited up to .* unless `network.buffer` is set/);
  expect(outcomeOf("host: { up: 20 kbit/s }").warning).toBeUndefined();
});

test("a buffer is a size or a time", () => {
  expect(scenarioOf("buffer: 64 KiB").network.buffer).toEqual({ bytes: 65_536 });
  expect(scenarioOf("buffer: 50ms").network.buffer).toEqual({ time: 50e6 });
  for (const wrong of ["100", "1 kB", "0 s", "1 Mbit/s", "[]", "64 kB, congestionWindow: none"])
    expect(() => scenarioOf(`buffer: ${wrong}`)).toThrow("network.buffer");
});

test("a lasting UDP outage is a cause", () => {
  const { cause } = outcomeOf("", "faults: [{ at: 0 s, linkDown: { between: [servers, clients], only: udp } }]");
  expect(cause).toMatch(/^the UDP outage between .* lasted until the end/);
});

test("the same nodes twice mean the links among them, which splits the cluster only if no other node is left", () => {
  const among = "{ at: 10 s, linkDown: { between: [clients, clients] } }";
  const { faults, isSplit, protocol } = outcomeOf("", `faults: [${among}]`);
  expect([faults[0]!.words, isSplit]).toEqual(["link down among clients", false]);
  expect(protocol!.counters.find(({ name }) => name === "indirectProbes")!.value).toBeGreaterThan(0);
  expect(outcomeOf("", `faults: [${among}, { at: 20 s, crash: 1 }]`).isSplit).toBe(true);
});
