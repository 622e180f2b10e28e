import { assertDefined, notNull } from "../../../kernel/assert.ts";
import type { Time } from "../../../kernel/time.ts";
import type { Side } from "../../../network/tcp/stream.ts";
import type { Formatter, FormatterOptions } from "../formats/export.ts";
import type { NoteReader } from "../formats/notes.ts";
import { captureNote, purposes } from "./capture-notes.ts";
import { MessageRoom, NotedMessages } from "./message-notes.ts";
import { type PacketBlock, PacketBuffer } from "./packet-buffer.ts";
import { fileHead } from "./pcapng.ts";
import { type CarriedMessage, SimulatedConnection } from "./simulated-connection.ts";

interface Captured {
  readonly connection: SimulatedConnection;
  /** Packets from before the export that readers need: the handshake, and what opens streams. */
  opening: PacketBlock[];
}

const serverPort = 26_257;
/** Linux's range of ephemeral ports. */
const clientPorts = { first: 32_768, count: 28_000 } as const;

/**
 * A packet capture in pcapng, as if it had been made on the network cards of all nodes, for Wireshark and tshark. The
 * messages are those of the run, and the IP packets add up to its bytes on the wire. Connections that were open when
 * the export begins have their first packets in it.
 */
export function captureFormatter({ from, isCompressed, write }: FormatterOptions): Formatter {
  const buffer = new PacketBuffer();
  const room = new MessageRoom();
  /** Packets are written in the order of time, though some come late. */
  const pending: PacketBlock[] = [];
  const captured = new Map<number, Captured>();
  /** Both ends of each. */
  const streams = new Map<number, readonly [NotedMessages, NotedMessages]>();
  let connections = 0;

  const follow = (client: number, server: number): void => {
    const id = connections++;
    const addresses = [
      { id: client, port: clientPorts.first + (id % clientPorts.count) },
      { id: server, port: serverPort },
    ] as const;
    captured.set(id, { connection: new SimulatedConnection(addresses, isCompressed, buffer), opening: [] });
  };

  /** What the next packet carries. */
  let message: CarriedMessage | null = null;

  const readMessage = (notes: NoteReader): void => {
    const stream = notes.word();
    const side = notes.word() as Side;
    const opening = notes.word();
    const ends = streams.getOrInsertComputed(stream, () => [new NotedMessages(), new NotedMessages()]);
    message = { stream, opening, whole: ends[side].read(notes, room) };
  };

  const readPacket = (notes: NoteReader): void => {
    const id = notes.word();
    const side = notes.word() as Side;
    const bytes = notes.word();
    const time = notes.time();
    const purpose = assertDefined(purposes[notes.word()]);
    const found = assertDefined(captured.get(id));
    const content = purpose === "message" ? notNull(message) : purpose;
    const made = found.connection.packets(time, side, content, bytes);
    if (time >= from) {
      for (const packet of found.opening) pending.push(packet);
      for (const packet of made) pending.push(packet);
      if (found.opening.length > 0) found.opening = [];
    } else if (purpose === "handshake" || (purpose === "message" && notNull(message).opening > 0)) {
      found.opening.push(...made);
    }
    if (purpose === "reset") captured.delete(id);
  };

  /** Writes all packets before that time, of which none may come later. */
  const flush = (before: Time): void => {
    pending.sort((a, b) => a.time - b.time);
    const end = pending.findIndex(({ time }) => time >= before);
    const due = pending.splice(0, end < 0 ? pending.length : end);
    if (due.length > 0) write(buffer.drain(due));
  };

  const readNote = (notes: NoteReader): void => {
    const type = notes.word();
    if (type === captureNote.connection) follow(notes.word(), notes.word());
    else if (type === captureNote.received)
      assertDefined(captured.get(notes.word())).connection.arrived(notes.word() as Side, notes.word());
    else if (type === captureNote.written) flush(notes.time());
    else if (type === captureNote.message) readMessage(notes);
    else if (type === captureNote.over) streams.delete(notes.word());
    else readPacket(notes);
  };

  write(fileHead());
  return {
    read(notes) {
      while (!notes.isAtEnd) readNote(notes);
    },
    finish: () => flush(Number.POSITIVE_INFINITY),
  };
}
