import { assertDefined } from "../../../kernel/assert.ts";
import type { Time } from "../../../kernel/time.ts";
import { faultWords } from "../../../measure/faults/fault-words.ts";
import type { Probe } from "../../../simulation/trace.ts";
import type { TracedInfo, TracedMessage } from "../../../simulation/traced.ts";
import type { EventLine } from "./event-schema.ts";
import type { Exporter, ExportOptions, Formatter } from "./export.ts";
import type { NoteReader, Notes } from "./notes.ts";

/*
 * Notes of events. Most texts come again and again, such as keys: each is noted when it is needed first, and has a
 * number from then on.
 *
 *     text    0 | its number | length in bytes | UTF-16
 *     event   number of fields | time (2 words) | for each field: its place in `eventFields` | its value, or the number of its text
 */

type KeysOf<Line> = Line extends unknown ? keyof Line : never;

type EventField = KeysOf<EventLine>;

/** Every field that an event may have. */
export const eventFieldTypes: Readonly<Record<EventField, "text" | "int32" | "boolean">> = {
  event: "text",
  node: "int32",
  from: "int32",
  to: "int32",
  key: "text",
  origin: "int32",
  hops: "int32",
  kind: "text",
  bytes: "int32",
  infos: "int32",
  infoBytes: "int32",
  stamps: "int32",
  stampBytes: "int32",
  type: "text",
  address: "text",
  cause: "text",
  peerId: "int32",
  alternateId: "int32",
  reason: "text",
  what: "text",
  active: "boolean",
};

export const eventFields = Object.keys(eventFieldTypes) as readonly EventField[];

/** When more texts have a number, counting begins again before the next event: memory does not grow with the run. */
const maxTexts = 65_536;

const places = new Map<string, number>(eventFields.map((field, place) => [field, place]));

/** Notes everything that happens for `eventFormatter`. */
export function eventExporter({ notes, ...options }: ExportOptions): Exporter {
  const texts = new Map<string, number>();
  /** The fields of an event: their texts have to be noted before it. */
  const fields = new Uint32Array(2 * eventFields.length);
  const probe = eventLines(options, (time, line) => {
    const values: Partial<Record<string, string | number | boolean>> = line;
    if (texts.size > maxTexts) texts.clear();
    let end = 0;
    for (const field in values) {
      const value = values[field];
      if (value === undefined) continue;
      fields[end++] = assertDefined(places.get(field));
      fields[end++] = typeof value === "string" ? (texts.get(value) ?? noteText(value, texts, notes)) : Number(value);
    }
    notes.begin(3 + end);
    notes.word(end / 2);
    notes.time(time);
    for (let at = 0; at < end; at++) notes.word(fields[at] ?? 0);
  });
  return { ...probe, finish: () => {} };
}

function noteText(text: string, texts: Map<string, number>, notes: Notes): number {
  const number = texts.size;
  texts.set(text, number);
  const bytes = Buffer.from(text, "utf16le");
  notes.begin(3, bytes.length);
  notes.word(0);
  notes.word(number);
  notes.word(bytes.length);
  notes.bytes(bytes.length).set(bytes);
  return number;
}

/** Writes an event: first `begin`, then each field that it has, by its place in `eventFields`. */
export interface EventWriter {
  begin(time: Time): void;
  field(place: number, value: string | number | boolean): void;
  end(): void;
  /** Call this after the last event. */
  finish(): void;
}

export function eventFormatter(writer: EventWriter): Formatter {
  const texts: string[] = [];
  const readEvent = (fields: number, notes: NoteReader): void => {
    writer.begin(notes.time());
    for (let left = fields; left > 0; left--) {
      const place = notes.word();
      const value = notes.word();
      const type = eventFieldTypes[assertDefined(eventFields[place])];
      writer.field(place, type === "text" ? assertDefined(texts[value]) : type === "boolean" ? value === 1 : value);
    }
    writer.end();
  };
  return {
    read(notes) {
      while (!notes.isAtEnd) {
        const fields = notes.word();
        if (fields > 0) readEvent(fields, notes);
        else texts[notes.word()] = notes.bytes(notes.word()).toString("utf16le");
      }
    },
    finish: () => writer.finish(),
  };
}

/** Reports everything that happens from `from` on and before `to`, as event-schema.ts describes it. */
export function eventLines(
  { scenario, from, to }: Omit<ExportOptions, "notes">,
  report: (time: Time, line: EventLine) => void,
): Probe {
  const format = faultWords(scenario);
  const add = (time: Time, line: EventLine) => {
    if (time >= from && time < to) report(time, line);
  };
  return {
    nodeUp: (time, node) => add(time, { event: "up", node }),
    nodeDown: (time, node) => add(time, { event: "down", node }),
    paused: (time, node) => add(time, { event: "paused", node }),
    resumed: (time, node) => add(time, { event: "resumed", node }),
    stored(time, node, info) {
      const from = info.peerId;
      if (from === 0) add(time, { event: "published", node, ...infoFields(info) });
      else add(time, { event: "stored", node, ...infoFields(info), from });
    },
    refused: (time, node, key) => add(time, { event: "outdated", node, key }),
    messageSent: (time, node, message, to) => add(time, { event: "sent", node, to, ...messageFields(message) }),
    messageReceived: (time, node, message, from) =>
      add(time, { event: "received", node, from, ...messageFields(message) }),
    connection(time, node, event) {
      // The code is internal, and follows from the reason.
      const { type, code: _, ...details } = { code: null, ...event };
      add(time, { event: "connection", node, type, ...details });
    },
    viewChanged: (time, node, peerId, state) => add(time, { event: "view", node, peerId, type: state }),
    formerViewChanged: (time, node, peerId, state, life) =>
      add(time, { event: "view", node, peerId, type: state, what: `life ${life}` }),
    fault: (time, effect, active) => add(time, { event: "fault", what: format(effect), active }),
    ended: (time) => add(Math.min(time, to - 1), { event: "ended" }),
  };
}

function infoFields({ key, nodeId, hops, length }: TracedInfo) {
  return { key, origin: nodeId, hops, bytes: length };
}

function messageFields({ kind, length, lengths, stampCount, infoCount }: TracedMessage) {
  return {
    kind,
    bytes: length,
    infoBytes: lengths.infos,
    stampBytes: lengths.stamps,
    stamps: stampCount,
    infos: infoCount,
  };
}
