import type { ValueCodec } from "./interface.ts";
import { isWellFormed, quoted } from "./keys.ts";

/** A message type of protobufjs: a reflected `Type`, or a class of generated code. */
export interface ProtobufType<Read, Written> {
  encode(message: Written): { finish(): Uint8Array };
  decode(bytes: Uint8Array): Read;
  verify?(message: never): string | null;
}

/**
 * A codec for the messages of a protobufjs type. Like protobufjs, it ignores members that are no fields. Encoding
 * throws a `TypeError` for a message that the type's `verify` refuses, or that has another spelling of a field
 * (`max_conns` for `maxConns`), a number out of range or half of a surrogate pair. A class of generated code has no
 * schema, so its numbers and nested messages are not checked.
 *
 * @example
 * node.addInfo("load:1", { requests: 300 }, { codec: protobufCodec(root.lookupType("Load")) });
 */
export function protobufCodec<Read, Written = Read>(type: ProtobufType<Read, Written>): ValueCodec<Read, Written> {
  const fields = fieldsOf(type);
  return {
    encode(message) {
      const problem = type.verify?.(message as never) ?? messageProblem(message, fields);
      if (problem !== null) throw new TypeError(`not a valid message: ${problem}`);
      return type.encode(message).finish();
    },
    decode: (bytes) => type.decode(bytes),
  };
}

/** What is needed of protobufjs's `Field`. */
interface Field {
  readonly type?: string;
  readonly keyType?: string;
  readonly repeated?: boolean;
  /** A message type, or an enum, which has no fields. */
  readonly resolvedType?: { readonly fields?: Fields } | null;
}

type Fields = Readonly<Record<string, Field>>;

/** A generated class has its fields' defaults on its prototype. An adapter has no fields, and may convert any value. */
function fieldsOf(type: object): Fields {
  const { fields, $type, prototype = {} } = type as { fields?: Fields; $type?: { fields: Fields }; prototype?: object };
  return fields ?? $type?.fields ?? Object.fromEntries(Object.keys(prototype).map((name) => [name, {}]));
}

/** The first problem, after the path to it; null for none. */
function messageProblem(message: unknown, fields: Fields): string | null {
  const members = Object(message);
  for (const name of Object.keys(members)) {
    const value = members[name];
    if (value === undefined || value === null) continue;
    if (Object.hasOwn(fields, name)) {
      const problem = fieldProblem(value, fields[name] as Field);
      if (problem !== null) return name + problem;
    } else {
      const meant = Object.keys(fields).find((field) => lettersOf(field) === lettersOf(name));
      if (meant !== undefined && !Object.hasOwn(members, meant)) return `${name}: the field is spelled ${meant}`;
    }
  }
  return null;
}

function lettersOf(name: string): string {
  return name.replace(/(?<=[^_])[-_]/g, "").toLowerCase();
}

function fieldProblem(value: unknown, field: Field): string | null {
  const { keyType, repeated } = field;
  if (keyType === undefined && !repeated) return valueProblem(value, field);
  for (const [key, item] of Object.entries(value as object)) {
    const isNumber = keyType !== "string" && /^-?\d+$/.test(key);
    const problem =
      (repeated ? null : valueProblem(isNumber ? BigInt(key) : key, { type: keyType ?? "" })) ??
      valueProblem(item, field);
    if (problem !== null) return `[${repeated ? key : quoted(key)}]${problem}`;
  }
  return null;
}

function valueProblem(value: unknown, { type = "", resolvedType }: Field): string | null {
  if (typeof value === "string") return isWellFormed(value) ? null : ": half of a surrogate pair";
  if (resolvedType?.fields !== undefined) {
    const problem = messageProblem(value, resolvedType.fields);
    return problem === null ? null : `.${problem}`;
  }
  if (type === "bytes")
    return value instanceof Uint8Array ? null : fieldProblem(value, { type: "byte", repeated: true });
  const number = Object(value).__isLong__ ? BigInt(String(value)) : value;
  if (typeof number !== "number" && typeof number !== "bigint") return null;
  const range = ranges.get(resolvedType ? "int32" : type);
  const fits =
    range === undefined
      ? type !== "float" || !Number.isFinite(number) || Number.isFinite(Math.fround(Number(number)))
      : number >= range.min && number < range.end;
  return fits ? null : `: ${number} is out of range for ${type}`;
}

/** The least value of each type of integer, and the first that is too large. */
const ranges = new Map([["byte", { min: 0, end: 256 }]]);
for (const [bits, end] of [
  [32, 0x1_0000_0000],
  [64, Number(1n << 64n)],
] as const) {
  for (const name of ["uint", "fixed"]) ranges.set(name + bits, { min: 0, end });
  for (const name of ["int", "sint", "sfixed"]) ranges.set(name + bits, { min: -end / 2, end: end / 2 });
}
