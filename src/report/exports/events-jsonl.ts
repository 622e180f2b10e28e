import { eventFields } from "./event-fields.ts";
import { eventFormatter } from "./event-notes.ts";
import type { Formatter, FormatterOptions } from "./export.ts";

/** Lines are written together once they have so many characters. */
const chunk = 64 * 1024;

const names = eventFields.map((field) => `,${JSON.stringify(field)}:`);

/** One JSON object a line for everything that happens, as event-schema.ts describes it. */
export function eventLinesFormatter({ write }: FormatterOptions): Formatter {
  let pending = "";
  return eventFormatter({
    begin(time) {
      pending += `{"time":${time}`;
    },
    field(place, value) {
      pending += names[place];
      pending += typeof value === "string" ? JSON.stringify(value) : value;
    },
    end() {
      pending += "}\n";
      if (pending.length < chunk) return;
      write(pending);
      pending = "";
    },
    finish: () => write(pending),
  });
}
