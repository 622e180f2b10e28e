import { orNull } from "../../../kernel/or-null.ts";
import { nodeIdIn } from "../../../scenario/cluster/node-names.ts";
import { headingWords } from "../../../scenario/table/headings.ts";
import type { Absence, ObservedNode } from "./cluster.ts";
import { parseExactJson } from "./json-values.ts";
import { tiersIn } from "./localities.ts";
import { observeRoundTrips } from "./node-status.ts";
import type { ClusterObserver } from "./observer.ts";

/** Cells by the names of their columns, as `columnName` spells them. */
export type ClusterRow = ReadonlyMap<string, string>;

/** `Node ID` and `nodeId` are `node_id`. */
export function columnName(heading: string): string {
  return headingWords(heading).replaceAll(" ", "_");
}

/** Columns that only tables about nodes have beside an id. */
const ofNodes = ["locality", "build_tag", "server_version", "is_live", "membership", "decommissioning"];

/** Whether rows with these columns describe nodes, stores or connections. */
export function areClusterColumns(columns: readonly string[]): boolean {
  const has = (name: string) => columns.includes(name);
  if (has("source_id") && has("target_id")) return true;
  if (has("node_id")) return has("address") || has("store_id") || ofNodes.some(has);
  return has("id") && ((has("address") && has("build")) || has("locality") || has("is_live"));
}

/**
 * Feeds the observer with a row of `cockroach node status`, or of one of these tables of `crdb_internal`: gossip_nodes,
 * gossip_network, gossip_liveness, kv_node_status, kv_node_liveness, kv_store_status. False when its ids are no
 * numbers.
 */
export function observeRow(row: ClusterRow, observer: ClusterObserver): boolean {
  const cell = (...columns: readonly string[]) =>
    columns.map((column) => row.get(column) ?? "").find((text) => !/^(?:|null)$/i.test(text)) ?? "";
  const [client, server] = [nodeIdIn(cell("source_id")), nodeIdIn(cell("target_id"))];
  if (client !== undefined && server !== undefined) {
    observer.connection({ client, server });
    return true;
  }
  const id = nodeIdIn(cell("node_id", "id"));
  if (id === undefined) return false;
  const store = nodeIdIn(cell("store_id"));
  observer.node({
    id,
    address: cell("address"),
    stores: store === undefined ? [] : [store],
    buildTag: cell("build_tag", "build", "tag"),
    version: versionIn(cell("server_version")),
    locality: tiersIn(cell("locality")),
  });
  const absence = absenceOf(cell("membership"), cell("is_live"));
  if (absence !== null) observer.absent(id, absence);
  const expiration = /^\d{9,10}(?=[.,]|$)/.exec(cell("expiration"))?.[0];
  if (expiration !== undefined) observer.liveUntil(id, Number(expiration));
  const activity = orNull(() => parseExactJson(row.get("activity") ?? "null"));
  observeRoundTrips(id, activity, observer);
  return true;
}

function absenceOf(membership: string, isLive: string): Absence | null {
  if (/^decommissioned$/i.test(membership)) return "decommissioned";
  return /^(?:f|false|no|0)$/i.test(isLive) ? "not live" : null;
}

/** `23.1`, `22.2-14`, `1000023.1-upgrading-to-1000023.2-step-004` */
export function versionIn(text: string): ObservedNode["version"] {
  const [, major, minor, patch = 0, unstable = 0] =
    /^(\d{1,7})\.(\d{1,3})(?:\.(\d{1,3}))?(?:-(\d{1,4}))?/.exec(text) ?? [];
  if (major === undefined) return null;
  return { major: Number(major), minor: Number(minor), patch: Number(patch), unstable: Number(unstable) };
}
