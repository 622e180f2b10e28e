import type { Arguments, Command } from "../../cli/command.ts";
import { readCount, readJobs, readSeeds } from "../../cli/option-values.ts";
import { chartOptions, readCharts } from "../../cli/report-options.ts";
import { announceDefaults, setOption } from "../../cli/scenario-arguments.ts";
import { UserError } from "../../kernel/user-error.ts";
import { withSimulator } from "../../runner/threads/with-simulator.ts";
import { defaultScenarioFile } from "../../scenario/default-scenario.ts";
import type { ExploreRequest } from "./request.ts";
import { defaultRuns } from "./search/search.ts";

/** `explore`: searches for the worst case of a scenario. */
export const explore: Command = {
  usage: "explore [file]",
  summary: "Search for the worst case of a scenario, and reduce it to a minimal scenario",
  positional: {
    name: "file",
    describe: "A scenario file; without one, 20 nodes",
  },
  options: {
    faults: { type: "boolean", describe: "Invent partitions, crashes, pauses, packet loss, wrong clocks and more" },
    save: { type: "string", describe: "Also write the shrunk scenario to this new file, as a regression test" },
    metric: {
      type: "string",
      describe: "Make this metric as bad as possible (default: violate an expectation, or delay membership)",
    },
    runs: { type: "string", describe: "Maximum number of runs for the search (default 200)" },
    minutes: { type: "string", describe: "Stop starting new runs after this many minutes" },
    shrink: {
      type: "string",
      describe: "Maximum number of runs for shrinking the worst scenario (default 100; 0 for none)",
    },
    seed: { type: "string", describe: "The random seed of the search itself (default 1)" },
    jobs: {
      type: "string",
      alias: "j",
      describe: "Parallel runs (default: the number of cores); same results",
    },
    set: setOption,
    out: { type: "string", describe: 'Write the report and the journal to this folder (default "reports")' },
    json: { type: "boolean", describe: "Print exploration.json instead of the summary" },
    ...chartOptions,
    quiet: { type: "boolean", alias: "q", describe: "Print nothing but errors (and the JSON asked for)" },
  },
  examples: [
    ["explore small-cluster", "can any expectation be violated? rerun the same command to resume"],
    [
      "explore small-cluster --faults --set expect.invariants=hold",
      "do the invariants hold under faults that nobody wrote?",
    ],
    ["explore small-cluster --metric membership.time", "how late can membership be complete?"],
    ["explore small-cluster --runs 1000 --minutes 10", "look longer, but no more than ten minutes"],
  ],
  prepare: (given) => {
    const read = readRequest(given);
    const file = given.text("file") ?? defaultScenarioFile;
    return async (io) => {
      const request = { ...read, jobs: read.jobs ?? io.cores };
      return withSimulator(io, { min: 1, max: request.jobs }, async (simulator) => {
        announceDefaults([file], given, io);
        const { exploreFile } = await import("./explore-file.ts");
        return exploreFile(file, request, simulator, io);
      });
    };
  },
};

function readRequest(given: Arguments): Omit<ExploreRequest, "jobs"> & { readonly jobs: number | null } {
  const metric = given.text("metric");
  const minutes = given.text("minutes");
  return {
    overrides: [...given.list("set"), ...(metric === undefined ? [] : [`explore.metric=${metric}`])],
    inventsFaults: given.flag("faults"),
    save: given.text("save") ?? null,
    runs: readCount(given, "runs", "runs", 1) ?? defaultRuns.search,
    timeoutMs: minutes === undefined ? null : readMinutes(minutes),
    shrinkRuns: readCount(given, "shrink", "runs", 0) ?? defaultRuns.shrink,
    seed: readSeeds(given.text("seed"), undefined)?.[0] ?? 1,
    jobs: readJobs(given),
    out: given.text("out") ?? "reports",
    charts: readCharts(given),
    json: given.flag("json"),
    quiet: given.flag("quiet"),
  };
}

function readMinutes(text: string): number {
  const minutes = /^\d{1,5}(?:\.\d{1,3})?$/.test(text) ? Number(text) : 0;
  if (minutes > 0) return minutes * 60_000;
  throw new UserError(`--minutes: expected a number of minutes above 0, found ${JSON.stringify(text)}`);
}
