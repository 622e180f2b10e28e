import { join, resolve } from "node:path";
import { clusterInFull } from "../../../cockroach/cluster-report/terminal.ts";
import { ObservationError, type ObservedCluster } from "../../../cockroach/import/cluster.ts";
import { scenarioText } from "../../../cockroach/import/scenario.ts";
import type { Duration } from "../../../kernel/time.ts";
import { exactDuration } from "../../../kernel/units.ts";
import { UserError } from "../../../kernel/user-error.ts";
import { writeReportFile } from "../../../runner/files/report-file.ts";
import type { Io } from "../../../runner/terminal/io.ts";
import { shellCommand } from "../../../runner/terminal/shell-command.ts";
import { scenarioName } from "../../../scenario/scenario-name.ts";
import type { RecordedTrace } from "./recorded-trace.ts";

export const scenarioFile = "scenario.yaml";

/**
 * Writes a scenario of the cluster, the recording of what it published, and all that is known of it. Throws
 * `UserError`.
 */
export function writeTapped(
  tapped: {
    readonly out: string;
    /** The address of the node that was tapped. */
    readonly address: string;
    readonly cluster: ObservedCluster;
    readonly trace: RecordedTrace;
    /** What may be missing; empty for nothing. */
    readonly warning: string;
  },
  io: Pick<Io, "cwd" | "out" | "err">,
): void {
  const { out, cluster, trace, warning } = tapped;
  const { text, leftOut } = trace.csv(cluster);
  const notes = [...(warning === "" ? [] : [warning]), ...leftOut.map((what) => `not in trace.csv: ${what}`)];
  const files = {
    [scenarioFile]: `${scenario(tapped)}\n${replayHint(trace.duration)}${notes.map((note) => `# ${note}\n`).join("")}`,
    "trace.csv": text,
    "summary.txt": `${clusterInFull(cluster)}${notes.map((note) => `\n${note}\n`).join("")}`,
  };
  for (const [name, content] of Object.entries(files)) {
    const path = join(out, name);
    writeReportFile(resolve(io.cwd, path), path, content);
  }
  const run = shellCommand(["npx", "gossipsim", "run", join(out, scenarioFile)]);
  io.err(
    `\nwrote ${Object.keys(files)
      .map((name) => join(out, name))
      .join(", ")}; run the scenario with: ${run}\n`,
  );
}

function scenario({ out, address, cluster }: { out: string; address: string; cluster: ObservedCluster }): string {
  try {
    return scenarioText(cluster, { name: scenarioName(resolve(out)), source: `the gossip of ${address}`, rtt: null });
  } catch (error) {
    if (error instanceof ObservationError) throw new UserError(`${address}: ${error.message}`);
    throw error;
  }
}

/** Once the recording is over nobody publishes the sentinel, and nodes without it look for peers. */
function replayHint(duration: Duration): string {
  return [
    "# trace.csv has all that was published while the tap listened. To replay it, put this in place of duration and workload above:",
    `# duration: ${exactDuration(duration)}`,
    "# workload:",
    "#   - replay: trace.csv",
    "",
  ].join("\n");
}
