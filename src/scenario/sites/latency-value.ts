import { type Duration, microsecond, second } from "../../kernel/time.ts";
import { formatDuration, formatPercent } from "../../kernel/units.ts";
import { timeUnitOf } from "../table/headings.ts";
import { show } from "../written.ts";
import type { SiteLimit, Sites } from "./settings.ts";

/**
 * Nanoseconds of a measured latency in plain notation: `12.5`, `12 ms`; `unit` is that of a bare number. Null for what
 * stands for no value; undefined for other text.
 */
export function readLatency(text: string, unit: Duration): Duration | null | undefined {
  if (noValue.test(text)) return null;
  const [, digits, suffix = ""] = /^\+?((?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?)\s*(\p{L}*)$/iu.exec(text) ?? [];
  const factor = suffix === "" ? unit : timeUnitOf(suffix);
  return digits === undefined || factor === undefined ? undefined : Number(digits) * factor;
}

/** Probes write -1 where no answer came. */
const noValue =
  /^(?:|[-‐–—]+|[.*x?/\\]|-1(?:\.0*)?(?:e[+-]?0+)?(?: ?[a-z]s)?|#?n[/.]?a\.?|nan|none|null|nil|\\N|inf(?:inity)?|∞|timeout)$/i;

/** A day. */
export const maxLatency: Duration = 86_400 * second;

/** The one-way latency over a distance at `speed` metres per second, in whole microseconds and at least `min`. */
export function propagationDelay(metres: number, speed: number, min: Duration): Duration {
  return Math.max(min, microsecond, Math.round((metres / speed) * (second / microsecond)) * microsecond);
}

type Latencies = Pick<Sites, "names" | "latency">;

interface Extreme {
  readonly roundTrip: Duration;
  readonly between: string;
}

/** The shortest and the longest round trip between two different sites; none for one site. */
function extremesOf({ names, latency }: Latencies): Extreme[] {
  const size = names.length;
  const roundTrip = (from: number, to: number) => (latency[from * size + to] ?? 0) + (latency[to * size + from] ?? 0);
  let least: readonly [number, number] = [0, 1];
  let most = least;
  for (let from = 0; from < size; from++) {
    for (let to = from + 1; to < size; to++) {
      if (roundTrip(from, to) < roundTrip(...least)) least = [from, to];
      if (roundTrip(from, to) > roundTrip(...most)) most = [from, to];
    }
  }
  return (size < 2 ? [] : [least, most]).map(([from, to]) => ({
    roundTrip: roundTrip(from, to),
    between: `${show(names[from])} and ${show(names[to])}`,
  }));
}

/** `3 sites ("a", "b", "c"); round trips from 2 ms ("a" and "b") to 9 ms ("a" and "c")` */
export function formatLatencies(sites: Latencies): string {
  const { length } = sites.names;
  const names = [...sites.names.slice(0, 5).map(show), ...(length > 5 ? ["…"] : [])].join(", ");
  const [least, most] = extremesOf(sites).map(({ roundTrip, between }) => `${formatDuration(roundTrip)} (${between})`);
  const range = least === most ? `a round trip of ${least}` : `round trips from ${least} to ${most}`;
  return length === 1 ? `1 site (${names})` : `${length} sites (${names}); ${range}`;
}

/** Warnings about values that no network has, which mostly come from a wrong unit. */
export function implausibleValues(sites: Latencies, limits: readonly SiteLimit[], file: "table" | "graph"): string[] {
  const [least, most] = extremesOf(sites);
  const odd = [
    ...(least !== undefined && least.roundTrip < microsecond ? [least] : []),
    ...(most !== undefined && most.roundTrip > 10 * second ? [most] : []),
  ];
  const advice =
    file === "table"
      ? '"unit: us" (or ns, ms, s) states it'
      : 'A value such as "5 us" states it, or the attribute "delay_unit" of the graph';
  const warningOf = ({ roundTrip, between }: Extreme) =>
    `a round trip of ${formatDuration(roundTrip)} between ${between} is implausible; is the unit right? ${advice}`;
  return [...odd.map(warningOf), ...implausibleLoss(limits, sites.names)];
}

/** A link that loses half of its packets carries no TCP connection; mostly a percentage was written as a share. */
function implausibleLoss(limits: readonly SiteLimit[], names: readonly string[]): string[] {
  const losses = limits.map((limit) => ({ ...limit, loss: limit.loss ?? 0 }));
  const [worst] = losses.filter(({ loss }) => loss >= 0.5).sort((a, b) => b.loss - a.loss);
  if (worst === undefined) return [];
  const [from, to] = [show(names[worst.from]), show(names[worst.to])];
  return [
    `a loss of ${formatPercent(worst.loss)} from ${from} to ${to} is implausible; if a bare number in the file means percent, add the sign: "${worst.loss} %"`,
  ];
}
