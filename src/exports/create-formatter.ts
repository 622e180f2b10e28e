import { captureFormatter } from "../protocols/cockroach/capture/capture-formatter.ts";
import { contentFormatter } from "./content-notes.ts";
import { eventLinesFormatter } from "./events-jsonl.ts";
import { eventTableFormatter } from "./events-parquet.ts";
import type { Formatter, FormatterOptions } from "./export.ts";
import type { ExportFormat } from "./export-format.ts";

export function createFormatter(format: ExportFormat, options: FormatterOptions): Formatter {
  switch (format) {
    case "jsonl":
      return eventLinesFormatter(options);
    case "parquet":
      return eventTableFormatter(options);
    case "pcapng":
      return captureFormatter(options);
    default:
      return contentFormatter(options);
  }
}
