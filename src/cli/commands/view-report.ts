import { existsSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { orNull } from "../../kernel/or-null.ts";
import { UserError } from "../../kernel/user-error.ts";
import { readTextFile, sizeLimit } from "../../node/files/read-file.ts";
import type { Picture } from "../../report/charts/picture.ts";
import { type PageFigures, withFiguresBlock } from "../../report/html/figures-block.ts";
import { renderPage } from "../../report/html/page.ts";
import { runPage } from "../../report/run/summary/page.ts";
import { readSource, withUserErrors } from "../../runner/files/load-scenario.ts";
import { pageTemplate } from "../../runner/files/page-template.ts";
import { presentStored, readReport } from "../../runner/files/read-report.ts";
import { writeReportFile } from "../../runner/files/report-file.ts";
import { checkReplaceable, isReplaceable } from "../../runner/files/report-files.ts";
import { readPicture } from "../../runner/files/report-parts.ts";
import { readStoredFigures, type StoredFigures } from "../../runner/files/stored-figures.ts";
import type { Io } from "../../runner/terminal/io.ts";
import { type ChartSettings, chosenFigures } from "../../scenario/charts.ts";
import { defaultScenarioFile } from "../../scenario/default-scenario.ts";
import { readLayers } from "../../scenario/layers.ts";
import { completeStudy } from "../../scenario/parse.ts";
import { allRunPictures, type ChartFormat, drawCharts } from "./draw-charts.ts";
import { openFile } from "./open-file.ts";
import { readRecording } from "./read-recording.ts";

export interface ViewRequest {
  /** Its `charts` replace the stored ones. */
  readonly settingsFile: string | null;
  readonly overrides: readonly string[];
  /** Empty: write only the page. */
  readonly charts: ChartFormat;
  /** A report's folder or its report.json, as the user named it. */
  readonly report: string;
  readonly open: boolean;
  readonly quiet: boolean;
}

/** Redraws a stored result in its folder, and removes nothing from that. Returns the exit code. */
export async function viewReport(request: ViewRequest, io: Io): Promise<number> {
  const { report: shown, charts, open, quiet } = request;
  const isFile = /\.json$/i.test(shown);
  const path = resolve(io.cwd, isFile ? shown : join(shown, "report.json"));
  const [folder, shownFolder] = [dirname(path), isFile ? dirname(shown) : shown];
  const stored = readStoredFigures(folder, shownFolder);
  const chartSettings = viewSettings(stored?.settings ?? {}, request, io);
  const summary = summaryParts(folder);
  const result = storedStudy(path, shown, stored) ?? storedRun(path, shown, chartSettings, summary.command);
  const files = new Map<string, string | Uint8Array>();
  const warn = (warning: string) => io.err(`gossipsim: ${warning}\n`);
  await presentStored([shown], async () => {
    const drawn = await drawCharts(result.pictures, files, {
      charts,
      chartSettings,
      html: true,
      exists: (file) => existsSync(join(folder, file)) && isReplaceable(folder, file),
      interrupted: io.interrupted,
      warn,
    });
    const page = result.page(charts.length > 0 ? drawn : { ...drawn, pictures: summary.pictures });
    if (page !== null) files.set("report.html", page);
    else if (open || files.size === 0)
      throw new UserError(`${shown}: it has no page; its command in summary.md writes one`);
  });
  checkReplaceable(folder, shownFolder, files.keys());
  for (const [name, content] of files) {
    writeReportFile(join(folder, name), join(shownFolder, name), content);
    if (!quiet) io.out(`${join(shownFolder, name)}\n`);
  }
  if (open) await openFile(join(folder, "report.html"), io);
  return 0;
}

interface StoredResult {
  readonly pictures: () => Promise<readonly Picture[]>;
  /** Null if it cannot be made. */
  readonly page: (figures: PageFigures) => string | null;
}

function storedRun(path: string, shown: string, settings: ChartSettings, command: string | null): StoredResult {
  const [report, recording] = [readReport(path, shown), readRecording(path, shown)];
  return {
    pictures: () => allRunPictures({ report, recording }, settings),
    page: (figures) => renderPage(pageTemplate(), runPage(report, { ...figures, recording, command })),
  };
}

/** A comparison or a sweep does not store its runs, so only the figures of its page are replaced. Null for a run. */
function storedStudy(path: string, shown: string, stored: StoredFigures | null): StoredResult | null {
  const beside = (name: string) => join(dirname(path), name);
  const kind = ["comparison", "sweep"].find((name) => existsSync(beside(`${name}.json`)) && !existsSync(path));
  if (kind === undefined) return null;
  if (stored === null)
    throw new UserError(`${shown}: a ${kind} without stored figures; its command in summary.md writes them`);
  return {
    pictures: async () => stored.pictures,
    page: (figures) => withFiguresBlock(optionalText(beside("report.html")), figures),
  };
}

function optionalText(path: string): string {
  return orNull(() => readTextFile(path, sizeLimit.report)) ?? "";
}

/** The command that repeats the run, which is in summary.md but not in report.json. */
function summaryParts(folder: string) {
  const summary = optionalText(join(folder, "summary.md"));
  const pictures = [...summary.matchAll(/^!\[(.*)\]\((.*)\)$/gm)].flatMap(([, title = "", file = ""]) => {
    const png = readPicture(folder, file);
    return png === null ? [] : [{ file, title: title.replace(/\\(.)/g, "$1"), png }];
  });
  return { pictures, command: /## Reproduce\n\n```sh\n(.*)\n```/.exec(summary)?.[1] ?? null };
}

/** Reads nothing of a scenario but `charts`, so it loads no code. Throws `UserError`. */
function viewSettings(stored: ChartSettings, request: ViewRequest, io: Io): ChartSettings {
  const settings = readSettings(stored, request, io);
  const others = request.overrides.filter((override) => !override.startsWith("charts.figures="));
  const isNames = typeof settings.figures === "string" || Array.isArray(settings.figures);
  if (!isNames || others.length === request.overrides.length) return settings;
  // Choosing figures by name keeps their settings. The title only makes sure that there is a `charts` to read.
  const before = chosenFigures(readSettings(stored, { ...request, overrides: [...others, "charts.title=any"] }, io));
  const figures = [...chosenFigures(settings).keys()].map((name) => [name, before.get(name) ?? {}] as const);
  return { ...settings, figures: Object.fromEntries(figures) };
}

function readSettings(stored: ChartSettings, { settingsFile, overrides }: ViewRequest, io: Io): ChartSettings {
  if (settingsFile === null && overrides.length === 0) return stored;
  const other = overrides.find((override) => !/^charts[.=]/.test(override));
  if (other !== undefined) throw new UserError(`--set ${other}: view simulates nothing, so it can set only "charts"`);
  return withUserErrors(() => {
    const host = readSource(defaultScenarioFile, [], io);
    const source =
      settingsFile === null
        ? { ...host, text: JSON.stringify({ charts: stored }), overrides }
        : readSource(settingsFile, overrides, io);
    const charts = readLayers(source).entries.get("charts");
    if (charts === undefined && settingsFile !== null) throw new UserError(`${settingsFile}: it has no "charts"`);
    if (charts === undefined) return {};
    // Within a valid scenario, mistakes get their usual messages.
    const tree = readLayers(host);
    return completeStudy({ ...tree, entries: new Map(tree.entries).set("charts", charts) }, host.read).charts;
  });
}
