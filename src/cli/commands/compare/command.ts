import { UserError } from "../../../kernel/user-error.ts";
import { withSimulator } from "../../../runner/threads/with-simulator.ts";
import { metricNamesOfList } from "../../../scenario/metrics/named.ts";
import type { Arguments, Command } from "../../command.ts";
import { readJobs, readSeeds } from "../../option-values.ts";
import { chartOptions, pageOptions, readCharts, readPageChoice } from "../../report-options.ts";
import { announceDefaults, filesOrDefault, setOption, yesOption } from "../../scenario-arguments.ts";
import type { CompareRequest } from "./compare-files.ts";

/** `compare`: two to eight reports or scenarios, seed by seed. */
export const compare: Command = {
  usage: "compare [files..]",
  summary: "Compare two to eight reports or scenarios, metric by metric and seed by seed",
  positional: {
    name: "files",
    describe: "Two to eight scenario files or reports (folder or report.json); or one scenario with a sweep",
  },
  options: {
    set: {
      ...setOption,
      describe: "Override a field on all sides but the first (with --vary, on all); may be repeated",
    },
    "set-both": { ...setOption, describe: "Override a field on every side; may be repeated" },
    vary: {
      type: "string",
      describe: "Compare one scenario at each value of a field, as in cluster.nodes=10,20,40",
    },
    metric: { ...setOption, describe: "Add this metric to the scorecard, as in hops.max; may be repeated" },
    seed: { type: "string", describe: "Run scenarios with this seed" },
    seeds: { type: "string", describe: "Run scenarios once for each seed: how many, or a list such as 1,7,9" },
    jobs: { type: "string", alias: "j", describe: "Parallel runs (default: the number of cores)" },
    out: { type: "string", describe: 'Parent folder for the comparison (default "reports")' },
    json: { type: "boolean", describe: "Print comparison.json instead of the table; files only with --out" },
    real: { type: "boolean", describe: "Run the second, or the only scenario, in real time over gRPC on this machine" },
    ...chartOptions,
    ...pageOptions,
    yes: yesOption,
    verbose: {
      alias: "v",
      type: "boolean",
      describe: "Print all rows, and the settings, metrics and first event in which two sides differ",
    },
    quiet: { type: "boolean", alias: "q", describe: "Print nothing but errors (and the JSON asked for)" },
  },
  examples: [
    ["compare small-cluster --vary cluster.overlay=ring,star,tree,random --open", "four topologies in one chart"],
    ["compare small-cluster --vary protocol.preset=cockroach-25.4,memberlist-lan", "two protocols"],
    ["compare small-cluster --set protocol.batchDelay=50ms --seeds 20", "what does this setting change?"],
    ["init my.yaml", "write the scenario that the next example uses"],
    ["compare small-cluster my.yaml", "two scenarios; the folders of reports work too"],
    ["compare small-cluster --real --set-both duration=10s", "how far is the simulation from real processes?"],
  ],
  prepare: (given) => {
    const request = readRequest(given);
    return async (io) =>
      withSimulator(io, { min: 1, max: request.jobs ?? io.cores }, async (simulator) => {
        announceDefaults(request.files, given, io);
        const { compareFiles } = await import("./compare-files.ts");
        return compareFiles(request, simulator, io);
      });
  },
};

const maxSides = 8;

function readRequest(given: Arguments): CompareRequest {
  const files = filesOrDefault(given);
  const overrides = given.list("set");
  const json = given.flag("json");
  const out = given.text("out") ?? (json ? null : "reports");
  const jobs = given.text("jobs");
  const isReal = given.flag("real");
  if (isReal && jobs !== undefined) throw new UserError("compare: --jobs does not go with --real");
  if (files.length === 0 || files.length > maxSides) {
    throw new UserError(
      `compare: expected two to eight reports or scenario files, or one scenario file, found ${files.length}`,
    );
  }
  const vary = readVary(given.text("vary"));
  if (vary !== null && files.length > 1) {
    throw new UserError(`compare: --vary takes one scenario file, found ${files.length}`);
  }
  if (vary !== null && isReal) throw new UserError("compare: --vary does not go with --real");
  return {
    files,
    vary,
    metrics: given.list("metric").flatMap(metricNamesOfList),
    overrides: vary === null ? overrides : [],
    both: [...given.list("set-both"), ...(vary === null ? [] : overrides)],
    seeds: readSeeds(given.text("seed"), given.text("seeds")),
    out,
    json,
    charts: readCharts(given),
    ...readPageChoice(given, "compare", out === null && "with --json, add --out"),
    quiet: given.flag("quiet"),
    verbose: given.flag("verbose"),
    yes: given.flag("yes"),
    jobs: isReal ? 1 : readJobs(given),
    isReal,
  };
}

/** `path=a,b,c`; commas within brackets belong to a value. */
function readVary(text: string | undefined): CompareRequest["vary"] {
  if (text === undefined) return null;
  const [, path, list = ""] = /^([^=]+)=(.*)$/s.exec(text) ?? [];
  const values = [""];
  let depth = 0;
  for (const character of list) {
    depth += Number("[{".includes(character)) - Number("]}".includes(character));
    if (character === "," && depth === 0) values.push("");
    else values[values.length - 1] += character;
  }
  const trimmed = values.map((value) => value.trim());
  const isDistinct = new Set(trimmed).size === trimmed.length && !trimmed.includes("");
  if (path !== undefined && isDistinct && values.length >= 2 && values.length <= maxSides)
    return { path, values: trimmed };
  throw new UserError(
    `--vary: expected a field and two to eight different values, such as cluster.nodes=10,20,40, found ${JSON.stringify(text)}`,
  );
}
