import type { Canvas, SKRSContext2D } from "@napi-rs/canvas";
import type { Chart, ChartConfiguration, ChartItem } from "chart.js";
import { assertDefined } from "../../kernel/assert.ts";
import { packageFolder } from "../package-folder.ts";
import { visibleText } from "../safe-text.ts";
import { canvasPart, pageConfig } from "./page.ts";
import type { ChartAxis, Picture } from "./picture.ts";
import { fontFamily, pictureSize, pixelSize } from "./style.ts";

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
  return png(pageConfig(picture), pixelSize(picture));
}

/** Renders a picture as SVG, with selectable text. */
export async function renderSvg(picture: Picture): Promise<Uint8Array> {
  const { svg } = await load();
  return svg(pageConfig(picture), pixelSize(picture));
}

/** Draws a picture as a PDF of one page, in vectors and with its fonts embedded. */
export async function renderPdf(picture: Picture): Promise<Uint8Array> {
  const { pdf } = await load();
  return pdf(pageConfig(picture), pixelSize(picture));
}

type Size = Required<NonNullable<Picture["size"]>>;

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
  return svg.replace(/(?<=(?:<clipPath id="|url\(#)cl_)[0-9a-f]+/g, (id) =>
    String(numbers.getOrInsert(id, numbers.size + 1)),
  );
}

interface Renderer {
  readonly png: (config: ChartConfiguration, size: Size) => Promise<Uint8Array>;
  readonly svg: (config: ChartConfiguration, size: Size) => Uint8Array;
  readonly pdf: (config: ChartConfiguration, size: Size) => Uint8Array;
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
    const [{ createCanvas, GlobalFonts, PDFDocument, SvgExportFlag }, { default: library }] = await Promise.all([
      import("@napi-rs/canvas"),
      import("chartjs-node-canvas"),
    ]);
    // gossipsim has its own fonts, so that text looks the same on every machine.
    for (const [file, weight] of Object.entries({ "DejaVuSans.ttf": 400, "DejaVuSans-Bold.ttf": 700 })) {
      const path = `${packageFolder}fonts/${file}`;
      if (GlobalFonts.registerFromPath(path, fontFamily, { weight }) === null) throw new Error(`no font in ${path}`);
    }
    let chartClass: typeof Chart | undefined;
    const serviceFor = ({ width, height }: Size) =>
      new library.ChartJSNodeCanvas({
        width,
        height,
        chartCallback: (loaded) => {
          loaded.defaults.font.family = fontFamily;
          chartClass = loaded;
        },
      });
    const usual = serviceFor(pictureSize);
    /**
     * The service cannot get vectors out of this canvas, so its Chart.js draws them directly. It needs no more of a
     * canvas than its context.
     */
    const draw = (canvas: unknown, config: ChartConfiguration) =>
      new (assertDefined(chartClass))(canvas as ChartItem, config);
    return {
      png: async (config, size) => {
        const service =
          size.width === pictureSize.width && size.height === pictureSize.height ? usual : serviceFor(size);
        // biome-ignore lint/complexity/useLiteralKeys: it is private, but the public methods can encode this canvas only on this thread.
        const chart: Chart = service["renderChart"](config);
        const png = await (chart.canvas as unknown as Canvas).encode("png").finally(() => chart.destroy());
        return new Uint8Array(png);
      },
      pdf: (config, { width, height }) => {
        const document = new PDFDocument({ creator: "gossipsim" });
        const page = document.beginPage(width, height) as unknown as Chart["ctx"];
        draw(canvasPart(page, width, height), config).destroy();
        document.endPage();
        return new Uint8Array(document.close());
      },
      svg: (config, { width, height }) => {
        const canvas = createCanvas(width, height, SvgExportFlag.NoPrettyXML);
        const withText = keepingText(canvas.getContext("2d"));
        // Its content is complete once the chart is gone.
        draw(canvas, config).destroy();
        const svg = withText(numberClips(canvas.getContent().toString()));
        return new TextEncoder().encode(svg.replace(/<svg [^>]*/, `$& viewBox="0 0 ${width} ${height}"`));
      },
    };
  } catch (cause) {
    throw new ChartsUnavailable(cause);
  }
}

const anchors: Readonly<Record<string, string>> = { center: "middle", right: "end", end: "end" };

/**
 * The canvas writes glyphs, each at a fixed place: "flood" gets a ligature that no search finds, and letters that the
 * font lacks are lost. So it draws a number for each text, and the returned function puts the texts into its SVG.
 */
function keepingText(ctx: SKRSContext2D): (svg: string) => string {
  const texts: { text: string; anchor: string }[] = [];
  const fillText = ctx.fillText.bind(ctx);
  ctx.fillText = (text, x, y) => {
    const { textAlign } = ctx;
    ctx.textAlign = "left";
    fillText(`${texts.length}`, x, y);
    ctx.textAlign = textAlign;
    texts.push({ text: `${text}`, anchor: anchors[textAlign] ?? "start" });
  };
  return (svg) =>
    svg.replace(/<text ([^<>]*)>(\d+)<\/text>/g, (_, attributes: string, index: string) => {
      const { text = "", anchor = "start" } = texts[Number(index)] ?? {};
      const placed = attributes
        .replace(/, [\d., e-]{0,200}"/g, '"')
        .replace(/font-family="[^"]*/, "$&, Verdana, sans-serif");
      const escaped = visibleText(text).replaceAll("&", "&amp;").replaceAll("<", "&lt;").replaceAll(">", "&gt;");
      return `<text ${placed} text-anchor="${anchor}">${escaped}</text>`;
    });
}
