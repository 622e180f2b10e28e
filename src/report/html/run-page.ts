import { stringify } from "yaml";
import { formatDuration } from "../../kernel/units.ts";
import { metrics, metricsNamed } from "../../scenario/metrics/catalog.ts";
import { isApplicable } from "../../scenario/metrics/meaning.ts";
import { labelOf } from "../../scenario/metrics/wording.ts";
import { withSettings } from "../charts/settings.ts";
import { countOf } from "../format.ts";
import { runPictures } from "../run/charts/charts.ts";
import { type FaultLine, faultLines, occurrenceLines } from "../run/faults/fault-lines.ts";
import { noticeRows } from "../run/faults/incidents.ts";
import { isKeyMetric } from "../run/key-metrics.ts";
import type { Report, ReportedRun } from "../run/report.ts";
import { formatClock, formatKeys, formatLag } from "../run/run-words.ts";
import { metricCells, metricHeadings } from "../run/summary/metric-table.ts";
import { accountRows, formatWindow } from "../run/summary/rows.ts";
import { runScorecard } from "../run/summary/run-scorecard.ts";
import { formatSettings } from "../run/summary/settings.ts";
import type { Scorecard } from "../scorecard/scorecard.ts";
import { formatSubject, keysClause } from "../subject.ts";
import { codeInText, commandBlock, notice } from "./blocks.ts";
import { figuresBlock, type PageFigures } from "./figures-block.ts";
import { html, type Markup } from "./markup.ts";
import type { Page } from "./page.ts";
import { packRunData, recordingBlocks } from "./run-data.ts";
import { scorecardBlock } from "./scorecard-table.ts";

export interface RunPageOptions extends PageFigures {
  /** The recording of the first run; null if there is none. */
  readonly recording: Uint8Array | null;
  /** Repeats the first run; null: it is not known. */
  readonly command: string | null;
  /** Where it is the run of a point of a sweep. */
  readonly sweep?: { readonly name: string; readonly point: string; readonly address: string };
}

export function runPage(report: Report, options: RunPageOptions): Page {
  const {
    recording,
    pictures,
    command,
    sweep,
    figures = withSettings(runPictures(report, recording !== null)).page,
  } = options;
  const { scenario, runs } = report;
  const [first] = runs;
  if (first === undefined) throw new RangeError("a report without runs");
  const lag = formatLag(first);
  const data = new Map<string, Uint8Array>(
    recording === null
      ? []
      : [["run", packRunData(scenario.name, first, report)], ...recordingBlocks("recording", recording)],
  );
  return {
    title: scenario.name,
    kind: "run",
    data,
    body: html`
<header class="intro">
${sweep === undefined ? null : html`<p class="origin"><a href="${sweep.address}">${sweep.name}: sweep</a> › ${sweep.point}</p>`}
<h1>${scenario.name} <small>${conditions(report, first)} · ${formatSubject([scenario])}${keysClause(formatKeys(runs))}</small></h1>
</header>
<div class="run"><div class="intro">
${scorecardBlock(withNotesBelow(runScorecard(report)))}
${noticeRows(report).map(([label, text]) => notice(label, `${text}.`))}
${report.note === undefined ? null : html`<p class="note">${report.note}</p>`}
${faultList(report)}
${expectationList(report)}
${scenario.description === "" ? null : html`<p class="question">${codeInText(scenario.description.trim())}</p>`}
</div><div class="views">${figuresBlock({ figures, pictures })}
${recording === null ? noRecording(report) : html`<h2 class="unseen">Replay of the run</h2><div id="viewer"></div>`}
</div><div id="more-figures"></div></div>
<div class="columns">
${metricTable(report)}
<div>
<section aria-labelledby="scenario-title">
<h2 id="scenario-title">Scenario</h2>
<dl class="settings">${formatSettings(scenario).map(({ topic, text }) => html`<dt>${topic}</dt><dd>${codeInText(text)}</dd>`)}</dl>
<details><summary>Complete scenario, with every default; times in nanoseconds, sizes in bytes</summary>
<pre tabindex="0">${stringify(scenario, { lineWidth: 0, aliasDuplicateObjects: false, flowCollectionPadding: false })}</pre></details>
</section>
<section aria-labelledby="repeat-title">
<h2 id="repeat-title">Repeat this run</h2>
${command === null ? null : commandBlock(command)}
${report.interrupted?.isCutShort ? null : lag === null ? html`<p>Fingerprint <code>${first.fingerprint}</code>: the same scenario and seed give it on every machine.</p>` : html`<p>Real-time runs are not reproducible: ${lag}.</p>`}
</section>
</div>
</div>`,
  };
}

/** Beside the values, notes would stretch the rows of a narrow table beyond the screen. */
function withNotesBelow(card: Scorecard): Scorecard {
  const notes = card.rows.flatMap(({ label, notes = [] }) => notes.map((note) => `${label}: ${note}`));
  return { ...card, rows: card.rows.map(({ notes: _, ...row }) => row), footnotes: [...card.footnotes, ...notes] };
}

function conditions({ runs, scenario }: Report, { seed, measurements }: ReportedRun): string {
  const nodes = countOf(scenario.cluster.nodes, "node");
  const seeds = runs.length === 1 ? `seed ${seed}` : `means of ${runs.length} seeds, replay of seed ${seed}`;
  const window = formatWindow(scenario);
  return `${nodes}, ${formatDuration(measurements.endTime)} of ${formatClock({ runs })}, ${seeds}${window === null ? "" : `, measured ${window}`}`;
}

function noRecording({ scenario }: Report): Markup {
  const why =
    scenario.cluster.nodes > 20_000
      ? "clusters of more than 20,000 nodes are not recorded"
      : "the report has no recording";
  return html`<p class="note">No replay: ${why}.</p>`;
}

function faultList(report: Report): Markup | null {
  const [lines, occurrences] = [faultLines(report), occurrenceLines(report)];
  if (lines.length === 0) return null;
  const item = ({ what, effects, isLasting }: FaultLine) =>
    html`<li${isLasting ? html` class="lasting"` : null}><strong>${what}</strong> ${effects.map((effect) => html`<span>${codeInText(effect)}</span> `)}</li>\n`;
  const seed = report.runs.length > 1 ? `, seed ${report.runs[0]?.seed}` : "";
  return html`<section class="faults" aria-label="faults"><ul>${lines.map(item)}</ul>
${occurrences.length === 0 ? null : html`<details><summary>All faults${seed}</summary><ul>${occurrences.map(item)}</ul></details>`}
</section>`;
}

/** Violated ones in sight, the others behind a click. */
function expectationList({ verdicts }: Report): Markup | null {
  if (verdicts.length === 0) return null;
  const violated = verdicts.filter(({ met }) => !met);
  const met = verdicts.filter(({ met }) => met);
  const list = (shown: typeof verdicts) =>
    html`<ul>${shown.map(({ label, subject, finding }) => html`<li>${label}: ${codeInText(finding)} <code>${subject}</code></li>`)}</ul>`;
  return html`<div class="expectations">
${violated.length === 0 ? null : html`<p class="violated"><strong>${violated.length} of ${countOf(verdicts.length, "expectation")} violated</strong></p>${list(violated)}`}
${met.length === 0 ? null : html`<details><summary>${countOf(met.length, "expectation")} met</summary>${list(met)}</details>`}
</div>`;
}

/** All metrics, the key ones first; a field that the script adds searches them. */
function metricTable(report: Report): Markup {
  const { scenario, runs } = report;
  const rows = metricsNamed([...metrics.map(({ name }) => name), ...Object.keys(runs[0]?.metrics ?? {})])
    .filter(({ name }) => isApplicable(name, scenario))
    .sort((a, b) => Number(isKeyMetric(b.name, scenario)) - Number(isKeyMetric(a.name, scenario)));
  const columns = metricHeadings(report);
  return html`<section class="metrics">
<h2 id="metrics-title">Metrics</h2>
<div class="scroll" tabindex="0" role="region" aria-labelledby="metrics-title"><table id="metrics">
<thead><tr><th scope="col">metric</th>${columns.map((column) => html`<th scope="col" class="number">${column}</th>`)}<th scope="col">name</th></tr></thead>
<tbody>${rows.map(
    ({ name, unit, label }) =>
      html`<tr class="${isKeyMetric(name, scenario) ? "key" : "more"}"><th scope="row">${labelOf({ name, unit, label })}</th>${metricCells(report, { name, unit }).map((cell) => html`<td class="number">${cell}</td>`)}<td><code>${name}</code></td></tr>\n`,
  )}</tbody></table></div>
${accountRows(report).map(([label, text]) => html`<p class="note">${label}: ${codeInText(text)}</p>`)}</section>`;
}
