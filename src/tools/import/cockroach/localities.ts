import type { Tier } from "../../../gossip/wire/descriptors.ts";
import { isRecord, jsonOrNull } from "../../../kernel/json.ts";
import { listIn, textIn } from "./json-values.ts";

/** The tiers of `region=eu,zone=a`, or of the JSON that older releases have in their tables: `{"region": "eu"}`. */
export function tiersIn(text: string): Tier[] {
  if (text.startsWith("{")) return tiersInJson(text);
  return text.split(",").flatMap((tier) => {
    const at = tier.indexOf("=");
    return at < 0 ? [] : { key: tier.slice(0, at).trim(), value: tier.slice(at + 1).trim() };
  });
}

function tiersInJson(text: string): Tier[] {
  const json = jsonOrNull(text);
  const listed = listIn(json, "tiers");
  if (listed.length > 0 || !isRecord(json)) return listed.map(tierOf);
  // The database sorts the keys of JSON, so the order of the tiers has to come from their names.
  const tiers = Object.keys(json).map((key) => ({ key, value: textIn(json, key) }));
  return tiers.filter(({ value }) => value !== "").sort((a, b) => levelOf(a) - levelOf(b));
}

export function tierOf(tier: unknown): Tier {
  return { key: textIn(tier, "key"), value: textIn(tier, "value") };
}

/** Usual keys, from the widest to the narrowest. Others count as a data centre. */
const levels = [
  /^(?:cloud|provider|platform|env|environment|cluster)$/i,
  /^(?:continent|geo|country|state)$/i,
  /region$/i,
  /^$/,
  /^az$|zone$/i,
  /^(?:room|row|rack|host|hostname|node|dns|pod|server|machine)$/i,
];
const [regionLevel, centreLevel, zoneLevel] = [2, 3, 4];

function levelOf({ key }: Tier): number {
  const level = levels.findIndex((pattern) => pattern.test(key));
  return level < 0 ? centreLevel : level;
}

/**
 * What the localities of one region have in common. Without a tier called region, it is the widest tier below cloud and
 * country that can be one.
 */
export function regionOf(locality: readonly Tier[]): string {
  const named = locality.findIndex((tier) => levelOf(tier) === regionLevel);
  const index = named >= 0 ? named : locality.findIndex((tier) => levelOf(tier) > regionLevel);
  const tier = locality[index];
  if (tier === undefined) return JSON.stringify(locality);
  // Clouds name a zone after its region: us-east1-b, eu-west-1a.
  const ofZone = /^(.*\d)-?[a-z]$/.exec(tier.value)?.[1] ?? "";
  const value = levelOf(tier) < zoneLevel ? tier.value : levelOf(tier) === zoneLevel ? ofZone : "";
  return JSON.stringify([...locality.slice(0, index), { key: tier.key, value }]);
}

/** What `--redact` leaves of a value. */
export function isRedacted(text: string): boolean {
  return /^(?:‹?×›?|[<‹[]?redacted[>›\]]?|_|\*+)$/i.test(text);
}
