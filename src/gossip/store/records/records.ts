import { AddressIndex } from "../../peers/address-index.ts";
import type { GossipMessage, Request, Response } from "../../wire/messages.ts";
import { KeyMatchers } from "../key-matcher.ts";
import { KeyTable } from "../key-table.ts";
import { Arena, type CreateArena } from "./arena.ts";
import { Infos } from "./infos.ts";
import { type MessageId, MessageRecords } from "./message-records.ts";
import { type MessageSender, MessageView } from "./message-view.ts";
import { StampMaps } from "./stamp-maps.ts";

/**
 * Tests supply an arena that notices a record which is used after it was freed. That finds bugs in the simulator, not in
 * a scenario, and slows a run by a quarter.
 */
export const recordChecks: { arena?: typeof Arena } = {};

export interface RecordsOptions {
  /** Whether to apply `recordChecks`, if there are any. */
  readonly isChecked?: boolean;
  /** By default a table of its own, which forgets keys that no info has any more. */
  readonly keys?: KeyTable;
  /** Called before the arrays grow, with the bytes that all of them will take. It may throw to prevent that. */
  readonly onGrowth?: ((bytes: number) => void) | undefined;
}

/**
 * The typed arrays in which nodes keep infos, messages and stamps. Nodes that share them pass a message as an integer,
 * and hold each fact once. Whatever nodes share is here, and is freed with them.
 *
 * Rules: A.1 (how its data are kept in memory).
 */
export class Records {
  readonly keys: KeyTable;
  readonly matchers = new KeyMatchers();
  readonly addresses = new AddressIndex();
  readonly infos: Infos;
  readonly messages: MessageRecords;
  readonly stampMaps: StampMaps;
  readonly #isChecked: boolean;
  #view: MessageView;

  constructor({ isChecked = false, keys = new KeyTable(), onGrowth }: RecordsOptions = {}) {
    let total = 0;
    const reserve = (bytes: number) => {
      onGrowth?.(total + bytes);
      total += bytes;
    };
    const checked = isChecked ? recordChecks.arena : undefined;
    const createArena: CreateArena = () => new (checked ?? Arena)(reserve);
    this.keys = keys;
    this.infos = new Infos(createArena, keys);
    this.messages = new MessageRecords(createArena, this.infos);
    this.stampMaps = new StampMaps(createArena);
    this.#isChecked = checked !== undefined;
    this.#view = new MessageView(this.messages, this.infos);
  }

  /** How many records are in use. */
  get sizes(): { facts: number; messages: number; stamps: number } {
    return { facts: this.infos.size, messages: this.messages.size, stamps: this.stampMaps.size };
  }

  /** Shows a message until the next call. */
  view<Shown extends Request | Response>(message: MessageId, sender: MessageSender | null): Shown {
    if (this.#isChecked) {
      // Whoever has kept the last view gets an error, instead of another message.
      this.#view.revoke();
      this.#view = new MessageView(this.messages, this.infos);
    }
    this.#view.show(message, sender);
    return this.#view as GossipMessage as Shown;
  }

  /** The record that a message shows, or else a new one. The caller has to release it. */
  keep(message: GossipMessage): MessageId {
    const view = this.#view;
    if (message !== view) return this.messages.write(message);
    this.messages.retain(view.id);
    return view.id;
  }
}
