import { sum, sumBy } from "../../kernel/sum.ts";
import { second, type Time } from "../../kernel/time.ts";
import type { PackedColumns } from "../../measure/recording/columns.ts";
import { wildcard } from "../../scenario/wildcard.ts";
import type { RunData, RunDataColumn } from "../html/run-data.ts";
import type { RunModel } from "./run-model.ts";
import { lastAtOrBefore } from "./steps.ts";

/** A run with the data of its report. */
export interface ReportedModel {
  /** Tells it from another one on the same page; empty for the only one. */
  readonly name: string;
  readonly run: RunModel;
  readonly data: PackedColumns<RunData>;
}

export interface Points {
  /** Ascending, in nanoseconds. */
  readonly times: ArrayLike<number>;
  readonly values: ArrayLike<number>;
}

export const components = ["infos", "stamps", "identity", "envelope"] as const;

/** The value of a series of steps. */
export function valueAt({ times, values }: Points, time: Time): number | undefined {
  return values[lastAtOrBefore(times, time)];
}

/** The share of pairs of live nodes of which the one knows the other. */
export function membershipSeries({ data }: ReportedModel): Points {
  const points = [{ time: 0, share: 0 }, ...data.header.membership];
  return { times: points.map(({ time }) => time), values: points.map(({ share }) => share) };
}

/**
 * Bytes per second in these columns, by the bins of series.csv. As there, the moment at which a bin ends
 * belongs to it.
 */
export function trafficSeries({ data }: ReportedModel, names: readonly RunDataColumn[] = components): Points {
  const { bin, endTime } = data.header;
  const starts = Array.from({ length: Math.ceil(endTime / bin) }, (_, index) => index * bin);
  const rates = starts.map((start, index) => {
    const next = index + 1 < starts.length ? index + 1 : undefined;
    const bytes = sumBy(names, (name) => sum(data.columns[name]?.slice(index, next) ?? []));
    return (bytes * second) / Math.min(bin, endTime - start);
  });
  return upToTheEnd(
    starts.map((start) => (start === 0 ? 0 : start + 1)),
    rates,
    endTime,
  );
}

export function upToTheEnd(times: readonly Time[], values: readonly number[], endTime: Time): Points {
  return { times: [...times, endTime], values: [...values, values.at(-1) ?? 0] };
}

/** The recorded keys that the report's dissemination covers. */
export function measuredKeysOf({ run, data }: ReportedModel): readonly string[] {
  const patterns = data.header.keys?.map(wildcard);
  return run.header.keys.filter((key) => patterns?.some((fits) => fits(key)) ?? true);
}
