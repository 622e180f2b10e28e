import { assertDefined } from "../../kernel/assert.ts";
import { metricsOfEarlierBuild } from "../../scenario/compat/old-metrics.ts";
import { type Renamed, withOldNames } from "../../scenario/compat/renamed.ts";
import type { Axis } from "../../scenario/sweep/sweep.ts";

/** A column of sweep.csv under the name that it had at commit 2e5641a, before names ended with units. */
export interface OldColumn {
  readonly name: string;
  readonly type: "text" | "number";
  readonly cellOf: (
    levels: readonly number[],
    metrics: Readonly<Record<string, number | null>>,
  ) => string | number | null;
}

/** The old columns whose names none of the present ones has. Swept fields are text, as a scenario would say them. */
export function oldColumns(
  axes: readonly Axis[],
  presentNames: readonly string[],
  measured: readonly string[],
): OldColumn[] {
  const fields = axes.flatMap(({ paths, levels: all }, axis) =>
    paths.map(
      (name, column): OldColumn => ({
        name,
        type: "text",
        cellOf: (levels) => assertDefined(all[assertDefined(levels[axis])]?.values[column]),
      }),
    ),
  );
  const metrics = metricsOfEarlierBuild
    .filter((name) => measured.includes(name))
    .map(
      (name): OldColumn => ({
        name,
        type: "number",
        cellOf: (_, { [name]: value = null }) => (Number.isFinite(value) ? value : null),
      }),
    );
  return [...fields, ...metrics].filter(({ name }) => !presentNames.includes(name));
}

const renamedInSweep: readonly Renamed[] = [
  ["metrics", "figures"],
  ["points[].metrics", "figures"],
  ["differences[].metric", "figure"],
  ["growth[].metric", "figure"],
];

/** What the old members of sweep.json are made of. */
interface SweepFields {
  readonly front: { readonly time: string; readonly bytes: string } | null;
  readonly points: readonly {
    readonly point: number;
    readonly levels: readonly number[];
    readonly deliveredLess?: unknown;
    readonly metrics: Readonly<Record<string, Statistics>>;
  }[];
}

interface Statistics {
  readonly mean: number | null;
  readonly missing: readonly number[];
  readonly censored?: readonly unknown[] | boolean;
}

/** Null where a run has no value, or only a lower bound. */
function exactMean({ mean, missing, censored = false }: Statistics): number | null {
  const isCensored = typeof censored === "boolean" ? censored : censored.length > 0;
  return isCensored || missing.length > 0 ? null : mean;
}

/** The axis along which the cluster grows, and the nodes at each of its levels. */
interface Sizes {
  readonly axis: number;
  readonly nodes: readonly number[];
}

/** sweep.json with its old names, and `front.sizes`: the Pareto front among the points of each cluster size. */
export function withOldSweepNames<Fields extends SweepFields>(fields: Fields, sizes: Sizes | null): Fields {
  const { front, points } = fields;
  const renamed = withOldNames(fields, renamedInSweep);
  if (front === null || sizes === null) return renamed;
  const costs = points.flatMap(({ point, levels, metrics, deliveredLess }) => {
    const [time, bytes] = [front.time, front.bytes].map((name) => metrics[name] && exactMean(metrics[name]));
    if (time == null || bytes == null || deliveredLess) return [];
    return { point, nodes: assertDefined(sizes.nodes[assertDefined(levels[sizes.axis])]), time, bytes };
  });
  const ascending = [...new Set(costs.map(({ nodes }) => nodes))].sort((a, b) => a - b);
  const fronts = ascending.map((nodes) => ({ nodes, points: undominated(costs.filter((one) => one.nodes === nodes)) }));
  return { ...renamed, front: { ...front, sizes: fronts } };
}

/** The fastest first. */
function undominated(
  costs: readonly { readonly point: number; readonly time: number; readonly bytes: number }[],
): number[] {
  const front: (typeof costs)[number][] = [];
  for (const one of costs.toSorted((a, b) => a.time - b.time || a.bytes - b.bytes)) {
    const last = front.at(-1) ?? one;
    if (one.bytes < last.bytes || (one.bytes === last.bytes && one.time === last.time)) front.push(one);
  }
  return front.map(({ point }) => point);
}
