import { assertDefined } from "../../kernel/assert.ts";
import { isAskedFor, omitsDescriptors, withDescriptors } from "../cockroach/auto-descriptors.ts";
import { once } from "../fields.ts";
import { assign, readLayers, type ScenarioSource, withOverrides } from "../layers.ts";
import { withSharesOf } from "../metrics/timed-shares.ts";
import { overridePath } from "../override-path.ts";
import { completeScenario, completeStudy } from "../parse.ts";
import type { Resolved } from "../resolve.ts";
import type { Scenario } from "../scenario.ts";
import { ScenarioError } from "../scenario-error.ts";
import { type AutoValues, commonValues, hasAutoFields, pinnedSettings } from "../timeline/auto-settings.ts";
import type { WrittenMapping } from "../written.ts";
import type { Sweep } from "./sweep.ts";

/** A scenario with a sweep, point by point. */
export interface Study {
  /** The base scenario, before the sweep changes any field. */
  readonly scenario: Scenario;
  readonly sweep: Sweep;
  readonly charts: Resolved["charts"];
  /** What a point, by its number, replaces in the scenario: assignments as `--set` takes them. */
  readonly settingsAt: (point: number) => string[];
  /** What every point replaces besides, so that all are simulated alike. */
  readonly commonSettings: () => string[];
  /**
   * The scenario of a point, which expects nothing. Throws `ScenarioError` when the values of its levels do not go
   * together.
   */
  readonly scenarioAt: (point: number) => Scenario;
  /**
   * A point's scenario with its expectations. Throws if the levels conflict, or if an expectation does not fit the
   * point.
   */
  readonly expectingAt: (point: number) => Scenario;
}

/**
 * Reads a scenario and its sweep. Throws `ScenarioError`, also when there is no sweep; each point may still be wrong.
 */
export function readStudy(source: ScenarioSource): Study {
  const { study } = readWithSweep(source);
  if (study !== null) return study;
  const example = "`sweep: { cluster.nodes: [10, 20, 40] }`";
  throw new ScenarioError({ file: source.file, line: 0, column: 0 }, `missing key "sweep", such as ${example}`);
}

/** Reads a scenario, and its sweep if it has one. Throws `ScenarioError`. */
export function readWithSweep(source: ScenarioSource): Omit<Resolved, "sweep"> & { readonly study: Study | null } {
  const read = remembering(source.read);
  const tree = readLayers({ ...source, read });
  const { sweep, ...resolved } = completeStudy(tree, read);
  return { ...resolved, study: sweep === null ? null : studyOf(resolved, sweep, tree, read) };
}

const judging = ["expect", "baseline"];

function studyOf(
  { scenario, charts }: Omit<Resolved, "sweep">,
  sweep: Sweep,
  tree: WrittenMapping,
  read: (path: string) => string,
): Study {
  const levelsAt = (point: number) =>
    sweep.axes.flatMap(({ paths, levels, written }, axis) => {
      const level = assertDefined(sweep.points[point]?.[axis]);
      return paths.map((path, column) => ({
        path,
        text: assertDefined(levels[level]?.values[column]),
        node: assertDefined(written[level]?.[column]),
      }));
    });
  const settingsAt = (point: number) => levelsAt(point).map(({ path, text }) => `${path}=${text}`);
  const pointsOf = (base: WrittenMapping) => (point: number) => {
    try {
      let changed = base;
      for (const { path, node } of levelsAt(point)) changed = assign(changed, overridePath(path), node);
      return withSharesOf(completeScenario(changed, read), scenario);
    } catch (error) {
      if (!(error instanceof ScenarioError)) throw error;
      const { file, line, column, problem } = error;
      throw new ScenarioError(
        { file, line, column },
        `${problem}; at the sweep point with ${settingsAt(point).join(", ")}`,
      );
    }
  };
  function* sidesWith(values: AutoValues): Generator<Scenario> {
    const pinned = withOverrides(withoutSections(tree, ["sweep"]), pinnedSettings(scenario, values));
    const [judged, bare] = [pointsOf(pinned), pointsOf(withoutSections(pinned, judging))];
    const isJudged = judging.some((section) => tree.entries.has(section));
    for (const point of sweep.points.keys()) {
      try {
        const one = bare(point);
        yield one;
        // A point runs without the sections that judge it, but must give them what they need.
        if (omitsDescriptors(one) && isAskedFor(one, sweep.metrics ?? [])) yield withDescriptors(one, true);
        if (isJudged) yield judged(point);
      } catch (error) {
        // Whoever asks for that point reports its mistake.
        if (!(error instanceof ScenarioError)) throw error;
      }
    }
  }
  const varied = sweep.axes.flatMap(({ paths }) => paths);
  const commonSettings = once(() =>
    hasAutoFields(scenario) ? pinnedSettings(scenario, commonValues(sidesWith, varied)) : [],
  );
  const alike =
    (...omitted: string[]) =>
    (point: number) =>
      pointsOf(withOverrides(withoutSections(tree, omitted), commonSettings()))(point);
  return {
    scenario,
    sweep,
    commonSettings,
    charts,
    settingsAt,
    scenarioAt: alike("sweep", ...judging),
    expectingAt: alike("sweep", "baseline"),
  };
}

/** Points name the same files over and over again. */
export function remembering(read: (path: string) => string): (path: string) => string {
  const texts = new Map<string, string>();
  return (path) => texts.getOrInsertComputed(path, read);
}

export function withoutSections(tree: WrittenMapping, keys: readonly string[]): WrittenMapping {
  const entries = new Map(tree.entries);
  for (const key of keys) entries.delete(key);
  return { ...tree, entries };
}
