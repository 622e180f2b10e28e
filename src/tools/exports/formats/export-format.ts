import type { Scenario } from "../../../scenario/scenario.ts";

/** By the extension of the file. */
export const exportFormats = ["jsonl", "parquet", "pcapng", "om", "perfetto-trace", "graphml", "dot"] as const;

/** The formats that can be limited to some nodes or keys. */
export const selectable = {
  nodes: ["jsonl", "parquet", "pcapng", "perfetto-trace"],
  keys: ["jsonl", "parquet", "perfetto-trace"],
} as const;

export type ExportFormat = (typeof exportFormats)[number];

/** Why a run of this scenario cannot be written in that format; null: it can. */
export function exportObstacle(format: ExportFormat | undefined, { network }: Scenario): string | null {
  const { kind, headers, acknowledgements, handshakes, heartbeats } = network.transport;
  const hasPackets = kind === "grpc" && headers && acknowledgements && handshakes && heartbeats;
  return format !== "pcapng" || hasPackets
    ? null
    : "a packet capture needs network.transport: grpc, with all its parts";
}

/** Undefined for a file of no such format. */
export function exportFormatOf(file: string): ExportFormat | undefined {
  return exportFormats.find((format) => file.endsWith(`.${format}`));
}
