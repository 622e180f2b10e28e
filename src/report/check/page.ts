import { countOf } from "../../kernel/words.ts";
import { type Blocks, box, command, htmlOf, pageOnly, paragraph, preformatted, section } from "../blocks/blocks.ts";
import { scorecardBlocks } from "../blocks/scorecard.ts";
import { code, htmlText, prose } from "../blocks/text.ts";
import { changeTable } from "../compare/change-table.ts";
import { bySize } from "../compare/comparison.ts";
import type { MeanValue } from "../compare/mean-value.ts";
import { html, type Markup } from "../html/markup.ts";
import type { Page } from "../html/page.ts";
import { type CheckedScenario, failsCheck, type Recording } from "./checked.ts";
import { detailsOf, replaySeed } from "./details.ts";
import { largestChanges, overallOf } from "./overall.ts";
import {
  deliveryCaveat,
  formatBandwidth,
  formatStates,
  type OverviewCell,
  type OverviewRow,
  overviewOf,
} from "./overview.ts";

/**
 * The results of a check as a page: a list of the scenarios, the worst first, each with bars for before and after, and
 * its details, which are unfolded if it is the only one.
 */
export function checkPage(all: readonly CheckedScenario[], recording: Recording): Page {
  const rows = overviewOf(all, recording);
  const title = `${rows.some(({ fails }) => fails) ? "Check failed. " : ""}${countOf(all.length, "scenario")}: ${formatStates(rows)}`;
  const bandwidth = formatBandwidth(all);
  const scenarios = () => html`<h1>${title}</h1>
<p class="note">Upper bar: the baseline; lower bar: now.</p>
<div id="scenarios">${rows.map((row) => entry(row, rows.length === 1, recording))}</div>`;
  const total = box("verdict", paragraph(bandwidth && prose(`Bandwidth: ${bandwidth}`)));
  return { title, kind: "check", body: [pageOnly(scenarios), total] };
}

function entry(row: OverviewRow, isOpen: boolean, recording: Recording): Markup {
  const { checked, state, fails, cells, note } = row;
  return html`<details class="checked" data-name="${checked.name} ${checked.file}" data-tags="${tagsOf(row).join()}"${isOpen ? html` open` : null}>
<summary><span class="scenario"><span class="state is-${fails ? "failed" : state.replace(" ", "-")}">${state}</span> <strong>${checked.name}</strong>${note === "" ? null : html`<span class="note ${fails || deliveryCaveat(checked) ? "worse" : ""}">${htmlText(prose(note))}</span>`}</span>
${cells.map((cell) => bars(cell.title, cell))}</summary>
${checked.subject === undefined ? null : html`<p class="note">${[checked.subject, checked.method].filter(Boolean).join("; ")}</p>`}${htmlOf(details(checked, recording))}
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

function details(checked: CheckedScenario, recording: Recording): Blocks {
  const { file, seeds, expectations, divergence, failed } = checked;
  const { scorecard, verdict, commands, more, changes } = detailsOf(checked, recording);
  const seed = failed[0]?.seed ?? replaySeed(checked) ?? divergence?.seed ?? seeds[0] ?? 1;
  const replay = checked.commands ? `${checked.commands.replay(seed)} --open` : null;
  const met = expectations.flatMap(({ met, label, words }) => (met ? `meets ${label}: ${words}` : []));
  const lines = [...met, ...more, ...commands.filter((line) => !line.startsWith("replay:"))];
  const sentences = verdict.map((text) => paragraph(prose(text)));
  return [
    scorecard && scorecardBlocks(scorecard, `scorecard of ${checked.name}`),
    box(failsCheck(checked, recording) ? "verdict is-worse" : "verdict", sentences),
    changeTable(checked.name, changes),
    section(["Look into ", code(file)], preformatted(lines), command(replay)),
  ];
}
