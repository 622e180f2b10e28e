import { sumBy } from "../../kernel/sum.ts";
import type { Duration, Time } from "../../kernel/time.ts";
import type { Distribution } from "../distribution.ts";
import type { WorkloadItem } from "./settings.ts";

/** What one item of the workload publishes, at the first and at every later time. */
export interface Volume {
  readonly key: string;
  readonly at: Time;
  /** The mean interval; null for an item that is published once. */
  readonly every: Duration | null;
  readonly count: number;
  /** From the first publication of a burst to its last. */
  readonly burstLength: Duration;
  /** The mean size of one publication. */
  readonly size: number;
  /** The longest finite time to live; 0 for none. */
  readonly ttl: Duration;
  /** Whether intervals or sizes are drawn from a distribution. */
  readonly isRandom: boolean;
  /** The number of independent phases. */
  readonly phases: number;
}

export function volumesOf(workload: readonly WorkloadItem[]): Volume[] {
  return workload
    .filter((item) => "infos" in item)
    .map(({ infos, from, drawn, of, at, every, burst, phase }) => ({
      key: infos[0]?.key ?? "",
      at,
      every: every === null ? null : meanOf(every),
      count: (drawn ?? from.length) * (of?.length ?? 1) * (burst?.count ?? 1),
      burstLength: burst ? (burst.count - 1) * burst.spacing : 0,
      size: sumBy(infos, ({ size }) => meanOf(size)),
      ttl: Math.max(0, ...infos.map(({ ttl }) => ttl).filter(Number.isFinite)),
      isRandom: [every ?? 0, ...infos.map(({ size }) => size)].some((one) => typeof one !== "number"),
      phases: (phase === "random" && drawn === undefined ? from.length : 1) * (of?.length ?? 1),
    }));
}

export function meanOf(quantity: number | Distribution): number {
  if (typeof quantity === "number") return quantity;
  return quantity.kind === "uniform" ? (quantity.min + quantity.max) / 2 : quantity.mean;
}
