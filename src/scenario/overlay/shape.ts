import type * as z from "zod";
import { assertDefined } from "../../kernel/assert.ts";
import type { Random } from "../../kernel/random.ts";
import type { Duration } from "../../kernel/time.ts";
import { regionOfSite } from "../network/regions.ts";
import type { Edge } from "../sites/graph-shapes.ts";
import type { FieldPath } from "../written.ts";

/** Any shape of the table, with its settings beside its kind. */
export interface DeclaredShape {
  readonly kind: string;
  readonly seed?: number | "run";
}

/** Reports a mistake in a setting of the shape, or with an empty path in the shape as a whole. */
export type Fail = (setting: FieldPath, problem: string) => never;

/** Where the nodes that a shape connects are. */
export interface NodePlacement {
  /** By node, counted from 0: an index into `siteNames`. */
  readonly siteOf: readonly number[];
  readonly siteNames: readonly string[];
  /** As in `NetworkSettings`. */
  readonly regions?: readonly string[];
  readonly roundTrip: (site: number, other: number) => Duration;
}

export interface ShapeInput extends NodePlacement {
  readonly count: number;
  readonly random: Random;
  readonly fail: Fail;
}

/** The kinds of field that the settings of shapes are made of. */
export interface ShapeFields {
  /** A number of nodes or connections, by default at least 1. */
  count(least?: number): z.ZodType<number, number>;
  share(): z.ZodType<number, string | 0>;
  shape<Written>(table: ShapeTable): z.ZodType<DeclaredShape, Written>;
}

/** An entry of the table of shapes. */
export interface ShapeDefinition<Fields = z.ZodRawShape, Declared = object, Settings = Declared> {
  readonly description: string;
  /** Other names, for "did you mean". */
  readonly synonyms?: readonly string[];
  /** Its settings. The kinds of field are passed in, because threads that only draw graphs must not load zod. */
  fields?(kinds: ShapeFields): Fields;
  /** Whether it draws random numbers, and so takes a `seed`. */
  readonly isRandom?: boolean;
  /** Settings as a scenario writes them, for error messages. */
  readonly example?: string;
  /** Adds the defaults that depend on the number of nodes, and refuses what is impossible. */
  complete?(declared: Declared, input: ShapeInput): Settings;
  /** An upper bound, so that a huge graph is refused before it is made. By default twice the nodes. */
  mostEdges?(settings: Settings, input: ShapeInput): number;
  /** A connected graph. Loops and repeated edges are dropped. */
  edges(settings: Settings, input: ShapeInput): Edge[];
  /** The shape in words, by default its kind. They must tell different settings apart. */
  words?(settings: Settings): string;
  /** The shapes that it consists of. It is random only if one of them is. */
  parts?(declared: Declared): DeclaredShape[];
  /** What it reads of the network. */
  readonly follows?: "sites" | "latencies";
}

export type ShapeTable = Readonly<Record<string, ShapeDefinition>>;

/** Infers the types of an entry's settings from its fields. */
export function defineShape<
  Fields extends z.ZodRawShape = Record<never, never>,
  Settings = z.output<z.ZodObject<Fields>>,
  IsRandom extends boolean = false,
>(definition: ShapeDefinition<Fields, z.output<z.ZodObject<Fields>>, Settings> & { readonly isRandom?: IsRandom }) {
  return definition as unknown as ShapeDefinition<Fields> & { readonly isRandom?: IsRandom };
}

/** Completes a shape's settings for these nodes. The edges are made only on demand, as there may be too many. */
export function planShape(definition: ShapeDefinition, declared: DeclaredShape, input: ShapeInput) {
  const shape: DeclaredShape = { ...declared, ...definition.complete?.(declared, input) };
  const mostEdges = definition.mostEdges?.(shape, input) ?? 2 * input.count;
  return { shape, mostEdges, edges: () => definition.edges(shape, input) };
}

/** Like `nodesBySite`. A region's nodes are ordered by zone, so that evenly spaced ones lie in different zones. */
export function nodesByRegion(placement: NodePlacement): Map<number, number[]> {
  const { siteOf, siteNames: sites, regions = sites } = placement;
  const byRegion = nodesBySite({ ...placement, siteOf: siteOf.map((site) => regionOfSite({ sites, regions }, site)) });
  for (const nodes of byRegion.values()) nodes.sort((a, b) => (siteOf[a] ?? 0) - (siteOf[b] ?? 0));
  return byRegion;
}

/** The nodes of each site that has any, in the order of the sites' first nodes. */
export function nodesBySite({ siteOf }: NodePlacement): Map<number, number[]> {
  return Map.groupBy(siteOf.keys(), (node) => assertDefined(siteOf[node]));
}
