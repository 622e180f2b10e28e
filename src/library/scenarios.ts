import { fileURLToPath } from "node:url";
import { fileReader, readScenarioFile as load } from "../runner/files/load-scenario.ts";
import type { ScenarioDefinition } from "../scenario/definition.ts";
import { defineScenario as define, parseScenario as parse } from "../scenario/parse.ts";
import type { Scenario } from "../scenario/scenario.ts";
import { type PublicDefinition, withOneLineErrors } from "./deprecated/definitions.ts";
import { type PublicScenario, publicScenario } from "./deprecated/results.ts";

export interface LoadOptions {
  /** Values to replace, in this order, as `--set` on the command line: `"protocol.maxHops=4"`. */
  readonly set?: readonly string[];
}

export interface ParseOptions extends LoadOptions {
  /** Names the text in messages; files it refers to are relative to it. By default `scenario`. */
  readonly file?: string;
  /** Reads a file that the scenario refers to; throws an `Error` when it cannot. By default from the disk. */
  readonly read?: (path: string) => string;
}

/**
 * Reads a scenario file and the files it refers to. Paths are relative to the working directory.
 *
 * @throws ScenarioError in one line that names file, line, column, what was found, and what would be right.
 * @example
 * const scenario = loadScenario("my.yaml", { set: ["cluster.nodes=20"] });
 */
export function loadScenario(file: string | URL, { set = [] }: LoadOptions = {}): PublicScenario {
  return published(() => load(typeof file === "string" ? file : fileURLToPath(file), set, { cwd: process.cwd() }));
}

/**
 * Reads a scenario from the text of a scenario file (YAML).
 *
 * @throws ScenarioError as `loadScenario` does.
 * @example
 * const scenario = parseScenario(await readFile("my.yaml", "utf8"), { file: "my.yaml" });
 */
export function parseScenario(text: string, { file = "scenario", set = [], read }: ParseOptions = {}): PublicScenario {
  return published(() => parse({ file, text, read: read ?? fileReader({ cwd: process.cwd() }), overrides: set }));
}

/**
 * A scenario written in code, with the fields of a scenario file. Files it refers to (`extends`,
 * `network.sites.rtt`) are relative to the working directory.
 *
 * @throws ScenarioError in one line: `defineScenario: cluster.nodes: expected a whole number …`.
 * @example
 * const scenario = defineScenario({
 *   name: "ten",
 *   duration: "10 s",
 *   cluster: { nodes: 10 },
 *   network: { sites: { latency: "1 ms" } },
 * });
 */
export function defineScenario(definition: PublicDefinition): PublicScenario {
  return published(() => define(definition as ScenarioDefinition, fileReader({ cwd: process.cwd() })));
}

function published(read: () => Scenario): PublicScenario {
  return publicScenario(withOneLineErrors(read));
}
