import { button, make } from "./dom.ts";

/** Lets the list of a check be narrowed by result and by name. */
export function filterScenarios(list: HTMLElement): void {
  const entries = [...list.querySelectorAll<HTMLElement>(".checked")];
  const tagsOf = (entry: HTMLElement) => ["all", ...(entry.dataset.tags ?? "").split(",")];
  const field = make("input", { type: "search", placeholder: "name or file", "aria-label": "search the scenarios" });
  const nothing = make("p", { class: "note", role: "status" });
  let chosen = "all";
  const buttons = [...new Set(entries.flatMap(tagsOf))].map((tag) => {
    const count = entries.filter((entry) => tagsOf(entry).includes(tag)).length;
    const element = button(`${tag} ${count}`, `show: ${tag}`, () => {
      chosen = tag;
      show();
    });
    return { tag, element };
  });
  const show = () => {
    const text = field.value.trim().toLowerCase();
    for (const entry of entries) {
      entry.hidden = !tagsOf(entry).includes(chosen) || !entry.dataset.name?.toLowerCase().includes(text);
    }
    for (const { tag, element } of buttons) element.setAttribute("aria-pressed", String(tag === chosen));
    nothing.textContent = entries.every(({ hidden }) => hidden) ? "No scenario matches." : "";
  };
  field.addEventListener("input", show);
  const elements = buttons.map(({ element }) => element);
  list.before(make("div", { class: "controls filters", role: "group", "aria-label": "filters" }, ...elements, field));
  list.after(nothing);
  show();
}
