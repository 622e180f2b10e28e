import { second } from "../../kernel/time.ts";
import { namedPatterns } from "../../measure/updates/measured-keys.ts";
import { fastRate } from "../../network/fabric/host-queue.ts";
import { hasSeveralSites } from "../../scenario/cluster/settings.ts";
import { isWideTree, outlivesDescriptors } from "../../scenario/cockroach/descriptor-traffic.ts";
import { isLibraryCluster, libraryNodesOf } from "../../scenario/cockroach/library-nodes.ts";
import { hasFirstRange } from "../../scenario/cockroach/range-layout.ts";
import { isPermanent } from "../../scenario/faults/fault-end.ts";
import { isCut } from "../../scenario/faults/kinds.ts";
import { keepsMemory } from "../../scenario/faults/settings.ts";
import { isOf } from "../../scenario/metrics/catalog.ts";
import { lowestRate } from "../../scenario/network/rates.ts";
import { isCockroach, isProgram, isUsersProtocol } from "../../scenario/protocol/settings.ts";
import { protocolTiming } from "../../scenario/protocol/timing.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { isAuto } from "../../scenario/timeline/auto-settings.ts";
import { mayBunchUp, openingsCutAt, rhythmOf } from "../../scenario/timeline/periods.ts";
import { hasOwnCode } from "../../scenario/timeline/warm-up.ts";
import { applicationOf } from "../../scenario/workload/settings.ts";
import type { Baseline } from "./baseline.ts";

/** A wrong result that a release corrected, so that an older baseline may differ for that reason alone. */
export interface Correction {
  readonly since: string;
  /** What `check` says beside such a baseline, with the setting that restores the old result if there is one. */
  readonly reason: string;
  /** The metrics that the same events now give another value; `"events"` if runs take another course. */
  readonly changes: RegExp | "events";
  /** Whether the correction may affect a scenario. Without this test, it may affect any. */
  readonly affects?: (scenario: Scenario) => boolean;
  /** If this test is set, the correction affects only baselines with a run that passes it. */
  readonly affectsRun?: (run: Baseline["runs"][number]) => boolean;
}

const ofSpread = /^(?:dissemination\.|hops\.|bound\.|recovery\.dissemination)/;

const ofDeliveries = /^(?:dissemination\.|catchUp\.|hops\.|bound\.|workload\.overtaken|recovery\.dissemination)/;

const ofExtraTime = new RegExp(`${ofDeliveries.source}|^bytes\\.\\w+Updates?\\b|^steady\\.|^recovery\\.`);

const corrections: readonly Correction[] = [
  {
    since: "0.3.0",
    reason: "deliveries and detections have deadlines, and steady rates span whole periods",
    changes: /^(?:dissemination\.(?!published)|detection\.|steady\.|recovery\.|membership\.|bound\.(?:time|stretch))/,
  },
  {
    since: "0.4.0",
    reason: 'dissemination covers only your own keys (`measure.keys: "*"` restores all)',
    changes: ofSpread,
    affects: (scenario) =>
      scenario.measure.keys === undefined &&
      (namedPatterns(scenario).length > 0 || applicationOf(scenario) !== undefined),
  },
  {
    since: "0.4.0",
    reason: "a run goes on until its open deliveries are decided, and only a value that a node could read is delivered",
    changes: ofSpread,
  },
  {
    since: "0.4.0",
    reason: "the sentinel is published when the workload lacks it (`cluster.autoSentinel: false` turns that off)",
    changes: "events",
    affects: ({ cluster }) => cluster.autoSentinel === true,
  },
  {
    since: "0.4.0",
    reason: "library nodes send less when members come and go, and repair their tree differently",
    changes: "events",
    affects: (scenario) => libraryNodesOf(scenario) !== undefined,
  },
  {
    since: "0.4.0",
    reason:
      "a library node forgets its peers at a restart, as a real one does (`host.persistAddresses: true` keeps them)",
    changes: "events",
    affects: (scenario) => isLibraryCluster(scenario) && !scenario.host.persistAddresses,
  },
  {
    since: "0.4.0",
    reason: "library nodes compress, as real ones do (`network.transport: { compression: none }` turns that off)",
    changes: "events",
    affects: (scenario) => isLibraryCluster(scenario) && scenario.network.transport.compression === "snappy",
  },
  {
    since: "0.4.0",
    reason: "with an application, membership is what `members()` lists",
    // The cold start ends, and steady rates begin, with full membership.
    changes: /^(?:membership|coldStart|steady|recovery)\./,
    affects: (scenario) => applicationOf(scenario) !== undefined,
  },
  {
    since: "0.4.0",
    reason: "library nodes have detected an outage only once `members()` no longer lists the node",
    changes: /^detection\./,
    affects: (scenario) => libraryNodesOf(scenario) !== undefined && scenario.faults.length > 0,
  },
  {
    since: "0.4.0",
    reason: "TCP retransmits and queues as Linux does, after faults and on lossy or thin links",
    changes: "events",
    affects: (scenario) => scenario.faults.length > 0 || hasLossyOrThinLinks(scenario),
  },
  {
    since: "0.4.0",
    reason: "a busy node's timers and connections no longer wait behind its unread messages",
    changes: "events",
    affects: ({ protocol }) => !isCockroach(protocol),
  },
  {
    since: "0.4.0",
    reason: "wire bytes that a fault's `rate` held back count when the fault ends",
    changes: /wire/i,
    affects: ({ faults }) => faults.some((fault) => fault.kind === "degrade" && Number.isFinite(fault.rate)),
  },
  {
    since: "0.4.0",
    reason: "deadlines allow for the rates of a graph's links",
    changes: /^(?:dissemination\.(?!published)|detection\.|steady\.|recovery\.|membership\.)/,
    affects: ({ network }) => network.links?.some(({ rate }) => Number.isFinite(rate)) ?? false,
  },
  {
    since: "0.4.0",
    reason: "programs' small writes follow Nagle's algorithm and the congestion window",
    changes: "events",
    affects: ({ protocol }) => isProgram(protocol),
  },
  {
    since: "0.4.0",
    reason: "programs use UTC and en-US in place of the machine's time zone and locale",
    changes: "events",
    affects: ({ protocol }) => isProgram(protocol),
  },
  {
    since: "0.4.0",
    reason: "programs get SIGTERM from a stop, their own global HTTP agent, and options with placeholders filled in",
    changes: "events",
    affects: ({ protocol }) => isProgram(protocol),
  },
  {
    since: "0.4.0",
    reason: "after a fault, steady rates leave out the library's repairs",
    changes: /^(?:steady\.|recovery\.bytes)/,
    affects: (scenario) => scenario.faults.length > 0 && libraryNodesOf(scenario) !== undefined,
  },
  {
    since: "0.4.0",
    reason: "a dskit node finishes sending its leave before it exits, and has a new name when it returns",
    changes: "events",
    affects: ({ protocol, faults }) => protocol.preset === "dskit" && faults.length > 0,
  },
  {
    since: "0.4.0",
    reason: "Consul agents that start together no longer miss their seeds",
    changes: "events",
    affects: ({ protocol }) => protocol.preset.startsWith("consul"),
  },
  {
    since: "0.4.0",
    reason: "pairs of sites are no longer confused where some sites have no nodes",
    changes: /^bytes\.perSitePair\./,
    affects: ({ cluster: { nodes } }) => nodes.some(({ site }) => site >= nodes.length),
  },
  {
    since: "0.4.0",
    reason: "a shared processor's work counts for a node only while that node is up",
    changes: /^processor\.busy\./,
    affects: ({ host, faults }) => host.processor === "shared" && faults.length > 0,
  },
  {
    since: "0.4.0",
    reason: "a node that keeps its memory counts as down until the last of its overlapping outages ends",
    changes: /^(?:detection\.|membership\.false)/,
    affects: ({ faults }) => faults.some(keepsMemory),
  },
  {
    since: "0.4.0",
    reason: "`recovery.connections` includes the reconnections after a fault during which the cluster had settled",
    changes: /^recovery\.connections/,
    affects: ({ faults }) => faults.length > 0,
  },
  {
    since: "0.4.0",
    reason: "a node that lacks a key no longer has a lower `age` than one that holds it",
    changes: /^age\./,
  },
  {
    since: "0.5.0",
    reason: "a node that is down with `memory: kept` no longer counts as live",
    changes:
      /^(?:dissemination|workload|hops|bound|age|membership|coldStart|settled|steady|detection|recovery|overlay)\./,
    affects: ({ faults }) => faults.some(keepsMemory),
  },
  {
    since: "0.5.0",
    reason: "a cluster has not settled while a suspicion is pending, or an outage is yet to be noticed",
    changes: /^(?:settled\.|steady\.|recovery\.(?:connections|bytes))/,
    affects: ({ protocol, cluster }) => !isCockroach(protocol) && cluster.descriptors,
  },
  {
    since: "0.5.0",
    reason: "dissemination has not recovered from a fault that leaves updates incomplete",
    changes: /^recovery\.dissemination/,
    affects: ({ faults }) => faults.length > 0,
  },
  {
    since: "0.5.0",
    reason:
      'housekeeping no longer stands in for an application that publishes nothing (`measure.keys: "*"` restores it)',
    changes: /^(?:dissemination\.|hops\.|bound\.|recovery\.dissemination|\w+\.perNodeAndUpdate)/,
    affects: (scenario) => scenario.measure.keys === undefined && applicationOf(scenario) !== undefined,
  },
  {
    since: "0.5.0",
    reason: "steady rates span whole periods of your own code's traffic",
    changes: /^(?:steady\.|recovery\.bytes)/,
    affects: (scenario) => applicationOf(scenario) !== undefined || "module" in scenario.protocol,
  },
  {
    since: "0.5.0",
    reason:
      "library nodes follow `locality`, send at once on quiet links, dial less after a fault, and ping with fewer bytes",
    changes: "events",
    affects: (scenario) => libraryNodesOf(scenario) !== undefined,
  },
  {
    since: "0.5.0",
    reason: "the first range's replicas are spread over localities and sites, and its lease follows their majority",
    changes: "events",
    affects: (scenario) =>
      hasFirstRange(scenario) && (hasSeveralSites(scenario.cluster.nodes) || scenario.faults.some(isCut)),
  },
  {
    since: "0.5.0",
    reason: "sites that a latency table lists at 0 share a place (-1 marks a missing value)",
    changes: "events",
    affects: ({ network }) => network.remarkCodes?.some(({ code }) => code === "colocatedSites") ?? false,
  },
  {
    since: "0.6.0",
    reason: "steady rates begin after the last delivery of one-off updates, and are tested on wire bytes",
    changes: /^(?:steady\.|recovery\.bytes)/,
  },
  {
    since: "0.6.0",
    reason: "nodes renew their descriptors, which used to expire in runs of hours",
    changes: "events",
    affects: outlivesDescriptors,
  },
  {
    since: "0.6.0",
    reason: "the deadline allows for a hub that sends every copy over a limited link",
    changes: /^(?:dissemination\.|detection\.|catchUp\.|bound\.)/,
    affects: (scenario) => scenario.cluster.overlay !== undefined && Number.isFinite(lowestRate(scenario)),
  },
  {
    since: "0.6.0",
    reason: "the nodes of an overlay's file are matched to sites and groups by name, not by position",
    changes: "events",
    affects: ({ remarkCodes }) => remarkCodes?.some(({ code }) => code === "joinedByName") ?? false,
  },
  {
    since: "0.6.0",
    reason: "suspecting a peer that a fault has cut off, or declaring it dead, is no false alarm",
    changes: /^membership\.false/,
    affects: ({ faults }) => faults.length > 0,
  },
  {
    since: "0.6.0",
    reason:
      "library nodes form a narrower tree (`incomingSlack: 16` restores it), send fewer stamps, batch for less time, and call the roll less often",
    changes: "events",
    affects: (scenario) => libraryNodesOf(scenario) !== undefined,
  },
  {
    since: "0.6.0",
    reason: "above 2,048 nodes, the diameter is the longest shortest path found",
    changes: /^overlay\.diameter$/,
    affects: ({ cluster }) => cluster.nodes.length > 2048,
  },
  {
    since: "0.6.0",
    reason: "a run waits for the deliveries that a recurring fault holds up at its end",
    changes: ofDeliveries,
    affects: ({ faults }) => faults.some((fault) => "for" in fault && fault.times > 1),
  },
  {
    since: "0.6.0",
    reason: "the growth of a store is the slope of its number of keys, which a short run no longer understates",
    changes: /^readable\.growth/,
    affects: (scenario) => namedPatterns(scenario).length > 0 || applicationOf(scenario) !== undefined,
  },
  {
    since: "0.6.0",
    reason: "the estimated deadline of your own protocol ends before the run gives up waiting",
    changes: /^(?:dissemination\.|catchUp\.|bound\.)/,
    affects: ({ protocol }) => isUsersProtocol(protocol),
  },
  {
    since: "0.6.0",
    reason: "housekeeping values that several nodes publish at one instant stand in for each other",
    changes: ofSpread,
    affects: (scenario) => isCockroach(scenario.protocol) && scenario.faults.length > 0,
  },
  {
    since: "0.6.0",
    reason: "nodes whose views stay split are not connected",
    changes: /^connected$/,
    affects: ({ protocol }) => !isCockroach(protocol),
  },
  {
    since: "0.6.0",
    reason: "a module's `accept` is called when a peer has connected, not with its first message",
    changes: "events",
    affects: ({ protocol }) => isUsersProtocol(protocol) && !isProgram(protocol),
  },
  {
    since: "0.7.0",
    reason: "an update is delivered if its node gets it, or a newer one, before or after a restart",
    changes: ofDeliveries,
    affectsRun: hasMisses,
    affects: ({ faults }) => faults.length > 0,
  },
  {
    since: "0.7.0",
    reason: "a run waits for an overdue update",
    changes: ofDeliveries,
    affectsRun: hasMisses,
    affects: ({ measure }) => measure.deadline === undefined,
  },
  {
    since: "0.7.0",
    reason: "endless faults recur after the end of a run while they hold up an update",
    changes: ofDeliveries,
    affects: ({ endlessFaults }) => endlessFaults !== undefined,
  },
  {
    since: "0.7.0",
    reason:
      "library nodes no longer follow two roots in turn, drop both of two mutual dials, wait twice for a dead member, or overlook a seed whose clock went back",
    changes: "events",
    affects: (scenario) => scenario.faults.length > 0 && libraryNodesOf(scenario) !== undefined,
  },
  {
    since: "0.7.0",
    reason: "a late group's join is timed from its own start",
    changes: /^membership\.time$/,
    affects: ({ cluster }) => cluster.nodes.some(({ startDelay }) => startDelay > 0),
  },
  {
    since: "0.7.0",
    reason: "a cluster is split for as long as permanent faults leave no path",
    changes: /^(?:recovery\.split|connected)$/,
    affectsRun: ({ metrics }) => metrics.connected !== undefined,
    affects: ({ faults, endlessFaults, duration }) =>
      endlessFaults !== undefined || faults.some((fault) => isPermanent(fault, faults, duration)),
  },
  {
    since: "0.7.0",
    reason: "a run waits to see whether a split heals, and a node that is due back splits nothing",
    changes: /^(?:recovery\.split|connected)$/,
    affectsRun: ({ metrics }) => Boolean(metrics["recovery.split"]) || (metrics["membership.share"] ?? 1) < 1,
    affects: ({ protocol, faults, duration }) =>
      !isCockroach(protocol) || faults.some((fault) => !isPermanent(fault, faults, duration)),
  },
  {
    since: "0.7.0",
    reason: "rates are not steady while a timer of your own code has never fired",
    changes: /^steady\.needs$/,
    affects: (scenario) => scenario.warmup !== undefined && hasOwnCode(scenario),
  },
  {
    since: "0.7.0",
    reason: "rates are not steady until nodes have had time to cull the connections that faults added",
    changes: /^(?:steady\.|recovery\.bytes)/,
    affectsRun: hasSteadyRates,
    affects: (scenario) => scenario.faults.length > 0 && protocolTiming(scenario).culling !== undefined,
  },
  {
    since: "0.7.0",
    reason: "steady rates begin after the delivery of the updates that a fault held up",
    changes: /^(?:steady\.|recovery\.bytes)/,
    affectsRun: hasSteadyRates,
    affects: ({ faults, workload }) => faults.length > 0 && workload.length > 0,
  },
  {
    since: "0.7.0",
    reason: "a steady rate leaves out a partial period in which random phases bunch up",
    changes: /^(?:steady\.(?!needs)|recovery\.bytes)/,
    affectsRun: hasSteadyRates,
    affects: (scenario) => mayBunchUp(rhythmOf(scenario, protocolTiming(scenario)).sources),
  },
  {
    since: "0.7.0",
    reason: "the duration for a steady rate allows for first updates that the run was too short to publish",
    changes: /^steady\.needs$/,
    affectsRun: ({ metrics }) => Boolean(metrics["steady.needs"]),
    affects: (scenario) => openingsCutAt(rhythmOf(scenario, protocolTiming(scenario)), scenario.duration).length > 0,
  },
  {
    since: "0.7.0",
    reason: "the duration for a steady rate allows for a membership that is still incomplete",
    changes: /^steady\.needs$/,
    affectsRun: ({ metrics, censored = [] }) =>
      Boolean(metrics["steady.needs"]) && (metrics["membership.time"] === null || censored.includes("membership.time")),
  },
  {
    since: "0.7.0",
    reason:
      "weighted graphs and latency tables are read alike: repeated rows, self-loops, distances, speeds and losses",
    changes: "events",
    affects: (scenario) =>
      hasRemark(scenario, /^(?:pairLimits|distances|loopLatencies)$/) ||
      (scenario.cluster.overlay !== undefined && hasRemark(scenario, /^repeatedPairs$/)),
  },
  {
    since: "0.7.0",
    reason: "a table's times of day are joined to their dates, and rows that say up are no outages",
    changes: "events",
    affects: (scenario) => hasRemark(scenario, /table (?:joinedDates|upRows)$/),
  },
  {
    since: "0.7.0",
    reason: "the dates and Unix times of latency changes are exact to the microsecond",
    changes: "events",
    affects: ({ network: { latencyChanges = [] } }) =>
      latencyChanges[0]?.at === 0 && latencyChanges.some(({ at }) => at % second !== 0),
  },
  {
    since: "0.7.0",
    reason: "a wide tree keeps its descriptors, which reorder its branches (`cluster.descriptors: false` omits them)",
    changes: "events",
    affects: (scenario) =>
      isCockroach(scenario.protocol) &&
      isAuto(scenario, "cluster.descriptors") &&
      scenario.warmup === undefined &&
      isWideTree(scenario),
  },
  {
    since: "0.8.0",
    reason: "an update is missed if it does not arrive in the extra time, and is timed until the end or its deadline",
    changes: ofExtraTime,
    affectsRun: hasMisses,
  },
  {
    since: "0.8.0",
    reason: "faults that recur until the end go on in the extra time",
    changes: ofExtraTime,
    affects: ({ endlessFaults }) => endlessFaults !== undefined,
  },
  {
    since: "0.8.0",
    reason: "an overloaded cluster is broken, and its updates are not awaited past their deadline",
    changes: ofExtraTime,
    // No rate is steady with a backlog at the end.
    affectsRun: ({ metrics }) => metrics["steady.needs"] !== 0 && Boolean(metrics["dissemination.late"]),
  },
  {
    since: "0.8.0",
    reason: "a split that heals in the extra time is connected, and one that lasts has no settling or recovery time",
    changes: /^(?:connected$|settled\.time|recovery\.(?!bytes))/,
    affectsRun: ({ metrics }) => metrics.connected === 0,
  },
  {
    since: "0.8.0",
    reason: "steady rates share the period of the background, and the busiest node's leaves out start-up and faults",
    changes: /^steady\.(?!background|needs)/,
    affectsRun: ({ metrics }) => "steady.busiestNodeWirePerSecond" in metrics,
  },
];

function hasRemark(scenario: Scenario, codes: RegExp): boolean {
  return [scenario, scenario.network].some(({ remarkCodes = [] }) => remarkCodes.some(({ code }) => codes.test(code)));
}

function hasSteadyRates({ metrics }: Baseline["runs"][number]): boolean {
  return Object.keys(metrics).some((name) => isOf(name, "steady"));
}

function hasMisses({ metrics, censored = [] }: Baseline["runs"][number]): boolean {
  return (
    (metrics["dissemination.delivered"] ?? 1) < 1 || Boolean(metrics["dissemination.undecided"]) || censored.length > 0
  );
}

function hasLossyOrThinLinks(scenario: Scenario): boolean {
  const { network } = scenario;
  return [network, ...network.limits].some(({ loss }) => loss) || lowestRate(scenario) < fastRate;
}

/**
 * The corrections that came after a baseline; all of them for a table, which does not name its version. Without the
 * `scenario`, none can be ruled out.
 */
export function correctionsSince({ inputs, runs }: Baseline, scenario?: Scenario): Correction[] {
  return corrections.filter(
    ({ since, affects, affectsRun }) =>
      isBefore(inputs?.gossipsim ?? "0", since) &&
      (affectsRun === undefined || runs.some(affectsRun)) &&
      (scenario === undefined || (affects?.(scenario) ?? true)),
  );
}

function isBefore(version: string, release: string): boolean {
  const own = version.split(".").map((part) => Number.parseInt(part, 10));
  const differences = release.split(".").map((part, index) => Number(part) - (own[index] ?? 0));
  return (differences.find((difference) => difference !== 0) ?? 0) > 0;
}
