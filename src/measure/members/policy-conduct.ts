import type { Time } from "../../kernel/time.ts";
import { addressOf } from "../../simulation/address.ts";
import type { Probe } from "../../simulation/trace.ts";

/** How often something happened, and when it last did. */
export interface Occurrences {
  readonly count: number;
  readonly last: Time | null;
}

/** What became of connections under a user's policy, as evidence for why a run did not converge or settle. */
export interface PolicyConduct {
  /** The dials that the bootstrap loop made in search of the cluster. */
  readonly searched: Occurrences;
  /** The dials by a node whose sentinel had expired while a newer one had not. */
  readonly missedSentinel: Occurrences;
  /** Dials of addresses that `peers` or `shortcut` named. */
  readonly named: Occurrences;
  /** The dials to an address that no node has, with the last such address. */
  readonly misdialled: Occurrences & { readonly address: string | null };
  readonly rejected: Occurrences;
  readonly forwarded: Occurrences;
  /** The connections that `keeps` or `cull` closed. */
  readonly dropped: Occurrences;
}

const never: Occurrences = { count: 0, last: null };

export function policyConductProbe(nodes: number): Probe & { measurement(): PolicyConduct } {
  const tallies = {
    ...{ searched: never, missedSentinel: never, named: never, misdialled: never },
    ...{ rejected: never, forwarded: never, dropped: never },
  };
  const note = (name: keyof typeof tallies, time: Time) => {
    tallies[name] = { count: tallies[name].count + 1, last: time };
  };
  const addresses = new Set(Array.from({ length: nodes }, (_, index) => addressOf(index + 1)));
  let wrongAddress: string | null = null;
  /** The time at which each node's copy of the sentinel expires. */
  const expiries = new Map<number, Time>();
  let lastExpiry: Time = 0;

  const dialled = (time: Time, node: number, address: string, cause: string) => {
    if (cause === "bootstrap") {
      note("searched", time);
      if ((expiries.get(node) ?? time) < time && time < lastExpiry) note("missedSentinel", time);
    } else if (cause === "policy" || cause === "tighten") {
      note("named", time);
      if (addresses.has(address)) return;
      note("misdialled", time);
      wrongAddress = address;
    }
  };
  return {
    stored(_, node, info) {
      if (info.key !== "sentinel") return;
      expiries.set(node, Number(info.ttlStamp));
      lastExpiry = Math.max(lastExpiry, Number(info.ttlStamp));
    },
    nodeDown(_, node) {
      expiries.delete(node);
    },
    connection(time, node, event) {
      if (event.type === "dialled") dialled(time, node, event.address, event.cause);
      else if (event.type === "refused") note("forwarded", time);
      else if (event.type === "culled") note("dropped", time);
      else if (event.type === "hung-up" && event.code === "notAdmitted") note("rejected", time);
    },
    measurement: () => ({ ...tallies, misdialled: { ...tallies.misdialled, address: wrongAddress } }),
  };
}
