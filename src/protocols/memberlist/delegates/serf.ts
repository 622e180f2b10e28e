import { second } from "../../../kernel/time.ts";
import type { Item } from "../../protocol.ts";
import type { MemberContext } from "../context.ts";
import { typeByte } from "../wire/codec.ts";
import { fillerBytes, fillerUuid } from "../wire/filler.ts";
import type { PacketPart, UserMessage, UserState } from "../wire/messages.ts";
import { MessagePackWriter } from "../wire/msgpack.ts";
import { Delegate } from "./delegate.ts";

const maxEventBytes = 512;
/** How long a leaving node waits for its intent to be sent. */
const broadcastTimeout = 5 * second;
const queueDepth = 4096;
/** Events of so many Lamport times are remembered, and sent in each push/pull. */
const recentTimes = 512;
/** A version byte, and a map of eight dimensions, an error, an adjustment and a height, each a float64. */
const coordinateBytes = 130;
/** The byte after the library's own, in Serf's messages. */
const serfType = { leave: 0, join: 1, pushPull: 2, event: 3 } as const;

/**
 * Serf: items are user events, which queue behind the intents to join and leave. Push/pull carries each member's clock
 * and the recent events.
 */
export class SerfDelegate extends Delegate {
  override readonly ackPayload: Uint8Array;
  readonly #writer = new MessagePackWriter();
  /** The Lamport time of each member's last intent, by id. */
  readonly #intents: Uint32Array;
  /** By Lamport time. */
  readonly #recent = new Map<number, UserMessage[]>();
  #intentClock = 0;
  #eventClock = 0;
  #queued = 0;
  #onLeaveSent: (() => void) | null = null;

  constructor(context: MemberContext, wake: () => void) {
    super(context, wake);
    this.#intents = new Uint32Array(context.host.nodes + 1);
    this.ackPayload = fillerBytes(`coordinate ${context.host.id}`, coordinateBytes);
  }

  publish(item: Item): void {
    const clock = this.#eventClock + 1;
    const { name, payload } = this.#eventOf(item);
    const writer = this.#writer.byte(typeByte.user).byte(serfType.event).map(4).text("CC").boolean(false);
    writer.text("LTime").unsigned(clock).text("Name").text(name);
    const bytes = writer.text("Payload").raw(payload).take();
    const event = { type: "user", item, origin: item.origin, clock, bytes } as const;
    if (bytes.length - 1 > maxEventBytes) this.context.count("oversized");
    else if (this.#witness(event)) {
      this.offer(event);
      this.#queueEvent(event);
    }
  }

  /** Consul wraps the payload in an envelope of its own, and prefixes the name. */
  #eventOf({ key, version, bytes }: Item): { name: string; payload: Uint8Array } {
    const payload = fillerBytes(`value ${version}`, bytes);
    if (this.context.options.delegate !== "consul") return { name: key, payload };
    const writer = this.#writer.map(4).text("ID");
    writer.text(fillerUuid(`event ${version}`));
    writer.text("Name").text(key).text("p").raw(payload).text("v").unsigned(1);
    return { name: `consul:event:${key}`, payload: writer.take() };
  }

  override joined(): void {
    this.#announce("join");
  }

  override leave(done: () => void): void {
    const { host, members, shared } = this.context;
    shared.snapshots.clear(host.id);
    this.#announce("leave");
    this.#onLeaveSent = done;
    host.after(members.living > 1 ? broadcastTimeout : 0, () => this.#leaveSent());
  }

  #leaveSent(): void {
    const done = this.#onLeaveSent;
    this.#onLeaveSent = null;
    done?.();
  }

  #announce(intent: "join" | "leave"): void {
    const { host, codec } = this.context;
    const clock = this.#intentClock + 1;
    const writer = this.#writer.byte(typeByte.user).byte(serfType[intent]).map(2).text("LTime").unsigned(clock);
    const bytes = writer.text("Node").text(codec.nameOf(this.context.self)).take();
    this.#receiveIntent({ type: "user", item: null, origin: host.id, clock, bytes });
  }

  receive(message: UserMessage, from: number): void {
    if (message.item === null) {
      this.#receiveIntent(message);
      return;
    }
    this.context.host.deliver(message.item, from);
    if (this.#witness(message)) this.#queueEvent(message);
  }

  override fill(parts: PacketPart[], room: number): void {
    super.fill(parts, room);
    if (this.#onLeaveSent !== null && !this.queues.first.has(this.context.host.id)) this.#leaveSent();
  }

  localState(): UserState {
    const { members, codec, identities } = this.context;
    const messages = [...this.#recent.values()].flat();
    const writer = this.#writer.byte(serfType.pushPull).map(6).text("EventLTime").unsigned(this.#eventClock);
    writer.text("Events").array(recentTimes);
    for (let unused = this.#recent.size; unused < recentTimes; unused++) writer.raw(null);
    for (const { bytes } of messages) writer.append(bytes.subarray(2));
    writer.text("LTime").unsigned(this.#intentClock).text("LeftMembers").array(0);
    writer.text("QueryLTime").unsigned(1).text("StatusLTimes").map(members.length);
    for (let place = 0; place < members.length; place++) {
      const id = members.at(place);
      writer.text(codec.nameOf(id)).unsigned(this.#intents[identities.nodeOf(id)] ?? 0);
    }
    return { messages, clock: this.#intentClock, bytes: writer.take() };
  }

  /** Events that arrive this way are not gossiped on. */
  merge({ messages, clock }: UserState, from: number): void {
    this.#intentClock = Math.max(this.#intentClock, clock);
    for (const event of messages) {
      if (event.item !== null) this.context.host.deliver(event.item, from);
      this.#witness(event);
    }
  }

  #receiveIntent(intent: UserMessage): void {
    const { origin, clock } = intent;
    this.#intentClock = Math.max(this.#intentClock, clock);
    if (clock <= (this.#intents[origin] ?? 0)) return;
    this.#intents[origin] = clock;
    this.put("first", origin, intent);
  }

  /** Remembers an event; false if it is known, or too old to tell. */
  #witness(event: UserMessage): boolean {
    const { clock } = event;
    const known = this.#recent.get(clock) ?? [];
    if (clock <= this.#eventClock - recentTimes || known.includes(event)) return false;
    this.#recent.set(clock, [...known, event]);
    for (; this.#eventClock < clock; this.#eventClock++) this.#recent.delete(this.#eventClock + 1 - recentTimes);
    return true;
  }

  /** Queues an event. In a full queue it replaces the oldest. */
  #queueEvent(event: UserMessage): void {
    this.put("second", this.#queued++ % queueDepth, event);
  }
}
