import type { EventLine } from "./event-schema.ts";

type KeysOf<Line> = Line extends unknown ? keyof Line : never;

export type EventField = KeysOf<EventLine>;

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
