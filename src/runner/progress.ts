import { assertDefined } from "../kernel/assert.ts";
import { sum, sumBy } from "../kernel/sum.ts";
import { formatMetric } from "../report/format.ts";
import { visibleText } from "../report/safe-text.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { noticeOfCost, workClock } from "./cost-notice.ts";
import { endEstimate } from "./end-estimate.ts";
import type { Io } from "./io.ts";
import type { OnProgress } from "./simulator.ts";
import { createStatusLine } from "./status-line.ts";

/**
 * Shows the runs under way: a line at the bottom of the terminal, or without a terminal, as in a CI log, a new line
 * every 30 seconds.
 */
export interface Progress {
  begin(scenario: Scenario, seed: number): ShownRun;
  /** Erases the line, so that something else can be printed. */
  clear(): void;
}

/** A run in the progress line. */
export interface ShownRun {
  readonly onProgress: OnProgress;
  /** The run is over. */
  end(): void;
}

/** Milliseconds before the progress line appears. */
const initialDelayMs = 1000;
/** Milliseconds over which the speed is taken. */
const speedSpan = { min: 100, max: 3000 };

/**
 * Before this share of a run, its pace is not meaningful: while nodes join, a second takes many times as long as later.
 */
const minShare = 0.1;

interface RunUnderWay {
  readonly scenario: Scenario;
  readonly seed: number;
  /** The run's position among all runs of the command, from 1. */
  readonly number: number;
  readonly startedAt: number;
  /** Virtual, as is the moment at which it will end. */
  time: number;
  end: number;
  membership: number;
  /** Milliseconds; null while they cannot be told. */
  left: number | null;
}

/** `runs` has the scenario of each run of the whole command, in their order; `jobs` of them are under way at once. */
export function createProgress(
  io: Io,
  { runs, jobs, quiet }: { readonly runs: readonly Scenario[]; readonly jobs: number; readonly quiet: boolean },
): Progress {
  if (quiet) {
    return { begin: () => ({ onProgress: () => {}, end: () => {} }), clear: () => {} };
  }
  const total = runs.length;
  const startedAt = io.now();
  const underWay = new Set<RunUnderWay>();
  let begun = 0;
  let done = 0;
  /** Milliseconds that the runs took that are done, together, and their work. */
  let spent = 0;
  let workDone = 0;
  const { update, clear } = createStatusLine(io);

  /**
   * Milliseconds until all is done: for the same work, runs to come take as long as those before, or the first as long
   * as they are expected to.
   */
  const remaining = (now: number): number | null => {
    const expected = [...underWay].flatMap(({ scenario, startedAt, left }) =>
      left === null ? [] : [{ time: now - startedAt + left, work: workOf(scenario) }],
    );
    const pace =
      done > 0
        ? spent / workDone
        : expected.length > 0
          ? sumBy(expected, ({ time }) => time) / sumBy(expected, ({ work }) => work)
          : null;
    if (pace === null) return null;
    const lefts = [...underWay].map(
      ({ scenario, startedAt, left }) => left ?? Math.max(0, pace * workOf(scenario) - (now - startedAt)),
    );
    const toCome = sumBy(runs.slice(begun), (scenario) => pace * workOf(scenario));
    return Math.max((sum(lefts) + toCome) / jobs, ...lefts);
  };

  const describe = (now: number): string => {
    const milliseconds = remaining(now);
    const left = milliseconds === null ? [] : [`${formatMetric(Math.ceil(milliseconds / 1000) * 1e9, "ns")} left`];
    if (underWay.size > 1) {
      const shares = [...underWay].map((run) => `${nameOf(run)}: ${Math.floor((run.time / run.end) * 100)} %`);
      return [[`${done} of ${total} runs done`, ...left].join(", "), ...shares].join("; ");
    }
    const run = assertDefined([...underWay][0]);
    const { scenario, number, time, membership } = run;
    const which = total === 1 ? "" : `, run ${number} of ${total}`;
    return [
      `${nameOf(run)}${which}: ${formatMetric(time, "ns")} of ${formatMetric(scenario.duration, "ns")}`,
      ...(scenario.cluster.descriptors ? [`${(membership * 100).toFixed(1)} % known`] : []),
      ...left,
    ].join(", ");
  };

  /** One estimate for each scenario is enough. */
  const estimated = new Set<Scenario>();
  const estimateOnce = (scenario: Scenario): OnProgress | null => {
    if (estimated.has(scenario)) return null;
    estimated.add(scenario);
    return noticeOfCost(scenario, workClock(io), (estimate) => {
      clear();
      io.err(visibleText(`gossipsim: ${scenario.name}: ${estimate}\n`));
    });
  };

  return {
    begin(scenario, seed) {
      const startTime = io.now();
      const run: RunUnderWay = {
        scenario,
        seed,
        number: ++begun,
        startedAt: startTime,
        time: 0,
        end: scenario.duration,
        membership: 0,
        left: null,
      };
      underWay.add(run);
      const end = endEstimate(scenario);
      const left = timeLeft(io.now);
      const estimate = estimateOnce(scenario);
      return {
        onProgress(time, membership) {
          estimate?.(time, membership);
          const now = io.now();
          run.time = time;
          run.membership = membership;
          run.end = end(time, membership);
          const known = left(time, run.end);
          run.left = time < minShare * run.end ? null : known;
          if (now - startedAt >= initialDelayMs) update(() => describe(now));
        },
        end() {
          underWay.delete(run);
          done++;
          spent += io.now() - startTime;
          workDone += workOf(scenario);
        },
      };
    },
    clear,
  };
}

/**
 * How much there is to do in a run, compared with others: where all nodes know each other, what they send grows with
 * the square of their number.
 */
function workOf({ duration, cluster: { nodes, descriptors } }: Scenario): number {
  return duration * nodes.length * (descriptors ? nodes.length : 1);
}

function nameOf({ scenario, seed }: RunUnderWay): string {
  return `${scenario.name}, seed ${seed}`;
}

/** Milliseconds until the virtual time `end` at the speed of the last seconds; null before there is a speed. */
function timeLeft(now: () => number): (time: number, end: number) => number | null {
  const passed: { readonly at: number; readonly time: number }[] = [];
  return (time, end) => {
    const at = now();
    passed.push({ at, time });
    while (passed.length > 2 && at - assertDefined(passed[0]).at > speedSpan.max) passed.shift();
    const first = assertDefined(passed[0]);
    if (at - first.at < speedSpan.min || time <= first.time) return null;
    return ((end - time) * (at - first.at)) / (time - first.time);
  };
}
