// A command describes its report once, as a list of blocks, which becomes both `summary.md` and `report.html`.
// A block with nothing to show is null, and so is a section of such blocks.

import { html, type Markup } from "../html/markup.ts";
import { visibleLine, visibleText } from "../safe-text.ts";
import { padCells } from "../text-table.ts";
import {
  type Content,
  fenceAround,
  htmlText,
  markdownText,
  prose,
  strong,
  type Text,
  withoutMentions,
} from "./text.ts";

export type Block = Content | null;
export type Blocks = Block | readonly Blocks[];

function flatten(blocks: Blocks): Content[] {
  return blocks === null ? [] : "html" in blocks ? [blocks] : blocks.flatMap(flatten);
}

/** Has no final newline. */
export function markdownOf(blocks: Blocks): string {
  return flatten(blocks)
    .flatMap((block) => block.markdown() || [])
    .join("\n\n");
}

export function htmlOf(blocks: Blocks): Markup {
  return html`${flatten(blocks).map((block) => html`${block.html()}\n`)}`;
}

/** What only the HTML page has, such as the place of a script's controls. */
export function pageOnly(markup: () => Markup): Content {
  return { markdown: () => "", html: markup };
}

/** What only Markdown has: the details that would crowd the page. */
export function summaryOnly(...blocks: Blocks[]): Content {
  return { markdown: () => markdownOf(blocks), html: () => html`` };
}

export function title(name: string, conditions?: string): Block {
  return {
    markdown: () => `# ${markdownText(conditions ? `${name}: ${conditions}` : name)}`,
    html: () => html`<h1>${name}${conditions ? html` <small>${conditions}</small>` : null}</h1>`,
  };
}

export function section(heading: Text, ...blocks: Blocks[]): Block {
  if (flatten(blocks).length === 0) return null;
  return {
    markdown: () => `## ${markdownText(heading)}\n\n${markdownOf(blocks)}`,
    html: () => html`<section><h2>${htmlText(heading)}</h2>${htmlOf(blocks)}</section>`,
  };
}

/** How to repeat a run, comparison or sweep. `view` finds a run's command by the heading in `summary.md`. */
export function reproduction(subject: string, ...blocks: Blocks[]): Block {
  return section({ markdown: () => "Reproduce", html: () => html`Repeat this ${subject}` }, blocks);
}

export function subsection(heading: string, block: Block): Block {
  if (block === null) return null;
  return {
    markdown: () => `### ${markdownText(heading)}\n\n${block.markdown()}`,
    html: () => html`<div><h3>${heading}</h3>${block.html()}</div>`,
  };
}

/** Blocks behind a click. GitHub reads the label as HTML, which a blank line would end, and finds mentions in it. */
export function folded(label: Text, ...blocks: Blocks[]): Block {
  if (flatten(blocks).length === 0) return null;
  const summary = html`<summary>${htmlText(label)}</summary>`;
  return {
    markdown: () => `<details>${withoutMentions(visibleLine(summary.text))}\n\n${markdownOf(blocks)}\n\n</details>`,
    html: () => html`<details>${summary}${htmlOf(blocks)}</details>`,
  };
}

/** Blocks that the page lays out by a class of its style sheet. In Markdown they just follow each other. */
export function box(className: string, ...blocks: Blocks[]): Block {
  if (flatten(blocks).length === 0) return null;
  return { markdown: () => markdownOf(blocks), html: () => html`<div class="${className}">${htmlOf(blocks)}</div>` };
}

export function paragraph(text: Text | null | undefined, className = ""): Block {
  if (!text) return null;
  const attribute = className && html` class="${className}"`;
  return { markdown: () => markdownText(text), html: () => html`<p${attribute}>${htmlText(text)}</p>` };
}

/** A scenario's `description`. */
export function question(description: string): Block {
  const block = paragraph(prose(description.trim()), "question");
  return block && { ...block, markdown: () => `> ${block.markdown()}` };
}

/** A labelled warning. */
export function notice(label: string, text: string): Block {
  const line = [strong(`${label}:`), " ", prose(text)];
  return { markdown: () => markdownText(line), html: () => html`<p class="warning" role="note">${htmlText(line)}</p>` };
}

export function list(items: readonly Text[]): Block {
  if (items.length === 0) return null;
  return {
    markdown: () => items.map((item) => `- ${markdownText(item)}`).join("\n"),
    html: () => html`<ul>${items.map((item) => html`<li>${htmlText(item)}</li>`)}</ul>`,
  };
}

/** Labels, each with its text. */
export function definitions(rows: readonly (readonly [label: string, text: Text])[]): Block {
  const block = list(rows.map(([label, text]) => [strong(`${label}:`), " ", text, "."]));
  const entries = () => rows.map(([label, text]) => html`<dt>${label}</dt><dd>${htmlText(text)}</dd>`);
  return block && { ...block, html: () => html`<dl class="settings">${entries()}</dl>` };
}

export function preformatted(lines: readonly string[]): Block {
  if (lines.length === 0) return null;
  const text = lines.join("\n");
  return { markdown: () => fenced(text, ""), html: () => html`<pre tabindex="0">${text}</pre>` };
}

/** A shell command, to which the page's script adds a button that copies it. */
export function command(line: string | null): Block {
  if (line === null) return null;
  return { markdown: () => fenced(line, "sh"), html: () => html`<pre class="command" tabindex="0">${line}</pre>` };
}

function fenced(text: string, language: string): string {
  const fence = fenceAround(text, 3);
  return `${fence}${language}\n${visibleText(text)}\n${fence}`;
}

type Cells = readonly Text[];

/**
 * `name` is for screen readers. `align` has a letter for each column, `l` or `r`; further columns are aligned right.
 * The Markdown is padded, so that it can be read as plain text too.
 */
export function table(name: string, align: string, head: Cells, rows: readonly Cells[]): Block {
  if (rows.length === 0) return null;
  const sides = align.padEnd(head.length, "r");
  const classOf = (column: number) => (sides[column] === "r" ? "number" : "text");
  return {
    markdown() {
      const cells = [head, ...rows].map((row) => row.map((cell) => markdownText(cell).replaceAll("|", "\\|")));
      const [top = [], ...body] = padCells(sides, cells, 3);
      const rule = top.map(({ length }, column) => (sides[column] === "r" ? ":" : "").padStart(length, "-"));
      return [top, rule, ...body].map((row) => `| ${row.join(" | ")} |`).join("\n");
    },
    html: () => html`<div class="scroll" tabindex="0" role="region" aria-label="${name}"><table>
<thead><tr>${head.map((cell, column) => (cell === "" ? html`<td></td>` : html`<th scope="col" class="${classOf(column)}">${htmlText(cell)}</th>`))}</tr></thead>
<tbody>${rows.map((cells) => html`<tr>${cells.map((cell, column) => html`<td class="${classOf(column)}">${htmlText(cell)}</td>`)}</tr>\n`)}</tbody>
</table></div>`,
  };
}
