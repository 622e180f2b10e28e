import type { ExploredField } from "../../scenario/explore/exploration.ts";
import { assign, readLayers, type ScenarioSource } from "../../scenario/layers.ts";
import type { MetricName } from "../../scenario/metrics/catalog.ts";
import { overridePath } from "../../scenario/override-path.ts";
import { completeScenario, completeStudy } from "../../scenario/parse.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { ScenarioError } from "../../scenario/scenario-error.ts";
import { plainValue, type WrittenMapping } from "../../scenario/written.ts";
import { without } from "./edits.ts";
import { usualFields } from "./usual-fields.ts";

/** All scenarios that an exploration may run. */
export interface Space {
  /** The base scenario, before any field is varied. */
  readonly scenario: Scenario;
  /** Null: an expectation is to be violated, or membership to come late. */
  readonly metric: MetricName | null;
  readonly fields: readonly ExploredField[];
  /** With a share for each field; null: as it is written. */
  readonly treeAt: (shares: readonly number[] | null) => WrittenMapping;
  /** The resolved scenario for these shares; null if the values conflict. */
  readonly scenarioAt: (shares: readonly number[] | null) => Scenario | null;
  /** What differs from the scenario, as `--set` takes it. */
  readonly settingsAt: (shares: readonly number[] | null) => string[];
}

/** Throws `ScenarioError`. */
export function readSpace(source: ScenarioSource): Space {
  const tree = readLayers(source);
  const { scenario, exploration } = completeStudy(tree, source.read);
  const fields = exploration.fields ?? usualFields(tree, scenario);
  const bare = ["sweep", "explore", "baseline", "seed", "seeds"].reduce((rest, key) => without(rest, [key]), tree);
  const treeAt: Space["treeAt"] = (shares) =>
    (shares ?? []).reduce((changed, share, index) => {
      const field = fields[index];
      return field === undefined ? changed : assign(changed, overridePath(field.path), field.at(share));
    }, bare);
  return {
    scenario,
    metric: exploration.metric,
    fields,
    treeAt,
    scenarioAt(shares) {
      try {
        return completeScenario(treeAt(shares), source.read);
      } catch (error) {
        if (error instanceof ScenarioError) return null;
        throw error;
      }
    },
    settingsAt: (shares) =>
      (shares ?? []).flatMap((share, index) => {
        const field = fields[index];
        return field === undefined ? [] : `${field.path}=${plainValue(field.at(share))}`;
      }),
  };
}
