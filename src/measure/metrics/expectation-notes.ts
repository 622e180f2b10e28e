import { second, type Time } from "../../kernel/time.ts";
import { formatDuration } from "../../kernel/units.ts";
import type { Expectation } from "../../scenario/expect/settings.ts";
import { isOf, traitsOf } from "../../scenario/metrics/catalog.ts";
import { gaugeIn } from "../../scenario/metrics/gauge-settings.ts";
import { suggestion } from "../../scenario/nearest-name.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { applicationOf } from "../../scenario/workload/settings.ts";
import { formatUnsteady } from "../bytes/steady.ts";
import { formatGaugeEnd, formatGaugeTolerance } from "../gauges/gauge.ts";
import type { DisseminationMeasurement, ExpectedValue, Measurements, Unsteady } from "../measurements.ts";
import { formatUndecided } from "../updates/account.ts";
import { everything } from "./part.ts";

interface Evidence {
  readonly scenario: Scenario;
  readonly whole: Pick<Measurements, "bytes" | "detection" | "endTime" | "gauges" | "readable">;
  /** Dissemination in the expectation's part of the run. */
  readonly spread: DisseminationMeasurement | undefined;
  readonly unsteady: Unsteady | undefined;
}

/** Why the value of an expectation is provisional or missing; null if there is nothing to add. */
export function noteOn(
  { metric, scope, min, max }: Expectation,
  found: ExpectedValue,
  evidence: Evidence,
): string | null {
  const { scenario, whole, spread, unsteady } = evidence;
  if ("why" in found && found.why === "ended") return null;
  const gauge = gaugeIn(metric);
  if (gauge !== undefined) {
    if (found.value === null) return whyUnconverged(gauge, whole);
    const isMet = found.value >= (min ?? -Infinity) && found.value <= (max ?? Infinity);
    return isMet ? null : (whole.gauges?.find(({ name }) => name === gauge)?.holders ?? null);
  }
  const before = metric === "recovery.bytes" ? whole.bytes.unsteadyBeforeFaults : undefined;
  if (before !== undefined) return `no steady rate before the fault: ${formatUnsteady(before, scenario, "fault")}`;
  if (isOf(metric, "steady") || (metric === "recovery.bytes" && whole.bytes.steadyBeforeFaults !== null)) {
    const window = metric === "recovery.bytes" ? everything : scope;
    return unsteady === undefined ? null : `not steady: ${formatUnsteady(unsteady, scenario, window.to)}`;
  }
  if (isOf(metric, "age") && scope.keys === null && max !== null && (found.value ?? 0) > max)
    return "of all keys, even those that are never renewed; select some with `keys`";
  if (isOf(metric, "detection") && found.value === null) return whyUnnoticed(whole);
  if (!isOf(metric, "dissemination") || !spread?.account) return null;
  if (found.value === null) return whyUntimed(spread);
  if (traitsOf(metric).distribution === "dissemination.arrival" && spread.undelivered > 0)
    return "of the nodes reached";
  return "censored" in found ? null : formatUndecided([spread.account]);
}

/**
 * What an expectation on updates finds if the application published none; null if it did, or there is no application.
 * Nothing is late or incomplete then, which must not meet a limit. Counts that show the silence keep their value.
 */
export function ofSilentApplication(
  { metric, scope, min }: Expectation,
  found: ExpectedValue,
  { scenario, whole, spread }: Evidence,
): ExpectedValue | null {
  if (applicationOf(scenario) === undefined || whole.readable?.length !== 0 || spread?.published !== 0) return null;
  if ("why" in found && found.why === "ended") return null;
  const isOfAll = scope.keys === null && scenario.measure.keys === undefined;
  const note = `the application published nothing${isOfAll ? "" : " under the measured keys"}`;
  const { showsSilence, isOfUpdates } = traitsOf(metric);
  if (showsSilence) return found.value === null || found.value < (min ?? 0) ? { ...found, note } : found;
  return isOfUpdates ? { value: null, why: "nothing", note } : null;
}

/**
 * Describes a lasting outage of all nodes that an expectation on delivery, age or detection covers; null without one.
 * Such nodes miss nothing, so their figures look perfect and must not count, unless that is what is expected.
 */
export function totalOutage(
  { metric, scope, max }: Expectation,
  lastRunning: Time,
  endTime: Time,
  all: readonly Expectation[],
): string | null {
  if (scope.nodes === null && all.some((one) => one.metric === "running" && (one.min === 0 || one.max === 0)))
    return null;
  if (metric === "dissemination.deliveries" && max === 0) return null;
  if (!traitsOf(metric).isFlatteredByOutage) return null;
  if (lastRunning >= Math.min(scope.to, endTime)) return null;
  return `${scope.nodes === null ? "no node" : "none of these nodes"} was running after ${formatDuration(lastRunning)}`;
}

/**
 * Describes the deliveries that a run went on for in vain; null for none. They may all be lost, so the rest proves no
 * limit on losses. The delivered share already counts them as not made, so it does prove a minimum.
 */
export function leftUndecided(
  { metric, max }: Expectation,
  spread: DisseminationMeasurement | undefined,
): string | null {
  if (metric === "dissemination.delivered" && max === null) return null;
  const { isOfLosses } = traitsOf(metric);
  return isOfLosses && spread?.account?.obstacle !== undefined ? formatUndecided([spread.account]) : null;
}

function whyUnconverged(name: string, { gauges = [] }: Evidence["whole"]): string {
  const gauge = gauges.find((one) => one.name === name);
  if (gauge?.series.length) return `not ${formatGaugeTolerance(gauge)}: ${gauge.holders ?? formatGaugeEnd(gauge)}`;
  const known = gauges.filter(({ series }) => series.length > 0).map((one) => one.name);
  return `no node set this gauge${suggestion(name, known)}`;
}

/** Why no detection has a time, although none was missed. */
function whyUnnoticed({ detection: { account }, endTime }: Evidence["whole"]): string | null {
  if (account === null || account.missed > 0) return null;
  const enough = Math.floor((endTime + account.deadline) / second) + 1;
  if (account.underWay > 0) return `still under way when the run ended; \`duration: ${enough} s\` would decide it`;
  return account.excused > 0 ? "the outage was over before all live nodes had to notice it" : null;
}

/** Why updates were published and none of them has a time; null if the account does not tell. */
export function whyUntimed({ published, account, catchUp }: DisseminationMeasurement): string | null {
  if (published === 0 || account === null) return null;
  if (account.underWay > 0) return formatUndecided([account]);
  if (account.outranked > 0)
    return "several nodes wrote one key at the same instant, so no value won everywhere; name one node in `from`, or put `{node}` in the key";
  if (catchUp?.max != null && catchUp.censored === undefined)
    return `the data was there ${formatDuration(catchUp.max)} after a later start (limit that with \`catchUp\`)`;
  return account.done > 0 && account.missed === 0
    ? "published before the other nodes started, so there is no time to measure; publish later (`at`)"
    : null;
}
