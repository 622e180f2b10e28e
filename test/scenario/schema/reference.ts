import { expect } from "vitest";
import { table } from "../../../scripts/docs/blocks.mjs";
import { defaultsByVersion } from "../../../src/scenario/defaults.ts";
import { listedMetrics as metrics } from "../../../src/scenario/metrics/catalog.ts";
import { metricNameOf } from "../../../src/scenario/metrics/row-labels.ts";
import { type Outline, scenarioOutline } from "../../../src/scenario/outline.ts";
import { shortForms } from "../../../src/scenario/short-forms.ts";
import { examples } from "./examples.ts";
import { defaultOf, presetDefault } from "./explained.ts";
import { leftToSchema } from "./left-to-schema.ts";
import { typeOf } from "./type-words.ts";

/** `docs/scenario-reference.md`: the fields of a scenario, each with the first paragraph of its description. A field that occurs in several places is explained once. */
export function reference(): string {
  const fields = partsOf(scenarioOutline()).map(([key, outline]) => fieldAt(key, key, outline));
  const sections = fields.filter(({ key, within }) => within.length > 0 && key !== "stop");
  const plain = fields.filter((field) => !sections.includes(field));
  const rowsOf = rowWriter(fields);
  const paths = new Set(fields.flatMap(withDescendants).map(({ path }) => path));
  expect([...leftToSchema].filter((path) => !paths.has(path))).toEqual([]);
  const parts = sections.flatMap((field) => section(field, rowsOf));
  return `${[head, "## Top level", tableOf(rowsOf(plain)), ...parts].join("\n\n")}\n`;
}

function shortFormRow({ short, long, implies = {} }): string[] {
  const besides = Object.entries(implies).map(([key, value]) => `\`${short}.${key}: ${value}\``);
  return [`\`${short}: VALUE\``, [...long.map((path) => `\`${path}: VALUE\``), ...besides].join(" and ")];
}

const head = `# Scenario reference

<!-- \`npm run schema\` writes this page from the schema. -->

A scenario needs only three fields. The tables give the defaults of version 2; [a few differ](compatibility.md#versions) in version 1.

\`\`\`yaml
version: 2
nodes: 5
network: { latency: 1 ms }
\`\`\`

Short forms work in files, in \`--set\` and in code, and override a base as their long forms do. A file cannot have both forms of a field. A bare \`0\` needs no unit.

${table("ll", ["short form", "long form"], shortForms.map(shortFormRow))}

\`npx gossipsim validate FILE --print\` shows a scenario with every default filled in.

The [JSON Schema](../schema/scenario.schema.json), which \`npx gossipsim schema\` prints, adds corner cases, the reason for each default, and the rarely used fields that are only named below. An editor with a YAML language server shows it as you type, in files that begin like those from \`init\`.

| type | written as |
| --- | --- |
| duration | \`ns\`, \`us\`, \`ms\`, \`s\`, \`min\`, \`h\`, \`d\`; \`1m30s\` is allowed |
| size | \`B\`, \`kB\`, \`MB\`, \`GB\`, \`KiB\`, \`MiB\`, \`GiB\` |
| rate | \`bit/s\`, \`kbit/s\`, \`Mbit/s\`, \`Gbit/s\` (also \`Mbps\` and \`Mb/s\`), or a size and \`/s\` |
| percentage | \`%\` |
| 1–100 | an integer in that range |
| nodes | a node id, a range such as \`1-100\`, a group, a site, a region, or a list of these |
| targets | nodes, or a mapping with the fields of \`faults[].crash\` |
| shape | a [topology](topologies.md#shapes), such as \`ring\`; \`two-level\` cannot be nested |
| release | a [preset](releases.md#the-presets), such as \`cockroach-25.4\` |
| path | relative to the file in which it is written |
| code | the path of a JavaScript or TypeScript file, which runs only with \`--allow-code\` |

\`[]\` stands for an item of a list. Where a field has several forms, one bold key selects the form, *required* applies within it, and parentheses name the forms that a row applies to.`;

interface Field {
  readonly key: string;
  readonly path: string;
  readonly outline: Outline;
  /** The kind of protocol that it belongs to, such as `memberlist`; empty outside `protocol`. */
  readonly form: string;
  readonly within: readonly Field[];
}

type Row = readonly [path: string, type: string, byDefault: string, says: string];
type RowsOf = (fields: readonly Field[]) => Row[];

/** Without the column of defaults, if it would be empty. */
function tableOf(rows: readonly Row[]): string {
  if (rows.some(([, , byDefault]) => byDefault !== ""))
    return table("llll", ["field", "type", "default", "meaning"], rows);
  const cells = rows.map(([path, type, , says]) => [path, type, says]);
  return table("lll", ["field", "type", "meaning"], cells);
}

const subsections: Readonly<Record<string, string>> = { module: "module or program", program: "module or program" };

/** The keys that select a form of this field, as `file` does in `{ file: edges.csv }`. */
function formKeys({ kind }: Outline): string[] {
  if (kind.type === "list") return formKeys(kind.item);
  if (kind.type !== "forms") return [];
  return [...kind.forms].flatMap(([name, form]) =>
    form.kind.type === "mapping" && form.kind.fields.get(name)?.required ? [name] : formKeys(form),
  );
}

/** Keys that select a form which has another name. */
const otherFormKeys = new Set(["faults[].degrade.between", "faults[].degrade.from"]);

function fieldAt(key: string, path: string, outline: Outline, form = ""): Field {
  const { kind } = outline;
  const inner = kind.type === "list" ? `${path}[]` : kind.type === "any keys" ? `${path}.NAME` : path;
  const children = (of: Outline, form: string) =>
    (key === path ? sectionParts(of) : partsOf(of)).map(([key, child]) => fieldAt(key, `${inner}.${key}`, child, form));
  const hasKinds = path === "protocol" && kind.type === "forms";
  const within = hasKinds
    ? [...kind.forms].flatMap(([name, one]) => children(one, subsections[name] ?? name))
    : children(outline, form);
  return { key, path, outline, form, within: path === "expect" ? within.filter((one) => !isMetric(one)) : within };
}

const isMetric = ({ key }: Field) =>
  key === "protocol" ||
  key === "gauge" ||
  metrics.some(({ name }) => name === metricNameOf(key) || name.startsWith(`${key}.`));

const anyMetric: Row = [
  "`expect.METRIC`",
  "mapping or list of mapping",
  "",
  "Limits on any [metric](metrics.md#all-metrics). A [protocol's own](protocols.md#metrics) are nested under `expect.protocol`, and [gauges](metrics.md#gauges) under `expect.gauge`.",
];

const guides: Readonly<Record<string, string>> = {
  protocol: "protocols.md",
  expect: "metrics.md#expectations",
  baseline: "ci.md#the-threshold",
  charts: "charts.md",
  sweep: "sweeps.md#defining-a-sweep",
  tune: "sweeps.md#tuning",
};

const latest = defaultsByVersion[2];
const subsectionHeads: Readonly<Record<string, string>> = {
  release: "Older presets have [other defaults](releases.md#the-presets).",
  memberlist: "The defaults are those of `memberlist-lan`; `validate --print` shows another preset's.",
};

/** Where version 2 differs from the schema, which fills in the defaults of version 1. */
const latestDefaults: Readonly<Record<string, string>> = {
  name: "the file's name",
  duration: `\`${latest.duration}\``,
  warmup: `\`${latest.warmup}\``,
  "cluster.overlay.seed": `\`${latest.overlaySeed}\``,
  "cluster.descriptors": `\`${latest.descriptors}\``,
  "cluster.locality": `\`${latest.locality}\` with several sites`,
  "workload[].at": "the warm-up's end",
  "workload[].phase": `\`${latest.sharedPhase}\` with several publishers and no \`at\``,
};

function defaultCell({ key, path, outline, form }: Field): string {
  const ofRelease = key === "preset" ? `\`${latest.preset}\`` : presetDefault(latest.preset, key);
  const value = (form === "release" && path === `protocol.${key}` && ofRelease) || defaultOf(outline, path);
  // The first preset's value is enough. The description of an unset option says what holds instead.
  const short = (form === "memberlist" ? value.split("; ")[0] : value).replace(/^unset$/, "");
  const isRequired = outline.required && key !== "*" && path !== "stop.when";
  return latestDefaults[path] ?? (short || (isRequired ? "required" : ""));
}

/** What a description tells an editor's user, and the page says in its head or in another column. */
const saidElsewhere =
  /, relative to this (?:one|file),?|, the default in version 2,| \(default 1\)(?=; with `run`)| \(version 2\)| In version 2, [^.]* by default\.| It runs only with `--allow-code`\./g;

function section(field: Field, rowsOf: RowsOf): string[] {
  const { key, within } = field;
  const example = examples[key];
  const tables = [...new Set(within.map(({ form }) => form))].flatMap((name) => {
    const fields = within.filter(({ form }) => form === name);
    const rows = rowsOf(fields);
    const heading = name === "" ? [] : [`### ${name}`, ...(name in subsectionHeads ? [subsectionHeads[name]] : [])];
    return [...heading, tableOf(key === "expect" ? [anyMetric, ...rows] : rows), ...onlyNamed(fields)];
  });
  const shown = example === undefined ? [] : [`\`\`\`yaml\n${example.trimEnd()}\n\`\`\``];
  const more = key in guides ? ` See [examples](${guides[key]}).` : "";
  return [`## ${key}`, summaryOf(field) + more, ...shown, ...tables];
}

/** Names the fields that are left to the schema, by the mapping that holds them. */
function onlyNamed(fields: readonly Field[]): string[] {
  const keysByParent = new Map<string, Set<string>>();
  for (const { key, path } of fields.flatMap(withDescendants).filter(({ path }) => leftToSchema.has(path))) {
    const parent = path.slice(0, -key.length - 1);
    keysByParent.set(parent, (keysByParent.get(parent) ?? new Set()).add(`\`${key}\``));
  }
  const items = [...keysByParent].map(([parent, keys]) => `- \`${parent}\`: ${[...keys].join(", ")}`);
  return items.length === 0 ? [] : ["The schema also describes:", items.join("\n")];
}

/** Fields whose parts get no rows, since those would only repeat their names. */
const selfExplanatory = new Set([
  "network.sites.latency",
  "workload[].every",
  "workload[].burst",
  "faults[].churn.down",
  "faults[].at",
  "faults[].columns",
]);

/** Mappings that get no row, since those of their fields say it all. */
const containers = new Set(["stop", "cluster.start", "network.host", "host.processing"]);

/** Explains each field where it is nested least, and only names it elsewhere. */
function rowWriter(top: readonly Field[]): RowsOf {
  const all = top.flatMap(withDescendants).toSorted((a, b) => depthOf(a) - depthOf(b));
  const homeOf = (field: Field) => all.find((other) => isSame(other, field))!;
  const parentOf = (field: Field) => all.find(({ within }) => within.includes(field));
  const keysOf = ({ within }: Field) => within.map(({ key }) => key).join();
  const crash = all.find(({ path }) => path === "faults[].crash")!;
  const row = (field: Field): Row => {
    const { key, path, outline } = field;
    const parent = parentOf(field);
    const isForm = parent !== undefined && (formKeys(parent.outline).includes(key) || otherFormKeys.has(path));
    const type = outline.description.includes("`--allow-code`") ? "code" : typeOf(outline);
    const says = withLinks(summaryOf(field).replaceAll(saidElsewhere, ""));
    return isForm ? [`**\`${path}\`**`, type, "", says] : [`\`${path}\``, type, defaultCell(field), says];
  };
  /** Where these fields are explained: `` `up`, `down` as in `network.host` ``. */
  const references = (homes: readonly Field[]) =>
    [...new Set(homes.map((home) => parentOf(home)!))]
      .map(({ path, within, outline }) => {
        const keys = homes.filter((home) => within.includes(home)).map(({ key }) => `\`${key}\``);
        const place = `\`${path}${outline.kind.type === "list" ? "[]" : ""}\``;
        const isWhole = keys.length > 6 || (keys.length > 2 && keys.length === within.length);
        return isWhole ? `the options of ${place}` : `${keys.join(", ")} as in ${place}`;
      })
      .join("; ");
  const rowsOf: RowsOf = (fields) =>
    fields.flatMap((field): Row[] => {
      if (leftToSchema.has(field.path)) return [];
      const [path, type, byDefault, says] = row(field);
      if (containers.has(field.path)) return rowsOf(field.within);
      if (field !== crash && keysOf(field) === keysOf(crash)) return [[path, "targets", byDefault, says]];
      if (selfExplanatory.has(field.path)) {
        const unnamed = field.within.filter(
          ({ key }) => !says.includes(`${key}: `) && !says.includes(`\`${key}\``) && !says.includes("as for"),
        );
        const keys =
          unnamed.length === 0 ? "" : ` Its fields are ${unnamed.map(({ key }) => `\`${key}\``).join(", ")}.`;
        return [[path, type, byDefault, says + keys]];
      }
      const own = field.within.filter((one) => homeOf(one) === one);
      const repeated = field.within.filter((one) => homeOf(one) !== one && !leftToSchema.has(one.path));
      const isOverride = own.length === 0 && /^Overrides `[\w.]+`\.$/.test(says);
      const takes = repeated.length === 0 || isOverride ? "" : ` Takes ${references(repeated.map(homeOf))}.`;
      return [[path, type, byDefault, says + takes], ...rowsOf(own)];
    });
  return (fields) => mergeEqualRows(rowsOf(fields));
}

function summaryOf({ path, form, outline }: Field): string {
  if (path === "protocol.preset" && form === "memberlist")
    return "The program that supplies the defaults (protocols.md#memberlist).";
  return outline.description.split("\n\n")[0];
}

/** Descriptions cite pages as plain text, because editors show them too. */
const withLinks = (text: string) => text.replaceAll(/\((([a-z-]+)\.md(?:#[\w-]+)?)\)/g, "([$2]($1))");

/** Adjacent fields that differ only in name share a row, and so do equal fields of several forms. */
function mergeEqualRows(rows: readonly Row[]): Row[] {
  const merged: Row[] = [];
  const distinct = rows.filter((row, index) => rows.findLastIndex((other) => other.join() === row.join()) === index);
  for (const [path, ...cells] of distinct) {
    const last = merged.at(-1);
    if (last?.slice(1).join() === cells.join()) merged[merged.length - 1] = [`${last[0]}, ${path}`, ...cells];
    else merged.push([path, ...cells]);
  }
  return merged;
}

const withDescendants = (field: Field): Field[] => [field, ...field.within.flatMap(withDescendants)];
const depthOf = ({ path }: Field) => path.split(".").length;

/** An override without a default of its own is the field that it overrides. */
function isSame(home: Field, field: Field): boolean {
  const [a, b] = [home.outline, field.outline];
  const hasSameDefault = b.default === undefined || JSON.stringify(a.default) === JSON.stringify(b.default);
  return home.key === field.key && meaningOf(a) === meaningOf(b) && typeOf(a) === typeOf(b) && hasSameDefault;
}

/** The forms that a list's items can have, such as the kinds of fault. */
function itemForms({ kind }: Outline): ReadonlyMap<string, Outline> {
  return kind.type === "list" && kind.item.kind.type === "forms" ? kind.item.kind.forms : new Map();
}

/** A section's fields. In a list of forms, the keys that name them come first, then each other field with its forms. */
function sectionParts(section: Outline): (readonly [string, Outline])[] {
  const forms = itemForms(section);
  if (forms.size === 0) return partsOf(section);
  const all = [...forms].flatMap(([form, outline]) => partsOf(outline).map(([key, field]) => ({ form, key, field })));
  const others = all.flatMap((one) => {
    const alike = all.filter(({ key, field }) => key === one.key && field.description === one.field.description);
    if (forms.has(one.key) || alike[0] !== one) return [];
    const having = alike.map(({ form }) => form);
    const lacking = [...forms.keys()].filter((form) => !having.includes(form));
    const where =
      lacking.length === 1 || (lacking.length === 2 && having.length > 4)
        ? `all but ${lacking.join(" and ")}`
        : having.join(", ");
    return [[one.key, { ...one.field, description: `(${where}) ${one.field.description}` }] as const];
  });
  return [...all.filter(({ key }) => forms.has(key)).map(({ key, field }) => [key, field] as const), ...others];
}

/** The description as the schema has it, without the forms that a row names. */
const meaningOf = ({ description }: Outline) => description.replace(/^\([^)]*\) /, "");

/** The fields of a mapping, of each item of a list, or of those forms that are mappings. */
function partsOf({ kind }: Outline): (readonly [string, Outline])[] {
  switch (kind.type) {
    case "mapping":
      return [...kind.fields, ...(kind.more === null ? [] : [["*", kind.more] as const])];
    case "list":
      return partsOf(kind.item);
    case "any keys":
      return partsOf(kind.value);
    case "forms":
      return fieldsOfForms(kind.forms);
    case "value":
      return [];
  }
}

/** A key that means different things in different forms gets a row for each meaning, which names its forms. */
function fieldsOfForms(forms: ReadonlyMap<string, Outline>): (readonly [string, Outline])[] {
  const all = [...forms]
    .flatMap(([form, outline]) => partsOf(outline).map(([key, field]) => ({ form, key, field })))
    // `kind` only names a form, and the description of the whole field shows them all.
    .filter(({ key, field }) => !namesForm(key, field));
  return all.flatMap((one) => {
    const { key, field } = one;
    const named = all.filter((other) => other.key === key);
    const alike = named.filter((other) => other.field.description === field.description);
    if (alike[0] !== one) return [];
    const where = alike.length === named.length ? "" : `(${alike.map(({ form }) => form).join(", ")}) `;
    return [[key, { ...field, description: where + field.description }] as const];
  });
}

function namesForm(key: string, { kind }: Outline): boolean {
  return key === "kind" && kind.type === "value" && Array.isArray(kind.schema.enum) && kind.schema.enum.length === 1;
}
