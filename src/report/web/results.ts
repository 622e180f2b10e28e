import "./results.css";
import "./run.css";
import { withGaps } from "../charts/figures.ts";
import type { Picture } from "../charts/picture.ts";
import type { SweepData } from "../html/sweep-data.ts";
import { enter, keepInAddress } from "./address.ts";
import { button, make } from "./dom.ts";
import { type Picker, showFigures, showWithOneLegend } from "./figures.ts";
import { readBlock } from "./page-data.ts";
import { startPlane } from "./sweep-plane.ts";

/** Starts what the pages of compare, check and sweep have beside the viewer of runs. */
export function startResults(): void {
  const [scenarios, figures, plane] = ["scenarios", "figures", "plane"].map((id) => document.getElementById(id));
  const [pictures, sweep] = [readBlock<{ figures: Picture[] }>("figures-data"), readBlock<SweepData>("sweep")];
  if (scenarios) filterScenarios(scenarios);
  const picker = plane && sweep ? startPlane(plane, sweep.header) : undefined;
  const place = figures?.closest('[data-kind="compare"]') ? showWithOneLegend : placeFigures;
  if (figures && pictures !== null) place(figures, pictures.header.figures.map(withGaps), picker);
}

/** A run's page has room for two panels above its replay. Its other figures follow the scorecard. */
function placeFigures(root: HTMLElement, pictures: readonly Picture[], picker?: Picker): void {
  const more = document.getElementById("viewer") && document.getElementById("more-figures");
  const leading = more ? pictures.filter(({ panels }) => panels.length === 1).slice(0, 2) : pictures;
  showFigures(root, leading, undefined, picker);
  const rest = pictures.filter((picture) => !leading.includes(picture));
  if (more) showFigures(more, rest);
}

/** Lets the list of a check be narrowed by result and by name. */
function filterScenarios(list: HTMLElement): void {
  const entries = [...list.querySelectorAll<HTMLElement>(".checked")];
  const tagsOf = (entry: HTMLElement) => ["all", ...(entry.dataset.tags ?? "").split(",")];
  const field = make("input", { type: "search", placeholder: "name or file", "aria-label": "search the scenarios" });
  const nothing = make("p", { class: "note", role: "status" });
  const chosen = make("input", { type: "hidden", value: "all" });
  const buttons = [...new Set(entries.flatMap(tagsOf))].map((tag) => {
    const count = entries.filter((entry) => tagsOf(entry).includes(tag)).length;
    const element = button(`${tag} ${count}`, `show: ${tag}`, () => enter(chosen, tag));
    return { tag, element };
  });
  const show = () => {
    const text = field.value.trim().toLowerCase();
    for (const entry of entries) {
      entry.hidden = !tagsOf(entry).includes(chosen.value) || !entry.dataset.name?.toLowerCase().includes(text);
    }
    for (const { tag, element } of buttons) element.setAttribute("aria-pressed", String(tag === chosen.value));
    nothing.textContent = entries.every(({ hidden }) => hidden) ? "No scenario matches." : "";
  };
  const elements = buttons.map(({ element }) => element);
  list.before(make("div", { class: "controls filters", role: "group", "aria-label": "filters" }, ...elements, field));
  list.after(nothing);
  keepInAddress({ show: chosen, name: field }, show);
}
