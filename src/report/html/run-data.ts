import { unzlibSync } from "fflate";
import type { Duration, Time } from "../../kernel/time.ts";
import { unpackColumns } from "../../measure/recording/columns.ts";
import type { RecordingHeader } from "../../measure/recording/recording.ts";
import { scenarioOfSeed } from "../../scenario/overlay/of-seed.ts";
import type { FixedOverlay } from "../../scenario/overlay/settings.ts";
import { unmeasuredBands } from "../charts/bands.ts";
import type { Band } from "../charts/picture.ts";
import type { Report, ReportedRun } from "../run/report.ts";
import { formatMeasuredSpan } from "../run/summary/rows.ts";
import { packData } from "./page.ts";

/** What the page's script needs of a report beside the recording. */
export interface RunData {
  readonly name: string;
  readonly endTime: Time;
  /** Until when deliveries were followed, which may be after the end. */
  readonly closedAt: Time;
  readonly membershipTime: Time | null;
  readonly membershipChanges: readonly { readonly time: Time; readonly complete: boolean }[];
  /** The report's own series, so that the page shows the numbers of series.csv. */
  readonly membership: ReportedRun["measurements"]["membership"]["series"];
  readonly settledTime: Time | null;
  readonly bin: Duration;
  /** What the bytes by node cover, in words. */
  readonly measuredSpan: string;
  readonly unmeasured: readonly Band[];
  /** Patterns of the keys that dissemination covers; null for all keys. */
  readonly keys: readonly string[] | null;
  readonly overlay: FixedOverlay | null;
}

/** Columns: payload bytes of each component by bin, all bytes on the wire by bin, bytes sent and received by node. */
export type RunDataColumn = "infos" | "stamps" | "identity" | "envelope" | "wire" | "sentPerNode" | "receivedPerNode";

export function packRunData(name: string, { seed, measurements }: ReportedRun, report: Report): Uint8Array {
  const { scenario } = report;
  const { membership, settled, bytes, endTime } = measurements;
  const { bin, infos, stamps, identity, envelope, wire } = bytes.perSecond;
  const header: RunData = {
    name,
    endTime,
    closedAt: measurements.dissemination.account?.closedAt ?? endTime,
    membershipTime: membership.time,
    membershipChanges: membership.changes,
    membership: membership.series,
    settledTime: measurements.protocol?.views === null ? null : settled.time,
    bin,
    measuredSpan: formatMeasuredSpan(report),
    unmeasured: unmeasuredBands([scenario], endTime),
    keys: measurements.dissemination.keys ?? null,
    overlay: scenarioOfSeed(scenario, seed).cluster.overlay ?? null,
  };
  const { sentPerNode, receivedPerNode } = bytes;
  const columns = { infos, stamps, identity, envelope, wire, sentPerNode, receivedPerNode };
  return packData(header, columns satisfies Record<RunDataColumn, readonly number[]>);
}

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
