import type { Duration, Time } from "../../kernel/time.ts";
import { allShares } from "../../scenario/metrics/timed-shares.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Opening } from "../../scenario/timeline/periods.ts";
import type { SpreadVersion } from "../spread/version.ts";
import { kindOfTemplate } from "../updates/measured-keys.ts";

/** When the workload changed the traffic, and when that was over. */
export interface Disturbance {
  readonly at: Time;
  readonly over: Time;
  readonly isOneOff: boolean;
}

interface Watched {
  readonly opening: Opening;
  readonly fits: (key: string) => boolean;
  /** Whether all updates of the opening's keys are one-offs, even those of a publisher that started late. */
  readonly isExclusive: boolean;
  lastDelivery: Time;
}

/** Observes when the user's updates began, and when those that precede a regular rate had been delivered. */
export class WorkloadCourse {
  /** When the user first published an update, or infinity if that has not happened. */
  #first: Time = Number.POSITIVE_INFINITY;
  readonly #watched: readonly Watched[];
  readonly #listsKeys: boolean;
  readonly #indexOfT90: number;
  readonly #bin: Duration;
  /** When the updates that took longer than a bin had reached 90 % of the nodes, by the bin of their publication. */
  readonly #delayed = new Map<number, Time>();

  constructor(scenario: Scenario, openings: readonly Opening[]) {
    const listed = scenario.workload.filter((item) => "infos" in item);
    const repeated = listed.flatMap(({ every, infos }) => (every === null ? [] : infos.map(({ key }) => key)));
    this.#listsKeys = listed.length > 0;
    this.#indexOfT90 = allShares(scenario).indexOf(90);
    this.#bin = scenario.measure.bin;
    this.#watched = openings.map((opening) => {
      const kinds = opening.keys.map((key) => kindOfTemplate(key, scenario));
      return {
        opening,
        fits: (key) => kinds.some(({ fits }) => fits(key)),
        isExclusive: !opening.keys.some((key) => repeated.includes(key)),
        lastDelivery: opening.transient?.until ?? opening.at,
      };
    });
  }

  /** Whether the deliveries of this key decide when a rate can be regular. */
  readonly watches = (key: string): boolean =>
    this.#watched.some(({ opening, fits }) => opening.transient !== null && fits(key));

  /** Notes the delivery times of a version that is followed no further. */
  readonly finished = ({ key, sequence, publishedAt, lastReachedAt, times }: SpreadVersion): void => {
    if (!sequence.key.isUsers) return;
    this.#first = Math.min(this.#first, publishedAt);
    // Among repeated updates, a few stragglers do not change the rate.
    const t90 = times[this.#indexOfT90] ?? 0;
    if (t90 > this.#bin) {
      const bin = Math.floor(publishedAt / this.#bin);
      this.#delayed.set(bin, Math.max(this.#delayed.get(bin) ?? 0, publishedAt + t90));
    }
    for (const watched of this.#watched) {
      const { transient } = watched.opening;
      if (transient === null || (publishedAt > transient.until && !watched.isExclusive)) continue;
      const delivered = transient.isOneOff ? lastReachedAt : publishedAt + t90;
      if (delivered > watched.lastDelivery && watched.fits(key)) watched.lastDelivery = delivered;
    }
  };

  /** The last time before `until` at which a delayed update from before `time` had reached most nodes; 0 for none. */
  readonly backlogClearedAt = (time: Time, until: Time): Time => {
    let last = 0;
    for (const [bin, delivered] of this.#delayed)
      if (bin * this.#bin < time && delivered < until) last = Math.max(last, delivered);
    return last;
  };

  disturbances(): Disturbance[] {
    // Only the run shows when an application or a recording begins.
    if (!this.#listsKeys) return [{ at: this.#first, over: this.#first, isOneOff: false }];
    return this.#watched.map(({ opening: { at, transient }, lastDelivery }) => ({
      at,
      over: lastDelivery + (transient?.lingers ?? 0),
      isOneOff: transient?.isOneOff ?? false,
    }));
  }
}
