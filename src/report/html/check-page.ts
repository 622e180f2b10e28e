import type { CheckedScenario, Recording } from "../check/checked.ts";
import { headline, otherSettings, overallOf } from "../check/headline.ts";
import {
  formatBandwidth,
  formatStates,
  hasDeliveredLess,
  type OverviewCell,
  type OverviewRow,
  overviewColumns,
  overviewOf,
} from "../check/overview.ts";
import type { MeanValue } from "../compare/mean-value.ts";
import { countOf } from "../format.ts";
import { withUnitsTied } from "../text-layout.ts";
import { changeTables } from "./change-table.ts";
import { commandBlock } from "./command-block.ts";
import { html, type Markup } from "./markup.ts";
import type { Page } from "./page.ts";

/** Shows the run of a scenario with this seed. */
type CommandOf = (checked: CheckedScenario, seed: number) => string;

/**
 * The results of a check as a page: a list of the scenarios, the worst first, each with bars for before and after, and
 * its details folded away.
 */
export function checkPage(
  all: readonly CheckedScenario[],
  { recording, commandOf }: { readonly recording: Recording; readonly commandOf: CommandOf },
): Page {
  const rows = overviewOf(all, recording);
  const title = `${countOf(all.length, "scenario")}: ${formatStates(rows)}`;
  const bandwidth = formatBandwidth(all);
  return {
    title,
    kind: "check",
    data: new Map(),
    body: html`
<header class="intro"><h1>${title}</h1>
${bandwidth === null ? null : html`<div class="verdict"><p>Bandwidth: ${withUnitsTied(bandwidth)}</p></div>`}
</header>
<p class="note">Upper bar: the baseline; lower bar: now. Bytes are payload bytes of the whole run, or of a scenario's <code>measure</code> window; dissemination is the time in which the median version reaches 99 % of the nodes.</p>
<div id="scenarios">${rows.map((row, index) => entry(row, `scenario-${index}`, commandOf))}</div>`,
  };
}

function entry(row: OverviewRow, id: string, commandOf: CommandOf): Markup {
  const { checked, state, cells, note } = row;
  return html`<details class="checked" data-name="${checked.name} ${checked.file}" data-tags="${tagsOf(row).join()}">
<summary><span class="scenario"><span class="state is-${state.replace(" ", "-")}">${state}</span> <strong id="${id}">${checked.name}</strong>${note === "" ? null : html`<span class="note ${hasDeliveredLess(checked) ? "worse" : ""}">${withUnitsTied(note)}</span>`}</span>
${cells.map((cell, column) => bars(overviewColumns[column]?.title ?? "", cell))}</summary>
${details(checked, id, commandOf)}
</details>\n`;
}

/** What the filters select by. */
function tagsOf({ checked, state }: OverviewRow): string[] {
  const { comparison } = checked;
  const overall = comparison === null || comparison.verdict === "same" ? "" : overallOf(comparison);
  const directions = ["worse", "better"].filter((direction) => overall.includes(direction));
  return [state, ...directions, ...(hasDeliveredLess(checked) ? ["delivered less"] : [])];
}

/** Both on one scale from zero. */
function bars(title: string, { before, after, change, direction }: OverviewCell): Markup {
  const most = Math.max(before?.value ?? 0, after?.value ?? 0);
  const bar = (figure: MeanValue | null, look: string) => {
    if (figure === null) return null;
    const width = most === 0 ? 0 : (100 * (figure.value ?? 0)) / most;
    return html`<span class="track"><span class="bar ${look}" style="width: ${width.toFixed(1)}%"></span></span><span class="amount"><span class="unseen">${look === "before" ? "before" : "now"} </span>${figure.words}</span>`;
  };
  return html`<span class="bars"><span class="title">${title} <strong class="${direction}">${change}</strong></span>${after === null ? "–" : [bar(before, "before"), bar(after, direction)]}</span>`;
}

function details(checked: CheckedScenario, id: string, commandOf: CommandOf): Markup {
  const { file, seeds, expectations, comparison, divergence, failed } = checked;
  const seed = failed[0]?.seed ?? divergence?.seed ?? seeds[0] ?? 1;
  const findings = [
    ...failed.map(
      ({ seed, reason }) => html`<li class="violated"><strong>failed</strong> seed ${seed}: ${reason}</li>`,
    ),
    ...expectations.map(({ label, met, words }) => {
      const state = met ? "met" : "violated";
      return html`<li class="${state}"><strong>${state}</strong> ${label}: ${withUnitsTied(words)}</li>`;
    }),
    ...(comparison?.sameSettings === false ? [html`<li>${otherSettings}</li>`] : []),
  ];
  return html`<p>${withUnitsTied(headline(checked))} <code>${file}</code></p>
${findings.length === 0 ? null : html`<ul>${findings}</ul>`}
${comparison === null ? null : changeTables(id, comparison.changes)}
${
  divergence === null
    ? null
    : html`<h2>First difference</h2><p>Seed ${divergence.seed}: ${divergence.words}</p>${divergence.lines.length === 0 ? null : html`<pre tabindex="0">${divergence.lines.join("\n")}</pre>`}`
}
<h2>Look into the run</h2>
${commandBlock(commandOf(checked, seed))}`;
}
