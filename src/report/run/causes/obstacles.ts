import { second, type Time } from "../../../kernel/time.ts";
import { formatCount, formatDuration, formatPercent } from "../../../kernel/units.ts";
import { namesOf } from "../../../measure/faults/fault-words.ts";
import { Components } from "../../../measure/impact/components.ts";
import type { FaultMeasurement, Measurements } from "../../../measure/measurements.ts";
import { isCockroachRun } from "../../../measure/measurements.ts";
import type { Miss } from "../../../measure/updates/account.ts";
import type { DeadRoutes } from "../../../measure/world/dead-routes.ts";
import { connectedComponents } from "../../../measure/world/paths.ts";
import { overheadOf } from "../../../network/tcp/overhead.ts";
import { strandedMembers } from "../../../scenario/cluster/founder.ts";
import { formatIds } from "../../../scenario/cluster/node-words.ts";
import { fixedJoinList } from "../../../scenario/cluster/settings.ts";
import { actionOf, type FaultAction } from "../../../scenario/faults/kinds.ts";
import { keepsMemory } from "../../../scenario/faults/settings.ts";
import { isLossy } from "../../../scenario/network/rates.ts";
import { isProgram } from "../../../scenario/protocol/settings.ts";
import { formatShare } from "../../delivery.ts";
import { andList, countOf } from "../../format.ts";
import type { ReportedScenario } from "../reported-scenario.ts";
import { policyAtWork, policyStoppedDialling } from "./policy-causes.ts";
import { isNearEnd, lastProgress, longerRun } from "./progress.ts";
import { counterOf } from "./remarks.ts";
import { formatQueueing, nameOfSaturated } from "./unfinished.ts";

/**
 * A cause that the run gives evidence for, with the setting behind it; null without evidence. `onset` is when the
 * trouble began, which no later fault can have caused.
 */
type Obstacle = (run: Measurements, scenario: ReportedScenario, onset: Time) => string | null;

/** What kept nodes from knowing each other. Without evidence of a cause, it says what the run does show. */
export function obstacleOf(run: Measurements, scenario: ReportedScenario, onset = membershipOnset(run)): string {
  if (run.nodesAtEnd?.allStarted && run.nodesAtEnd.down === run.nodes) return "every node was down (`faults`)";
  const found = evidentObstacle(run, scenario, onset);
  if (found !== null) return found;
  const end = formatDuration(run.endTime);
  const advice = isStillSpreading(run) ? `; ${longerRun(run, scenario)}` : "";
  if (!isCockroachRun(run)) {
    const deaths = run.protocol?.views?.falseDeaths ?? 0;
    const declared = deaths === 0 ? "" : `, after live nodes had been declared dead ${countOf(deaths, "time")}`;
    const known = formatShare(run.membership.series.at(-1)?.share ?? 0);
    return `${run.membership.complete ? "the run ended" : `nodes knew ${known} of the members`} at ${end}${declared || advice}`;
  }
  const connected = `all live nodes were connected when the run ended at ${end}`;
  if (run.policy === undefined) return connected + advice;
  const holding = `${connected}; the policy decides when infos are passed on (\`dueAt\`, \`longestWait\`)`;
  return policyAtWork(run, scenario, false) ?? holding;
}

/** The first cause that the run gives evidence for. Those that a longer run would not remove are tried first. */
export function evidentObstacle(
  run: Measurements,
  scenario: ReportedScenario,
  onset = membershipOnset(run),
): string | null {
  const ofOverlay = [
    noPath,
    deadLinks,
    permanentSplit,
    lastingCut,
    slowPaths,
    apartByPolicy,
    lateStart,
    overload,
    noSentinel,
  ];
  const obstacles: readonly Obstacle[] = isCockroachRun(run)
    ? [...ofOverlay, strandedByFault, lostPackets, slowJoining, noticedFault, overflow, splitOverlay]
    : [
        deadLinks,
        permanentSplit,
        lastingSplit,
        lateStart,
        overload,
        failedJoins,
        healingViews,
        purgedPeers,
        noticedFault,
        overflow,
        lostSeeds,
        addressConflicts,
        unhealedViews,
      ];
  for (const obstacle of obstacles) {
    const found = obstacle(run, scenario, onset);
    if (found !== null) return found;
  }
  return null;
}

/** When membership was lost for good or, if it was never complete, had stopped growing. */
function membershipOnset({ membership: { complete, changes, series }, endTime }: Measurements): Time {
  if (complete || series.length === 0) return endTime;
  const stalled = series.reduce((a, b) => (b.share > a.share ? b : a)).time + standstill;
  return changes.at(-1)?.time ?? stalled;
}

/** Undefined in a report that is too old to tell, and for a fault that a test added. */
export function actionIn({ impact }: FaultMeasurement, { faults }: ReportedScenario): FaultAction | undefined {
  const source = faults[impact?.source ?? -1];
  return source && actionOf(source);
}

/** With the later repetitions of each. */
function begunBy({ faults }: Measurements, onset: Time): FaultMeasurement[] {
  const seriesOf = ({ impact, words }: FaultMeasurement): string => `${impact?.source} ${words}`;
  const begun = new Set(faults.filter(({ from }) => from <= onset).map(seriesOf));
  return faults.filter((fault) => begun.has(seriesOf(fault)));
}

/** Whether nothing is overdue, and membership was still changing when the run ended. */
function isStillSpreading({ membership: { series }, dissemination, endTime, lastingSplit }: Measurements): boolean {
  return !lastingSplit && dissemination.incomplete === 0 && endTime - (series.at(-2)?.time ?? 0) < standstill;
}

/** memberlist's nodes whose seeds were not up, and whose next attempt comes after the end. */
function failedJoins(run: Measurements, { protocol }: ReportedScenario) {
  const count = counterOf(run, "failedJoins");
  const retry = "options" in protocol ? Number(protocol.options.joinRetryInterval) : Number.NaN;
  if (count === 0 || run.membership.time !== null || !(retry === 0 || retry >= run.endTime)) return null;
  return `${countOf(count, "join")} reached no seed, with no retry before the end (\`protocol.joinRetryInterval\`)`;
}

/** A seed that returns while no other is up has nobody to rejoin, and founds a second cluster. */
function lostSeeds(run: Measurements, { cluster: { join, overlay, descriptors }, faults, protocol }: ReportedScenario) {
  // A module that reports no membership need not join anybody.
  if (!descriptors && "options" in protocol && !isProgram(protocol)) return null;
  if (overlay !== undefined || "dns" in join || run.membership.complete || isStillSpreading(run)) return null;
  const outages = run.faults.flatMap(({ from, to, impact }) => {
    const fault = faults[impact?.source ?? -1];
    if (!impact || !fault || actionOf(fault) !== "stops" || keepsMemory(fault)) return [];
    return impact.nodes.map((node) => ({ node, from: from - (fault.kind === "stop" ? fault.drain : 0), to }));
  });
  const isDown = (id: number, time: number) =>
    outages.some(({ node, from, to }) => node === id && from <= time && time <= (to ?? time));
  for (const { node, to } of outages) {
    const seeds = join.kind === "nodes" ? join.nodes : join.kind === "lists" ? join.lists[node - 1] : undefined;
    if (to === null || !seeds?.length || !seeds.every((seed) => isDown(seed, to))) continue;
    const why =
      seeds.length > 1
        ? `its seeds, nodes ${formatIds(seeds, 3)}, were down together`
        : `its only seed ${seeds[0] === node ? "is itself" : "was down"}`;
    return `node ${node} returned at ${formatDuration(to)} with nobody to join, since ${why}; name more seeds in \`cluster.join\`, or use \`{ dns: all }\``;
  }
  return null;
}

/** memberlist's sides of a long partition have forgotten each other when it heals. */
function purgedPeers(run: Measurements, { protocol }: ReportedScenario) {
  const { complete, series } = run.membership;
  const hasShrunk = series.some(({ share }, at) => share < (series[at - 1]?.share ?? 0));
  if (!("options" in protocol) || complete || !hasShrunk) return null;
  const { rejoinInterval, reconnectInterval, gossipToTheDeadTime, delegate } = protocol.options;
  if (rejoinInterval !== 0 || reconnectInterval !== 0) return null;
  const lastChange = run.membership.changes.at(-1)?.time ?? 0;
  const cut = run.faults.findLast(({ from, to, impact }) => {
    const isLong = to !== null && to - Math.max(from, lastChange) > Number(gossipToTheDeadTime);
    return isLong && impact?.detection.severs && impact.nodes.length === 0;
  });
  const remedy = delegate === "serf" ? "use the preset `serf-lan`, which reconnects" : "set `protocol.rejoinInterval`";
  return cut === undefined
    ? null
    : `the ${cut.words} outlasted \`protocol.gossipToTheDeadTime\`, after which nobody contacts a dead member; ${remedy}`;
}

/** Membership was lost during a cut, and did not return with the network. */
function unhealedViews({ membership: { complete, changes }, faults, endTime }: Measurements) {
  const lost = changes.at(-1)?.time;
  if (complete || lost === undefined) return null;
  const cut = faults.findLast(
    ({ from, to, impact }) => from <= lost && lost <= (to ?? 0) && impact?.detection.severs && !impact.nodes.length,
  );
  const lastEnd = faults.findLast(({ to, impact }) => to !== null && impact?.source === cut?.impact?.source)?.to;
  return cut && lastEnd
    ? `nodes dropped each other during the ${cut.words}, and some were still missing ${formatDuration(endTime - lastEnd)} after it`
    : null;
}

/** Views that came together after the end lacked only time, but that would bring back no lost update. */
function healingViews(run: Measurements, scenario: ReportedScenario) {
  const found = run.lastingSplit === 0 && !run.isSplit ? unhealedViews(run) : null;
  return found && run.dissemination.incomplete === 0 ? `${found}; ${longerRun(run, scenario)}` : found;
}

function addressConflicts(run: Measurements) {
  const count = counterOf(run, "addressConflicts");
  return count === 0 || run.membership.complete
    ? null
    : `peers rejected a restarted node's new address ${countOf(count, "time")}, since they still listed its name at the old one (\`protocol.deadNodeReclaimTime\`, \`randomizeNodeName\`)`;
}

/** For a lone outage in a cluster with connections, `strandedByFault` says more. */
function permanentSplit(run: Measurements, scenario: ReportedScenario, onset: Time) {
  const faults = faultsAt(run.splitBy, run);
  const isOneOutage = faults.length === 1 && faults.every((fault) => actionIn(fault, scenario) === "stops");
  if (faults.length === 0 || faults.some(({ from }) => from > onset) || (isOneOutage && isCockroachRun(run)))
    return null;
  return lasted(faults, scenario);
}

function lastingSplit(run: Measurements, scenario: ReportedScenario, onset: Time) {
  const isCutting = (fault: FaultMeasurement) =>
    fault.to === null && fault.impact?.detection.severs && actionIn(fault, scenario) !== "stops";
  const cut = run.isSplit ? begunBy(run, onset).find(isCutting) : undefined;
  return cut === undefined ? null : lasted([cut], scenario);
}

export function lacksSentinel({ bytes }: Measurements, { cluster, workload }: ReportedScenario): boolean {
  if (cluster.overlay !== undefined || cluster.autoSentinel || workload.some((item) => "use" in item)) return false;
  const named = workload.flatMap((item) => ("infos" in item ? item.infos : []));
  return (
    !workload.some((item) => "module" in item) && ![...named, ...bytes.infosByKey].some(({ key }) => key === "sentinel")
  );
}

/** Why a split that the run recorded was there from the start. */
function noPath({ nodes, nodesAtEnd, isSplit }: Measurements, { cluster: { overlay, join, start } }: ReportedScenario) {
  if ((nodesAtEnd?.clusters ?? 1) > 1) return "the nodes belong to different clusters (`cluster` in `cluster.groups`)";
  if (!isSplit && !nodesAtEnd?.withoutId) return null;
  if (overlay !== undefined) {
    const parts = partsOf(overlay.connections, nodes);
    return parts > 1 ? `\`cluster.overlay\` has ${parts} parts with no connection between them` : null;
  }
  if (join.kind === "nodes" && join.nodes.length === 0) return "`cluster.join` gives no node an address to dial";
  if (join.kind !== "lists") return null;
  const known = join.lists.flatMap((list, index) => list.map((id) => [index + 1, id] as const));
  const parts = partsOf(known, nodes);
  if (parts > 1) return `the join lists make ${parts} groups of nodes that do not know each other (\`cluster.join\`)`;
  if (start.ids === "at-start") return null;
  const stranded = strandedMembers(idsUpTo(nodes), join.lists);
  return stranded.length === 0
    ? null
    : `the join lists of nodes ${formatIds(stranded, 3)} do not lead to the cluster (\`cluster.join\`)`;
}

/** A partition, a link that is down, or a pause. */
function lastingCut(run: Measurements, scenario: ReportedScenario, onset: Time) {
  const cut = begunBy(run, onset).find((fault) => {
    const action = fault.to === null && actionIn(fault, scenario);
    return action === undefined || action === "pauses" || (action === "cuts" && fault.impact?.cutOff?.atEnd.length);
  });
  return cut === undefined ? null : lasted([cut], scenario);
}

/** A lasting fault that leaves a path, but made nodes give up on each other. */
function noticedFault(run: Measurements, scenario: ReportedScenario, onset: Time) {
  const noticed = begunBy(run, onset).filter((fault) => {
    const { from, to, impact } = fault;
    if (to !== null || impact === undefined || (impact.detection.severs && impact.nodes.length > 0)) return false;
    // A fault that precedes all views is not watched.
    if (impact.detection.by === "nothing") return (run.protocol?.views?.suspicions ?? 0) > 0;
    // A wrong clock can let descriptors expire without breaking any connection.
    const expires = actionIn(fault, scenario) === "skews" && isCockroachRun(run) && (run.membership.time ?? 0) <= from;
    return impact.detection.time !== null || expires;
  });
  return noticed.length === 0 ? null : lasted(noticed, scenario);
}

export function faultsAt(indices: readonly number[] | undefined, { faults }: Measurements): FaultMeasurement[] {
  return (indices ?? []).flatMap((index) => faults[index] ?? []);
}

/** As in "the crash of node 1 and the pause of node 2". */
export function formatFaults(faults: readonly FaultMeasurement[]): string {
  return andList([...new Set(faults.map(({ words }) => `the ${words}`))]);
}

export function lasted(faults: readonly FaultMeasurement[], scenario: ReportedScenario): string {
  const index = faults.length === 1 ? faults[0]?.impact?.source : undefined;
  const source = scenario.faults[index ?? -1];
  const isEndless = source !== undefined && "for" in source && source.for === Number.POSITIVE_INFINITY;
  const verb = source !== undefined && "every" in source && source.every !== null ? "recurred" : "lasted";
  return `${formatFaults(faults)} ${verb} until the end${isEndless ? `; \`faults.${index}.for\` would end it` : ""}`;
}

function slowPaths({ connections }: Measurements, { network }: ReportedScenario) {
  const { latency, connectTimeout, keepalive } = network;
  const latencies = latency.kind === "rows" ? latency.rows.flat() : [latency.values.max ?? 0];
  const roundTrip = 2 * latencies.reduce((a, b) => Math.max(a, b), 0);
  const trips = `round trips of up to ${formatDuration(roundTrip)}`;
  const steps = overheadOf(network.transport).handshake.length;
  if (connections.failed > 0 && steps * roundTrip >= connectTimeout)
    return `the handshake's ${steps} ${trips} exceed \`network.connectTimeout\` (${formatDuration(connectTimeout)})`;
  return connections.closed + connections.failed > 0 && roundTrip + keepalive.heartbeat > keepalive.silence
    ? `${trips} make healthy connections exceed \`network.keepalive.silence\` (${formatDuration(keepalive.silence)})`
    : null;
}

/** Links that lose every packet, with the lasting faults that took away the way around them. */
export function deadLinks(run: Measurements, scenario: ReportedScenario, onset: Time): string | null {
  if (run.deadRoutes === undefined) return null;
  const where = formatDeadRoutes(run.deadRoutes.routes, scenario);
  if (!run.deadRoutes.needsFaults) return `every packet was lost ${where}`;
  const faults = begunBy(run, onset).filter(({ to, impact }) => to === null && impact?.detection.severs);
  return faults.length === 0
    ? null
    : `every packet was lost ${where}, and after ${formatFaults(faults)} there was no way around`;
}

function formatDeadRoutes(routes: DeadRoutes["routes"], { network }: ReportedScenario): string {
  if (network.loss === 1 && network.limits.every(({ loss }) => loss === null)) return "(`network.loss`)";
  const all = new Set(routes.map(String));
  const [first, ...others] = routes.flatMap(([from, to]) => {
    const [a, b] = [network.sites[from], network.sites[to]];
    if (!all.has(`${to},${from}`)) return `from ${a} to ${b}`;
    return from === to ? `within ${a}` : from < to ? `between ${a} and ${b}` : [];
  });
  const rest = others.length === 0 ? "" : ` and on ${countOf(others.length, "other route")}`;
  return `${first}${rest} (\`loss\` in \`network\`)`;
}

/** Connections that failed while TCP had to send much of its data again. */
export function lostPackets({ connections, bytes: { wire } }: Measurements, { network }: ReportedScenario) {
  const [broken, share] = [connections.failed + connections.closed, wire.retransmitted / wire.total];
  if (broken === 0 || !(share >= 0.1) || !isLossy(network)) return null;
  const setting = network.loss > 0 ? "`network.loss`" : "`network.links` or `network.sites`";
  return `${countOf(broken, "connection")} failed or closed while ${formatPercent(share)} of the bytes were retransmissions (${setting})`;
}

function apartByPolicy(run: Measurements, scenario: ReportedScenario) {
  const parts = livePartsOf(run);
  if (run.policy === undefined || parts <= 1 || run.nodesAtEnd?.allStarted === false) return null;
  const idle = "no node is dialling any other (the policy's `peers`, `bootstraps`, `bootstrapsAt`)";
  const why = policyAtWork(run, scenario, true) ?? (policyStoppedDialling(run, scenario) ? idle : null);
  return why === null ? null : `at the end the connections form ${parts} separate parts; ${why}`;
}

function noSentinel(run: Measurements, scenario: ReportedScenario) {
  return lacksSentinel(run, scenario) && run.nodesAtEnd?.withoutId !== 0 && run.nodesAtEnd?.allStarted !== false
    ? "no node publishes the sentinel, by which nodes know that they are connected; `cluster.autoSentinel: true` publishes it"
    : null;
}

function lateStart(run: Measurements, scenario: ReportedScenario) {
  return run.nodesAtEnd?.allStarted === false
    ? `some nodes had not started by the end (\`cluster.start.within\`, \`startDelay\`); ${longerRun(run, scenario)}`
    : null;
}

/** `miss`: the delivery that this is to explain, if any. */
export function strandedByFault(
  run: Measurements,
  scenario: ReportedScenario,
  onset: Time,
  among = run.faults,
  miss?: Miss,
) {
  const suspects = among.filter(({ impact }) => impact?.cutOff?.atEnd.length);
  // A fixed topology heals when a fault ends, so the one that lasted longest into the run is to blame.
  const severing = scenario.cluster.overlay ? suspects.filter(({ impact }) => impact?.detection.severs) : [];
  const endOf = ({ to }: FaultMeasurement): Time => to ?? run.endTime + 1;
  const splitting = faultsAt(run.splitBy, run).findLast((fault) => suspects.includes(fault));
  const fault = splitting ?? severing.toSorted((a, b) => endOf(a) - endOf(b)).at(-1) ?? suspects.at(-1);
  if (fault === undefined || (fault.to === null && fault.impact?.detection.severs === false)) return null;
  const cutOff = fault.impact?.cutOff?.atEnd ?? [];
  // A bare name, such as "b", cannot open a clause.
  const named = (nodes: readonly number[]) =>
    namesOf(scenario)
      .nodes(nodes)
      .replace(/^(?!nodes? \d|all nodes$|\S+ \(node )/, "all of ");
  const who = named(cutOff);
  if (fault.from > onset) return null;
  const beyond = miss === undefined ? [] : beyondPublisher(miss, cutOff, run);
  const apart =
    beyond.length === 0
      ? `${who} stayed cut off`
      : `${named(beyond)} stayed cut off from the publisher, node ${miss?.origin},`;
  const what = `${apart} after the ${fault.words}`;
  const changed = fault.to ?? fault.from;
  if (fault.to === null && scenario.cluster.overlay !== undefined)
    return `${what}, and \`cluster.overlay\` has no other path`;
  const since = formatDuration(run.endTime - changed);
  if (isNearEnd(changed, run, scenario))
    return `${what}, and the run ended ${since} later; ${longerRun(run, scenario)}`;
  return `${what}, for the remaining ${since}${formatJoinLists(cutOff, run, scenario, beyond.length > 0)}`;
}

/**
 * If the publisher is among the few that are `cutOff`, it is the others who miss its update. None if it is not, or if
 * updates come from all sides, since then every side misses some.
 */
function beyondPublisher({ origin, node, reason }: Miss, cutOff: readonly number[], run: Measurements): number[] {
  if (!cutOff.includes(origin) || (cutOff.includes(node) && reason !== "cutOff")) return [];
  if (!run.workload?.sources || run.workload.sources > cutOff.length) return [];
  const edges = new Set(run.connections.overlay.edges.flatMap(([a, b]) => [`${a} ${b}`, `${b} ${a}`]));
  const parts = connectedComponents(cutOff, (a, b) => edges.has(`${a} ${b}`));
  const left = new Set([...cutOff.filter((id) => parts.get(id) === parts.get(origin)), ...downAtEnd(run)]);
  return idsUpTo(run.nodes).filter((id) => id === node || !left.has(id));
}

function downAtEnd({ faults }: Measurements): number[] {
  return faults.flatMap(({ to, impact }) => (to === null && impact?.detection.severs ? impact.nodes : []));
}

/** Whom these nodes were told to dial, with advice if that cannot lead them back. Empty if it is not known. */
function formatJoinLists(
  cutOff: readonly number[],
  run: Measurements,
  { cluster }: ReportedScenario,
  mustName: boolean,
): string {
  const { join, overlay, descriptors } = cluster;
  if (overlay !== undefined || join.kind === "random" || "dns" in join) return "";
  const listed = [...new Set(cutOff.flatMap((id) => fixedJoinList(join, id, run.nodes)))].sort((a, b) => a - b);
  const useless = new Set([...cutOff, ...downAtEnd(run)]);
  // With complete membership, they have learnt every other address too.
  const isDeadEnd = listed.every((id) => useless.has(id)) && !(descriptors && run.membership.complete);
  const [one, several] = mustName
    ? [`the join list of node ${cutOff[0]} has`, `the join lists of nodes ${formatIds(cutOff, 3)} have`]
    : ["its join list has", "their join lists have"];
  const lists = cutOff.length === 1 ? one : several;
  const nodes = `${isDeadEnd ? "only " : ""}${listed.length === 1 ? "node" : "nodes"} ${formatIds(listed, 3)}`;
  return `; ${lists} ${listed.length === 0 ? "no node" : nodes}${isDeadEnd ? ", so name more nodes in `cluster.join`" : ""}`;
}

/** While a cluster is still forming, membership grows at least this often: nodes redial every second or two. */
const standstill = 3 * second;

const startTogether = "`cluster.start: { listen: early, ids: at-start }`";

function slowJoining(run: Measurements, scenario: ReportedScenario) {
  const { join, overlay } = scenario.cluster;
  const waiting = run.nodesAtEnd?.withoutId ?? 0;
  if (waiting === 0) return null;
  const chain = overlay !== undefined ? "`cluster.overlay`" : `\`cluster.join: ${join.kind}\``;
  const why =
    overlay === undefined && join.kind === "nodes"
      ? ""
      : `, since a node gets one only through a peer that has joined, and ${chain} makes them wait for each other`;
  const count = `${formatCount(waiting)} of ${countOf(run.nodes, "node")} had no id yet`;
  return `${count}${why}; ${whileForming(run, scenario, `set ${startTogether}`)}`;
}

/** The remedies for a cluster that has not formed, of which a longer run is one only while it makes progress. */
function whileForming(run: Measurements, scenario: ReportedScenario, ...remedies: string[]): string {
  const progress = lastProgress(run);
  return isNearEnd(progress, run, scenario)
    ? [...remedies, longerRun(run, scenario)].join(", or ")
    : [`the cluster stopped growing at ${formatDuration(progress)}`, ...remedies].join("; ");
}

export function overload(run: Measurements, scenario: ReportedScenario): string | null {
  const worst = run.saturated?.[0];
  if (worst === undefined) return null;
  if (run.overloaded) return `${nameOfSaturated(worst, scenario)} cannot keep up with the workload`;
  const dropped = worst.kind === "processor" ? null : overflow(run, scenario);
  return dropped ?? `${nameOfSaturated(worst, scenario)} was saturated`;
}

function overflow({ queueing }: Measurements, scenario: ReportedScenario) {
  return queueing?.drops ? formatQueueing(queueing, scenario) : null;
}

function splitOverlay(run: Measurements, scenario: ReportedScenario) {
  const { connections } = run;
  const parts = livePartsOf(run);
  if (parts <= 1) return null;
  const what = `at the end the connections form ${parts} separate parts, after ${countOf(connections.failed, "failed dial")}`;
  const { join, start, overlay } = scenario.cluster;
  if (run.policy !== undefined) return `${what}; the policy has not joined them (\`peers\`, \`bootstraps\`)`;
  if (connections.failed > 0 && start.listen === "at-start")
    return `${what}; nodes dial peers that have not started, unless ${startTogether} is set`;
  const mayBeApart = overlay === undefined && join.kind === "random";
  return `${what}; ${whileForming(run, scenario, ...(mayBeApart ? ["name more nodes in `cluster.join`"] : []))}`;
}

/** `edges` has what servers hold, and so may include connections whose clients have given up or are down. */
export function livePartsOf({ connections, nodes, nodesAtEnd, isSplit }: Measurements): number {
  return Math.max(partsOf(connections.overlay.edges, nodes) - (nodesAtEnd?.down ?? 0), isSplit ? 2 : 0);
}

function partsOf(connections: readonly (readonly [number, number])[], nodes: number): number {
  const components = new Components();
  for (const node of idsUpTo(nodes)) components.add(node);
  for (const [a, b] of connections) components.connect(a, b);
  return components.count;
}

function idsUpTo(count: number): number[] {
  return Array.from({ length: count }, (_, index) => index + 1);
}
