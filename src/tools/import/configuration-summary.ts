import { sumBy } from "../../kernel/sum.ts";
import { exactDuration } from "../../kernel/units.ts";
import { countOf } from "../../kernel/words.ts";
import { visibleText } from "../../report/safe-text.ts";
import type { DeployedGroup, ReadConfiguration } from "./memberlist/configuration.ts";
import { formatPlace } from "./memberlist/entry.ts";

/** What `import` took from a configuration, what it left out, and what it assumed. */
export function configurationSummary(read: ReadConfiguration): string {
  const { program, preset, settings, defaults, deployment, unused, unrelated, assumed } = read;
  const total = sumBy(deployment.groups, ({ nodes }) => nodes);
  return textOf([
    `settings of ${program}, over the preset ${preset}:`,
    ...settings.map(({ option, value, from }) => `  ${option}: ${value}  (${formatPlace(from)})`),
    ...defaults.map(({ option, value, reason }) => `  ${option}: ${value}  (${reason})`),
    ...(unused.length + unrelated === 0 ? [] : ["not used:"]),
    ...unusedLines(unused).map((line) => `  ${line}`),
    ...(unrelated === 0 ? [] : [`  ${countOf(unrelated, "setting")} not about gossip`]),
    total === 1
      ? "1 node, which has nobody to gossip with; set the size with --nodes N:"
      : `${countOf(total, "node")} in ${deployment.zones.join(", ")}:`,
    ...deployment.groups.map(formatGroup),
    "assumed:",
    ...assumed.map((assumption) => `  ${assumption}`),
  ]);
}

/** Gives each reason once, and a setting that several files repeat once. */
export function unusedLines(unused: ReadConfiguration["unused"]): string[] {
  const byReason = new Map<string, Map<string, string>>();
  for (const setting of unused) {
    const byName = byReason.getOrInsert(setting.reason, new Map());
    byName.set(setting.name, formatPlace(setting) + (byName.has(setting.name) ? " and in earlier files" : ""));
  }
  return [...byReason].flatMap(([reason, byName]) => {
    const places = [...byName.values()];
    return places.length === 1 ? `${places[0]}: ${reason}` : [`${reason}:`, ...places.map((place) => `  ${place}`)];
  });
}

function formatGroup({ name, nodes, zone, source, heartbeats }: DeployedGroup): string {
  const rings = heartbeats.map(({ ring, tokens, period }) => {
    const when = period === 0 ? "once" : `every ${exactDuration(period)}`;
    return `${countOf(tokens, "token")} ${when}${ring === name ? "" : ` as ${ring}`}`;
  });
  return `  ${nodes} × ${name}${zone === null ? "" : ` in ${zone}`}${rings.length === 0 ? "" : `: ${rings.join(", ")}`}  (${source})`;
}

/** Names come from the user's files: a line break in one must not end a comment. */
export function textOf(lines: readonly string[]): string {
  return lines.map((line) => `${visibleText(line.replaceAll("\n", " "))}\n`).join("");
}
