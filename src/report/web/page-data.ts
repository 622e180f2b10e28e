import { unzlibSync } from "fflate";
import { type PackedColumns, unpackColumns } from "../../measure/recording/columns.ts";
import type { RecordingHeader } from "../../measure/recording/recording.ts";

/**
 * Reads a block of the page that `dataBlock` (report/html) wrote; null when there is none. At once, so that a page that
 * has loaded shows everything.
 */
export function readBlock<Header>(id: string): PackedColumns<Header> | null {
  const bytes = blockBytes(id);
  return bytes === null ? null : unpackColumns(bytes);
}

export function blockBytes(id: string): Uint8Array | null {
  const text = document.getElementById(id)?.textContent;
  return text ? unzlibSync(Uint8Array.fromBase64(text)) : null;
}

/** A recording, most of which is unpacked when one of its larger columns is read (`recordingBlocks` in report/html). */
export function readRecordingBlocks(id: string): PackedColumns<RecordingHeader> | null {
  const first = readBlock<RecordingHeader>(id);
  if (first === null) return null;
  let all: PackedColumns<object>["columns"] | undefined;
  const column = (name: string) => {
    all ??= readBlock<object>(`${id}-all`)?.columns ?? {};
    return all[name];
  };
  const columns = new Proxy(first.columns, { get: (own, name: string) => own[name] ?? column(name) });
  return { header: first.header, columns };
}
