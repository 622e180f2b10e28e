import type { Time } from "../../kernel/time.ts";
import { measuredKeysOf, type ReportedModel } from "./reported-series.ts";
import type { RunModel, Version } from "./run-model.ts";
import type { View } from "./view.ts";

type Followed = Pick<View, "key" | "published">;

/** Follows the update of a key that is the newest at `time`. If the first is yet to come, the clock goes there. */
export function following(runs: readonly RunModel[], key: string | null, time: Time): Partial<View> {
  const [version] = runs.flatMap((run) => (key === null ? null : run.versionAt(key, time)) ?? []);
  const followed = { key, published: version?.time ?? 0 };
  return followed.published > time ? { ...followed, time: Math.max(...underWayIn(runs, followed)) } : followed;
}

/**
 * An update of a measured key, at a moment at which it has reached most nodes but not all; null if there is none. It is
 * the first of those that spread most widely, across the first fault from `after` on, or else in the formed cluster.
 */
export function spreadingUpdate(model: ReportedModel, after?: Time): (Followed & Pick<View, "time">) | null {
  const { run, data } = model;
  const reachOf = (version: Version) => new Set(run.arrivalsOf(version).map(({ node }) => node)).size;
  const measured = new Set(measuredKeysOf(model));
  // An update of the user's that never left its origin is a result too.
  const candidates = run.versions.filter((version) =>
    data.header.keys ? measured.has(run.header.keys[version.key] ?? "") : reachOf(version) > 1,
  );
  const faults = run.header.faults.filter(({ from }) => from >= (after ?? Number.POSITIVE_INFINITY));
  const crossing = (from: Time, to: Time | null) => (version: Version) =>
    version.time < (to ?? Number.POSITIVE_INFINITY) &&
    (version.time >= from || (spreadTimes(run, version).at(-1) ?? 0) >= from);
  const wishes: ((version: Version) => boolean)[] = [
    ...faults.map(({ from, to }) => crossing(from, to)),
    ({ time }) => time >= (after ?? 0),
    (version) => reachOf(version) > 1,
    ({ key }) => run.header.keys[key] !== "sentinel",
    ({ time }) => after !== undefined || time >= (data.header.membershipTime ?? 0),
  ];
  const wished = wishes.reduce(
    (versions, wish) => (versions.some(wish) ? versions.filter(wish) : versions),
    candidates,
  );
  const widest = wished.reduce((most, version) => Math.max(most, reachOf(version)), 0);
  const version = wished.find((one) => reachOf(one) === widest);
  if (version === undefined) return null;
  return { key: run.header.keys[version.key] ?? null, published: version.time, time: underWay(run, version) };
}

/** The same for runs on one clock. They may publish at different times, so it waits for the last. */
export function spreadingInAll([first, ...others]: readonly ReportedModel[], after?: Time): Partial<View> {
  const opening = first && spreadingUpdate(first, after);
  if (!opening) return {};
  const runs = others.map(({ run }) => run);
  return { ...opening, time: Math.max(opening.time, ...underWayIn(runs, opening)) };
}

function underWayIn(runs: readonly RunModel[], followed: Followed): Time[] {
  return runs.map((run) => {
    const version = run.followed(followed);
    return version === null ? 0 : underWay(run, version);
  });
}

/** When a version has reached three quarters of the nodes, or all that it can while a fault holds it back. */
function underWay(run: RunModel, version: Version): Time {
  const healed = run.header.faults.find(({ from, to }) => from <= version.time && version.time < (to ?? 0))?.to;
  const times = spreadTimes(run, version).filter((time) => time < (healed ?? Number.POSITIVE_INFINITY));
  return times[Math.min(times.length - 1, Math.floor(0.75 * run.header.nodes))] ?? version.time;
}

/** When a version arrived at each node that had been live since its publication. */
function spreadTimes(run: RunModel, version: Version): Time[] {
  return run.arrivalsOf(version).flatMap(({ node, time }) => (run.staysLive(node, version.time, time) ? time : []));
}

/** Plays a version's arrivals at an even pace, so that the wait for a healing does not take all the time. */
export function slowMotionOf(run: RunModel, version: Version): Partial<View> {
  const times = [...new Set([version.time, ...run.arrivalsOf(version).map(({ time }) => time)])];
  return { time: version.time, isPlaying: true, slowMotion: { times, played: 0 } };
}
