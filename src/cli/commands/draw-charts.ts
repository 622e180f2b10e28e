import { setImmediate } from "node:timers/promises";
import { figureTables } from "../../report/charts/csv.ts";
import type { Picture } from "../../report/charts/picture.ts";
import { withSettings } from "../../report/charts/settings.ts";
import type { PageFigures } from "../../report/html/figures-block.ts";
import { visibleLine } from "../../report/safe-text.ts";
import type { RecordedReport } from "../../report/web/replay-pictures.ts";
import { type ChartSettings, chosenFigures } from "../../scenario/charts.ts";

/** The files to write for each picture: none, or PNG and any others. */
export type ChartFormat = readonly ("png" | "svg" | "pdf")[];

export interface DrawingOptions {
  readonly charts: ChartFormat;
  readonly chartSettings?: ChartSettings;
  /** Whether an earlier drawing left this file, which is then redrawn whatever its format. */
  readonly exists?: (file: string) => boolean;
  readonly interrupted: AbortSignal;
  readonly warn: (warning: string) => void;
}

/** Loads the chart libraries ahead of time, while runs are under way. */
export async function prepareCharts(): Promise<void> {
  const { loadCharts } = await import("../../report/charts/render.ts");
  await loadCharts();
}

type Files = Map<string, string | Uint8Array | Iterable<string | Uint8Array>>;

/** Applies the settings, and puts the chosen figures and their CSV into `files`. */
export async function drawCharts(
  makePictures: () => Promise<readonly Picture[]>,
  files: Files,
  options: DrawingOptions & { readonly html?: boolean },
): Promise<Required<PageFigures>> {
  const hasFiles = options.charts.length > 0;
  if (!hasFiles && !options.html) return { pictures: [], figures: [] };
  const problems = new Set<string>();
  const styled = withSettings(await makePictures(), options.chartSettings, (problem) => problems.add(problem));
  for (const problem of problems) options.warn(visibleLine(problem));
  if (hasFiles) for (const { name, text } of styled.files.flatMap(figureTables)) files.set(name, text());
  const drawn = hasFiles ? await render(styled.files, files, options) : [];
  return { pictures: drawn, figures: styled.page };
}

/** Reading a recording takes time, so its figures join the others only if `charts` names one that these lack. */
export async function withReplayPictures(
  pictures: readonly Picture[],
  sides: readonly RecordedReport[],
  settings: ChartSettings,
): Promise<readonly Picture[]> {
  if ([...chosenFigures(settings).keys()].every((name) => pictures.some(({ file }) => file === name))) return pictures;
  return [...pictures, ...(await import("../../report/web/replay-pictures.ts")).replayPictures(sides)];
}

export async function allRunPictures({ report, recording }: Omit<RecordedReport, "name">, settings: ChartSettings) {
  const { runPictures } = await import("../../report/run/charts/charts.ts");
  return withReplayPictures(runPictures(report, recording !== null), [{ name: "", report, recording }], settings);
}

/** Warns once where charts cannot be drawn. */
async function render(
  pictures: readonly Picture[],
  files: Files,
  { charts, exists, interrupted, warn }: DrawingOptions,
) {
  const { ChartsUnavailable, renderPdf, renderPng, renderSvg } = await import("../../report/charts/render.ts");
  let turn = Promise.resolve();
  const draw = async (picture: Picture) => {
    // Drawing blocks the thread: let an interrupt in between. One picture is encoded while the next is drawn.
    turn = turn.then(() => setImmediate());
    await turn;
    interrupted.throwIfAborted();
    const wants = (format: "svg" | "pdf") => charts.includes(format) || exists?.(`${picture.file}.${format}`);
    const hasSvg = wants("svg") || picture.hasSvg;
    const [png, svg, pdf] = await Promise.all([
      renderPng(picture),
      hasSvg ? renderSvg(picture) : null,
      wants("pdf") ? renderPdf(picture) : null,
    ]);
    return { ...picture, png, svg, pdf };
  };
  try {
    const drawn = await Promise.all(pictures.map(draw));
    for (const { file, png, svg, pdf } of drawn) {
      files.set(`${file}.png`, png);
      if (svg !== null) files.set(`${file}.svg`, svg);
      if (pdf !== null) files.set(`${file}.pdf`, pdf);
    }
    return drawn.map(({ file, title, png }) => ({ file: `${file}.png`, title, png }));
  } catch (error) {
    if (!(error instanceof ChartsUnavailable)) throw error;
    if (!warned.has(error.message)) warn(error.message);
    warned.add(error.message);
    return [];
  }
}

const warned = new Set<string>();
