import { formatDuration } from "../../../kernel/units.ts";
import { namesAxis } from "../../../report/charts/axis.ts";
import type { Curve, Picture } from "../../../report/charts/picture.ts";
import { colours } from "../../../report/charts/style.ts";
import type { Copy, Spread } from "../probes/spread.ts";
import type { NodeLabel } from "./node-label.ts";
import { pathFinder, pathTo } from "./paths.ts";
import { exactTime } from "./spread-text.ts";

/** More lanes than this cannot be told apart. */
const maxLanes = 32;
/** How many of the duplicates that a node received are shown. */
const maxDuplicates = 3;

/**
 * A space-time diagram (Lamport 1978): a lane for each node, a line for each message that carried the info. With
 * `node`, it shows the path to that node and the next duplicates received there; otherwise the paths to the last nodes
 * that received it.
 */
export function spreadPicture(spread: Spread, node: number | null, label: NodeLabel): Picture {
  const { key, publisher, publishedAt, arrivals, afterRestart } = spread;
  const ways = pathFinder(spread);
  const arrivedAt = new Map([[publisher, publishedAt], ...arrivals.map(({ node, time }) => [node, time] as const)]);
  if (afterRestart !== null && afterRestart.node === node) arrivedAt.set(node, afterRestart.time);
  const target = node ?? arrivals.at(-1)?.node ?? publisher;
  const duplicates = node === null ? [] : firstDuplicates(spread, node);
  const shown = new Set([publisher, ...pathTo(spread, target).map((hop) => hop.node)]);
  for (const { from } of duplicates) for (const hop of ways(from)) shown.add(hop.node);
  for (const last of node === null ? arrivals.toReversed() : []) {
    const hops = ways(last.node).map((hop) => hop.node);
    if (new Set([...shown, ...hops]).size <= maxLanes) for (const hop of hops) shown.add(hop);
  }
  const lanes = [...shown].sort((a, b) => (arrivedAt.get(a) ?? 0) - (arrivedAt.get(b) ?? 0));
  const laneOf = new Map(lanes.map((id, index) => [id, -index]));
  const mainWay = new Set(pathTo(spread, target).map((hop) => hop.node));
  const lineOf = (copy: Copy): Curve[] => {
    const { from, to, sentAt, receivedAt, isDuplicate } = copy;
    const [start, end] = [laneOf.get(from), laneOf.get(to)];
    if (start === undefined || end === undefined || receivedAt === null) return [];
    if (isDuplicate && !duplicates.includes(copy)) return [];
    const kind = isDuplicate ? "duplicate" : mainWay.has(to) ? "main" : "other";
    const points = [
      { x: (arrivedAt.get(from) ?? sentAt) - publishedAt, y: start },
      { x: sentAt - publishedAt, y: start },
      { x: receivedAt - publishedAt, y: end },
    ];
    const legend = kind === "main" ? `path to node ${label(target)}` : looks[kind].label;
    return [{ ...looks[kind], kind: "line", points, label: legend }];
  };
  const curves = spread.copies.flatMap(lineOf).sort((a, b) => (a.width ?? 0) - (b.width ?? 0));
  return {
    file: "spread",
    title: `how ${key} spread`,
    heading: node === null ? `How ${key} spread` : `How ${key} reached node ${label(node)}`,
    notes: [
      `published by node ${label(publisher)} at ${exactTime(publishedAt)}; at node ${label(target)} after ${formatDuration((arrivedAt.get(target) ?? publishedAt) - publishedAt)}`,
      ...(node === null && lanes.length <= arrivals.length
        ? [`${lanes.length} of ${arrivals.length + 1} nodes: the last to receive it, and the nodes on their paths`]
        : []),
    ],
    panels: [
      {
        x: { title: "time since publication", quantity: "ns" },
        y: namesAxis("", lanes.map((id) => `node ${label(id)}`).reverse(), 1 - lanes.length),
        curves,
      },
    ],
  };
}

const looks = {
  main: { label: "", look: { colour: colours.second }, width: 3 },
  other: { label: "first arrival elsewhere", look: { colour: colours.first }, width: 1.5 },
  duplicate: { label: "duplicate", look: { colour: colours.third, dash: [5, 4] }, width: 2 },
} as const;

/** The duplicates that arrived soon after the first copy. */
function firstDuplicates({ copies, arrivals, publishedAt }: Spread, node: number): Copy[] {
  const arrivedAt = arrivals.find((arrival) => arrival.node === node)?.time ?? publishedAt;
  const until = publishedAt + 2 * (arrivedAt - publishedAt);
  return copies
    .filter(({ to, isDuplicate, receivedAt }) => to === node && isDuplicate && (receivedAt ?? until) < until)
    .sort((a, b) => (a.receivedAt ?? 0) - (b.receivedAt ?? 0))
    .slice(0, maxDuplicates);
}
