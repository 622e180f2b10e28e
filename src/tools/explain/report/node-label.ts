import { andList } from "../../../kernel/words.ts";
import { visibleLine } from "../../../report/safe-text.ts";
import { type NodeWords, nodeSitesOf, nodeWords } from "../../../scenario/cluster/node-words.ts";
import type { Scenario } from "../../../scenario/scenario.ts";

/** What follows the word "node": its name in the overlay's file, or else its id. */
export type NodeLabel = (id: number) => string;

export function nodeLabels({ nodeNames }: Pick<Scenario, "nodeNames">): NodeLabel {
  return (id) => {
    const name = nodeNames?.[id - 1] ?? `${id}`;
    // A bare number would pass for an id.
    return /^\d+$/.test(name) && name !== `${id}` ? `${id} ("${name}")` : visibleLine(name);
  };
}

const maxNamed = 8;

/** A few nodes by their names; otherwise by groups, sites and ids. */
export function wordsForNodes(scenario: Scenario): NodeWords {
  const { cluster, network, nodeNames } = scenario;
  const byPlace = nodeWords(nodeSitesOf(cluster.nodes, network.sites));
  return (ids) => (nodeNames && ids.length <= maxNamed ? andList(ids.map(nodeLabels(scenario))) : byPlace(ids));
}
