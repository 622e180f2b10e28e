import { readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { metrics } from "../../src/index.ts";
import { repository } from "../cli/support.ts";
import { output } from "./samples.ts";

/** A line for each name that the manual promises. The commands run in `folder`. */
export async function publicSurface(folder: string): Promise<string[]> {
  const kinds = {
    ...(await exported()),
    ...(await commandLine(folder)),
    metric: metrics.map(({ name, unit }) => `${name} ${unit}`),
    field: fieldsOf(JSON.parse(readFileSync(join(repository, "schema/scenario.schema.json"), "utf8"))),
  };
  return [...new Set(Object.entries(kinds).flatMap(([kind, names]) => names.map((name) => `${kind} ${name}`)))].sort();
}

type Names = Record<string, readonly string[]>;

/** The exports of each entry point in package.json that the manual names. */
async function exported(): Promise<Names> {
  const { exports } = JSON.parse(readFileSync(join(repository, "package.json"), "utf8"));
  const pages = readdirSync(join(repository, "docs")).flatMap((name) => (name.endsWith(".md") ? `docs/${name}` : []));
  const words = ["README.md", ...pages].flatMap((page) => readFileSync(join(repository, page), "utf8").split(/\W+/));
  const isDocumented = (name: string) => words.includes(name);
  const names: Names = {};
  for (const [entry, { types }] of Object.entries<{ types?: string }>(exports)) {
    if (types === undefined) continue;
    const source = join(repository, types.replace("dist/types", "src").replace(".d.ts", ".ts"));
    const values = Object.keys(await import(source));
    const suffix = entry === "." ? "" : ` ${entry}`;
    names[`export${suffix}`] = values.filter(isDocumented);
    names[`type${suffix}`] = declaredIn(source).filter((name) => !values.includes(name) && isDocumented(name));
  }
  return names;
}

function declaredIn(source: string): string[] {
  const text = readFileSync(source, "utf8");
  const all = (pattern: RegExp) => [...text.matchAll(pattern)].map(([, found]) => found!);
  return [
    ...all(/^export (?:type )?\{([^}]*)\}/gm).flatMap((list) => list.match(/\w+(?=\s*(?:,|$))/g) ?? []),
    ...all(/^export (?:type|interface) (\w+)/gm),
    ...all(/^export (?:type )?\* from "(.*)"/gm).flatMap((path) => declaredIn(join(dirname(source), path))),
  ];
}

async function commandLine(folder: string): Promise<Names> {
  const found = async (command: string, pattern: RegExp) =>
    [...(await output(folder, command)).matchAll(pattern)].map(([, name]) => name!);
  const names: Names = {
    command: await found("--help", /^ {2}gossipsim ([a-z]+)/gm),
    template: await found("init --list-templates", /^ *([a-z][a-z-]+) {2,}/gm),
  };
  for (const command of names.command!) {
    const rows = await found(`${command} --help`, /^ {2,6}(-[\w-]+(?:, -[\w-]+)*)(?= {2}|$)/gm);
    names[`flag ${command}`] = rows.flatMap((row) => row.split(", "));
  }
  return names;
}

interface Schema {
  readonly [keyword: string]: unknown;
  readonly $ref?: string;
  readonly properties?: Record<string, Schema>;
}

/** The paths of all fields of a scenario file. Those of `expect` are the metrics. */
function fieldsOf(root: Schema, schema: Schema = root, path = ""): string[] {
  if (typeof schema !== "object" || path === ".expect") return [];
  const target = schema.$ref
    ?.split("/")
    .slice(1)
    .reduce((inner, step) => inner[step] as Schema, root);
  const forms = [target ?? [], schema.anyOf ?? [], schema.oneOf ?? [], schema.allOf ?? []].flat() as Schema[];
  return [
    ...forms.flatMap((form) => fieldsOf(root, form, path)),
    ...(schema.items === undefined ? [] : fieldsOf(root, schema.items as Schema, `${path}[]`)),
    ...Object.entries(schema.properties ?? {}).flatMap(([key, inner]) => [
      `${path}.${key}`,
      ...fieldsOf(root, inner, `${path}.${key}`),
    ]),
  ];
}
