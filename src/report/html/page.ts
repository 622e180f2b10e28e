import { zlibSync } from "fflate";
import { packColumns } from "../../measure/recording/columns.ts";
import { type Blocks, htmlOf, markdownOf } from "../blocks/blocks.ts";
import { html, type Markup } from "./markup.ts";

/** A command's report, from which both `report.html` and `summary.md` are written. */
export interface Page {
  readonly title: string;
  /** The kind of page, for its script. */
  readonly kind: "run" | "compare" | "sweep" | "check" | "play";
  readonly body: Blocks;
  /** What the script reads, by the ids of their elements: zlib-compressed columns. */
  readonly data?: () => readonly (readonly [id: string, bytes: Uint8Array])[];
}

/** One HTML file that needs nothing else. `template` is what `npm run build` makes of src/report/web. */
export function renderPage(template: string, { title, kind, body, data }: Page): string {
  const parts: Readonly<Record<string, Markup>> = {
    title: html`${title}`,
    kind: html`${kind}`,
    body: htmlOf(body),
    data: html`${(data?.() ?? []).map(([id, bytes]) => html`<script type="text/plain" id="${id}">${bytes.toBase64()}</script>\n`)}`,
  };
  return template.replace(
    /<!--(title|kind|body|data)-->|\{\{(title|kind)\}\}/g,
    (_, comment, braces) => parts[comment ?? braces]?.text ?? "",
  );
}

/** `summary.md`. */
export function renderSummary({ body }: Page): string {
  return `${markdownOf(body)}\n`;
}

/** For `Page.data`: small tables and what goes with them. */
export function packData(header: object, columns: Readonly<Record<string, ArrayLike<number>>>): Uint8Array {
  return zlibSync(packColumns(header, columns), { level: 9 });
}
