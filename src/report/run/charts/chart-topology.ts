import { formatCount, formatDuration } from "../../../kernel/units.ts";
import { maxTopologyNodes } from "../../../measure/members/topology.ts";
import type { Graph, Picture } from "../../charts/picture.ts";
import { visibleLine } from "../../safe-text.ts";
import type { Report } from "../report.ts";
import { topologyGraph } from "./topology-graph.ts";

interface Side extends Pick<Report, "scenario" | "runs"> {
  /** "" for a single run. */
  readonly label: string;
  readonly name: string;
}

/** The graph of each side in one seed. Null if there are neither links nor an update to show. */
export function topologyPicture(sides: readonly Side[], words: Pick<Picture, "heading" | "notes">): Picture | null {
  const seed = sides[0]?.runs[0]?.seed;
  const measured = sides.map(({ runs }) => runs.find((run) => run.seed === seed)?.measurements.topology);
  const isTooLarge = ({ scenario }: Side) => scenario.cluster.nodes > maxTopologyNodes;
  if (!measured.some((one) => one?.update || one?.links.from.length) && !sides.some(isTooLarge)) return null;
  const updates = measured.map((topology, index) => {
    if (!topology?.update) return "";
    const { key, publisher, publishedAt } = topology.update;
    const name = sides[index]?.scenario.nodeNames?.[publisher - 1] ?? `node ${publisher}`;
    return `${visibleLine(key, 40)} from ${visibleLine(name, 40)} at ${formatDuration(publishedAt)}`;
  });
  const [first, ...others] = new Set(updates.filter(Boolean));
  const graphs = sides.map((side, index): Graph => {
    const [topology, names] = [measured[index], { title: side.label, name: side.name }];
    if (topology === undefined) {
      const why = isTooLarge(side) ? `more than ${formatCount(maxTopologyNodes)} nodes` : "the report is too old";
      return { ...emptyGraph, ...names, caption: `not drawn: ${why}` };
    }
    const graph = topologyGraph(side.scenario, topology, sides.length === 1 ? 1.6 : 1);
    const caption = [graph.caption, others.length > 0 && updates[index]].filter(Boolean).join("; ");
    return { ...graph, ...names, caption };
  });
  const shown = first === undefined ? [] : [`one update in seed ${seed}${others.length > 0 ? "" : ` (${first})`}`];
  return {
    file: "topology",
    title: "nodes and links",
    ...words,
    notes: [...words.notes, ...shown],
    panels: [],
    graphs,
  };
}

const emptyGraph = { width: 1, height: 0, nodeRadius: 1, nodes: [], sites: [], path: [], links: [] };
