import { basename, join } from "node:path";
import { orNull } from "../../kernel/or-null.ts";
import { readRegularFile } from "../../node/files/read-file.ts";

/** Name of the file in which a report keeps what its interactive page shows. */
export const recordingFile = "recording.bin";

/** Name of the file in which a report keeps what nodes knew at some moments. */
export const statusFile = "status.zip";

/** Larger files are not from a report. */
const maxSize = 64 * 1024 * 1024;

/** A picture that a summary.md in `folder` names; null if it cannot be read, since a page is useful without it. */
export function readPicture(folder: string, name: string): Uint8Array | null {
  return basename(name) === name && name.endsWith(".png")
    ? orNull(() => readRegularFile(join(folder, name), maxSize))
    : null;
}
