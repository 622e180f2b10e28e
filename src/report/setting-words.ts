// Settings in plain English, for the headings of sides and for sentences.

import { parseDocument } from "yaml";
import { andList } from "../kernel/words.ts";

/** A field's title, and how a sentence says a number of it (`#`) where "a title of #" would not do. */
const fields: readonly (readonly [path: RegExp, title: string, phrase?: string])[] = [
  [/^(?:cluster\.)?nodes$/, "number of nodes", "# nodes"],
  [/^cluster\.groups\.\d+\.nodes$/, "group size", "a group of #"],
  [/^(?:cluster\.)?overlay(?:\.kind|\.file)?$/, "topology"],
  [/overlay\.within(?:\.kind)?$/, "topology within sites"],
  [/overlay\.between(?:\.kind)?$/, "topology between sites"],
  [/overlay\.rewired$/, "links rewired", "# of the links rewired"],
  [/^network\.zones(?:\.count)?$/, "zones per region", "#-zone regions"],
  [/^cluster\.descriptors$/, "membership gossip"],
  [/^cluster\.join$/, "join list"],
  [/^cluster\.start\.within$/, "start window"],
  [/^faults\.\d+\.for$/, "fault duration"],
  [/^faults\.\d+\.at$/, "fault time", "the fault at #"],
  [/^faults\.\d+\.(?:churn\.)?every$/, "fault interval", "a fault every #"],
  [/^faults\.\d+\.restart$/, "downtime"],
  [/\.crash$/, "crashed node", "node # crashed"],
  [/\.crash\.random$/, "nodes crashed", "# of the nodes crashed"],
  [/\.crash\.hubs$/, "hubs crashed", "the best-connected # of the nodes crashed"],
  [/^(?:network\.)?loss$/, "packet loss", "# packet loss"],
  [/^network\.sites\.latency$/, "one-way latency"],
  [/^network\.sites\.within$/, "latency within sites"],
  [/^network\.sites\.count$/, "number of sites", "# sites"],
  [/host\.up$/, "uplink"],
  [/host\.down$/, "downlink"],
  [/^(?:protocol\.)?preset$/, "protocol"],
  [/^protocol\.maxHops$/, "hop limit"],
  [/^protocol\.minPeers$/, "minimum peers", "at least # peers"],
  [/^workload\.0\.size$/, "value size"],
  [/^workload\.0\.ttl$/, "TTL"],
  [/^workload\.0\.every$/, "update interval"],
  [/^workload\.0\.at$/, "time of publishing", "publishing at #"],
  [/^workload\.0\.from$/, "publisher", "publishing from node #"],
];

/** "batch delay" for `protocol.batchDelay`. */
export function fieldTitle(path: string): string {
  return (
    fields.find(([pattern]) => pattern.test(path))?.[1] ??
    path
      .replace(
        /^(?:cluster(?:\.overlay)?|network|faults\.0|workload\.\d+\.options|protocol(?:\.options)?)\.|\b0\./g,
        "",
      )
      .replace(/(?<=^|\.)every$/, "interval")
      .replace(/Mult$/, "Multiplier")
      .replace(/\.|(?<=[a-z])(?=[A-Z])/g, " ")
      .toLowerCase()
  );
}

/** A value in flow YAML: `{ kind: tree, children: 3 }` is "tree (3 children)", and `10ms` is "10 ms". */
export function valueTitle(yaml: string): string {
  if (!/^[{[]/.test(yaml)) return wordsOf(yaml);
  const document = parseDocument(yaml, { schema: "failsafe", logLevel: "silent" });
  // A label that only looks like YAML may have aliases, which would not resolve.
  return document.errors.length > 0 || /(?:[\s[{,]|["'\]}]:)\*/.test(yaml) ? yaml : wordsOf(document.toJS());
}

/** The keys whose value names a whole mapping. */
const namingKeys = ["name", "kind", "file", "preset", "module", "program", "key"];

function wordsOf(value: unknown): string {
  if (Array.isArray(value)) return value.map(wordsOf).join(" + ") || "none";
  if (typeof value !== "object" || value === null)
    return String(value ?? "").replace(/^([\d.]+)(%|[nuµm]?s|min|h|[kKMG]?i?(?:B|bit)(?:\/s)?)$/, "$1 $2") || "none";
  const entries = Object.entries(value);
  const fault = entries.find(([key]) => "at" in value && /^(?:crash|stop|powerOff|pause|partition)$/.test(key));
  const others = (named?: Entry) => entries.filter((entry) => entry !== named);
  if (fault) return faultWords(fault, others(fault));
  const head = entries.find(([key]) => namingKeys.includes(key));
  const rest = others(head)
    .map(([key, inner]) => counted(fieldTitle(key), wordsOf(inner)) ?? `${fieldTitle(key)} ${wordsOf(inner)}`)
    .join(", ");
  return head ? wordsOf(head[1]) + (rest && ` (${rest})`) : rest || "defaults";
}

type Entry = readonly [key: string, value: unknown];

/** "crash of node 3 at 10 s", in whichever order its fields were written. */
function faultWords([kind, target]: Entry, rest: readonly Entry[]): string {
  const who = kind === "partition" && Array.isArray(target) ? target.map(wordsOf).join(" from ") : wordsOf(target);
  const noun = /^\d+$/.test(who) ? "node " : /^\d/.test(who) ? "nodes " : "";
  const details = rest.map(([key, value]) => `${/^(?:at|for|every)$/.test(key) ? "" : ","} ${key} ${wordsOf(value)}`);
  return `${fieldTitle(kind)} of ${noun}${who}${details.join("")}`;
}

/** "16 children"; null unless the field counts something. */
function counted(title: string, values: string): string | null {
  if (!/(?:[^siu]s|children)$/.test(title) || !/^\d+(?:(?:, | and )\d+)*$/.test(values)) return null;
  const noun = title.replace("number of ", "");
  return `${values} ${values === "1" ? noun.replace(/ies$/, "y").replace(/(?:s|ren)$/, "") : noun}`;
}

/**
 * How a sentence names a value of a field: "ring", "16 children", "an uplink of 10 Mbit/s", "no faults".
 * A number or a switch means nothing without its field.
 */
export function settingName(path: string, yaml: string): string {
  const title = fieldTitle(path);
  const value = valueTitle(yaml);
  if (/^-?\d[\d.,]*(?: \S+)?$/.test(value) && !yaml.startsWith("{")) {
    const phrase = fields.find(([pattern]) => pattern.test(path))?.[2];
    const article = /^(?!one|us[ae]|uni|udp)[aeiou]/.test(title) ? "an" : "a";
    if (phrase !== undefined) return phrase.replace("#", () => value);
    if (/\b(?:at|for|from|to|within|after|until)$/.test(title)) return `${title} ${value}`;
    return counted(title, value) ?? `${article} ${title} of ${value}`;
  }
  if (value === "none" && title === "topology") return "no fixed topology";
  // A field that is removed takes its default.
  if (yaml === "" && path.includes(".") && title !== "packet loss") return `the default ${title}`;
  if (value === "none") return `no ${title}`;
  if (value === "true" || value === "false") return `${title} ${value === "true" ? "on" : "off"}`;
  return /^(?:on|off|all|auto|\d[\d +-]*)$/.test(value) ? `${title} ${value}` : value;
}

/** One name for several settings. Joined by "and", they would read as several sides. */
export function combinedName([first = "", ...others]: readonly string[]): string {
  return others.length === 0 ? first : `${first} (${andList(others)})`;
}
