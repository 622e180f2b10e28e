import type { Identities } from "../identities.ts";
import { fillerText } from "./filler.ts";
import { type MemberNews, type ProbeMessage, type PushPullMessage, standing as standings } from "./messages.ts";
import { type IdentityOptions, metadataOf } from "./metadata.ts";
import { MessagePackWriter } from "./msgpack.ts";

/** The byte that each message begins with. */
export const typeByte = {
  ping: 0,
  indirectPing: 1,
  ack: 2,
  suspect: 3,
  alive: 4,
  dead: 5,
  pushPull: 6,
  compound: 7,
  user: 8,
  nack: 11,
} as const;

/** The lowest, highest and current version of the protocol, and of the application's. */
const versions = Uint8Array.of(1, 5, 2, 0, 0, 0);
const firstPort = 24_500;
const portsPerAddress = 40_000;

interface MemberIdentity {
  readonly name: string;
  readonly address: Uint8Array;
  readonly port: number;
  readonly meta: string;
  /** The member's parts of a ping, encoded once, since every probe repeats them. */
  asTarget: Uint8Array | null;
  asSource: Uint8Array | null;
  /** The last of each that was asked for: nearly all nodes ask for the same. */
  alive: MemberNews | null;
  entry: { readonly standing: number; readonly incarnation: number; readonly bytes: Uint8Array } | null;
}

/**
 * Makes messages with the library's encoding: a type byte, and a MessagePack map with its fields in alphabetical order.
 * The nodes of a run share one.
 */
export class MemberlistCodec {
  readonly #writer = new MessagePackWriter();
  readonly #sizes: IdentityOptions;
  /** By id - 1. */
  readonly #members: (MemberIdentity | null)[] = [];
  readonly #identities: Identities;

  constructor(sizes: IdentityOptions, identities: Identities) {
    this.#identities = identities;
    this.#sizes = sizes;
  }

  /** Encodes what a mass join sends most, all at once, so that it lies together in memory. */
  prepare(nodes: number): void {
    for (let id = 1; id <= nodes; id++) this.alive(id, 1);
    for (let id = 1; id <= nodes; id++) this.pushPullEntry(id, standings.alive, 1);
  }

  nameOf(id: number): string {
    return this.#identity(id).name;
  }

  /** A node's address and port, such as `127.0.0.1:24500`. */
  addressOf(id: number): string {
    const { address, port } = this.#identity(id);
    return `${address.join(".")}:${port}`;
  }

  ping(source: number, target: number, sequence: number): ProbeMessage {
    const [from, to] = [this.#identity(source), this.#identity(target)];
    to.asTarget ??= this.#begin("ping", 5).text("Node").text(to.name).text("SeqNo").take();
    from.asSource ??= this.#source(source).take();
    const bytes = this.#writer.append(to.asTarget).unsigned(sequence).append(from.asSource).take();
    return { type: "ping", sequence, target, bytes };
  }

  indirectPing(source: number, target: number, sequence: number): ProbeMessage {
    const { name, port, address } = this.#identity(target);
    const writer = this.#begin("indirectPing", 8).text("Nack").boolean(true).text("Node").text(name);
    writer.text("Port").unsigned(port).text("SeqNo").unsigned(sequence);
    return { type: "indirectPing", sequence, target, bytes: this.#source(source).text("Target").raw(address).take() };
  }

  ack(sequence: number, payload: Uint8Array | null): ProbeMessage {
    const bytes = this.#begin("ack", 2).text("Payload").raw(payload).text("SeqNo").unsigned(sequence).take();
    return { type: "ack", sequence, target: 0, bytes };
  }

  nack(sequence: number): ProbeMessage {
    const bytes = this.#begin("nack", 1).text("SeqNo").unsigned(sequence).take();
    return { type: "nack", sequence, target: 0, bytes };
  }

  accusation(type: "suspect" | "dead", subject: number, incarnation: number, accuser: number): MemberNews {
    const writer = this.#begin(type, 3).text("From").text(this.nameOf(accuser));
    const bytes = writer.text("Incarnation").unsigned(incarnation).text("Node").text(this.nameOf(subject)).take();
    return { type, subject, incarnation, accuser, bytes };
  }

  alive(subject: number, incarnation: number): MemberNews {
    const member = this.#identity(subject);
    if (member.alive?.incarnation === incarnation) return member.alive;
    this.#begin("alive", 6);
    const writer = this.#describe(member, incarnation).text("Node").text(member.name);
    const bytes = writer.text("Port").unsigned(member.port).text("Vsn").raw(versions).take();
    member.alive = { type: "alive", subject, incarnation, accuser: subject, bytes };
    return member.alive;
  }

  /** What precedes the members of a push/pull. */
  pushPullHeader({ isJoin, members, user }: PushPullMessage): Uint8Array {
    const writer = this.#begin("pushPull", 3).text("Join").boolean(isJoin);
    writer.text("Nodes").unsigned(members.length / 3);
    return writer
      .text("UserStateLen")
      .unsigned(user?.bytes.length ?? 0)
      .take();
  }

  pushPullEntry(id: number, standing: number, incarnation: number): Uint8Array {
    const member = this.#identity(id);
    if (member.entry?.incarnation === incarnation && member.entry.standing === standing) return member.entry.bytes;
    this.#writer.map(7);
    const writer = this.#describe(member, incarnation).text("Name").text(member.name);
    writer.text("Port").unsigned(member.port).text("State");
    const bytes = writer
      .unsigned(standing - 1)
      .text("Vsn")
      .raw(versions)
      .take();
    member.entry = { standing, incarnation, bytes };
    return bytes;
  }

  #begin(type: keyof typeof typeByte, fields: number): MessagePackWriter {
    return this.#writer.byte(typeByte[type]).map(fields);
  }

  #source(id: number): MessagePackWriter {
    const { name, address, port } = this.#identity(id);
    return this.#writer.text("SourceAddr").raw(address).text("SourceNode").text(name).text("SourcePort").unsigned(port);
  }

  #describe({ address, meta }: MemberIdentity, incarnation: number): MessagePackWriter {
    const writer = this.#writer.text("Addr").raw(address).text("Incarnation").unsigned(incarnation).text("Meta");
    return meta === "" ? writer.raw(null) : writer.text(meta);
  }

  #identity(id: number): MemberIdentity {
    const members = this.#members;
    while (members.length < id) members.push(null);
    const member = members[id - 1] ?? identityOf(id, this.#sizes, this.#identities);
    members[id - 1] = member;
    return member;
  }
}

/**
 * Node 1 is `node-000` at 127.0.0.1:24500, as in the recordings. A longer name ends in random digits, as those of pods
 * do.
 */
function identityOf(id: number, sizes: IdentityOptions, identities: Identities): MemberIdentity {
  const [nameId, index] = [identities.nameOf(id), identities.addressOf(id) - 1];
  const name = `node-${String(nameId - 1).padStart(3, "0")}`;
  return {
    name: name + fillerText(`name ${nameId}`, Math.max(0, sizes.nameSize - name.length)),
    address: Uint8Array.of(127, 0, 0, 1 + Math.floor(index / portsPerAddress)),
    port: firstPort + (index % portsPerAddress),
    meta: metadataOf(identities.nodeOf(id), sizes),
    asTarget: null,
    asSource: null,
    alive: null,
    entry: null,
  };
}
