import { UserError } from "../../kernel/user-error.ts";
import { renderPage } from "../../report/html/page.ts";
import { buildReport } from "../../report/run/report.ts";
import { runPage } from "../../report/run/summary/page.ts";
import { pageTemplate } from "../files/page-template.ts";
import type { SimulationJob, Simulator } from "../threads/simulator.ts";

/** Repeats a failed run, and returns the page that shows it up to the failure; null if there is nothing to show. */
export async function failurePage(
  simulator: Simulator,
  job: SimulationJob,
  { failure, command }: { readonly failure: string; readonly command: string },
): Promise<ReturnType<typeof renderPage> | null> {
  try {
    const { run, recording } = await simulator.simulate({ ...job, isRecorded: true, endsAtError: true }, () => {});
    const duration = run.measurements.endTime;
    if (run.measurements.bytes.messages === 0 && duration <= job.scenario.cluster.start.within) return null;
    const report = buildReport(
      { ...job.scenario, seeds: [job.seed], duration, description: `The run failed: ${failure}` },
      [run],
    );
    // Expectations are about a whole run.
    const verdicts = duration < job.scenario.duration && job.scenario.stop === null ? [] : report.verdicts;
    return renderPage(pageTemplate(), runPage({ ...report, verdicts }, { recording, pictures: [], command }));
  } catch (error) {
    if (error instanceof UserError) return null;
    throw error;
  }
}
