import { describe, expect, it } from "vitest";
import { fingerprint } from "../../../src/measure/events/fingerprint.ts";
import { replayWindow } from "../../../src/runner/replay-window.ts";
import type { Scenario } from "../../../src/scenario/scenario.ts";
import fc, { cases } from "../../property.ts";
import { run } from "../../running.ts";
import { scenario as shortScenario } from "../../simulation/support.ts";
import { dump } from "../dump.ts";
import { smallWorld } from "../support.ts";

const everything = { from: 1, to: Number.POSITIVE_INFINITY };

const partition = "{ at: 2 s, for: 20 s, partition: [[1], [2, 3]] }";
const worlds: Readonly<Record<string, () => Scenario>> = {
  "with a crash": () => smallWorld(),
  "with a partition, TLS and snappy": () =>
    shortScenario({
      duration: "40 s",
      network: "transport: { kind: grpc-tls, compression: snappy }",
      workload: ["{ use: cockroach-2.1 }"],
      faults: [partition],
    }),
  "with nothing but protobuf on the wire": () => shortScenario({ network: "transport: { kind: none }" }),
  "without descriptors": () => {
    const given = shortScenario({ workload: ['{ key: "a", from: 1, every: 1 s, size: 9 B, ttl: 60 s }'] });
    return { ...given, cluster: { ...given.cluster, descriptors: false } };
  },
  "of full nodes": () => shortScenario({ nodes: 9, protocol: "minPeers: 1", duration: "20 s" }),
};

function courseOf(scenario: Scenario) {
  const probe = fingerprint();
  run(scenario, { seed: 1, probes: [probe] });
  return probe.trail();
}

describe("a replayed window of a run", () => {
  it.each(Object.keys(worlds))("has the events that the fingerprint counts: %s", (name) => {
    const scenario = worlds[name]!();
    const { digests } = replayWindow(scenario, 1, "counted", everything);
    expect(digests.length).toBe(courseOf(scenario).events);
    expect(digests.length).toBe(dump(scenario, 1).length);
  });

  it("is the same with messages encoded or counted", () => {
    const scenario = worlds["with a partition, TLS and snappy"]!();
    expect(replayWindow(scenario, 1, "encoded", everything)).toEqual(replayWindow(scenario, 1, "counted", everything));
  });

  it("shows the same events whatever the window", async () => {
    const scenario = worlds["with a crash"]!();
    const { digests } = replayWindow(scenario, 1, "counted", everything);
    await fc.assert(
      fc.property(fc.integer({ min: 1, max: digests.length + 50 }), fc.nat({ max: 100 }), (from, more) => {
        const part = replayWindow(scenario, 1, "counted", { from, to: from + more });
        expect(part.digests).toEqual(digests.slice(from - 1, from + more));
        expect(part.lines.length).toBe(Math.min(40, part.digests.length));
        if (part.lines.length > 0) expect(part.lines[0]).toMatch(new RegExp(`^ *${from.toLocaleString("en")}  `));
      }),
      { numRuns: cases(20) },
    );
  });

  it("stops at the end of the window, and keeps forty lines and 32-bit digests", () => {
    const endless = shortScenario({
      nodes: 10,
      duration: "20 h",
      workload: ['{ key: "load:{node}", from: all, every: 10 ms, size: 100 B, ttl: 1 s }'],
    });
    const { digests, lines } = replayWindow(endless, 1, "counted", { from: 1, to: 30_000 });
    expect(lines.length).toBe(40);
    expect(digests.buffer.byteLength).toBe(4 * 30_000);
  });

  it("does not hide a failure of the run", () => {
    const { cluster, ...rest } = worlds["with a crash"]!();
    const join = {
      kind: "nodes",
      get nodes(): number[] {
        throw new RangeError("broken");
      },
    };
    const broken = { ...rest, cluster: { ...cluster, join } };
    expect(() => replayWindow(broken, 1, "counted", everything)).toThrow(RangeError);
  });
});
