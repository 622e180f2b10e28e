import type { Time } from "../../kernel/time.ts";
import { isPermanent } from "../../scenario/faults/fault-end.ts";
import { isProgram } from "../../scenario/protocol/settings.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { ActiveFault } from "../impact/active-fault.ts";
import { siteLayout } from "../recording/site-layout.ts";
import type { SampleUpdate } from "../spread/sample-update.ts";
import { isOpenAt, type PastConnection } from "./open-connections.ts";

/** More nodes than this cannot be told apart in a figure. */
export const maxTopologyNodes = 5000;

/** What the figure `topology` shows of a run. */
export interface TopologyMeasurement {
  /**
   * The links of the fixed overlay, or else the connections that were open when `update` reached its last node, and
   * those in `cut`.
   */
  readonly links: { readonly from: readonly number[]; readonly to: readonly number[] };
  /**
   * The links that a fault cut while the update spread, or cut permanently afterwards. For a protocol without links,
   * the update's hops take their place.
   */
  readonly cut?: {
    readonly from: readonly number[];
    readonly to: readonly number[];
    readonly since: readonly Time[];
    /** Whether only what `from` sends to `to` is lost. */
    readonly oneWay: readonly boolean[];
  };
  /** The update to draw, or null if no measured key was published. `links` then shows the end of the run. */
  readonly update: SampleUpdate | null;
  /** Each site's place on a map. Absent unless the sites have coordinates. */
  readonly map?: readonly { readonly x: number; readonly y: number }[];
}

export function topologyOf(
  { cluster, network, protocol, faults, duration }: Scenario,
  update: SampleUpdate | null,
  history: () => readonly PastConnection[],
  allCuts: readonly ActiveFault[] = [],
  barriers: readonly ActiveFault[] = [],
): { topology?: TopologyMeasurement } {
  if (cluster.nodes.length > maxTopologyNodes) return {};
  const time = update === null ? Infinity : update.publishedAt + (update.arrivals.delay.at(-1) ?? 0);
  const isForGood = (cut: ActiveFault): boolean => {
    const planned = faults[cut.source];
    if (barriers.includes(cut)) return true;
    return cut.to === null && (planned === undefined || isPermanent(planned, faults, duration));
  };
  const cuts = allCuts.filter(
    (cut) => isForGood(cut) || (cut.from <= time && (cut.to ?? Infinity) > (update?.publishedAt ?? 0)),
  );
  // A fault cuts only the connections that are open while it lasts, and not those that replace them afterwards.
  const cutsOf = ({ client, server, since, until }: PastConnection): ActiveFault[] =>
    cuts.filter(({ from, to, hits }) => since < (to ?? Infinity) && until > from && hits(client, server));
  const links =
    cluster.overlay?.connections.map(alwaysOpen) ??
    history().filter((link) => isOpenAt(link, time) || cutsOf(link).length > 0);
  const cut = (links.length > 0 || isProgram(protocol) ? links : pathOf(update).map(alwaysOpen)).flatMap((link) => {
    const [{ client: a, server: b }, own] = [link, cutsOf(link)];
    const since = own[0]?.from;
    const [forth, back] = [own.some(({ hitsFrom }) => hitsFrom(a, b)), own.some(({ hitsFrom }) => hitsFrom(b, a))];
    return since === undefined ? [] : { from: forth ? a : b, to: forth ? b : a, since, oneWay: forth !== back };
  });
  const column = <Name extends keyof (typeof cut)[number]>(name: Name) => cut.map((link) => link[name]);
  return {
    topology: {
      links: { from: links.map(({ client }) => client), to: links.map(({ server }) => server) },
      ...(cut.length > 0 && {
        cut: { from: column("from"), to: column("to"), since: column("since"), oneWay: column("oneWay") },
      }),
      update: update !== null && isProgram(protocol) ? withoutSenders(update) : update,
      ...(network.positions?.length && { map: siteLayout(network) }),
    },
  };
}

function alwaysOpen([client, server]: readonly [number, number]): PastConnection {
  return { client, server, since: -Infinity, until: Infinity };
}

/** The hops that an update took. */
export function pathOf(update: SampleUpdate | null): [from: number, to: number][] {
  return [update?.arrivals, update?.restarted]
    .flatMap((columns) => (columns ? linkPairs({ links: { from: columns.sender, to: columns.node } }) : []))
    .filter(([sender]) => sender !== 0);
}

/** A program reports what it has received, but not from whom. */
function withoutSenders(update: SampleUpdate): SampleUpdate {
  const { arrivals, restarted } = update;
  return {
    ...update,
    arrivals: { ...arrivals, sender: arrivals.sender.map(() => 0) },
    ...(restarted && { restarted: { ...restarted, sender: restarted.sender.map(() => 0) } }),
  };
}

export function linkPairs({ links }: Pick<TopologyMeasurement, "links">): [from: number, to: number][] {
  return links.from.map((from, index) => [from, links.to[index] ?? from]);
}
