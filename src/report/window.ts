import { formatDuration } from "../kernel/units.ts";
import type { Scenario } from "../scenario/scenario.ts";

type Windowed = Pick<Scenario, "measure" | "duration" | "stop">;

/** `from 5 s to 20 s`: what the rows of a scorecard cover. */
export function formatSpan({ measure: { from = 0, to }, duration, stop }: Windowed): string {
  return `from ${formatDuration(from)} to ${to === undefined && stop ? "the end" : formatDuration(to ?? duration)}`;
}

const maxSpans = 3;

/** For the heading of a scorecard. */
export function formatWindows(scenarios: readonly Windowed[]): string {
  const spans = [...new Set(scenarios.map(formatSpan))];
  return `measured ${[...spans.slice(0, maxSpans), ...(spans.length > maxSpans ? ["…"] : [])].join(" / ")}`;
}
