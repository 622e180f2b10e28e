import type { CockroachProbe } from "../../../cockroach/probe.ts";
import { Codec } from "../../../gossip/wire/wire.ts";
import { millisecond, type Time } from "../../../kernel/time.ts";
import type { PacketContent, PacketLink } from "../../../network/observer.ts";
import { cockroachSettings } from "../../../scenario/cockroach/settings.ts";
import type { Exporter, ExportOptions } from "../formats/export.ts";
import { captureNote, purposes } from "./capture-notes.ts";
import { MessageNotes, type Travelling } from "./message-notes.ts";

type MessageContent = Extract<PacketContent, { readonly type: "message" }>;

interface FollowedStream {
  readonly id: number;
  /** One of its directions. */
  readonly link: PacketLink;
  /** By side. */
  readonly messages: readonly [MessageNotes, MessageNotes];
}

interface Followed {
  readonly id: number;
  /** Its directions, as far as anything was sent. */
  readonly links: PacketLink[];
}

/** Packets of this time are written together. */
const span = 50 * millisecond;

/** Notes every packet of a run for capture-formatter.ts: what it is for, and the message that it carries. */
export function captureExporter({ scenario, to, notes }: ExportOptions): Exporter {
  const followed = new Map<object, Followed>();
  const codec = new Codec(cockroachSettings(scenario).dialect);
  /** The streams of connections that are still open. */
  const streams = new Map<object, FollowedStream>();
  let connectionCount = 0;
  let streamCount = 0;
  let writtenTo = 0;

  const follow = ({ connection, side, from: sender, to: receiver }: PacketLink): Followed => {
    const found = { id: connectionCount++, links: [] };
    followed.set(connection, found);
    notes.begin(3);
    notes.word(captureNote.connection);
    notes.word((side === 0 ? sender : receiver).id);
    notes.word((side === 0 ? receiver : sender).id);
    return found;
  };

  const followStream = (stream: object, link: PacketLink): FollowedStream => {
    const messages = [new MessageNotes(codec, notes), new MessageNotes(codec, notes)] as const;
    const found = { id: streamCount++, link, messages };
    streams.set(stream, found);
    return found;
  };

  const addMessage = (link: PacketLink, { stream, message, opening }: MessageContent): void => {
    const { id, messages } = streams.get(stream) ?? followStream(stream, link);
    messages[link.side].add(message as Travelling, [captureNote.message, id, link.side, opening]);
  };

  const add = (time: Time, link: PacketLink, content: PacketContent, bytes: number): void => {
    const found = followed.get(link.connection) ?? follow(link);
    if (!found.links.includes(link)) found.links.push(link);
    if (content.type === "message") addMessage(link, content);
    notes.begin(7);
    notes.word(captureNote.packet);
    notes.word(found.id);
    notes.word(link.side);
    notes.word(bytes);
    notes.time(time);
    notes.word(purposes.indexOf(content.type));
    if (content.type === "reset") followed.delete(link.connection);
  };

  const writeUpTo = (now: Time): void => {
    for (const { links } of followed.values()) {
      for (const link of links) {
        const time = link.unreportedAcknowledgement;
        if (time !== null && time >= writtenTo && time < now) add(time, link, { type: "acknowledgement" }, 0);
      }
    }
    for (const [stream, { id, link }] of streams) {
      if (!link.isOver) continue;
      streams.delete(stream);
      notes.begin(2);
      notes.word(captureNote.over);
      notes.word(id);
    }
    notes.begin(3);
    notes.word(captureNote.written);
    notes.time(now);
    writtenTo = now;
  };

  const probe: CockroachProbe = {
    packetSent(time, link, content, bytes) {
      // What comes late has been asked for.
      if (time >= to || time < writtenTo) return;
      if (time >= writtenTo + span) writeUpTo(time);
      add(time, link, content, bytes);
    },
    packetReceived({ connection, side }, bytes) {
      const found = followed.get(connection);
      if (found === undefined) return;
      notes.begin(4);
      notes.word(captureNote.received);
      notes.word(found.id);
      notes.word(side);
      notes.word(bytes);
    },
  };
  return { ...probe, finish: () => {} };
}
