import { assertDefined } from "../../kernel/assert.ts";
import type { Duration } from "../../kernel/time.ts";
import { type MetricName, metricByName } from "../metrics/catalog.ts";
import { unknownMetric } from "../metrics/named.ts";
import { isWhole, outlinesAt } from "../outline.ts";
import { overridePath } from "../override-path.ts";
import type { Problems } from "../problems.ts";
import type { DeclaredRange } from "../sweep/schema.ts";
import { levelRangeOf, listedValues } from "../sweep/sweep-levels.ts";
import { checkVariedField } from "../sweep/varied-field.ts";
import type { FieldPath, Written, WrittenMapping } from "../written.ts";
import { type DeclaredExploration, type InventedKind, inventedKinds } from "./schema.ts";

/** What `gossipsim explore` looks for, and where. */
export interface Exploration {
  /** Null: an expectation is to be violated, or membership to come late. */
  readonly metric: MetricName | null;
  /** Null: what usually varies. */
  readonly fields: readonly ExploredField[] | null;
  /** The kinds of fault to invent; null: the scenario does not say. */
  readonly faults: readonly InventedKind[] | null;
  /** Null: derived. */
  readonly recovery: Duration | null;
}

/** A field of the scenario that differs from run to run. */
export interface ExploredField {
  /** The field's path, in `--set` notation. */
  readonly path: string;
  /** Its value at a share of the way, in [0, 1), from its first value to its last. */
  readonly at: (share: number) => Written;
}

/** `tree` gives the places. */
export function resolveExploration(
  declared: DeclaredExploration | undefined,
  tree: WrittenMapping,
  problems: Problems,
): Exploration {
  const { metric = null, vary, faults, recovery = null } = declared ?? {};
  if (metric !== null && !metricByName.has(metric)) problems.add(["explore", "metric"], unknownMetric(metric));
  const columns = Object.keys(vary ?? {}).map((path) => ({ path, at: [path] }));
  const add = (path: FieldPath, problem: string) => problems.add(["explore", "vary", ...path], problem);
  const fields = columns.flatMap((column) => {
    const isField = checkVariedField(column, columns, add);
    return isField ? (fieldAt(column.path, assertDefined(vary?.[column.path]), tree, problems) ?? []) : [];
  });
  return {
    metric: metric as MetricName | null,
    fields: vary === undefined ? null : fields,
    faults: kindsIn(faults),
    recovery,
  };
}

function kindsIn(declared: DeclaredExploration["faults"]): Exploration["faults"] {
  if (declared === undefined) return null;
  if (declared === "all") return inventedKinds;
  const named = declared.flatMap((kind) => (kind === "degrade" ? ["loss", "delay", "duplicate"] : kind));
  return inventedKinds.filter((kind) => named.includes(kind));
}

function fieldAt(
  path: string,
  declared: readonly unknown[] | DeclaredRange,
  tree: WrittenMapping,
  problems: Problems,
): ExploredField | null {
  const at: FieldPath = ["explore", "vary", path];
  if (Array.isArray(declared)) {
    const values = listedValues(tree, at);
    return { path, at: (share) => assertDefined(values[Math.floor(share * values.length)]).written };
  }
  const whole = outlinesAt(overridePath(path)).some(isWhole);
  const range = levelRangeOf(tree, declared as DeclaredRange, { at, isWhole: whole, problems });
  return range === null ? null : { path, at: (share) => range.at(share).written };
}
