import { isRecord } from "../../../kernel/json.ts";
import { sumBy } from "../../../kernel/sum.ts";
import { second } from "../../../kernel/time.ts";
import type { Absence, ObservedNode } from "./cluster.ts";
import { idIn, listIn, numberIn, recordIn, textIn } from "./json-values.ts";
import { tierOf } from "./localities.ts";
import type { ClusterObserver } from "./observer.ts";

/**
 * Feeds the observer with a `NodeStatus`, or a list of them as `/_status/nodes` answers: nodes, stores, and the round
 * trips that they measured. Returns how many nodes there are; null when it is something else.
 */
export function observeNodeStatus(status: unknown, observer: ClusterObserver): number | null {
  const states = observeLiveness(status, observer);
  const nodes = listIn(status, "nodes");
  if (nodes.length > 0) return sumBy(nodes, (node) => observeNodeStatus(node, observer) ?? 0) || null;
  if (states > 0) return states;
  const descriptor = recordIn(status, "desc");
  const id = idIn(descriptor, "nodeId");
  if (descriptor === null || id === 0) return null;
  observer.node({
    id,
    address: textIn(recordIn(descriptor, "address"), "addressField"),
    locality: listIn(recordIn(descriptor, "locality"), "tiers").map(tierOf),
    version: versionOf(descriptor),
    buildTag: textIn(recordIn(status, "buildInfo"), "tag") || textIn(descriptor, "buildTag"),
    stores: listIn(status, "storeStatuses").flatMap((store) => idIn(recordIn(store, "desc"), "storeId") || []),
  });
  observeRoundTrips(id, recordIn(status, "latencies"), observer);
  observeRoundTrips(id, recordIn(status, "activity"), observer);
  return 1;
}

/**
 * `NodeLivenessStatus`, by name or by number, as `/_status/nodes` and `/_admin/v1/liveness` have it for each node.
 * Returns of how many nodes.
 */
function observeLiveness(status: unknown, observer: ClusterObserver): number {
  const ofAdmin = listIn(status, "livenesses").length > 0 ? recordIn(status, "statuses") : null;
  const states = Object.entries(recordIn(status, "livenessByNodeId") ?? ofAdmin ?? {});
  for (const [id, state] of states) {
    const absence = absences.get(String(state).replace("NODE_STATUS_", ""));
    if (absence !== undefined && /^\d{1,9}$/.test(id)) observer.absent(Number(id), absence);
  }
  return states.length;
}

const absences = new Map<string, Absence>([
  ["1", "not live"],
  ["DEAD", "not live"],
  ["2", "not live"],
  ["UNAVAILABLE", "not live"],
  ["5", "decommissioned"],
  ["DECOMMISSIONED", "decommissioned"],
]);

/**
 * What node `from` has measured, in nanoseconds by the id of the other: `{"2": 30000000}`, or since 2.1
 * `{"2": {"latency": 30000000, …}}`.
 */
export function observeRoundTrips(from: number, measured: unknown, observer: ClusterObserver): void {
  if (!isRecord(measured)) return;
  for (const [peer, activity] of Object.entries(measured)) {
    const duration = isRecord(activity) ? numberIn(activity, "latency") : Number(activity);
    if (/^\d{1,9}$/.test(peer) && duration > 0 && duration < maxRoundTrip) {
      observer.roundTrip({ from, to: Number(peer), duration });
    }
  }
}

/** Longer times are not measurements. */
const maxRoundTrip = 60 * second;

/** This field has kept the name that it has in Go. */
function versionOf(descriptor: Readonly<Record<string, unknown>>): ObservedNode["version"] {
  const version = recordIn(descriptor, "ServerVersion") ?? recordIn(descriptor, "serverVersion");
  if (version === null) return null;
  const part = (name: string) => numberIn(version, name);
  return {
    major: part("majorVal") || part("major"),
    minor: part("minorVal") || part("minor"),
    patch: part("patch"),
    unstable: part("unstable") || part("internal"),
  };
}
