import { readFileSync } from "node:fs";
import { join } from "node:path";
import { packageFolder } from "../../report/package-folder.ts";
import { exitCode } from "../../runner/terminal/exit-code.ts";
import type { Command } from "../command.ts";

/** Part of the package. */
export const schemaFile = join(packageFolder, "schema", "scenario.schema.json");

/** `schema`: prints the JSON Schema of scenario files, for editors. */
export const schema: Command = {
  usage: "schema",
  summary: "Print the JSON Schema of scenario files, for completion and tooltips in editors",
  positional: null,
  options: {
    events: { type: "boolean", describe: "Print the schema of a line of events.jsonl (run --export) instead" },
  },
  examples: [["schema > scenario.schema.json", "save it for an editor"]],
  prepare: (given) => async (io) => {
    const file = given.flag("events") ? join(packageFolder, "schema", "events.schema.json") : schemaFile;
    io.out(readFileSync(file, "utf8"));
    return exitCode.ok;
  },
};
