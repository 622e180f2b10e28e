// biome-ignore-all lint/style/noNonNullAssertion: every array has an entry for each node.
import type { FixedConnection } from "../../scenario/overlay/settings.ts";

/** The single crash that leaves the most live nodes outside the largest component. */
export interface WorstCrash {
  /** The node whose crash is worst, or the one with the lowest id if several are. */
  readonly node: number;
  readonly cutOff: number;
}

/** Finds the worst crash among the nodes 1 to `nodes`, in linear time. */
export function worstCrash(nodes: number, links: readonly FixedConnection[]): WorstCrash {
  const { roots, sizes, detached, largestDetached } = searchForCuts(nodes, links);
  let [largest, second] = [0, 0];
  for (const root of new Set(roots))
    [largest, second] = [Math.max(largest, sizes[root]!), Math.max(second, Math.min(largest, sizes[root]!))];
  let worst = { node: 1, cutOff: 0 };
  for (let node = 1; node <= nodes; node++) {
    const own = sizes[roots[node]!]!;
    const kept = Math.max(largestDetached[node]!, own - 1 - detached[node]!, own === largest ? second : largest);
    if (nodes - 1 - kept > worst.cutOff) worst = { node, cutOff: nodes - 1 - kept };
  }
  return worst;
}

/**
 * Hopcroft and Tarjan's depth-first search for articulation points, without recursion, which a long line would
 * overflow. Returns for each node the root of its tree, the size of its subtree, and the total and the largest size of
 * the subtrees that its loss detaches.
 */
function searchForCuts(nodes: number, links: readonly FixedConnection[]) {
  const untried = Array.from({ length: nodes + 1 }, (): number[] => []);
  for (const [a, b] of links) {
    untried[a]!.push(b);
    untried[b]!.push(a);
  }
  const byNode = () => new Int32Array(nodes + 1);
  const [roots, sizes, detached, largestDetached] = [byNode(), byNode(), byNode(), byNode()];
  const [depths, lowpoints] = [byNode(), byNode()];
  const path: number[] = [];
  const enter = (node: number) => {
    depths[node] = lowpoints[node] = path.push(node);
    roots[node] = path[0]!;
    sizes[node] = 1;
  };
  const leave = (child: number, parent: number | undefined) => {
    if (parent === undefined) return;
    sizes[parent]! += sizes[child]!;
    lowpoints[parent] = Math.min(lowpoints[parent]!, lowpoints[child]!);
    if (lowpoints[child]! < depths[parent]!) return;
    detached[parent]! += sizes[child]!;
    largestDetached[parent] = Math.max(largestDetached[parent]!, sizes[child]!);
  };
  for (let root = 1; root <= nodes; root++) {
    if (depths[root] === 0) enter(root);
    for (let node = path.at(-1); node !== undefined; node = path.at(-1)) {
      const next = untried[node]!.pop();
      if (next === undefined) leave(path.pop()!, path.at(-1));
      else if (depths[next] === 0) enter(next);
      else lowpoints[node] = Math.min(lowpoints[node]!, depths[next]!);
    }
  }
  return { roots, sizes, detached, largestDetached };
}
