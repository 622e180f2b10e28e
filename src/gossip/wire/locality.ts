import type { Tier } from "./descriptors.ts";

/**
 * The tiers of `region=eu,zone=a`, as CockroachDB's `--locality` takes them; null for a text of another form.
 *
 * Rules: D6.
 */
export function parseLocality(text: string): Tier[] | null {
  const tiers: Tier[] = [];
  for (const tier of text === "" ? [] : text.split(",")) {
    const [, key, value] = /^([^=]+)=(.+)$/.exec(tier) ?? [];
    if (key === undefined || value === undefined) return null;
    tiers.push({ key, value });
  }
  return tiers;
}
