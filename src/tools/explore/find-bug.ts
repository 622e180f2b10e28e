import { availableParallelism } from "node:os";
import { dirname } from "node:path";
import { setImmediate } from "node:timers/promises";
import type { AssertScenarioOptions } from "../../library/assertion/options.ts";
import { replayCommand, writeReplayFile } from "../../library/assertion/replay.ts";
import type { Origin } from "../../library/scenario-origin.ts";
import { givenCode, withCode } from "../../library/simulate.ts";
import { settingsOf } from "../../report/run/record.ts";
import { visibleText } from "../../report/safe-text.ts";
import type { SeededRun } from "../../report/scorecard/rule.ts";
import { fileReader, readSource } from "../../runner/files/load-scenario.ts";
import { scenarioTextIn } from "../../runner/files/scenario-text.ts";
import { failurePage } from "../../runner/output/failure-page.ts";
import { createSimulator } from "../../runner/threads/create-simulator.ts";
import { createInlineSimulator } from "../../runner/threads/inline-simulator.ts";
import type { Simulator } from "../../runner/threads/simulator.ts";
import { readLayers } from "../../scenario/layers.ts";
import type { Scenario } from "../../scenario/scenario.ts";
import { without } from "./search/edits.ts";
import { Explorer, type TryAll } from "./search/explorer.ts";
import { defaultRuns } from "./search/search.ts";
import { shrinkBug } from "./search/shrink-bug.ts";
import { Space } from "./search/space.ts";
import type { Trial } from "./trial.ts";

/**
 * Searches under invented faults. Returns the message of the failed test, with the shrunk scenario, or null. `first` is
 * a run from before the search, which must still repeat afterwards.
 */
export async function findBug(
  written: Scenario,
  origin: Origin | undefined,
  options: AssertScenarioOptions,
  cwd: string,
  first: SeededRun | undefined,
): Promise<string | null> {
  const space = spaceOf(written, origin, options, cwd);
  const { runs = defaultRuns.search, seed = 1 } = typeof options.explore === "object" ? options.explore : {};
  const given = givenCode(options);
  // A function cannot be sent to another thread.
  const simulator = given
    ? createInlineSimulator()
    : await createSimulator({ min: 1, max: options.jobs ?? availableParallelism() });
  const stop = () => void simulator.close();
  options.signal?.addEventListener("abort", stop);
  try {
    const tryAll = trying(simulator, options);
    const explorer = new Explorer(space, tryAll, seed);
    await explorer.search(runs);
    const [again] = given && first ? await tryAll([{ scenario: space.asWritten.scenario, seed: first.seed }]) : [];
    if (again && again.metrics?.["bytes.total"] !== first?.metrics["bytes.total"])
      throw new TypeError(
        "assertScenario: the code keeps state from one run to the next; name its file in the scenario, so that each run loads it afresh",
      );
    const run = explorer.runs.find(({ failures }) => failures.length > 0);
    if (run === undefined) {
      warnOfGaps(written.name, explorer.faults);
      return null;
    }
    const { shrunk, scenario, failure } = await shrinkBug(run, explorer.variantOf(run), {
      space,
      tryAll,
      maxRuns: defaultRuns.shrink,
    });
    const command = given
      ? "await assertScenario(savedFile, { ...options, explore: false })"
      : replayCommand(scenario, shrunk, run.seed, cwd);
    const job = { scenario, seed: run.seed, wire: "counted", ...(given && { given }) } as const;
    const page = await failurePage(simulator, job, { failure: failure.text, command });
    const pageFile = page && writeReplayFile(scenario.name, "html", page, cwd);
    const file = origin !== undefined && "file" in origin ? origin.file : null;
    const lines = [
      `${scenario.name}: ${failure.text}\n`,
      `Found in run ${explorer.runs.length}. For a regression test, save this ${file ? `beside ${file}` : "in the working directory"}:\n`,
      scenarioTextIn(dirname(file ?? "."), shrunk.tree, [], cwd),
      ...(pageFile ? [`page: ${pageFile}`] : []),
      `replay: ${command}`,
    ];
    return visibleText(lines.join("\n"));
  } catch (error) {
    options.signal?.throwIfAborted();
    throw error;
  } finally {
    options.signal?.removeEventListener("abort", stop);
    await simulator.close();
  }
}

/** A passing test prints no summary. */
function warnOfGaps(name: string, { checked, skipped }: Explorer["faults"]): void {
  if (checked.length > 0 || skipped.length === 0) return;
  process.emitWarning(`${name}: no expectation applies under invented faults; add \`invariants: converge\``, {
    code: "GOSSIPSIM_UNDECIDED",
  });
}

function spaceOf(scenario: Scenario, origin: Origin | undefined, options: AssertScenarioOptions, cwd: string): Space {
  const tree = origin && ("tree" in origin ? origin.tree : readLayers(readSource(origin.file, origin.set, { cwd })));
  const space =
    tree &&
    new Space(without(tree, ["explore", "metric"]), {
      read: fileReader({ cwd }),
      inventsFaults: true,
      given: givenCode(options),
      withGiven: (one) => withCode("assertScenario", one, options),
    });
  if (space !== undefined && settingsOf(space.asWritten.scenario) === settingsOf(scenario)) return space;
  throw new TypeError(
    "assertScenario: explore cannot vary a copied or edited scenario; pass its file or its fields, with `set`",
  );
}

function trying(simulator: Simulator, options: AssertScenarioOptions): TryAll {
  const given = givenCode(options);
  const question = { about: "trial", seeksFailure: true } as const;
  return async (jobs) => {
    // Lets a test's timeout fire between runs in this thread.
    await setImmediate();
    options.signal?.throwIfAborted();
    return Promise.all(
      jobs.map(({ scenario, seed }) =>
        simulator.ask<Trial>({ scenario, seed, question, ...(given && { given }) }, () => {}),
      ),
    );
  };
}
