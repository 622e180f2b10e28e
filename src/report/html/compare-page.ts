import { formatDuration } from "../../kernel/units.ts";
import {
  type ComparedPair,
  type ComparedReports,
  changedSettings,
  comparisonMethod,
  comparisonName,
  formatConditions,
  onlyPair,
  shownComparison,
} from "../compare/comparison-report.ts";
import { causesOnSides, remarksOnSides } from "../compare/sides.ts";
import { countOf } from "../format.ts";
import { changeTable, commandBlock, notice } from "./blocks.ts";
import { figuresBlock, type PageFigures } from "./figures-block.ts";
import { html, type Markup } from "./markup.ts";
import type { Page } from "./page.ts";
import { packRunData, recordingBlocks } from "./run-data.ts";
import { scorecardBlock } from "./scorecard-table.ts";

/**
 * A comparison as a page: the scorecard and the curves of every side; of two recorded sides also both
 * runs in motion.
 */
export function comparePage(
  compared: ComparedReports,
  options: PageFigures & {
    /** The recording of each side's first run; null if there is none. */
    readonly recordings: readonly (Uint8Array | null)[];
    readonly command: string;
  },
): Page {
  const { table, pairs } = compared;
  const pair = onlyPair(compared);
  const names = table.sides.map(({ side }) => side.name);
  const runs = pair === null ? [] : runBlocks(pair, names, options.recordings);
  return {
    title: comparisonName(compared),
    kind: "compare",
    data: new Map(runs),
    body: html`
<header class="intro">
<h1>${comparisonName(compared)} <small>${formatConditions(table)}</small></h1>
${scorecardBlock(table.scorecard)}
${causesOnSides(table).map((cause) => notice("cause", cause))}
${remarksOnSides(table).map((remark) => notice("remark", remark))}
</header>
${pair === null ? null : settingsChanged(pair)}
${figuresBlock(options)}
${pairs.length === 0 ? null : pair === null ? html`<section><h2 id="changes">Against ${names[0] ?? ""}</h2>${pairs.map((other, index) => alternative(other, names[index + 1] ?? ""))}</section>` : pairSections(pair, runs.length > 0)}
<section><h2>Repeat this comparison</h2><p class="note">${comparisonMethod(table)}</p>${commandBlock(options.command)}</section>`,
  };
}

/** Empty unless both sides were recorded. */
function runBlocks(
  { before, after }: ComparedPair,
  [nameA = "", nameB = ""]: readonly string[],
  [a, b]: readonly (Uint8Array | null)[],
): [string, Uint8Array][] {
  const [runA, runB] = [before.report.runs[0], after.report.runs[0]];
  if (!a || !b || runA === undefined || runB === undefined) return [];
  return [
    ["run-a", packRunData(nameA, runA, before.report)],
    ["run-b", packRunData(nameB, runB, after.report)],
    ...recordingBlocks("recording-a", a),
    ...recordingBlocks("recording-b", b),
  ];
}

function alternative(pair: ComparedPair, name: string): Markup {
  const comparison = shownComparison(pair);
  // A verdict on each pair would name several winners.
  const words =
    comparison.verdict === "same" ? "nothing differs" : countOf(comparison.changes.length, "changed metric");
  return html`<details class="alternative"><summary><strong>${name}</strong>: ${words}</summary>
${settingsChanged(pair)}${changeTable("changes", comparison.changes)}</details>`;
}

function pairSections(pair: ComparedPair, isRecorded: boolean): Markup {
  const [{ before, divergence }, comparison] = [pair, shownComparison(pair)];
  // When the shown runs part, in nanoseconds, where that is known exactly.
  const parting = divergence?.seed === before.report.runs[0]?.seed ? (divergence?.time ?? null) : null;
  const viewer = html`<h2>Both runs on one clock</h2>
${parting === null ? null : html`<p class="note">The runs are the same up to ${formatDuration(parting)}.</p>`}
<div id="viewer" data-difference="${parting}"></div>`;
  return html`${isRecorded ? viewer : html`<p class="note">Both runs in motion need two recordings: compare scenarios, or reports with their recording.bin.</p>`}
${comparison.changes.length === 0 ? null : html`<section><h2 id="changes">Metrics</h2>${changeTable("changes", comparison.changes)}</section>`}
${
  divergence === null
    ? null
    : html`<section><h2>First difference</h2><p>Seed ${divergence.seed}: ${divergence.words}</p>
<pre tabindex="0">${divergence.lines.join("\n")}</pre></section>`
}`;
}

/** Few of them stand above the picture, where they explain it. */
function settingsChanged(pair: ComparedPair): Markup | null {
  const settings = changedSettings(pair);
  if (settings.length === 0) return null;
  const list = html`<ul class="settings-changed">${settings.map(
    ({ path, before, after }) => html`<li><code>${path}</code> ${before} → <strong>${after}</strong></li>`,
  )}</ul>`;
  if (settings.length <= 3) return list;
  return html`<details><summary>${countOf(settings.length, "setting")} differ</summary>${list}</details>`;
}
