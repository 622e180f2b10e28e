import { meanBy } from "../../../kernel/sum.ts";
import { namesAxis } from "../../charts/axis.ts";
import { valuesOn } from "../../charts/panel.ts";
import type { ChartAxis, Curve, Panel, Picture, Point } from "../../charts/picture.ts";
import { colours } from "../../charts/style.ts";
import { busiestMetric } from "../../scorecard/rows.ts";
import type { Report } from "../report.ts";
import { formatMeasuredSpan } from "../summary/rows.ts";
import { headingOf, measurementsOf, runConditions, tableValues } from "./chart-parts.ts";

/** Up to this many nodes each has a bar of its own under its id; more are drawn as curves from the busiest down. */
const nodesAsBars = 40;

/**
 * What each node sent on the wire and, as an optional figure, the payload that it sent and received. Several seeds: the
 * mean over them, of each bar or each rank.
 */
export function bytesPerNodePictures(report: Report): Picture[] {
  const runs = measurementsOf(report).map(({ bytes }) => bytes);
  const isFew = runs.every(({ sentPerNode }) => sentPerNode.length <= nodesAsBars);
  const span = formatMeasuredSpan(report);
  const payload = nodePanel({ title: `payload, ${span}`, quantity: "B" }, isFew, {
    sent: runs.map(({ sentPerNode }) => sentPerNode),
    received: runs.map(({ receivedPerNode }) => receivedPerNode),
  });
  if (maxOf(valuesOn(payload, "y")) === 0) return [];
  const picture = (file: string, title: string, panels: Panel[], facts: string[] = []): Picture => {
    const note = [span, ...(runs.length > 1 ? [`mean of ${runs.length} seeds`] : []), ...facts].join(" · ");
    return { file, title, heading: headingOf(report, title), notes: [runConditions(report), note], panels };
  };
  const ofPayload = picture("bytes-per-node", "payload per node", [payload]);
  const rates = runs.map(({ wireRateByNode = [] }) => wireRateByNode);
  if (rates.some(({ length }) => length === 0)) return [ofPayload];
  // If the busiest node differs between seeds, a mean for each id would level its peak.
  const isById = isFew && new Set(runs.map(({ busiestNode }) => busiestNode)).size === 1;
  const wire = nodePanel({ title: "wire bytes sent", quantity: "B/s" }, isById, { sent: rates });
  const panels = [
    { ...wire, name: "bytes-per-node.wire", curves: wire.curves.map((curve) => ({ ...curve, name: "wire" })) },
    { ...payload, name: "bytes-per-node", isSpare: true },
  ];
  return [
    picture(
      "bytes-per-node",
      "bytes per node",
      panels,
      tableValues(report, busiestMetric, "bytes.wirePerSecondPerNode.mean"),
    ),
    { ...ofPayload, file: "bytes-per-node.payload", isOptional: true, isOffPage: true },
  ];
}

/** `series`: by label, each seed's values by node. */
function nodePanel(y: ChartAxis, isById: boolean, series: Record<string, (readonly number[])[]>): Panel {
  const curves = Object.entries(series).map(([label, lists], place): Curve => {
    const values = meanOver(isById ? lists : lists.map(fromTheBusiest));
    const second = isById ? { colour: colours.third } : { colour: colours.second, dash: [9, 5] };
    return {
      label,
      points: isById ? values.map((y, index) => ({ x: index + 1, y })) : ranked(values),
      kind: isById ? "bars" : "steps",
      look: place === 0 ? { colour: colours.first } : second,
      width: isById ? 0 : 3,
    };
  });
  const ids = curves[0]?.points.map(({ x }) => `${x}`) ?? [];
  const ranks = { title: "number of nodes that sent at least this much", ownTitle: "nodes, from the busiest down" };
  return { x: isById ? namesAxis("node", ids, 1) : { ...ranks, quantity: "count" }, y, curves };
}

function fromTheBusiest(values: readonly number[]): readonly number[] {
  return values.toSorted((a, b) => b - a);
}

function meanOver(lists: readonly (readonly number[])[]): number[] {
  const longest = lists.reduce((a, b) => (b.length > a.length ? b : a));
  return longest.map((_, index) => meanBy(lists, (list) => list[index] ?? 0));
}

/** How many nodes have at least so much. Steps within 0.1 % are one: drawing 100,000 would take seconds. */
function ranked(values: readonly number[]): Point[] {
  const points: Point[] = [];
  for (const [x, y] of values.entries()) if (y < 0.999 * (points.at(-1)?.y ?? Infinity)) points.push({ x, y });
  return [...points, { x: values.length, y: values.at(-1) ?? 0 }];
}

/** Too many values to be the arguments of one call. */
function maxOf(values: readonly number[]): number {
  return values.reduce((a, b) => Math.max(a, b), 0);
}
