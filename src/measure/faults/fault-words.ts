import { formatDuration, formatPercent, formatPpm, formatRate } from "../../kernel/units.ts";
import { type NodeSite, type NodeWords, nodeSitesOf, nodeWords } from "../../scenario/cluster/node-words.ts";
import type { LinkReach } from "../../scenario/faults/settings.ts";
import { type Regional, regionNames } from "../../scenario/network/regions.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import type { FaultEffect } from "../../simulation/faults/fault-effect.ts";

/** The names of a fault's targets in reports. */
export interface Names {
  readonly nodes: NodeWords;
  /** The name of each site, or region, by its index. */
  readonly sites: readonly string[];
}

/** The names to describe faults with, taken from a report's scenario. */
export function namesOf(
  scenario: Pick<Scenario, "faultTargets"> & {
    readonly cluster: { readonly places: readonly NodeSite[] };
    readonly network: Regional;
  },
): Names {
  return { nodes: nodeWords(scenario.cluster.places, scenario.faultTargets), sites: regionNames(scenario.network) };
}

/** Names the effects of a scenario's faults as its author names nodes and sites: `partition of west from east`. */
export function faultWords(
  scenario: Pick<Scenario, "cluster" | "network" | "faultTargets">,
): (effect: FaultEffect) => string {
  let names: Names | undefined;
  return (effect) => {
    names ??= namesOf({
      ...scenario,
      cluster: { places: nodeSitesOf(scenario.cluster.nodes, scenario.network.sites) },
    });
    return formatEffect(effect, names).replace(/\s+/g, " ");
  };
}

export function formatEffect(effect: FaultEffect, names: Names): string {
  const { nodes } = names;
  switch (effect.kind) {
    case "partition":
      return `partition of ${effect.sides.map(nodes).join(" from ")}`;
    case "one-way":
      return `partition one way, ${nodes(effect.from)} to ${nodes(effect.to)}`;
    case "crash":
    case "stop":
      return `${effect.kind} of ${nodes(effect.nodes)}${effect.memory === "kept" ? ", memory kept" : ""}`;
    case "powerOff":
      return `power off at ${nodes(effect.nodes)}`;
    case "upgrade":
      return `upgrade of ${nodes(effect.nodes)} to ${effect.to}${effect.policy ? ` with the ${effect.policy} policy` : ""}`;
    case "pause":
      return `pause of ${nodes(effect.nodes)}`;
    case "slow":
      return `slow ${nodes(effect.nodes)}, ×${effect.factor}`;
    case "clock":
      return `clock of ${nodes(effect.nodes)} ${formatSkew(effect.offset, effect.drift)}`;
    case "linkDown":
      return `${effect.only ? "UDP outage" : "link down"} ${formatLinks(effect.reach, names)}`;
    case "degrade":
      return `degradation ${formatLinks(effect.reach, names)}: ${formatDegradation(effect)}`;
    default:
      return effect satisfies never;
  }
}

function formatSkew(offset: number, drift: number): string {
  const parts = [
    ...(offset === 0 ? [] : [`off by ${formatDuration(offset)}`]),
    ...(drift === 0 ? [] : [`drifting by ${formatPpm(drift)}`]),
  ];
  return parts.join(" and ");
}

function formatDegradation({ latency, loss, duplicate, rate }: Extract<FaultEffect, { kind: "degrade" }>): string {
  const parts = [
    ...(latency > 1 ? [`latency x${latency}`] : []),
    ...(loss > 0 ? [`loss ${formatPercent(loss)}`] : []),
    ...(duplicate > 0 ? [`duplicates ${formatPercent(duplicate)}`] : []),
    ...(Number.isFinite(rate) ? [`rate ${formatRate(rate)}`] : []),
  ];
  return parts.join(", ");
}

function formatLinks(reach: LinkReach, { nodes, sites }: Names): string {
  if (reach.kind === "nodes") return `of all links of ${nodes(reach.nodes)}`;
  const [from, to] =
    reach.kind === "link" ? [sites[reach.from], sites[reach.to]] : [nodes(reach.from), nodes(reach.to)];
  if (String(reach.from) === String(reach.to)) return `among ${from}`;
  return reach.oneWay ? `from ${from} to ${to}` : `between ${from} and ${to}`;
}
