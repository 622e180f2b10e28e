import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { packageFolder } from "../report/package-folder.ts";

const folder = join(packageFolder, "templates");

/** The template that `init` uses by default. */
export const usualTemplate = "starter";

/** The names of the commented scenarios that `init` writes, the usual one first. */
export function templateNames(): string[] {
  const names = readdirSync(folder).flatMap((file) => /^(.*)\.yaml$/.exec(file)?.[1] ?? []);
  return [usualTemplate, ...names.filter((name) => name !== usualTemplate).sort()];
}

/** One line about the template. */
export function templateQuestion(template: string): string {
  return /^description: (.*)$/m.exec(readTemplate(template))?.[1] ?? "";
}

/** The command that answers its question. */
export function commandOfTemplate(template: string): string {
  return /^(sweep|tune):/m.exec(readTemplate(template))?.[1] ?? "run";
}

/**
 * The scenario of a template under a name of its own; `schema` is where an editor finds the JSON Schema, as seen from
 * the file.
 */
export function fromTemplate(template: string, name: string, schema: string): string {
  return readTemplate(template)
    .replace(/^(# yaml-language-server: \$schema=).*/, (_, start) => start + schema)
    .replace(/^name: \S+ */m, (old) => `name: ${name} `.padEnd(old.length));
}

/** The example protocol that the template runs, which belongs beside the scenario; null for none. */
export function moduleOfTemplate(template: string): { readonly name: string; readonly text: string } | null {
  const name = /^ +(?:module|program): \.\/(\S+)/m.exec(readTemplate(template))?.[1];
  return name === undefined
    ? null
    : { name, text: readFileSync(join(packageFolder, "examples/protocols", name), "utf8") };
}

function readTemplate(template: string): string {
  return readFileSync(join(folder, `${template}.yaml`), "utf8").replaceAll("\r\n", "\n");
}
