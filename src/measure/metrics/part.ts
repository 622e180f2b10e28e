import type { Time } from "../../kernel/time.ts";
import type { Scope } from "../../scenario/expect/settings.ts";
import { measureWindow } from "../../scenario/measure-window.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { untimedUntil } from "../../scenario/timeline/warm-up.ts";
import { wildcard } from "../../scenario/wildcard.ts";
import type { Probe } from "../../simulation/trace.ts";
import { lifeEvents } from "../world/liveness.ts";

/** A part of a run: some of its keys, some of its nodes, and what happens in [from, to). */
export interface Part {
  readonly hasKey: (key: string) => boolean;
  readonly hasNode: (node: number) => boolean;
  readonly from: Time;
  readonly to: Time;
}

export const everything: Part = { hasKey: () => true, hasNode: () => true, from: 0, to: Number.POSITIVE_INFINITY };

export function partOf({ keys, nodes, from, to }: Scope): Part {
  if (keys === null && nodes === null && from === everything.from && to === everything.to) return everything;
  return {
    hasKey: keys === null ? everything.hasKey : remembered(wildcard(keys)),
    hasNode: nodes === null ? everything.hasNode : among(nodes),
    from,
    to,
  };
}

/** The part that `measure.from` and `measure.to` select. */
export function measuredPart(scenario: Scenario): Part {
  return partOf({ keys: null, nodes: null, ...measureWindow(scenario) });
}

/** The part in which failures count: with the warm-up, if the part begins right after it. */
export function includingWarmUp(part: Part, scenario: Scenario): Part {
  return part.from > 0 && part.from === untimedUntil(scenario) ? { ...part, from: 0 } : part;
}

/** Shows a probe only the events at the part's nodes and times, plus all starts and stops and the end of the run. */
export function within({ hasNode, from, to }: Part, probe: Probe): Probe {
  const has = (time: Time, node: number) => time >= from && time < to && hasNode(node);
  const shown: Probe = probe.borrowsMessages ? { borrowsMessages: true } : {};
  for (const name of happenings) {
    const tell = probe[name] as ((time: Time, node: number, ...rest: unknown[]) => void) | undefined;
    if (tell === undefined) continue;
    shown[name] = (time: Time, node: number, ...rest: unknown[]) => {
      if (has(time, node)) tell.call(probe, time, node, ...rest);
    };
  }
  for (const name of ["networkCreated", ...lifeEvents, "ended"] as const) {
    if (probe[name] !== undefined) shown[name] = probe[name].bind(probe) as never;
  }
  return shown;
}

/** The trace events that happen at one node, and that `within` filters. */
const happenings = [
  "stored",
  "refused",
  "calledBack",
  "callbacksWait",
  "callbackStarted",
  "combined",
  "messageSent",
  "messageReceived",
  "connection",
  "counted",
  "wireMessage",
  "wireControl",
] as const;

/** Caches a test of keys, since the same keys come again and again. */
function remembered(fits: (key: string) => boolean): (key: string) => boolean {
  const known = new Map<string, boolean>();
  return (key) => known.getOrInsertComputed(key, fits);
}

function among(nodes: readonly number[]): (node: number) => boolean {
  const members = new Set(nodes);
  return (node) => members.has(node);
}
