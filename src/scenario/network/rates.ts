import type { Scenario } from "../scenario.ts";

/** The lowest rate of any host or link, apart from faults; Infinity if none is limited. */
export function lowestRate({ network, groupHosts = [] }: Scenario): number {
  const hosts = [network.host, ...(network.siteHosts ?? []), ...groupHosts.map(({ rates }) => rates)];
  const links = [...(network.links ?? []), ...network.limits];
  const rates = [...hosts.flatMap((host) => [host?.up, host?.down]), ...links.map(({ rate }) => rate)];
  return rates.reduce<number>((lowest, rate) => Math.min(lowest, rate ?? lowest), Number.POSITIVE_INFINITY);
}

/** Whether any path loses packets, apart from faults. */
export function isLossy(network: Losses): boolean {
  return highestLoss(network) > 0;
}

type Losses = Pick<Scenario["network"], "loss" | "limits" | "links">;

export function highestLoss(network: Losses): number {
  const links = [network, ...network.limits, ...(network.links ?? [])];
  return links.reduce((highest, link) => Math.max(highest, ("loss" in link && link.loss) || 0), 0);
}
