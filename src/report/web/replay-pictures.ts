import { unzlibSync } from "fflate";
import { unpackColumns } from "../../measure/recording/columns.ts";
import type { RecordingHeader } from "../../measure/recording/recording.ts";
import { hasPoints } from "../charts/figures.ts";
import type { Picture } from "../charts/picture.ts";
import { packRunData, type RunData } from "../html/run-data.ts";
import type { Report } from "../run/report.ts";
import { panelsOf } from "./panels.ts";
import { RunModel } from "./run-model.ts";
import { replayPicture } from "./time-panel.ts";

export interface RecordedReport {
  readonly name: string;
  readonly report: Report;
  /** Of its first run, compressed. */
  readonly recording: Uint8Array | null;
}

/** The replay's panels as figures, outside a browser. Empty unless all sides were recorded. */
export function replayPictures(sides: readonly RecordedReport[]): Picture[] {
  const models = sides.flatMap(({ name, report, recording }) => {
    if (recording === null || report.runs[0] === undefined) return [];
    const data = unpackColumns<RunData>(unzlibSync(packRunData(name, report.runs[0], report)));
    return {
      name,
      data,
      run: new RunModel(unpackColumns<RecordingHeader>(unzlibSync(recording)), data.header.overlay),
    };
  });
  if (models.length === 0 || models.length < sides.length) return [];
  const faults = new Map(
    models.flatMap(({ run }) => run.header.faults).map((fault) => [`${fault.from} ${fault.to}`, fault]),
  );
  const span = { from: 0, to: Math.max(...models.map(({ run }) => run.header.endTime)) };
  return panelsOf(models)
    .map((panel) => replayPicture(panel, [...faults.values()], span))
    .filter(({ panels }) => panels.some(hasPoints));
}
