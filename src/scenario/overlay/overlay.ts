import type { NodeNames } from "../cluster/node-names.ts";
import type { NodePlace } from "../cluster/settings.ts";
import type { Context } from "../context.ts";
import type { NetworkSettings } from "../network/settings.ts";
import type { Edge } from "../sites/graph-shapes.ts";
import { generateOverlay, nothingToFollow } from "./generate.ts";
import { connectionsOf } from "./graph.ts";
import { placementOf } from "./placement.ts";
import type { DeclaredOverlay } from "./schema.ts";
import type { FixedOverlay } from "./settings.ts";
import type { Fail } from "./shape.ts";
import { overlayOfEdges } from "./written-edges.ts";

const path = ["cluster", "overlay"];

interface Surroundings {
  readonly nodes: readonly NodePlace[];
  readonly names: NodeNames;
  /** Its latencies include those of `network.links`. */
  readonly network: NetworkSettings;
}

/** The fixed connections of a cluster; undefined where it organizes itself. Throws `ScenarioError`. */
export function resolveOverlay(
  declared: DeclaredOverlay,
  { nodes, names, network }: Surroundings,
  fileEdges: readonly Edge[] | undefined,
  { problems, remarks, defaults }: Context,
): FixedOverlay | undefined {
  if (declared === "self-organizing") return undefined;
  const fail: Fail = (setting, problem) => {
    problems.add([...path, ...setting], problem);
    problems.throwIfAny();
    throw new Error(problem);
  };
  if (nodes.some(({ cluster }) => cluster > 1)) fail([], "needs one cluster: different ones refuse each other");
  const count = nodes.length;
  if ("edges" in declared) return overlayOfEdges(declared.edges, count, names, fail);
  if ("kind" in declared) {
    const placement = placementOf({ cluster: { nodes }, network });
    remarks.push(...nothingToFollow(declared, placement));
    return generateOverlay(declared, defaults.overlaySeed, placement, fail);
  }
  return fileEdges && { shape: { kind: "file" }, connections: connectionsOf(fileEdges, count) };
}
