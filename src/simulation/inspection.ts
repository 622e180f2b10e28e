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
  const visitAll = () => {
    if (scheduler.now === visited) return;
    visited = scheduler.now;
    const running = world.live().map((id) => protocol.inspect?.(id) ?? { id });
    inspection.visit(scheduler.now, running);
  };
  const next = () => {
    visitAll();
    timer = scheduler.schedule(inspection.interval, next);
  };
  let timer = scheduler.schedule(inspection.interval, next);
  return () => {
    timer.cancel();
    visitAll();
  };
}
