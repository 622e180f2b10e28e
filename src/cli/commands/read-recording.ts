import { dirname, join } from "node:path";
import { inflateSync } from "node:zlib";
import * as z from "zod";
import { unpackColumns } from "../../measure/recording/columns.ts";
import type { RecordingHeader } from "../../measure/recording/recording.ts";
import { fileError, UnsuitableFile } from "../../node/files/file-error.ts";
import { readRegularFile } from "../../node/files/read-file.ts";
import { newerFormat } from "../../report/migrations/formats.ts";
import { oldRecordingFormat } from "../../report/migrations/old-reports.ts";
import { inflated } from "../../runner/files/inflated.ts";
import { recordingFile } from "../../runner/files/report-parts.ts";

/** More bytes than this are no recording, which is made to fit into a page. */
const maxSize = 64 * 1024 * 1024;
const maxUnpacked = 128 * 1024 * 1024;

/**
 * The recording beside the report.json at `path`; null when there is none. `shown` is the report as the user named it.
 * Throws `UserError` for a damaged one, which the page could not show.
 */
export function readRecording(path: string, shown: string): Uint8Array | null {
  try {
    const bytes = readRegularFile(join(dirname(path), recordingFile), maxSize);
    checkRecording(inflated(() => inflateSync(bytes, { maxOutputLength: maxUnpacked }), maxUnpacked));
    return bytes;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return null;
    throw fileError(error, `${shown}: cannot read ${recordingFile}`);
  }
}

const format: RecordingHeader["format"] = "gossipsim-recording/2";

const names = z.array(z.string());
const time = z.number().min(0);
const headerSchema = z.looseObject({
  format: z.literal([oldRecordingFormat, format]),
  scenario: z.string(),
  seed: time,
  endTime: time,
  nodes: z.int().min(1),
  sites: names,
  groups: names,
  releases: names,
  keys: names,
  faults: z.array(z.looseObject({ words: z.string(), from: time, to: time.nullable(), cuts: z.array(z.unknown()) })),
  frame: z.number().positive(),
  pairFrame: z.number().positive(),
  thinned: z.record(z.string(), time),
  hasMembership: z.boolean(),
});

function checkRecording(bytes: Uint8Array): void {
  // The header comes first, and its format first in it; the columns of a newer version may not unpack.
  const found = /"format":"([^"]*)"/.exec(new TextDecoder().decode(bytes.subarray(0, 200)))?.[1];
  const newer = newerFormat(found, format);
  if (newer !== null) throw new UnsuitableFile(newer);
  try {
    headerSchema.parse(unpackColumns(bytes).header);
  } catch {
    throw new UnsuitableFile("it is damaged");
  }
}
