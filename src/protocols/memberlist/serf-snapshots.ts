import type { Host } from "../protocol.ts";
import type { MemberList } from "./member-list.ts";

/** The file in which each Serf agent keeps the members that it last saw alive, to find them again after a crash. */
export class SerfSnapshots {
  /** A list stops changing when its process dies, so it need not be copied. */
  readonly #lives = new Map<number, { readonly members: MemberList; readonly inherited: readonly number[] }>();

  /** Returns the peers that the node's last life left behind, and records `members` from now on. */
  open(host: Pick<Host, "id" | "life">, members: MemberList): number[] {
    const last = host.life === 1 ? undefined : this.#lives.get(host.id);
    const peers =
      last === undefined
        ? []
        : [...last.members.livingPeers(), ...last.inherited.filter((id) => !last.members.wasListed(id))];
    this.#lives.set(host.id, { members, inherited: peers });
    return peers;
  }

  /** An agent that leaves does not mean to return. */
  clear(id: number): void {
    this.#lives.delete(id);
  }
}
