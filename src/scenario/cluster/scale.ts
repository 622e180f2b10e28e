import { assertDefined } from "../../kernel/assert.ts";
import type { NodePlace } from "./settings.ts";

/**
 * The cluster grown to `count` nodes in the same proportions. The written nodes keep their ids, so that what refers to them keeps its meaning; their
 * copies follow, round after round, and a last round that is not full is spread evenly over them.
 */
export function grown(nodes: readonly NodePlace[], count: number): NodePlace[] {
  const { length } = nodes;
  const rest = count % length;
  return Array.from({ length: count }, (_, index) => {
    if (index < length) return assertDefined(nodes[index]);
    const step = index % length;
    const original = index < count - rest ? step : Math.floor(((step + 0.5) * length) / rest);
    return { ...assertDefined(nodes[original]), copyOf: original + 1 };
  });
}
