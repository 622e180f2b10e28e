// Holds the extra time, and the verdicts that it leads to, against plain logs of a longer run.
import { expect, test } from "vitest";
import { runMetrics } from "../../../src/measure/metrics/metric-values.ts";
import { scenarioOfSeed } from "../../../src/scenario/overlay/of-seed.ts";
import type { Probe } from "../../../src/simulation/trace.ts";
import fc, { cases } from "../../property.ts";
import { measure, run } from "../../running.ts";
import { ids, s } from "../rig.ts";
import { barbellOf, scenarioOf } from "../support.ts";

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

/** Everything that happens, one line for each event. It never keeps a run going. */
function plainLog() {
  const lines: { time: number; text: string }[] = [];
  const stored: { time: number; node: number; key: string; value: number; isOwn: boolean }[] = [];
  const note = (time: number, ...words: unknown[]) => void lines.push({ time, text: `${time} ${words.join(" ")}` });
  const starts: { time: number; node: number }[] = [];
  const log = { lines, stored, starts, lastLook: 0 };
  const probe: Probe = {
    borrowsMessages: true,
    stored(time, node, { key, record, peerId }) {
      stored.push({ time, node, key, value: Number(record.time), isOwn: peerId === 0 });
      note(time, node, "stores", key, record.time, "from", peerId);
    },
    messageSent: (time, node, { length }, to) => note(time, node, "sends", length, "to", to),
    messageReceived: (time, node, { length }, from) => note(time, node, "receives", length, "from", from),
    connection: (time, node, { type }) => note(time, node, type),
    viewChanged: (time, node, peer, state) => note(time, node, "sees", peer, state),
    nodeUp(time, node) {
      starts.push({ time, node });
      note(time, node, "up");
    },
    nodeDown: (time, node) => note(time, node, "down"),
    fault: (time, effect, isActive) => note(time, JSON.stringify(effect), isActive),
    isWaiting({ time }) {
      log.lastLook = time;
      return false;
    },
  };
  return Object.assign(log, { probe });
}

/** When a node last got, for the first time since its last start in the run, a key's final value or a newer one. */
function lastArrivalIn({ stored, starts }: ReturnType<typeof plainLog>): number {
  const inRun = ({ time }) => time <= seconds * s;
  const finals = new Map(stored.filter((one) => one.isOwn && inRun(one)).map(({ key, value }) => [key, value]));
  const startOf = new Map(starts.filter(inRun).map(({ node, time }) => [node, time]));
  const firsts = new Map<string, number>();
  for (const { time, node, key, value } of stored.toReversed())
    if (time >= startOf.get(node) && value >= finals.get(key)) firsts.set(`${node} ${key}`, time);
  return Math.max(0, ...firsts.values());
}

function scenarioFor(fields: object, length: number, seed: number) {
  try {
    return scenarioOfSeed(scenarioOf({ version: 2, warmup: "3 s", ...fields, duration: `${length} s` }), seed);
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

const examples = [[dialledLate], [alwaysCutOff], [forgotten], [rareGaps]];

test("extra time equals a longer run, event for event, while it lasts", async () => {
  let waited = 0;
  const property = fc.property(worlds, ({ seed, ...world }) => {
    // Repetitions are scheduled only when the run ends, so two faults of one instant may strike in another order.
    const apart = (fault, index: number) => ({ ...fault, at: `${1000 * Number.parseFloat(fault.at) + index + 1} ms` });
    const fields = { ...world, faults: world.faults.map(apart) };
    const [scenario, short, long] = [scenarioFor(fields, seconds, seed), plainLog(), plainLog()];
    run(scenario, { seed, probes: [...measure(scenario).probes, short.probe] });
    run(scenarioFor(fields, Math.ceil(short.lastLook / s) + seconds, seed), { seed, probes: [long.probe] });
    // A limit on events can end the extra time in the middle of an instant.
    const [seen, expected] = [short, long].map(({ lines }) => lines.filter(({ time }) => time < short.lastLook));
    const first = expected.findIndex(({ text }, index) => text !== seen[index]?.text);
    expect(first < 0 ? [] : seen.slice(first, first + 4)).toEqual(first < 0 ? [] : expected.slice(first, first + 4));
    expect(seen.length).toBe(expected.length);
    waited += Number(short.lastLook > 2 * seconds * s);
  });
  await fc.assert(property, { numRuns: cases(1200) + examples.length, examples });
  expect(waited).toBeGreaterThan(10);
});

test("a key is missed only if a node never got one of its updates, and is delivered only if all that stayed up did", async () => {
  const seen = { lost: 0, late: 0 };
  const property = fc.property(worlds, ({ seed, ...fields }) => {
    const [scenario, log] = [scenarioFor(fields, seconds, seed), plainLog()];
    const measuring = measure(scenario);
    run(scenario, { seed, probes: [...measuring.probes, log.probe] });
    const { account, byKey } = measuring.measurements().dissemination;
    seen.late += Number(account.late > 0);
    seen.lost += Number(account.missed > 0);
    const stayedUp = (node: number) => !log.lines.some(({ text }) => text.endsWith(` ${node} down`));
    for (const { key, deliveries } of byKey) {
      const stored = log.stored.filter((one) => one.key === key && one.time <= account.closedAt);
      const last = stored.findLast(({ isOwn, time }) => isOwn && time < seconds * s);
      const lacking = ids(fields.cluster.nodes).filter(
        (node) => last && !stored.some((one) => one.node === node && one.value >= last.value),
      );
      if (deliveries.missed > 0) expect(lacking, `who never got ${key}`).not.toEqual([]);
      else if (account.underWay === 0) expect(lacking.filter(stayedUp), `who never got ${key}`).toEqual([]);
    }
  });
  await fc.assert(property, { numRuns: cases(1200) + examples.length, examples });
  expect(Math.min(seen.lost, seen.late)).toBeGreaterThan(10);
});

test("a longer wait in vain changes no metric but the cost of an update, whose copies go on counting", async () => {
  let compared = 0;
  const property = fc.property(worlds, ({ seed, ...fields }) => {
    const scenario = scenarioFor(fields, seconds, seed);
    /** Ends a wait in vain at this time, as the limit on work would. */
    const givingUpAt = (last: number, ...others: Probe[]) => {
      const { probes, measurements } = measure(scenario);
      const impatient = (probe: Probe): Probe => {
        const isWaiting = probe.isWaiting?.bind(probe);
        const giveUp = { obstacle: "", hasGivenUp: true } as const;
        const ask: Probe["isWaiting"] = (moment) => {
          let isInVain = moment.time >= last;
          const keepWaiting = () => {
            isInVain = false;
            moment.keepWaiting?.();
          };
          return isWaiting({ ...moment, keepWaiting }) && (!isInVain || isWaiting({ ...moment, ...giveUp }));
        };
        return isWaiting ? Object.assign(probe, { isWaiting: ask }) : probe;
      };
      run(scenario, { seed, probes: [...probes.map(impatient), ...others] });
      return measurements();
    };
    const log = plainLog();
    const [short, long] = [givingUpAt(120 * s), givingUpAt(Number.POSITIVE_INFINITY, log.probe)];
    const unmade = ({ dissemination: { account } }) => account.missed + account.underWay;
    expect(unmade(long)).toBeLessThanOrEqual(unmade(short));
    const outcome = ({ dissemination: { account }, lastingSplit }) =>
      [account.owed, account.done, account.missed, account.underWay, lastingSplit > 0].join();
    const isInVain = outcome(short) === outcome(long) && lastArrivalIn(log) < 120 * s;
    if (!isInVain || !(long.dissemination.account.closedAt > 130 * s)) return;
    compared++;
    const [before, after] = [short, long].map((measurements) => {
      const { metrics, censored = [] } = runMetrics(measurements);
      const names = Object.keys(metrics).filter((name) => !/^bytes\..*Updates?$/.test(name));
      return Object.fromEntries(names.map((name) => [name, `${censored.includes(name) ? ">" : ""}${metrics[name]}`]));
    });
    expect(before).toEqual(after);
  });
  await fc.assert(property, { numRuns: cases(1200) });
  expect(compared).toBeGreaterThan(5);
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

test("views that a run calls split are still incomplete in a run ten times as long", async () => {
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
  await fc.assert(property, { numRuns: cases(400) + 1, examples: [[bridgedLate]] });
  expect(Math.min(seen.split, seen.healed)).toBeGreaterThan(3);
});
