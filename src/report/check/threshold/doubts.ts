// Results that the length of the runs may explain. They are undecided, however well the seeds agree.

import { sumBy } from "../../../kernel/sum.ts";
import { second } from "../../../kernel/time.ts";
import { kindsWith } from "../../../measure/kind-metrics.ts";
import { patternOfTemplate } from "../../../measure/measured-keys.ts";
import type { RunMetrics } from "../../../measure/metric-values.ts";
import { needsStep } from "../../../measure/steady.ts";
import { isOf } from "../../../scenario/metrics/catalog.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { bytesPerRound, maxError } from "../../../scenario/timeline/periods.ts";
import { volumesOf } from "../../../scenario/workload/volume.ts";
import { meanOfMetric } from "../../compare/delivery-gap.ts";
import { suspectDrop } from "../../compare/duties.ts";
import type { ReportedScenario } from "../../run/reported-scenario.ts";
import { startUpCosts } from "../../scorecard/rows.ts";
import { isUnsteady } from "../../scorecard/rule.ts";
import { endOfTimedStartUp } from "../../scorecard/set-up.ts";
import { backgroundMetric, trafficViews } from "../../scorecard/traffic-view.ts";
import type { Baseline } from "../baseline.ts";
import { changedInputs, changedKeys, changedSectionsOf } from "../inputs.ts";
import { type JudgedMetric, judgeMetric } from "./judge.ts";
import { boundToWindow, haveOtherWindows, windowOf } from "./window.ts";

export type WindowDoubt =
  | "short run"
  | "partial period"
  | "lower rate"
  | "other total"
  | "only window"
  | "diluted faults";

/** The settings that say when the current runs publish, and when they are disturbed. */
export type Schedule = Partial<Pick<Scenario | ReportedScenario, "workload" | "duration" | "measure" | "faults">>;

interface Edit {
  readonly before: Baseline;
  readonly after: Baseline;
  readonly schedule: Schedule;
  readonly hasSameEvents: boolean;
  /** The scenario's `baseline.metrics`. */
  readonly named: readonly string[];
}

const updates = "workload.updates";

/** `judged` with its doubtful results undecided, and the first reason for that. */
export function withWindowDoubts(
  judged: readonly JudgedMetric[],
  threshold: number,
  edit: Edit,
): { judged: JudgedMetric[]; doubt: WindowDoubt | undefined } {
  const sides = [edit.before.runs, edit.after.runs] as const;
  const [isTooShort, isSlower] = [endsBeforeEdit(edit), publishesMoreSlowly(edit)];
  const doubtOf = ({ metric, result, before, after }: JudgedMetric): WindowDoubt | undefined => {
    const { name } = metric;
    // A loss that a longer run reveals is real.
    const isTimeOrCost = ["B", "B/s", "ns"].includes(metric.unit);
    if (result === "worse") {
      if (isTimeOrCost && changesOnlyWindow(edit)) return "only window";
      const limit = (before ?? 0) * (1 + threshold);
      const stretch = stretchOf(metric, edit);
      if (stretch > 1 && (after ?? Infinity) <= limit * stretch) return "other total";
      const surplus = growsWithUpdates(metric) ? surplusShare(edit, isOf(name, "steady")) : 0;
      const isExplained = surplus > 0 && (after ?? Infinity) * (1 - surplus) <= limit;
      return isExplained && (after ?? 0) > limit ? "partial period" : undefined;
    }
    if (edit.named.includes(name) && before !== after && mayCoverLess(name, edit)) return "other total";
    if (isSlower && name === updates) return "lower rate";
    if (result === "better" && isTimeOrCost && dilutesFaults(edit)) return "diluted faults";
    return isTooShort && result === "ok" && sides.some((runs) => isUnsteady(runs, name)) ? "short run" : undefined;
  };
  const lacksUpdates = isSlower && !judged.some(({ metric }) => metric.name === updates);
  const all = lacksUpdates
    ? [{ ...judgeMetric(updates, threshold, ...sides), result: "ok" as const }, ...judged]
    : judged;
  const doubts = all.map(doubtOf);
  return {
    judged: all.map((one, index) => (doubts[index] ? { ...one, result: "undecided", outliers: [] } : one)),
    doubt: doubts.find(Boolean),
  };
}

/** Whether the same cluster is known to have run, and only what is measured of it differs. */
export function changesOnlyWindow(edit: Edit): boolean {
  const [was, is] = [edit.before.inputs, edit.after.inputs];
  if (was === undefined || is?.modules === undefined) return false;
  const sections = editedSections(edit);
  return (
    sections.length > 0 &&
    sections.every(isWindowSection) &&
    changedInputs(was, { ...is, settings: was.settings }).length === 0
  );
}

/** Whether the recorded faults make up another share of the window, which can hide what a further edit costs. */
function dilutesFaults(edit: Edit): boolean {
  const sections = editedSections(edit);
  const hasSameFaults = Boolean(edit.schedule.faults?.length) && !sections.includes("faults");
  return hasSameFaults && sections.some(isWindowSection) && !changesOnlyWindow(edit);
}

/** How many times as long an edit has made the window of a named total; 1 for other metrics. */
function stretchOf(metric: JudgedMetric["metric"], edit: Edit): number {
  const { name, unit } = metric;
  const { before, after, named } = edit;
  const isTotal = unit === "B" && growsWithUpdates(metric) && boundToWindow(before.runs, after.runs).includes(name);
  const isStretched = named.includes(name) && isTotal && editedSections(edit).some(isWindowSection);
  return isStretched ? windowOf(after.runs) / windowOf(before.runs) : 1;
}

function isWindowSection(section: string): boolean {
  return section === "duration" || section === "measure";
}

/** Whether a total may cover less than the recorded one did, which would hide a rise. */
function mayCoverLess(name: string, edit: Edit): boolean {
  const { before, after } = edit;
  if (startUpCosts.has(name))
    return editedSections(edit).includes("measure") || endOfTimedStartUp(after.runs) > endOfTimedStartUp(before.runs);
  return windowOf(after.runs) < windowOf(before.runs) && boundToWindow(before.runs, after.runs).includes(name);
}

/** Totals and rates of bytes include the window's updates; the three costs do not depend on their number. */
function growsWithUpdates({ name, unit }: JudgedMetric["metric"]): boolean {
  return (unit === "B" || unit === "B/s") && /^(?:bytes|steady)\.(?!\w*PerUpdate|withNewKeys|background)/.test(name);
}

function editedSections({ before, after }: Edit): string[] {
  return changedSectionsOf(before.inputs, after.inputs);
}

function changesWorkload(edit: Edit): boolean {
  return (
    editedSections(edit).includes("workload") ||
    changedKeys(edit.before.inputs?.modules, edit.after.inputs?.modules).length > 0
  );
}

/**
 * Whether an edit takes effect only after the end of runs that are too short for a steady rate, as when it changes a
 * period that is longer than they are. It then moves the duration that they need, or changes no event at all.
 */
function endsBeforeEdit(edit: Edit): boolean {
  const { before, after } = edit;
  // Another release may need another duration for the same scenario.
  if (before.inputs?.gossipsim !== after.inputs?.gossipsim) return false;
  const needsOf = ({ runs }: Baseline): number[] => runs.map(({ metrics }) => metrics["steady.needs"] ?? 0);
  const [was, is] = [needsOf(before), needsOf(after)];
  if (was.includes(0)) return false;
  // The new rate is known, but not the one that it replaces.
  if (after.runs.every(({ metrics }) => metrics["steady.needs"] === 0)) return changesWorkload(edit);
  if (is.includes(0)) return false;
  const changesSettings = editedSections(edit).length > 0;
  // Needs are rounded up to steps, so the slightest shift can move them by one.
  const gap = Math.max(Math.min(...is) - Math.max(...was), Math.min(...was) - Math.max(...is));
  if (gap > needsStep) return changesSettings || changesWorkload(edit);
  // Edited code with the same events is usually a refactoring.
  return changesSettings && edit.hasSameEvents;
}

/** A longer run can hide slower publishing from the count. One-off updates lower the rate too, so this is no proof. */
function publishesMoreSlowly(edit: Edit): boolean {
  const [before, after] = [edit.before.runs, edit.after.runs];
  const mayStopPublishers = editedSections(edit).some((section) => section === "faults" || section === "startDelay");
  const recurs = (meanOfMetric(before, "workload.recurs") ?? 0) > 0.5;
  if (!(changesWorkload(edit) || mayStopPublishers) || !haveOtherWindows(before, after) || !recurs) return false;
  const isSlower = (suffix: string, surplus: number): boolean => {
    const countIn = (runs: readonly RunMetrics[]): number =>
      (meanOfMetric(runs, `${updates}${suffix}`) ?? Number.NaN) - (meanOfMetric(runs, `warmup.updates${suffix}`) ?? 0);
    return countIn(after) / windowOf(after) < ((1 - suspectDrop) * (countIn(before) - surplus)) / windowOf(before);
  };
  // Each publisher of a rare key may have had one update more in the recorded window than its pace gives.
  const publishersOf = (kind: string): number =>
    Math.min(...[`readable.keys.${kind}`, "workload.sources"].map((name) => meanOfMetric(before, name) || Infinity));
  return isSlower("", 0) || kindsWith(updates, before).some((kind) => isSlower(`.${kind}`, publishersOf(kind)));
}

/**
 * The share of the bytes that the window may hold only because it ends within a period: ten seconds hold 11
 * updates that come every 990 ms, but 10.1 in the long run. Seeds average that out unless the phase is fixed.
 */
function surplusShare(edit: Edit, isSteady: boolean): number {
  const { before, after } = edit;
  const { workload = [], duration = Infinity, measure } = edit.schedule;
  // The length of a run that stops by itself is a result.
  if (trafficViews(after.runs).includes("total")) return 0;
  const isOtherWindow = haveOtherWindows(before.runs, after.runs);
  if (!isOtherWindow && !editedSections(edit).includes("workload")) return 0;
  // A kind with as many updates in the same window has the same surplus on both sides.
  const hasMore = (key: string): boolean => {
    const countIn = ({ runs }: Baseline): number => meanOfMetric(runs, `${updates}.${patternOfTemplate(key)}`) ?? 0;
    return isOtherWindow || countIn(after) > countIn(before);
  };
  const window = Math.round(windowOf(after.runs) * second);
  const bin = measure?.bin ?? second;
  const items = workload.filter((item) => "infos" in item);
  const parts = items.flatMap((item) =>
    volumesOf([item]).map((volume) => {
      const { key, at, every, phases } = volume;
      const bytes = bytesPerRound(volume);
      if (every === null) return { whole: isSteady ? 0 : bytes, surplus: 0 };
      const periods = Math.max(0, Math.min(window, duration - at)) / every;
      const isFixed = item.phase === "fixed" && typeof item.every === "number" && phases === 1;
      if (!isFixed) return { whole: periods * bytes, surplus: 0 };
      // The window is derived from rounded metrics.
      const begun = Math.ceil(periods * (1 - 1e-6));
      // A steady rate has a window of its own, which can end only between bins.
      const extra = isSteady ? Number(every % bin !== 0 && bin % every !== 0) : begun - periods;
      return { whole: begun * bytes, surplus: hasMore(key) ? extra * bytes : 0 };
    }),
  );
  const estimate =
    (shareOfUpdates(after) * sumBy(parts, ({ surplus }) => surplus)) / sumBy(parts, ({ whole }) => whole) || 0;
  // An item can weigh more than its size suggests: in a ring, its publisher sends twice as many copies as other nodes.
  const share = Math.min(2 * estimate, Math.max(0, ...parts.map(({ surplus, whole }) => surplus / whole || 0)));
  return isSteady ? Math.min(share, maxError) : share;
}

/** Of the wire bytes or of the payload, whichever is larger. */
function shareOfUpdates({ runs }: Baseline): number {
  const background = (meanOfMetric(runs, backgroundMetric) ?? 0) / (meanOfMetric(runs, "bytes.wireRate") ?? 1);
  return Math.max(1 - background, meanOfMetric(runs, "workload.share") ?? 0);
}
