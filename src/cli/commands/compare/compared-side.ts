import { join, resolve } from "node:path";
import { assertDefined } from "../../../kernel/assert.ts";
import { UserError } from "../../../kernel/user-error.ts";
import { maxLines } from "../../../report/charts/style.ts";
import type { GivenName } from "../../../report/compare/side-names.ts";
import { commonSeeds } from "../../../report/compare/sides.ts";
import type { Report } from "../../../report/run/report.ts";
import { type LoadedScenario, loadScenarios } from "../../../runner/files/load-scenarios.ts";
import type { Source } from "../../../runner/files/piped.ts";
import { readReport } from "../../../runner/files/read-report.ts";
import { isFolder } from "../../../runner/files/scenario-files.ts";
import { whyShareIsMissing, withSharesFor, withSharesOf } from "../../../scenario/metrics/timed-shares.ts";
import type { Scenario } from "../../../scenario/scenario.ts";
import { type AutoValues, commonValues, isAuto, pinnedSettings } from "../../../scenario/timeline/auto-settings.ts";
import { isGrid } from "../../../studies/sweep/report/grid.ts";
import { tablePlaceOf } from "../../../studies/sweep/report/point-names.ts";
import { levelsLabel } from "../../../studies/sweep/report/words.ts";

/** What is compared, as the user named it. */
export interface SidesRequest {
  /** Reports or scenario files. A single one is compared with itself: see `readSides`. */
  readonly files: readonly string[];
  /** Values to replace in all sides but the first. */
  readonly overrides: readonly string[];
  /** Values to replace in all sides, before `overrides`. */
  readonly both: readonly string[];
  /** A side for each value of this field of the only scenario; null for none. */
  readonly vary: { readonly path: string; readonly values: readonly string[] } | null;
  /** The rows that `--metric` adds. */
  readonly metrics: readonly string[];
  /** Null: those of the scenarios. */
  readonly seeds: readonly number[] | null;
  /** Run all sides but the first in real time. */
  readonly isReal: boolean;
}

/** One side of a comparison: a finished report, or a scenario to run. */
export type ComparedSide = GivenName & { readonly file: string } & (
    | { readonly kind: "report"; readonly path: string; readonly report: Report }
    | {
        readonly kind: "scenario";
        readonly loaded: LoadedScenario;
        readonly overrides: readonly string[];
        /** Whether it was written with `duration: auto`, even if that has been pinned to the other sides'. */
        readonly hasAutoDuration: boolean;
      }
  );

/**
 * The sides, with distinct names and at least one seed in common. A single scenario gives a side for each value of
 * `vary`; or itself without and with `overrides`; or else a side for each point of its sweep. Throws `UserError`.
 */
export function readSides(request: SidesRequest, source: Source): ComparedSide[] {
  const { files, overrides, isReal } = request;
  const isAlone = files.length === 1 && overrides.length === 0 && !isReal;
  const sides = isAlone ? variantsOf(assertDefined(files[0]), request, source) : listedSides(request, source);
  const report = sides.slice(1).find(({ kind }) => kind === "report");
  if (isReal && report !== undefined) throw new UserError(`${report.file}: --real applies to scenarios`);
  checkSeeds(sides);
  const resolved = new Map<string, ComparedSide[]>();
  const sidesWith = (values: AutoValues) =>
    resolved.getOrInsertComputed(String(Object.entries(values)), () =>
      sides.map((side) => withValues(side, values, source)),
    );
  const varied = sides
    .flatMap((side) => (side.kind === "scenario" ? side.overrides.slice(request.both.length) : []))
    .map((setting) => setting.slice(0, setting.indexOf("=")));
  const alike = sidesWith(commonValues((values) => sidesWith(values).map(scenarioOfSide), varied));
  return alike.map((side) => withCommonShares(side, alike, request.metrics));
}

export function scenarioOfSide(side: ComparedSide) {
  return (side.kind === "report" ? side.report : side.loaded).scenario;
}

/** Each side times the shares of the nodes that any side or `--metric` names. A report cannot gain one. */
function withCommonShares(
  side: ComparedSide,
  sides: readonly ComparedSide[],
  metrics: readonly string[],
): ComparedSide {
  if (side.kind === "scenario") {
    const scenario = sides
      .map(scenarioOfSide)
      .reduce<Scenario>(withSharesOf, withSharesFor(side.loaded.scenario, metrics));
    return { ...side, loaded: { ...side.loaded, scenario } };
  }
  const [problem] = metrics.flatMap((name) => whyShareIsMissing(name, side.report.runs[0]?.metrics ?? {}) ?? []);
  if (problem !== undefined) throw new UserError(`${side.file}: ${problem}`);
  return side;
}

/** The values become overrides, so that a replay command repeats the side. */
function withValues(side: ComparedSide, values: AutoValues, source: Source): ComparedSide {
  if (side.kind === "report") return side;
  const { file, name, settings, place, loaded, overrides, hasAutoDuration } = side;
  const pinned = pinnedSettings(loaded.scenario, values);
  if (pinned.length === 0) return side;
  const again = readSide(file, [...overrides, ...pinned], loaded.scenario.seeds, source);
  return { ...again, name, settings, place, ...(again.kind === "scenario" && { hasAutoDuration }) };
}

/** They have the scenarios' names; when those are equal, the names of the files or the replaced values. */
function listedSides({ files, overrides, both, seeds, isReal }: SidesRequest, source: Source): ComparedSide[] {
  const sides = (files.length === 1 ? [...files, ...files] : files).map((file, index) =>
    readSide(file, index === 0 ? both : [...both, ...overrides], seeds, source),
  );
  const changed =
    overrides.length === 0 ? (isReal ? "real" : "the same again") : overrides.map(shortSetting).join(", ");
  const namings: ((side: ComparedSide, index: number) => string)[] = [
    ({ name }) => name,
    ({ file }) => file,
    ({ name }, index) => (index === 0 ? name : changed),
  ];
  const isDistinct = (naming: (typeof namings)[number]) => new Set(sides.map(naming)).size === sides.length;
  const naming = namings.find(isDistinct) ?? (({ file }, index) => `${file} (${index + 1})`);
  return sides.map((side, index) => {
    const name = naming(side, index);
    return { ...side, name, ...(name === changed && { settings: overrides }) };
  });
}

function variantsOf(file: string, request: SidesRequest, source: Source): ComparedSide[] {
  const { both, vary, seeds } = request;
  if (vary !== null && reportFile(file, source.cwd) !== null) {
    throw new UserError(`${file}: --vary applies to scenarios, and this is a report`);
  }
  const variants: Variant[] =
    vary?.values.map((value) => ({
      name: shortSetting(`${vary.path}=${value}`),
      settings: [`${vary.path}=${value}`],
      isPlain: true,
    })) ?? sweepPoints(readSide(file, both, seeds, source));
  return variants.map(({ name, settings, isPlain, place }) => ({
    ...readSide(file, [...both, ...settings], seeds, source, vary?.path),
    name,
    settings: isPlain ? settings : [],
    place,
  }));
}

type Variant = GivenName & { readonly settings: readonly string[]; readonly isPlain: boolean };

function sweepPoints(side: ComparedSide): Variant[] {
  const study = side.kind === "scenario" ? side.loaded.study : null;
  if (study === null) {
    throw new UserError(
      `compare: nothing to compare ${side.file} with; name more files, or change it with --set, --vary or --real`,
    );
  }
  const { points } = study.sweep;
  if (points.length < 2 || points.length > maxLines) {
    throw new UserError(
      `${side.file}: compare takes a sweep of 2 to ${maxLines} points, found ${points.length}; "gossipsim sweep" takes any number`,
    );
  }
  return points.map((levels, point) => {
    const settings = study.settingsAt(point);
    const isPlain = settings.length === levels.length && !study.sweep.axes.some(({ hasLabels }) => hasLabels);
    return {
      name: isPlain ? settings.map(shortSetting).join(", ") : levelsLabel(study.sweep, levels),
      settings,
      isPlain,
      place: isGrid(study.sweep) ? tablePlaceOf(study.sweep, levels) : undefined,
    };
  });
}

/** `retransmitMult=3` for `protocol.retransmitMult=3`. An index keeps the name before it. */
function shortSetting(setting: string): string {
  return setting.replace(/^[^=]*\.(?=[A-Za-z][^=]*=)/, "");
}

/** Reads a report (its folder, or a `.json` file) or a scenario file. `varied` is the field of `--vary`. */
function readSide(
  file: string,
  overrides: readonly string[],
  seeds: readonly number[] | null,
  source: Source,
  varied?: string,
): ComparedSide {
  const path = reportFile(file, source.cwd);
  if (path !== null) {
    const option = overrides.length > 0 ? "--set" : seeds === null ? null : "--seed";
    if (option !== null) throw new UserError(`${file}: ${option} applies to scenarios, and this is a report`);
    const report = readReport(path, file);
    return { kind: "report", file, name: report.scenario.name, path, report };
  }
  const { loaded, problems } = loadScenarios([file], overrides, source);
  const asTyped = (problem: string): string =>
    varied !== undefined && problem.startsWith(`--set ${varied}=`) ? problem.replace("--set", "--vary") : problem;
  if (problems.length > 0) throw new UserError(...problems.map(asTyped));
  const first = assertDefined(loaded[0]);
  const scenario = { ...first.scenario, seeds: seeds ?? first.scenario.seeds };
  const hasAutoDuration = isAuto(scenario, "duration");
  return { kind: "scenario", file, name: scenario.name, loaded: { ...first, scenario }, overrides, hasAutoDuration };
}

/** The path of the report; null when `file` is a scenario. */
function reportFile(file: string, cwd: string): string | null {
  const path = resolve(cwd, file);
  if (/\.json$/i.test(path)) return path;
  return isFolder(path) ? join(path, "report.json") : null;
}

/** Runs are compared seed by seed. */
function checkSeeds(sides: readonly ComparedSide[]): void {
  const seeds = sides.map((side) =>
    side.kind === "report" ? side.report.runs.map(({ seed }) => seed) : side.loaded.scenario.seeds,
  );
  if (commonSeeds(seeds).length > 0) return;
  const files = sides.map(({ file }) => file);
  throw new UserError(
    `${files.slice(0, -1).join(", ")} and ${files.at(-1)} have no seed in common: ${seeds.map((list) => list.join(", ")).join(" against ")}; runs are compared seed by seed`,
  );
}
