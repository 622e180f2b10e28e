import type { Arguments, Command } from "../../cli/command.ts";
import { readSeeds } from "../../cli/option-values.ts";
import { announceDefaults, setOption } from "../../cli/scenario-arguments.ts";
import { UserError } from "../../kernel/user-error.ts";
import { withSimulator } from "../../runner/threads/with-simulator.ts";
import { defaultScenarioFile } from "../../scenario/default-scenario.ts";
import type { VerifyRequest } from "./verify-file.ts";

/** `verify`: checks that a run is the same on every machine and in every mode. */
export const verify: Command = {
  usage: "verify [file]",
  summary: "Run a scenario in several ways and show the first event that differs, if any",
  positional: { name: "file", describe: "A scenario file (default: a cluster of 20 nodes, which --set changes)" },
  options: {
    seed: { type: "string", describe: "The run with this seed (default: the first of the scenario)" },
    set: setOption,
    wire: {
      type: "string",
      describe: 'Also run with messages "encoded", which takes several times as long',
    },
    node: { type: "array", string: true, describe: "Also run with this other Node.js executable; may be repeated" },
    record: {
      type: "string",
      describe: "Save digests of all events to this file, for --against on another machine",
    },
    against: { type: "string", describe: "Also compare with a file that --record has written on another machine" },
    events: { type: "string", describe: "Print these events, such as 1200-1230 (at most 40), and compare nothing" },
    json: { type: "boolean", describe: "Print as JSON what --record writes, or the events with their digests" },
    quiet: { type: "boolean", alias: "q", describe: "Show no progress and no remarks" },
  },
  examples: [
    ["verify small-cluster", "in two threads, measured or not: are the events the same?"],
    ["verify small-cluster --wire encoded", "also with messages as bytes"],
    ["verify small-cluster --node /opt/node/bin/node", "also compare with another version of Node.js"],
    ["verify small-cluster --record here.json", "on one machine, and then on another:"],
    ["verify small-cluster --against here.json", "the same on both?"],
  ],
  prepare: (given) => {
    const request = readRequest(given);
    return async (io) =>
      withSimulator(io, { min: Math.min(2, io.cores), max: 2 }, async (simulator) => {
        announceDefaults([request.file], given, io);
        const { verifyFile } = await import("./verify-file.ts");
        return verifyFile(request, simulator, io);
      });
  },
};

function readRequest(given: Arguments): VerifyRequest {
  const file = given.text("file") ?? defaultScenarioFile;
  const [record, against, events] = ["record", "against", "events"].map((name) => given.text(name) ?? null);
  if ([record, against, events].filter((value) => value !== null).length > 1) {
    throw new UserError("verify: --record, --against and --events do not go together");
  }
  const wire = given.text("wire");
  if (wire !== undefined && wire !== "encoded") {
    throw new UserError(`--wire: expected encoded, found ${JSON.stringify(wire)}`);
  }
  return {
    file,
    isEncoded: wire !== undefined,
    overrides: given.list("set"),
    seed: readSeeds(given.text("seed"), undefined)?.[0] ?? null,
    nodes: given.list("node"),
    record: record ?? null,
    against: against ?? null,
    events: events == null ? null : readEvents(events, given.flag("json") ? "json" : "text"),
    json: given.flag("json"),
    quiet: given.flag("quiet"),
  };
}

/** Text for people, digests for programs. */
const maxEvents = { text: 40, json: 1_000_000 };

function readEvents(text: string, form: keyof typeof maxEvents): { from: number; to: number } {
  const [, first = "", last = first] = /^(\d{1,12})(?:-(\d{1,12}))?$/.exec(text) ?? [];
  const [from, to] = [Number(first), Number(last)];
  if (first === "" || from < 1 || to < from || to - from >= maxEvents[form]) {
    throw new UserError(
      `--events: expected at most ${maxEvents[form]} numbers of events, such as 1200-1230, found ${JSON.stringify(text)}`,
    );
  }
  return { from, to };
}
