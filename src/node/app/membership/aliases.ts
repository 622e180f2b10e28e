import type { Neighbour } from "../../../gossip/extension/extension.ts";
import { routineReasons } from "../../../gossip/peers/close-reason.ts";
import type { NodeParts } from "../parts.ts";
import { redialPause } from "./dials.ts";

/**
 * The join addresses at which a member has answered that advertises another. Such an alias may be a load balancer, with
 * a second cluster behind it, so it is dialled again and again. All aliases share one schedule, because every address
 * behind a name is one if the members advertise host names.
 */
export class Aliases {
  readonly #parts: NodeParts;
  /** Who last answered at each join address. The next to be dialled comes first. */
  readonly #ids = new Map<string, number>();
  #probe: Neighbour | undefined;
  // As `Platform.elapsed`.
  #since: number;
  #dialledAt: number;

  constructor(parts: NodeParts) {
    this.#parts = parts;
    this.#since = parts.platform.elapsed();
    this.#dialledAt = this.#since;
  }

  set(address: string, id: number): void {
    this.#ids.set(address, id);
  }

  delete(address: string): void {
    this.#ids.delete(address);
  }

  memberAt(address: string): number | undefined {
    const id = this.#ids.get(address) ?? -1;
    return this.#parts.roster.has(id) ? id : undefined;
  }

  /** A failure may be a partition, whose other side has new addresses by the time that it heals. */
  resetBackoff(): void {
    this.#since = this.#parts.platform.elapsed();
  }

  tick(isRoot: boolean): void {
    const { platform, extension, roster } = this.#parts;
    const now = platform.elapsed();
    if (now < this.#dialledAt + redialPause(now - this.#since, platform.timing) || platform.hasFixedOverlay) return;
    this.#dialledAt = now;
    const next = [...this.#ids].find(
      ([address, id]) => roster.has(id) && (roster.get(id) ?? roster.self).address !== address,
    );
    // The others together dial as often as the root, which may have another list, or always get the same backend.
    if (next === undefined || (!isRoot && platform.random() * roster.size >= 1)) return;
    const [address, id] = next;
    this.#ids.delete(address);
    this.#ids.set(address, id);
    // Unlike `Platform.dial`, this ignores an open link through that address.
    platform.gossip.connect(address);
    this.#probe = [...extension.links].findLast(({ dialled }) => dialled === address);
  }

  /** A link to a member would only reshape the tree. Of two links with one peer, the core closes one itself. */
  answered(link: Neighbour): void {
    const { extension, roster } = this.#parts;
    if (link !== this.#probe) return;
    this.#probe = undefined;
    const isSecond = [...extension.links].some((other) => other !== link && other.peerId === link.peerId);
    if (roster.has(link.peerId) && !isSecond) link.hangUp(routineReasons.unneeded);
  }
}
