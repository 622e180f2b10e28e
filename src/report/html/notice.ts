import { codeSpans } from "../safe-text.ts";
import { html, type Markup } from "./markup.ts";

/** A labelled warning below a scorecard. */
export function notice(label: string, text: string): Markup {
  return html`<p class="warning" role="note"><strong>${label}:</strong> ${codeInText(text)}</p>`;
}

/** Text in which backticks enclose code. */
export function codeInText(text: string): Markup {
  return html`${codeSpans(text).map((part, index) => (index % 2 === 0 ? unbroken(part) : html`<code>${part}</code>`))}`;
}

/** Text in which no line breaks between a number and its unit. */
function unbroken(text: string): Markup {
  const parts = text.split(/((?:> )?\d[\d.,]{0,30} (?:[%×]|(?:[nµm]?s|min|h|(?:[KMGT]i)?B(?:\/s)?)\b))/);
  return html`${parts.map((part, index) => (index % 2 === 0 ? part : html`<span class="quantity">${part}</span>`))}`;
}
