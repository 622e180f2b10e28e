import { getHeapStatistics } from "node:v8";
import { ArenaFullError } from "../../gossip/store/records/arena.ts";
import { SystemError } from "../../kernel/user-error.ts";
import type { Scenario } from "../../scenario/scenario.ts";

const moreMemory = "give each run more with --jobs 1 or NODE_OPTIONS=--max-old-space-size=8192 (MiB)";

/** The error of a run that has reached a memory limit. */
export function outOfMemory({ cluster }: Scenario, advice = moreMemory): SystemError {
  const nodes = cluster.nodes.length;
  return new SystemError(`out of memory with ${nodes} ${nodes === 1 ? "node" : "nodes"}; ${advice}`);
}

/**
 * Turns a full arena into "out of memory": it is a limit of the program, not a defect. Returns any other error as it
 * is.
 */
export function fullArenaAsOutOfMemory(error: unknown, scenario: Scenario): unknown {
  if (!(error instanceof ArenaFullError)) return error;
  return outOfMemory(scenario, `${error.message}, so try fewer nodes or a shorter duration`);
}

/**
 * Returns an `onGrowth` callback that throws when records and objects together would exceed this thread's heap limit.
 * V8 does not limit typed arrays, so without it the waiting messages of an overloaded cluster would pile up until the
 * operating system kills the process, with all its other runs.
 */
export function withinHeapLimit(scenario: Scenario): (bytes: number) => void {
  return (bytes) => {
    const heap = getHeapStatistics();
    if (heap.used_heap_size + bytes > heap.heap_size_limit) throw outOfMemory(scenario);
  };
}
