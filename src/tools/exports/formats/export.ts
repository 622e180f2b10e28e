import type { Time } from "../../../kernel/time.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import type { Driver } from "../../../simulation/driver.ts";
import type { Probe } from "../../../simulation/trace.ts";
import type { NoteReader, Notes } from "./notes.ts";

export interface ExportOptions {
  /** Events from `from` on and before `to`; the overlay is that at `to`. */
  readonly from: Time;
  readonly to: Time;
  readonly scenario: Scenario;
  readonly driver: Pick<Driver, "hasOverlay" | "metrics">;
  readonly notes: Notes;
}

/** For exporters whose file takes no work once its content is known. */
export interface ContentOptions extends Omit<ExportOptions, "notes"> {
  /** Appends to the file: the memory of `content` may be used again. */
  readonly write: (content: string | Uint8Array) => void;
}

/** The first half of an export, in the thread of the run: takes notes while the run is under way. */
export interface Exporter extends Probe {
  /** To be called after the run; notes the rest. */
  finish(): void;
}

export interface FormatterOptions extends Pick<ExportOptions, "from"> {
  /** Whether messages travel compressed. */
  readonly isCompressed: boolean;
  /** Appends to the file, before it returns: the memory of `content` may be used again. */
  readonly write: (content: string | Uint8Array) => void;
}

/** The second half: makes the file of the notes, in any thread. Its memory does not grow with the length of the run. */
export interface Formatter {
  read(notes: NoteReader): void;
  /** To be called after the last note; writes the rest. */
  finish(): void;
}
