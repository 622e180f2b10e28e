import { stringify } from "yaml";
import { assertDefined } from "../../../kernel/assert.ts";
import { formatDuration } from "../../../kernel/units.ts";
import { countOf } from "../../../kernel/words.ts";
import { metrics, metricsNamed } from "../../../scenario/metrics/catalog.ts";
import { isApplicable } from "../../../scenario/metrics/meaning.ts";
import { labelOf } from "../../../scenario/metrics/wording.ts";
import {
  type Block,
  type Blocks,
  box,
  command,
  definitions,
  folded,
  list,
  notice,
  pageOnly,
  paragraph,
  question,
  reproduction,
  section,
  summaryOnly,
  table,
  title,
} from "../../blocks/blocks.ts";
import { scorecardBlocks } from "../../blocks/scorecard.ts";
import { code, htmlText, prose, strong } from "../../blocks/text.ts";
import { withSettings } from "../../charts/settings.ts";
import { figuresBlock, type PageFigures } from "../../html/figures-block.ts";
import { html, type Markup } from "../../html/markup.ts";
import type { Page } from "../../html/page.ts";
import { packRunData, recordingBlocks } from "../../html/run-data.ts";
import type { Scorecard } from "../../scorecard/scorecard.ts";
import { formatSubject, keysClause } from "../../subject.ts";
import { runPictures } from "../charts/charts.ts";
import { type FaultLine, faultLines, occurrenceLines, sentenceOf } from "../faults/fault-lines.ts";
import { noticeRows } from "../faults/incidents.ts";
import { isKeyMetric } from "../key-metrics.ts";
import type { Report, ReportedRun } from "../report.ts";
import { formatClock, formatKeys, formatLag } from "../run-words.ts";
import type { Verdict } from "../verdicts.ts";
import { breakdown } from "./breakdown.ts";
import { keyMetricTable, metricCells, metricHeadings } from "./metric-table.ts";
import { accountRows, formatWindow } from "./rows.ts";
import { runScorecard } from "./run-scorecard.ts";
import { formatSettings } from "./settings.ts";

export interface RunPageOptions extends PageFigures {
  /** The recording of the first run; null if there is none. */
  readonly recording: Uint8Array | null;
  /** Repeats the first run; null: it is not known. */
  readonly command: string | null;
  /** Where it is the run of a point of a sweep. */
  readonly sweep?: { readonly name: string; readonly point: string; readonly address: string };
}

export function runPage(report: Report, options: RunPageOptions): Page {
  const { recording, pictures, sweep, figures = withSettings(runPictures(report, recording !== null)).page } = options;
  const { scenario, runs } = report;
  const first = assertDefined(runs[0]);
  const intro = [
    scorecardBlocks(withNotesBelow(runScorecard(report))),
    noticeRows(report).map(([label, text]) => notice(label, `${text}.`)),
    paragraph(report.note, "note"),
    faults(report),
    expectations(report.verdicts),
    question(scenario.description),
  ];
  return {
    title: scenario.name,
    kind: "run",
    data: () =>
      recording === null
        ? []
        : [["run", packRunData(scenario.name, first, report)], ...recordingBlocks("recording", recording)],
    body: [
      sweep
        ? pageOnly(
            () => html`<p class="origin"><a href="${sweep.address}">${sweep.name}: sweep</a> › ${sweep.point}</p>`,
          )
        : null,
      title(
        scenario.name,
        `${conditions(report, first)} · ${formatSubject([scenario])}${keysClause(formatKeys(runs))}`,
      ),
      box(
        "run",
        box("intro", intro),
        box("views", figuresBlock({ figures, pictures }), replay(report, recording !== null)),
        pageOnly(() => html`<div id="more-figures"></div>`),
      ),
      box(
        "columns",
        metricSection(report),
        box("setup", scenarioSection(report), reproduction("run", command(options.command), fingerprint(report))),
      ),
      summaryOnly(breakdown(report)),
    ],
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

function replay({ scenario }: Report, isRecorded: boolean): Block {
  if (isRecorded) return pageOnly(() => html`<h2 class="unseen">Replay of the run</h2><div id="viewer"></div>`);
  const why =
    scenario.cluster.nodes > 20_000
      ? "clusters of more than 20,000 nodes are not recorded"
      : "the report has no recording";
  return pageOnly(() => html`<p class="note">No replay: ${why}.</p>`);
}

function faults(report: Report): Block {
  const seed = report.runs.length > 1 ? `, seed ${report.runs[0]?.seed}` : "";
  return box("faults", faultList(faultLines(report)), folded(`All faults${seed}`, faultList(occurrenceLines(report))));
}

/** On the page, each fault is a card with its effects side by side. */
function faultList(lines: readonly FaultLine[]): Block {
  const block = list(lines.map((line) => [strong("fault:"), prose(` ${sentenceOf(line)}.`)]));
  const card = ({ what, effects, isLasting }: FaultLine) =>
    html`<li${isLasting ? html` class="lasting"` : null}><strong>${what}</strong> ${effects.map((effect) => html`<span>${htmlText(prose(effect))}</span> `)}</li>\n`;
  return block && { ...block, html: () => html`<ul>${lines.map(card)}</ul>` };
}

/** Violated ones in sight, the others behind a click. */
function expectations(verdicts: readonly Verdict[]): Block {
  const violated = verdicts.filter(({ met }) => !met);
  const met = verdicts.filter(({ met }) => met);
  const item = ({ label, subject, finding }: Verdict) => [label, ": ", prose(finding), " ", code(subject)];
  const count = `${violated.length} of ${countOf(verdicts.length, "expectation")} violated`;
  return box(
    "expectations",
    violated.length === 0 ? null : [paragraph(strong(count), "violated"), list(violated.map(item))],
    folded(`${countOf(met.length, "expectation")} met`, list(met.map(item))),
  );
}

function metricSection(report: Report): Block {
  const [head = [], ...rows] = keyMetricTable(report);
  const window = formatWindow(report.scenario);
  return section(
    "Metrics",
    summaryOnly(
      paragraph(window && `Measured ${window}; charts over time show the whole run.`),
      table("key metrics", "l", head, rows),
    ),
    pageOnly(() => allMetrics(report)),
    accountRows(report).map(([label, text]) => paragraph(prose(`${label}: ${text}`), "note")),
  );
}

/** The key metrics come first. The page's script adds a field that searches them all. */
function allMetrics(report: Report): Markup {
  const { scenario, runs } = report;
  const rows = metricsNamed([...metrics.map(({ name }) => name), ...Object.keys(runs[0]?.metrics ?? {})])
    .filter(({ name }) => isApplicable(name, scenario))
    .sort((a, b) => Number(isKeyMetric(b.name, scenario)) - Number(isKeyMetric(a.name, scenario)));
  return html`<div class="scroll" tabindex="0" role="region" aria-label="metrics"><table id="metrics">
<thead><tr><th scope="col">metric</th>${metricHeadings(report).map((column) => html`<th scope="col" class="number">${column}</th>`)}<th scope="col">name</th></tr></thead>
<tbody>${rows.map(
    ({ name, unit, label }) =>
      html`<tr class="${isKeyMetric(name, scenario) ? "key" : "more"}"><th scope="row">${labelOf({ name, unit, label })}</th>${metricCells(report, name).map((cell) => html`<td class="number">${cell}</td>`)}<td><code>${name}</code></td></tr>\n`,
  )}</tbody></table></div>`;
}

function scenarioSection({ scenario }: Report): Block {
  const complete =
    () => html`<details><summary>Complete scenario, with every default; times in nanoseconds, sizes in bytes</summary>
<pre tabindex="0">${stringify(scenario, { lineWidth: 0, aliasDuplicateObjects: false, flowCollectionPadding: false })}</pre></details>`;
  const settings = definitions(formatSettings(scenario).map(({ topic, text }) => [topic, prose(text)]));
  return section("Scenario", settings, pageOnly(complete));
}

function fingerprint({ runs, interrupted }: Report): Blocks {
  const first = assertDefined(runs[0]);
  const lag = formatLag(first);
  if (lag !== null) {
    const others = runs.slice(1).map((run) => `Seed ${run.seed}: ${formatLag(run)}.`);
    return [paragraph(`Real-time runs are not reproducible: ${lag}.`), summaryOnly(list(others))];
  }
  if (interrupted?.isCutShort) return null;
  return paragraph(["Fingerprint ", code(first.fingerprint), ": the same scenario and seed give it on every machine."]);
}
