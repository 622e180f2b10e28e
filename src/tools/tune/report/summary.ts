import { formatCount } from "../../../kernel/units.ts";
import { countOf } from "../../../kernel/words.ts";
import { box, list, preformatted, section, title } from "../../../report/blocks/blocks.ts";
import { scorecardBlocks } from "../../../report/blocks/scorecard.ts";
import { prose } from "../../../report/blocks/text.ts";
import { figuresBlock, type PageFigures } from "../../../report/html/figures-block.ts";
import type { Page } from "../../../report/html/page.ts";
import { scorecardLines } from "../../../report/scorecard/layout.ts";
import { formatExpected } from "../../../report/scorecard/sentences.ts";
import { wrap } from "../../../report/text-layout.ts";
import type { TuningResult } from "./result.ts";
import { formatRejected } from "./verdict.ts";
import { formatAim } from "./words.ts";

/** Plain text of `width` columns, but for tables and the lines to copy. Ends with a newline. */
export function tuningTerminal(result: TuningResult, width: number): string {
  const table = result.scorecard ? scorecardLines(result.scorecard, width) : [];
  return `${[...wrap(`${result.name}: ${tuningSubject(result)}`, width), "", ...table, ...settingLines(result)].join("\n")}\n`;
}

/** The present settings beside the tuned ones, and the charts of the search. */
export function tuningPage(result: TuningResult, figures: PageFigures): Page {
  const body = [
    box(
      "intro",
      title(result.name, tuningSubject(result)),
      result.scorecard ? scorecardBlocks(result.scorecard) : null,
      preformatted(settingLines(result)),
    ),
    figuresBlock(figures),
    section("Requirements", list(evidenceLines(result).map(prose))),
  ];
  return { title: result.name, kind: "compare", body };
}

function tuningSubject(result: TuningResult): string {
  return `${formatAim(result.objectives)}; ${result.subject}; ${formatSearch(result)}`;
}

/** How the chosen settings meet each requirement, and why other finalists were rejected. */
function evidenceLines({ recommended, nearest, present: usual, rejected }: TuningResult): string[] {
  const { requirements } = recommended.length > 1 ? { requirements: [] } : (recommended[0] ?? nearest ?? usual);
  return [
    ...requirements.map((one) => `${one.met ? "✓" : "✗"} ${formatExpected(one)}`),
    ...rejected.map(formatRejected),
  ];
}

/** The settings to copy, which are never wrapped. */
function settingLines({ objectives, recommended, nearest }: TuningResult): string[] {
  const isFront = objectives.length > 1;
  const copy = (label: string, text: string) => `  ${label.padEnd(16)}${text}`;
  const configuration = isFront ? null : (recommended[0]?.configuration ?? null);
  return [
    ...recommended.map((one, index) =>
      copy(isFront ? `option ${index + 1}` : "to use it", one.settings.length === 0 ? "the present settings" : one.set),
    ),
    ...(nearest?.settings.length ? [copy("nearest", nearest.set)] : []),
    ...(configuration === null
      ? []
      : [`  in ${configuration.program}:`, ...configuration.lines.map((line) => `    ${line}`)]),
  ];
}

function formatSearch({ axes, candidates, runs }: TuningResult): string {
  const all = axes.reduce((product, { values }) => product * values.length, 1);
  const onGrid = axes.every((axis) => axis.present !== null && axis.values.includes(axis.present));
  const tried = formatCount(Math.min(all, candidates.length - (onGrid ? 0 : 1)));
  return `tried ${tried} of ${countOf(all, "combination")} in ${countOf(runs.done, "run")}`;
}
