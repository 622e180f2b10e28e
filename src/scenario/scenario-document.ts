// A scenario can extend any file, and a command be given any. Errors quote a file only if it is evidently a scenario.

import { readDocument } from "./document.ts";
import { nearestName } from "./nearest-name.ts";
import { ScenarioError } from "./scenario-error.ts";
import { scenarioSchema } from "./schema.ts";
import { shortKeys } from "./short-forms.ts";
import type { Written } from "./written.ts";

const keys = [...Object.keys(scenarioSchema.shape), ...shortKeys.keys()];

/** The settings of other programs have these too. */
const commonKeys = ["name", "version", "description", "host", "seed"];

const tellingKeys = keys.filter((key) => !commonKeys.includes(key));
const tellingLine = new RegExp(
  `(?:^|[{,]\\s{0,100})["']?(?:(?:${tellingKeys.join("|")})["']?:|version["']?: ?[12](?![\\w.]))`,
  "m",
);
const otherLine = new RegExp(`^(?!(?:${keys.join("|")}):)[^\\s#]`, "m");

/** Reads the YAML of a scenario file. Throws `ScenarioError`. */
export function readScenarioDocument(file: string, text: string): Written {
  const placeAt = (line: number, column: number) => ({ file, line, column });
  const isEvident = tellingLine.test(text);
  const tree = readDocument(text, placeAt, isEvident || (/^\w/m.test(text) && !otherLine.test(text)));
  if (tree === undefined) throw new ScenarioError(placeAt(1, 1), "expected a scenario, found an empty file");
  if (isEvident || tree.kind !== "mapping" || tellingKeys.some((key) => tree.entries.has(key))) return tree;
  const [, other] = [...tree.entries].find(([key]) => nearestName(key, keys) === undefined) ?? [];
  if (other === undefined) return tree;
  throw new ScenarioError(
    other.keyPlace,
    'expected a scenario, with keys such as "cluster" and "network", found other keys',
  );
}
