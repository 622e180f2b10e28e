import type { Command } from "../../cli/command.ts";
import type { TuningCheck } from "../../cli/commands/validate.ts";
import { readCount, readSeeds } from "../../cli/option-values.ts";
import { chartOptions, pageOptions, readCharts, readPageChoice } from "../../cli/report-options.ts";
import { announceDefaults, setOption, yesOption } from "../../cli/scenario-arguments.ts";
import { defaultScenarioFile } from "../../scenario/default-scenario.ts";
import { metricNamesOfList } from "../../scenario/metrics/named.ts";
import { executorOptions, readExecutor } from "../queue/options.ts";

/** `tune`: searches for the best settings that meet a scenario's expectations. */
export const tune: Command = {
  usage: "tune [file]",
  summary: "Search for the best settings that meet a scenario's expectations, and confirm them on new seeds",
  positional: { name: "file", describe: "A scenario file (default: a cluster of 20 nodes, which --set changes)" },
  options: {
    minimize: {
      type: "array",
      string: true,
      describe:
        "The metric to minimize, as a mean over seeds (default: tune.minimize); two metrics give a Pareto front",
    },
    maximize: { type: "array", string: true, describe: "The metric to maximize" },
    runs: {
      type: "string",
      describe: "Maximum number of runs, including the confirmation (default 300 for each metric)",
    },
    seeds: {
      type: "string",
      describe: "Seeds of the search: how many, or a list such as 1,7,9 (default: the scenario's, at least 5)",
    },
    confirm: { type: "string", describe: "Number of new seeds for confirming the result (default: at least 10)" },
    seed: { type: "string", describe: "The random seed of the search itself (default 1)" },
    "dry-run": { type: "boolean", describe: "Print what varies and the estimated time, and search nothing" },
    ...executorOptions,
    set: setOption,
    out: { type: "string", describe: 'Write the report and the journal to this folder (default "reports")' },
    json: { type: "boolean", describe: "Print tuning.json instead of the summary" },
    ...chartOptions,
    ...pageOptions,
    yes: yesOption,
    quiet: { type: "boolean", alias: "q", describe: "Print nothing but errors (and the JSON asked for)" },
  },
  valueOptional: ["queue"],
  examples: [
    [
      "tune small-cluster --minimize bytes.wirePerUpdate",
      "the fewest bytes that meet expect; the same command resumes",
    ],
    ["tune small-cluster --minimize dissemination.t100.p50,bytes.wirePerUpdate", "the Pareto front of time and bytes"],
    ["tune small-cluster --minimize bytes.wirePerUpdate --set 'tune.protocol.minPeers=[2, 3, 4]'", "vary only this"],
    ["tune small-cluster --minimize bytes.wirePerUpdate --dry-run", "what varies, and about how long it takes"],
  ],
  prepare: (given) => {
    const file = given.text("file") ?? defaultScenarioFile;
    const request = {
      minimize: given.list("minimize").flatMap(metricNamesOfList),
      maximize: given.list("maximize").flatMap(metricNamesOfList),
      overrides: given.list("set"),
      runs: readCount(given, "runs", "runs", 1),
      confirm: readCount(given, "confirm", "seeds", 2),
      seeds: readSeeds(undefined, given.text("seeds")),
      seed: readSeeds(given.text("seed"), undefined)?.[0] ?? 1,
    };
    const executorIn = readExecutor("tune", given);
    const options = {
      out: (given.text("out") ?? "reports").replace(/(?<=.)[/\\]+$/, ""),
      charts: readCharts(given),
      ...readPageChoice(given, "tune", given.flag("dry-run") && "--dry-run writes none"),
      dryRun: given.flag("dry-run"),
      yes: given.flag("yes"),
      json: given.flag("json"),
      quiet: given.flag("quiet"),
    };
    return async (io) => {
      const { closingOnAbort, withSimulator } = await import("../../runner/threads/with-simulator.ts");
      const { planWithTimers } = await import("./plan/plan.ts");
      const { runTuning } = await import("./run-tuning.ts");
      announceDefaults([file], given, io);
      const plan = await withSimulator(io, { min: 1, max: 1 }, (simulator) =>
        closingOnAbort(io.interrupted, simulator, () => planWithTimers(file, request, io, simulator)),
      );
      io.interrupted.throwIfAborted();
      return runTuning(plan, { ...options, executor: await executorIn(io) }, io);
    };
  },
};

export const tuningCheck: TuningCheck = async () => (await import("./plan/plan.ts")).checkTuning;
