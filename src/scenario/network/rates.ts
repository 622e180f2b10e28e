import type { Scenario } from "../scenario.ts";

/** The lowest rate of any host or link, apart from faults; Infinity if none is limited. */
export function lowestRate({ network, groupHosts = [] }: Scenario): number {
  const hosts = [network.host, ...(network.siteHosts ?? []), ...groupHosts.map(({ rates }) => rates)];
  const links = [...(network.links ?? []), ...network.limits];
  const rates = [...hosts.flatMap((host) => [host?.up, host?.down]), ...links.map(({ rate }) => rate)];
  return rates.reduce<number>((lowest, rate) => Math.min(lowest, rate ?? lowest), Number.POSITIVE_INFINITY);
}

/** Whether any path loses packets, apart from faults. */
export function isLossy(network: Pick<Scenario["network"], "loss" | "limits" | "links">): boolean {
  return [network, ...network.limits, ...(network.links ?? [])].some((link) => "loss" in link && link.loss);
}
