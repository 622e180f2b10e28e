import type { Time } from "../../kernel/time.ts";
import { hasVersion, type SpreadVersion } from "./version.ts";

/**
 * Which nodes are live, and since when. An info is meant for the nodes of its origin's cluster; of those, only the
 * nodes of the part count.
 */
export class Audience {
  /** The number of times that a node has started so far. */
  starts = 0;
  /** The time and the serial number of each node's latest start, by node id; infinity while the node is down. */
  readonly #upSince: Float64Array;
  readonly #startNumber: Float64Array;
  readonly #clusters: Int32Array;
  /** The cluster in which each node counts, by node id; -1 for a node outside the part. */
  readonly #countsIn: Int32Array;
  readonly #liveByCluster = new Map<number, number>();
  readonly #hasBeenDown = new Set<number>();

  /** `clusters` has the cluster of each node, by its id - 1, and `counts` selects the nodes of the part. */
  constructor(clusters: readonly number[], counts: (node: number) => boolean) {
    this.#clusters = Int32Array.from([0, ...clusters]);
    this.#countsIn = this.#clusters.map((cluster, node) => (counts(node) ? cluster : -1));
    this.#upSince = new Float64Array(clusters.length + 1).fill(Number.POSITIVE_INFINITY);
    this.#startNumber = this.#upSince.slice();
  }

  nodeUp(time: Time, node: number): void {
    this.#upSince[node] = time;
    this.#startNumber[node] = ++this.starts;
    this.#count(node, 1);
  }

  /** Notes a restart after the end of the run, which makes the node owed nothing new. */
  nodeBack(time: Time, node: number): void {
    if (this.hasBeenDown(node)) this.#upSince[node] = time;
  }

  nodeDown(node: number): void {
    if (Number.isFinite(this.#startNumber[node])) this.#count(node, -1);
    this.#hasBeenDown.add(node);
    this.#upSince[node] = Number.POSITIVE_INFINITY;
    this.#startNumber[node] = Number.POSITIVE_INFINITY;
  }

  /** The size of the audience of a version that this node publishes now. */
  sizeFor(origin: number): number {
    return this.#liveByCluster.get(this.#clusters[origin] ?? 0) ?? 0;
  }

  /** Whether the node has been live since the version's publication, even if it is outside the part. */
  hasRunSince(node: number, { starts }: SpreadVersion): boolean {
    return (this.#startNumber[node] ?? 0) <= starts;
  }

  hasBeenDown(node: number): boolean {
    return this.#hasBeenDown.has(node);
  }

  /** Whether the node has been down since the publication. A late first start does not count, once it has happened. */
  wasAbsent(node: number, version: SpreadVersion): boolean {
    return !this.hasRunSince(node, version) && (this.hasBeenDown(node) || !Number.isFinite(this.upSince(node)));
  }

  awaits(node: number, version: SpreadVersion): boolean {
    if (!this.hasRunSince(node, version)) return version.postponed?.has(node) ?? false;
    return this.#countsIn[node] === this.#clusters[version.origin];
  }

  /** Whether the node is live, and started after the publication. A restarted origin is not owed its own infos. */
  isLateFor(node: number, version: SpreadVersion): boolean {
    if (node === version.origin || this.#countsIn[node] !== this.#clusters[version.origin]) return false;
    return Number.isFinite(this.#startNumber[node]) && !this.hasRunSince(node, version);
  }

  /** Whether a live node holds the version, or one that replaces it. */
  isHeld(version: SpreadVersion): boolean {
    const holds = (since: Time, node: number) => Number.isFinite(since) && hasVersion(node, version);
    return this.hasRunSince(version.origin, version) || this.#upSince.some(holds);
  }

  upSince(node: number): Time {
    return this.#upSince[node] ?? 0;
  }

  #count(node: number, change: 1 | -1): void {
    const cluster = this.#countsIn[node] ?? -1;
    this.#liveByCluster.set(cluster, (this.#liveByCluster.get(cluster) ?? 0) + change);
  }
}
