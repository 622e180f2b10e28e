import type { Picture } from "../../../src/report/charts/picture.ts";
import { renderSvg } from "../../../src/report/charts/render.ts";
import { withSettings } from "../../../src/report/charts/settings.ts";
import type { ChartSettings } from "../../../src/scenario/charts.ts";

export const svgOf = async (picture: Picture) => new TextDecoder().decode(await renderSvg(picture));

/** The figures to write under these settings, and the warnings about them. */
export function drawn(pictures: readonly Picture[], settings: ChartSettings) {
  const warnings: string[] = [];
  return { ...withSettings(pictures, settings, (warning) => warnings.push(warning)), warnings };
}
