import "./style.css";
import { completeCommands } from "./command-block.ts";
import { make } from "./dom.ts";
import { firstDifferenceTime } from "./first-difference.ts";
import { readRecordingBlocks, readRunData } from "./page-data.ts";
import type { ReportedModel } from "./reported-series.ts";
import { startResults } from "./results.ts";
import { RunModel } from "./run-model.ts";
import { searchTable } from "./search.ts";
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
  startViewer(viewer, models, { marks });
}

function readModel(suffix: string): ReportedModel | null {
  const [recording, data] = [readRecordingBlocks(`recording${suffix}`), readRunData(`run${suffix}`)];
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
