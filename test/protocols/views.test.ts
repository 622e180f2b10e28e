// The metrics of membership and failure detection, from a protocol whose views change at known times.
import { expect, test } from "vitest";
import { simulate } from "../../src/index.ts";
import { second } from "../../src/kernel/time.ts";
import type { PeerState, Protocol } from "../../src/protocol/protocol.ts";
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
