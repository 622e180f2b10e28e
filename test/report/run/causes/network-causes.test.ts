import { expect, test } from "vitest";
import { parseScenario, simulate } from "../../../../src/index.ts";
import { obstacleOf } from "../../../../src/report/run/causes/obstacles.ts";
import { rateWarnings } from "../../../../src/report/run/causes/unfinished.ts";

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

test("drops are counted, and the link that cannot keep up is named as the cause", () => {
  const { warning, cause } = outcomeOf("host: { up: 20 kbit/s }, buffer: 4 kB", flood);
  expect(warning).toMatch(
    /^4 full buffers \(`network.buffer`\) dropped [\d,]+ packets, above all at the uplink of node/,
  );
  expect(cause).toMatch(/^the uplink of node 1 .* cannot keep up with the workload$/);
});

test("a run that queues for seconds without a buffer says so, and an idle one does not", () => {
  expect(outcomeOf("host: { up: 20 kbit/s }", flood).warning).toMatch(/waited up to .* unless `network.buffer` is set/);
  expect(outcomeOf("host: { up: 20 kbit/s }").warning).toBeUndefined();
});

test("a large buffer's delay is reported too, and no wait is longer than the run", () => {
  const { warning, queueing, endTime } = outcomeOf("host: { up: 20 kbit/s }, buffer: 100 MB", flood);
  expect(warning).toMatch(/waited up to .* a smaller `network.buffer`/);
  expect(queueing!.longestWait).toBeLessThanOrEqual(endTime);
});

test.each(["{}", "{ from: 4 s }"])("bytes that a rate held back count once it is lifted (measure: %s)", (measure) => {
  const wireBytes = (faults: string) => {
    const scenario = parseScenario(`name: n\nduration: 10 s\ncluster: { nodes: 2, overlay: line }
network: { sites: { latency: 20 ms } }\nworkload: [{ key: k, from: 1, at: 6 s, size: 200 kB }]
measure: ${measure}\nfaults: [${faults}]`);
    return simulate(scenario, { seed: 1 }).metrics["bytes.wire"]!;
  };
  expect(wireBytes("{ at: 5 s, for: 2 s, degrade: { nodes: 2, rate: 1 kbit/s } }") / wireBytes("")).toBeCloseTo(1, 1);
});

test("a partition that has healed too late is a cause, and the advice works", () => {
  const text = `name: n\nduration: 150 s\nprotocol: { preset: memberlist-lan }\ncluster: { nodes: 4 }\nworkload: []
network: { sites: { latency: 1 ms } }\nfaults: [{ at: 10 s, for: 80 s, partition: [[1, 2], [3, 4]] }]`;
  const scenario = parseScenario(text);
  expect(obstacleOf(simulate(scenario).measurements, scenario)).toMatch(/^the partition .*`protocol.rejoinInterval`$/);
  const advised = parseScenario(text, { set: ["protocol.rejoinInterval=20 s"] });
  expect(simulate(advised).measurements.membership.complete).toBe(true);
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
