import type { Time } from "../../kernel/time.ts";
import { isPermanent } from "../../scenario/faults/fault-end.ts";
import { type DescribedFault, isCut, linksHit } from "../../scenario/faults/kinds.ts";
import type { LinkReach } from "../../scenario/faults/settings.ts";
import { regionNames } from "../../scenario/network/regions.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { latencyAlong } from "../../scenario/sites/graph-sites.ts";
import type { FaultEffect } from "../../simulation/faults/fault-effect.ts";
import { type Cut, cutsBetweenSites } from "../recording/cuts.ts";

type SiteLink = Extract<LinkReach, { kind: "link" }>;

/**
 * The senders and receivers that a fault beginning at `time` leaves without a route, although `network.reroute` leads
 * around it; null if rerouting does not apply. No detour takes a link that is already down for good.
 */
export function cutsWithoutDetour(time: Time, effect: FaultEffect, scenario: Scenario): Cut[] | null {
  const { network, faults } = scenario;
  const own = network.reroute === undefined ? undefined : failedLinkOf(effect);
  if (own === undefined) return null;
  const others = faults
    .filter((fault) => "within" in fault && fault.at + fault.within <= time && isPermanent(fault, faults, time))
    .flatMap((fault) => failedLinkOf(fault) ?? [])
    .filter(({ from, to }) => !covers(own, from, to));
  const sites = regionNames(network);
  const routesWithout = (down: readonly SiteLink[]) => {
    const links = (network.links ?? []).filter(({ from, to }) => !down.some((link) => covers(link, from, to)));
    const latency = latencyAlong(sites.length, links, 0);
    return (from: number, to: number): boolean => Number.isFinite(latency[from * sites.length + to]);
  };
  const remains = routesWithout([own, ...others]);
  if (remains(own.from, own.to) && remains(own.to, own.from)) return [];
  const existed = routesWithout(others);
  return cutsBetweenSites((from, to) => existed(from, to) && !remains(from, to), scenario);
}

function failedLinkOf(fault: DescribedFault): SiteLink | undefined {
  return fault.kind === "linkDown" && isCut(fault)
    ? linksHit(fault)?.find((reach) => reach.kind === "link")
    : undefined;
}

function covers(link: SiteLink, from: number, to: number): boolean {
  return (link.from === from && link.to === to) || (!link.oneWay && link.from === to && link.to === from);
}
