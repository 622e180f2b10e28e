import { constants, deflateSync, inflateSync } from "node:zlib";
import { packColumns, unpackColumns } from "../../measure/recording/columns.ts";

/**
 * The bytes of other strategies than this depend on the processor and the version of zlib. Those of a library in
 * JavaScript do not, but it takes ten times as long.
 */
export function compressRecording(bytes: Uint8Array): Uint8Array {
  return deflateSync(bytes, { strategy: constants.Z_RLE });
}

/** The compressed recording that the same run gives under another scenario name. */
export function renameRecording(recording: Uint8Array, scenario: string): Uint8Array {
  const { header, columns } = unpackColumns<{ scenario: string }>(inflateSync(recording));
  return header.scenario === scenario ? recording : compressRecording(packColumns({ ...header, scenario }, columns));
}
