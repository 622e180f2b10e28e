// Metrics of some of the keys carry the pattern at the end of their names, as in `dissemination.t99.p50.load:*`.

import { usualEntries } from "./entries.ts";
import { type CatalogEntry, metric } from "./metric.ts";

const byKind = usualEntries.filter(({ isByKind }) => isByKind).map(({ name }) => ({ name, prefix: `${name}.` }));

/** Null for a metric that is not of one kind of key. */
export function kindIn(name: string): { readonly metric: string; readonly pattern: string } | null {
  const found = byKind.find(({ prefix }) => name.length > prefix.length && name.startsWith(prefix));
  return found === undefined ? null : { metric: found.name, pattern: name.slice(found.prefix.length) };
}

/** For a metric of one kind of key, that of all keys; any other name as it is. */
export function ofAllKinds(name: string): string {
  return kindIn(name)?.metric ?? name;
}

/** What baselines and comparisons record of the infos with one prefix: `infos.bytes.<keys>` and `infos.sent.<keys>`. */
export function prefixEntry(name: string): (CatalogEntry & { readonly keys: string }) | undefined {
  const [, what, keys] = /^infos\.(bytes|sent)\.(.*)$/s.exec(name) ?? [];
  if (keys === undefined) return undefined;
  const entry =
    what === "sent"
      ? metric(name, "count", `infos of ${keys} sent`)
      : metric(name, "B", `infos of ${keys}`, { partOf: "bytes.infos" });
  return { ...entry, needs: ["contents"], layer: "payload", keys };
}
