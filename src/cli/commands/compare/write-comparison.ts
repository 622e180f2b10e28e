import { createHash } from "node:crypto";
import { resolve } from "node:path";
import { assertDefined } from "../../../kernel/assert.ts";
import { comparisonPictures } from "../../../report/compare/charts.ts";
import { type ComparedReports, comparisonJson } from "../../../report/compare/comparison-report.ts";
import { comparePage } from "../../../report/compare/page.ts";
import { renderPage, renderSummary } from "../../../report/html/page.ts";
import { pageTemplate } from "../../../runner/files/page-template.ts";
import { writeReportFolder } from "../../../runner/files/report-folder.ts";
import { figuresFile, figuresJson } from "../../../runner/files/stored-figures.ts";
import {
  codeOption,
  fileArguments,
  seedOptions,
  setOptions,
  shellCommand,
} from "../../../runner/terminal/command-lines.ts";
import type { Io } from "../../../runner/terminal/io.ts";
import type { PageChoice } from "../../report-options.ts";
import { type ChartFormat, drawCharts, withReplayPictures } from "../draw-charts.ts";
import { openFile } from "../open-file.ts";
import { type ComparedSide, type SidesRequest, scenarioOfSide } from "./compared-side.ts";

export interface ComparisonOutput extends SidesRequest, PageChoice {
  readonly charts: ChartFormat;
}

/** Comparisons of one scenario with different values get different folders. */
export function comparisonFolder(sides: readonly ComparedSide[], out: string, request: SidesRequest): string {
  const { files, overrides, vary, isReal } = request;
  const [first, ...later] = sides.map((side) => scenarioOfSide(side).name);
  const parent = out.replace(/[/\\]+$/, "");
  if (vary !== null) return `${parent}/${first}-by-${fileNameOf(`${vary.path}=${vary.values.join("+")}`)}`;
  const changes = [...overrides, ...(isReal ? ["real"] : [])];
  if (files.length === 1 && changes.length === 0) return `${parent}/${first}-compared`;
  const values = changes.length === 0 ? "" : fileNameOf(changes.join("+"));
  const others = later.length === 1 ? assertDefined(later[0]) : fileNameOf(later.join("-vs-"));
  const other = first === others && values !== "" ? values : `${others}${values === "" ? "" : `+${values}`}`;
  return `${parent}/${first}-vs-${other}`;
}

/**
 * Letters, digits and what is harmless in a file name; a long text, or one that differs only in other characters, ends
 * with a digest.
 */
function fileNameOf(text: string): string {
  const plain = text.replace(/[^\w.=+-]+/g, "-");
  if (plain === text && plain.length <= maxName) return plain;
  return `${plain.slice(0, maxName)}-${createHash("sha256").update(text).digest("hex").slice(0, 6)}`;
}

const maxName = 80;

/** `recordings`: of the first run of each side; null where there is none. Returns the files to open first. */
export async function writeComparison(
  compared: ComparedReports,
  folder: string,
  sides: readonly ComparedSide[],
  recordings: readonly (Uint8Array | null)[],
  request: ComparisonOutput,
  io: Io,
): Promise<[label: string, path: string][]> {
  const files = new Map<string, string | Uint8Array>([["comparison.json", comparisonJson(compared)]]);
  const warn = (warning: string) => io.err(`gossipsim: ${warning}\n`);
  const chartSettings = sides.find((side) => side.kind === "scenario")?.loaded.charts ?? {};
  const makePictures = async () => {
    const recorded = compared.table.sides.map((side, index) => ({
      ...side,
      name: side.side.name,
      recording: recordings[index] ?? null,
    }));
    const pictures = await withReplayPictures(comparisonPictures(compared), recorded, chartSettings);
    files.set(figuresFile, figuresJson({ settings: chartSettings, pictures }));
    return pictures;
  };
  const figures = await drawCharts(makePictures, files, {
    ...request,
    chartSettings,
    interrupted: io.interrupted,
    warn,
  });
  const page = comparePage(compared, { recordings, ...figures, command: commandOf(request, io) });
  files.set("summary.md", renderSummary(page));
  if (request.html) files.set("report.html", renderPage(pageTemplate(), page));
  await writeReportFolder(resolve(io.cwd, folder), folder, files, io.interrupted);
  if (request.open) await openFile(resolve(io.cwd, folder, "report.html"), io);
  const first = { chart: figures.pictures[0]?.file, report: request.html ? "report.html" : "summary.md" };
  return Object.entries(first).flatMap(([label, file]) => (file === undefined ? [] : [[label, `${folder}/${file}`]]));
}

function commandOf({ files, overrides, both, vary, seeds, isReal, metrics }: ComparisonOutput, io: Io): string {
  const options = [
    ...both.flatMap((override) => ["--set-both", override]),
    ...setOptions(overrides),
    ...(vary === null ? [] : ["--vary", `${vary.path}=${vary.values.join(",")}`]),
    ...seedOptions(seeds),
    ...metrics.flatMap((name) => ["--metric", name]),
    ...(isReal ? ["--real"] : []),
    ...codeOption(io),
  ];
  return shellCommand(["npx", "gossipsim", "compare", ...fileArguments(files), ...options]);
}
