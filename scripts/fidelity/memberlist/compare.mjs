// @ts-check
import { readFileSync } from "node:fs";
import { broadcasts, mean } from "./programme.mjs";

/** @typedef {import("./programme.mjs").Cluster} Cluster */
/**
 * `furtherJoins` are the slow ones among clusters of which only the join was recorded.
 *
 * @typedef {import("./programme.mjs").SetUp & { clusters: Cluster[], furtherJoins?: Share }} RecordedSetUp
 */

/** @type {{ columns: string[], setUps: (Omit<RecordedSetUp, "clusters"> & { clusters: number[][] })[] }} */
const file = JSON.parse(readFileSync(new URL("recordings.json", import.meta.url), "utf8"));

/** @type {RecordedSetUp[]} */
export const recordedSetUps = file.setUps.map((setUp) => ({
  ...setUp,
  clusters: setUp.clusters.map(
    (row) => /** @type {Cluster} */ (Object.fromEntries(file.columns.map((name, at) => [name, row[at]]))),
  ),
}));

/** The largest relative errors of means that count as agreement. */
export const tolerances = {
  joinBytes: 0.02,
  idleBytes: 0.02,
  broadcastBytes: 0.02,
  t50Ms: 0.1,
  t100Ms: 0.1,
  allDeadMs: 0.05,
};

/** @type {(name: keyof Cluster, recorded: Cluster[], simulated: Cluster[]) => number} */
export function relativeError(name, recorded, simulated) {
  return mean(simulated.map((cluster) => cluster[name])) / mean(recorded.map((cluster) => cluster[name])) - 1;
}

/** @typedef {{ hits: number, trials: number }} Share */

/** @type {(clusters: Cluster[]) => Share} */
export const incompleteBroadcasts = (clusters) => ({
  hits: clusters.reduce((sum, { incomplete }) => sum + incomplete, 0),
  trials: broadcasts * clusters.length,
});

/**
 * Joins that waited for a push/pull.
 *
 * @type {(clusters: Pick<Cluster, "joinMs">[], further?: Share) => Share}
 */
export const slowJoins = (clusters, further = { hits: 0, trials: 0 }) => ({
  hits: further.hits + clusters.filter(({ joinMs }) => joinMs > 10_000).length,
  trials: further.trials + clusters.length,
});

/**
 * Wilson's 95 % interval.
 *
 * @type {(share: Share) => [number, number]}
 */
export function interval({ hits, trials }) {
  const z = 1.96;
  const centre = (hits + (z * z) / 2) / (trials + z * z);
  const half = (z / (trials + z * z)) * Math.sqrt((hits * (trials - hits)) / trials + (z * z) / 4);
  return [hits === 0 ? 0 : centre - half, centre + half];
}
