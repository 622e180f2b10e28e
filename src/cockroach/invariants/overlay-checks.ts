import type { ConnectionEvent } from "../../gossip/environment.ts";
import { assertDefined } from "../../kernel/assert.ts";
import { overlayNeighbours } from "../../scenario/overlay/graph.ts";
import type { FixedOverlay } from "../../scenario/overlay/settings.ts";
import { addressOf } from "../../simulation/address.ts";
import type { NodeRecord } from "./ledger.ts";
import { must, seconds } from "./violation.ts";

/** Checks that nodes have the connections of a fixed overlay and no others, and that they redial those that end. */
export class OverlayChecks {
  readonly #neighbours: readonly { readonly dials: ReadonlySet<string>; readonly admits: ReadonlySet<number> }[];
  /** By address: when a node's client ended that has no successor yet. */
  readonly #lost = new Map<NodeRecord, Map<string, number>>();

  constructor(overlay: FixedOverlay, nodes: number) {
    this.#neighbours = overlayNeighbours(overlay, nodes).map(({ dials, admits }) => ({
      dials: new Set(dials.map(addressOf)),
      admits: new Set(admits),
    }));
  }

  happened(time: number, node: NodeRecord, event: ConnectionEvent): void {
    const { dials, admits } = assertDefined(this.#neighbours[node.id - 1]);
    const keeps = (isSo: boolean, what: string) =>
      must(isSo, "keeps to the overlay", () => `node ${node.id} ${what} at ${seconds(time)}`);
    if (event.type === "dialled") {
      keeps(event.cause === "policy" && dials.has(event.address), `dials ${event.address} (${event.cause})`);
      this.#lost.get(node)?.delete(event.address);
    } else if (event.type === "hung-up") {
      this.#lost.set(node, (this.#lost.get(node) ?? new Map<string, number>()).set(event.address, time));
    } else if (event.type === "accepted") {
      keeps(admits.has(event.peerId), `accepts node ${event.peerId}`);
    } else {
      keeps(event.type !== "refused" && event.type !== "culled", `has ${event.type} node ${event.peerId}`);
    }
  }

  check(time: number, node: NodeRecord): void {
    for (const [address, since] of this.#lost.get(node) ?? []) {
      must(
        time - Math.max(since, node.resumedAt) <= node.state.options.bootstrapInterval + node.grace,
        "redials",
        () => `node ${node.id} lost ${address} at ${seconds(since)}, and has not dialled it by ${seconds(time)}`,
      );
    }
  }
}
