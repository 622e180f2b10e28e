import { createHash } from "node:crypto";
import { resolve } from "node:path";
import { pageTemplate } from "../../files/page-template.ts";
import { checkReportFolder, writeReportFolder } from "../../files/report-folder.ts";
import { UserError } from "../../files/user-error.ts";
import { present } from "../../kernel/assert.ts";
import { type Comparison, compareRecords } from "../../report/compare/comparison.ts";
import {
  type ComparedReports,
  comparisonJson,
  comparisonPage,
  comparisonText,
} from "../../report/compare/comparison-report.ts";
import type { ShownDivergence } from "../../report/compare/comparison-text.ts";
import { settingsDifferences } from "../../report/compare/settings-difference.ts";
import { renderPage } from "../../report/html/page.ts";
import { recordOf } from "../../report/run/record.ts";
import { buildReport, type Report } from "../../report/run/report.ts";
import { visibleText } from "../../report/safe-text.ts";
import { runCommand } from "../command-lines.ts";
import { type ChartFormat, drawCharts } from "../draw-charts.ts";
import type { Io } from "../io.ts";
import { locateDivergence } from "../locate-divergence.ts";
import { readRecording } from "../read-recording.ts";
import { runBatch } from "../run-batch.ts";
import { shellCommand } from "../shell-command.ts";
import type { Simulator } from "../simulator.ts";
import { type ComparedSide, readSide } from "./compared-side.ts";

/** The options of `compare`. */
export interface CompareRequest {
  /** Reports or scenario files, as the user named them. */
  readonly before: string;
  readonly after: string;
  /** Values to replace in `after`. */
  readonly overrides: readonly string[];
  /** Values to replace in both, before `overrides`. */
  readonly both: readonly string[];
  /** Null: those of the scenarios. */
  readonly seeds: readonly number[] | null;
  /** Folder under which the comparison gets a folder; null: write no files. */
  readonly out: string | null;
  readonly json: boolean;
  readonly charts: ChartFormat;
  /** Whether to write the interactive report. */
  readonly html: boolean;
  readonly quiet: boolean;
  /** Start even runs that need several times the machine's memory. */
  readonly yes: boolean;
  /** Parallel runs; null: one per core. */
  readonly jobs: number | null;
  /** Run `after` in real time. */
  readonly isReal: boolean;
}

/** Compares two reports or scenarios, running the latter. Returns the exit code. */
export async function compareFiles(request: CompareRequest, simulator: Simulator, io: Io): Promise<number> {
  const { overrides, seeds, out, json, quiet } = request;
  const before = readSide(request.before, { overrides: request.both, seeds }, io);
  const after = readSide(request.after, { overrides: [...request.both, ...overrides], seeds }, io);
  if (request.isReal && after.kind === "report") throw new UserError(`${after.file}: --real applies to scenarios`);
  checkSeeds(before, after);
  const folder = out === null ? null : folderOf(before, after, out, request);
  if (folder !== null) checkReportFolder(resolve(io.cwd, folder), folder);

  const { code, reports, recordings } = await reportsOf([before, after], request, simulator, io);
  const [a, b] = reports;
  if (a === undefined || b === undefined) return code;
  const comparison = compareRecords(recordOf(a), recordOf(b));
  const compared: ComparedReports = {
    names: namesOf(before, after, overrides),
    before: a,
    after: b,
    comparison,
    // In real time no run is like another.
    divergence: request.isReal ? null : await divergenceOf(before, after, comparison, simulator),
    settings: settingsDifferences(a.scenario, b.scenario),
  };
  if (folder !== null) await write(compared, recordings, folder, request, io);
  if (json) io.out(comparisonJson(compared));
  else if (!quiet) io.out(visibleText(comparisonText(compared, folder)));
  return code;
}

/** Runs are compared seed by seed. */
function checkSeeds(before: ComparedSide, after: ComparedSide): void {
  const [a, b] = [seedsOf(before), seedsOf(after)];
  if (a.some((seed) => b.includes(seed))) return;
  throw new UserError(
    `${before.file} and ${after.file} have no seed in common: ${a.join(", ")} against ${b.join(", ")}; runs are compared seed by seed`,
  );
}

function seedsOf(side: ComparedSide): readonly number[] {
  return side.kind === "report" ? side.report.runs.map(({ seed }) => seed) : side.loaded.scenario.seeds;
}

function nameOf(side: ComparedSide): string {
  return side.kind === "report" ? side.report.scenario.name : side.loaded.scenario.name;
}

/** Comparisons of one scenario with different values get different folders. */
function folderOf(
  before: ComparedSide,
  after: ComparedSide,
  out: string,
  { overrides, isReal }: CompareRequest,
): string {
  const [a, b] = [nameOf(before), nameOf(after)];
  const changes = [...overrides, ...(isReal ? ["real"] : [])];
  const values = changes.length === 0 ? "" : fileNameOf(changes.join("+"));
  const other = a === b && values !== "" ? values : `${b}${values === "" ? "" : `+${values}`}`;
  return `${out.replace(/[/\\]+$/, "")}/${a}-vs-${other}`;
}

/** Letters, digits and what is harmless in a file name; a long text, or one that differs only in other characters, ends with a digest. */
function fileNameOf(text: string): string {
  const plain = text.replace(/[^\w.=+-]+/g, "-");
  if (plain === text && plain.length <= maxName) return plain;
  return `${plain.slice(0, maxName)}-${createHash("sha256").update(text).digest("hex").slice(0, 6)}`;
}

const maxName = 80;

/** The scenarios' names; when they are equal, the files or the replaced values. */
function namesOf(before: ComparedSide, after: ComparedSide, overrides: readonly string[]): ComparedReports["names"] {
  const [a, b] = [nameOf(before), nameOf(after)];
  if (a !== b) return { a, b };
  if (before.file !== after.file) return { a: before.file, b: after.file };
  return { a, b: overrides.length === 0 ? "real" : overrides.join(", ") };
}

/** The report and the recording of each side, undefined when all its runs failed, and the exit code that the failures ask for. */
async function reportsOf(
  sides: readonly ComparedSide[],
  { jobs, quiet, yes, overrides, both, html, out, isReal }: CompareRequest,
  simulator: Simulator,
  io: Io,
): Promise<{ code: number; reports: (Report | undefined)[]; recordings: Recordings }> {
  const reports = sides.map((side) => (side.kind === "report" ? side.report : undefined));
  const recordings: Recordings = [recordingOf(sides[0]), recordingOf(sides[1])];
  const toRun = sides.flatMap((side, place) => (side.kind === "scenario" ? [{ loaded: side.loaded, place }] : []));
  if (toRun.length === 0) return { code: 0, reports, recordings };
  const code = await runBatch(
    {
      scenarios: toRun.map(({ loaded }) => loaded),
      jobs,
      wire: "counted",
      quiet,
      yes,
      isReal: (loaded) => isReal && loaded === toRun.at(-1)?.loaded,
      isRecorded: html && out !== null,
      reproduction: (loaded, seed) =>
        runCommand(loaded.file, seed, loaded === toRun.at(-1)?.loaded ? [...both, ...overrides] : both),
      async onDone({ loaded: { scenario }, index, runs, failed, recording }) {
        const { place } = present(toRun[index]);
        recordings[place] = recording;
        if (runs.length > 0) reports[place] = buildReport(scenario, runs, failed);
      },
    },
    simulator,
    io,
  );
  return { code, reports, recordings };
}

type Recordings = [before: Uint8Array | null, after: Uint8Array | null];

function recordingOf(side: ComparedSide | undefined): Uint8Array | null {
  return side?.kind === "report" ? readRecording(side.path, side.file) : null;
}

/** Scenarios can be replayed to find the exact event; for reports only the digest trails are there. */
async function divergenceOf(
  before: ComparedSide,
  after: ComparedSide,
  comparison: Comparison,
  simulator: Simulator,
): Promise<ShownDivergence | null> {
  const scenarios = {
    before: before.kind === "scenario" ? before.loaded.scenario : null,
    after: after.kind === "scenario" ? after.loaded.scenario : null,
  };
  return locateDivergence(comparison, scenarios, simulator);
}

async function write(
  compared: ComparedReports,
  recordings: Recordings,
  folder: string,
  request: CompareRequest,
  io: Io,
): Promise<void> {
  const files = new Map<string, string | Uint8Array>([["comparison.json", comparisonJson(compared)]]);
  const makePictures = async () => {
    const { comparisonPicture } = await import("../../report/compare/chart-comparison.ts");
    return [comparisonPicture(compared.before, compared.after, compared.names)];
  };
  const warn = (warning: string) => io.err(`gossipsim: ${warning}\n`);
  const charts = await drawCharts(makePictures, files, { charts: request.charts, interrupted: io.interrupted, warn });
  files.set("summary.md", comparisonPage(compared, { charts, command: commandOf(request) }));
  if (request.html) {
    const { comparePage } = await import("../../report/html/compare-page.ts");
    const pictures = charts.map(({ title, file }) => ({ title, png: files.get(file) as Uint8Array }));
    const page = comparePage(compared, { recordings, pictures, command: commandOf(request) });
    files.set("report.html", renderPage(pageTemplate(), page));
  }
  await writeReportFolder(resolve(io.cwd, folder), folder, files, io.interrupted);
}

function commandOf({ before, after, overrides, both, seeds, isReal }: CompareRequest): string {
  const files = before === after ? [before] : [before, after];
  const sets = [
    ...both.flatMap((override) => ["--set-both", override]),
    ...overrides.flatMap((override) => ["--set", override]),
  ];
  const option = seeds === null ? [] : seeds.length === 1 ? ["--seed", String(seeds[0])] : ["--seeds", seeds.join(",")];
  const real = isReal ? ["--real"] : [];
  return shellCommand(["npx", "gossipsim", "compare", ...files, ...sets, ...option, ...real]);
}
