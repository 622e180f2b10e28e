import { expect } from "vitest";
import { everything } from "../../../src/measure/metrics/part.ts";
import { DisseminationProbe } from "../../../src/measure/spread/dissemination.ts";
import { groupOf } from "../../../src/measure/updates/key-group.ts";
import { usualShares } from "../../../src/scenario/metrics/entries.ts";
import { ids, relayed, start, version } from "../rig.ts";

/**
 * A dissemination probe with a deadline of 100 ns, among nodes that are `|a - b|` ns apart. Keys that begin with `own`
 * are the protocol's.
 */
export function tracking(
  nodes: number,
  { up = ids(nodes), part = {}, deadlines = {}, closing = {}, selection = "some", ...more } = {},
) {
  const isUsers = (key: string) => !key.startsWith("own");
  const probe = new DisseminationProbe({
    clusters: Array(nodes).fill(1),
    part: { ...everything, ...part },
    thresholds: usualShares,
    bound: (a, b) => Math.abs(a - b),
    deadlines: { delivery: 100, join: 0, isStrict: false, ...deadlines },
    wallTime: (_, time) => time,
    keys: { isUsers, isMeasured: isUsers, selection, kindOf: String, prefixOf: groupOf },
    closing: (time, reason) => ({ time, reason, isCutOff: () => false, isSaturated: false, ...closing }),
    paths: { isBarred: () => true },
    saturation: { isOverloaded: () => false },
    evidence: { of: () => ({}), faultsAgainst: () => [] },
    faults: { isDownForGood: () => false },
    isColdStart: (time) => time === 0,
    ...more,
  });
  start(probe, up);
  const isWaiting = (time: number, moment = {}) => probe.isWaiting({ time, isIdle: false, obstacle: null, ...moment });
  const end = (time: number) => {
    probe.ended(time);
    return probe.measurement();
  };
  return {
    probe,
    isWaiting,
    end,
    /** Returns a function that delivers this version. */
    publish(time: number, { key = "k", origin = 1, stamp = time, ...fields } = {}) {
      const info = version(key, origin, stamp, fields);
      probe.stored(time, origin, info);
      return (at: number, node: number, hops = 1) => probe.stored(at, node, relayed(info, origin, hops));
    },
    /** The account as text, such as "2 done, 1 expired". */
    outcome(time: number) {
      const { owed, done, underWay, missed, excused, outranked, misses } = end(time).account;
      expect(done + underWay + missed + excused).toBe(owed);
      const states = Object.entries({ done, underWay, excused: excused - outranked, outranked }).filter(
        ([, count]) => count !== 0,
      );
      return [...states, ...misses.map(({ reason, count }) => [reason, count])]
        .map(([state, count]) => `${count} ${state}`)
        .join(", ");
    },
  };
}
