import type { Time } from "../../kernel/time.ts";
import { measuredKeysOf, type ReportedModel } from "./reported-series.ts";
import type { RunModel, Version } from "./run-model.ts";
import type { View } from "./view.ts";

/**
 * A moment at which an update of a measured key has reached most nodes but not all: the first update from `after` on, or
 * else one that spread widely once the cluster had formed. Null if there is none.
 */
export function spreadingUpdate(
  model: ReportedModel,
  after?: Time,
  preferredKey?: string | null,
): Pick<View, "key" | "time"> | null {
  const { run, data } = model;
  const reachOf = ({ firstArrival, endArrival }: Version) => endArrival - firstArrival;
  const measured = new Set(measuredKeysOf(model));
  // An update of the user's that never left its origin is a result too.
  const candidates = run.versions.filter((version) =>
    data.header.keys ? measured.has(run.header.keys[version.key] ?? "") : reachOf(version) > 1,
  );
  const widest = candidates.reduce((most, version) => Math.max(most, reachOf(version)), 0);
  const wishes: ((version: Version) => boolean)[] = [
    ({ key }) => run.header.keys[key] === preferredKey,
    ({ time }) => time >= (after ?? 0),
    (version) => reachOf(version) > 1,
    ({ key }) => run.header.keys[key] !== "sentinel",
    (version) => after !== undefined || reachOf(version) >= 0.9 * Math.min(widest, run.header.nodes),
    ({ time }) => after !== undefined || time >= (data.header.membershipTime ?? 0),
  ];
  const [version] = wishes.reduce(
    (versions, wish) => (versions.some(wish) ? versions.filter(wish) : versions),
    candidates,
  );
  if (version === undefined) return null;
  const times = spreadTimes(run, version);
  const time = times[Math.min(times.length - 1, Math.floor(0.75 * run.header.nodes))] ?? version.time;
  return { key: run.header.keys[version.key] ?? null, time };
}

/** The same for runs on one clock. They may publish at different times, so it waits for the last. */
export function spreadingInAll([first, ...others]: readonly ReportedModel[], after?: Time): Partial<View> {
  const opening = first && spreadingUpdate(first, after);
  if (!opening) return {};
  const same = others.map((model) => spreadingUpdate(model, after, opening.key));
  return { ...opening, time: Math.max(opening.time, ...same.map((one) => (one?.key === opening.key ? one.time : 0))) };
}

/** When a version arrived at each node that was live, up to the next version or the end of a fault that held it back. */
function spreadTimes(run: RunModel, version: Version): Time[] {
  const next = run.versionsOf(run.header.keys[version.key] ?? "").find(({ time }) => time > version.time);
  const healed = run.header.faults.find(({ from, to }) => from <= version.time && version.time < (to ?? 0))?.to;
  const end = Math.min(next?.time ?? Number.POSITIVE_INFINITY, healed ?? Number.POSITIVE_INFINITY);
  return run
    .arrivalsOf(version)
    .flatMap(({ node, time }) => (time < end && run.staysLive(node, version.time, time) ? time : []));
}

/** Plays the spread of a version in four seconds, however long it took. */
export function slowMotionOf(run: RunModel, version: Version): Partial<View> {
  const until = Math.max(version.time + 1000, spreadTimes(run, version).at(-1) ?? 0);
  return { time: version.time, isPlaying: true, slowMotion: { until, speed: (until - version.time) / 4 } };
}
