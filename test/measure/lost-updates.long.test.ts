// Holds the account of deliveries against a plain log of what the nodes stored, in a run that is ten times as long.
import { expect, test } from "vitest";
import { scenarioOfSeed } from "../../src/scenario/overlay/of-seed.ts";
import type { Probe } from "../../src/simulation/trace.ts";
import fc, { cases } from "../property.ts";
import { measure, run } from "../running.ts";
import { modules } from "./modules.ts";
import { ids, s } from "./rig.ts";
import { scenarioOf } from "./support.ts";

const seconds = 20;
const between = (min: number, max: number) => fc.integer({ min, max });

const protocols = fc.constantFrom<object>(
  ...["push", "push-pull", "pull", "rumour"].map((name) => ({
    module: `./${name}.mjs`,
    options: { interval: "500 ms" },
  })),
  { module: "./flood.mjs" },
  { preset: "cockroach-25.4" },
  { preset: "cockroach-2.0" },
  { preset: "memberlist-lan" },
  { preset: "consul-lan" },
);

function barbellOf(nodes: number) {
  const half = nodes >> 1;
  const [left, right] = [`1-${half}`, `${half + 1}-${nodes}`];
  return {
    edges: [
      [left, left],
      [right, right],
      [half, half + 1],
    ],
  };
}

function overlays(nodes: number) {
  const barbell = barbellOf(nodes);
  return fc.constantFrom<unknown>(barbell, barbell, "ring", "tree", "star", "random", undefined);
}

function faults(nodes: number) {
  const fields = { at: between(4, 18), lasts: between(1, 12), node: between(1, nodes), isFinal: between(0, 4) };
  const outages = ["crash", "crash", "kept", "rolling", "pause", "partition", "one-way", "linkDown"];
  const kinds = fc.constantFrom(...outages, "thin", "thin", "lossy", "slow", "flapping", "churn", "crash loop");
  return fc.tuple(kinds, fc.record(fields)).map(([kind, { at, lasts, node, isFinal }]) => {
    const until = (name: string) => ({
      at: `${at} s`,
      ...(isFinal > 0 && { [name]: `${Math.min(lasts, 19 - at)} s` }),
    });
    const [some, others] = [`1-${Math.min(node, nodes - 1)}`, `${Math.min(node + 1, nodes)}-${nodes}`];
    if (kind === "crash") return { crash: node, ...until("restart") };
    if (kind === "kept") return { crash: node, at: `${at} s`, restart: "1 s", memory: "kept" };
    if (kind === "rolling") return { stop: [1, 2, 3], at: `${Math.min(at, 10)} s`, each: "3 s", restart: "2 s" };
    if (kind === "pause") return { pause: node, ...until("for") };
    if (kind === "linkDown") return { linkDown: { between: [node, 1 + (node % nodes)] }, ...until("for") };
    if (kind === "flapping")
      return {
        partition: [[some], [others]],
        at: `${Math.min(at, 7)} s`,
        for: `${1000 * lasts - 100 - 200 * isFinal} ms`,
        every: `${lasts} s`,
      };
    if (kind === "churn") return { churn: { every: `${lasts} s`, down: `${1 + 2 * isFinal} s` }, at: "4 s" };
    if (kind === "crash loop")
      return { crash: node, at: `${Math.min(at, 7)} s`, restart: `${500 * lasts} ms`, every: `${lasts} s` };
    // Bottlenecks last, since the updates that they hold up must be overdue after the end.
    if (kind === "thin") return { degrade: { nodes: node, rate: `${8 * lasts} kbit/s` }, at: `${at} s` };
    if (kind === "lossy") return { degrade: { nodes: node, loss: `${4 * lasts} %` }, at: `${at} s` };
    if (kind === "slow") return { slow: { node, factor: `x${50_000 * lasts}` }, at: `${at} s` };
    return { partition: kind === "partition" ? [[some], [others]] : { from: others, to: some }, ...until("for") };
  });
}

const worlds = between(6, 20).chain((nodes) =>
  fc.record({
    seed: between(1, 1000),
    protocol: protocols,
    cluster: fc.record({ nodes: fc.constant(nodes), overlay: overlays(nodes) }),
    network: fc.record({ sites: fc.constant({ latency: "5 ms" }), loss: fc.constantFrom("0 %", "0 %", "20 %") }),
    faults: fc.array(faults(nodes), { maxLength: 3 }),
    workload: fc
      .array(fc.tuple(between(1, nodes), between(3, 19), between(0, 4)), { minLength: 1, maxLength: 3 })
      .map((updates) =>
        updates.map(([from, at, kind], index) => ({
          key: "abc"[index],
          from,
          at: `${at}.5 s`,
          size: kind === 1 ? "20 KiB" : "50 B",
          ...(kind === 0 && { every: "1 s" }),
          ...(kind === 4 && { every: "40 s" }),
        })),
      ),
  }),
);

/** When each node stored which value, and when it started and lost its memory. It goes on beyond the end. */
function plainLog() {
  const stored: { time: number; node: number; key: string; value: number; isOwn: boolean }[] = [];
  const down: { time: number; node: number }[] = [];
  const up: typeof down = [];
  const probe: Probe = {
    stored: (time, node, { key, record, peerId }) =>
      stored.push({ time, node, key, value: Number(record.time), isOwn: peerId === 0 }),
    nodeUp: (time, node) => up.push({ time, node }),
    nodeDown: (time, node) => down.push({ time, node }),
    isWaiting: () => false,
  };
  /** Whether the node holds this value or a newer one at that time. */
  const holds = (node: number, { key, value }: (typeof stored)[number], time: number) => {
    const born = down.findLast((one) => one.node === node && one.time <= time)?.time ?? 0;
    const isIt = (one) => one.node === node && one.key === key && one.value >= value;
    return stored.some((one) => isIt(one) && one.time >= born && one.time <= time);
  };
  /** Whether the node was down at that time, or went down later. */
  const isAwayFrom = (time: number, node: number) => {
    const last = (log: typeof down) => log.findLast((one) => one.node === node)?.time ?? -1;
    return last(up) >= time || last(down) > last(up);
  };
  return { probe, stored, holds, isAwayFrom };
}

function scenarioFor(fields: object, length: number, seed: number) {
  try {
    return scenarioOfSeed(scenarioOf({ version: 2, warmup: "3 s", ...fields, duration: `${length} s` }, modules), seed);
  } catch (error) {
    // Two outages may hit the same node.
    fc.pre(!/down already|already down/.test(String(error)));
    throw error;
  }
}

/** Nodes 2 and 9 are connected only to each other and dial nobody, until node 6 dials them more than a minute after the end. */
const dialledLate = {
  seed: 1,
  protocol: { preset: "cockroach-2.0" },
  cluster: { nodes: 20, overlay: undefined },
  network: { sites: { latency: "5 ms" }, loss: "20 %" },
  faults: [],
  workload: [
    { key: "a", from: 1, at: "3.5 s", size: "20 KiB" },
    { key: "b", from: 1, at: "3.5 s", size: "50 B", every: "1 s" },
  ],
};

/** Every update falls into the partition, and churn has node 8 down at the moment when the wait ends. */
const alwaysCutOff = {
  seed: 3,
  protocol: { module: "./flood.mjs" },
  cluster: { nodes: 20, overlay: barbellOf(20) },
  network: { sites: { latency: "5 ms" }, loss: "0 %" },
  faults: [
    { partition: [["1-8"], ["9-20"]], at: "4 s", for: "900 ms", every: "1 s" },
    { crash: 1, at: "4 s", restart: "1 s" },
    { churn: { every: "9 s", down: "3 s" }, at: "4 s" },
  ],
  workload: [{ key: "a", from: 13, at: "3.5 s", size: "50 B", every: "1 s" }],
};

/** The only copy of `a` waits on a thin link for half a minute, while its sender restarts and forgets it. */
const forgotten = {
  seed: 1,
  protocol: { module: "./push.mjs", options: { interval: "500 ms" } },
  cluster: { nodes: 11, overlay: barbellOf(11) },
  network: { sites: { latency: "5 ms" }, loss: "0 %" },
  faults: [
    { degrade: { nodes: 1, rate: "24 kbit/s" }, at: "4 s" },
    { stop: [1, 2, 3], at: "10 s", each: "3 s", restart: "2 s" },
  ],
  workload: [
    { key: "a", from: 3, at: "15.5 s", size: "20 KiB" },
    { key: "b", from: 1, at: "6.5 s", size: "20 KiB" },
  ],
};

/** The wait ends during one of the partitions, but a longer run gets the update through a gap. */
const rareGaps = {
  seed: 223,
  protocol: { preset: "consul-lan" },
  cluster: { nodes: 17, overlay: "ring" },
  network: { sites: { latency: "5 ms" }, loss: "20 %" },
  faults: [
    { partition: [["1-10"], ["11-17"]], at: "7 s", for: "2700 ms", every: "3 s" },
    { degrade: { nodes: 1, rate: "64 kbit/s" }, at: "14 s" },
  ],
  workload: [{ key: "a", from: 13, at: "7.5 s", size: "50 B", every: "40 s" }],
};

test("what a run calls lost has not arrived in a run ten times as long, and what has arrived is not lost", () => {
  const seen = { lost: 0, late: 0 };
  const property = fc.property(worlds, ({ seed, ...fields }) => {
    const [scenario, short, long] = [scenarioFor(fields, seconds, seed), plainLog(), plainLog()];
    const measuring = measure(scenario);
    run(scenario, { seed, probes: [...measuring.probes, short.probe] });
    const { account, byKey } = measuring.measurements().dissemination;
    const lost = byKey.filter(({ deliveries }) => deliveries.missed > 0).map(({ key }) => key);
    seen.late += Number(account.late > 0);
    if (lost.length === 0) return;
    seen.lost++;
    run(scenarioFor(fields, 10 * seconds, seed), { seed, probes: [long.probe] });
    const nodes = ids(fields.cluster.nodes);
    for (const key of lost) {
      const updates = short.stored.filter((one) => one.key === key && one.isOwn && one.time < seconds * s);
      const lacks = (log, time: number) =>
        updates.flatMap((update) =>
          nodes.flatMap((node) =>
            node === update.node || log.holds(node, update, time) ? [] : `${node} ${update.value}`,
          ),
        );
      const [then, inTheEnd] = [lacks(short, account.closedAt), lacks(long, 10 * seconds * s)];
      const neverGot = (update, node: number) =>
        !short.stored.some((one) => one.node === node && one.key === key && one.value >= update.value);
      expect(
        updates.some((update) => nodes.some((node) => neverGot(update, node))),
        `who never got ${key}`,
      ).toBe(true);
      // A node that churn has taken away at the end lacks every update, without having lost any.
      const isPresent = (one: string) => !short.isAwayFrom(seconds * s, Number.parseInt(one, 10));
      const later = account.underWay > 0 ? [] : then.filter((one) => !inTheEnd.includes(one) && isPresent(one));
      expect(inTheEnd, `who lacks ${key}`).not.toEqual([]);
      expect(later, `who got ${key} later`).toEqual([]);
    }
  });
  const examples = [[dialledLate], [alwaysCutOff], [forgotten], [rareGaps]];
  fc.assert(property, { numRuns: cases(1200) + examples.length, examples });
  expect(Math.min(seen.lost, seen.late)).toBeGreaterThan(10);
});

test("when the wait ends undecided, only a node that will not restart has lost its updates", () => {
  const { seed, ...fields } = alwaysCutOff;
  const accountWith = (crash: object) => {
    const scenario = scenarioFor({ ...fields, faults: [fields.faults[0], crash] }, seconds, seed);
    const { probes, measurements } = measure(scenario);
    run(scenario, { seed, probes });
    return measurements().dissemination.account;
  };
  const looping = accountWith({ crash: 8, at: "10 s", restart: "4990 ms", every: "5 s" });
  expect(looping.underWay).toBeGreaterThan(0);
  expect(looping.misses).toEqual([]);
  const dead = accountWith({ crash: 8, at: "10 s" });
  expect(dead.underWay).toBeGreaterThan(0);
  expect(dead.misses).toMatchObject([{ reason: "cutOff", node: 8 }]);
});

test("under endless churn, a key that is called lost never reaches some node in a run ten times as long", () => {
  const seen = { split: 0, whole: 0 };
  const churning = fc.record({
    seed: between(1, 1000),
    preset: fc.constantFrom("memberlist-lan", "memberlist-lan", "consul-lan", "cockroach-25.4"),
    nodes: between(3, 6),
    every: between(5, 20),
    down: between(6, 45),
  });
  const property = fc.property(churning, ({ seed, preset, nodes, every, down }) => {
    const fields = {
      protocol: { preset },
      cluster: { nodes },
      workload: ids(nodes).map((from) => ({ key: "abcdef"[from - 1], from, every: "5 s", size: "50 B" })),
      faults: [{ churn: { every: `${every} s`, down: `${down} s` } }],
    };
    const [scenario, long] = [scenarioFor(fields, 80, seed), plainLog()];
    const { probes, measurements } = measure(scenario);
    run(scenario, { seed, probes });
    const { dissemination, lastingSplit } = measurements();
    seen[lastingSplit ? "split" : "whole"]++;
    if (dissemination.account.missed === 0) return;
    run(scenarioFor(fields, 800, seed), { seed, probes: [long.probe] });
    for (const { key } of dissemination.byKey.filter(({ deliveries }) => deliveries.missed > 0)) {
      const ofKey = long.stored.filter((one) => one.key === key);
      const last = ofKey.findLast(({ isOwn, time }) => isOwn && time <= 80 * s);
      const reached = new Set(ofKey.filter(({ value }) => value >= last.value).map(({ node }) => node));
      expect(reached.size, `nodes that got ${key}`).toBeLessThan(nodes);
    }
  });
  fc.assert(property, { numRuns: cases(600) });
  expect(Math.min(seen.split, seen.whole)).toBeGreaterThan(3);
});

/** One side still knows the other, but no push/pull picks a peer there for two and a half minutes. */
const bridgedLate = {
  seed: 4,
  protocol: { preset: "memberlist-lan" },
  sides: [4, 4],
  kind: "one-way",
  lasts: 14,
  calm: 20,
};

test("views that a run calls split are still incomplete in a run ten times as long", () => {
  const seen = { split: 0, healed: 0 };
  const splits = fc.record({
    seed: between(1, 1000),
    protocol: fc.constantFrom<object>(
      { preset: "memberlist-lan" },
      { preset: "memberlist-lan", rejoinInterval: "150 s" },
      { preset: "consul-lan" },
    ),
    sides: fc.tuple(between(1, 4), between(1, 4)),
    kind: fc.constantFrom("partition", "one-way", "crash"),
    lasts: between(10, 70),
    calm: between(20, 60),
  });
  const property = fc.property(splits, ({ seed, protocol, sides: [left, right], kind, lasts, calm }) => {
    const [some, others] = [`1-${left}`, `${left + 1}-${left + right}`];
    const partition = kind === "partition" ? [[some], [others]] : { from: some, to: others };
    const fault = kind === "crash" ? { crash: some, restart: `${lasts} s` } : { partition, for: `${lasts} s` };
    const fields = { protocol, cluster: { nodes: left + right }, faults: [{ at: "10 s", ...fault }] };
    const measuredOver = (length: number) => {
      const scenario = scenarioFor(fields, length, seed);
      const { probes, measurements } = measure(scenario);
      run(scenario, { seed, probes });
      return measurements();
    };
    const { lastingSplit, membership } = measuredOver(10 + lasts + calm);
    if (membership.complete) return;
    seen[lastingSplit ? "split" : "healed"]++;
    if (lastingSplit) expect(measuredOver(10 * (10 + lasts + calm)).membership.complete).toBe(false);
  });
  fc.assert(property, { numRuns: cases(400) + 1, examples: [[bridgedLate]] });
  expect(Math.min(seen.split, seen.healed)).toBeGreaterThan(3);
});
