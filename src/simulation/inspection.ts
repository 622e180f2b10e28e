import type { Scheduler } from "../kernel/scheduler.ts";
import type { Duration, Time } from "../kernel/time.ts";
import type { World } from "./world.ts";

/** Visits all running nodes, every `interval` of virtual time and at the end. Nodes must not be changed. */
export interface Inspection<Node = { readonly id: number }> {
  readonly interval: Duration;
  visit(time: Time, nodes: readonly Node[]): void;
}

/** Schedules the visits. Returns a function that makes the last one. */
export function scheduleInspection(world: World, inspection: Inspection | undefined): () => void {
  if (inspection === undefined) return () => {};
  const { protocol, scheduler } = world;
  let visited = -1;
  return repeatUntilEnd(scheduler, inspection.interval, () => {
    if (scheduler.now === visited) return;
    visited = scheduler.now;
    const running = world.live().map((id) => protocol.inspect?.(id) ?? { id });
    inspection.visit(scheduler.now, running);
  });
}

/** Calls `action` at each interval. Returns a function that ends this, with one last call. */
export function repeatUntilEnd(scheduler: Scheduler, interval: Duration, action: () => void): () => void {
  const next = () => {
    action();
    timer = scheduler.schedule(interval, next);
  };
  let timer = scheduler.schedule(interval, next);
  return () => {
    timer.cancel();
    action();
  };
}
