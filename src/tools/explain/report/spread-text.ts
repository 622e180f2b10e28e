import { sumBy } from "../../../kernel/sum.ts";
import { formatDuration, formatPercent } from "../../../kernel/units.ts";
import { countOf } from "../../../kernel/words.ts";
import { visibleLine } from "../../../report/safe-text.ts";
import { aligned, columns } from "../../../report/text-layout.ts";
import type { NodeWords } from "../../../scenario/cluster/node-words.ts";
import { type DelayCause, type Delays, delayCauses, sumOfDelays } from "../probes/delays.ts";
import type { Arrival, Spread } from "../probes/spread.ts";
import type { NodeLabel } from "./node-label.ts";
import { pathFinder, pathTo } from "./paths.ts";

/** Why an info reached that node when it did. The node has it. */
export function arrivalText(spread: Spread, node: number, label: NodeLabel): string {
  const path = pathTo(spread, node);
  const last = path.at(-1);
  if (last === undefined) throw new RangeError(`node ${node} did not receive ${spread.key}`);
  const delay = last.time - spread.publishedAt;
  return lines([
    `${visibleLine(spread.key)} at node ${label(node)}`,
    ...aligned([
      ["published", `at ${exactTime(spread.publishedAt)} by node ${label(spread.publisher)}`],
      ["arrived", `at ${exactTime(last.time)}, ${formatDuration(delay)} later, over ${countOf(path.length, "hop")}`],
      ["shortest path", `${formatDuration(last.bound)} by mean latencies and least processing`],
    ]),
    "",
    ...hopTable(spread, path, label),
    "",
    ...aligned([
      ["because", reasonsOf(path, delay, label).join("; ")],
      ...connectionRow(path, delay),
      ["other copies", otherCopies(spread, last, label)],
      ...faultRows(spread, last.time),
    ]),
  ]);
}

/** How an info reached all nodes. */
export function spreadText(spread: Spread, words: NodeWords, label: NodeLabel): string {
  const { key, publisher, publishedAt, arrivals, copies } = spread;
  const last = arrivals.at(-1);
  const head = `${visibleLine(key)}, published at ${exactTime(publishedAt)} by node ${label(publisher)}`;
  if (last === undefined)
    return lines([head, ...aligned([["reached", "no other node"], ...missingRows(spread, words)])]);
  const path = pathTo(spread, last.node);
  const duplicates = copies.filter(({ isDuplicate }) => isDuplicate).length;
  const lost = copies.filter(({ receivedAt }) => receivedAt === null).length;
  return lines([
    head,
    ...aligned([
      [
        "reached",
        `${countOf(arrivals.length, "other node")}, the last one (node ${label(last.node)}) after ${formatDuration(last.time - publishedAt)}`,
      ],
      ["hops", hopCounts(arrivals)],
      [
        "messages",
        `${countOf(copies.length, "message")} carried it, ${duplicates} to nodes that had it already${lost === 0 ? "" : `, ${lost} did not arrive`}`,
      ],
      ["time went to", sharesOf(totalDelays(spread))],
      ...missingRows(spread, words),
      ...faultRows(spread, last.time),
    ]),
    "",
    `Slowest path, to node ${label(last.node)}:`,
    "",
    ...hopTable(spread, path, label),
    "",
    ...aligned([
      ["because", reasonsOf(path, last.time - publishedAt, label).join("; ")],
      ...connectionRow(path, last.time - publishedAt),
    ]),
  ]);
}

/** A moment of a run, exact enough to tell hops apart. */
export function exactTime(time: number): string {
  return `${(time / 1e9).toFixed(6)} s`;
}

function lines(texts: readonly string[]): string {
  return `${texts.join("\n")}\n`;
}

/** A row for each hop and one for their sum, a column for each cause that there is. */
function hopTable({ publishedAt }: Spread, path: readonly Arrival[], label: NodeLabel): string[] {
  const total = sumOfDelays(path.map(({ delays }) => delays));
  const causes = delayCauses.filter((cause) => total[cause] !== undefined);
  const cells = (delays: Delays) =>
    causes.map((cause) => (delays[cause] === undefined ? "" : formatDuration(delays[cause])));
  const rows = path.map(({ from, node, time, delays }) => [
    `${label(from)} → ${label(node)}`,
    `+${formatDuration(time - publishedAt)}`,
    formatDuration(sumOf(delays)),
    ...cells(delays),
  ]);
  return columns([
    ["hop", "arrived", "delay", ...causes.map((cause) => causeWords[cause].short)],
    ...rows,
    ["all", "", formatDuration(sumOf(total)), ...cells(total)],
  ]);
}

function sumOf(delays: Delays): number {
  return sumBy(delayCauses, (cause) => delays[cause] ?? 0);
}

/** At most three causes that took at least a tenth of the time, ranked by their sums over all hops. */
function reasonsOf(path: readonly Arrival[], delay: number, label: NodeLabel): string[] {
  const reasons = delayCauses.flatMap((cause) => {
    const of = ({ delays }: Arrival) => delays[cause] ?? 0;
    const [worst, ...others] = path.filter((hop) => of(hop) > 0).sort((a, b) => of(b) - of(a));
    if (worst === undefined || cause === "latency") return [];
    const also = others.length === 0 ? "" : `, as on ${countOf(others.length, "more hop")}`;
    return {
      duration: sumBy(path, of),
      why: causeWords[cause].explain(`node ${label(worst.from)}`, `node ${label(worst.node)}`) + also,
    };
  });
  const latency = sumBy(path, ({ delays }) => delays.latency ?? 0);
  const bound = path.at(-1)?.bound ?? 0;
  reasons.push(
    { duration: Math.min(bound, latency), why: "unavoidable network latency" },
    { duration: latency - bound, why: `it took a detour over ${countOf(path.length, "hop")}` },
  );
  // Beside the time for which a node was down, everything else would look like nothing.
  const rest = delay - sumBy(path, ({ delays }) => delays.down ?? 0);
  return reasons
    .filter(({ duration }) => duration > 0 && duration * 10 >= rest)
    .sort((a, b) => b.duration - a.duration)
    .slice(0, 3)
    .map(({ duration, why }) => `${why} (${formatDuration(duration)}, ${formatPercent(duration / delay)})`);
}

/** Where to look further if two nodes were connected late. */
function connectionRow(path: readonly Arrival[], delay: number): [string, string][] {
  const unconnected = ({ delays }: Arrival) => delays.unconnected ?? 0;
  const [hop] = path.toSorted((a, b) => unconnected(b) - unconnected(a));
  if (hop === undefined || unconnected(hop) * 10 < delay) return [];
  return [["see also", `--connection ${hop.from},${hop.node}: why they were not connected before`]];
}

/** The copies that came later, or not at all. */
function otherCopies({ copies }: Spread, { node, from, time }: Arrival, label: NodeLabel): string {
  const isLater = ({ receivedAt }: { readonly receivedAt: number | null }) => (receivedAt ?? time) >= time;
  const others = copies.filter((copy) => copy.to === node && copy.isDuplicate && isLater(copy));
  const next = others.flatMap(({ from, receivedAt }) => (receivedAt === null ? [] : [{ from, receivedAt }]));
  const [first] = next.sort((a, b) => a.receivedAt - b.receivedAt);
  if (first === undefined) return `none: nobody but node ${label(from)} sent it to node ${label(node)}`;
  return `${countOf(others.length, "duplicate")}, the first at ${exactTime(first.receivedAt)} from node ${label(first.from)}`;
}

function hopCounts(arrivals: readonly Arrival[]): string {
  const byHops = [...Map.groupBy(arrivals, ({ hops }) => hops)].sort(([a], [b]) => a - b);
  return byHops.map(([hops, { length }]) => `${hops}: ${countOf(length, "node")}`).join(", ");
}

/** Sums the delays along the paths to all nodes. */
function totalDelays(spread: Spread): Delays {
  const path = pathFinder(spread);
  return sumOfDelays(spread.arrivals.flatMap(({ node }) => path(node).map(({ delays }) => delays)));
}

/** What took at least one percent, or saved as much: jitter can make a hop faster than its mean latency. */
function sharesOf(delays: Delays): string {
  const whole = sumOf(delays);
  const parts = delayCauses.map((cause): [DelayCause, number] => [cause, (delays[cause] ?? 0) / whole]);
  return parts
    .filter(([, share]) => Math.abs(share) >= 0.01)
    .sort(([, a], [, b]) => b - a)
    .map(([cause, share]) => `${causeWords[cause].short} ${formatPercent(share)}`)
    .join(", ");
}

function missingRows({ missing }: Spread, words: NodeWords): [string, string][] {
  const never = missing.filter(({ newerAt }) => newerAt === null).map(({ node }) => node);
  const newer = missing.filter(({ newerAt }) => newerAt !== null).map(({ node }) => node);
  return [
    ...(never.length === 0 ? [] : [["never reached", words(never)] satisfies [string, string]]),
    ...(newer.length === 0 ? [] : [["skipped", `by ${words(newer)}, for a newer update`] satisfies [string, string]]),
  ];
}

function faultRows({ faults, publishedAt }: Spread, until: number): [string, string][] {
  const active = faults.filter(({ from, to }) => from <= until && (to ?? until) >= publishedAt);
  return active.map(({ what, from, to }, index) => [
    index === 0 ? "faults then" : "",
    `${what}, from ${formatDuration(from)} ${to === null ? "on" : `to ${formatDuration(to)}`}`,
  ]);
}

interface CauseWords {
  /** The heading of a column. */
  readonly short: string;
  /** What happened, for a sentence; `from` and `to` name nodes. */
  readonly explain: (from: string, to: string) => string;
}

const causeWords: Readonly<Record<DelayCause, CauseWords>> = {
  down: { short: "down", explain: (_, to) => `${to} was not up yet` },
  unconnected: {
    short: "unconnected",
    explain: (from, to) => `${from} and ${to} were not connected yet`,
  },
  waiting: {
    short: "waiting",
    explain: (from) => `${from} waited for its next batch, round or turn to send`,
  },
  senderQueue: { short: "sender busy", explain: (from) => `the processor of ${from} was busy` },
  senderWork: { short: "sending", explain: (from) => `${from} worked on the message that carried it` },
  writeQuota: {
    short: "write quota",
    explain: (from, to) => `too much that ${from} had sent to ${to} had not left yet`,
  },
  blocked: {
    short: "blocked",
    explain: (from, to) =>
      `the connection from ${from} to ${to} waited for TCP's window (a thin link, loss or slow start), or for a retry after a fault`,
  },
  uplink: { short: "uplink", explain: (from) => `the bandwidth of ${from} was taken up` },
  latency: { short: "latency", explain: (from, to) => `the way from ${from} to ${to} is long` },
  variation: {
    short: "variation",
    explain: (from, to) =>
      `the way from ${from} to ${to} took longer than its mean latency (jitter, faults, busy links)`,
  },
  retransmission: { short: "loss", explain: (from, to) => `segments from ${from} to ${to} were lost and sent again` },
  downlink: { short: "downlink", explain: (_, to) => `the bandwidth of ${to} was taken up` },
  ordering: {
    short: "ordering",
    explain: (from, to) => `something that ${from} had sent to ${to} earlier was missing`,
  },
  unread: { short: "unread", explain: (_, to) => `${to} did not read, because its own response could not be sent` },
  receiverQueue: { short: "receiver busy", explain: (_, to) => `the processor of ${to} was busy` },
  receiverWork: { short: "receiving", explain: (_, to) => `${to} worked on the message that carried it` },
};
