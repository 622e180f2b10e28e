import { readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { compareReports, loadScenario, metrics, simulate } from "../../src/index.ts";
import { repository } from "../cli/support.ts";
import { keysOf, output } from "./samples.ts";

/** A line for everything that a program can rely on. `folder` is a project in which `storeAll` has run. */
export async function publicSurface(folder: string): Promise<string[]> {
  const kinds = {
    ...(await exported()),
    ...(await commandLine(folder)),
    ...(await results(folder)),
    metric: metrics.map(({ name, unit }) => `${name} ${unit}`),
    field: fieldsOf(JSON.parse(readFileSync(join(repository, "schema/scenario.schema.json"), "utf8"))),
  };
  return [...new Set(Object.entries(kinds).flatMap(([kind, names]) => names.map((name) => `${kind} ${name}`)))].sort();
}

type Names = Record<string, readonly string[]>;

/** Of each entry point in package.json. */
async function exported(): Promise<Names> {
  const { exports } = JSON.parse(readFileSync(join(repository, "package.json"), "utf8"));
  const names: Names = {};
  for (const [entry, { types }] of Object.entries<{ types?: string }>(exports)) {
    if (types === undefined) continue;
    const source = join(repository, types.replace("dist/types", "src").replace(".d.ts", ".ts"));
    const values = Object.keys(await import(source));
    const suffix = entry === "." ? "" : ` ${entry}`;
    names[`export${suffix}`] = values;
    names[`type${suffix}`] = declaredIn(source).filter((name) => !values.includes(name));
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

async function results(folder: string): Promise<Names> {
  const text = (path: string) => readFileSync(join(folder, path), "utf8");
  const printed = async (command: string) => JSON.parse(await output(folder, command, 1));
  const change = "crash.yaml --set protocol.highWaterStamps=delta";
  const report = JSON.parse(text("reports/crash/report.json"));
  const other = await printed(`run ${change} --json`);
  const scenario = loadScenario(join(folder, "crash.yaml"));
  const header = (path: string) => text(path).split("\n", 1)[0]!.split(",");
  return {
    "report.json": keysOf(report),
    "sweep.json": keysOf(JSON.parse(text("reports/sizes-sweep/sweep.json"))),
    "comparison.json": keysOf(await printed(`compare ${change} --json`)),
    "check.json": keysOf(await printed(`check ${change} --no-html --reporter json`)),
    "list.json": keysOf(await printed("list --json")),
    "sweep.csv": header("reports/sizes-sweep/sweep.csv"),
    "series.csv": header("reports/crash/series.csv"),
    Scenario: keysOf(scenario),
    // Measurements are listed in full under report.json.
    Run: keysOf(simulate(scenario)).filter((key) => !/^\.measurements\.\w+[.[]/.test(key)),
    Comparison: keysOf(compareReports(report, other)),
  };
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
