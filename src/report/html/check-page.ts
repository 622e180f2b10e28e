import { type CheckedScenario, failsCheck, type Recording } from "../check/checked.ts";
import { detailsOf, replaySeed } from "../check/details.ts";
import { largestChanges, overallOf } from "../check/overall.ts";
import {
  deliveryCaveat,
  formatBandwidth,
  formatStates,
  type OverviewCell,
  type OverviewRow,
  overviewOf,
} from "../check/overview.ts";
import { bySize } from "../compare/comparison.ts";
import type { MeanValue } from "../compare/mean-value.ts";
import { countOf } from "../format.ts";
import { changeTable, codeInText, commandBlock } from "./blocks.ts";
import { html, type Markup } from "./markup.ts";
import type { Page } from "./page.ts";
import { scorecardBlock } from "./scorecard-table.ts";

/**
 * The results of a check as a page: a list of the scenarios, the worst first, each with bars for before and after, and
 * its details, which are unfolded if it is the only one.
 */
export function checkPage(all: readonly CheckedScenario[], recording: Recording): Page {
  const rows = overviewOf(all, recording);
  const title = `${rows.some(({ fails }) => fails) ? "Check failed. " : ""}${countOf(all.length, "scenario")}: ${formatStates(rows)}`;
  const bandwidth = formatBandwidth(all);
  return {
    title,
    kind: "check",
    data: new Map(),
    body: html`
<header class="intro"><h1>${title}</h1></header>
<p class="note">Upper bar: the baseline; lower bar: now.</p>
<div id="scenarios">${rows.map((row, index) => entry(row, `scenario-${index}`, rows.length === 1, recording))}</div>
${bandwidth === null ? null : html`<div class="verdict"><p>Bandwidth: ${codeInText(bandwidth)}</p></div>`}`,
  };
}

function entry(row: OverviewRow, id: string, isOpen: boolean, recording: Recording): Markup {
  const { checked, state, fails, cells, note } = row;
  return html`<details class="checked" data-name="${checked.name} ${checked.file}" data-tags="${tagsOf(row).join()}"${isOpen ? html` open` : null}>
<summary><span class="scenario"><span class="state is-${fails ? "failed" : state.replace(" ", "-")}">${state}</span> <strong id="${id}">${checked.name}</strong>${note === "" ? null : html`<span class="note ${fails || deliveryCaveat(checked) ? "worse" : ""}">${codeInText(note)}</span>`}</span>
${cells.map((cell) => bars(cell.title, cell))}</summary>
${checked.subject === undefined ? null : html`<p class="note">${[checked.subject, checked.method].filter(Boolean).join("; ")}</p>`}${details(checked, id, recording)}
</details>\n`;
}

/** What the filters select by. */
function tagsOf({ checked, state }: OverviewRow): string[] {
  const { comparison } = checked;
  const overall = comparison === null || comparison.verdict === "same" ? "" : overallOf(comparison);
  // Without an overall verdict, as with one seed, the largest change gives the direction, and so does any over 5 %.
  const moved = (comparison === null ? [] : largestChanges(comparison).sort(bySize)).filter(
    ({ isTolerated, relative }, index) => !isTolerated && (index === 0 || Math.abs(relative ?? 1) > 0.05),
  );
  const directions = ["worse", "better"].filter(
    (way) => overall === way || overall === "a trade-off" || moved.some(({ direction }) => direction === way),
  );
  return [state, ...directions, deliveryCaveat(checked)].filter((tag) => tag !== null);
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

function details(checked: CheckedScenario, id: string, recording: Recording): Markup {
  const { file, seeds, expectations, divergence, failed } = checked;
  const { scorecard, verdict, commands, more, changes } = detailsOf(checked, recording);
  const seed = failed[0]?.seed ?? replaySeed(checked) ?? divergence?.seed ?? seeds[0] ?? 1;
  const met = expectations.flatMap(({ met, label, words }) => (met ? `meets ${label}: ${words}` : []));
  const lines = [...met, ...more, ...commands.filter((line) => !line.startsWith("replay:"))];
  return html`${scorecard && scorecardBlock(scorecard, `scorecard of ${checked.name}`)}
<div class="verdict${failsCheck(checked, recording) ? " is-worse" : ""}">${verdict.map((sentence) => html`<p>${codeInText(sentence)}</p>`)}</div>
${changeTable(id, changes)}
<h2>Look into <code>${file}</code></h2>
${lines.length === 0 ? null : html`<pre tabindex="0">${lines.join("\n")}</pre>`}
${checked.commands ? commandBlock(`${checked.commands.replay(seed)} --open`) : null}`;
}
