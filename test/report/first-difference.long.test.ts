import { describe, expect, it } from "vitest";
import { fingerprint } from "../../src/measure/events/fingerprint.ts";
import { firstDifference, type ReplayableRun } from "../../src/report/compare/first-difference.ts";
import { replayWindow } from "../../src/runner/replay-window.ts";
import type { Scenario } from "../../src/scenario/scenario.ts";
import { dump } from "../measure/dump.ts";
import fc from "../property.ts";
import { run } from "../running.ts";
import { parse } from "../scenario/support.ts";
import { isRelease } from "../tier.ts";

/** What settings are laid over; short keys, so that no line is cut. */
const base = `
name: base
duration: 12 s
cluster: { nodes: 6, autoSentinel: false, start: { within: 50 ms } }
network:
  sites: { names: [a, b], latency: 20 ms, within: 0.5 ms }
  jitter: { kind: lognormal, sigma: 0.1 }
workload:
  - { key: "load:{node}", from: all, every: 500 ms, jitter: 50 %, size: 40 B, ttl: 5 s }
  - { key: "late", from: 2, at: 9 s, size: 10 B, ttl: 5 s }
faults:
  - { at: 6 s, crash: [5], restart: 2 s }
`;

interface MadeRun extends ReplayableRun {
  readonly scenario: Scenario;
  readonly seed: number;
  /** How often it was replayed. */
  replays: number;
}

function made(overrides: readonly string[], seed = 1): MadeRun {
  const scenario = parse(base, { overrides });
  const probe = fingerprint();
  run(scenario, { seed, probes: [probe] });
  const one: MadeRun = {
    scenario,
    seed,
    course: probe.trail(),
    replays: 0,
    replay: async (window) => {
      one.replays++;
      return replayWindow(scenario, seed, "counted", window);
    },
  };
  return one;
}

/** Number of the first event that differs, by a plain comparison of all that happened. */
function trueDifference(a: MadeRun, b: MadeRun): number | null {
  const [inA, inB] = [dump(a.scenario, a.seed), dump(b.scenario, b.seed)];
  for (let index = 0; index < Math.max(inA.length, inB.length); index++)
    if (inA[index]?.text !== inB[index]?.text) return index + 1;
  return null;
}

const setting = fc.oneof(
  fc.integer({ min: 1, max: 900 }).map((delay) => `protocol.batchDelay=${delay} us`),
  fc.integer({ min: 1, max: 5 }).map((hops) => `protocol.maxHops=${hops}`),
  fc.constant("protocol.identity=first-request"),
  fc.constant("protocol.highWaterStamps=full"),
  fc.constant("protocol.minPeers=1"),
  fc.integer({ min: 30, max: 50 }).map((size) => `workload.0.size=${size} B`),
  fc.integer({ min: 8, max: 12 }).map((size) => `workload.1.size=${size} B`),
  fc.integer({ min: 5000, max: 6900 }).map((at) => `faults.0.at=${at} ms`),
  fc.integer({ min: 1, max: 3 }).map((restart) => `faults.0.restart=${restart} s`),
  fc.integer({ min: 10, max: 12 }).map((duration) => `duration=${duration} s`),
  fc.constant("network.transport={ kind: grpc-tls, compression: snappy }"),
);

describe("the first difference of two runs", () => {
  it("is found in at most two passes", async () => {
    await fc.assert(
      fc.property(fc.array(setting, { maxLength: 2 }), fc.integer({ min: 1, max: 3 }), async (changes, seed) => {
        const [a, b] = [made([], seed), made(changes, seed)];
        const found = await firstDifference(a, b);
        expect(found?.event ?? null).toBe(trueDifference(a, b));
        expect(a.replays + b.replays).toBeLessThanOrEqual(4);
        if (found === null) return;
        expect(found.a).not.toBe(found.b);
        expect(found.common.length).toBe(Math.min(3, found.event - 1));
        const back = await firstDifference(b, a);
        expect(back).toEqual({ ...found, a: found.b, b: found.a });
      }),
      { numRuns: isRelease ? 25 : 5 },
    );
  });

  it("shows both events and the events before them", async () => {
    const found = await firstDifference(made([]), made(["workload.1.size=11 B"]));
    expect(found).toMatchInlineSnapshot(`
      {
        "a": "   18,029   9.000000000 s  2          publishes late, 53 B of node 2 at 9.000000000 s, 0 hops",
        "b": "   18,029   9.000000000 s  2          publishes late, 54 B of node 2 at 9.000000000 s, 0 hops",
        "common": [
          "   18,026   8.999539395 s  4 ← 3      request-delta        227 B: infos 99 (1), stamps 84 (6), identity 42, envelope 2; load:6",
          "   18,027   8.999539395 s  4 → 3      response-ack          92 B: stamps 84 (6), identity 6, envelope 2",
          "   18,028   8.999599395 s  4          wire                 158 B: message 92, framing 14, headers 52",
        ],
        "event": 18029,
        "time": 9000000000,
      }
    `);
  });

  it("is found in one pass within the first forty events", async () => {
    const [a, b] = [made([], 1), made([], 2)];
    expect(await firstDifference(a, b)).toMatchObject({ event: 1, common: [] });
    expect(a.replays + b.replays).toBe(2);
  });

  it("can be that one run has ended", async () => {
    // Without acknowledgements, of which those that wait are told at the end.
    const plain = "network.transport={ kind: none }";
    const [longer, shorter] = [made([plain]), made([plain, "duration=11 s"])];
    const found = await firstDifference(longer, shorter);
    expect(found!.b).toMatch(/ 11\.000000000 s {13}the run ends$/);
  });

  it("does not exist if the digest trails are equal", async () => {
    const [a, b] = [made([]), made([])];
    expect(await firstDifference(a, b)).toBeNull();
    expect(a.replays + b.replays).toBe(0);
  });

  it("does not exist if the runs no longer diverge", async () => {
    const old = { ...made([]), course: made([], 2).course };
    expect(await firstDifference(old, made([]))).toBeNull();
  });
});
