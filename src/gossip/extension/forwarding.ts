import type { Admission, Peer } from "../policy/policy.ts";
import type { Stamp } from "../stamp.ts";
import type { Neighbour } from "./extension.ts";

// Nanoseconds.
/** A peer that responds within this counts as local. */
export const localResponse = 10_000_000;
/** Shorter response times differ by chance rather than by distance. */
const leastResponse = 5_000_000;

interface FullServer {
  readonly peers: readonly Peer[];
  readonly limit: number;
  readonly links: readonly Neighbour[];
  /** As `Environment.elapsed`. */
  readonly now: number;
}

/**
 * What a library node whose `peers` have reached the `limit` does with one more caller. It forwards to one of its
 * nearest peers, which keeps the tree's inner nodes close together, so that a path has two long links at most. While it
 * knows no local peer, it takes more callers itself.
 */
export function admitWhenFull(server: FullServer, uniform: number): Admission {
  const { peers, links } = server;
  const times = new Map(links.map(({ peerId, responseTime }) => [peerId, Math.max(responseTime, leastResponse)]));
  const timeOf = ({ peerId }: Peer) => times.get(peerId) ?? Number.POSITIVE_INFINITY;
  const [nearest = 0, , third = Number.POSITIVE_INFINITY] = Float64Array.from(peers, timeOf).sort();
  if (nearest > localResponse && peers.length < limitWithoutLocalPeer(server)) return "accept";
  // Three candidates keep the tree from becoming a chain, but a few short hops still beat a long one.
  const near = peers.filter((peer) => timeOf(peer) <= Math.min(1.5 * third, 4 * nearest));
  const forwardTo = near[Math.floor(uniform * near.length)];
  return forwardTo === undefined ? "accept" : { forwardTo };
}

/** If the server is near its parent and its callers are far, a forward would add a long link that no other path has. */
function limitWithoutLocalPeer({ limit, links, now }: FullServer): number {
  const hasLocalParent = links.some(({ dialTime }) => dialTime <= 3 * localResponse);
  const hasFarCaller = links.some(
    ({ dialled, since }) => dialled === null && since >= 0 && now - since > localResponse,
  );
  return (hasLocalParent && hasFarCaller ? 5 : 2) * limit;
}

const maxForwards = 1000;
/** Nanoseconds. A caller that returns sooner may still be following its forward. */
const forwardTime = 400_000_000;

/**
 * The callers that a server has forwarded. One that returns without having been heard of in between could not reach
 * the peer that it was sent to, and may reach no other node than this one.
 */
export class Forwards {
  /** By caller: its high-water stamp when it hung up, and since when it has been forwarded in vain. Oldest first. */
  readonly #callers = new Map<number, { readonly stamp: Stamp; readonly since: number }>();

  add(caller: number, stamp: Stamp, now: number): void {
    if (this.#callers.get(caller)?.stamp === stamp) return;
    this.#callers.delete(caller);
    this.#callers.set(caller, { stamp, since: now });
    const [oldest = caller] = this.#callers.keys();
    if (this.#callers.size > maxForwards) this.#callers.delete(oldest);
  }

  hasFailed(caller: number, stamp: Stamp, now: number): boolean {
    const known = this.#callers.get(caller);
    return known?.stamp === stamp && now - known.since >= forwardTime;
  }
}
