// Labels become names before layers merge, so that one spelling overrides the other and nothing later sees a label.

import { isFigureName } from "../figure-names.ts";
import { ScenarioError } from "../scenario-error.ts";
import { type Entry, show, type Written, writtenAt } from "../written.ts";
import { kindIn } from "./by-key.ts";
import { isUnderOwnMetrics } from "./own-metrics.ts";
import { metricNameOf } from "./row-labels.ts";

/** The fields whose keys, items or value name metrics. */
const naming =
  /^(?:expect|scorecard|baseline\.(?:metrics|tolerance)|sweep\.(?:metrics|figures)|tune\.m(?:in|ax)imize|explore\.metric|charts\.(?:figures|titles))(?:\.\d+)?$/;

/** What a text in this field names. In `expect`, a kind of key keeps its label, by which a later layer overrides it. */
export function nameIn(field: string, text: string): string {
  if (!naming.test(field) || (field.startsWith("charts.") && isFigureName(text))) return text;
  const name = metricNameOf(text);
  return field === "expect" && kindIn(name) ? text : name;
}

/**
 * The value of a field, or a whole scenario, with names in place of labels. Once all layers are merged (`isLast`), the
 * kinds of key in `expect` become `keys`. Throws `ScenarioError`.
 */
export function withMetricNames<Node extends Written>(node: Node, field = "", isLast = false): Node {
  if (field.includes(".") && !naming.test(field)) return node;
  if (node.kind === "scalar")
    return typeof node.value === "string" ? { ...node, value: nameIn(field, node.value) } : node;
  if (node.kind === "list")
    return naming.test(field) ? { ...node, items: node.items.map((item) => withMetricNames(item, field)) } : node;
  const entries = new Map<string, Entry>();
  for (const [key, entry] of node.entries) {
    const { keyPlace, value: written } = entry;
    const kind = isLast && field === "expect" && metricNameOf(key) !== key ? kindIn(metricNameOf(key)) : null;
    const name = kind?.metric ?? nameIn(field, key);
    let value = kind
      ? withKeys(written, kind.pattern)
      : withMetricNames(written, field ? `${field}.${key}` : key, isLast);
    const nested = name !== key && isUnderOwnMetrics(name) ? writtenAt(node, name.split(".")) : undefined;
    const earlier = entries.get(name)?.value ?? nested;
    if (earlier && field !== "expect") throw new ScenarioError(keyPlace, `${field}: ${name} is named twice`);
    // The two may be about different parts of the run. If not, the list is refused like any with a duplicate.
    if (earlier) value = { kind: "list", place: earlier.place, items: [earlier, value].flatMap(itemsOf) };
    entries.set(name, { ...entry, value });
  }
  return { ...node, entries };
}

const itemsOf = (node: Written) => (node.kind === "list" ? node.items : [node]);

function withKeys(limit: Written, pattern: string): Written {
  if (limit.kind === "list") return { ...limit, items: limit.items.map((item) => withKeys(item, pattern)) };
  if (limit.kind === "scalar") return limit;
  const { place, entries } = limit;
  const own = entries.get("keys");
  if (own) throw new ScenarioError(own.keyPlace, `expect: the label selects ${show(pattern)} already; remove "keys"`);
  const keys: Entry = { keyPlace: place, value: { kind: "scalar", place, value: pattern } };
  return { ...limit, entries: new Map(entries).set("keys", keys) };
}
