import { append, type OpenFile } from "../../runner/files/growing-file.ts";
import { captureFormatter } from "./capture/capture-formatter.ts";
import { contentFormatter } from "./formats/content-notes.ts";
import { eventLinesFormatter, eventTableFormatter } from "./formats/event-files.ts";
import type { Formatter, FormatterOptions } from "./formats/export.ts";
import type { ExportFormat } from "./formats/export-format.ts";
import { type NotePage, NoteReader } from "./formats/notes.ts";

/** An open file that is made of notes. Plain data, so that another thread can make it. */
export interface FormattedFile extends Omit<FormatterOptions, "write"> {
  readonly format: ExportFormat;
  readonly file: OpenFile;
}

/** A page with notes for one of several files. */
export interface FilePage extends NotePage {
  /** Its index among them. */
  readonly file: number;
}

/** Makes files of notes. Throws `UserError` when one cannot be written; what is read after that has no effect. */
export interface FileMaker {
  /** Returns memory for another page: mostly that of an earlier one. */
  read(page: FilePage): ArrayBuffer;
  /** Everything is written when this returns. */
  finish(): void;
  /** Nothing will be written any more when this returns. */
  abandon(): void;
}

export function formatInThisThread(files: readonly FormattedFile[]): FileMaker {
  const formatters = files.map(({ format, file, ...options }) =>
    createFormatter(format, { ...options, write: (content) => append(file, content) }),
  );
  return {
    read(page) {
      formatters[page.file]?.read(new NoteReader(page));
      return page.memory;
    },
    finish() {
      for (const formatter of formatters) formatter.finish();
    },
    abandon: () => {},
  };
}

function createFormatter(format: ExportFormat, options: FormatterOptions): Formatter {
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
