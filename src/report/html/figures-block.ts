import { hasContent, hasPoints } from "../charts/figures.ts";
import type { Picture } from "../charts/picture.ts";
import { html, Markup } from "./markup.ts";
import { base64, packData, pngAddress } from "./page.ts";

export interface RenderedPicture {
  readonly title: string;
  readonly png: Uint8Array;
}

export interface PageFigures {
  /** Drawn by the page's script, in the size of the screen. */
  readonly figures?: readonly Picture[];
  /** Shown instead on paper, and where scripts do not run. */
  readonly pictures: readonly RenderedPicture[];
}

const [start, end] = ["<!--figures-->", "<!--/figures-->"];

/** A page's figures with their data, in one piece that `view` can replace. */
export function figuresBlock({ figures = [], pictures }: PageFigures): Markup {
  const shown = figures
    .map((figure) => ({
      ...figure,
      panels: figure.panels.filter(hasPoints).map(({ undrawn: _, ...panel }) => panel),
    }))
    .filter(hasContent);
  const stills = pictures.map(
    ({ title, png }) =>
      html`<figure><img src="${pngAddress(png)}" alt="${title}"><figcaption>${title}</figcaption></figure>\n`,
  );
  const { text } =
    html`<div id="figures"></div>${stills.length === 0 ? null : html`<div class="pictures">${stills}</div>`}
<script type="text/plain" id="figures-data">${base64(packData({ figures: shown }, {}))}</script>`;
  return new Markup(start + text + end);
}

/** Null for a page without such a block. */
export function withFiguresBlock(page: string, figures: PageFigures): string | null {
  const [from, to] = [page.indexOf(start), page.indexOf(end)];
  return from < 0 || to < from ? null : page.slice(0, from) + figuresBlock(figures).text + page.slice(to + end.length);
}
