import { availableParallelism } from "node:os";
import { setImmediate } from "node:timers/promises";
import { assertDefined } from "../../kernel/assert.ts";
import type { Report } from "../../report/run/report.ts";
import { width } from "../../report/text-layout.ts";
import { RunCache } from "../../runner/cache/run-cache.ts";
import type { PlannedCheck } from "../../runner/check/plan.ts";
import { type CheckResult, runChecks } from "../../runner/check/run-checks.ts";
import type { BaselineFolder } from "../../runner/files/baseline-folder.ts";
import type { Io } from "../../runner/terminal/io.ts";
import { createSimulator } from "../../runner/threads/create-simulator.ts";
import { createInlineSimulator } from "../../runner/threads/inline-simulator.ts";
import type { Simulator } from "../../runner/threads/simulator.ts";
import { givenCode } from "../simulate.ts";
import type { AssertScenarioOptions } from "./options.ts";

export interface TestResult extends CheckResult {
  /** Null when every run failed. */
  readonly report: Report | null;
  /** What the first failed run threw. */
  readonly cause: unknown;
}

/** Runs and judges one scenario as `gossipsim check` does, without printing or caching anything. */
export async function runCheck(
  check: PlannedCheck,
  folder: BaselineFolder | null,
  options: AssertScenarioOptions,
): Promise<TestResult> {
  const { update = false, strict = true, allowEmpty = false, signal = new AbortController().signal } = options;
  const given = givenCode(options);
  // A function cannot be sent to another thread.
  const jobs = given === undefined ? (options.jobs ?? availableParallelism()) : 1;
  const inner = given === undefined ? await createSimulator({ min: 1, max: jobs }) : createInlineSimulator();
  const errors = new Map<number, unknown>();
  const simulate: Simulator["simulate"] = async (job, onProgress) => {
    // Lets a test's timeout fire between runs in this thread.
    await setImmediate();
    signal.throwIfAborted();
    return inner.simulate({ ...job, ...(given && { given }) }, onProgress).catch((error: unknown) => {
      errors.set(job.seed, error);
      throw error;
    });
  };
  const log: string[] = [];
  const io = silentIo(signal, log);
  let report: Report | null = null;
  try {
    const { results } = await runChecks([check], {
      ...{ folder, io, hasGivenCode: given !== undefined },
      request: { jobs, update, strict, allowEmpty, quiet: true, yes: true },
      simulator: { ...inner, simulate },
      cache: new RunCache(io, { quiet: true }),
      reproduction: () => "run the test again",
      onInterrupted: async () => {},
      onReport(made) {
        report = made;
      },
    });
    const result = assertDefined(results[0]);
    const [failed] = result.checked.failed;
    // No run threw, so judging them did.
    if (failed !== undefined && errors.size === 0) throw new Error(log.join(""));
    return { ...result, report, cause: failed && errors.get(failed.seed) };
  } finally {
    await inner.close();
  }
}

function silentIo(interrupted: AbortSignal, log: string[]): Io {
  return {
    cwd: process.cwd(),
    env: { GOSSIPSIM_CACHE: "off" },
    out: () => {},
    err: (text) => void log.push(text),
    terminalWidth: () => null,
    textWidth: () => width,
    now: () => 0,
    peakMemory: () => 0,
    interrupted,
    cores: availableParallelism(),
    createSimulator,
  };
}
