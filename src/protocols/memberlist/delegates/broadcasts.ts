import type { Item } from "../../protocol.ts";
import type { MemberContext } from "../context.ts";
import { typeByte } from "../wire/codec.ts";
import { compound } from "../wire/envelopes.ts";
import { fillerBytes } from "../wire/filler.ts";
import type { PacketPart, UserMessage, UserState } from "../wire/messages.ts";
import { MessagePackWriter } from "../wire/msgpack.ts";
import { type Delegate, DelegateQueues } from "./delegate.ts";

/**
 * Each item is one broadcast, which a node queues when it first receives it, in place of an older version of its key.
 * Nothing repairs a miss, except in dskit: there push/pull carries all items, and a node's own go out before those that
 * it forwards.
 */
export class BroadcastDelegate implements Delegate {
  readonly ackPayload = null;
  readonly #context: MemberContext;
  readonly #isDskit: boolean;
  readonly #queues: DelegateQueues;
  readonly #held = new Map<string, { readonly slot: number; readonly item: Item; readonly message: UserMessage }>();

  constructor(context: MemberContext, wake: () => void) {
    this.#context = context;
    this.#isDskit = context.options.delegate === "dskit";
    this.#queues = new DelegateQueues(context, wake);
  }

  get isIdle(): boolean {
    return this.#queues.isIdle;
  }

  publish(item: Item): void {
    const bytes = fillerBytes(`value ${item.version}`, 1 + item.bytes);
    bytes[0] = typeByte.user;
    const message = { type: "user", item, origin: item.origin, clock: 0, bytes } as const;
    if (!this.#fits(message)) this.#context.count("oversized");
    this.#keep(item, message, "first");
  }

  receive(message: UserMessage, from: number): void {
    const { item } = message;
    if (item === null) return;
    this.#context.host.deliver(item, from);
    const held = this.#held.get(item.key);
    if (held === undefined || held.item.version < item.version)
      this.#keep(item, message, this.#isDskit ? "second" : "first");
  }

  fill(parts: PacketPart[], room: number): void {
    this.#queues.fill(parts, room);
  }

  localState(): UserState | null {
    if (!this.#isDskit) return null;
    const now = this.#context.host.now();
    const messages = [...this.#held.values()].filter(({ item }) => item.expires > now).map(({ message }) => message);
    const writer = new MessagePackWriter();
    for (const { bytes } of messages) writer.append(bytes.subarray(1));
    return { messages, clock: 0, bytes: writer.take() };
  }

  merge({ messages }: UserState, from: number): void {
    for (const message of messages) this.receive(message, from);
  }

  #keep(item: Item, message: UserMessage, queue: "first" | "second"): void {
    const slot = this.#held.get(item.key)?.slot ?? this.#held.size;
    this.#held.set(item.key, { slot, item, message });
    if (this.#fits(message)) this.#queues.put(queue, slot, message);
  }

  /** A compound states the length of a message in 16 bits. */
  #fits({ bytes }: UserMessage): boolean {
    return bytes.length + compound.perMessage <= this.#context.envelopes.room && bytes.length <= 65_535;
  }
}
