import { formatDeliveryGap } from "../../../report/compare/delivery-gap.ts";
import { formatAssumedFor } from "../../../report/cross-site.ts";
import { commandBlock } from "../../../report/html/command-block.ts";
import { convergenceBlock } from "../../../report/html/convergence-block.ts";
import { html, type Markup } from "../../../report/html/markup.ts";
import { type Page, packData } from "../../../report/html/page.ts";
import type { RenderedPicture } from "../../../report/html/run-page.ts";
import { picturesOf } from "../../../report/html/run-page.ts";
import { scorecardBlock } from "../../../report/html/scorecard-table.ts";
import type { SweepData } from "../../../report/html/sweep-data.ts";
import { dataTable } from "../../../report/html/tables.ts";
import { maxColumns } from "../../../report/scorecard/layout.ts";
import { withUnitsTied } from "../../../report/text-layout.ts";
import { wordingOf } from "../../../scenario/metrics/wording.ts";
import type { SweepAnalysis } from "./analysis.ts";
import { formatViolations, recommendations, type SetLine } from "./best.ts";
import { pointsPicture } from "./chart-convergence.ts";
import { linesPicture } from "./chart-lines.ts";
import { choicesIn, withoutLosers } from "./choices.ts";
import { maxPoints } from "./contests.ts";
import { findings } from "./findings.ts";
import { isEnvironment } from "./grid.ts";
import { growthKey, growthTables } from "./growth-table.ts";
import { planeOf } from "./pareto.ts";
import { isCensoredAt, meanOfAll, meetsExpect, metricAt } from "./statistics.ts";
import { narrowScorecard, sweepScorecard } from "./sweep-scorecard.ts";
import { formatIncomplete, formatLevels, formatSize } from "./words.ts";

/** A sweep as a page: its findings, and the points in a plane of any two metrics. */
export function sweepPage(analysis: SweepAnalysis, options: SweepPageOptions): Page {
  const { sweep } = analysis;
  const incomplete = formatIncomplete(analysis);
  const curves = convergenceBlock(pointsPicture(analysis));
  const growth = growthBlock(analysis);
  const card = sweepScorecard(analysis);
  const found = findings(analysis).map((finding) => html`<li>${withUnitsTied(finding)}</li>`);
  return {
    title: `${sweep.name}: sweep`,
    kind: "sweep",
    data: new Map([["sweep", packData(sweepData(analysis, options), {})], ...curves.data, ...growth.data]),
    body: html`
<header class="intro">
<h1>${sweep.name}: sweep</h1>
<p class="question">${sweep.description.trim()}</p>
<p class="answer">${formatSize(analysis)}.</p>
${incomplete === null ? null : html`<p class="warning"><strong>Incomplete:</strong> ${incomplete}</p>`}
${scorecardBlock(card.sides.length > maxColumns ? narrowScorecard(card, analysis) : card)}
${recommendations(analysis, options.setLine).map(({ label, line }) => html`<p>${label}:</p>${commandBlock(line)}`)}
</header>
${growth.markup}
${curves.markup}
<h2>Trade-offs</h2>
<div id="plane"></div>
${picturesOf(options.pictures, true)}
${found.length === 0 ? null : html`<section><h2>Findings</h2><ul class="findings">${found}</ul></section>`}
${analysis.points.length > maxPoints ? html`<section><h2>Points</h2>${scorecardBlock({ ...sweepScorecard(analysis, maxRows), sentences: [] }, "all points")}</section>` : null}
<section><h2>Axes</h2>
<dl class="settings">${sweep.axes.map((axis) => html`<dt>${axis.name}</dt><dd>${formatLevels(axis)}</dd>`)}</dl></section>
<section><h2>Repeat this sweep</h2>${commandBlock(options.command)}</section>`,
  };
}

/** Each table of growth and, over sizes, the place and the data of its chart. */
function growthBlock(analysis: SweepAnalysis): { markup: Markup | null; data: [string, Uint8Array][] } {
  const data: [string, Uint8Array][] = [];
  const tables = growthTables(analysis);
  const parts = tables.map(({ metric, isOverSizes, title, head, rows }, index) => {
    const id = `growth-${index}`;
    const picture = isOverSizes ? linesPicture(analysis, metric) : null;
    if (picture !== null) data.push([id, packData(picture, {})]);
    const table = dataTable({ titleId: `${id}-title`, columns: head.map((name) => ({ name, isNumber: true })), rows });
    return html`<div><h3 id="${id}-title">${title}</h3>${table}
<div data-chart="${id}"></div><p class="note">${picture?.notes.join(" · ") ?? ""}</p></div>`;
  });
  const markup = html`<section><h2>Growth</h2><p class="note">${growthKey(analysis, tables)}</p><div class="growth">${parts}</div></section>`;
  return { markup: parts.length === 0 ? null : markup, data };
}

/** Rows of a page that people read; all points are in sweep.csv. */
const maxRows = 500;

interface SweepPageOptions {
  readonly pictures: readonly RenderedPicture[];
  /** Repeats the sweep. */
  readonly command: string;
  /** Repeats one of its runs. */
  readonly commandOf: (point: number, seed: number) => string;
  readonly setLine: SetLine;
  /** File with the page of a point's run, beside this one; null: there is none. */
  readonly pageOf: (point: number) => string | null;
}

function sweepData(
  { sweep, metrics, points }: SweepAnalysis,
  { commandOf, pageOf }: Pick<SweepPageOptions, "commandOf" | "pageOf">,
): SweepData {
  const plane = planeOf(sweep.metrics);
  const candidates = new Set(choicesIn(sweep.axes, points).flatMap(({ points }) => withoutLosers(points)));
  const place = (name: string | undefined, otherwise: number) => {
    const found = metrics.findIndex((metric) => metric.name === name);
    return found < 0 ? Math.min(otherwise, metrics.length - 1) : found;
  };
  return {
    axes: sweep.axes.map((axis) => ({
      name: axis.name,
      levels: axis.levels.map(({ label }) => label),
      isTask: isEnvironment(axis),
      isNamed: axis.scale === "names",
    })),
    metrics: metrics.map(({ name, label, unit, worse }) => ({
      name,
      label: wordingOf({ name, label }) + formatAssumedFor(sweep, name),
      unit,
      isBetterLow: worse === "higher",
    })),
    x: place(plane?.time, 0),
    y: place(
      plane?.bytes ?? sweep.metrics[1] ?? (sweep.metrics[0] === "bytes.wire" ? "dissemination.t99.p50" : "bytes.wire"),
      1,
    ),
    points: points.map((statistics) => {
      const { point, levels, seeds, loss } = statistics;
      const all = metrics.map(({ name }) => metricAt(statistics, name));
      const meets = meetsExpect(statistics);
      return {
        levels,
        seeds: seeds.length,
        values: all.map(meanOfAll),
        censored: all.flatMap((found, index) => (isCensoredAt(found) ? index : [])),
        meets,
        warnings: [
          ...(meets === false ? [`violates ${formatViolations(statistics)}`] : []),
          ...(loss === null ? [] : [formatDeliveryGap(loss)]),
        ],
        mayBeOptimal: candidates.has(statistics),
        command: commandOf(point, seeds[0] ?? sweep.seeds[0] ?? 1),
        page: pageOf(point),
      };
    }),
  };
}
