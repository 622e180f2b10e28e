import type { NodeNames } from "../cluster/node-names.ts";
import type { NodePlace } from "../cluster/settings.ts";
import type { Context } from "../context.ts";
import type { ReadFileAt } from "../named-file.ts";
import type { NetworkSettings } from "../network/settings.ts";
import type { Sites } from "../sites/settings.ts";
import { readOverlayFile } from "./file/overlay-file.ts";
import { connectionsOf } from "./graph.ts";
import { type DeclaredOverlay, shapeOf } from "./schema.ts";
import type { FixedOverlay } from "./settings.ts";
import { generateShape } from "./shapes.ts";

const path = ["cluster", "overlay"];

interface Surroundings {
  readonly nodes: readonly NodePlace[];
  readonly names: NodeNames;
  readonly sites: Sites;
  /** Its latencies include those of `network.links`. */
  readonly network: NetworkSettings;
}

/** The fixed connections of a cluster; undefined where it organizes itself. Throws `ScenarioError`. */
export function resolveOverlay(
  declared: DeclaredOverlay,
  { nodes }: Surroundings,
  readFileAt: ReadFileAt,
  { problems, remarks, defaults }: Context,
): { readonly overlay: FixedOverlay; readonly reading?: string } | undefined {
  if (declared === "self-organizing") return undefined;
  const fail = (field: string | null, problem: string): never => {
    problems.add(field === null ? path : [...path, field], problem);
    problems.throwIfAny();
    throw new Error(problem);
  };
  if (nodes.some(({ cluster }) => cluster > 1)) fail(null, "needs one cluster: different ones refuse each other");
  const count = nodes.length;
  const written = typeof declared === "string" ? shapeOf(declared) : declared;
  if (!("file" in written)) {
    const seed = ("seed" in written ? written.seed : undefined) ?? defaults.overlaySeed;
    const { shape, edges } = generateShape(written, seed === "run" ? 1 : seed, count, fail);
    const perSeed = seed === "run" && "seed" in shape;
    return { overlay: { shape, connections: connectionsOf(edges, count), ...(perSeed && { perSeed }) } };
  }
  const { ends, format = "edge-list" } = written;
  if (ends !== undefined && (ends.length > 2 || ends[0] === ends[1] || format !== "edge-list"))
    fail("ends", "expected two different columns of an edge list");
  const read = readOverlayFile(readFileAt([...path, "file"]), { ...written, count });
  remarks.push(...read.remarks.map((text) => ({ code: "overlayFile", values: [], text })));
  return { overlay: { shape: { kind: "file" }, connections: connectionsOf(read.edges, count) }, reading: read.reading };
}
