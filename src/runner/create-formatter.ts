import { contentFormatter } from "../exports/content-notes.ts";
import { eventLinesFormatter } from "../exports/events-jsonl.ts";
import { eventTableFormatter } from "../exports/events-parquet.ts";
import type { Formatter, FormatterOptions } from "../exports/export.ts";
import type { ExportFormat } from "../exports/export-format.ts";
import { captureFormatter } from "../protocols/cockroach/capture/capture-formatter.ts";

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
