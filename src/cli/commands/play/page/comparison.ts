import { categoryLooks } from "../../../../report/charts/style.ts";
import { curvePictures } from "../../../../report/compare/chart-convergence.ts";
import { button, make } from "../../../../report/web/dom.ts";
import { showFigures } from "../../../../report/web/figures.ts";
import type { PlayOutline, PlayResult } from "../messages.ts";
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
  readonly element = make("div", {}, this.#table, this.#curves);
  readonly pin = button("Pin result", "keep this result, to compare the next ones with it", () => this.#pinLatest());
  readonly #restore: (text: string) => void;
  #pinned: PlayedRun[] = [];
  #latest: PlayedRun | null = null;
  #drawing = new AbortController();

  constructor(restore: (text: string) => void) {
    this.#restore = restore;
  }

  show(run: PlayedRun): void {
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
    const all = runs.flatMap(({ result }) => result.figures);
    const columns = [...new Set(all.map(({ label }) => label))].filter((label) =>
      all.some((one) => one.label === label && !one.isDetail),
    );
    const heads = ["run", ...columns];
    this.#table.replaceChildren(
      make(
        "table",
        {},
        make(
          "thead",
          {},
          make(
            "tr",
            {},
            ...heads.map((head, index) => make("th", { scope: "col", class: index > 0 && "number" }, head)),
          ),
        ),
        make(
          "tbody",
          {},
          ...runs.map((run, index) => this.#row(run, columns, labels[index] ?? "", looks[index]?.colour ?? "")),
        ),
      ),
    );
    const series = runs.map(({ result }, index) => ({ ...result.series, label: labels[index] ?? "" }));
    const pictures = curvePictures(series, {
      heading: "",
      notes: [],
      faults: (this.#latest?.result.faults ?? []).map((fault) => ({ ...fault, label: "" })),
    });
    this.#drawing.abort();
    this.#drawing = new AbortController();
    showFigures(
      this.#curves,
      pictures.filter(({ isOffPage }) => !isOffPage).map((picture) => ({ ...picture, title: picture.file })),
      this.#drawing.signal,
    );
  }

  #row(run: PlayedRun, columns: readonly string[], label: string, colour: string): HTMLElement {
    const restore = button(label, "go back to this scenario", () => this.#restore(run.text));
    const unpin = button("unpin", `unpin ${label}`, () => {
      this.#pinned = this.#pinned.filter((other) => other !== run);
      this.#draw();
      this.pin.focus();
    });
    restore.className = "plain";
    unpin.className = "unpin";
    const { figures, series } = run.result;
    return make(
      "tr",
      { class: run.text === this.#latest?.text && "latest" },
      make(
        "th",
        { scope: "row" },
        make("span", { class: "key", style: `background: ${colour}` }),
        ...(this.#pinned.includes(run) ? [restore, unpin] : [label]),
        series.loss ? make("span", { class: "worse" }, " (incomplete)") : null,
      ),
      ...columns.map((column) =>
        make("td", { class: "number", "data-label": column }, figures.find((one) => one.label === column)?.text ?? "–"),
      ),
    );
  }
}

/** Names each run by what sets it apart from the others. */
function labelsOf(runs: readonly PlayedRun[]): string[] {
  const differs = (of: (run: PlayedRun) => string | undefined) =>
    new Set(runs.flatMap((run) => of(run) ?? [])).size > 1;
  const varied = playSettings.filter(({ field }) => differs(({ outline }) => outline.values[field]));
  const labels = runs.map(({ outline: { values, name }, faults }) => {
    const settings = (varied.length === 0 ? playSettings.slice(0, 2) : varied).flatMap(({ field, label }) =>
      values[field] === undefined ? [] : /preset|overlay/.test(field) ? values[field] : `${label} ${values[field]}`,
    );
    const ofFaults = faults.length === 1 ? faults : [`${faults.length || "no"} faults`];
    return [...settings, ...(differs((run) => run.faults.join()) ? ofFaults : [])].join(", ") || name;
  });
  return labels.map((label, index) =>
    labels.indexOf(label) === labels.lastIndexOf(label) ? label : `${label} (${index + 1})`,
  );
}
