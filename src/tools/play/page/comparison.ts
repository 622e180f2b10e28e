import { categoryLooks } from "../../../report/charts/style.ts";
import { curvePictures } from "../../../report/compare/chart-convergence.ts";
import { updatesPicture } from "../../../report/run/charts/chart-updates.ts";
import { byGroup, shownRows } from "../../../report/scorecard/layout.ts";
import { rowsFor } from "../../../report/scorecard/rows.ts";
import { type ScorecardRow, scorecardOf } from "../../../report/scorecard/scorecard.ts";
import { withUnitsTied } from "../../../report/text-layout.ts";
import { button, make } from "../../../report/web/dom.ts";
import { showFigures } from "../../../report/web/figures.ts";
import { columnTitles } from "../column-titles.ts";
import type { PlayedRun, PlayOutcome } from "../messages.ts";
import { playSettings } from "./settings.ts";

type PinActions = Readonly<Record<"restore" | "unpin", (text: string) => void>>;

const titles = new Map(playSettings.map(({ field, label }) => [field, /preset|overlay/.test(field) ? "" : label]));

/** The figures and curves of the latest result, beside those of the pinned ones. */
export class PinBoard {
  readonly #table = make("div", { class: "scroll pins", tabindex: 0, role: "region", "aria-label": "results" });
  readonly #curves = make("div");
  readonly element = make("div", { class: "board" }, this.#table, this.#curves);
  readonly #actions: PinActions;
  #drawing = new AbortController();

  constructor(actions: PinActions) {
    this.#actions = actions;
  }

  show(pins: ReadonlyMap<string, PlayOutcome>, latest: PlayedRun | null): void {
    const runs = [...pins.values(), ...(latest && !pins.has(latest.text) ? [latest] : [])].filter(
      (run) => "result" in run,
    );
    const notRun = [...pins].flatMap(([text, pin], index) =>
      "problem" in pin
        ? make("p", { class: "warning" }, ...this.#buttons(text, `pin ${index + 1}`), ` ${pin.problem}`)
        : [],
    );
    this.#drawing.abort();
    this.#curves.replaceChildren();
    this.#table.replaceChildren(...notRun);
    if (runs.length === 0) return;
    const labels = columnTitles(runs, titles);
    const looks = categoryLooks(runs.length);
    const heads = runs.map((run, index) =>
      make(
        "th",
        { scope: "col", class: run.text === latest?.text ? "number latest" : "number" },
        make("span", { class: "key", style: `background: ${looks[index]?.colour}` }),
        ...(pins.has(run.text) ? this.#buttons(run.text, labels[index] ?? "") : [withUnitsTied(labels[index] ?? "")]),
        run.result.series.loss ? make("span", { class: "worse" }, " (incomplete)") : null,
      ),
    );
    const head = make("tr", {}, make("th", { scope: "col", colspan: 2 }, "run"), ...heads);
    const sides = runs.map(({ result }) => result.side);
    const rows = rowsFor(
      sides.flatMap((side) => side.runs),
      runs.flatMap(({ result }) => result.addedRows),
    );
    const card = scorecardOf(sides, rows, { isCompared: runs.length > 1, moreSeeds: "write seeds: 10" });
    this.#table.append(
      make("table", {}, make("thead", {}, head), ...byGroup(shownRows(card)).map(bodyOf)),
      ...(runs.length > 1 ? [make("p", { class: "note" }, card.footnotes.join("; ").replaceAll("`", ""))] : []),
    );
    this.element.style.setProperty("--runs", `${runs.length}`);
    const series = runs.map(({ result }, index) => ({ ...result.series, label: labels[index] ?? "" }));
    const words = { heading: "", notes: [] };
    const pictures = [updatesPicture(series, words) ?? [], curvePictures(series, words)].flat();
    this.#drawing = new AbortController();
    showFigures(
      this.#curves,
      pictures.filter(({ isOffPage }) => !isOffPage).map((picture) => ({ ...picture, title: picture.file })),
      this.#drawing.signal,
    );
  }

  #buttons(text: string, label: string): HTMLElement[] {
    const restore = button(withUnitsTied(label), "go back to this scenario", () => this.#actions.restore(text));
    const unpin = button("unpin", `unpin ${label}`, () => this.#actions.unpin(text));
    restore.className = "plain";
    unpin.className = "unpin";
    return [restore, unpin];
  }
}

function bodyOf(rows: readonly ScorecardRow[]): HTMLElement {
  const lines = rows.map(({ group, label, cells }, index) =>
    make(
      "tr",
      {},
      index === 0 ? make("th", { scope: "rowgroup", rowspan: rows.length }, group) : null,
      make("th", { scope: "row" }, label),
      ...cells.map(({ text, ratio }) =>
        make(
          "td",
          { class: "number" },
          withUnitsTied(text),
          ratio ? make("span", { class: "ratio" }, ` ${ratio}`) : null,
        ),
      ),
    ),
  );
  return make("tbody", {}, ...lines);
}
