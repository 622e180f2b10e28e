import { codeInText } from "../../../report/html/blocks.ts";
import { figuresBlock, type PageFigures } from "../../../report/html/figures-block.ts";
import { html } from "../../../report/html/markup.ts";
import type { Page } from "../../../report/html/page.ts";
import { scorecardBlock } from "../../../report/html/scorecard-table.ts";
import type { TuningResult } from "./result.ts";
import { evidenceLines, settingLines, tuningSubject } from "./terminal.ts";

/** The present settings beside the tuned ones, and the charts of the search. */
export function tuningPage(result: TuningResult, figures: PageFigures): Page {
  const settings = settingLines(result).join("\n");
  const evidence = evidenceLines(result).map((line) => html`<li>${codeInText(line)}</li>`);
  const body = html`
<header class="intro"><h1>${result.name} <small>${tuningSubject(result)}</small></h1>
${result.scorecard ? scorecardBlock(result.scorecard) : null}
${settings === "" ? null : html`<pre tabindex="0">${settings}</pre>`}</header>
${figuresBlock(figures)}
${evidence.length === 0 ? null : html`<section><h2>Requirements</h2><ul>${evidence}</ul></section>`}`;
  return { title: result.name, kind: "compare", data: new Map(), body };
}
