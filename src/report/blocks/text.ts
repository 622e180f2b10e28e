// The text within a block. It is escaped here and nowhere else, so callers pass users' names as they are.

import { html, type Markup } from "../html/markup.ts";
import { visibleLine } from "../safe-text.ts";

/** Something that can be written in both formats. Neither is computed until it is asked for. */
export interface Content {
  markdown(): string;
  html(): Markup;
}

/** Part of a line. Nothing in a string is markup. */
export type Text = string | Content | readonly Text[];

export function markdownText(text: Text): string {
  if (typeof text === "string") return escaped(text);
  return "markdown" in text ? text.markdown() : text.map(markdownText).join("");
}

export function htmlText(text: Text): Markup {
  if (typeof text === "string") return html`${text}`;
  return "html" in text ? text.html() : html`${text.map(htmlText)}`;
}

/** Markdown without markup or mentions. Tables escape their bars themselves. */
function escaped(text: string): string {
  return withoutMentions(visibleLine(text).replace(/[\\`*_[\]<>#~&]/g, "\\$&"));
}

/** GitHub notifies whoever is named after an `@`. */
export function withoutMentions(text: string): string {
  return text.replaceAll("@", "@\u200B");
}

/** A sentence that may quote users' names. Backticks enclose code, and nothing else is markup. */
export function prose(text: string): Text {
  if (text === "") return text;
  return text.split(/`([^`]+)`/).map((part, index) => (index % 2 === 0 ? unbroken(part) : code(part)));
}

/** Text in which no line breaks between a number and its unit. */
function unbroken(text: string): Text {
  const parts = text.split(/((?:> )?\d[\d.,]{0,30} (?:[%×]|(?:[nµm]?s|min|h|(?:[KMGT]i)?B(?:\/s)?)\b))/);
  return parts.map((part, index) => (index % 2 === 0 ? part : styled("quantity", part)));
}

/** Inline code, which may itself contain backticks. */
export function code(text: string): Content {
  return {
    markdown() {
      const fence = fenceAround(text, 1);
      return [fence, visibleLine(text), fence].join(fence.length > 1 ? " " : "");
    },
    html: () => html`<code>${text}</code>`,
  };
}

/** At least `least` backticks, and more than `text` has in a row. */
export function fenceAround(text: string, least: number): string {
  return "`".repeat([...text.matchAll(/`+/g)].reduce((most, [run]) => Math.max(most, run.length + 1), least));
}

export function strong(text: Text): Content {
  return { markdown: () => `**${markdownText(text)}**`, html: () => html`<strong>${htmlText(text)}</strong>` };
}

/** Text with a class of the page's style sheet. */
export function styled(className: string, text: Text): Content {
  return { markdown: () => markdownText(text), html: () => html`<span class="${className}">${htmlText(text)}</span>` };
}
