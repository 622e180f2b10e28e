import { resolve } from "node:path";
import { assertDefined } from "../../../kernel/assert.ts";
import { compareRecords } from "../../../report/compare/comparison.ts";
import { type ComparedPair, comparisonJson, comparisonText } from "../../../report/compare/comparison-report.ts";
import { withoutNoise } from "../../../report/compare/ranking.ts";
import { settingsDifferences } from "../../../report/compare/settings-difference.ts";
import { type NamedReport, type SideFigures, sideBySide } from "../../../report/compare/sides.ts";
import { recordOf } from "../../../report/run/record.ts";
import { buildReport } from "../../../report/run/report.ts";
import { visibleText } from "../../../report/safe-text.ts";
import { codeOption, runCommand } from "../../../runner/command-lines.ts";
import { presentStored } from "../../../runner/files/read-report.ts";
import { checkReportFolder } from "../../../runner/files/report-folder.ts";
import type { Io } from "../../../runner/io.ts";
import { runBatch } from "../../../runner/run-batch.ts";
import type { Simulator } from "../../../runner/simulator.ts";
import { Remarks } from "../../remarks.ts";
import { locateDivergence } from "../locate-divergence.ts";
import { readRecording } from "../read-recording.ts";
import { type ComparedSide, readSides } from "./compared-side.ts";
import { type ComparisonOutput, comparisonFolder, writeComparison } from "./write-comparison.ts";

/** The options of `compare`. */
export interface CompareRequest extends ComparisonOutput {
  /** Folder under which the comparison gets a folder; null: write no files. */
  readonly out: string | null;
  readonly json: boolean;
  readonly quiet: boolean;
  readonly verbose: boolean;
  /** Start even runs that need several times the machine's memory. */
  readonly yes: boolean;
  /** Parallel runs; null: one per core. */
  readonly jobs: number | null;
}

/** Compares two to eight reports or scenarios, running the latter. Returns the exit code. */
export async function compareFiles(request: CompareRequest, simulator: Simulator, io: Io): Promise<number> {
  const { out, json, quiet } = request;
  const sides = readSides(request, io);
  const folder = out === null ? null : comparisonFolder(sides, out, request);
  if (folder !== null) checkReportFolder(resolve(io.cwd, folder), folder);
  const remarks = new Remarks();
  for (const side of sides) remarks.add(side.name, (side.kind === "report" ? side.report : side.loaded).scenario);
  const shown = remarks.show(request, io);

  const { code, reports, recordings } = await reportsOf(sides, request, simulator, io);
  if (!reports.every((report) => report !== null)) return code;
  const stored = sides.flatMap((side) => (side.kind === "report" ? side.file : []));
  const table = await presentStored(stored, () => sideBySide(reports));
  // Failed runs, which have been reported, may have taken the last common seed.
  if (table.seeds.length === 0) return code;
  const [first, ...later] = table.sides;
  const pairs = later.map((side) => pairOf(assertDefined(first), side, table.sides.length));
  // Real-time runs are not reproducible.
  const isLocated = pairs.length === 1 && !request.isReal;
  const compared = { table, pairs: isLocated ? [await located(assertDefined(pairs[0]), sides, simulator)] : pairs };
  await presentStored(stored, async () => {
    if (folder !== null) await writeComparison(compared, { folder, recordings, sides }, request, io);
    if (json) io.out(comparisonJson(compared));
    else if (!quiet) io.out(visibleText(comparisonText(compared, folder, io.textWidth(), request.verbose, shown)));
  });
  return code;
}

function pairOf(before: SideFigures, after: SideFigures, sides: number): ComparedPair {
  const record = ({ report, runs }: SideFigures) => recordOf({ ...report, runs });
  return {
    before,
    after,
    comparison: withoutNoise(compareRecords(record(before), record(after)), sides),
    divergence: null,
    settings: settingsDifferences(before.report.scenario, after.report.scenario),
  };
}

/** Scenarios can be replayed to find the exact event; for reports only the digest trails are there. */
async function located(
  pair: ComparedPair,
  sides: readonly ComparedSide[],
  simulator: Simulator,
): Promise<ComparedPair> {
  const [before = null, after = null] = sides.map((side) => (side.kind === "scenario" ? side.loaded.scenario : null));
  return { ...pair, divergence: await locateDivergence(pair.comparison, { before, after }, simulator) };
}

/**
 * The report and the recording of each side, null when all its runs failed, and the exit code that the failures ask
 * for.
 */
async function reportsOf(
  sides: readonly ComparedSide[],
  { jobs, quiet, yes, html, out, isReal }: CompareRequest,
  simulator: Simulator,
  io: Io,
): Promise<{ code: number; reports: (NamedReport | null)[]; recordings: (Uint8Array | null)[] }> {
  // The page plays two runs side by side, not more.
  const isRecorded = html && out !== null && sides.length === 2;
  const reports = sides.map((side) => (side.kind === "report" ? { name: side.name, report: side.report } : null));
  const recordings = sides.map((side) =>
    side.kind === "report" && isRecorded ? readRecording(side.path, side.file) : null,
  );
  const toRun = sides.flatMap((side, place) => (side.kind === "scenario" ? [{ ...side, place }] : []));
  if (toRun.length === 0) return { code: 0, reports, recordings };
  const sideOf = (loaded: unknown) => assertDefined(toRun.find((side) => side.loaded === loaded));
  const code = await runBatch(
    {
      scenarios: toRun.map(({ loaded }) => loaded),
      jobs,
      wire: "counted",
      quiet,
      yes,
      isReal: (loaded) => isReal && sideOf(loaded).place > 0,
      isRecorded,
      reproduction: (loaded, seed) => runCommand(loaded.file, seed, sideOf(loaded).overrides, ...codeOption(io)),
      async onDone({ loaded, runs, failed, recording }) {
        const { place, name } = sideOf(loaded);
        recordings[place] = recording;
        if (runs.length > 0) reports[place] = { name, report: buildReport(loaded.scenario, runs, failed) };
      },
    },
    simulator,
    io,
  );
  return { code, reports, recordings };
}
