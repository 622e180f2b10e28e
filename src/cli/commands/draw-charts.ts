import { setImmediate } from "node:timers/promises";
import type { Picture } from "../../report/charts/picture.ts";
import { withSettings } from "../../report/charts/settings.ts";
import type { ChartSettings } from "../../scenario/charts.ts";

/** The files to write for each picture: none, or PNG and any others. */
export type ChartFormat = readonly ("png" | "svg" | "pdf")[];

export interface DrawingOptions {
  readonly charts: ChartFormat;
  readonly chartSettings?: ChartSettings;
  readonly interrupted: AbortSignal;
  readonly warn: (warning: string) => void;
}

/** Loads the chart libraries ahead of time, while runs are under way. */
export async function prepareCharts(): Promise<void> {
  const { loadCharts } = await import("../../report/charts/render.ts");
  await loadCharts();
}

/** Draws charts into `files` and returns their names and titles. Warns once where charts cannot be drawn. */
export async function drawCharts(
  makePictures: () => Promise<readonly Picture[]>,
  files: Map<string, string | Uint8Array | Iterable<string | Uint8Array>>,
  { charts, chartSettings = {}, interrupted, warn }: DrawingOptions,
): Promise<{ file: string; title: string }[]> {
  if (charts.length === 0) return [];
  const { ChartsUnavailable, renderPdf, renderPng, renderSvg } = await import("../../report/charts/render.ts");
  let turn = Promise.resolve();
  const draw = async (picture: Picture) => {
    // Drawing blocks the thread: let an interrupt in between. One picture is encoded while the next is drawn.
    turn = turn.then(() => setImmediate());
    await turn;
    interrupted.throwIfAborted();
    const hasSvg = charts.includes("svg") || picture.hasSvg;
    const [png, svg, pdf] = await Promise.all([
      renderPng(picture),
      hasSvg ? renderSvg(picture) : null,
      charts.includes("pdf") ? renderPdf(picture) : null,
    ]);
    return { ...picture, png, svg, pdf };
  };
  try {
    const pictures = withSettings(await makePictures(), chartSettings, (warning) => warnOnce(warning, warn));
    const drawn = await Promise.all(pictures.map(draw));
    for (const { file, png, svg, pdf } of drawn) {
      files.set(`${file}.png`, png);
      if (svg !== null) files.set(`${file}.svg`, svg);
      if (pdf !== null) files.set(`${file}.pdf`, pdf);
    }
    return drawn.map(({ file, title }) => ({ file: `${file}.png`, title }));
  } catch (error) {
    if (!(error instanceof ChartsUnavailable)) throw error;
    warnOnce(error.message, warn);
    return [];
  }
}

const warned = new Set<string>();

function warnOnce(warning: string, warn: (warning: string) => void): void {
  if (!warned.has(warning)) warn(warning);
  warned.add(warning);
}
