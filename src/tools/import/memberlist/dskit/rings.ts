import { second } from "../../../../kernel/time.ts";
import { exactDuration } from "../../../../kernel/units.ts";
import type { Heartbeat } from "../configuration.ts";
import { formatPlace, refuse } from "../entry.ts";
import type { Findings } from "../findings.ts";
import type { Settings } from "../settings.ts";
import { durationOf, wholeNumberOf } from "../values.ts";
import type { RingDefaults } from "./products.ts";

/** A heartbeat's size, measured in dskit: it repeats all the instance's tokens, each a random 32-bit varint. */
function heartbeatBytes(tokens: number): number {
  return Math.round(121 + 4.94 * tokens);
}

/** Any setting in Loki's `common.ring` gives all rings that block's period. */
const commonPeriod = 15 * second;

/** What a process publishes to a ring; null if the ring is off or stored elsewhere. */
export function heartbeatOf(
  ring: string,
  defaults: RingDefaults,
  settings: Settings,
  findings: Findings,
): Heartbeat | null {
  if (!isGossiped(ring, defaults, settings, findings)) return null;
  const tokenCount = settings.take(`${ring}.ring.num_tokens`);
  const interval = settings.take(`${ring}.ring.heartbeat_period`) ?? settings.take("common.ring.heartbeat_period");
  const tokens = tokenCount ? wholeNumberOf(tokenCount) : defaults.tokens;
  const usual = settings.hasAny("common.ring.") ? commonPeriod : defaults.seconds * second;
  const period = interval ? durationOf(interval) : usual;
  const unset = [
    ...(tokenCount ? [] : [`${tokens} tokens`]),
    ...(interval ? [] : [`a heartbeat every ${exactDuration(period)}`]),
  ];
  if (ring === "ingester" && unset.length > 0)
    findings.assumed.add(
      `ingesters have the default of ${unset.join(" and ")}; check this first, since it drives the traffic`,
    );
  return { ring: ring.replaceAll("_", "-"), tokens, bytes: heartbeatBytes(tokens), period };
}

/** Throws if the ingesters' ring is stored elsewhere, and no other ring is known to be gossiped. */
export function refuseWithoutGossip(
  processes: readonly { readonly settings: Settings }[],
  othersGossip: boolean,
): void {
  const first = processes[0]?.settings;
  const store = first?.find("ingester.ring.store") ?? first?.find("common.ring.store");
  if (store === undefined || othersGossip || processes.some(({ settings }) => namesMemberlist(settings))) return;
  refuse(store, `${store.value} stores the ring, not memberlist, so this deployment does not gossip`);
}

function namesMemberlist(settings: Settings): boolean {
  const stores = settings.keys().filter((key) => /\.ring\.(?:store|multi\.\w+)$/.test(key));
  return stores.some((key) => settings.find(key)?.value === "memberlist");
}

function isGossiped(ring: string, { needs = [] }: RingDefaults, settings: Settings, findings: Findings): boolean {
  const enabled = needs.includes("enabled") ? settings.take(`${ring}.ring.enabled`) : null;
  if (enabled === undefined && ring === "query_scheduler")
    findings.assumed.add(
      "no scheduler ring; if Loki has no frontend or scheduler address it starts one, so import with use_scheduler_ring: true",
    );
  if (enabled !== null && !/^(?:true|yes|on|ring|global)$/i.test(enabled?.value ?? "")) return false;
  const store = settings.take(`${ring}.ring.store`) ?? settings.take("common.ring.store");
  if (store === undefined) return !needs.includes("store");
  const stores =
    store.value === "multi"
      ? ["primary", "secondary"].map((role) => settings.take(`${ring}.ring.multi.${role}`))
      : [store];
  if (stores.some((one) => one?.value === "memberlist")) return true;
  findings.assumed.add(`the ${ring} ring is left out, since memberlist does not store it (${formatPlace(store)})`);
  return false;
}
