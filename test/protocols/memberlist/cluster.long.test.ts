import { describe, expect, test } from "vitest";
import { parseScenario, simulate } from "../../../src/index.ts";
import { memberlistPresets } from "../../../src/protocols/memberlist/presets.ts";

/** The metrics of a run of nodes that have joined by 10 s; its invariants must hold. */
function metricsOf(nodes: number, duration: string, protocol: string, rest = "") {
  const text = `name: m\nduration: ${duration}\nprotocol: { ${protocol} }\ncluster: { nodes: ${nodes}, start: { within: 1 s } }
network: { sites: { latency: 1 ms } }\nexpect: { invariants: hold }\n${rest}`;
  const { metrics, measurements } = simulate(parseScenario(text), { seed: 1 });
  expect(measurements.invariants).toBeNull();
  return metrics as Record<string, number | null>;
}

const lan = "preset: memberlist-lan";
const s = 1e9;

describe("failure detection", () => {
  test("a crash is suspected by each of the others, rightly", () => {
    const metrics = metricsOf(6, "30 s", lan, "faults: [{ at: 10 s, crash: 3 }]");
    expect(metrics).toMatchObject({
      "membership.suspicions": 5,
      "membership.falseSuspicions": 0,
      "membership.falseDeaths": 0,
    });
    // A probe's second, and the shortest suspicion.
    expect(metrics["detection.dead.max"]).toBeGreaterThan(5 * s);
  });

  test("a long pause is a false death for each of the others, which the node refutes", () => {
    expect(metricsOf(6, "50 s", lan, "faults: [{ at: 10 s, pause: 3, for: 15 s }]")).toMatchObject({
      "membership.falseSuspicions": 5,
      "membership.falseDeaths": 5,
      "protocol.refutations": 1,
      "membership.share": 1,
    });
  });

  test("a node that leaves is never suspected, and is a member again after its restart", () => {
    const metrics = metricsOf(6, "40 s", lan, "faults: [{ at: 10 s, stop: 3, drain: 5 s, restart: 5 s }]");
    expect(metrics).toMatchObject({ "membership.suspicions": 0, "protocol.refutations": 1, "membership.share": 1 });
  });

  test("a node that has left does not hold up the detection of a crash while its drain lasts", () => {
    const faults = "faults: [{ at: 10 s, stop: 3, drain: 60 s }, { at: 12 s, crash: 4 }]";
    expect(metricsOf(6, "80 s", lan, faults)["detection.dead.max"]).toBeLessThan(12 * s);
  });

  test.each([
    [lan, 0.5],
    [`${lan}, rejoinInterval: 30 s`, 1],
    ["preset: consul-lan", 1],
  ])("after a long partition, { %s } knows %d of its members", (protocol, share) => {
    const faults = "faults: [{ at: 10 s, partition: [[1, 2, 3, 4], [5, 6, 7, 8]], for: 120 s }]";
    expect(metricsOf(8, "300 s", protocol, faults)["membership.share"]).toBe(share);
  });
});

describe("broadcasts", () => {
  const cutOff = `workload: [{ key: "k:{node}", size: 100 B, from: [1, 2, 3], at: 10.1 s }]
faults: [{ at: 10 s, partition: [[1, 2, 3, 4, 5], [6]], for: 3 s }]`;

  test.each([
    [lan, 3],
    ["preset: consul-lan", 0],
    ["preset: dskit", 0],
  ])("while a node is cut off: with { %s }, %i miss a node for good", (protocol, incomplete) => {
    expect(metricsOf(6, "90 s", protocol, cutOff)).toMatchObject({
      "dissemination.published": 3,
      "dissemination.incomplete": incomplete,
    });
  });

  test("Serf refuses an event above 512 B", () => {
    const workload = "workload: [{ key: k, size: 500 B, from: 1, at: 10 s }]";
    expect(metricsOf(3, "60 s", "preset: consul-lan", workload)).toMatchObject({
      "protocol.oversized": 1,
      "dissemination.incomplete": 1,
    });
  });
});

test.each(Object.keys(memberlistPresets))("%s recovers from loss, pauses and restarts", (preset) => {
  const rest = `workload: [{ key: "k:{node}", size: 80 B, from: all, at: 5 s, every: 7 s, phase: random }]
faults:
  - { at: 10 s, for: 20 s, degrade: { nodes: all, loss: 30 %, duplicate: 10 % } }
  - { at: 12 s, pause: 2, for: 6 s }
  - { at: 14 s, powerOff: 3, restart: 9 s }
  - { at: 16 s, stop: 4, drain: 4 s, restart: 2 s }`;
  expect(metricsOf(10, "200 s", `preset: ${preset}`, rest)["membership.share"]).toBe(1);
});

test.each([
  ["crash: [2, 3, 4]", true],
  ["stop: [2, 3, 4], drain: 5 s", false],
])("after { %s }, Consul agents find each other without their seed: %s", (fault, isWhole) => {
  const faults = `faults: [{ at: 40 s, crash: 1 }, { at: 60 s, ${fault}, restart: 5 s }]`;
  expect(metricsOf(4, "180 s", "preset: consul-lan", faults)["membership.share"] === 1).toBe(isWhole);
});

test.each([false, true])("with UDP blocked, only TCP pings keep a node alive (disabled: %s)", (isDisabled) => {
  const faults = "faults: [{ at: 20 s, for: 60 s, linkDown: { nodes: 5, only: udp } }]";
  const metrics = metricsOf(5, "200 s", `${lan}, disableTcpPings: ${isDisabled}, rejoinInterval: 30 s`, faults);
  expect([metrics["protocol.indirectProbes"] > 0, metrics["membership.falseDeaths"] > 0]).toEqual([true, isDisabled]);
});
