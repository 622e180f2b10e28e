import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, dirname, isAbsolute, join, relative, resolve } from "node:path";
import { UserError } from "../../kernel/user-error.ts";
import { packageFolder } from "../../report/package-folder.ts";
import { shellCommand } from "../../runner/terminal/command-lines.ts";
import { exitCode } from "../../runner/terminal/exit-code.ts";
import { suggestion } from "../../scenario/nearest-name.ts";
import type { Command } from "../command.ts";
import { schemaFile } from "./schema.ts";

const usualTemplate = "starter";

/** `init`: writes a starter scenario. */
export const init: Command = {
  usage: "init [file]",
  summary: "Write a short, ready-to-run starter scenario",
  positional: { name: "file", describe: 'Where to write it (default "scenario.yaml")' },
  options: {
    template: { type: "string", describe: `Which template to use (default "${usualTemplate}")` },
    "list-templates": { type: "boolean", describe: "List the templates" },
    force: { type: "boolean", describe: "Overwrite an existing scenario file" },
  },
  examples: [
    ["init", "write scenario.yaml"],
    ["init my-cluster.yaml --template multi-region", "write my-cluster.yaml, a cluster over three regions"],
    ["init --list-templates", "list the templates"],
  ],
  prepare: (given) => {
    if (given.flag("list-templates")) return listTemplates;
    const file = given.list("file")[0] ?? "scenario.yaml";
    const template = given.text("template") ?? usualTemplate;
    const force = given.flag("force");
    const known = templateNames();
    if (!known.includes(template)) {
      throw new UserError(`init: no template is called ${JSON.stringify(template)}${suggestion(template, known)}`);
    }
    return async (io) => {
      const { checkReportFile, writeReportFile } = await import("../../runner/files/report-file.ts");
      const { checkOwnFile } = await import("../../runner/files/own-files.ts");
      const path = resolve(io.cwd, file);
      if (!force && existsSync(path)) throw new UserError(`${file} exists already; --force overwrites it`);
      checkReportFile(path, file);
      const beside = (name: string) => [join(dirname(path), name), join(dirname(file), name)] as const;
      const schema = schemaFor(path);
      if (schema === null) checkOwnFile(...beside(schemaCopy), "schema");
      const module = moduleOfTemplate(template);
      const files = module === null ? [file] : [file, join(dirname(file), module.name)];
      if (module !== null) {
        const [modulePath, shown] = beside(module.name);
        checkReportFile(modulePath, shown);
        // It is there to be edited, and is the user's from then on.
        if (existsSync(modulePath) && readFileSync(modulePath, "utf8") !== module.text)
          throw new UserError(`${shown} exists already, and differs from the template's; move it away`);
        writeReportFile(modulePath, shown, module.text);
      }
      // Before the scenario: a scenario without it would be in the way of another attempt.
      if (schema === null) writeReportFile(...beside(schemaCopy), readFileSync(schemaFile));
      writeReportFile(path, file, fromTemplate(template, nameFor(file, template), schema ?? schemaCopy));
      const [, command = "run"] = /^(sweep|tune):/m.exec(readTemplate(template)) ?? [];
      const line = shellCommand(["npx", "gossipsim", command, file, ...(module === null ? [] : ["--allow-code"])]);
      io.out(`wrote ${files.join(" and ")}; run it with: ${line}\n`);
      return exitCode.ok;
    };
  },
};

/** Next to the scenario if gossipsim is installed elsewhere, as with npx in an empty folder. */
const schemaCopy = "scenario.schema.json";

const listTemplates: ReturnType<Command["prepare"]> = async (io) => {
  const names = templateNames();
  const width = names.reduce((most, name) => Math.max(most, name.length), 0);
  for (const name of names) {
    const [, question = ""] = /^description: (.*)$/m.exec(readTemplate(name)) ?? [];
    io.out(`${name.padEnd(width)}  ${question}\n`);
  }
  return exitCode.ok;
};

/** The scenario is named after its file if that is a valid name. */
function nameFor(file: string, template: string): string {
  const stem = basename(file).replace(/\.ya?ml$/i, "");
  if (/^[a-z0-9][a-z0-9-]{0,99}$/.test(stem) && stem !== "scenario") return stem;
  return template === usualTemplate ? "my-scenario" : template;
}

/**
 * The path of the JSON Schema as seen from a scenario file; null when gossipsim is not installed in the project of that
 * file. Never an absolute path: it would be wrong on every other machine.
 */
export function schemaFor(path: string): string | null {
  const parent = dirname(packageFolder);
  const project = basename(parent) === "node_modules" ? dirname(parent) : packageFolder;
  const fromProject = relative(project, path);
  const isWithin = !fromProject.startsWith("..") && !isAbsolute(fromProject);
  return isWithin ? relative(dirname(path), schemaFile).replaceAll("\\", "/") : null;
}

const folder = join(packageFolder, "templates");

/** The names of the commented scenarios that `init` writes, the usual one first. */
export function templateNames(): string[] {
  const names = readdirSync(folder).flatMap((file) => /^(.*)\.yaml$/.exec(file)?.[1] ?? []);
  return [usualTemplate, ...names.filter((name) => name !== usualTemplate).sort()];
}

/**
 * The scenario of a template under a name of its own; `schema` is where an editor finds the JSON Schema, as seen from
 * the file.
 */
function fromTemplate(template: string, name: string, schema: string): string {
  return readTemplate(template)
    .replace(/^(# yaml-language-server: \$schema=).*/, (_, start) => start + schema)
    .replace(/^name: \S+ */m, (old) => `name: ${name} `.padEnd(old.length));
}

/** The example protocol that the template runs, which belongs beside the scenario; null for none. */
function moduleOfTemplate(template: string): { readonly name: string; readonly text: string } | null {
  const name = /^ +(?:module|program): \.\/(\S+)/m.exec(readTemplate(template))?.[1];
  return name === undefined
    ? null
    : { name, text: readFileSync(join(packageFolder, "examples/protocols", name), "utf8") };
}

function readTemplate(template: string): string {
  return readFileSync(join(folder, `${template}.yaml`), "utf8").replaceAll("\r\n", "\n");
}
