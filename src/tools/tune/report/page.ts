import { box, list, preformatted, section, title } from "../../../report/blocks/blocks.ts";
import { scorecardBlocks } from "../../../report/blocks/scorecard.ts";
import { prose } from "../../../report/blocks/text.ts";
import { figuresBlock, type PageFigures } from "../../../report/html/figures-block.ts";
import type { Page } from "../../../report/html/page.ts";
import type { TuningResult } from "./result.ts";
import { evidenceLines, settingLines, tuningSubject } from "./terminal.ts";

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
