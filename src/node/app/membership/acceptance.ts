import type { Neighbour } from "../../../gossip/extension/extension.ts";
import { type CloseCode, isForward, isRejection } from "../../../gossip/peers/close-reason.ts";
import { unset } from "../../../gossip/stamp.ts";
import { type Duration, millisecond, second } from "../../../kernel/time.ts";
import { memberKey } from "../keys.ts";
import type { NodeParts } from "../parts.ts";

const pollInterval: Duration = 10 * millisecond;
const longestForward: Duration = 2 * second;

/** A server sends its infos even to a caller that it turns away, so having them does not make a node a member. */
export class Acceptance {
  /** Why the last server turned this node away; null if none has. */
  refusal: string | null = null;
  readonly #parts: NodeParts;
  readonly #dialsWithoutId: boolean;
  #forwardedAt = Number.NEGATIVE_INFINITY;

  constructor(parts: NodeParts) {
    this.#parts = parts;
    this.#dialsWithoutId = parts.platform.gossip.nodeId === 0;
  }

  /** A first node that is still waiting sends no sentinel. Callers that returned for one would all become its children. */
  get staysForwarded(): boolean {
    const { platform, extension } = this.#parts;
    const isRecent = platform.elapsed() - this.#forwardedAt < platform.timing.founding + platform.timing.tick;
    return (
      isRecent &&
      extension.phase === "empty" &&
      [...extension.links].some(({ dialled, since }) => dialled !== null && since >= 0)
    );
  }

  /** If a forward leads nowhere, the node returns to the server, which then takes it (`Forwards`). */
  closed({ dialled }: Neighbour, code: CloseCode): void {
    const { platform, extension, timers } = this.#parts;
    if (dialled === null) return;
    // Nodes that look for a cluster dial each other more than once, and have nothing to admit each other to.
    if (code === "duplicate" && extension.phase === "empty") return;
    if (isRejection(code)) this.refusal = `${dialled} does not admit this node`;
    if (!isForward(code)) return;
    this.#forwardedAt = platform.elapsed();
    this.refusal = `${dialled} is full, and forwards this node to peers that it cannot reach`;
    if (platform.gossip.policyName !== null) return;
    timers.after(Math.min(2 * platform.timing.tick, longestForward), () => {
      if (![...extension.links].some(({ since }) => since >= 0)) platform.dial(dialled);
    });
  }

  /** Calls back once a peer keeps a link with this node, or there is no peer to ask. For a node that has published. */
  wait(accepted: () => void): void {
    const { platform, extension, replica, roster, timers } = this.#parts;
    const published = replica.stored(memberKey(platform.id))?.originStamp ?? unset;
    const publishedAt = platform.elapsed();
    const isKept = ({ responseTime, confirmed, since }: Neighbour): boolean => {
      // A refusal is a server's second message at the latest, but it waits until the caller has an id.
      if (!this.#dialsWithoutId) return Number.isFinite(responseTime);
      // A policy may hold back stamps for long.
      return confirmed >= published || (since >= 0 && platform.elapsed() - Math.max(since, publishedAt) > second);
    };
    const poll = (): void => {
      if ([...extension.links].some(isKept) || (roster.size === 0 && this.refusal === null)) accepted();
      else timers.after(pollInterval, poll);
    };
    poll();
  }
}
