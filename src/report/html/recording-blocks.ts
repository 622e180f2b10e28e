import { unzlibSync } from "fflate";
import { unpackColumns } from "../../measure/recording/columns.ts";
import type { RecordingHeader } from "../../measure/recording/recording.ts";
import { packData } from "./page.ts";

/** The columns that the first picture of a page does not need: nearly all of its bytes. */
const later = /^(arrival|load|pair)|^(sentBytes|busyPercent|backlogUs)$/;

/**
 * A recording as two blocks of a page: what its first picture needs, so that it has little to unpack before it shows
 * something, and everything.
 */
export function recordingBlocks(id: string, recording: Uint8Array): [id: string, block: Uint8Array][] {
  // Only the columns that are read are unpacked.
  const { header, columns } = unpackColumns<RecordingHeader>(unzlibSync(recording));
  const names = Object.keys(columns).filter((name) => !later.test(name));
  const first = Object.fromEntries(names.map((name) => [name, columns[name] ?? []]));
  return [
    [id, packData(header, first)],
    [`${id}-all`, recording],
  ];
}
