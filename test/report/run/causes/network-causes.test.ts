import { expect, test } from "vitest";
import { parseScenario, simulate } from "../../../../src/index.ts";
import { rateWarnings } from "../../../../src/report/run/causes/unfinished.ts";
import { buildReport } from "../../../../src/report/run/report.ts";
import { namedBy } from "./named.ts";

const scenarioOf = (network: string, rest = "workload: []") =>
  parseScenario(`name: n\nduration: 40 s\nprotocol: { preset: memberlist-lan, disableTcpPings: true }
cluster: { groups: [{ name: servers, nodes: 1 }, { name: clients, nodes: 3 }] }
network: { sites: { latency: 1 ms }, ${network} }\n${rest}`);

function outcomeOf(network: string, rest?: string) {
  const scenario = scenarioOf(network, rest);
  const run = simulate(scenario, { seed: 1 });
  const warnings = Object.fromEntries(rateWarnings({ runs: [run], scenario }));
  return { ...run.measurements, warning: warnings.queues, cause: namedBy(buildReport(scenario, [run])) };
}

const flood = 'workload: [{ key: "k:{node}", from: all, every: 500 ms, size: 1 kB }]';

test("drops are counted, and the link that cannot keep up is named as the cause", () => {
  const { warning, cause, queueing } = outcomeOf("host: { up: 20 kbit/s }, buffer: 4 kB", flood);
  expect(queueing).toMatchObject({ count: 4, kind: "uplink" });
  expect(warning).toContain(`${queueing.drops.toLocaleString("en-US")} packets`);
  expect(cause).toMatchObject({ nodes: [1], settings: ["network.host.up"] });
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

test("a buffer is a size or a time", () => {
  expect(scenarioOf("buffer: 64 KiB").network.buffer).toEqual({ bytes: 65_536 });
  expect(scenarioOf("buffer: 50ms").network.buffer).toEqual({ time: 50e6 });
  for (const wrong of ["100", "1 kB", "0 s", "1 Mbit/s", "[]", "64 kB, congestionWindow: none"])
    expect(() => scenarioOf(`buffer: ${wrong}`)).toThrow("network.buffer");
});

test("a lasting UDP outage is a cause", () => {
  const { cause } = outcomeOf("", "faults: [{ at: 0 s, linkDown: { between: [servers, clients], only: udp } }]");
  expect(cause.faults).toEqual([0]);
});

test("the same nodes twice mean the links among them, which splits the cluster only if no other node is left", () => {
  const among = "{ at: 10 s, linkDown: { between: [clients, clients] } }";
  const { faults, isSplit, protocol } = outcomeOf("", `faults: [${among}]`);
  expect([faults[0]!.words, isSplit]).toEqual(["link down among clients", false]);
  expect(protocol!.counters.find(({ name }) => name === "indirectProbes")!.value).toBeGreaterThan(0);
  expect(outcomeOf("", `faults: [${among}, { at: 20 s, crash: 1 }]`).isSplit).toBe(true);
});
