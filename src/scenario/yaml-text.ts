import { Document, Pair, Scalar, YAMLMap, YAMLSeq } from "yaml";

/** A value to print; `origin` says where what is not written comes from, and is null for what is. */
export interface Printed {
  readonly value: string | number | boolean | null | readonly Printed[] | ReadonlyMap<string, Printed>;
  readonly origin: string | null;
}

/** A scenario file, section by section, that begins with these lines of comment. */
export function documentOf(sections: ReadonlyMap<string, Printed>, comment: readonly string[]): string {
  const document = new Document();
  document.commentBefore = comment.map((line) => (line === "" ? "" : ` ${line}`)).join("\n");
  const contents = mappingOf(sections, false);
  for (const { key, value } of contents.items as Pair<Scalar, Scalar | YAMLMap | YAMLSeq>[]) {
    key.spaceBefore = !(value instanceof Scalar) && value?.flow !== true;
  }
  document.contents = contents;
  return document.toString({ lineWidth: 0, flowCollectionPadding: true });
}

/** Longer mappings have a line for each entry. */
const lineWidth = 100;

/**
 * Values of one origin share a line where there is room, with one comment; `inLine` is for values within such a line.
 */
function yamlOf(printed: Printed, inLine = false): Scalar | YAMLMap | YAMLSeq {
  const { value, origin } = printed;
  const flow = inLine || fitsInLine(printed);
  const node =
    value instanceof Map ? mappingOf(value, flow) : Array.isArray(value) ? listOf(value, flow) : new Scalar(value);
  if (!(node instanceof Scalar)) node.flow = flow;
  // Standard output escapes what a CI runner would obey, and only double quotes give an escape its meaning.
  else if (typeof value === "string" && /::|##/.test(value)) node.type = Scalar.QUOTE_DOUBLE;
  if (origin !== null && !inLine && (node instanceof Scalar || flow)) node.comment = ` ${origin}`;
  return node;
}

function listOf(items: readonly Printed[], flow: boolean): YAMLSeq {
  const list = new YAMLSeq();
  for (const item of items) list.add(yamlOf(item, flow));
  return list;
}

function mappingOf(entries: ReadonlyMap<string, Printed>, flow: boolean): YAMLMap {
  const mapping = new YAMLMap();
  for (const [key, value] of entries) mapping.add(new Pair(new Scalar(key), yamlOf(value, flow)));
  return mapping;
}

/** A list of names or numbers takes one line, however long it is. */
function fitsInLine(printed: Printed): boolean {
  const { value, origin } = printed;
  const isPlainList = Array.isArray(value) && value.every((item: Printed) => !isCollection(item));
  return isUniform(printed, origin) && (isPlainList || lengthOf(printed) < lineWidth);
}

function isUniform({ value, origin }: Printed, same: string | null): boolean {
  return origin === same && partsOf(value).every((part) => isUniform(part, same));
}

function lengthOf({ value }: Printed): number {
  if (!isCollection({ value })) return String(value).length;
  const keys = value instanceof Map ? [...value.keys()].join(": ").length : 0;
  return keys + partsOf(value).reduce((sum, part) => sum + lengthOf(part) + ", ".length, 0);
}

function isCollection({ value }: Pick<Printed, "value">): boolean {
  return typeof value === "object" && value !== null;
}

function partsOf(value: Printed["value"]): readonly Printed[] {
  return value instanceof Map || Array.isArray(value) ? [...value.values()] : [];
}
