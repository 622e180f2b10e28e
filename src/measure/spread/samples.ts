import { assertDefined } from "../../kernel/assert.ts";
import { sum, sumBy } from "../../kernel/sum.ts";
import type { Time } from "../../kernel/time.ts";
import { isUsualShare } from "../../scenario/metrics/timed-shares.ts";
import type { BoundMeasurement, DisseminationMeasurement, WorkloadMeasurement } from "../measurements.ts";
import { Histogram } from "../stats/histogram.ts";
import { Sample, type SampleCounts } from "../stats/sample.ts";
import { ratioOf } from "../stats/statistics.ts";
import { type DeliveryAccount, undecidedOf } from "../updates/account.ts";
import { groupOf } from "../updates/key-group.ts";
import { SlowestUpdates } from "./slowest-updates.ts";
import {
  firstBlocked,
  type GroupSamples,
  isComplete,
  type SpreadVersion,
  type Thresholds,
  type UpdateStage,
} from "./version.ts";

/** The resolution of a stretch, which is a ratio of times. A millionth is finer than any report needs. */
const stretchUnit = 1 / 1_048_576;

class StageSamples {
  /** The time that each version took to reach each node other than its origin. */
  readonly arrivals = new Histogram();
  /** The times that versions took to reach each of the thresholds. */
  readonly times: readonly Sample[];
  readonly bounds = new Sample();
  readonly stretches = new Sample({ unit: stretchUnit });

  constructor(thresholds: Thresholds) {
    this.times = thresholds.map(() => new Sample());
  }
}

function shownStage({ published, early }: Pick<GroupSamples, "published" | "early">): UpdateStage {
  return early > 0 && early === published ? "early" : "timed";
}

/** The statistics of versions that are followed no further. */
export class SpreadSamples {
  readonly stages: Readonly<Record<UpdateStage, StageSamples>>;
  /** The bytes of the timed versions' entries, counted once for each node that they reached in the window. */
  deliveredBytes = 0;
  /** When the user published the first timed update, or null if there was none. */
  firstTimed: Time | null = null;
  readonly #groups = new Map<string, GroupSamples>();
  readonly #slowest = new SlowestUpdates();
  readonly #counts = { complete: 0, incomplete: 0, overtaken: 0 };
  readonly #thresholds: Thresholds;

  constructor(thresholds: Thresholds) {
    this.#thresholds = thresholds;
    this.stages = { early: new StageSamples(thresholds), timed: new StageSamples(thresholds) };
  }

  kind(pattern: string): GroupSamples {
    return this.#group(pattern, { key: groupOf(pattern), pattern });
  }

  prefix(key: string): GroupSamples {
    return this.#group(key, { key });
  }

  /** Adds the times of a finished version. It must be called once for each version. */
  add(version: SpreadVersion): void {
    const { group, stage, publishedAt, times, wasAwaited, shortfall } = version;
    if (group === null) return;
    const thresholds = this.#thresholds;
    const blockedFrom = firstBlocked(version, thresholds);
    for (let threshold = 0; threshold < thresholds.length; threshold++) {
      const took = times[threshold];
      const samples = this.#samplesOf(threshold, group, stage);
      const slowest = thresholds[threshold] === 99 ? this.#slowest : null;
      if (shortfall !== null && threshold >= blockedFrom) {
        // A limit on times must not pass because an update was lost in the warm-up.
        if (stage === "early") samples.push(...this.#samplesOf(threshold, group, "timed"));
        const age = Math.max(shortfall.age, took ?? 0);
        for (const sample of samples) sample.addCensored(age);
        slowest?.add({ publishedAt, took: age, censored: true });
      } else if (took === undefined) {
        if (shortfall !== null) for (const sample of samples) sample.addUnderWay(shortfall.age);
      } else if (wasAwaited || !isComplete(version, thresholds)) {
        for (const sample of samples) sample.add(took);
        if (stage === "timed") slowest?.add({ publishedAt, took });
      }
    }
    if (version.missedFor !== null) this.#addIncomplete(version);
    else if (isComplete(version, thresholds) && (wasAwaited || version.reachedLateNode)) this.#addComplete(version);
  }

  measurement(account: DeliveryAccount): DisseminationMeasurement {
    const groups = [...this.#groups].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, group]) => group);
    const { complete, incomplete, overtaken } = this.#counts;
    const deliveries = this.stages.early.arrivals.total + this.stages.timed.arrivals.total;
    const { arrivals } = this.#shown();
    const { published, early } = this.#published();
    const delivered = account.done / (account.done + account.missed + undecidedOf(account));
    return {
      published,
      ...(early > 0 && { early }),
      complete,
      incomplete,
      deliveries,
      undelivered: account.missed,
      account,
      overtaken,
      ...this.#byThreshold((sample) => sample.summary()),
      t99Iqm: this.#timesAt(99).interquartileMean(),
      arrival: arrivals.summary(),
      cdf: arrivals.cumulative().map(({ bound, share }) => ({ time: bound, share: share * delivered })),
      slowest: this.#slowest.list(),
      byKey: groups.map(({ times, early, byUser: _, ...counts }) => {
        const { t50, t99 } = times[shownStage({ ...counts, early })];
        const summaries = { t50: t50.summary(), t99: t99.summary(), t99Iqm: t99.interquartileMean() };
        return { ...counts, ...(early > 0 && { early }), ...summaries };
      }),
    };
  }

  workload(): WorkloadMeasurement {
    const kinds = [...this.#groups.values()].filter(({ byUser }) => byUser.size > 0);
    const counts = kinds.flatMap(({ byUser }) => [...byUser.values()]);
    const total = (name: "overtaken" | "done") => sumBy(kinds, ({ deliveries }) => deliveries[name]);
    return {
      updates: sum(counts),
      kinds: kinds.length,
      sources: counts.length,
      overtaken: ratioOf(total("overtaken"), total("done")),
    };
  }

  /** The times if all versions still under way had arrived at the last moment. More time cannot lower them. */
  leastTimes(): SpreadTimes {
    return {
      ...this.#byThreshold((sample) => sample.leastSummary()),
      t99Iqm: this.#timesAt(99).leastInterquartileMean(),
    };
  }

  /** The times of single versions, by the percentage of the nodes that they reached. */
  timeCounts(): Record<number, SampleCounts> {
    return Object.fromEntries(this.#thresholds.map((percent) => [percent, this.#timesAt(percent).counts()]));
  }

  /** Compares the run with its lower bounds. `bytes` is the payload that was sent. */
  bound(bytes: number): BoundMeasurement {
    return {
      time: this.#shown().bounds.quantile(50),
      stretch: this.#shown().stretches.summary(),
      bytes: this.deliveredBytes,
      overhead: ratioOf(bytes, this.deliveredBytes),
    };
  }

  /**
   * The ratio of the warm-up's recurring updates to the timed updates. Each kind counts at most what its later rate
   * explains, plus one for each publisher. `lengths` is the ratio of the warm-up's length to the window's.
   */
  recurringEarly(lengths: number): number {
    const recurring = sumBy([...this.#groups.values()], ({ published, early, byUser }) =>
      published - early > byUser.size ? Math.min(early, (published - early) * lengths + byUser.size) : 0,
    );
    const { published, early } = this.#published();
    return ratioOf(recurring, published - early) ?? 0;
  }

  #published(): Pick<GroupSamples, "published" | "early"> {
    const groups = [...this.#groups.values()];
    return { published: sumBy(groups, ({ published }) => published), early: sumBy(groups, ({ early }) => early) };
  }

  #shown(): StageSamples {
    return this.stages[shownStage(this.#published())];
  }

  #group(id: string, names: Pick<GroupSamples, "key" | "pattern">): GroupSamples {
    return this.#groups.getOrInsertComputed(id, () => ({
      ...names,
      published: 0,
      byUser: new Map(),
      deliveries: { done: 0, missed: 0, overtaken: 0 },
      early: 0,
      times: { early: { t50: new Sample(), t99: new Sample() }, timed: { t50: new Sample(), t99: new Sample() } },
    }));
  }

  #timesAt(percent: number): Sample {
    return assertDefined(this.#shown().times[this.#thresholds.indexOf(percent)]);
  }

  #byThreshold(summaryOf: (sample: Sample) => SpreadTimes["t50"]): Omit<SpreadTimes, "t99Iqm"> {
    const at = (percent: number) => summaryOf(this.#timesAt(percent));
    const shares = this.#thresholds.flatMap((percent) => (isUsualShare(percent) ? [] : { percent, time: at(percent) }));
    const usual = { t50: at(50), t90: at(90), t99: at(99), t999: at(99.9), t100: at(100) };
    return shares.length === 0 ? usual : { ...usual, shares };
  }

  /** The samples to which a time belongs. `threshold` is an index into the thresholds. */
  #samplesOf(threshold: number, group: GroupSamples, stage: UpdateStage): Sample[] {
    const all = assertDefined(this.stages[stage].times[threshold]);
    const percent = this.#thresholds[threshold];
    if (percent === 50) return [all, group.times[stage].t50];
    return percent === 99 ? [all, group.times[stage].t99] : [all];
  }

  #addComplete({ stage, times, exact, reached, bound }: SpreadVersion): void {
    this.#counts.complete++;
    if (exact < reached) this.#counts.overtaken++;
    if (bound === 0) return;
    this.stages[stage].bounds.add(bound);
    this.stages[stage].stretches.add(assertDefined(times.at(-1)) / bound);
  }

  #addIncomplete({ stage, shortfall }: SpreadVersion): void {
    this.#counts.incomplete++;
    const { age = 0, bound = 0 } = shortfall ?? {};
    // A version takes at least its bound, however young it was when it was censored.
    if (bound > 0) this.stages[stage].stretches.addCensored(Math.max(1, age / bound));
  }
}

export type SpreadTimes = Pick<DisseminationMeasurement, "t50" | "t90" | "t99" | "t999" | "t100" | "shares" | "t99Iqm">;
