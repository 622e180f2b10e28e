import { UserError } from "../../../kernel/user-error.ts";
import { withSimulator } from "../../../runner/threads/with-simulator.ts";
import type { Arguments, Command } from "../../command.ts";
import { readJobs } from "../../option-values.ts";
import { pageOptions, readPageChoice } from "../../report-options.ts";
import { jobsOption, setOption, yesOption } from "../../scenario-arguments.ts";
import type { CheckRequest } from "./plan.ts";
import { parseReporters } from "./reporter-choice.ts";

/** `check`: runs scenarios and checks them against their expectations and recorded baselines. */
export const check: Command = {
  usage: "check [files..]",
  summary: "Compare scenarios with their expectations and recorded baselines",
  positional: {
    name: "files",
    describe: "Scenario files, or folders of them (default: scenarios/, or else scenario.yaml)",
  },
  options: {
    update: { type: "boolean", describe: "Record the baselines instead; shows what changes" },
    strict: { type: "boolean", describe: "Also fail if a scenario is undecided: too noisy for its threshold" },
    baselines: { type: "string", describe: 'Folder of the baselines (default "reports/baselines")' },
    "no-baselines": { type: "boolean", describe: "Check the expectations (expect) only" },
    reporter: {
      type: "array",
      string: true,
      describe:
        "Print the result as text, junit, github, markdown, json or html; NAME=FILE writes it to a file; may be repeated",
    },
    ...pageOptions,
    "no-html": { type: "boolean", describe: "Do not write the page with the results (reports/report.html)" },
    set: setOption,
    jobs: jobsOption,
    yes: yesOption,
    verbose: {
      alias: "v",
      type: "boolean",
      describe: "Print all rows and details of every scenario, not only the scorecard of the worst",
    },
    quiet: { type: "boolean", alias: "q", describe: "Print no table and no progress, only errors" },
  },
  examples: [
    ["init scenarios/gate.yaml --template bandwidth-gate", "write the scenario that the next examples use"],
    ["check --update", "record what every scenario under scenarios/ does now, as its baseline"],
    ["check", "run them again, and fail if one differs from its baseline"],
    ["check --reporter junit=report.xml", "the same, with a report for GitLab or Jenkins"],
    ["check --set protocol.batchDelay=0ms --open", "what would this setting change?"],
  ],
  prepare: (given) => {
    const request = readRequest(given);
    return async (io) =>
      withSimulator(io, { min: 1, max: request.jobs ?? io.cores }, async (simulator) => {
        const { checkScenarios } = await import("./check-scenarios.ts");
        return checkScenarios(request, simulator, io);
      });
  },
};

function readRequest(given: Arguments): CheckRequest {
  const update = given.flag("update");
  const overrides = given.list("set");
  const files = given.list("files");
  const baselines = given.text("baselines");
  const without = given.flag("no-baselines");
  if (update && overrides.length > 0) {
    throw new UserError("check: --update records what the files say; --set would record something else");
  }
  if (without && (update || baselines !== undefined)) {
    throw new UserError(`check: expected either --no-baselines or ${update ? "--update" : "--baselines"}, found both`);
  }
  const reporters = parseReporters(given.list("reporter"));
  const isPrinted = reporters.some(({ name, file }) => name === "html" && file === null);
  return {
    files: files.length === 0 ? null : files,
    overrides,
    baselines: without ? null : (baselines ?? "reports/baselines"),
    update,
    strict: given.flag("strict"),
    reporters,
    ...readPageChoice(given, "check", isPrinted && "name a file, as in --reporter html=check.html"),
    quiet: given.flag("quiet"),
    yes: given.flag("yes"),
    verbose: given.flag("verbose"),
    jobs: readJobs(given),
  };
}
