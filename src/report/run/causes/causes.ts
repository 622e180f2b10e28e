import { formatCount, formatDuration } from "../../../kernel/units.ts";
import type { FaultMeasurement, Measurements } from "../../../measure/measurements.ts";
import { isCockroachRun } from "../../../measure/measurements.ts";
import { withKindMetrics } from "../../../measure/metrics/kind-metrics.ts";
import { type Miss, undecidedOf } from "../../../measure/updates/account.ts";
import { hasSeveralSites } from "../../../scenario/cluster/settings.ts";
import { hasFirstRange } from "../../../scenario/cockroach/range-layout.ts";
import { actionOf, isCut, nounOf } from "../../../scenario/faults/kinds.ts";
import { type Fault, keepsMemory } from "../../../scenario/faults/settings.ts";
import { formatShortfall } from "../../delivery.ts";
import { countOf } from "../../format.ts";
import type { Report } from "../report.ts";
import type { ReportedScenario } from "../reported-scenario.ts";
import {
  actionIn,
  deadLinks,
  evidentObstacle,
  faultsAt,
  formatFaults,
  lacksSentinel,
  lasted,
  livePartsOf,
  lostPackets,
  obstacleOf,
  overload,
  strandedByFault,
} from "./obstacles.ts";
import { policyAtWork, searchesForSentinel } from "./policy-causes.ts";
import { isNearEnd, longerRun } from "./progress.ts";
import { formatOversized, formatQueueOverload } from "./remarks.ts";
import { formatQueueing } from "./unfinished.ts";

/** Sentences on what never happened, each with its cause and the setting to look at. The gravest comes last. */
export function causesOf(report: Report): string[] {
  return [...whySlow(report), whyUnsettled(report), passingSplit(report), whyUnconverged(report)].filter(
    (cause) => cause !== null,
  );
}

/**
 * The last rows of a short summary. Only a failure to converge has a cause; membership and delivery each get one if
 * theirs differ.
 */
export function closingRows(report: Report): [label: "remark" | "cause", text: string][] {
  const causes = unconverged(report);
  const remarks = [
    ...whySlow(report),
    causes.length > 0 ? null : (passingSplit(report) ?? whyUnsettled(report)),
  ].filter((one) => one !== null);
  return [
    ...remarks.map((text): ["remark", string] => ["remark", text]),
    ...causes.map((text): ["remark" | "cause", string] => [lacksOnlyTime(report) ? "remark" : "cause", text]),
  ];
}

/** Whether every update arrived, and membership was merely still recovering from a fault when each run ended. */
function lacksOnlyTime({ runs, scenario }: Report): boolean {
  return runs.every(({ measurements: run }) => {
    const { dissemination, membership, lastingSplit, faults } = run;
    if (run.overloaded) return false;
    if (dissemination.incomplete > 0 || undecidedOf(dissemination.account) > 0 || lastingSplit !== 0) return false;
    if (membership.complete) return true;
    const stillActs = faults.some((fault) => fault.to === null && actionIn(fault, scenario) !== "stops");
    if (stillActs || run.splitBy !== undefined) return false;
    // Views that are no lasting split have come together in extra time.
    return faults.some(({ from, to }) => !isCockroachRun(run) || isNearEnd(to ?? from, run, scenario));
  });
}

/** Why a run lost updates or stayed apart, as clauses for a comparison, whose table shows the effects. */
export function causesInRun(run: Measurements, scenario: ReportedScenario): string[] {
  if (run.overloaded) return [`${overload(run, scenario)}`];
  const lacksMembers = scenario.cluster.descriptors && !run.membership.complete;
  const isApart = lacksMembers || staysSplit(run);
  const ofDelivery = hasOwnMisses(run, scenario, lacksMembers) ? causeOfMisses(run, scenario) : null;
  const ofCluster = isApart && (lacksMembers || ofDelivery === null) ? whyApart(run, scenario) : null;
  const ofBacklog = ofDelivery === null && undecidedOf(run.dissemination.account) > 0 ? overload(run, scenario) : null;
  return [...new Set([ofDelivery, ofCluster, ofBacklog])].filter((cause) => cause !== null);
}

/** Whether faults left a split that breaks the cluster. A report before 0.6.0 does not tell how long it lasted. */
function staysSplit({ faults, isSplit, lastingSplit, splitBy }: Measurements): boolean {
  return splitBy !== undefined || (isSplit && faults.length > 0 && lastingSplit !== 0);
}

/** A split that may yet heal is a fact about the end of the run, and no failure. */
function passingSplit(report: Report): string | null {
  const split = report.runs
    .map(({ measurements }) => measurements)
    .filter((run) => run.isSplit && run.faults.length > 0);
  if (split[0] === undefined || report.interrupted?.isCutShort || unconverged(report).length > 0) return null;
  const why = obstacleOf(split[0], report.scenario);
  return `The run ended before a split could heal${ofSeeds(split.length, report.runs.length)}: ${why}.`;
}

/** What a run shows in place of a cause makes no sense without its effect. */
function whyApart(run: Measurements, scenario: ReportedScenario): string {
  const effect = run.isSplit || run.lastingSplit ? "the cluster ended split" : "membership was incomplete";
  return evidentObstacle(run, scenario) ?? `${effect}: ${obstacleOf(run, scenario)}`;
}

/** Whether deliveries were missed, and not just for lack of membership. */
function hasOwnMisses(run: Measurements, scenario: ReportedScenario, lacksMembers: boolean): boolean {
  if (run.neverDelivers || run.dissemination.incomplete === 0) return false;
  return !lacksMembers || directCauseOf(run, scenario) !== null;
}

/** Without a figure: other delays would take the place of the waits, so only a second run tells what they cost. */
function whySlow({ runs }: Report): string[] {
  const waits = runs.flatMap(({ measurements }) => measurements.windowWait ?? []);
  if (waits[0] === undefined) return [];
  const updates = `${JSON.stringify(waits[0].keys)}${ofSeeds(waits.length, runs.length)}`;
  return [`TCP's congestion window held up the updates of ${updates} (docs/model.md#tcp).`];
}

/** Why membership or versions never reached every node; null where they did. */
export function whyUnconverged(report: Report): string | null {
  return unconverged(report).join(" ") || null;
}

function unconverged({ runs, scenario, interrupted }: Report): string[] {
  if (interrupted?.isCutShort) return [];
  const explain = (hasFailed: (run: Measurements) => boolean, what: string, causeOf = obstacleOf) => {
    const failed = runs.map(({ measurements }) => measurements).filter(hasFailed);
    return failed[0] && { what: what + ofSeeds(failed.length, runs.length), why: causeOf(failed[0], scenario) };
  };
  const ofLoad = explain(
    ({ overloaded }) => overloaded === true,
    "The cluster is overloaded",
    (run) => `${overload(run, scenario)}`,
  );
  if (ofLoad !== undefined) return [`${ofLoad.what}: ${ofLoad.why}.`];
  const { descriptors } = scenario.cluster;
  const ofMembership =
    explain(({ membership }) => descriptors && membership.time === null, "Membership was never complete") ??
    explain(({ membership }) => descriptors && !membership.complete, "Membership was not complete at the end");
  const hasMisses = (run: Measurements) => hasOwnMisses(run, scenario, ofMembership !== undefined);
  const shortfall = formatShortfall(runs.map(withKindMetrics), scenario.measure.deadline) ?? "";
  const ofDelivery = explain(hasMisses, shortfall, causeOfMisses);
  const main = ofMembership ?? ofDelivery ?? explain(staysSplit, "The cluster ended split");
  return [ofDelivery?.why === main?.why ? undefined : ofDelivery, main].flatMap((cause) =>
    cause ? `${cause.what}: ${cause.why}.` : [],
  );
}

/** Why connections never came to rest; null where they did. */
export function whyUnsettled({ runs, scenario, interrupted }: Report): string | null {
  if (interrupted?.isCutShort || scenario.stop?.settle === 0) return null;
  // In a fixed overlay, nodes are meant to keep dialling a neighbour that stays down or out of reach.
  const staysAway = ({ nodesAtEnd, faults }: Measurements) =>
    nodesAtEnd?.down || faults.some(({ to, impact }) => to === null && impact?.detection.severs);
  const onlyRedials = (run: Measurements) =>
    isCockroachRun(run) && scenario.cluster.overlay && staysAway(run) && !run.isSplit && !overload(run, scenario);
  const restless = runs
    .map(({ measurements }) => measurements)
    .filter((run) => run.settled.time === null && !onlyRedials(run));
  if (restless[0] === undefined) return null;
  const after = restless[0].faults.length > 0 ? " after the last fault" : "";
  if (restless[0].protocol?.views === null) return null;
  if (!isCockroachRun(restless[0])) {
    return `Views never settled${after}${ofSeeds(restless.length, runs.length)}: ${unrestOfViews(restless[0], scenario)}.`;
  }
  return `Connections never settled${after}${ofSeeds(restless.length, runs.length)}: ${unrestOf(restless[0], scenario)}.`;
}

function unrestOfViews(run: Measurements, scenario: ReportedScenario): string {
  if (run.isSplit || run.lastingSplit) return "the cluster ended split";
  if (run.overloaded) return `${overload(run, scenario)}`;
  const settle = `${formatDuration(scenario.measure.settle)} (\`measure.settle\`)`;
  const recurring = recurringToEnd(run, scenario, scenario.measure.settle);
  if (recurring !== null) return recurring;
  if (undisturbedTime(run) > scenario.measure.settle)
    return `no ${settle} passed without a pending suspicion or a change of some node's view`;
  return `the run is too short, with ${formatDuration(undisturbedTime(run))} left to show ${settle} without a change; ${moreTimeToSettle(run, scenario)}`;
}

/** A fault that was seen to disturb the cluster, and never leaves it the time `needed` to settle. */
function recurringToEnd(run: Measurements, scenario: ReportedScenario, needed: number): string | null {
  const series = scenario.faults.find((fault, source) => {
    const repetitions = run.faults.filter(({ impact }) => impact?.source === source);
    // A few may only have coincided with another fault.
    const noticed = repetitions.filter(({ impact }) => actionOf(fault) === "stops" || impact?.detection.time !== null);
    return noticed.length > repetitions.length / 2 && recursWithin(needed, fault, run);
  });
  return series ? `the ${nounOf(series)} ${"times" in series ? "recurred" : "went on"} until the end` : null;
}

function recursWithin(span: number, fault: Fault, { endTime }: Measurements): boolean {
  if (!("times" in fault)) return fault.until >= endTime;
  return fault.every !== null && fault.every <= span && fault.at + fault.times * fault.every >= endTime;
}

/** Settling counts from the last fault, however harmless, so a longer run is no use while one keeps recurring. */
function moreTimeToSettle(run: Measurements, scenario: ReportedScenario): string {
  return scenario.faults.some((fault) => recursWithin(scenario.measure.settle, fault, run))
    ? "end the recurring faults earlier (`until`)"
    : longerRun(run, scenario);
}

/** How long the run went on after full membership and the last fault. */
function undisturbedTime({ faults, membership, endTime }: Measurements): number {
  return endTime - faults.reduce((last, { from, to }) => Math.max(last, to ?? from), membership.time ?? 0);
}

function unrestOf(run: Measurements, scenario: ReportedScenario): string {
  const { connections, faults } = run;
  const { settle } = scenario.measure;
  if (run.lastingSplit || (run.isSplit && faults.length > 0)) return "the cluster ended split";
  const saturated = overload(run, scenario);
  if (saturated !== null) return saturated;
  const expired = run.nodesAtEnd?.sentinelExpired ?? null;
  if (expired !== null && scenario.cluster.overlay === undefined)
    return `the sentinel expired at ${formatDuration(expired)}, so all nodes keep looking for peers; ${whyNoSentinel(expired, run, scenario)}`;
  const needed = settle + (faults.length > 0 ? 2 * scenario.network.keepalive.silence : 0);
  const recurring = recurringToEnd(run, scenario, needed);
  if (recurring !== null) return recurring;
  if (lacksSentinel(run, scenario) && searchesForSentinel(run, scenario))
    return "no node publishes the sentinel, so all go on looking for peers; `cluster.autoSentinel: true` publishes it";
  if (undisturbedTime(run) <= needed)
    return `the run ended before they had been quiet for ${formatDuration(settle)}; ${moreTimeToSettle(run, scenario)}`;
  const found = lostPackets(run, scenario) ?? policyAtWork(run, scenario, livePartsOf(run) > 1);
  if (found !== null) return found;
  const changes = (["refused", "forwarded", "tightened", "culled", "failed"] as const).map((name) => ({
    name,
    count: connections[name],
  }));
  const { name, count } = changes.reduce((a, b) => (b.count > a.count ? b : a));
  const most = `${countOf(count, "connection")} ${name === "failed" ? "" : count === 1 ? "was " : "were "}${name}`;
  return `${most}, with no pause as long as \`measure.settle\` (${formatDuration(settle)})`;
}

function ofSeeds(count: number, all: number): string {
  return all === 1 ? "" : ` in ${count} of ${all} seeds`;
}

/** Why deliveries were missed, from what lay on the way of one of them. Without evidence, it says who missed what. */
function causeOfMisses(run: Measurements, scenario: ReportedScenario): string {
  const miss = run.dissemination.account?.misses[0];
  if (miss === undefined) return obstacleOf(run, scenario);
  const lacked = `node ${miss.node} never got ${formatUpdate(miss)}`;
  const found =
    directCauseOf(run, scenario) ??
    deadLinks(run, scenario, dueAt(miss, run)) ??
    evidenceOf(miss, lacked, run, scenario);
  if (found !== null) return found;
  // What broke connections or views lay on the way of all updates. Without either, a split only restates the faults.
  const isApart = (run.isSplit && isCockroachRun(run)) || (scenario.cluster.descriptors && !run.membership.complete);
  const apart = isApart ? evidentObstacle(run, scenario, dueAt(miss, run)) : null;
  if (apart !== null) return apart;
  if (miss.reason === "startedLater") return whyNotCaughtUp(miss, run, scenario);
  if (miss.writers !== undefined) return `${lacked}, a key that ${miss.writers} nodes write`;
  if (miss.publishedAt < (run.membership.time ?? 0)) return `${lacked}, published before all nodes knew each other`;
  return run.policy === undefined ? lacked : obstacleOf(run, scenario, dueAt(miss, run));
}

/** The lost copies or the fault that the run recorded on the way of a delivery; null for neither. */
function evidenceOf(miss: Miss, lacked: string, run: Measurements, scenario: ReportedScenario): string | null {
  const faults = faultsAt(miss.faults, run);
  const [fault] = faults;
  if (miss.lostCopies !== undefined) {
    const { count, from, to } = miss.lostCopies;
    const lost = count === 1 ? "the copy" : `${formatCount(count)} copies on its way, the first`;
    const drops = run.queueing?.drops ? `; ${formatQueueing(run.queueing, scenario)}` : "";
    return `${lacked}: the network lost ${lost} from node ${from} to node ${to}${fault ? `, during the ${fault.words}` : drops}`;
  }
  if (fault === undefined) return null;
  if (faults.every((one) => actionIn(one, scenario) === "skews")) return formatExpiry(miss, faults);
  const onlyDelays = faults.every((one) => actionIn(one, scenario) === "slows");
  const loss = onlyDelays ? lostPackets(run, scenario) : null;
  if (loss !== null) return loss;
  const isOutage = faults.every((one) => actionIn(one, scenario) === "stops");
  if (faults.every(({ to }) => to === null) && !isOutage && !onlyDelays) return lasted(faults, scenario);
  const isStranded = fault.impact?.cutOff?.atEnd.some((node) => node === miss.node || node === miss.origin);
  const stranded =
    isStranded && faults.length === 1 ? strandedByFault(run, scenario, run.endTime, [fault], miss) : null;
  if (stranded !== null) return stranded;
  // A node's own outage does not explain why it got nothing after its return.
  if (isOutage && miss.reason === "startedLater" && (fault.to !== null || !run.isSplit)) return null;
  const end = formatEnd(miss);
  return end
    ? `${formatFaults(faults)} held up ${formatUpdate(miss)} until ${end}`
    : `${lacked}, whose way was ${fault.impact?.detection.severs ? "blocked" : "hindered"} by ${formatFaults(faults)}`;
}

function formatExpiry(miss: Miss, inTheWay: readonly FaultMeasurement[]): string {
  const during = inTheWay.length > 0 ? `, during ${formatFaults(inTheWay)}` : "";
  return `${formatUpdate(miss)} expired before it reached node ${miss.node} (\`ttl\`)${during}`;
}

function formatEnd({ ended, origin }: Miss): string | null {
  if (ended === undefined) return null;
  const at = formatDuration(ended.at);
  return ended.by === "expired"
    ? `it expired at ${at} (\`ttl\`)`
    : `its only holder, node ${origin}, went down at ${at}`;
}

function whyNotCaughtUp(miss: Miss, run: Measurements, scenario: ReportedScenario): string {
  const [own, ofOrigin] = [miss.node, miss.origin].map((node) =>
    outagesOf(node, run, scenario).find(({ to }) => to === null || to > miss.publishedAt),
  );
  const what = `node ${miss.node} ${own ? "restarted" : "started"} after ${formatUpdate(miss)}, and no peer sent it then`;
  if (ofOrigin === undefined) return what;
  return `${what}; its publisher, node ${miss.origin}, lost it in the ${ofOrigin.words}, and did not publish it again`;
}

/** The faults in which a node lost its memory. */
function outagesOf(node: number, run: Measurements, { faults }: ReportedScenario) {
  return run.faults.filter(({ impact }) => {
    const fault = faults[impact?.source ?? -1];
    return fault && actionOf(fault) === "stops" && !keepsMemory(fault) && impact?.nodes.includes(node);
  });
}

/** A cause that lies with the updates or their load, whatever the state of the cluster; null for none. */
function directCauseOf(run: Measurements, scenario: ReportedScenario): string | null {
  const miss = run.dissemination.account?.misses[0];
  if (miss === undefined || miss.reason === "cutOff") return null;
  // A queue that never drains loses updates whether or not a fault coincides with the first of them.
  const isInTransit = ["overdue", "late", "expired"].includes(miss.reason) && !run.isSplit;
  const backlog = isInTransit ? formatQueueOverload(run, scenario) : null;
  if (backlog !== null) return backlog;
  const inTheWay = faultsAt(miss.faults, run);
  if (miss.reason === "late") {
    const why = inTheWay.length > 0 ? `, held up by ${formatFaults(inTheWay)}` : "";
    return `${formatUpdate(miss)} reached node ${miss.node} after \`measure.deadline\`${why}`;
  }
  const isBacklogged = miss.reason === "saturated" && !inTheWay.some(({ impact }) => impact?.detection.severs);
  const found = formatOversized(run, scenario) ?? (isBacklogged ? overload(run, scenario) : null);
  if (found !== null || run.isSplit) return found;
  if (miss.reason === "expired") return formatExpiry(miss, inTheWay);
  if (miss.reason !== "originDown") return null;
  const fault = run.faults.find(({ from, impact }) => from >= miss.publishedAt && impact?.nodes.includes(miss.origin));
  const how = fault === undefined ? "" : ` (${fault.words})`;
  return `node ${miss.origin} went down${how} before it had passed on ${formatUpdate(miss)}`;
}

/** When a delivery became overdue. For a node that was down, the time runs from its return. */
function dueAt({ publishedAt, node, reason }: Miss, { faults, dissemination, endTime }: Measurements): number {
  const returned = faults.findLast(
    ({ to, impact }) => to !== null && impact?.detection.severs && impact.nodes.includes(node),
  )?.to;
  return (
    Math.max(publishedAt, returned ?? (reason === "startedLater" ? endTime : 0)) +
    (dissemination.account?.deadline ?? 0)
  );
}

function formatUpdate({ key, publishedAt }: Miss): string {
  return `the update of ${JSON.stringify(key)} at ${formatDuration(publishedAt)}`;
}

function whyNoSentinel(expired: number, run: Measurements, scenario: ReportedScenario): string {
  const { cluster, faults } = scenario;
  if (hasFirstRange(scenario) && (hasSeveralSites(cluster.places) || faults.some(isCut)))
    return "no node has since taken the first range's lease, which needs a majority of its replicas";
  if (!cluster.autoSentinel) return "too few of its publishers are left (`rangeReplicas` in `workload`)";
  return isNearEnd(expired, run, scenario)
    ? `the run ended before another node took it over; ${longerRun(run, scenario)}`
    : "no other node has taken it over";
}
