import { meanBy } from "../../kernel/sum.ts";
import { formatBytes } from "../../kernel/units.ts";
import { median } from "../../measure/statistics.ts";
import { namesAxis } from "../charts/axis.ts";
import type { Curve, Picture, Point } from "../charts/picture.ts";
import { colours } from "../charts/style.ts";
import { headingOf, measurementsOf, runConditions } from "./chart-parts.ts";
import type { Report } from "./report.ts";
import { formatMeasuredSpan } from "./rows.ts";

/** Up to this many nodes each has a bar of its own under its id; more are drawn as curves from the busiest down. */
const nodesAsBars = 40;

/** Payload bytes that each node sent and received. Several seeds: the mean over them, of each bar or each rank. */
export function bytesPerNodePicture(report: Report): Picture | null {
  const runs = measurementsOf(report);
  const count = Math.max(...runs.map(({ bytes }) => bytes.sentPerNode.length));
  const isById = count <= nodesAsBars;
  const meanOf = (lists: readonly (readonly number[])[]) => meanOver(isById ? lists : lists.map(fromTheBusiest));
  const sent = meanOf(runs.map(({ bytes }) => bytes.sentPerNode));
  const received = meanOf(runs.map(({ bytes }) => bytes.receivedPerNode));
  if (maxOf([...sent, ...received]) === 0) return null;
  const format = (name: string, values: readonly number[]) =>
    `${name}: median ${formatBytes(median(values) ?? 0)}, max ${formatBytes(maxOf(values))}`;
  const curve = (label: string, values: readonly number[], colour: string): Curve => ({
    label,
    points: isById ? values.map((y, index) => ({ x: index + 1, y })) : ranked(values),
    kind: isById ? "bars" : "steps",
    look: { colour, dash: values === sent || isById ? [] : [9, 5] },
    width: isById ? 0 : 3,
  });
  const ids = Array.from({ length: isById ? count : 0 }, (_, index) => `${index + 1}`);
  const title = "bytes per node";
  const mean = runs.length > 1 ? `mean of ${runs.length} seeds · ` : "";
  return {
    file: "bytes-per-node",
    title,
    heading: headingOf(report, title),
    notes: [runConditions(report), `${mean}${format("sent", sent)} · ${format("received", received)}`],
    panels: [
      {
        x: isById
          ? namesAxis("node", ids, 1)
          : { title: "number of nodes that sent at least this much", quantity: "count" },
        y: { title: `payload, ${formatMeasuredSpan(report)}`, quantity: "B" },
        curves: [
          curve("sent", sent, colours.first),
          curve("received", received, isById ? colours.third : colours.second),
        ],
      },
    ],
  };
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
