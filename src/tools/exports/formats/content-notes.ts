import type { Formatter, FormatterOptions } from "./export.ts";
import { type Notes, pageSize } from "./notes.ts";

/** Bytes of a note; with its length it fits on a page. */
const maxLength = pageSize - 4;

/** Notes what is in the file already as it should be, for `contentFormatter`. */
export function noteContent(notes: Notes, content: string | Uint8Array): void {
  const bytes = typeof content === "string" ? Buffer.from(content) : content;
  for (let at = 0; at < bytes.length; at += maxLength) {
    const part = bytes.subarray(at, at + maxLength);
    notes.begin(1, part.length);
    notes.word(part.length);
    notes.bytes(part.length).set(part);
  }
}

/** Writes the notes as they are. */
export function contentFormatter({ write }: FormatterOptions): Formatter {
  return {
    read(notes) {
      while (!notes.isAtEnd) write(notes.bytes(notes.word()));
    },
    finish: () => {},
  };
}
