import type { Links } from "../fabric/links.ts";

/** Selects ordered pairs of hosts, by their ids. */
export interface LinkSelector {
  includes(from: number, to: number): boolean;
  /** Which queues a selected pair passes where a rule limits the rate: pairs with a key in common share its queue. */
  queueKeys(from: number, to: number): readonly string[];
}

/** From the hosts of one side to those of the other, and back unless it is `oneWay`; each direction has a queue. */
export function between(from: Iterable<number>, to: Iterable<number>, oneWay: boolean): LinkSelector {
  const [senders, receivers] = [new Set(from), new Set(to)];
  const isForward = (a: number, b: number) => a !== b && senders.has(a) && receivers.has(b);
  return {
    includes: (a, b) => isForward(a, b) || (!oneWay && isForward(b, a)),
    queueKeys: (a, b) => (isForward(a, b) ? ["forward"] : ["reverse"]),
  };
}

/** Between hosts of different groups; hosts in no group are not affected. */
export function across(groups: readonly (readonly number[])[]): LinkSelector {
  const groupOf = new Map<number, number>();
  for (const [group, hosts] of groups.entries()) {
    for (const host of hosts) groupOf.set(host, group);
  }
  return {
    includes(from, to) {
      const a = groupOf.get(from);
      const b = groupOf.get(to);
      return a !== undefined && b !== undefined && a !== b;
    },
    queueKeys: (from, to) => [`${groupOf.get(from)} ${groupOf.get(to)}`],
  };
}

/** From and to these hosts; each of them has a queue out and a queue in. */
export function incidentTo(hosts: Iterable<number>): LinkSelector {
  const members = new Set(hosts);
  return {
    includes: (from, to) => members.has(from) || members.has(to),
    queueKeys: (from, to) => [...(members.has(from) ? [`out ${from}`] : []), ...(members.has(to) ? [`in ${to}`] : [])],
  };
}

/** The host that has a queue of `incidentTo` to itself; for any other queue, this pair of those that share it. */
export function endsOfQueue(key: string, from: number, to: number): number[] {
  return key === `out ${from}` ? [from] : key === `in ${to}` ? [to] : [from, to];
}

/**
 * All pairs whose route leads over the link between two sites, in its direction, and in the other one unless it is
 * `oneWay`.
 */
export function viaLink(
  links: Links,
  siteOf: (host: number) => number,
  { from, to, oneWay }: { from: number; to: number; oneWay: boolean },
): LinkSelector {
  const leads = (a: number, b: number, first: number, second: number) =>
    links.leadsOver({ from: siteOf(a), to: siteOf(b) }, first, second);
  return {
    includes: (a, b) => leads(a, b, from, to) || (!oneWay && leads(a, b, to, from)),
    queueKeys: (a, b) => (leads(a, b, from, to) ? ["forward"] : ["reverse"]),
  };
}
