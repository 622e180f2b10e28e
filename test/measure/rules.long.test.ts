import { describe, expect, test } from "vitest";
import { driverOf } from "../../src/runner/drivers.ts";
import { deadlinesOf } from "../../src/scenario/timeline/deadlines.ts";
import { steadyDuration } from "../../src/scenario/timeline/duration.ts";
import { eventLines } from "../../src/tools/exports/formats/event-notes.ts";
import fc, { cases } from "../property.ts";
import { measure, run } from "../running.ts";
import { isRelease, sampleSeeds } from "../tier.ts";
import { referenceDeliveries, referenceDetections, sizeStep } from "./reference-account.ts";
import { reportOf, scenarioOf } from "./support.ts";

const protocols = {
  "cockroach-2.1": { preset: "cockroach-2.1" },
  "cockroach-25.4": { preset: "cockroach-25.4" },
  regional: { preset: "cockroach-25.4", policy: "regional" },
  memberlist: { preset: "memberlist-lan", compression: false },
  consul: { preset: "consul-lan", compression: false },
  // With its three writers, dskit drops packets instead of building up a backlog.
  dskit: { preset: "dskit", compression: false, maxConcurrentWrites: 100 },
  push: { module: "./push.mjs" },
  "push-pull": { module: "./push-pull.mjs", options: { interval: "500 ms" } },
};

const between = (min: number, max: number) => fc.noBias(fc.integer({ min, max }));
const holds = ({ full, quick }, fields, check) =>
  fc.assert(fc.property(fc.record({ seed: between(1, 9999), nodes: between(3, 7), ...fields }), check), {
    numRuns: Math.min(cases(full), isRelease ? full : quick),
    endOnFailure: true,
  });

function eventsOf(fields) {
  const scenario = scenarioOf(fields);
  const events = [];
  const { probes, measurements } = measure(scenario);
  const exporter = eventLines({ scenario, from: 0, to: Number.POSITIVE_INFINITY }, (time, line) => {
    if (line.event !== "sent" && line.event !== "received") events.push({ time, ...line });
  });
  // With `isWaiting` it also sees the extra time in which pending deliveries are decided, without prolonging it.
  const isWaiting = ({ time }) => {
    events.push({ time, event: "waited" });
    return false;
  };
  run(scenario, { seed: fields.seed, probes: [...probes, { ...exporter, isWaiting }] });
  const untilEnd = events.slice(0, events.findIndex(({ event }) => event === "ended") + 1);
  return { events, untilEnd, deadlines: deadlinesOf(driverOf(scenario)), measured: measurements() };
}

describe.each(Object.entries(protocols))("with %s", (name, protocol) => {
  const isCockroach = protocol.preset?.startsWith("cockroach") ?? false;
  const isModule = "module" in protocol;
  const world = ({ seed, nodes }, load: object, more: object) => ({
    seed,
    protocol,
    cluster: { nodes, start: { order: "ids" } },
    workload: [
      ...(isCockroach ? [{ use: protocol.preset }] : []),
      { key: "k:{node}", from: "all", size: "64 B", ...load },
    ],
    ...more,
  });
  const delivered = (fields) => {
    const { verdicts, measurements } = reportOf({ ...fields, expect: { "dissemination.delivered": { min: "100 %" } } });
    const { owed, done, underWay, missed, excused } = measurements.dissemination.account;
    expect(done + underWay + missed + excused).toBe(owed);
    // A backlog may still be worked off by the deadline, and then shows in the times.
    const looksHealthy = verdicts[0].met && measurements.dissemination.t100.p50 < 3e9;
    return { met: verdicts[0].met, looksHealthy, ...measurements };
  };

  // The regional policy needs descriptors, whose versions the export does not tell apart.
  test.skipIf(name === "regional")(
    "a reference that reads only the events agrees on deliveries and detections",
    async () => {
      const fields = {
        times: fc.uniqueArray(between(0, 299), { minLength: 6, maxLength: 6 }),
        outages: fc.array(fc.tuple(fc.constantFrom("crash", "powerOff"), between(1, 290), between(1, 250)), {
          minLength: 1,
          maxLength: 2,
        }),
        loss: fc.constantFrom("0 %", "25 %"),
        limit: fc.constantFrom({}, {}, { deadline: "300 ms" }),
      };
      await holds({ full: 60, quick: 8 }, fields, ({ seed, nodes, times, outages, loss, limit }) => {
        const comesBack = (at, down) => at + down < 300 && (!isCockroach || seed % 2 === 0);
        const { events, untilEnd, deadlines, measured } = eventsOf({
          seed,
          duration: "30 s",
          protocol: isCockroach ? { ...protocol, clientsInterval: "off" } : protocol,
          cluster: isCockroach ? { nodes, descriptors: false, overlay: "full-mesh" } : { nodes },
          network: { sites: { latency: "40 ms" }, loss },
          measure: limit,
          workload: times
            .toSorted((a, b) => a - b)
            .map((at, index) => ({
              key: `k${index % 2}`,
              from: 1 + (index % 2),
              at: `${100 * at} ms`,
              size: `${sizeStep * (1 + (index >> 1))} B`,
            })),
          faults: outages.map(([kind, at, down], index) => ({
            [kind]: 2 + index,
            at: `${100 * at + 20} ms`,
            ...(comesBack(at, down) && { restart: `${100 * down} ms` }),
          })),
        });
        expect(measured.dissemination.account).toMatchObject(referenceDeliveries(events, deadlines));
        if (isModule || (isCockroach && seed % 2 === 0)) return;
        const { account, longestOutage } = referenceDetections(untilEnd, deadlines, protocol.preset === "dskit");
        expect(measured.detection.account).toMatchObject(account);
        expect([longestOutage, null]).toContain((measured.protocol?.views.dead ?? measured.detection.connections).max);
      });
    },
  );

  test("a node that is cut off for good never meets `delivered: 100 %`, even if it crashes", async () => {
    const cuts = [{ linkDown: { nodes: 3 } }, { partition: [] }, { pause: 3 }];
    const fields = { cut: fc.constantFrom(...cuts), at: between(0, 10), crashes: fc.boolean() };
    await holds({ full: 20, quick: 3 }, fields, ({ cut, at, crashes, ...size }) => {
      const others = Array.from({ length: size.nodes }, (_, index) => index + 1).filter((id) => id !== 3);
      const fault = "partition" in cut ? { partition: [[3], others] } : cut;
      const faults = [{ ...fault, at: `${at + 0.2} s` }, ...(crashes ? [{ crash: 3, at: "11.8 s" }] : [])];
      expect(delivered(world(size, { every: "1 s" }, { duration: "12 s", faults })).met).toBe(false);
    });
  });

  test("a growing backlog never looks healthy, is named, and leaves the wire bytes within the uplinks", async () => {
    const fields = { rate: between(4, 15), duration: between(15, 30) };
    await holds({ full: 15, quick: 2 }, fields, ({ rate, duration, ...size }) => {
      const network = { sites: { latency: "1 ms" }, host: { up: `${rate} kbit/s` } };
      const { looksHealthy, bytes, saturated, membership } = delivered(
        world(size, { every: "200 ms", size: "400 B" }, { duration: `${duration} s`, network }),
      );
      const capacity = size.nodes * rate * 125;
      expect([looksHealthy, saturated[0]?.kind]).toEqual([false, "uplink"]);
      expect(bytes.wire.total).toBeLessThanOrEqual(capacity * duration);
      // A start-up that ends in the last second leaves no time for a rate.
      if (bytes.steady === null) expect(membership.time).toBeGreaterThan((duration - 1) * 1e9);
      else expect(bytes.steady.wireBytesPerSecond).toBeLessThanOrEqual(capacity);
    });
  });

  test.each(["downlink", "link", "degraded"])("wire bytes stay within a saturated %s, which is named", async (kind) => {
    const fields = { kbits: between(8, 15), end: between(12_000, 16_000) };
    await holds({ full: 5, quick: 1 }, fields, ({ kbits, end, ...size }) => {
      const rate = `${kbits} kbit/s`;
      const link = { between: ["a", "b"], rate };
      const network = {
        sites: { names: ["a", "b"], latency: "1 ms" },
        ...{ downlink: { host: { down: rate } }, link: { links: [link] } }[kind],
      };
      const faults = kind === "degraded" ? [{ at: "0 s", degrade: link }] : [];
      const { looksHealthy, bytes, saturated } = delivered(
        world(size, { every: "200 ms", size: "400 B" }, { duration: `${end} ms`, network, faults }),
      );
      expect([looksHealthy, saturated[0]?.kind]).toEqual([false, kind]);
      const [carried, links] =
        kind === "downlink" ? [bytes.wireRate.max, size.nodes] : [bytes.steady.crossSiteWirePerSecond, 2];
      expect(carried).toBeLessThanOrEqual(links * kbits * 125);
      expect(carried).toBeGreaterThan(0.5 * kbits * 125);
      expect(bytes.perSecond.wire.reduce((a, b) => a + b)).toBe(bytes.wire.total);
    });
  });

  // memberlist stops after a few transmissions, and so misses a node now and then.
  test.runIf(isCockroach || isModule)("a healthy cluster meets it, wherever the run ends", async () => {
    const fields = {
      nodes: between(2, 12),
      end: between(4000, 14_000),
      latency: fc.constantFrom("0.1 ms", "20 ms", "200 ms"),
      loss: fc.constantFrom("0 %", "2 %"),
      overlay: fc.constantFrom("self-organizing", ...(name === "regional" ? [] : ["self-organizing", "line", "star"])),
    };
    await holds({ full: 60, quick: 5 }, fields, ({ end, latency, loss, overlay, ...size }) => {
      const more = {
        duration: `${end} ms`,
        network: { sites: { latency }, loss },
        cluster: { nodes: size.nodes, overlay },
      };
      const { met, dissemination } = delivered(world(size, { every: "900 ms", phase: "random" }, more));
      expect([met, dissemination.account.misses]).toEqual([true, []]);
    });
  });

  test("a steady rate is within 15 % of that of a run ten times as long, and the advised duration gives one", async () => {
    const fields = {
      duration: between(5, 45),
      every: fc.constantFrom(1, 3, 7, 20),
      at: between(0, 4),
      phase: fc.constantFrom("fixed", "random"),
    };
    let compared = 0;
    const runs = { full: name === "consul" ? 3 : 15, quick: isCockroach || isModule ? 2 : 1 };
    await holds(runs, fields, ({ duration, every, at, phase, ...size }) => {
      // Serf's push/pull grows for 512 events, which at a low rate would take hours.
      const load = {
        every: `${every} s`,
        at: `${at} s`,
        phase,
        ...(name === "consul" && { every: "100 ms", from: 1, size: "8 B" }),
      };
      const bytesIn = (seconds: number) => reportOf(world(size, load, { duration: `${seconds} s` })).measurements.bytes;
      const seconds = bytesIn(duration).unsteady?.needs / 1e9 || duration;
      const { steady, unsteady } = bytesIn(seconds);
      expect(unsteady?.needs ?? null).toBeNull();
      if (unsteady !== undefined) return;
      compared++;
      expect(Math.abs(steady.bytesPerSecond / bytesIn(10 * seconds).steady.bytesPerSecond - 1)).toBeLessThan(0.15);
    });
    expect(compared).toBeGreaterThan(0);
  });

  // Only push/pull repairs what the start-up's gossip missed, and it has not run yet in these 27 s.
  test.runIf(name === "dskit")("the advised duration allows for a membership that is still incomplete", () => {
    const measured = (duration: string) =>
      reportOf(world({ seed: 4229, nodes: 7 }, { every: "1 s", at: "0 s", phase: "random" }, { duration }))
        .measurements;
    const { bytes } = measured("27 s");
    expect(measured(`${bytes.unsteady.needs / 1e9} s`).bytes.unsteady).toBeUndefined();
  });

  test.skipIf(isModule)("the duration that is worked out beforehand gives a steady rate", () => {
    const fields = world({ seed: 1, nodes: 5 }, { every: "2 s" }, { duration: "10 s" });
    const duration = `${steadyDuration(scenarioOf(fields)) / 1e9} s`;
    expect(reportOf({ ...fields, duration }).measurements.bytes.unsteady).toBeUndefined();
  });
});

test("store descriptors that fall close together do not distort a steady rate over one and a half periods", () => {
  const steadyIn = (duration: string) =>
    reportOf({
      seed: 8157,
      duration,
      protocol: protocols.regional,
      cluster: { nodes: 6, start: { order: "ids" } },
      workload: [{ use: "cockroach-25.4" }, { key: "k:{node}", from: "all", size: "64 B", every: "20 s" }],
    }).measurements.bytes.steady.bytesPerSecond;
  expect(Math.abs(steadyIn("20 s") / steadyIn("200 s") - 1)).toBeLessThan(0.15);
});

test("a dskit heartbeat that gossip missed is awaited until it is repaired", () => {
  const account = (seed: number, measure: object) =>
    reportOf({
      seed,
      measure: { from: "60 s", ...measure },
      duration: "74 s",
      protocol: { preset: "dskit", compression: false, retransmitMult: 2 },
      cluster: { nodes: 9, start: { order: "ids" } },
      workload: [{ key: "k:{node}", from: "all", size: "64 B", at: "5 s", every: "15 s", phase: "random" }],
    }).measurements.dissemination.account;
  for (const seed of [1, 2]) {
    expect(account(seed, { deadline: "3 s" }).missed).toBeGreaterThan(0);
    expect(account(seed, {}).missed).toBe(0);
    expect(account(seed, {}).underWay).toBe(0);
    expect(account(seed, {}).closedAt).toBeGreaterThan(75e9);
  }
});

test("a push/pull that is small beside the broadcasts is not waited for", () => {
  const bytesIn = (duration: string, every: string) =>
    reportOf({
      duration,
      protocol: protocols.memberlist,
      cluster: { nodes: 10, start: { order: "ids" } },
      workload: [{ key: "k:{node}", from: "all", size: "100 B", every, phase: "random" }],
    }).measurements.bytes;
  const { steady, unsteady } = bytesIn("12 s", "3 s");
  expect(unsteady).toBeUndefined();
  expect(steady.wireBytesPerSecond / bytesIn("120 s", "3 s").steady.wireBytesPerSecond).toBeCloseTo(1, 1);
  expect(bytesIn("25 s", "10 s").unsteady.reason).toContain("push/pull");
});

test("after a partition, the advised duration gives rates within 15 % of the long-term ones on average", () => {
  const ratios = sampleSeeds(isRelease ? 12 : 4).map((seed) => {
    const bytesIn = (seconds: number) =>
      reportOf({
        version: 2,
        seed,
        duration: `${seconds} s`,
        cluster: { nodes: 20 },
        network: { sites: { names: ["eu", "us"], latency: "40 ms" } },
        workload: [{ key: "k:{node}", from: "all", every: "10 s", size: "64 B" }],
        faults: [{ partition: [["eu"], ["us"]], at: "20 s", for: "10 s" }],
      }).measurements.bytes;
    const short = bytesIn(60);
    const { steady } = short.unsteady?.needs ? bytesIn(short.unsteady.needs / 1e9) : short;
    return steady.wireBytesPerSecond / bytesIn(600).steady.wireBytesPerSecond;
  });
  expect(Math.abs(ratios.reduce((a, b) => a + b) / ratios.length - 1)).toBeLessThan(0.15);
});
