// Where each side stands in the table: alternatives across, conditions down.

import type { ScoredSide, TablePlace } from "./standing.ts";

/** The alternatives under one condition, one for each column. */
export interface Condition extends Pick<TablePlace, "setting" | "faults"> {
  readonly sides: readonly ScoredSide[];
}

interface Grid {
  readonly field: string;
  readonly columns: readonly string[];
  readonly conditions: readonly Condition[];
}

export function conditionOf({ setting, faults }: TablePlace): string {
  return JSON.stringify([setting, faults]);
}

/** Sides without a place, or with the same one, are columns under a single condition. `field` then heads them. */
export function gridOf(sides: readonly ScoredSide[], field: string): Grid {
  const places = sides.flatMap(({ place }) => place ?? []);
  const conditions = new Map(places.map((place) => [conditionOf(place), place]));
  const at = new Map(places.map((place, index) => [conditionOf(place) + place.column, sides[index]]));
  if (at.size < sides.length || conditions.size < 2) {
    const columns = sides.map(({ name, title = name }) => title);
    return { field, columns, conditions: [{ setting: "", faults: "", sides }] };
  }
  const columns = [...new Set(places.map(({ column }) => column))];
  return {
    field: places[0]?.field ?? field,
    columns,
    conditions: [...conditions].map(([id, { setting, faults }]) => ({
      setting,
      faults,
      sides: columns.map((column) => at.get(id + column) ?? { name: column, runs: [] }),
    })),
  };
}
