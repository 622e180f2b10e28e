import { microsecond, type Time } from "../../kernel/time.ts";
import { hasMemberLists } from "../../scenario/cockroach/library-nodes.ts";
import { regionNameOf } from "../../scenario/network/regions.ts";
import { isProgram } from "../../scenario/protocol/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { Driver } from "../../simulation/driver.ts";
import type { FaultEffect } from "../../simulation/faults/fault-effect.ts";
import { isMemberState } from "../../simulation/membership.ts";
import type { Probe } from "../../simulation/trace.ts";
import { batched } from "../batched.ts";
import { faultWords } from "../faults/fault-words.ts";
import { openConnections } from "../members/open-connections.ts";
import type { MeanAge } from "../updates/age.ts";
import { keyClassesOf } from "../updates/measured-keys.ts";
import { ArrivalLog } from "./arrival-log.ts";
import { packColumns } from "./columns.ts";
import { cutsOf } from "./cuts.ts";
import { KnowledgeLog } from "./knowledge-log.ts";
import { LinkLog } from "./link-log.ts";
import { nodeStates, type RecordingColumns, type RecordingHeader } from "./recording.ts";
import { siteLayout } from "./site-layout.ts";
import { TrafficLog } from "./traffic-log.ts";

/** Larger clusters are not recorded, since the page could not draw them. */
export const maxRecordedNodes = 20_000;
/** Larger clusters do not record whom each node knows, since there are too many pairs. */
const maxKnowledgeNodes = 1024;
// These limits on rows bound the page's size and a long run's memory.
const maxArrivals = 200_000;
const maxLinks = 100_000;
const maxKnowledgeChanges = 250_000;

/**
 * Records what an interactive report shows of a run: who is connected to whom, what each node knows and sends, and the
 * path of each info. Observes the run and never changes it.
 *
 * `recording` packs it, with the mean ages that `measure` found (see `recording.ts`); the same run gives the same bytes
 * on every machine. `afterEnd` is a second probe, for the deliveries that the metrics wait for after the end.
 */
export function recorder(
  { scenario, kinds, hasOverlay }: Driver,
  seed: number,
): Probe & { readonly afterEnd: Probe; recording(ages: readonly MeanAge[]): Uint8Array } {
  const nodes = scenario.cluster.nodes.length;
  const hasMembership = scenario.cluster.descriptors && nodes <= maxKnowledgeNodes;
  const links = new LinkLog(nodes, maxLinks);
  const connections = openConnections({
    opened: (...event) => links.opened(...event),
    released: (...event) => links.released(...event),
  });
  const knowledge = hasMembership ? new KnowledgeLog(nodes, maxKnowledgeChanges) : null;
  const traffic = new TrafficLog(nodes, kinds);
  const arrivals = new ArrivalLog(maxArrivals, {
    ...keyClassesOf(scenario),
    versions: Math.floor(maxArrivals / 8 / nodes),
    prefixes: Math.floor(maxArrivals / 4 / nodes),
  });
  const arriving = batched([arrivals]);
  const releases = new ReleaseLog(scenario);
  const lives = { lifeTime: [] as Time[], lifeNode: [] as number[], lifeState: [] as number[] };
  const viewChanged: Probe["viewChanged"] = (time, node, peer, state) =>
    knowledge?.knowsUntil(time, node, peer, isMemberState(state) ? Number.POSITIVE_INFINITY : time);
  const followsDescriptors = !hasMemberLists(scenario);
  const knowsHops = !isProgram(scenario.protocol);
  const faults = new Map<FaultEffect, { readonly from: Time; to: Time | null }>();
  const formatFault = faultWords(scenario);
  let endTime: Time = 0;
  let hasEnded = false;

  const life = (time: Time, node: number, state: (typeof nodeStates)[number]) => {
    lives.lifeTime.push(time);
    lives.lifeNode.push(node);
    lives.lifeState.push(nodeStates.indexOf(state));
  };

  return {
    nodeUp(time, node, state, load) {
      connections.nodeUp(time, node, state, load);
      life(time, node, "up");
      traffic.started(time, node, load);
      knowledge?.nodeUp(time, node);
    },
    nodeDown(time, node) {
      life(time, node, "down");
      connections.nodeDown(time, node);
      links.nodeDown(time, node);
      knowledge?.nodeDown(time, node);
    },
    paused: (time, node) => life(time, node, "paused"),
    resumed(time, node) {
      life(time, node, "up");
      knowledge?.resumed(time, node);
    },
    suspended(time, node, isSuspended) {
      if (isSuspended) life(time, node, "suspended");
      knowledge?.suspended(time, node, isSuspended);
    },
    stored(time, node, info) {
      const subject = info.record.key.nodeId;
      if (subject !== null && followsDescriptors) knowledge?.stored(time, node, info, subject);
      arriving.stored(time, node, info);
      if (info.hops > 0 && knowsHops) traffic.arrived(time, info.hops);
    },
    viewChanged,
    memberChanged: viewChanged,
    borrowsMessages: true,
    messageSent: (time, node, message, to) => traffic.sent(time, node, to, message),
    messageReceived: connections.messageReceived,
    connection(time, node, event) {
      connections.connection(time, node, event);
      links.event(time, node, event);
    },
    fault(time, effect, isActive) {
      const begun = faults.get(effect);
      if (begun !== undefined && !isActive) begun.to = time;
      else faults.set(effect, { from: time, to: null });
      if (effect.kind === "upgrade" && isActive) releases.upgraded(time, effect.nodes, effect.to);
    },
    ended(time) {
      endTime = time;
      hasEnded = true;
      arriving.ended(time);
      traffic.advance(time);
      knowledge?.advance(time);
    },
    afterEnd: {
      isWaiting: () => false,
      stored(time, node, info) {
        if (hasEnded) arrivals.storedAfterEnd(time, node, info);
      },
    },
    recording(ages) {
      const { keys, ...arrivalColumns } = arrivals.columns();
      const { cluster, network } = scenario;
      const groups = [...new Set(cluster.nodes.map(({ group }) => group))];
      const places = siteLayout(network);
      const trafficColumns = traffic.columns();
      const columns: RecordingColumns = {
        nodeSite: cluster.nodes.map(({ site }) => site),
        nodeGroup: cluster.nodes.map(({ group }) => groups.indexOf(group)),
        siteX: places.map(({ x }) => x),
        siteY: places.map(({ y }) => y),
        ...lives,
        ...releases.columns,
        ...links.columns(),
        ...(knowledge?.columns() ?? { knownTime: [], knownNode: [], knownCount: [] }),
        ...trafficColumns,
        ageTime: ages.map(({ time }) => time),
        ageMeanUs: ages.map(({ mean }) => Math.round(mean / microsecond)),
        ...arrivalColumns,
      };
      const header: RecordingHeader = {
        format: "gossipsim-recording/2",
        scenario: scenario.name,
        seed,
        endTime,
        nodes,
        sites: network.sites,
        ...(network.regions && { siteRegions: network.sites.map((_, site) => regionNameOf(network, site)) }),
        groups,
        releases: releases.names,
        keys,
        faults: [...faults].map(([effect, { from, to }]) => ({
          words: formatFault(effect),
          from,
          to,
          cuts: cutsOf(effect, scenario),
        })),
        ...traffic.frames,
        thinned: { ...arrivals.thinned, links: links.shortest, knowledge: knowledge?.step ?? 0 },
        hasMembership,
        ...(hasOverlay ? {} : { kinds }),
      };
      return packColumns(header, columns);
    },
  };
}

/** Records which release each node runs, from the start of the run on. */
class ReleaseLog {
  readonly names: string[] = [];
  readonly columns = { releaseTime: [] as Time[], releaseNode: [] as number[], releaseIndex: [] as number[] };

  constructor({ cluster, protocol, groupReleases }: Scenario) {
    const presets = new Map(groupReleases.map(({ group, protocol: { preset } }) => [group, preset]));
    for (const [index, { group }] of cluster.nodes.entries())
      this.upgraded(0, [index + 1], presets.get(group) ?? protocol.preset);
  }

  upgraded(time: Time, nodes: readonly number[], release: string): void {
    if (!this.names.includes(release)) this.names.push(release);
    for (const node of nodes) {
      this.columns.releaseTime.push(time);
      this.columns.releaseNode.push(node);
      this.columns.releaseIndex.push(this.names.indexOf(release));
    }
  }
}
