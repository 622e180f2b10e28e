import { figuresBlock, type PageFigures } from "../../../report/html/figures-block.ts";
import { html } from "../../../report/html/markup.ts";
import type { Page } from "../../../report/html/page.ts";
import { scorecardBlock } from "../../../report/html/scorecard-table.ts";
import type { TuningResult } from "./result.ts";
import { outcomeLines, tuningSubject } from "./terminal.ts";

/** The present settings beside the tuned ones, and the charts of the search. */
export function tuningPage(result: TuningResult, figures: PageFigures): Page {
  const body = html`
<header class="intro"><h1>${result.name} <small>${tuningSubject(result)}</small></h1>
${result.scorecard ? scorecardBlock(result.scorecard) : null}
<pre tabindex="0">${outcomeLines(result, 100).join("\n")}</pre></header>
${figuresBlock(figures)}`;
  return { title: result.name, kind: "compare", data: new Map(), body };
}
