import { captureFormatter } from "../cockroach/capture/capture-formatter.ts";
import { contentFormatter } from "../report/exports/content-notes.ts";
import { eventLinesFormatter } from "../report/exports/events-jsonl.ts";
import { eventTableFormatter } from "../report/exports/events-parquet.ts";
import type { Formatter, FormatterOptions } from "../report/exports/export.ts";
import type { ExportFormat } from "../report/exports/export-format.ts";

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
