import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { parseScenario } from "../../src/scenario/parse.ts";

const examples = fileURLToPath(new URL("../../examples/protocols/", import.meta.url));

export const example = (name: string) => readFileSync(examples + name, "utf8");

/** A scenario beside the example protocols. */
export function scenarioOf(text: string) {
  return parseScenario({ file: `${examples}test.yaml`, text, read: (path) => readFileSync(path, "utf8") });
}
