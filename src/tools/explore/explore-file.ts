import { Remarks } from "../../cli/remarks.ts";
import { visibleText } from "../../report/safe-text.ts";
import { hasModule } from "../../runner/code/permission.ts";
import { readSource, withUserErrors } from "../../runner/files/load-scenario.ts";
import { warnIfTooLarge } from "../../runner/memory/memory-shortfall.ts";
import { exitCode } from "../../runner/terminal/exit-code.ts";
import type { Io } from "../../runner/terminal/io.ts";
import type { Simulator } from "../../runner/threads/simulator.ts";
import { readLayers } from "../../scenario/layers.ts";
import type { ExploreRequest } from "./request.ts";
import { Explorer, type TryAll } from "./search/explorer.ts";
import { type ExploredRun, isAsWritten, worstOf } from "./search/found.ts";
import { goalOf } from "./search/goal.ts";
import { type Counterexample, shrinkBug } from "./search/shrink-bug.ts";
import { Space } from "./search/space.ts";
import { formatNeeded } from "./search/text.ts";
import { shrinkWorst } from "./shrink-worst.ts";
import { withTrials } from "./trials.ts";
import { checkSaveFile, type Smallest, writeExploration } from "./write-exploration.ts";

/** Searches for the worst case of a scenario, makes it smaller, and writes it as a scenario. Returns the exit code. */
export async function exploreFile(
  file: string,
  request: ExploreRequest,
  simulator: Simulator,
  io: Io,
): Promise<number> {
  const source = withUserErrors(() => readSource(file, request.overrides, io));
  const options = { read: source.read, inventsFaults: request.inventsFaults };
  const space = withUserErrors(() => new Space(readLayers(source), options));
  const { scenario } = space.asWritten;
  const { name } = scenario;
  const folder = `${request.out.replace(/(?<=.)[/\\]+$/, "")}/${name}-explore`;
  checkSaveFile(request, io);
  new Remarks([scenario]).show(request, io);
  if (!request.quiet) warnIfTooLarge(scenario, io);
  const hasCode = hasModule(scenario);
  return withTrials({ ...request, folder, hasCode }, simulator, io, async (runTrials) => {
    const seeksFailure = goalOf(space).kind === "violation";
    const tryAll: TryAll = (jobs) => runTrials(jobs.map((job) => ({ ...job, seeksFailure })));
    const explorer = new Explorer(space, tryAll, request.seed);
    const until = io.now() + (request.timeoutMs ?? Number.POSITIVE_INFINITY);
    await explorer.search(request.runs, () => io.now() < until);
    const { goal, runs, crashed, faults } = explorer;
    const asWritten = worstOf(runs.filter(isAsWritten));
    const found = worstOf(runs.filter(({ failures }) => goal.kind === "metric" || failures.length > 0));
    const worst = goal.kind === "violation" || isWorse(found, asWritten) ? found : null;
    const shrink = async (worst: ExploredRun, maxRuns: number): Promise<Smallest> => {
      const variant = explorer.variantOf(worst);
      if (goal.kind === "violation" && (hasCode || space.plan !== null))
        return described(await shrinkBug(worst, variant, { space, tryAll, maxRuns }), worst.seed, source.file);
      return shrinkWorst({ ...variant, source, goal, worst, asWritten }, { runTrials, simulator, maxRuns });
    };
    const isWanted = request.shrinkRuns > 0 || request.save !== null;
    const shrunk = worst !== null && isWanted ? await shrink(worst, request.shrinkRuns) : null;
    await writeExploration({ name, goal, faults, runs, worst }, shrunk, { ...request, folder, simulator }, io);
    if (goal.kind === "violation") return worst === null ? exitCode.ok : exitCode.violated;
    const [first] = crashed;
    if (first === undefined) return exitCode.ok;
    const cause = `${[`seed ${first.seed}`, ...first.settings].join(", ")}: ${first.failures[0]?.text}`;
    io.err(visibleText(`gossipsim: ${crashed.length} of the runs ended in an error; the first, with ${cause}\n`));
    return exitCode.violated;
  });
}

function described({ shrunk, scenario, failure }: Counterexample, seed: number, file: string): Smallest {
  const comment = [`${failure.text}.`, `Found by \`gossipsim explore\` in ${file}.`, ...formatNeeded(shrunk)];
  return { shrunk, comment, failure: failure.text, job: { scenario, seed, wire: "counted" } };
}

/** An increase of less than this is not reported as a finding. */
function isWorse(found: ExploredRun | null, asWritten: ExploredRun | null): boolean {
  if (found === null) return false;
  const usual = asWritten?.badness ?? Number.NEGATIVE_INFINITY;
  return found.badness > usual + Math.abs(usual) / 20 || (found.badness > usual && !Number.isFinite(usual));
}
