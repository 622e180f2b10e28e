import { resolve } from "node:path";
import { refuseCockroachOnly } from "../../cli/commands/cockroach-only.ts";
import { formatDuration } from "../../kernel/units.ts";
import { UserError } from "../../kernel/user-error.ts";
import { checkReportFile } from "../../runner/files/report-file.ts";
import type { ExportFile, Selection } from "../../runner/threads/simulator.ts";
import { suggestion } from "../../scenario/nearest-name.ts";
import { publishedKeys } from "../../scenario/protocol/choice.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { fitsAny } from "../../scenario/workload/published-keys.ts";
import { exportFormatOf, exportObstacle } from "./formats/export-format.ts";

/** The files of `--export`, and the part of the run that they cover. */
export interface AskedExports extends Selection {
  readonly files: readonly string[];
  readonly from: number;
  /** Null: the end of the run. */
  readonly to: number | null;
}

/** Throws `UserError` unless these scenarios can be exported so. */
export function exportFiles(exports: AskedExports, scenarios: readonly Scenario[], cwd: string): ExportFile[] {
  const { files, from, to, nodes, keys } = exports;
  const [scenario] = scenarios;
  if (scenario === undefined || scenarios.length > 1) {
    throw new UserError(`--export goes with one scenario, found ${scenarios.length}`);
  }
  const has = (...formats: string[]) => files.some((file) => formats.includes(exportFormatOf(file) ?? ""));
  refuseCockroachOnly(scenario, {
    "a packet capture": has("pcapng"),
    "an export of the overlay": has("graphml", "dot"),
  });
  const { duration } = scenario;
  if (from >= duration) throw new UserError(`--window: the run ends at ${formatDuration(duration)}, before it begins`);
  checkSelection(exports, scenario);
  return files.map((shown) => {
    const path = resolve(cwd, shown);
    const obstacle = exportObstacle(exportFormatOf(shown), scenario);
    if (obstacle) throw new UserError(`--export ${shown}: ${obstacle}`);
    checkReportFile(path, shown);
    return { path, shown, from, to: to ?? Number.POSITIVE_INFINITY, nodes, keys };
  });
}

function checkSelection({ nodes, keys }: Selection, scenario: Scenario): void {
  const count = scenario.cluster.nodes.length;
  const stranger = nodes?.find((id) => id > count);
  if (stranger !== undefined) throw new UserError(`--nodes: the scenario has nodes 1 to ${count}, found ${stranger}`);
  const known = publishedKeys(scenario);
  const unknown = keys.find((pattern) => !fitsAny(pattern, known));
  if (unknown === undefined) return;
  const forms = known.map(({ form }) => form.replace(/\{(?:node|of)\}/g, "*"));
  throw new UserError(`--keys: no key of this scenario fits ${JSON.stringify(unknown)}${suggestion(unknown, forms)}`);
}
