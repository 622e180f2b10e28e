import type { Time } from "../../kernel/time.ts";
import type { RecordedConnection, RunModel } from "./run-model.ts";

/**
 * How a connection looks at a moment. `cut`: open, but nothing gets through: a fault blocks it, or one end does not
 * run.
 */
export type LinkPhase = "open" | "opening" | "forwarded" | "refused" | "culled" | "cut" | "closed" | "failed";

export type LinksByPhase = ReadonlyMap<LinkPhase, readonly RecordedConnection[]>;

/** The connections that there are at `time`, and those that ended less than `glow` before. */
export function linksAt(run: RunModel, time: Time, glow: number): LinksByPhase {
  const found = new Map<LinkPhase, RecordedConnection[]>();
  const isBlocked = run.cutsAt(time);
  const isCut = (a: number, b: number) =>
    isBlocked(a, b) || run.stateOf(a, time) !== "up" || run.stateOf(b, time) !== "up";
  for (const link of run.links) {
    const phase = phaseOf(link, time, glow);
    if (phase === null || link.server === 0) continue;
    const shown = phase === "open" && isCut(link.client, link.server) ? "cut" : phase;
    const links = found.get(shown);
    if (links === undefined) found.set(shown, [link]);
    else links.push(link);
  }
  return found;
}

function phaseOf(link: RecordedConnection, time: Time, glow: number): LinkPhase | null {
  if (link.dialled > time) return null;
  if (link.ended <= time) {
    if (link.ended + glow <= time) return null;
    if (link.end === "refused" || link.end === "culled" || link.end === "failed") return link.end;
    return "closed";
  }
  if (link.opened <= time) return "open";
  return link.cause === "forward" ? "forwarded" : "opening";
}
