import "./style.css";
import type { RunData } from "../html/run-data.ts";
import { completeCommands } from "./command-block.ts";
import { make } from "./dom.ts";
import { firstDifferenceTime } from "./first-difference.ts";
import { readBlock, readRecordingBlocks } from "./page-data.ts";
import type { ReportedModel } from "./reported-series.ts";
import { startResults } from "./results.ts";
import { RunModel } from "./run-model.ts";
import { startViewer } from "./viewer.ts";

function start(): void {
  searchTable();
  completeCommands();
  startResults();
  const viewer = document.getElementById("viewer");
  if (viewer === null) return;
  const models = ["", "-a", "-b"].map(readModel).filter((model) => model !== null);
  const [a, b] = models;
  const exact = viewer.dataset.difference;
  const difference = exact ? Number(exact) : a && b ? firstDifferenceTime(a.run, b.run) : null;
  const marks =
    difference === null ? [] : [{ time: difference, label: "first difference", kind: "difference" as const }];
  const figures = [...document.querySelectorAll<HTMLElement>(".chart")].flatMap(({ dataset }) => dataset.figure ?? []);
  startViewer(viewer, models, { marks, figures });
}

function readModel(suffix: string): ReportedModel | null {
  const [recording, data] = [readRecordingBlocks(`recording${suffix}`), readBlock<RunData>(`run${suffix}`)];
  if (recording === null || data === null) return null;
  return { name: data.header.name, run: new RunModel(recording, data.header.overlay), data };
}

try {
  start();
} catch (error) {
  const place = document.getElementById("viewer") ?? document.getElementById("plane");
  place?.replaceChildren(make("p", { class: "warning" }, `This browser cannot show the interactive part: ${error}`));
  throw error;
}

/** Lets the table of metrics be searched; without a search it shows the key ones. */
function searchTable(): void {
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
