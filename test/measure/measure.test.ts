import { describe, expect, it } from "vitest";
import { sum, sumBy } from "../../src/kernel/sum.ts";
import { summarize } from "../../src/measure/stats/statistics.ts";
import { ids } from "./rig.ts";
import { measured, payloadOf, type Recorded, smallWorld } from "./support.ts";

const scenario = smallWorld('measure: { keys: "*" }');
const { recorded, measurements } = measured(scenario);
const nodes = scenario.cluster.nodes.length;
const end = measurements.endTime;

describe("bytes", () => {
  const { bytes } = measurements;
  const total = payloadOf(recorded.sent);

  it("kinds, components, keys, nodes and bins each add up to the total", () => {
    const { stamps, identity, envelope, infos } = bytes.byComponent;
    expect(bytes.total).toBe(total);
    expect(stamps + identity + envelope + infos).toBe(total);
    expect(sum(Object.values(bytes.byKind).map((kind) => kind.bytes))).toBe(total);
    expect(sum(bytes.infosByKey.map((key) => key.bytes))).toBe(infos);
    expect(sum(bytes.sentPerNode)).toBe(total);
    expect(sumBy(["infos", "stamps", "identity", "envelope"], (name) => sum(bytes.perSecond[name]))).toBe(total);
    expect(sum(bytes.perSecond.wire)).toBe(bytes.wire.total);
    const { total: onTheWire, ...parts } = bytes.wire;
    expect(sum(Object.values(parts))).toBe(onTheWire);
    // What was counted as sent and did not leave before the end, or a crash, is not on the wire.
    expect(parts.protobuf).toBeLessThanOrEqual(total);
    expect(parts.protobuf).toBeGreaterThan(total * 0.99);
    expect(bytes.messages).toBe(recorded.sent.length);
  });

  it("counts every byte in the bin in which it was sent, also for acknowledgements that are reported late", () => {
    const { bin, wire } = bytes.perSecond;
    const bins = wire.map(() => 0);
    for (const { time, bytes } of recorded.wire) bins[Math.floor(time / bin)]! += bytes;
    expect(wire).toEqual(bins);
    const late = recorded.wire.filter(({ time }, index) => index > 0 && time < recorded.wire[index - 1]!.time);
    expect(late.length).toBeGreaterThan(100);
    const time = measurements.membership.time!;
    const wireAt = (within: (time: number) => boolean) =>
      sumBy(recorded.wire, (one) => (within(one.time) ? one.bytes : 0));
    expect(bytes.coldStart!.wire).toBeGreaterThanOrEqual(wireAt((at) => at < time));
    expect(bytes.coldStart!.wire).toBeLessThanOrEqual(wireAt((at) => at <= time));
  });

  it("measures the cold start until the first complete membership, and a settled second after it", () => {
    const time = measurements.membership.time!;
    const before = payloadOf(recorded.sent.filter((sent) => sent.time < time));
    const upTo = payloadOf(recorded.sent.filter((sent) => sent.time <= time));
    expect(bytes.coldStart!.time).toBe(time);
    expect(bytes.coldStart!.total).toBeGreaterThanOrEqual(before);
    expect(bytes.coldStart!.total).toBeLessThanOrEqual(upTo);
    const { from, to, bytesPerSecond } = bytes.steady!;
    const inside = recorded.sent.filter((sent) => sent.time >= from && sent.time < to);
    expect(bytesPerSecond).toBe((payloadOf(inside) * 1e9) / (to - from));
    expect((to - from) % 2e9).toBe(0);
  });
});

describe("membership", () => {
  it("is complete, lost after a crash, and regained at the same times as in a replay of all events", () => {
    const { firstComplete, changes } = replayMembership(recorded);
    expect(measurements.membership.time).toBe(firstComplete);
    expect(measurements.membership.changes).toEqual(changes);
    expect(changes.length).toBeGreaterThan(0);
    expect(measurements.membership.complete).toBe(true);
  });

  it("has the share known at the end as the last value of its series", () => {
    expect(measurements.membership.series.at(-1)).toEqual({ time: end, share: 1 });
  });
});

describe("dissemination", () => {
  it("agrees with a replay of all arrivals, for nodes that are up throughout", () => {
    const replayed = replayDissemination(recorded);
    const { dissemination } = measurements;
    expect(dissemination.published).toBe(replayed.published);
    // Those of the first node had nobody to reach, and are complete if they came to the others later.
    expect(dissemination.complete).toBeGreaterThan(replayed.complete);
    expect(dissemination.complete).toBeLessThanOrEqual(replayed.complete + replayed.alone);
    expect(dissemination.incomplete).toBe(0);
    expect(dissemination.overtaken).toBe(replayed.overtaken);
    expect(dissemination.t100.count).toBe(replayed.t100.length);
    expect(dissemination.t100.max).toBe(Math.max(...replayed.t100));
    expect(replayed.overtaken).toBeGreaterThan(0);
    expect(dissemination.byKey.find(({ key }) => key === "load")!.published).toBeGreaterThan(300);
  });

  it("has the same times as the replay if no node goes down meanwhile", { tags: "slow" }, () => {
    const calm = measured({ ...scenario, faults: [] });
    const replayed = replayDissemination(calm.recorded);
    expect(calm.measurements.dissemination.t50).toEqual(summarize(replayed.t50));
    expect(calm.measurements.dissemination.t100).toEqual(summarize(replayed.t100));
  });

  it("is never faster than the lower bound", () => {
    // The bound is of mean latencies; jitter may undercut it by little.
    expect(measurements.bound.stretch.min!).toBeGreaterThan(0.6);
    expect(measurements.bound.stretch.p50!).toBeGreaterThan(1);
    expect(measurements.bound.overhead!).toBeGreaterThan(1);
    expect(measurements.bound.time).toBe(40e6 + 2 * (60e3 + 4e3));
  });
});

it("the same seed gives the same measurements and fingerprint, another seed others", { tags: "slow" }, () => {
  const again = measured(scenario);
  expect(JSON.stringify(again.measurements)).toBe(JSON.stringify(measurements));
  expect(measured(scenario, { seed: 2 }).fingerprint).not.toBe(again.fingerprint);
});

function replayMembership({ stored, life }: Recorded) {
  const live = new Set<number>();
  const started = new Set<number>();
  const holds = new Set<string>();
  const changes: { time: number; complete: boolean }[] = [];
  let firstComplete: number | null = null;
  let complete = false;
  const events = [
    ...stored.map((event) => ({ ...event, kind: "stored" as const })),
    ...life.map((event) => ({ ...event, kind: "life" as const })),
  ].sort((a, b) => a.time - b.time || (a.kind === b.kind ? 0 : a.kind === "life" ? -1 : 1));
  for (const event of events) {
    if (event.kind === "life") {
      if (event.up) live.add(event.node);
      else live.delete(event.node);
      if (event.up) started.add(event.node);
      else for (const pair of [...holds]) if (pair.startsWith(`${event.node}<`)) holds.delete(pair);
    } else if (event.info.key.startsWith("node:")) {
      holds.add(`${event.node}<${event.info.key.slice(5)}`);
    }
    const all = [...live].every((holder) => [...live].every((subject) => holds.has(`${holder}<${subject}`)));
    const now = all && started.size === nodes;
    if (now === complete) continue;
    complete = now;
    if (firstComplete === null) firstComplete = event.time;
    else changes.push({ time: event.time, complete });
  }
  return { firstComplete, changes };
}

function replayDissemination({ stored: measured, storedLater, life }: Recorded) {
  const stored = [...measured, ...storedLater];
  const lives = Array.from({ length: nodes + 1 }, () => [] as { from: number; to: number }[]);
  for (const { time, node, up } of life) {
    if (up) lives[node]!.push({ from: time, to: Number.POSITIVE_INFINITY });
    else lives[node]!.at(-1)!.to = time;
  }
  const versions = measured.filter(({ node, info }) => info.nodeId === node && info.peerId === 0);
  const result = { published: versions.length, complete: 0, alone: 0, overtaken: 0, t50: [], t100: [] };
  for (const { time, info } of versions) {
    const life = (node: number) => lives[node]!.find(({ from, to }) => from <= time && to > time);
    const candidates = ids(nodes).filter((node) => life(node) !== undefined);
    if (candidates.length === 1) {
      result.alone++;
      continue;
    }
    const arrivals = candidates.map((node) => {
      const { from, to } = life(node)!;
      const mine = stored.filter((s) => s.node === node && s.time >= from && s.time < to && s.info.key === info.key);
      const first = mine.find((s) => s.info.value.time >= info.value.time);
      return { node, to, first };
    });
    const last = Math.max(...arrivals.map(({ first }) => first?.time ?? Number.POSITIVE_INFINITY));
    // Whoever went down before all the others had it does not count.
    const throughout = arrivals.filter(
      ({ to, first }) => to === Number.POSITIVE_INFINITY || (first !== undefined && to > last),
    );
    const times = throughout.map(({ first }) => (first?.time ?? Number.POSITIVE_INFINITY) - time).sort((a, b) => a - b);
    const t50 = times[Math.ceil(times.length * 0.5) - 1]!;
    const t100 = times.at(-1)!;
    if (Number.isFinite(t50)) result.t50.push(t50);
    if (!Number.isFinite(t100)) continue;
    result.t100.push(t100);
    result.complete++;
    // Replicas that restart together publish the cluster id at the same instant.
    const isOther = ({ value, nodeId }: typeof info) => value.time > info.value.time || nodeId !== info.nodeId;
    if (throughout.some(({ first }) => isOther(first!.info))) result.overtaken++;
  }
  return result;
}
