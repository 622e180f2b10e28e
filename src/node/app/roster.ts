import { valueData } from "../../gossip/wire/checksum.ts";
import type { Member, NodeEvents } from "./interface.ts";
import { memberKey, memberPrefix } from "./keys.ts";
import type { Replica } from "./replica.ts";
import { dataOf, valueFrom } from "./values.ts";

/**
 * The other members of the cluster. Each renews a record of its own, `gossip-member:ID`, which expires after the
 * failure timeout, and removes it when it leaves.
 */
export class Roster {
  readonly #replica: Replica;
  readonly #ownId: () => number;
  readonly #events: Pick<NodeEvents, "join" | "leave">;
  readonly #others = new Map<number, Member>();

  constructor(replica: Replica, ownId: () => number, events: Pick<NodeEvents, "join" | "leave">) {
    this.#replica = replica;
    this.#ownId = ownId;
    this.#events = events;
  }

  get size(): number {
    return this.#others.size;
  }

  get(id: number): Member | undefined {
    return this.#others.get(id);
  }

  others(): Member[] {
    return [...this.#others.values()];
  }

  /** A member record has changed, or is gone. */
  update(key: string, rawBytes: Uint8Array | undefined): void {
    const id = Number(key.slice(memberPrefix.length));
    if (id === this.#ownId()) return;
    const before = this.#others.get(id);
    if (before !== undefined) {
      const hasLeft = rawBytes === undefined && this.#replica.version(key) !== undefined;
      this.#others.delete(id);
      this.#events.leave(before, hasLeft ? "left" : "failed");
    }
    const member = rawBytes === undefined ? null : readMemberRecord(id, rawBytes);
    if (member === null) return;
    this.#others.set(id, member);
    this.#events.join(member);
  }
}

export function memberRecord({ id, address, startedAt }: Member): Uint8Array {
  return dataOf(memberKey(id), `${startedAt} ${address}`);
}

/** Null for what is no record. Later versions may append fields. */
export function readMemberRecord(id: number, rawBytes: Uint8Array): Member | null {
  try {
    const [, time, address] = /^(\d+) (\S+)/.exec(String(valueFrom("", valueData(rawBytes)))) ?? [];
    if (address === undefined || !Number.isInteger(id)) return null;
    return Object.freeze({ id, address, startedAt: Number(time) });
  } catch {
    return null;
  }
}
