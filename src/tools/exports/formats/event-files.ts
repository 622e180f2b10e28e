import { ParquetFile } from "../../../report/tables/parquet.ts";
import type { Column } from "../../../report/tables/table.ts";
import { eventFields, eventFieldTypes, eventFormatter } from "./event-notes.ts";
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

/** The events as a table: a row for each, a column for each field that there is. */
export function eventTableFormatter({ write }: FormatterOptions): Formatter {
  const columns = eventFields.map((name): Column => ({ name, type: eventFieldTypes[name] }));
  const file = new ParquetFile([{ name: "time_ns", type: "integer" }, ...columns], write);
  return eventFormatter({
    begin: (time) => file.set(0, time),
    field: (place, value) => file.set(place + 1, value),
    end: () => file.endRow(),
    finish: () => file.finish(),
  });
}
