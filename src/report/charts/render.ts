import type { Canvas } from "@napi-rs/canvas";
import type { Chart, ChartConfiguration, ChartItem } from "chart.js";
import { assertDefined } from "../../kernel/assert.ts";
import { packageFolder } from "../package-folder.ts";
import { pageConfig } from "./page.ts";
import type { ChartAxis, Picture } from "./picture.ts";
import { fontFamily, pictureSize } from "./style.ts";

/**
 * Charts cannot be drawn here: @napi-rs/canvas is not installed or does not load, or the fonts are missing. It is
 * optional, so a run goes on without pictures. `cause` says what was missing.
 */
export class ChartsUnavailable extends Error {
  override name = "ChartsUnavailable";

  constructor(cause: unknown) {
    const reason = cause instanceof Error ? (cause.message.split("\n", 1)[0] ?? "") : String(cause);
    super(`no charts: the optional package @napi-rs/canvas does not load (${reason})`, { cause });
  }
}

/**
 * Draws a picture and encodes it as PNG on another thread. The packages are loaded by the first call.
 *
 * @throws ChartsUnavailable when they cannot be loaded.
 */
export async function renderPng(picture: Picture): Promise<Uint8Array> {
  const { png } = await load();
  return png(pageConfig(picture));
}

/** Renders a picture as SVG, with selectable text. */
export async function renderSvg(picture: Picture): Promise<Uint8Array> {
  const { svg } = await load();
  return svg(pageConfig(picture));
}

/**
 * Loads the packages and draws an empty chart, since the first one takes several times as long as the others. What is
 * wrong with them is reported when one is wanted.
 */
export async function loadCharts(): Promise<void> {
  await renderSvg(rehearsal).catch(() => {});
}

const axis: ChartAxis = { title: "count", quantity: "count", from: 0, to: 10 };
const rehearsal: Picture = {
  file: "",
  title: "",
  heading: "none",
  notes: [],
  panels: [{ x: axis, y: axis, curves: [] }],
};

/**
 * The library numbers clip paths through the whole process: the same chart must not depend on those drawn before it.
 */
function numberClips(svg: string): string {
  const numbers = new Map<string, number>();
  return svg.replace(/(?<=(?:<clipPath id="|url\(#)cl_)[0-9a-f]+/g, (id) => {
    const number = numbers.get(id) ?? numbers.size + 1;
    numbers.set(id, number);
    return String(number);
  });
}

interface Renderer {
  readonly png: (config: ChartConfiguration) => Promise<Uint8Array>;
  readonly svg: (config: ChartConfiguration) => Uint8Array;
}

let renderer: Promise<Renderer> | null = null;

function load(): Promise<Renderer> {
  renderer ??= loadRenderer();
  return renderer;
}

async function loadRenderer(): Promise<Renderer> {
  try {
    // chartjs-node-canvas asks for `canvas`, and gets @napi-rs/canvas, which needs no install script: see `overrides`
    // in package.json.
    const [{ createCanvas, GlobalFonts, SvgExportFlag }, { default: library }] = await Promise.all([
      import("@napi-rs/canvas"),
      import("chartjs-node-canvas"),
    ]);
    // gossipsim has its own fonts, so that text looks the same on every machine.
    for (const file of ["DejaVuSans.ttf", "DejaVuSans-Bold.ttf"]) {
      const path = `${packageFolder}fonts/${file}`;
      if (GlobalFonts.registerFromPath(path, fontFamily) === null) throw new Error(`no font in ${path}`);
    }
    const { width, height } = pictureSize;
    let chartClass: typeof Chart | undefined;
    const service = new library.ChartJSNodeCanvas({
      width,
      height,
      chartCallback: (loaded) => {
        loaded.defaults.font.family = fontFamily;
        chartClass = loaded;
      },
    });
    /**
     * The service cannot get SVG out of this canvas, so its Chart.js draws that directly. It needs no more of a canvas
     * than its context.
     */
    const draw = (canvas: unknown, config: ChartConfiguration) =>
      new (assertDefined(chartClass))(canvas as ChartItem, config);
    return {
      png: async (config) => {
        // biome-ignore lint/complexity/useLiteralKeys: it is private, but the public methods can encode this canvas only on this thread.
        const chart: Chart = service["renderChart"](config);
        const png = await (chart.canvas as unknown as Canvas).encode("png").finally(() => chart.destroy());
        return new Uint8Array(png);
      },
      svg: (config) => {
        const canvas = createCanvas(width, height, SvgExportFlag.NoPrettyXML);
        // Its content is complete once the chart is gone.
        draw(canvas, config).destroy();
        return new TextEncoder().encode(numberClips(canvas.getContent().toString()));
      },
    };
  } catch (cause) {
    throw new ChartsUnavailable(cause);
  }
}
