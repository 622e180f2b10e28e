import type { Duration } from "../../kernel/time.ts";
import type { Graph } from "./picture.ts";

/** Maps arrival times to 0 … 1. */
export interface ArrivalScale {
  readonly isLogarithmic: boolean;
  readonly ticks: readonly Duration[];
  position(arrival: Duration): number;
}

/** One scale for all graphs, logarithmic if most nodes of one would otherwise share a colour. Null without arrivals. */
export function arrivalScale(graphs: readonly Graph[]): ArrivalScale | null {
  const lists = graphs
    .map(({ nodes }) => nodes.flatMap(({ arrival }) => arrival || []).sort((a, b) => a - b))
    .filter(({ length }) => length > 0);
  if (lists.length === 0) return null;
  const quantiles = (share: number) => lists.map((times) => times[Math.floor(share * (times.length - 1))] ?? 0);
  const [min, max] = [Math.min(...quantiles(0)), Math.max(...quantiles(1))];
  const isLogarithmic = max > 8 * Math.min(...quantiles(0.4));
  if (isLogarithmic) {
    const within = (steps: readonly number[]) => roundTimes(steps).filter((time) => time >= min && time <= max);
    const choices = [within([1, 2, 5]), within([1, 3])];
    const ticks = choices.find(({ length }) => length <= 4) ?? within([1]);
    return { isLogarithmic, ticks, position: (time) => Math.log(Math.max(1, time / min)) / Math.log(max / min) };
  }
  const step = roundTimes([1, 2, 5]).find((time) => 5 * time > max) ?? max;
  const ticks = Array.from({ length: Math.floor(max / step) + 1 }, (_, index) => index * step);
  return { isLogarithmic, ticks, position: (time) => time / max };
}

function roundTimes(steps: readonly number[]): Duration[] {
  return Array.from({ length: 16 }, (_, power) => steps.map((step) => Number(`${step}e${power}`))).flat();
}

/** Viridis, which keeps its order in grey and for the colour-blind. */
const ramp = [0x440154, 0x472d7b, 0x3b528b, 0x2c728e, 0x21918c, 0x28ae80, 0x5ec962, 0xaddc30, 0xfde725];

export function rampColour(position: number): string {
  const at = position * (ramp.length - 1);
  const [from = 0, to = from] = ramp.slice(Math.floor(at));
  const channel = (shift: number) => ((from >> shift) & 255) * (1 - (at % 1)) + ((to >> shift) & 255) * (at % 1);
  return `rgb(${[16, 8, 0].map(channel).map(Math.round).join(", ")})`;
}
