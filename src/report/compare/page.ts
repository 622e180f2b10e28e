import { assertDefined } from "../../kernel/assert.ts";
import { formatDuration } from "../../kernel/units.ts";
import { countOf } from "../../kernel/words.ts";
import {
  type Block,
  type Blocks,
  box,
  command,
  folded,
  list,
  notice,
  pageOnly,
  paragraph,
  preformatted,
  reproduction,
  section,
  summaryOnly,
  title,
} from "../blocks/blocks.ts";
import { scorecardBlocks } from "../blocks/scorecard.ts";
import { code, strong } from "../blocks/text.ts";
import { figuresBlock, type PageFigures } from "../html/figures-block.ts";
import { html } from "../html/markup.ts";
import type { Page } from "../html/page.ts";
import { packRunData, recordingBlocks } from "../html/run-data.ts";
import { attribute } from "./attribution.ts";
import { changeTable } from "./change-table.ts";
import {
  type ComparedPair,
  type ComparedReports,
  changedSettings,
  comparisonMethod,
  comparisonName,
  formatConditions,
  onlyPair,
  shownComparison,
} from "./comparison-report.ts";
import { formatAttribution } from "./comparison-text.ts";
import { causesOnSides, remarksOnSides } from "./sides.ts";

interface ComparePageOptions extends PageFigures {
  /** The recording of each side's first run; null if there is none. */
  readonly recordings: readonly (Uint8Array | null)[];
  readonly command: string;
}

/** The scorecard and the curves of every side; of two recorded sides also both runs in motion. */
export function comparePage(compared: ComparedReports, options: ComparePageOptions): Page {
  const { table, pairs } = compared;
  const pair = onlyPair(compared);
  const recordings = options.recordings.filter((recording) => recording !== null);
  const isRecorded = pair !== null && recordings.length === 2;
  return {
    title: comparisonName(compared),
    kind: "compare",
    data: () =>
      (isRecorded ? table.sides : []).flatMap(({ side, report }, index) => [
        [`run-${"ab"[index]}`, packRunData(side.name, assertDefined(report.runs[0]), report)] as const,
        ...recordingBlocks(`recording-${"ab"[index]}`, assertDefined(recordings[index])),
      ]),
    body: [
      box(
        "intro",
        title(comparisonName(compared), formatConditions(table)),
        scorecardBlocks(table.scorecard),
        causesOnSides(table).map((cause) => notice("cause", cause)),
        remarksOnSides(table).map((remark) => notice("remark", remark)),
      ),
      pair && settingsChanged(pair),
      figuresBlock(options),
      pair
        ? [replay(pair, isRecorded), differences(pair)]
        : section(`Against ${table.sides[0]?.side.name}`, pairs.map(alternative)),
      reproduction("comparison", paragraph(comparisonMethod(table), "note"), command(options.command)),
    ],
  };
}

function alternative(pair: ComparedPair): Block {
  const { name } = pair.after.side;
  const { verdict, changes } = shownComparison(pair);
  // A verdict on each pair would name several winners.
  const label = [
    strong(name),
    ": ",
    verdict === "same" ? "nothing differs" : countOf(changes.length, "changed metric"),
  ];
  return box("alternative", folded(label, settingsChanged(pair), changeTable(name, changes)) ?? paragraph(label));
}

function replay({ before, divergence }: ComparedPair, isRecorded: boolean): Block {
  // When the shown runs part, in nanoseconds, where that is known exactly.
  const parting = divergence?.seed === before.report.runs[0]?.seed ? (divergence?.time ?? null) : null;
  const viewer = html`<h2>Both runs on one clock</h2>
${parting === null ? null : html`<p class="note">The runs are the same up to ${formatDuration(parting)}.</p>`}
<div id="viewer" data-difference="${parting}"></div>`;
  const advice = html`<p class="note">Both runs in motion need two recordings: compare scenarios, or reports with their recording.bin.</p>`;
  return pageOnly(() => (isRecorded ? viewer : advice));
}

function differences(pair: ComparedPair): Blocks {
  const { after, comparison, divergence } = pair;
  const first = divergence && [
    paragraph(`Seed ${divergence.seed}: ${divergence.words}`),
    preformatted(divergence.lines),
  ];
  return [
    summaryOnly(section("Where the difference comes from", list(attribute(comparison).map(formatAttribution)))),
    section("Metrics", changeTable(after.side.name, shownComparison(pair).changes)),
    section("First difference", first),
  ];
}

/** A few settings stand above the figures, which they explain. More are folded. */
function settingsChanged(pair: ComparedPair): Block {
  const settings = changedSettings(pair);
  const items = settings.map(({ path, before, after }) => [code(path), ` ${before} → `, strong(after)]);
  const block = box("settings-changed", list(items));
  return settings.length <= 3 ? block : folded(`${settings.length} settings differ`, block);
}
