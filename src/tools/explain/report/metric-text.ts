import { assertDefined } from "../../../kernel/assert.ts";
import { formatDuration } from "../../../kernel/units.ts";
import { countOf } from "../../../kernel/words.ts";
import { formatMetric } from "../../../report/format.ts";
import { columns } from "../../../report/text-layout.ts";
import { isOf, traitsOf } from "../../../scenario/metrics/catalog.ts";
import type { DecidingCase } from "../probes/cases.ts";
import type { ViewEvent, ViewHistory } from "../probes/view-history.ts";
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

type Sighting = Extract<ViewEvent, { observer: number }>;

/** How the others' views of `subject` changed, and that of `observer` in particular. */
export function viewText(subject: number, observer: number, history: ViewHistory, label: NodeLabel): string {
  const rows = waves(history).map((wave) => rowOf(subject, wave, label));
  const own = history.filter((event) => "observer" in event && event.observer === observer);
  const seen = own.slice(-maxOwn).map((event) => `${stateOf(event)} at ${exactTime(event.time)}`);
  const earlier = own.length > maxOwn ? `, after ${countOf(own.length - maxOwn, "earlier change")}` : "";
  const table = columns([["from", "to", ""], ...rows], "l");
  return `${[`Views of node ${label(subject)}`, "", ...table, "", `Node ${label(observer)} saw it ${seen.join(", ")}${earlier}.`].join("\n")}\n`;
}

const maxOwn = 6;

const stateOf = (change: ViewEvent) => ("isFormer" in change ? `${change.event} (its old member)` : change.event);

/**
 * The changes to one state form a wave, until the subject's own state changes, or an observer in the wave takes that
 * state again.
 */
function waves(history: ViewHistory): ViewEvent[][] {
  const all: ViewEvent[][] = [];
  const open = new Map<string, { readonly events: ViewEvent[]; readonly observers: Set<number> }>();
  for (const event of history) {
    if (!("observer" in event)) {
      open.clear();
      all.push([event]);
      continue;
    }
    let wave = open.get(stateOf(event));
    if (wave === undefined || wave.observers.has(event.observer)) {
      wave = { events: [], observers: new Set() };
      open.set(stateOf(event), wave);
      all.push(wave.events);
    }
    wave.events.push(event);
    wave.observers.add(event.observer);
  }
  return all;
}

function rowOf(subject: number, wave: readonly ViewEvent[], label: NodeLabel): string[] {
  const first = assertDefined(wave[0]);
  const from = exactTime(first.time);
  if (!("observer" in first))
    return [from, "", `node ${label(subject)} ${first.event === "resumed" ? "resumes" : `is ${first.event}`}`];
  if (wave.length === 1) return [from, "", `node ${label(first.observer)} sees it ${stateOf(first)}`];
  const last = wave.at(-1) as Sighting;
  const who = `first node ${label(first.observer)}, last node ${label(last.observer)}`;
  return [from, exactTime(last.time), `${countOf(wave.length, "node")} see it ${stateOf(first)}: ${who}`];
}
