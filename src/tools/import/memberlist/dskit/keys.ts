import { dskitProgram } from "../../../../protocols/memberlist/programs.ts";
import { ConfigurationError } from "../configuration.ts";
import type { ConfigurationDocument } from "../documents.ts";
import { type ConfigEntry, snakeCase } from "../entry.ts";
import type { Findings } from "../findings.ts";
import type { Setting } from "../settings.ts";

/**
 * From the spellings of the products, their charts and their flags to `memberlist.SETTING` and `RING.ring.SETTING`.
 * Only the end of a name counts, so it does not matter how deep a file nests its configuration.
 */
const spellings: readonly (readonly [RegExp, string])[] = [
  [/(?:^|\.ya?ml\.|^data\.config\.)target$/, "target"],
  [/\bmemberlist\.pullpush_interval$/, "memberlist.pull_push_interval"],
  [/\bmemberlist\.nodename$/, "memberlist.node_name"],
  [/\bmemberlist\.(?:join|host_port)$/, "memberlist.join_members"],
  [/\b(?:extra_)?memberlist(?:_config)?\.(?!ya?ml\.)(.+)$/, "memberlist.$1"],
  [/\blive_store\.config\.ring\.(?:kvstore\.)?(.+)$/, "live_store.ring.$1"],
  [/^ring\.(\w+)$/, "ingester.ring.$1"],
  [/^ingester\.(num_tokens|heartbeat_period|availability_zone)$/, "ingester.ring.$1"],
  [/\bcommon(?:_config|\.storage)?\.ring\.(?:kvstore\.)?(.+)$/, "common.ring.$1"],
  [
    /\b(\w+?)(?:_config)?\.(?:lifecycler(?:\.ring)?|(?:sharding_|compactor_|scheduler_)?ring)\.(?:kvstore\.)?(.+)$/,
    "$1.ring.$2",
  ],
  [/\b(\w+?)(?:_config)?\.(?:sharding_enabled|enable_sharding|use_scheduler_ring)$/, "$1.ring.enabled"],
  [/\bindex_gateway\.mode$/, "index_gateway.ring.enabled"],
  [/\bpattern_ingester\.enabled$/, "pattern_ingester.ring.enabled"],
  [/\bingestion[._]rate_(?:limit_)?strategy$/, "distributor.ring.enabled"],
];

/** Empty unless the entry or flag is about gossip. */
export function settingOf(entry: ConfigEntry): Setting[] {
  if (entry.value === null) return [];
  const name = snakeCase(entry.name.replace(/^-/, ""));
  for (const [pattern, key] of spellings) {
    const [found] = pattern.exec(name) ?? [];
    if (found !== undefined) return [{ ...entry, key: found.replace(pattern, key) }];
  }
  return [];
}

/** The settings that all processes share, the strongest last. */
export function sharedSettings(documents: readonly ConfigurationDocument[], findings: Findings): Setting[] {
  const isConfiguration = ({ path }: ConfigEntry) =>
    !path.some((step) => /^(?:extraArgs|metadata|selector)$/.test(step));
  const layers = documents.map((document) => document.filter(isConfiguration).flatMap(settingOf));
  refuseRivals(layers);
  const settings = layers.flat().sort((a, b) => rankOf(a) - rankOf(b));
  if (!settings.some(({ path }) => path.includes("memberlistConfig"))) return settings;
  const isExtra = ({ path }: ConfigEntry) => path.includes("extraMemberlistConfig");
  for (const extra of settings.filter(isExtra)) findings.skip(extra, "Loki's chart ignores it beside memberlistConfig");
  return settings.filter((setting) => !isExtra(setting));
}

/** Charts merge `structuredConfig` over their own keys, and those over the base configuration. */
function rankOf({ path }: ConfigEntry): number {
  if (path.includes("structuredConfig")) return 3;
  if (path.includes("memberlistConfig")) return 2;
  return path.includes("config") ? 0 : 1;
}

/** Two blocks of one file that disagree, with nothing to rank them, belong to different clusters. */
function refuseRivals(layers: readonly (readonly Setting[])[]): void {
  const seen = new Map<string, Setting>();
  for (const layer of layers) {
    const inForce = new Map(layer.map((setting) => [setting.name, setting]));
    for (const setting of inForce.values()) {
      if (!Object.hasOwn(dskitProgram.options, setting.key)) continue;
      const slot = `${setting.file} ${rankOf(setting)} ${setting.key}`;
      const rival = seen.get(slot) ?? setting;
      if (rival.value !== setting.value)
        throw new ConfigurationError(
          setting,
          `this memberlist block differs from the one in line ${rival.line}; import a file with one of them`,
        );
      seen.set(slot, setting);
    }
  }
}
