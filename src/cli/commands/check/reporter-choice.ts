import { assertDefined, notNull } from "../../../kernel/assert.ts";
import { UserError } from "../../../kernel/user-error.ts";
import { suggestion } from "../../../scenario/nearest-name.ts";

const names = ["text", "junit", "github", "markdown", "json", "html"] as const;

/** An output format of `check`, and the file it goes to; null: standard output. */
export interface Reporter {
  readonly name: (typeof names)[number];
  readonly file: string | null;
}

/** Reads `NAME` and `NAME=FILE`. Throws `UserError`. */
export function parseReporters(given: readonly string[]): readonly Reporter[] {
  const reporters = [...new Set(given)].map(parseReporter);
  const onOutput = reporters.filter(({ file }) => file === null).map(({ name }) => name);
  // GitHub annotations may be mixed with text for people; the other formats need standard output for themselves.
  const isForPeople = (name: Reporter["name"]) => name === "text" || name === "github";
  const forPeople = onOutput.filter(isForPeople).slice(0, 1);
  const [first, second] = [...forPeople, ...onOutput.filter((name) => !isForPeople(name))];
  if (second !== undefined) {
    throw new UserError(
      `--reporter: ${first} and ${second} both go to standard output; ` +
        `give one a file, as in --reporter ${second}=report.${extensions[second]}`,
    );
  }
  return reporters;
}

const extensions = { text: "txt", junit: "xml", github: "txt", markdown: "md", json: "json", html: "html" } as const;

function parseReporter(given: string): Reporter {
  const [, name, file] = notNull(/^([^=]*)(?:=(.*))?$/s.exec(given));
  const known = names.find((known) => known === name);
  if (known === undefined) {
    throw new UserError(
      `--reporter: unknown reporter ${JSON.stringify(name)}${suggestion(assertDefined(name), names)}`,
    );
  }
  if (file === "") throw new UserError(`--reporter ${name}= needs a file, as in ${name}=report.${extensions[known]}`);
  return { name: known, file: file ?? null };
}
