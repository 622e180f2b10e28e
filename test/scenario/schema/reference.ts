import { table } from "../../../scripts/docs/blocks.mjs";
import { listedMetrics as metrics } from "../../../src/scenario/metrics/catalog.ts";
import { type Outline, scenarioOutline } from "../../../src/scenario/outline.ts";
import { examples } from "./examples.ts";
import { defaultOf } from "./explained.ts";
import { typeOf } from "./type-words.ts";

/** `docs/scenario-reference.md`: every field of a scenario, as the schema has it. A field that occurs in several places is explained once. */
export function reference(): string {
  const fields = partsOf(scenarioOutline()).map(([key, outline]) => fieldAt(key, key, outline));
  const sections = fields.filter(({ within }) => within.length > 0);
  const plain = fields.filter(({ within }) => within.length === 0);
  const rowsOf = rowWriter(fields);
  const parts = sections.flatMap((field) => section(field, rowsOf));
  return `${[head, "## Top level", tableOf(rowsOf(plain)), ...parts].join("\n\n")}\n`;
}

const head = `# Scenario reference

<!-- \`npm run schema\` writes this page from the schema. -->

A scenario needs only three fields. The defaults in the tables are the original ones, of which [version 2 replaces a few](guide.md#versions).

\`\`\`yaml
version: 2
cluster: { nodes: 5 }
network: { sites: { latency: 1 ms } }
\`\`\`

\`npx gossipsim validate FILE --print\` shows a scenario with every default filled in. For completion in an editor, install a YAML language server and begin the file with \`# yaml-language-server: $schema=…\`, as \`init\` does; \`npx gossipsim schema\` prints that schema, which also gives the reason for each default.

| type | written as |
| --- | --- |
| duration | \`ns\`, \`us\`, \`ms\`, \`s\`, \`min\`, \`h\`, \`d\`; \`1m30s\` and a bare \`0\` are allowed |
| size | \`B\`, \`kB\`, \`MB\`, \`GB\`, \`KiB\`, \`MiB\`, \`GiB\` |
| rate | \`bit/s\`, \`kbit/s\`, \`Mbit/s\`, \`Gbit/s\`, or a size and \`/s\` |
| percentage | \`%\` |
| nodes | a node id, a range such as \`1-100\`, a group, a site, a region, or a list of these |
| release | a [preset](releases.md#the-presets), such as \`cockroach-25.4\` |
| path | relative to the file in which it is written |

\`[]\` stands for an item of a list. Where a field has several forms, *required* applies within a form, and parentheses name the forms that a row applies to. Each item of \`workload\` and \`faults\` has one of the bold keys, which names its form.`;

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

const tableOf = (rows: readonly Row[]) => table("llll", ["field", "type", "default", "meaning"], rows);

function fieldAt(key: string, path: string, outline: Outline, form = ""): Field {
  const { kind } = outline;
  const inner = kind.type === "list" ? `${path}[]` : kind.type === "any keys" ? `${path}.NAME` : path;
  const children = (of: Outline, form: string) =>
    (key === path ? sectionParts(of) : partsOf(of)).map(([key, child]) => fieldAt(key, `${inner}.${key}`, child, form));
  const hasKinds = path === "protocol" && kind.type === "forms";
  const within = hasKinds ? [...kind.forms].flatMap(([name, one]) => children(one, name)) : children(outline, form);
  return { key, path, outline, form, within: path === "expect" ? within.filter((one) => !isMetric(one)) : within };
}

const isMetric = ({ key }: Field) =>
  key === "protocol" || key === "gauge" || metrics.some(({ name }) => name === key || name.startsWith(`${key}.`));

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

function section({ key, outline, within }: Field, rowsOf: RowsOf): string[] {
  const example = examples[key];
  const tables = [...new Set(within.map(({ form }) => form))].flatMap((name) => {
    const rows = rowsOf(within.filter(({ form }) => form === name));
    return [...(name === "" ? [] : [`### ${name}`]), tableOf(key === "expect" ? [anyMetric, ...rows] : rows)];
  });
  const shown = example === undefined ? [] : [`\`\`\`yaml\n${example.trimEnd()}\n\`\`\``];
  const more = key in guides ? ` See [examples](${guides[key]}).` : "";
  return [`## ${key}`, outline.description + more, ...shown, ...tables];
}

/** Fields whose parts get no rows, since those would only repeat their names. */
const selfExplanatory = new Set([
  "network.sites.latency",
  "network.sites.generate.regions.latency",
  "workload[].every",
  "workload[].burst",
  "faults[].churn.down",
  "sweep.sample",
]);

/** Explains each field where it is nested least, and only names it elsewhere. */
function rowWriter(top: readonly Field[]): RowsOf {
  const all = top.flatMap(withDescendants).toSorted((a, b) => depthOf(a) - depthOf(b));
  const homeOf = (field: Field) => all.find((other) => isSame(other, field))!;
  const row = ({ key, path, outline }: Field): Row => {
    const byDefault = defaultOf(outline, path) || (outline.required ? "required" : "");
    // Editors show a description alone, but here the page's head says what paths are relative to.
    const says = outline.description.replace(/, relative to this (?:one|file),?/, "");
    const section = top.find((one) => path === `${one.key}[].${key}`);
    const isForm = section !== undefined && itemForms(section.outline).has(key);
    return [isForm ? `**\`${path}\`**` : `\`${path}\``, typeOf(outline), isForm ? "" : byDefault, withLinks(says)];
  };
  const rowsOf: RowsOf = (fields) =>
    fields.flatMap((field): Row[] => {
      const [path, type, byDefault, says] = row(field);
      if (selfExplanatory.has(field.path) && field.within.length > 0)
        return [
          [path, type, byDefault, `${says} Its fields are ${field.within.map(({ key }) => `\`${key}\``).join(", ")}.`],
        ];
      const own = field.within.filter((one) => homeOf(one) === one);
      const repeated = field.within.filter((one) => homeOf(one) !== one);
      const takes = repeated.length === 0 ? "" : ` Takes ${references(repeated.map(homeOf))}.`;
      return [[path, type, byDefault, says + takes], ...rowsOf(own)];
    });
  return (fields) => mergeEqualRows(rowsOf(fields));
}

/** Descriptions cite pages as plain text, because editors show them too. */
const withLinks = (text: string) => text.replaceAll(/\((([a-z-]+)\.md(?:#[\w-]+)?)\)/g, "([$2]($1))");

/** Adjacent fields that differ only in name share a row. */
function mergeEqualRows(rows: readonly Row[]): Row[] {
  const merged: Row[] = [];
  for (const [path, ...cells] of rows) {
    const last = merged.at(-1);
    if (last?.slice(1).join() === cells.join()) merged[merged.length - 1] = [`${last[0]}, ${path}`, ...cells];
    else merged.push([path, ...cells]);
  }
  return merged;
}

/** Where these fields are explained: `` `up`, `down` as in `network.host` ``. */
function references(homes: readonly Field[]): string {
  const parentOf = ({ path, key }: Field) => path.slice(0, -key.length - 1);
  return [...new Set(homes.map(parentOf))]
    .map((parent) => {
      const keys = homes.filter((home) => parentOf(home) === parent).map(({ key }) => `\`${key}\``);
      // Only whole sets of options are this long.
      return keys.length > 6 ? `the options of \`${parent}\`` : `${keys.join(", ")} as in \`${parent}\``;
    })
    .join("; ");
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
