import type { Duration, Time } from "../../kernel/time.ts";
import type { End, OverlayEdge } from "../open-connections.ts";
import type { FaultDetection } from "./fault-impact.ts";
import type { ActiveFault } from "./strike.ts";

/** Follows the connections that one fault has hit, until the running nodes have noticed. */
export class Noticing {
  readonly #strike: ActiveFault;
  readonly #connections: number;
  /** The connections that a running node still holds. */
  readonly #held: Readonly<Record<End, Set<OverlayEdge>>>;
  #time: Duration | null = null;

  constructor(strike: ActiveFault, open: Iterable<OverlayEdge>, runs: (node: number) => boolean) {
    const hit = [...open].filter(({ client, server }) => strike.hits(client, server));
    const heldBy = (end: End) => new Set(hit.filter((one) => one.heldBy[end] && runs(one[end])));
    this.#strike = strike;
    this.#held = { client: heldBy("client"), server: heldBy("server") };
    this.#connections = new Set([...this.#held.client, ...this.#held.server]).size;
  }

  get isOver(): boolean {
    return this.#time !== null || this.#connections === 0 || this.#strike.to !== null;
  }

  released(time: Time, connection: OverlayEdge, end: End): void {
    if (this.isOver || this.#strike.action === "slows" || !this.#held[end].delete(connection)) return;
    if (this.#held.client.size + this.#held.server.size === 0) this.#time = time - this.#strike.from;
  }

  /** A client's connection ended with an error of the transport. */
  broke(time: Time, client: number, server: number): void {
    if (this.isOver || this.#strike.action !== "slows") return;
    if (this.#strike.hits(client, server)) this.#time = time - this.#strike.from;
  }

  measurement(): FaultDetection {
    return { severs: this.#strike.action !== "slows", connections: this.#connections, time: this.#time };
  }
}
