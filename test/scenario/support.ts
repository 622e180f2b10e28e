import { readFileSync } from "node:fs";
import { parseScenario } from "../../src/scenario/parse.ts";
import type { Scenario } from "../../src/scenario/scenario.ts";
import { ScenarioError } from "../../src/scenario/scenario-error.ts";

export interface Given {
  /** Other files by path. */
  readonly files?: Record<string, string>;
  readonly overrides?: readonly string[];
  readonly file?: string;
}

export function parse(text: string, { files = {}, overrides = [], file = "scenarios/x.yaml" }: Given = {}): Scenario {
  const read = (path: string): string => {
    const found = files[path];
    if (found === undefined) throw new Error("no such file");
    return found;
  };
  return parseScenario({ file, text, read, overrides });
}

/** The error with which `read` refuses its input. */
export function errorOf(read: () => unknown): ScenarioError {
  try {
    read();
  } catch (error) {
    if (error instanceof ScenarioError) return error;
    throw error;
  }
  throw new Error("was accepted");
}

/** The one line with which `text` is refused. */
export const refusal = (text: string, given: Given = {}) => errorOf(() => parse(text, given)).message;

/** Ten lines, the least with which every field has something to stand beside; two sites, three groups of three nodes. */
export const base = `name: base
duration: 60 s
cluster:
  groups:
    - { name: eu, nodes: 3, site: frankfurt }
    - { name: us, nodes: 3, site: dallas }
    - { name: both, nodes: 3, site: even }
network:
  sites: { names: [frankfurt, dallas], latency: 60 ms, within: 0.5 ms }
`;

/** For comparing scenarios that differ only in which defaults they spell out. */
export function resolvedValues({ writtenFields: _, ...values }: Scenario): Scenario {
  return values;
}

/** A scenario on the disk, with the files that it names. */
export function parseFile(file: string, overrides: readonly string[] = []): Scenario {
  const read = (path: string) => readFileSync(path, "utf8");
  return parseScenario({ file, text: read(file), read, overrides });
}

/** A link, limit or change from site `from` to site `to`, and its twin for the way back. */
export const bothWays = (from: number, to: number, fields: object) => [
  { from, to, ...fields },
  { from: to, to: from, ...fields },
];
