import { countOf } from "../../kernel/words.ts";
import { wordingOf } from "../../scenario/metrics/wording.ts";
import { type Block, box, folded, pageOnly, paragraph, table } from "../blocks/blocks.ts";
import { code, styled } from "../blocks/text.ts";
import { html } from "../html/markup.ts";
import type { Change } from "./comparison.ts";
import { changeCells } from "./comparison-text.ts";

/** The metrics of a side or scenario that differ, folded, in no more than `most` rows. */
export function changeTable(name: string, changes: readonly Change[], most = changes.length): Block {
  const rows = changes.slice(0, most).map((change) => {
    const [before, after, ...judged] = changeCells(change);
    const metric = [pageOnly(() => html`${wordingOf(change.metric)} `), code(change.metric.name)];
    return [metric, before, after, ...judged.map((text) => styled(change.direction, text))];
  });
  if (rows.length === 0) return null;
  const head = ["metric", "before", "after", "difference", "%", "direction"];
  return folded(
    "All metrics that differ",
    box("changes", table(`changes of ${name}`, "lrrrrl", head, rows)),
    changes.length > most ? paragraph(`And ${countOf(changes.length - most, "more metric")}.`) : null,
  );
}
