import type { Block } from "../blocks/blocks.ts";
import { markdownText } from "../blocks/text.ts";
import { hasContent, hasPoints } from "../charts/figures.ts";
import type { Picture } from "../charts/picture.ts";
import { html, Markup } from "./markup.ts";
import { packData } from "./page.ts";

export interface RenderedPicture {
  /** The name of the PNG file beside the summary. */
  readonly file: string;
  readonly title: string;
  readonly png: Uint8Array;
}

export interface PageFigures {
  /** Drawn by the page's script, in the size of the screen. */
  readonly figures?: readonly Picture[];
  /** Shown instead in Markdown, on paper, and where scripts do not run. */
  readonly pictures: readonly RenderedPicture[];
}

const [start, end] = ["<!--figures-->", "<!--/figures-->"];

export function figuresBlock(figures: PageFigures): Block {
  return {
    markdown: () => figures.pictures.map(({ file, title }) => `![${markdownText(title)}](${file})`).join("\n\n"),
    html: () => figuresHtml(figures),
  };
}

/** A page's figures with their data, in one piece that `view` can replace. */
function figuresHtml({ figures = [], pictures }: PageFigures): Markup {
  const shown = figures
    .map((figure) => ({
      ...figure,
      panels: figure.panels.filter(hasPoints).map(({ undrawn: _, ...panel }) => panel),
    }))
    .filter(hasContent);
  const stills = pictures.map(
    ({ title, png }) =>
      html`<figure><img src="data:image/png;base64,${png.toBase64()}" alt="${title}"><figcaption>${title}</figcaption></figure>\n`,
  );
  const { text } =
    html`<div id="figures"></div>${stills.length === 0 ? null : html`<div class="pictures">${stills}</div>`}
<script type="text/plain" id="figures-data">${packData({ figures: shown }, {}).toBase64()}</script>`;
  return new Markup(start + text + end);
}

/** Null for a page without such a block. */
export function withFiguresBlock(page: string, figures: PageFigures): string | null {
  const [from, to] = [page.indexOf(start), page.indexOf(end)];
  return from < 0 || to < from ? null : page.slice(0, from) + figuresHtml(figures).text + page.slice(to + end.length);
}
