// The catalogue's labels are stored in reports, and so cannot change. Readers see these standard terms instead.

import { isOf, traitsOf } from "./catalog.ts";
import type { Metric } from "./metric.ts";

/** The start of a stored label, and its replacement. */
const standardTerms = [
  ["time of the deliveries made", "delivery latency"],
  ["age of what nodes hold", "age of stored values"],
  ["payload sent, bin by bin", "payload rate"],
  ["on the wire, bin by bin", "rate on the wire"],
  ["cold start, per node", "cold start, mean per node"],
  ["steady traffic, per node", "steady traffic, mean per node"],
  ["messages per node and update", "messages per update, mean per node"],
  ["infos sent per node and update", "infos sent per update, mean per node"],
  ["own publications refused", "updates rejected by their publisher"],
  ["wait of infos for slow callbacks", "callback queueing delay"],
  ["longest work without a pause", "longest busy period"],
  ["dead node missed by all its peers", "dead node disconnected by all peers"],
  ["deliveries that only a newer value made", "deliveries skipped for a newer update"],
  ["infos as fast as before a fault", "latency recovered after a fault"],
  ["steady traffic after the faults over that before", "steady traffic after faults, relative to before"],
  ["time over the shortest possible", "time relative to the bound"],
  ["bytes over the fewest possible", "bytes relative to the bound"],
] as const;

/** A stored label as readers see it. */
export function wordingOf({ name, label }: Pick<Metric, "name" | "label">): string {
  const [stored = "", shown = ""] = standardTerms.find(([start]) => label.startsWith(start)) ?? [];
  const text = shown + label.slice(stored.length);
  // Only these metrics say "version" for an update; in others the word may be a user's key.
  return isOf(name, "dissemination", "bound") ? text.replace(/(?:info )?version/, "update") : text;
}

/** A metric's label for readers, which says whether bytes are payload. */
export function labelOf({ name, label, unit }: Pick<Metric, "name" | "label" | "unit">): string {
  const isBare = (unit === "B" || unit === "B/s") && traitsOf(name).layer !== "wire" && !label.includes("payload");
  return `${wordingOf({ name, label })}${isBare ? " (payload)" : ""}`;
}
