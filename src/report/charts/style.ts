import type { Chart } from "chart.js";
import type { Graph, Look, Picture, Shape } from "./picture.ts";

/** The style that all charts share. Sizes in pixels. */

export const fontFamily = "DejaVu Sans";

/** Browsers may lack the bundled font. */
export const fontStack = `"${fontFamily}", Verdana, sans-serif`;

export const pictureSize = { width: 1200, height: 700 } as const;

/** A picture is taller by default if it is narrow, or has several rows of panels. */
export function pixelSize(picture: Picture): { width: number; height: number } {
  const { size, panels, columns = 1, graphs } = picture;
  const width = size?.width ?? pictureSize.width;
  const rows = width < 560 ? panels.length : Math.ceil(panels.length / columns);
  const [first, further] = [Math.max(400, (width * pictureSize.height) / pictureSize.width), Math.max(240, width / 3)];
  const ofPanels = first + further * Math.max(0, rows - 1);
  if (graphs === undefined) return { width, height: size?.height ?? Math.round(ofPanels) };
  const zoom = Math.max(1, width / graphLayoutWidth);
  const grid = graphGrid(graphs, maxGraphColumns(picture));
  const ofGraphs = grid.rows * (60 * zoom + width * Math.min(0.6, grid.aspect / grid.columns));
  return { width, height: size?.height ?? Math.round(ofGraphs + (rows === 0 ? 110 * zoom : 0.9 * ofPanels)) };
}

/** A picture with graphs is laid out at most this wide, and magnified. */
export const graphLayoutWidth = 860;

/** Graphs are smaller above panels than on their own. */
export function maxGraphColumns({ size, panels }: Picture): number {
  return Math.min(panels.length > 0 ? 4 : 3, Math.floor((size?.width ?? pictureSize.width) / 180));
}

/** Rows of nearly equal length. `aspect` is the height of the tallest graph for a width of 1. */
export function graphGrid(graphs: readonly Graph[], maxColumns: number) {
  const rows = Math.ceil(graphs.length / Math.max(1, maxColumns));
  const aspect = Math.min(1, Math.max(...graphs.map(({ width, height }) => height / width)));
  return { rows, columns: Math.ceil(graphs.length / rows), aspect };
}

/**
 * Colours fall in even steps from dark to light, so that neighbours can be told apart in a black and white print and by
 * the colour-blind; lines also differ in their dashes.
 */
export const colours = {
  ink: "#222222",
  guide: "#555555",
  faint: "#777777",
  grid: "#e4e4e4",
  band: "rgba(190, 60, 60, 0.13)",
  bandLabel: "#f6e6e6",
  unmeasured: "#999999",
  startUp: "#bdbdbd",
  limit: "#c23b1e",
  first: "#173f5f",
  second: "#d1603d",
  third: "#efb54a",
  fourth: "#f3e7c1",
  /** The colour of one run among several. */
  one: "rgba(70, 120, 165, 0.45)",
} as const;

export type CanvasContext = Chart["ctx"];

export function font(size: number, weight: "" | "bold" | "italic" = ""): string {
  return `${weight} ${size}px ${fontStack}`.trim();
}

/** More lines than this cannot be distinguished. */
export const maxLines = 12;

/** For several lines, from dark to light: shade, dashes and point shape each distinguish a line from its neighbours. */
export function looksOf(count: number): Required<Look>[] {
  // The lightest shades are for many lines only.
  const last = Math.max(1, count - 1) * (count <= 3 ? 1.3 : 1);
  return categoryLooks(count).map((look, index) => ({
    ...look,
    colour: cycled(palette, Math.round((index / last) * (palette.length - 1))),
  }));
}

/**
 * For alternatives without an order: hues that the colour-blind can tell apart, on a light or a dark page, and dashes
 * for where lines coincide.
 */
export function categoryLooks(count: number): Required<Look>[] {
  return Array.from({ length: count }, (_, index) => ({
    colour: cycled(hues, index),
    dash: cycled(dashes, index),
    shape: cycled(shapes, index),
  }));
}

/** The palette of Okabe and Ito without its yellow and black, then others; one for each of `maxLines`. */
const hues = [
  ..."#0072b2 #d55e00 #009e73 #cc79a7 #e69f00 #56b4e9 #8a5fd0 #7f7f7f #a6761d #d81b60 #8db600 #17becf".split(" "),
] as [string, ...string[]];

/** Between the colours above, from dark to light in grey too. */
const palette = [
  ..."#173f5f #323f61 #4d3f64 #684066 #834367 #9b4c5b #b2554f #ca5e43 #d66d3f #de8443 #e79d46 #efb54a".split(" "),
] as [string, ...string[]];

const dashes: readonly [readonly number[], ...(readonly number[])[]] = [[], [9, 5], [3, 4], [12, 4, 3, 4]];

/** One more than dashes, so that the pairs of both repeat late. */
const shapes: readonly [Shape, ...Shape[]] = [
  { style: "circle", turn: 0 },
  { style: "rect", turn: 0 },
  { style: "triangle", turn: 0 },
  { style: "rectRot", turn: 0 },
  { style: "triangle", turn: 180 },
];

function cycled<Item>(items: readonly [Item, ...Item[]], index: number): Item {
  return items[index % items.length] ?? items[0];
}
