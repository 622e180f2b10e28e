import { assertDefined } from "../../kernel/assert.ts";
import type { Random } from "../../kernel/random.ts";
import type { Machine } from "../machine.ts";

/**
 * Draws up to `count` of the machines whose processes run or, if none does, of those that are yet to start. `random`
 * serves this draw alone.
 */
export function drawPublishers(candidates: readonly Machine[], count: number, random: Random): number[] {
  const live = candidates.filter(({ life, isRunning }) => life > 0 && isRunning);
  const eligible = new Set(live.length > 0 ? live : candidates.filter(({ life }) => life === 0));
  const drawn: number[] = [];
  // With rejection sampling, two runs in which different nodes are down agree on every draw that hits none of those.
  while (drawn.length < count && eligible.size > 0) {
    const machine = assertDefined(candidates[random.below(candidates.length)]);
    if (eligible.delete(machine)) drawn.push(machine.id);
  }
  return drawn;
}
