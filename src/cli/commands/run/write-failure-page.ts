import { resolve } from "node:path";
import { UserError } from "../../../kernel/user-error.ts";
import { saysAbandoned } from "../../../runner/event-limit.ts";
import { writeOwnFile } from "../../../runner/files/report-file.ts";
import { failurePage } from "../../../runner/output/failure-page.ts";
import type { Io } from "../../../runner/terminal/io.ts";
import type { SimulationJob } from "../../../runner/threads/simulator.ts";
import { closingOnAbort, withSimulator } from "../../../runner/threads/with-simulator.ts";

/** Writes the page of a run that the user's code has ended, beside the report's folder, and returns its path. */
export async function writeFailurePage(
  job: SimulationJob,
  { folder, ...about }: Readonly<Record<"folder" | "failure" | "command", string>>,
  io: Io,
): Promise<string | null> {
  // Other failures, such as a lack of memory, would only happen again.
  if (!/: node \d+ at /.test(about.failure) && !saysAbandoned(about.failure)) return null;
  const page = await withSimulator(io, { min: 1, max: 1 }, (simulator) =>
    closingOnAbort(io.interrupted, simulator, () => failurePage(simulator, job, about)),
  );
  if (page === null) return null;
  const file = `${folder}-failure.html`;
  try {
    writeOwnFile(resolve(io.cwd, file), file, "page", page);
    return file;
  } catch (error) {
    // A page that cannot be written must not hide the failure itself.
    if (!(error instanceof UserError)) throw error;
    io.err(`gossipsim: ${error.message}\n`);
    return null;
  }
}
