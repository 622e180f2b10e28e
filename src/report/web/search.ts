import { make } from "./dom.ts";

/** Lets the table of metrics be searched; without a search it shows the key ones. */
export function searchTable(): void {
  const table = document.getElementById("metrics");
  if (table === null) return;
  const rows = [...table.querySelectorAll<HTMLTableRowElement>("tbody tr")];
  const field = make("input", {
    type: "search",
    placeholder: `search ${rows.length} metrics`,
    "aria-label": "search the metrics",
  });
  const all = make("input", { type: "checkbox" });
  const show = () => {
    const words = field.value.toLowerCase().split(/\s+/);
    for (const row of rows) {
      const text = row.textContent?.toLowerCase() ?? "";
      const isFound = words.every((word) => text.includes(word));
      row.hidden = !isFound || (field.value.trim() === "" && !all.checked && !row.classList.contains("key"));
    }
  };
  field.addEventListener("input", show);
  all.addEventListener("change", show);
  table.closest(".scroll")?.before(make("p", { class: "search" }, field, " ", make("label", {}, all, " all")));
  show();
}
