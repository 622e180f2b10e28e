import { captureExporter } from "../cockroach/capture/capture-exporter.ts";
import { noteContent } from "../report/exports/content-notes.ts";
import { eventExporter } from "../report/exports/event-notes.ts";
import type { Exporter, ExportOptions } from "../report/exports/export.ts";
import type { ExportFormat } from "../report/exports/export-format.ts";
import { openMetricsExporter } from "../report/exports/openmetrics.ts";
import { overlayExporter } from "../report/exports/overlay.ts";
import { perfettoExporter } from "../report/exports/perfetto.ts";

/** Takes the notes from which `createFormatter` makes the file. */
export function createExporter(format: ExportFormat, options: ExportOptions): Exporter {
  const withContent = { ...options, write: (content: string | Uint8Array) => noteContent(options.notes, content) };
  switch (format) {
    case "jsonl":
    case "parquet":
      return eventExporter(options);
    case "pcapng":
      return captureExporter(options);
    case "om":
      return openMetricsExporter(withContent);
    case "perfetto-trace":
      return perfettoExporter(withContent);
    case "graphml":
    case "dot":
      return overlayExporter(format, withContent);
    default:
      return format satisfies never;
  }
}
