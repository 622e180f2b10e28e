import { assertDefined } from "../../kernel/assert.ts";
import { Random } from "../../kernel/random.ts";
import { formatCount } from "../../kernel/units.ts";
import { connectionsOf } from "./graph.ts";
import type { FixedOverlay, OverlayShape } from "./settings.ts";
import {
  type DeclaredShape,
  type Fail,
  type NodePlacement,
  nodesByRegion,
  nodesBySite,
  planShape,
  type ShapeDefinition,
  type ShapeInput,
} from "./shape.ts";
import { maxConnections, shapes } from "./shapes.ts";

/** With `seed: run` it has the graph of seed 1, so that a scenario does not depend on which seeds are run. */
export function generateOverlay(
  declared: DeclaredShape,
  defaultSeed: number | "run",
  placement: NodePlacement,
  fail: Fail,
): FixedOverlay {
  const { seed: wanted = defaultSeed, ...settings } = declared;
  const seed = wanted === "run" ? 1 : wanted;
  const isRandom = basicShapes(declared).some((one) => one.isRandom);
  const input = inputOf(placement, seed, fail);
  const { shape, mostEdges, edges } = planShape(
    assertDefined(shapes.get(declared.kind)),
    isRandom ? { ...settings, seed } : settings,
    input,
  );
  if (mostEdges > maxConnections) {
    const most = `at most ${formatCount(maxConnections)} are allowed`;
    fail(
      [],
      `with ${formatCount(input.count)} nodes this shape has up to ${formatCount(mostEdges)} connections; ${most}`,
    );
  }
  const perSeed = isRandom && wanted === "run";
  return {
    shape: shape as OverlayShape,
    connections: connectionsOf(edges(), input.count),
    ...(perSeed && { perSeed }),
  };
}

/** A random overlay with another seed. */
export function redrawOverlay(overlay: FixedOverlay, seed: number, placement: NodePlacement, fail: Fail): FixedOverlay {
  const shape = { ...overlay.shape, seed };
  const input = inputOf(placement, seed, fail);
  const edges = assertDefined(shapes.get(shape.kind)).edges(shape, input);
  return { ...overlay, shape: shape as OverlayShape, connections: connectionsOf(edges, input.count) };
}

/** Whether drawing the graph of another seed needs the latencies between all sites. */
export function redrawsByLatency(overlay: FixedOverlay | undefined): boolean {
  return overlay?.perSeed === true && basicShapes(overlay.shape).some(({ follows }) => follows === "latencies");
}

/** A remark on a shape that follows the network, if the network makes no difference between nodes. */
export function nothingToFollow({ kind }: DeclaredShape, placement: NodePlacement): string[] {
  const follows = shapes.get(kind)?.follows;
  if (follows === undefined) return [];
  const sites = [...(follows === "sites" ? nodesByRegion : nodesBySite)(placement).keys()];
  if (sites.length === 1)
    return [
      `the ${kind} overlay follows the network, but all nodes are in one ${placement.regions ? "region" : "site"}; list several in \`network.sites\``,
    ];
  const { roundTrip } = placement;
  return follows === "latencies" && sites.every((a) => sites.every((b) => roundTrip(a, b) === roundTrip(a, a)))
    ? [
        `the ${kind} overlay follows the latencies, but all are equal; \`network.sites.within\` sets a shorter one within sites`,
      ]
    : [];
}

function basicShapes(shape: DeclaredShape): ShapeDefinition[] {
  const definition = assertDefined(shapes.get(shape.kind));
  return definition.parts?.(shape).flatMap(basicShapes) ?? [definition];
}

function inputOf(placement: NodePlacement, seed: number, fail: Fail): ShapeInput {
  return { ...placement, count: placement.siteOf.length, random: new Random(`overlay ${seed}`), fail };
}
