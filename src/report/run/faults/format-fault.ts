import { assertDefined } from "../../../kernel/assert.ts";
import { formatDuration, formatPercent, formatPpm, formatRate } from "../../../kernel/units.ts";
import { countOf } from "../../../kernel/words.ts";
import type { Names } from "../../../measure/faults/fault-words.ts";
import type { Affected, Fault, LinkReach } from "../../../scenario/faults/settings.ts";
import { formatQuantity } from "../../format.ts";

/** What goes wrong, and when, in a clause: `at 10 s a crash of node 3, back 8 s later`. */
function formatFault(fault: Fault, names: Names): string {
  const { at } = fault;
  if (fault.kind === "churn") return churn(fault, names);
  const { within, every, times } = fault;
  const first =
    within === 0 ? `at ${formatDuration(at)}` : `between ${formatDuration(at)} and ${formatDuration(at + within)}`;
  const again = every === null ? "" : ` and every ${formatDuration(every)} after it, ${times} times in all,`;
  return `${first}${again} ${what(fault, names)}`;
}

/** The same for a series of faults, given by their indices. */
export function formatSeries(series: readonly number[], faults: readonly Fault[], names: Names): string {
  const [first, ...later] = series.map((index) => assertDefined(faults[index])).sort((a, b) => a.at - b.at);
  const last = later.at(-1);
  const more = last ? `, and ${countOf(later.length, "similar fault")} until ${formatDuration(last.at)}` : "";
  return formatFault(assertDefined(first), names) + more;
}

function what(fault: Exclude<Fault, { kind: "churn" }>, names: Names): string {
  switch (fault.kind) {
    case "partition":
      return `a partition ${lasting(fault.for)} of ${fault.sides.map(names.nodes).join(" from ")}`;
    case "one-way":
      return `a partition ${lasting(fault.for)} from ${names.nodes(fault.from)} to ${names.nodes(fault.to)}, one way`;
    case "heal":
      return `${fault.partitions === null ? "all partitions" : fault.partitions.join(" and ")} healed`;
    case "crash":
      return `a crash of ${affected(fault.nodes, names)}${each(fault.each)}, ${back(fault)}`;
    case "powerOff":
      return `a power loss at ${affected(fault.nodes, names)}${each(fault.each)}, ${back({ ...fault, memory: "lost" })}`;
    case "stop": {
      const announced = fault.drain === 0 ? "" : ` announced ${formatDuration(fault.drain)} before`;
      return `a stop of ${affected(fault.nodes, names)}${announced}${each(fault.each)}, ${back(fault)}`;
    }
    case "upgrade": {
      const { nodes, policy, drain, restart } = fault;
      const to = policy === undefined ? fault.to : `${fault.to} with the ${policy} policy`;
      const down = `${formatDuration(drain)} of draining and ${formatDuration(restart)} down each`;
      return `an upgrade of ${affected(nodes, names)} to ${to}${each(fault.each)}, ${down}`;
    }
    case "pause":
      return `a pause ${lasting(fault.for)} of ${affected(fault.nodes, names)}${each(fault.each)}`;
    case "slow":
      return `${affected(fault.nodes, names)} ×${fault.factor} as slow ${lasting(fault.for)}`;
    case "clock": {
      const { offset, drift } = fault;
      const error = [
        ...(offset === 0 ? [] : [formatDuration(Math.abs(offset)) + (offset > 0 ? " ahead" : " behind")]),
        ...(drift === 0 ? [] : [`drifting by ${formatPpm(drift)}`]),
      ];
      return `the clock of ${affected(fault.nodes, names)} ${error.join(" and ")} ${lasting(fault.for)}`;
    }
    case "linkDown":
      return `${fault.only ? "no UDP" : "nothing"} passes ${reach(fault.reach, names)} ${lasting(fault.for)}`;
    case "degrade": {
      const worse = [
        ...(fault.latency === 1 ? [] : [`latency x${fault.latency}`]),
        ...(fault.loss === 0 ? [] : [`${formatPercent(fault.loss)} lost`]),
        ...(fault.duplicate === 0 ? [] : [`${formatPercent(fault.duplicate)} duplicated`]),
        ...(fault.rate === Number.POSITIVE_INFINITY ? [] : [`at most ${formatRate(fault.rate)}`]),
      ];
      return `${worse.join(", ")} ${reach(fault.reach, names)} ${lasting(fault.for)}`;
    }
  }
}

function reach(item: LinkReach, { nodes, sites }: Names): string {
  if (item.kind === "nodes") return `to and from ${nodes(item.nodes)}`;
  const [from, to] =
    item.kind === "link"
      ? [assertDefined(sites[item.from]), assertDefined(sites[item.to])]
      : [nodes(item.from), nodes(item.to)];
  if (String(item.from) === String(item.to)) return `among ${from}`;
  return item.oneWay ? `from ${from} to ${to}` : `between ${from} and ${to}`;
}

function churn({ at, until, nodes, every, down, keep, by }: Extract<Fault, { kind: "churn" }>, names: Names): string {
  const span = `from ${formatDuration(at)} to ${formatDuration(until)}`;
  const who = `a ${by === "powerOff" ? "power loss at" : `${by} of`} one of ${names.nodes(nodes)}`;
  return `${span} ${who} every ${formatDuration(every)} on average, down for ${formatQuantity(down, formatDuration)}, ${keep} of them left up`;
}

function affected(nodes: Affected, names: Names): string {
  if (!("random" in nodes)) return names.nodes(nodes);
  const of = nodes.of === null ? "" : ` of ${names.nodes(nodes.of)}`;
  if (nodes.byDegree)
    return `the ${nodes.random === 1 ? "best-connected node" : `${nodes.random} best-connected nodes`}${of}`;
  return `${countOf(nodes.random, "node")}${of} drawn by seed`;
}

function lasting(span: number): string {
  return span === Number.POSITIVE_INFINITY ? "for good" : `for ${formatDuration(span)}`;
}

function each(span: number): string {
  return span === 0 ? "" : ` one after the other, ${formatDuration(span)} apart`;
}

function back({ restart, memory }: { readonly restart: number | null; readonly memory: "lost" | "kept" }): string {
  if (restart === null) return "for good";
  return `back ${formatDuration(restart)} later${memory === "kept" ? " with what it held" : ""}`;
}
