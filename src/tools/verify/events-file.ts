import * as z from "zod";
import { orNull } from "../../kernel/or-null.ts";
import { SystemError, UserError } from "../../kernel/user-error.ts";
import { readTextFile } from "../../node/files/read-file.ts";
import { newerFormat } from "../../report/migrations/formats.ts";
import type { EventMarks } from "./event-marks.ts";

/** A run's marks as a file, which another machine compares with its own. */
export interface RecordedEvents extends EventMarks {
  readonly scenario: string;
  /** Digest of the settings: runs of different scenarios cannot be compared. */
  readonly settings: string;
  readonly seed: number;
  /** The version of Node.js, and the system. */
  readonly machine: string;
}

const format = "gossipsim-events/1";
const limit = 4 * 1024 * 1024;

export function serializeEvents({ marks, ...fields }: RecordedEvents): string {
  const bytes = Buffer.alloc(marks.length * 4);
  for (const [index, mark] of marks.entries()) bytes.writeUInt32LE(mark, index * 4);
  return `${JSON.stringify({ format, ...fields, marks: bytes.toString("base64") })}\n`;
}

const schema = z.strictObject({
  format: z.literal(format),
  scenario: z.string().max(200),
  settings: z.string().max(200),
  seed: z.int().min(0),
  machine: z.string().max(200),
  events: z.int().min(0),
  fingerprint: z.string().regex(/^[\da-f]{16}$/),
  step: z.int().min(1),
  marks: z.base64(),
});

/** Throws `UserError`. */
export function readEvents(path: string, shown: string): RecordedEvents {
  let text: string;
  try {
    text = readTextFile(path, limit);
  } catch (error) {
    const message = `${shown}: ${(error as Error).message}`;
    throw error instanceof SystemError ? new SystemError(message) : new UserError(message);
  }
  return parseEvents(text, shown);
}

/** Throws `UserError`; `shown` names the text in messages. */
export function parseEvents(text: string, shown: string): RecordedEvents {
  const value: unknown = orNull(() => JSON.parse(text));
  const newer = newerFormat(Object(value).format, format);
  if (newer !== null) throw new UserError(`${shown}: ${newer}`);
  const { success, data } = schema.safeParse(value);
  if (!success) throw new UserError(`${shown}: not a file that "gossipsim verify --record" has written`);
  const { format: _, marks, ...fields } = data;
  const bytes = Buffer.from(marks, "base64");
  if (bytes.length !== 4 * Math.floor(fields.events / fields.step))
    throw new UserError(`${shown}: the file is damaged`);
  return {
    ...fields,
    marks: Uint32Array.from({ length: bytes.length / 4 }, (_, index) => bytes.readUInt32LE(index * 4)),
  };
}
