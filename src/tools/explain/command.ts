import type { Arguments, Command } from "../../cli/command.ts";
import { readSeeds, readTime } from "../../cli/option-values.ts";
import { announceDefaults, setOption, yesOption } from "../../cli/scenario-arguments.ts";
import { UserError } from "../../kernel/user-error.ts";
import { withSimulator } from "../../runner/threads/with-simulator.ts";
import { defaultScenarioFile } from "../../scenario/default-scenario.ts";
import { isDistribution, type MetricName, metricByName } from "../../scenario/metrics/catalog.ts";
import { unknownMetric } from "../../scenario/metrics/named.ts";
import { metricNameOf } from "../../scenario/metrics/row-labels.ts";
import type { ExplainRequest } from "./explain-file.ts";
import { explainable, isAboutConnections, isExplainable } from "./explainable.ts";

/** `explain`: why something happened in a run. */
export const explain: Command = {
  usage: "explain [file]",
  summary: "Explain why an update reached a node when it did, or why two nodes are connected",
  positional: { name: "file", describe: "A scenario file (default: a cluster of 20 nodes, which --set changes)" },
  options: {
    key: { type: "string", describe: "A key, such as node:7: how its update reached every node" },
    node: { type: "string", describe: "With --key: how it reached this node (an id or a name), and why at that time" },
    at: { type: "string", describe: "With --key: the update that was the newest at this time (default: the first)" },
    connection: { type: "string", describe: "Two nodes, such as 3,7: why they are connected, or are not" },
    metric: {
      type: "string",
      describe: "A time metric, such as membership.time or dissemination.t99.max: what was last or slowest, and why",
    },
    seed: { type: "string", describe: "The run with this seed (default: the first of the scenario)" },
    set: setOption,
    picture: { type: "string", describe: "Draw a space-time diagram into this file (.png or .svg)" },
    json: { type: "boolean", describe: "Print everything as JSON, with times in nanoseconds" },
    yes: yesOption,
    quiet: { type: "boolean", alias: "q", describe: "Show no progress and no remarks" },
  },
  examples: [
    ["explain small-cluster --key load:7", "how an update of node 7 spread"],
    ["explain small-cluster --key load:7 --node 3", "hop by hop to node 3, with what delayed each hop"],
    ["explain small-cluster --metric membership.time", "which node was the last to learn of which other one"],
    ["explain small-cluster --metric dissemination.t99.max", "which update took longest to reach 99 % of the nodes"],
    ["explain small-cluster --connection 3,7", "dials, refusals, forwards and culls between two nodes"],
  ],
  prepare: (given) => {
    const request = readRequest(given);
    return async (io) =>
      withSimulator(io, { min: 1, max: 1 }, async (simulator) => {
        announceDefaults([request.file], given, io);
        const { explainFile } = await import("./explain-file.ts");
        return explainFile(request, simulator, io);
      });
  },
};

function readRequest(given: Arguments): ExplainRequest {
  const file = given.text("file") ?? defaultScenarioFile;
  const seeds = readSeeds(given.text("seed"), undefined);
  const picture = given.text("picture") ?? null;
  const question = readQuestion(given);
  if (picture !== null && !/\.(?:png|svg)$/.test(picture)) {
    throw new UserError(`--picture: expected a name that ends with .png or .svg, found ${JSON.stringify(picture)}`);
  }
  if (picture !== null && (question.about === "connection" || isAboutConnections(given.text("metric") ?? ""))) {
    throw new UserError("--picture shows how an info spread: it does not go with connections");
  }
  return {
    file,
    overrides: given.list("set"),
    seed: seeds?.[0] ?? null,
    question,
    json: given.flag("json"),
    picture,
    quiet: given.flag("quiet"),
    yes: given.flag("yes"),
  };
}

function readQuestion(given: Arguments): ExplainRequest["question"] {
  const [key, connection, metric] = ["key", "connection", "metric"].map((name) => given.text(name));
  const asked = [key, connection, metric].filter((value) => value !== undefined);
  if (asked.length !== 1) {
    throw new UserError(`explain: expected one of --key, --connection and --metric, found ${asked.length || "none"}`);
  }
  const [node, at] = [given.text("node"), given.text("at")];
  if (key === undefined && (node !== undefined || at !== undefined)) {
    throw new UserError(`--${node === undefined ? "at" : "node"} goes with --key`);
  }
  if (key !== undefined) {
    return {
      about: "key",
      key,
      node: node ?? null,
      at: at === undefined ? null : readTime(at, "--at"),
    };
  }
  if (connection !== undefined) {
    const [a, b, more] = connection.trim().split(connection.includes(",") ? /\s*,[\s,]*/ : / +/);
    if (a === undefined || b === undefined || more !== undefined) {
      throw new UserError(`--connection: expected two nodes, such as 3,7, found ${JSON.stringify(connection)}`);
    }
    return { about: "connection", nodes: [a, b] };
  }
  return { about: "metric", metric: readMetric(metric ?? "") };
}

/** Reads a metric's name or label. The bare name of a distribution means its worst value. */
function readMetric(text: string): MetricName {
  const name = isDistribution(text) ? `${text}.max` : metricNameOf(text);
  const metric = metricByName.get(name)?.name;
  if (metric === undefined) throw new UserError(`--metric: ${unknownMetric(name)}`);
  if (isExplainable(metric)) return metric as MetricName;
  throw new UserError(`--metric: ${metric} cannot be explained; these metrics can: ${explainable.join(", ")}`);
}
