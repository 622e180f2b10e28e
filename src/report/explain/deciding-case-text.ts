import { formatDuration } from "../../kernel/units.ts";
import type { DecidingCase } from "../../measure/explain/cases.ts";
import { isOf, traitsOf } from "../../scenario/metrics/catalog.ts";
import { formatMetric } from "../format.ts";
import type { NodeLabel } from "./node-label.ts";
import { exactTime } from "./spread-text.ts";

/** A sentence on what gave a metric its value. */
export function decidingCaseText({ metric, value, case: { time, what } }: DecidingCase, label: NodeLabel): string {
  const head = `${metric} is ${formatDuration(value)}`;
  const at = exactTime(time);
  if (what.type === "connection") {
    const [node, peer] = what.nodes;
    return isOf(metric, "detection")
      ? `${head}: node ${label(node)} was the last to close its connection to the dead node ${label(peer)}, at ${at}.`
      : `${head}: the last change was between the nodes ${label(node)} and ${label(peer)}, at ${at}.`;
  }
  if (what.type === "view") {
    const { node, peer, state } = what;
    return traitsOf(metric).cases === "settling"
      ? `${head}: the last change of a view was that node ${label(node)} saw node ${label(peer)} ${state}, at ${at}.`
      : `${head}: node ${label(node)} was the last to know, and saw node ${label(peer)} ${state} at ${at}.`;
  }
  const { key, node, subject, publishedAt, newerFrom } = what;
  if (what.isLacking) {
    return `${metric} is ${formatMetric(value, "ns", true)}: ${key}, published at ${exactTime(publishedAt)}, never reached node ${label(node)}.`;
  }
  if (subject !== null && isOf(metric, "detection")) {
    return `${head}: node ${label(node)} was the last to hear that node ${label(subject)} was back, at ${at}, by ${key}.`;
  }
  if (subject !== null)
    return `${head}: node ${label(node)} was the last to know, and heard of node ${label(subject)} at ${at}.`;
  const arrived = newerFrom === null ? "it" : "a newer value";
  return `${head}: that long after ${key} was published at ${exactTime(publishedAt)}, ${arrived} reached node ${label(node)}.`;
}
