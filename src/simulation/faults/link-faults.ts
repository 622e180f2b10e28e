import type { Network } from "../../network/network.ts";
import { between, incidentTo, type LinkSelector } from "../../network/rules/link-selector.ts";
import type { PacketVerdict } from "../../network/rules/rules.ts";
import type { LinkFault, LinkReach } from "../../scenario/faults/settings.ts";

/** The verdict on packets that are affected by the fault. */
export function verdictOf(fault: LinkFault): Partial<PacketVerdict> {
  if (fault.kind === "linkDown") return { drop: true, only: fault.only };
  const { latency: delay, loss, duplicate: duplication, rate } = fault;
  return { delay, loss, duplication, rate };
}

export function linksIn(reach: LinkReach, network: Network): LinkSelector {
  switch (reach.kind) {
    case "nodes":
      return incidentTo(reach.nodes);
    case "between":
      return between(reach.from, reach.to, reach.oneWay);
    case "link":
      return network.selectLink(reach);
    default:
      return reach satisfies never;
  }
}
