import { table } from "../../../scripts/docs/blocks.mjs";
import { listedMetrics as metrics } from "../../../src/scenario/metrics/catalog.ts";
import { type Outline, scenarioOutline } from "../../../src/scenario/outline.ts";
import { examples } from "./examples.ts";
import { defaultOf } from "./explained.ts";
import { reasonFor } from "./reasons.ts";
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

\`npx gossipsim validate FILE --print\` shows a scenario with every default filled in. For completion in an editor, install a YAML language server and begin the file with \`# yaml-language-server: $schema=…\`, as \`init\` does; \`npx gossipsim schema\` prints that schema.

| type | written as |
| --- | --- |
| duration | \`ns\`, \`us\`, \`ms\`, \`s\`, \`min\`, \`h\`, \`d\`; \`1m30s\` and a bare \`0\` are allowed |
| size | \`B\`, \`kB\`, \`MB\`, \`GB\`, \`KiB\`, \`MiB\`, \`GiB\` |
| rate | \`bit/s\`, \`kbit/s\`, \`Mbit/s\`, \`Gbit/s\`, or a size and \`/s\` |
| percentage | \`%\` |
| nodes | a node id, a group, a site, a region, or a list of these |
| release | a [preset](releases.md#the-presets), such as \`cockroach-25.4\` |
| path | relative to the file in which it is written |

\`[]\` stands for an item of a list. The reason for a default is in italics. Where a field has several forms, *required* applies within a form, and parentheses name the form that a row is about.`;

interface Field {
  readonly key: string;
  readonly path: string;
  readonly outline: Outline;
  /** The kind of list item that it belongs to, such as `crash`; empty outside such lists. */
  readonly form: string;
  readonly within: readonly Field[];
}

type Row = readonly [path: string, type: string, byDefault: string, says: string];
type RowsOf = (fields: readonly Field[]) => Row[];

const tableOf = (rows: readonly Row[]) => table("llll", ["field", "type", "default", "meaning"], rows);

function fieldAt(key: string, path: string, outline: Outline, form = ""): Field {
  const { kind } = outline;
  const inner = kind.type === "list" ? `${path}[]` : path;
  const children = (of: Outline, form: string) =>
    partsOf(of).map(([key, child]) => fieldAt(key, `${inner}.${key}`, child, form));
  const item = kind.type === "list" ? kind.item.kind : kind;
  const hasKinds = key === path && item.type === "forms" && (kind.type === "list" || path === "protocol");
  const within = hasKinds ? [...item.forms].flatMap(([name, one]) => children(one, name)) : children(outline, form);
  return { key, path, outline, form, within: path === "expect" ? within.filter((one) => !isMetric(one)) : within };
}

const isMetric = ({ key }: Field) =>
  key === "protocol" || metrics.some(({ name }) => name === key || name.startsWith(`${key}.`));

const anyMetric: Row = [
  "`expect.METRIC`",
  "mapping or list of mapping",
  "",
  "Bounds on any [metric](metrics.md#all-metrics): `max`, `min`, `over`, `share`, `from`, `to`, `nodes` and `keys` ([expectations](metrics.md#expectations)). A [protocol's own](protocols.md#metrics) are nested under `expect.protocol`.",
];

function section({ key, outline, within }: Field, rowsOf: RowsOf): string[] {
  const example = examples[key];
  const tables = [...new Set(within.map(({ form }) => form))].flatMap((name) => {
    const rows = rowsOf(within.filter(({ form }) => form === name));
    return [...(name === "" ? [] : [`### ${name}`]), tableOf(key === "expect" ? [anyMetric, ...rows] : rows)];
  });
  const shown = example === undefined ? [] : [`\`\`\`yaml\n${example.trimEnd()}\n\`\`\``];
  return [`## ${key}`, outline.description, ...shown, ...tables];
}

/** Explains each field where it is nested least, and only names it elsewhere. Gives each reason once. */
function rowWriter(top: readonly Field[]): RowsOf {
  const all = top.flatMap(withDescendants).toSorted((a, b) => depthOf(a) - depthOf(b));
  const homeOf = (field: Field) => all.find((other) => isSame(other, field))!;
  const reasons = new Set<string>();
  const row = ({ path, outline }: Field): Row => {
    const reason = reasonFor(outline.description);
    const why = reason === undefined || reasons.has(reason) ? "" : ` _${reason}_`;
    if (reason !== undefined) reasons.add(reason);
    const byDefault = defaultOf(outline, path) || (outline.required ? "required" : "");
    // Editors show a description alone, but here the page's head says what paths are relative to.
    const says = outline.description.replace(/, relative to this (?:one|file),?/, "");
    return [`\`${path}\``, typeOf(outline), byDefault, `${says}${why}`];
  };
  const rowsOf: RowsOf = (fields) => {
    const own = fields.filter((field) => homeOf(field) === field);
    const repeated = fields.filter((field) => homeOf(field) !== field);
    return [
      ...own.flatMap((field): Row[] => {
        const [path, type, byDefault, says] = row(field);
        const isAllRepeated = field.within.length > 0 && field.within.every((one) => homeOf(one) !== one);
        if (isAllRepeated) return [[path, type, byDefault, `${says} Takes ${references(field.within, homeOf)}.`]];
        return [[path, type, byDefault, says], ...rowsOf(field.within)];
      }),
      ...(repeated.length === 0 ? [] : [["", "", "", `Also ${references(repeated, homeOf)}.`] as const]),
    ];
  };
  return rowsOf;
}

/** `` `at`, `every` as in `partition` ``. */
function references(fields: readonly Field[], homeOf: (field: Field) => Field): string {
  const placeOf = (field: Field) => {
    const { form, path, key } = homeOf(field);
    const parent = path.slice(0, -key.length - 1);
    return form !== "" && parent.endsWith("[]") ? form : parent;
  };
  return [...new Set(fields.map(placeOf))]
    .map((place) => {
      const keys = fields.filter((field) => placeOf(field) === place).map(({ key }) => `\`${key}\``);
      return `${keys.join(", ")} as in \`${place}\``;
    })
    .join("; ");
}

const withDescendants = (field: Field): Field[] => [field, ...field.within.flatMap(withDescendants)];
const depthOf = ({ path }: Field) => path.split(".").length;

/** An override without a default of its own is the field that it overrides. */
function isSame(home: Field, field: Field): boolean {
  const [a, b] = [home.outline, field.outline];
  const hasSameDefault = b.default === undefined || JSON.stringify(a.default) === JSON.stringify(b.default);
  return home.key === field.key && a.description === b.description && typeOf(a) === typeOf(b) && hasSameDefault;
}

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
