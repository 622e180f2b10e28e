import { unzlibSync } from "fflate";
import { unpackColumns } from "../../../measure/recording/columns.ts";
import type { RecordingHeader } from "../../../measure/recording/recording.ts";
import type { RunData } from "../../../report/html/run-data.ts";
import { copyableCommand } from "../../../report/web/command-block.ts";
import { button, factList, make } from "../../../report/web/dom.ts";
import { save } from "../../../report/web/downloads.ts";
import { spreadingUpdate } from "../../../report/web/opening.ts";
import { RunModel } from "../../../report/web/run-model.ts";
import { startViewer } from "../../../report/web/viewer.ts";
import type { PlayedRun, PlayResult } from "../messages.ts";

/** Shows a run in the viewer, on the first update after its last fault, with the summary above the viewer's charts. */
export function showPlayed(root: HTMLElement, result: PlayResult, signal: AbortSignal): void {
  const data = unpackColumns<RunData>(unzlibSync(result.runData));
  const run = new RunModel(unpackColumns<RecordingHeader>(result.recording), data.header.overlay);
  const model = { name: data.header.name, run, data };
  const fault = run.header.faults.at(-1)?.from;
  const update = spreadingUpdate(model, fault);
  const opening = fault !== undefined && (update?.time ?? -1) < fault ? { time: fault } : (update ?? {});
  startViewer(root, [model], { embedded: { signal, opening } });
  const rows = result.rows.map(([label, text]) => [label, text.replaceAll("`", "")] as const);
  root.querySelector(".panels")?.before(factList(rows, { class: "settings summary" }));
}

/** Saves what `content` gives at the time of the click, under the name in the button's label. */
export function downloadButton(path: string, content: () => string): HTMLElement {
  const download = button(`Download ${path}`, "save this file", () =>
    save(
      download.textContent.replace(/^Download (.*\/)?/, ""),
      new Blob([content()], { type: "application/octet-stream" }),
    ),
  );
  return download;
}

/** The command that gives the same run. */
export function commandOf({ outline, result }: PlayedRun): HTMLElement[] {
  const fingerprint = make("code", { id: "fingerprint" }, result.fingerprint);
  return [
    copyableCommand(`npx gossipsim run ${outline.name}.yaml --verbose`),
    make("p", { class: "note" }, "It gives the same run, with fingerprint ", fingerprint, "."),
  ];
}

export function noticesOf({ warning, remarks }: PlayResult): HTMLElement[] {
  const notice = (kind: string, text: string) => make("p", { class: kind }, text.replaceAll("`", ""));
  return [
    ...(warning === null ? [] : [notice("warning", warning)]),
    ...remarks.map((remark) => notice("warning remark", remark)),
  ];
}
