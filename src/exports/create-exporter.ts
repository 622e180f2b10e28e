import { captureExporter } from "../protocols/cockroach/capture/capture-exporter.ts";
import { noteContent } from "./content-notes.ts";
import { eventExporter } from "./event-notes.ts";
import type { Exporter, ExportOptions } from "./export.ts";
import type { ExportFormat } from "./export-format.ts";
import { openMetricsExporter } from "./openmetrics.ts";
import { overlayExporter } from "./overlay.ts";
import { perfettoExporter } from "./perfetto.ts";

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
