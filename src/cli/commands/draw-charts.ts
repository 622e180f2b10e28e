import { setImmediate } from "node:timers/promises";
import type { Picture } from "../../report/charts/picture.ts";

/** Which pictures a report gets: none, PNG, or each as SVG beside its PNG. */
export type ChartFormat = "none" | "png" | "svg";

export interface DrawingOptions {
  readonly charts: ChartFormat;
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
  { charts, interrupted, warn }: DrawingOptions,
): Promise<{ file: string; title: string }[]> {
  if (charts === "none") return [];
  const { ChartsUnavailable, renderPng, renderSvg } = await import("../../report/charts/render.ts");
  let turn = Promise.resolve();
  const draw = async (picture: Picture) => {
    // Drawing blocks the thread: let an interrupt in between. One picture is encoded while the next is drawn.
    turn = turn.then(() => setImmediate());
    await turn;
    interrupted.throwIfAborted();
    const hasSvg = charts === "svg" || picture.hasSvg;
    const [png, svg] = await Promise.all([renderPng(picture), hasSvg ? renderSvg(picture) : null]);
    return { ...picture, png, svg };
  };
  try {
    const drawn = await Promise.all((await makePictures()).map(draw));
    for (const { file, png, svg } of drawn) {
      files.set(`${file}.png`, png);
      if (svg !== null) files.set(`${file}.svg`, svg);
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
