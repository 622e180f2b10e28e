import { setImmediate } from "node:timers/promises";
import type { Picture } from "../charts/picture.ts";

/** Which pictures a report gets: none, PNG, or each as SVG beside its PNG. */
export type ChartFormat = "none" | "png" | "svg";

export interface DrawingOptions {
  readonly charts: ChartFormat;
  readonly interrupted: AbortSignal;
  readonly warn: (warning: string) => void;
}

/** Loads the chart libraries ahead of time, while runs are under way. */
export async function prepareCharts(): Promise<void> {
  const { loadCharts } = await import("../charts/render.ts");
  await loadCharts();
}

/** Draws charts into `files` and returns their names and titles. Warns once where charts cannot be drawn. */
export async function drawCharts(
  makePictures: () => Promise<readonly Picture[]>,
  files: Map<string, string | Uint8Array | Iterable<string | Uint8Array>>,
  { charts, interrupted, warn }: DrawingOptions,
): Promise<{ file: string; title: string }[]> {
  if (charts === "none") return [];
  const { ChartsUnavailable, renderPng, renderSvg } = await import("../charts/render.ts");
  const drawn: { file: string; title: string }[] = [];
  try {
    for (const picture of await makePictures()) {
      // Drawing blocks the thread: let an interrupt in between.
      await setImmediate();
      interrupted.throwIfAborted();
      const file = `${picture.file}.png`;
      files.set(file, await renderPng(picture));
      if (charts === "svg" || picture.hasSvg) files.set(`${picture.file}.svg`, await renderSvg(picture));
      drawn.push({ file, title: picture.title });
    }
  } catch (error) {
    if (!(error instanceof ChartsUnavailable)) throw error;
    warnOnce(error.message, warn);
  }
  return drawn;
}

const warned = new Set<string>();

function warnOnce(warning: string, warn: (warning: string) => void): void {
  if (!warned.has(warning)) warn(warning);
  warned.add(warning);
}
