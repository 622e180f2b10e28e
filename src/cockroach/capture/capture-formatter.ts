import { assertDefined, notNull } from "../../kernel/assert.ts";
import type { PacketLink } from "../../network/observer.ts";
import type { Formatter, FormatterOptions } from "../../report/exports/export.ts";
import type { NoteReader } from "../../report/exports/notes.ts";
import { captureNote, purposes } from "./capture-notes.ts";
import { NotedMessages } from "./message-notes.ts";
import { MessageRoom } from "./message-room.ts";
import { OrderedPackets } from "./ordered-packets.ts";
import { type PacketBlock, PacketBuffer } from "./packet-buffer.ts";
import { type CarriedMessage, SimulatedConnection } from "./simulated-connection.ts";

type Side = PacketLink["side"];

interface Captured {
  readonly connection: SimulatedConnection;
  /** Packets from before the export that readers need: the handshake, and what opens streams. */
  opening: PacketBlock[];
}

const serverPort = 26_257;
/** Those that Linux gives to clients. */
const clientPorts = { first: 32_768, count: 28_000 } as const;

/**
 * A packet capture in pcapng, as if it had been made on the network cards of all nodes, for Wireshark and tshark. The messages are those of the run, and the IP
 * packets add up to its bytes on the wire. Connections that were open when the export begins have their first packets in it.
 */
export function captureFormatter({ from, isCompressed, write }: FormatterOptions): Formatter {
  const buffer = new PacketBuffer();
  const room = new MessageRoom();
  const packets = new OrderedPackets(buffer, write);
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
    captured.set(id, {
      connection: new SimulatedConnection(addresses, { isCompressed, buffer }),
      opening: [],
    });
  };

  /** What the next packet carries. */
  let message: CarriedMessage | null = null;

  const readMessage = (notes: NoteReader): void => {
    const stream = notes.word();
    const side = notes.word() as Side;
    const opening = notes.word();
    const ends = streams.get(stream) ?? ([new NotedMessages(), new NotedMessages()] as const);
    streams.set(stream, ends);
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
      for (const packet of found.opening) packets.add(packet);
      for (const packet of made) packets.add(packet);
      if (found.opening.length > 0) found.opening = [];
    } else if (purpose === "handshake" || (purpose === "message" && notNull(message).opening > 0)) {
      found.opening.push(...made);
    }
    if (purpose === "reset") captured.delete(id);
  };

  const readNote = (notes: NoteReader): void => {
    const type = notes.word();
    if (type === captureNote.connection) follow(notes.word(), notes.word());
    else if (type === captureNote.received)
      assertDefined(captured.get(notes.word())).connection.arrived(notes.word() as Side, notes.word());
    else if (type === captureNote.written) packets.flush(notes.time());
    else if (type === captureNote.message) readMessage(notes);
    else if (type === captureNote.over) streams.delete(notes.word());
    else readPacket(notes);
  };

  return {
    read(notes) {
      while (!notes.isAtEnd) readNote(notes);
    },
    finish: () => packets.flush(Number.POSITIVE_INFINITY),
  };
}
