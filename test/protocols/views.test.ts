// The metrics of membership and failure detection, from a protocol whose views change at known times.
import { expect, test } from "vitest";
import { simulate } from "../../src/index.ts";
import { second } from "../../src/kernel/time.ts";
import type { PeerState, Protocol } from "../../src/protocols/protocol.ts";
import { scenarioOf } from "./support.ts";

/** Each node sees all alive after 1 s. Then, at `seconds` plus its id, it sees `peer` in that state. */
function metricsOf(faults: string, script: (readonly [seconds: number, peer: number, state: PeerState])[], more = "") {
  const protocol: Protocol = {
    name: "scripted",
    membership: true,
    start(host) {
      for (const peer of [1, 2, 3]) host.after(second, () => host.sees(peer, "alive"));
      for (const [seconds, peer, state] of host.life === 1 ? script : [])
        host.after((seconds + host.id) * second, () => host.sees(peer, state));
      return { publish() {} };
    },
  };
  const scenario = scenarioOf(`name: views
duration: 60 s
cluster: { nodes: 3, start: { within: 0 } }
network: { sites: { latency: 1 ms } }
faults: [${faults}]
${more}`);
  return simulate(scenario, { protocol });
}

test.each(["lost", "kept"])("a death and a return count until the last node has seen them, memory %s", (memory) => {
  const { metrics, measurements } = metricsOf(`{ crash: 3, at: 10 s, restart: 20 s, memory: ${memory} }`, [
    [11, 3, "suspect"],
    [15, 3, "dead"],
    [33, 3, "alive"],
  ]);
  expect(metrics).toMatchObject({
    "membership.time": second,
    "membership.suspicions": 2,
    "membership.falseSuspicions": 0,
    "membership.falseDeaths": 0,
    "detection.dead.max": 7 * second,
    "detection.returned.max": 5 * second,
    "detection.undetected": 0,
  });
  expect(measurements.faults[0]?.impact?.detection.time).toBe(7 * second);
});

test("a live node that is declared dead is a false death at each observer, within the window", () => {
  const script = [
    [11, 3, "suspect"],
    [15, 3, "dead"],
  ] as const;
  expect(metricsOf("", [...script]).metrics).toMatchObject({
    "membership.falseSuspicions": 2,
    "membership.falseDeaths": 2,
    "membership.lost": 1,
    "detection.dead.max": null,
  });
  expect(metricsOf("", [...script], "measure: { from: 17 s }").metrics["membership.falseDeaths"]).toBe(1);
});

test("a death that nobody notices is a lower bound, not a missing value", () => {
  const { metrics, censored } = metricsOf("{ crash: 3, at: 10 s }", []);
  expect(metrics).toMatchObject({ "detection.dead.max": 50 * second, "detection.undetected": 1 });
  expect(censored).toContain("detection.dead.max");
});

const dead = (...peers: number[]) => peers.map((peer) => [20, peer, "dead"] as const);

test.each([
  // Node 3 does not run, so nodes 1 and 2 notice, at 21 s and 22 s.
  ["pause: 3, for: 30 s", dead(3), 12],
  ["pause: 3, for: 11.5 s", dead(3), null],
  ["partition: [[1, 2], [3]], for: 30 s", dead(1, 2, 3), 13],
  // Node 3 goes on taking node 2 for alive.
  ["partition: [[1, 2], [3]], for: 30 s", dead(1, 3), null],
  // Node 1 has seen node 3 alive again when node 2 sees it dead.
  ["pause: 3, for: 30 s", [...dead(3), [20.5, 3, "alive"], [30, 3, "dead"]] as const, 22],
  ["partition: [[1, 2], [3]], for: 30 s }, { at: 25 s, crash: 3", dead(3), 15],
])("views tell when { at: 10 s, %s } is noticed (%#)", (fault, script, seconds) => {
  const { detection } = metricsOf(`{ at: 10 s, ${fault} }`, [...script]).measurements.faults[0]!.impact!;
  expect([detection.by, detection.time && Math.round(detection.time / second)]).toEqual(["views", seconds]);
});

test("a fault that severs nothing is not noticed, whoever is suspected", () => {
  const { metrics } = metricsOf("{ at: 10 s, slow: { node: 3, factor: x2 }, for: 30 s }", [[20, 3, "suspect"]]);
  expect(metrics).toMatchObject({ "membership.suspicions": 2, "fault.noticed": null });
});

test("a partition before anybody knows anybody is not said to be noticed", () => {
  const { detection } = metricsOf("{ at: 0.5 s, partition: [[1, 2], [3]] }", []).measurements.faults[0]!.impact!;
  expect(detection.by).toBe("nothing");
});
