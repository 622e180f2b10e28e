import { ParquetFile } from "../tables/parquet.ts";
import type { Column } from "../tables/table.ts";
import { eventFields, eventFieldTypes } from "./event-fields.ts";
import { eventFormatter } from "./event-notes.ts";
import type { Formatter, FormatterOptions } from "./export.ts";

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
