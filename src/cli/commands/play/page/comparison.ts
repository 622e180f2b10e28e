import { bandsOf } from "../../../../report/charts/bands.ts";
import { categoryLooks } from "../../../../report/charts/style.ts";
import { curvePictures } from "../../../../report/compare/chart-convergence.ts";
import { updatesPicture } from "../../../../report/run/charts/chart-updates.ts";
import { byGroup, shownRows } from "../../../../report/scorecard/layout.ts";
import { rowsFor } from "../../../../report/scorecard/rows.ts";
import { type ScorecardRow, scorecardOf } from "../../../../report/scorecard/scorecard.ts";
import { withUnitsTied } from "../../../../report/text-layout.ts";
import { button, make } from "../../../../report/web/dom.ts";
import { showFigures } from "../../../../report/web/figures.ts";
import type { PlayOutline, PlayRequest, PlayResult } from "../messages.ts";
import { playSettings } from "./settings.ts";

/** A result with the scenario that gave it. */
export interface PlayedRun {
  readonly text: string;
  readonly outline: PlayOutline;
  readonly faults: readonly string[];
  readonly result: PlayResult;
}

const maxPins = 7;

/** The figures and curves of the latest result, beside those of the pinned ones. */
export class PinBoard {
  readonly #table = make("div", { class: "scroll pins", tabindex: 0, role: "region", "aria-label": "results" });
  readonly #curves = make("div");
  readonly element = make("div", { class: "board" }, this.#table, this.#curves);
  readonly pin = button("Pin result", "keep this result, to compare the next ones with it", () => this.#pinLatest());
  readonly #restore: (text: string) => void;
  readonly #rerun: () => void;
  #pinned: PlayedRun[] = [];
  #latest: PlayedRun | null = null;
  #drawing = new AbortController();

  constructor(restore: (text: string) => void, rerun: () => void) {
    this.#rerun = rerun;
    this.#restore = restore;
  }

  pinned(): NonNullable<PlayRequest["pinned"]> {
    return this.#pinned.map(({ text, result }) => ({ text, overrides: result.overrides }));
  }

  show(run: PlayedRun, repeated: ReadonlyMap<string, PlayResult>): void {
    this.#pinned = this.#pinned.map((pin) => ({ ...pin, result: repeated.get(pin.text) ?? pin.result }));
    this.#latest = run;
    this.#draw();
  }

  #runs(): PlayedRun[] {
    const latest = this.#latest;
    return latest === null || this.#pinned.some(({ text }) => text === latest.text)
      ? this.#pinned
      : [...this.#pinned, latest];
  }

  #pinLatest(): void {
    this.#pinned = this.#runs().slice(-maxPins);
    this.#draw();
  }

  #draw(): void {
    const runs = this.#runs();
    const labels = labelsOf(runs);
    const looks = categoryLooks(runs.length);
    const heads = runs.map((run, index) => this.#head(run, labels[index] ?? "", looks[index]?.colour ?? ""));
    const head = make("tr", {}, make("th", { scope: "col", colspan: 2 }, "run"), ...heads);
    const sides = runs.map(({ result }) => result.side);
    const rows = rowsFor(
      sides.flatMap((side) => side.runs),
      runs.flatMap(({ result }) => result.addedRows),
    );
    const card = scorecardOf(sides, rows, { isCompared: runs.length > 1, moreSeeds: "write seeds: 10" });
    this.#table.replaceChildren(
      make("table", {}, make("thead", {}, head), ...byGroup(shownRows(card)).map(bodyOf)),
      ...(runs.length > 1 ? [make("p", { class: "note" }, card.footnotes.join("; ").replaceAll("`", ""))] : []),
    );
    this.element.style.setProperty("--runs", `${runs.length}`);
    const end = Math.max(...runs.map(({ result }) => result.duration));
    const series = runs.map(({ result }, index) => ({ ...result.series, label: labels[index] ?? "" }));
    const timelines = series.map(({ timeline }) => timeline);
    const words = { heading: "", notes: [] };
    const pictures = [
      updatesPicture(series, words) ?? [],
      curvePictures(series, { ...words, bands: bandsOf(timelines, end) }),
    ].flat();
    this.#drawing.abort();
    this.#drawing = new AbortController();
    showFigures(
      this.#curves,
      pictures.filter(({ isOffPage }) => !isOffPage).map((picture) => ({ ...picture, title: picture.file })),
      this.#drawing.signal,
    );
  }

  #head(run: PlayedRun, label: string, colour: string): HTMLElement {
    const restore = button(label, "go back to this scenario", () => this.#restore(run.text));
    const unpin = button("unpin", `unpin ${label}`, () => {
      this.#pinned = this.#pinned.filter((other) => other !== run);
      this.#draw();
      this.pin.focus();
      // The others may have followed its `auto` values.
      if (this.#runs().some(({ result }) => result.overrides.length > 0) || this.pin.disabled) this.#rerun();
    });
    restore.className = "plain";
    unpin.className = "unpin";
    return make(
      "th",
      { scope: "col", class: run.text === this.#latest?.text ? "number latest" : "number" },
      make("span", { class: "key", style: `background: ${colour}` }),
      ...(this.#pinned.includes(run) ? [restore, unpin] : [label]),
      run.result.series.loss ? make("span", { class: "worse" }, " (incomplete)") : null,
    );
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

/** Names each run by what sets it apart from the others. */
function labelsOf(runs: readonly PlayedRun[]): string[] {
  const differs = (of: (run: PlayedRun) => string | undefined) =>
    new Set(runs.flatMap((run) => of(run) ?? [])).size > 1;
  const varied = playSettings.filter(({ field }) => differs(({ outline }) => outline.values[field]));
  const labels = runs.map(({ outline: { values, name }, faults }) => {
    const settings = (
      varied.length === 0 && !differs((run) => run.faults.join()) ? playSettings.slice(0, 2) : varied
    ).flatMap(({ field, label }) =>
      values[field] === undefined ? [] : /preset|overlay/.test(field) ? values[field] : `${label} ${values[field]}`,
    );
    const ofFaults = faults.length === 1 ? faults : [`${faults.length || "no"} faults`];
    return [...settings, ...(differs((run) => run.faults.join()) ? ofFaults : [])].join(", ") || name;
  });
  return labels.map((label, index) =>
    labels.indexOf(label) === labels.lastIndexOf(label) ? label : `${label} (${index + 1})`,
  );
}
