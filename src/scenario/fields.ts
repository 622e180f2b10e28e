import * as z from "zod";
import { assertDefined } from "../kernel/assert.ts";
import {
  durationPart,
  exactDuration,
  exactPercent,
  exactRate,
  exactSize,
  parseByteRate,
  parseDuration,
  parseFactor,
  parseFraction,
  parseOffset,
  parsePpm,
  parseRate,
  parseShareRate,
  parseSize,
  parseSpeed,
  QuantityError,
  type QuantityKind,
  unitHint,
  unitNames,
} from "../kernel/units.ts";
import { messageMarks } from "./message-marks.ts";
import { nearestName, suggestion } from "./nearest-name.ts";
import { type Notation, notations } from "./notation.ts";
import { maxMistakes } from "./scenario-error.ts";
import { show } from "./written.ts";

/**
 * The kinds of fields that the schema is made of. Each says in one sentence what it expects, whatever is wrong; a
 * message that is about a missing field stops before "found".
 */

/**
 * Makes a schema when it is first needed, and returns the same one from then on. Schemas are immutable, and with a new
 * one for each use, it would take twice as long to make them all.
 */
export function once<Schema>(make: () => Schema): () => Schema {
  let made: Schema | undefined;
  return () => {
    made ??= make();
    return made;
  };
}

/** A whole number within bounds, both included. */
export function whole(min: number, max: number) {
  const range = max === Number.MAX_SAFE_INTEGER ? `of at least ${min}` : `from ${min} to ${max}`;
  const what = `a whole number ${range}`;
  const isQuoted = (input: unknown) => typeof input === "string" && /^\d+$/.test(input);
  const error = {
    error: ({ input }: { readonly input?: unknown }) =>
      found(what, input) + (isQuoted(input) ? "; write it without quotes" : ""),
  };
  return z.int(error).min(min, error).max(max, error);
}

/** What random numbers are drawn by. */
export function seedNumber() {
  return whole(0, 4_294_967_295);
}

/** A number without a unit, within bounds, both included. */
export function real(min: number, max: number) {
  const error = expected(`a number from ${min} to ${max}`);
  return z.number(error).min(min, error).max(max, error);
}

export const boolean = once(() => z.boolean(expected("true or false")));

export function booleanOr<const Word extends string>(word: Word) {
  return z.literal([true, false, word], expected(`true, false or ${word}`));
}

/** One of a few words. */
export function enumOf<const W extends readonly [string, ...string[]]>(...words: W) {
  return z.enum(words, expected(list(words)));
}

export function text(what: string) {
  return z.string(expected(what));
}

/** Text that has to look a certain way. */
export function pattern(what: string, regex: RegExp) {
  return z.string(expected(what)).regex(regex, expected(what));
}

/** The path of a file, relative to the file in which it is written. */
export function filePath(what: string) {
  return text(`the path of ${what}`).meta({ title: "path" }).register(notations, { name: "path" });
}

/** Whole nanoseconds; a bare 0 needs no unit. */
export const duration = once(() => {
  const input = textOrZero('a duration with its unit such as "60 s"', "duration");
  return noted(input, "duration", { name: "duration", write: exactDuration }, ["100 ms", "60 s"]).transform(
    (written, context) => quantity(parseDuration, written, context),
  );
});

/** A duration that may not be zero. */
export const positiveDuration = once(() =>
  duration().transform((nanoseconds, context) => {
    if (nanoseconds === 0) context.addIssue("expected a duration longer than 0 s");
    return nanoseconds;
  }),
);

/** A span, or `word` for one that never ends. */
export function positiveDurationOr(word: string) {
  const input = textOrZero(`a duration with its unit such as "60 s", or ${word}`, "duration");
  const notation = { name: "duration", write: exactDuration, unlimited: word };
  return noted(input, "duration", notation, ["2 s", word]).transform((written, context) => {
    if (written === word) return Number.POSITIVE_INFINITY;
    const nanoseconds = quantity(parseDuration, written, context);
    if (nanoseconds === 0) context.addIssue(`expected a duration longer than 0 s, or ${word}`);
    return nanoseconds;
  });
}

/** A duration that may be negative. */
export const offset = once(() => {
  const input = textOrZero('a duration with its unit such as "-250 ms"', "duration").meta({ title: "signed duration" });
  return input.transform((written, context) => quantity(parseOffset, written, context));
});

/** A quantity is text with its unit; only 0 needs none. */
function textOrZero(what: string, kind: QuantityKind) {
  return z.union([z.string(), z.literal(0)], expected(what, kind));
}

/** A ratio in parts per million, between `-max` and `max`. */
export function ppm(max: number) {
  return textOrZero('a ratio such as "50 ppm"', "ppm").transform((written, context) => {
    const ratio = quantity(parsePpm, written, context);
    if (Math.abs(ratio) * 1e6 > max) {
      context.addIssue(`expected from -${max} ppm to ${max} ppm, found ${show(written)}`);
    }
    return ratio;
  });
}

/** A factor within bounds, both included, written as `x10`. */
export function factor(min: number, max: number) {
  return z.string(expected('a factor such as "x10"')).transform((written, context) => {
    const value = quantity(parseFactor, written, context);
    if (value < min || value > max) {
      context.addIssue(`expected a factor from x${min} to x${max}, found ${show(written)}`);
    }
    return value;
  });
}

/** The share in a nanosecond, more than none, written as `5 %/min`. */
export const shareRate = once(() =>
  z.string(expected('a rate such as "5 %/min"')).transform((written, context) => {
    const rate = quantity(parseShareRate, written, context);
    if (rate === 0) context.addIssue("expected more than 0 %");
    return rate;
  }),
);

/** Whole bytes within bounds, both included. */
export function size(min: number, max: number, adviceOnRate?: string) {
  const input = textOrZero('a size with its unit such as "64 KiB"', "size");
  return noted(input, "size", { name: "size", write: exactSize }, ["64 B", "4 KiB"]).transform((written, context) => {
    if (adviceOnRate !== undefined && /\/|ps$/.test(String(written))) {
      context.addIssue(`expected a size, found the rate ${show(written)}; ${adviceOnRate}`);
      return z.NEVER;
    }
    const bytes = quantity(parseSize, written, context);
    if (bytes < min || bytes > max) {
      context.addIssue(`expected a size from ${min} B to ${max} B, found ${show(written)}`);
    }
    return bytes;
  });
}

/** Bits per second, more than none; Infinity when `unlimited`. */
export const rate = once(() => {
  const input = z.string(expected('a rate with its unit such as "1 Gbit/s", or unlimited', "rate"));
  const notation = { name: "rate", write: exactRate, unlimited: "unlimited" };
  return noted(input, "rate", notation, ["1 Gbit/s", "unlimited"]).transform((written, context) => {
    if (written === "unlimited") return Number.POSITIVE_INFINITY;
    const bitsPerSecond = quantity(parseRate, written, context);
    if (bitsPerSecond < 1) context.addIssue("expected a rate of at least 1 bit/s");
    return bitsPerSecond;
  });
});

/** Metres per second. */
export const speed = once(() =>
  z.string(expected('a speed with its unit such as "200 km/ms"')).transform((written, context) => {
    const metresPerSecond = quantity(parseSpeed, written, context);
    // Nothing is faster than light, and what is slower than sound is another unit than was meant.
    if (metresPerSecond < 1e3 || metresPerSecond > 299_792_458) {
      context.addIssue(`expected a speed from 1 km/s to that of light, 299.792458 km/ms, found ${show(written)}`);
    }
    return metresPerSecond;
  }),
);

/** Bytes per second. */
export const byteRate = once(() => {
  const input = textOrZero('a rate with its unit such as "3 KiB/s"', "byte rate");
  return noted(input, "byte rate", { name: "rate", write: (rate) => `${exactSize(rate)}/s` }, ["3 KiB/s"]).transform(
    (written, context) => quantity(parseByteRate, written, context),
  );
});

export const anyNumber = once(() => z.number(expected("a number without a unit")));

/** A number without a unit that is not negative. */
export const nonNegative = once(() => {
  const error = expected("a number of at least 0, without a unit");
  return z.number(error).min(0, error);
});

/** A share from 0 to 1, written as a percentage. */
export const share = once(() => {
  const input = textOrZero('a percentage such as "10 %"', "fraction");
  return noted(input, "fraction", { name: "percentage", write: exactPercent }, ["10 %"]).transform(
    (written, context) => {
      const fraction = quantity(parseFraction, written, context);
      if (fraction > 1) context.addIssue(`expected at most 100 %, found ${show(written)}`);
      return fraction;
    },
  );
});

/** The item schema of each list, for the outline: zod itself sees only a list of unknown values. */
export const itemsOf = new WeakMap<z.ZodType, z.ZodType>();

/** An interface, so that .d.ts files refer to it by name: expanded, items with a catch-all key do not compile. */
export interface ListOf<Item extends z.ZodType> extends z.ZodType<z.output<Item>[], z.input<Item>[]> {}

/** A list whose check stops at `maxMistakes`. `z.array` alone would collect them all, at a kilobyte each. */
export function listOf<Item extends z.ZodType>(item: Item, what: string, min = 0): ListOf<Item> {
  const isItem = (input: unknown) => isMapping(input) && item.safeParse(input).success;
  const written = z
    .array(z.unknown() as z.ZodType<unknown> as z.ZodType<unknown, z.input<Item>>, {
      error: ({ input }) => found(what, input) + (isItem(input) ? "; a list with one item is written [{ … }]" : ""),
    })
    .min(min, { error: ({ input }) => `expected ${what} with at least ${min}, found ${(input as unknown[]).length}` });
  itemsOf.set(written, item);
  const batch = z.array(item);
  return written.transform((values, context) => {
    const items: z.output<Item>[] = [];
    for (let first = 0; first < values.length && context.issues.length < maxMistakes; first += batchLength) {
      const result = batch.safeParse(values.slice(first, first + batchLength), uncompiled);
      if (result.success) items.push(...result.data);
      for (const issue of result.error?.issues ?? []) {
        const path = issue.path.with(0, first + Number(issue.path[0]));
        context.issues.push({ ...issue, path, input: values } as z.core.$ZodRawIssue);
      }
    }
    return items;
  });
}

/** Items are checked in batches, because a call to zod costs more than checking a short item. */
const batchLength = 100;

/** Most commands check one scenario, which takes less time than compiling the schema. */
export const uncompiled = { jitless: true };

/**
 * A mapping with these keys and no others. An issue about unknown keys has one line of message for each; `misplaced`
 * says it of keys that a reader may well look for here. A bare value is taken to be meant for `mainKey`.
 */
export function mapping<Shape extends z.ZodRawShape>(
  shape: Shape,
  misplaced: { get(key: string): string | undefined } = new Map(),
  mainKey: string = Object.keys(shape)[0] ?? "",
) {
  const known = Object.keys(shape);
  return z.strictObject(shape, {
    error: (issue) =>
      issue.code === "unrecognized_keys"
        ? issue.keys.map((key) => misplaced.get(key) ?? unknownKey(key, known)).join("\n")
        : found(`a mapping with keys such as ${show(mainKey)}`, issue.input) + asMapping(issue.input, mainKey, shape),
  });
}

/** `; did you mean { max: 3 s }?` for a value without the key that it belongs to. */
function asMapping(value: unknown, key: string, shape: z.ZodRawShape): string {
  const field = shape[key] as z.ZodType | undefined;
  const isPlain = typeof value === "number" || (typeof value === "string" && /^[\w .%/-]{1,40}$/.test(value));
  return isPlain && field?.safeParse(value).success ? `; did you mean { ${key}: ${value} }?` : "";
}

/** A mapping with these keys, which need not be there, and any others, whose values are all of one kind. */
export function mappingAndMore<Shape extends z.ZodRawShape, More extends z.ZodType>(shape: Shape, more: More) {
  return z.object(shape, expected(`a mapping with keys such as ${show(Object.keys(shape)[0])}`)).catchall(more);
}

/** The forms of a field that has several. */
export interface Forms {
  readonly forms: Readonly<Record<string, z.ZodType>>;
  readonly pick: Pick;
}

/** Tells from a value which form was meant, or says what was expected when it was none of them. */
type Pick<Name extends string = string> = (
  value: unknown,
) => Name | { readonly expected: string; readonly found?: string };

/** By what such a field takes in, of which zod knows nothing; for those who read the schema as data. */
export const formsOf = new WeakMap<z.ZodType, Forms>();

/** One of several forms. `pick` tells which was meant, so that messages speak of that form alone. */
export function oneOf<const Alternatives extends Record<string, z.ZodType>>(
  forms: Alternatives,
  pick: Pick<keyof Alternatives & string>,
) {
  type Form = Alternatives[keyof Alternatives & string];
  type Output = z.output<Form>;
  // Anything may be written; what may be written without a mistake are the forms.
  const written = z.unknown() as z.ZodType<unknown> as z.ZodType<unknown, z.input<Form>>;
  formsOf.set(written, { forms, pick });
  return written.transform((value, context): Output => {
    const form = pick(value);
    if (typeof form !== "string") {
      const message =
        form.found === undefined ? found(form.expected, value) : `expected ${form.expected}, found ${form.found}`;
      context.addIssue(message + misspeltKey(value, Object.values(forms)));
      return z.NEVER;
    }
    const result = assertDefined<z.ZodType>(forms[form]).safeParse(value, uncompiled);
    if (result.success) return result.data as Output;
    for (const issue of result.error.issues) context.issues.push({ ...issue, input: value } as z.core.$ZodRawIssue);
    return z.NEVER;
  });
}

/** One item, or a list of them. `what` and `min` are those of the list. */
export function oneOrList<Item extends z.ZodType>(item: Item, what: string, min = 1) {
  return oneOf({ one: item, several: listOf(item, what, min) }, (value) => (Array.isArray(value) ? "several" : "one"));
}

/** For the end of a message about a mapping that is none of the forms: the key that was most likely meant. */
function misspeltKey(value: unknown, forms: readonly z.ZodType[]): string {
  const known = forms.flatMap((form) => (form instanceof z.ZodObject ? Object.keys(form.shape) : []));
  const unknown = isMapping(value) ? Object.keys(value).filter((key) => !known.includes(key)) : [];
  const near = unknown.flatMap((key) => nearestName(key, known) ?? []);
  return near.length === 0 ? "" : `; did you mean ${show(near[0])}?`;
}

/** A mapping with any keys, whose values are all of one kind. */
export function anyKeys<Value extends z.ZodType>(value: Value, what: string) {
  return z.record(z.string(), value, expected(what));
}

/**
 * One of several mappings. Each has a required key that no other has. `others` says what was meant by keys that people
 * use instead.
 */
export function oneKind<const Kinds extends Record<string, z.ZodType>>(
  kinds: Kinds,
  others: ReadonlyMap<string, string> = new Map(),
) {
  const keys = Object.keys(kinds) as (keyof Kinds & string)[];
  return oneOf(kinds, (value) => {
    const [written, second] = keys.filter((key) => hasKey(value, key));
    if (written !== undefined && second !== undefined) {
      return { expected: `either ${show(written)} or ${show(second)}`, found: "both; they are two items of the list" };
    }
    if (written !== undefined) return written;
    // A misspelt key still tells which kind was meant, whose message will then name it.
    const meant = isMapping(value) ? Object.keys(value).map((key) => nearestName(key, keys)) : [];
    const misspelt = meant.find((key) => key !== undefined) as (keyof Kinds & string) | undefined;
    const other = isMapping(value) ? Object.keys(value).find((key) => others.has(key.toLowerCase())) : undefined;
    if (other !== undefined) return { expected: assertDefined(others.get(other.toLowerCase())), found: show(other) };
    const expected = `a mapping with the key ${list(keys)}`;
    return misspelt ?? (isMapping(value) ? { expected, found: "none of them" } : { expected });
  });
}

export function hasKey(value: unknown, key: string): boolean {
  return isMapping(value) && Object.hasOwn(value, key);
}

export function isMapping(value: unknown): value is object {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** `a, b or c` */
function list(words: readonly string[]): string {
  const head = words.slice(0, -1).join(", ");
  return head === "" ? words.join() : `${head} or ${words.at(-1)}`;
}

function unknownKey(key: string, known: readonly string[]): string {
  const [section, ...rest] = key.split(".");
  // Names of metrics have dots of their own.
  const isDottedName = known.some((name) => name.startsWith(`${section}.`));
  if (section !== undefined && rest.length > 0 && known.includes(section) && !isDottedName) {
    const nested = rest.reduceRight((inner, step) => `{ ${step}: ${inner} }`, "…");
    return `unknown key ${show(key)}; in a file it is written ${section}: ${nested}`;
  }
  // At the top, in `cluster` and in `network`.
  const isAboutTopology = ["cluster", "overlay", "sites"].some((name) => known.includes(name));
  if (isAboutTopology && /^(topology|topologies|overlay)$/i.test(key) && !known.includes(key.toLowerCase()))
    return `unknown key ${show(key)}; ${topologies}`;
  const [meant] = synonymsAmong(key, known);
  if (meant !== undefined) return `unknown key ${show(key)}; ${messageMarks.suggestion} ${show(meant)}?`;
  return `unknown key ${show(key)}${suggestion(key, known)}`;
}

const topologies =
  'a topology is one of three things: the gossip connections, as in "cluster: { overlay: ring }"; the join lists from which nodes find their own peers, as in "cluster: { join: ring }"; or the network between sites, as in "network: { sites: { generate: ring, count: 9, latency: 5 ms } }"';

/** The fields that this key may stand for. */
export function synonymsOf(key: string): readonly string[] {
  return otherWords.get(key.toLowerCase()) ?? [];
}

/** Those that a mapping has. Only in the cluster and its groups is `nodes` a count: elsewhere, `nodes: 3` is node 3. */
function synonymsAmong(key: string, known: readonly string[]): string[] {
  return synonymsOf(key).filter((name) => known.includes(name) && (name !== "nodes" || known.includes("locality")));
}

/** What people write for keys that are called something else; the first that a mapping has is meant. */
const otherWords: ReadonlyMap<string, readonly string[]> = new Map([
  ["duration", ["for", "restart"]],
  ["for", ["restart"]],
  ["downtime", ["restart"]],
  ["time", ["at"]],
  ["start", ["at"]],
  ["after", ["at"]],
  ["count", ["nodes"]],
  ["size", ["nodes"]],
  ["members", ["nodes"]],
  ["servers", ["nodes"]],
  ["regions", ["names"]],
  ["datacenters", ["names"]],
  ["delay", ["latency"]],
  ["bandwidth", ["rate"]],
  ["runtime", ["duration"]],
  ["gossip", ["protocol"]],
  ["version", ["preset"]],
  ["release", ["preset"]],
  ["failures", ["faults"]],
  ["chaos", ["faults"]],
  ["assertions", ["expect"]],
  ["checks", ["expect"]],
  ["bytes", ["size"]],
  ["payload", ["size"]],
  ["replicationfactor", ["rangeReplicas"]],
  ["interval", ["every"]],
  ["period", ["every"]],
  ["vary", ["sweep"]],
  ["name", ["preset"]],
  ["type", ["preset", "kind"]],
  ["runs", ["seeds"]],
  ["repeat", ["seeds"]],
  ["packetloss", ["loss"]],
  ["packet_loss", ["loss"]],
  ["fanout", ["gossipNodes"]],
]);

/** `kind` is what a number without a unit may have been meant to be. */
function expected(what: string, kind?: QuantityKind) {
  return {
    error: ({ input }: { readonly input?: unknown }) =>
      found(what, input) + (kind !== undefined && typeof input === "number" ? unitHint(kind, input) : ""),
  };
}

function found(what: string, value: unknown): string {
  return value === undefined ? `expected ${what}` : `expected ${what}, found ${show(value)}`;
}

/** A field of quantities, with what it is called and looks like for those who read the schema as data. */
function noted<Field extends z.ZodType>(
  field: Field,
  kind: QuantityKind,
  notation: Notation,
  examples: string[],
): Field {
  const { name, unlimited: word } = notation;
  const number = "\\+?(\\d+(\\.\\d*)?|\\.\\d+)([eE][+-]?\\d+)?";
  const single = `\\s*${number}\\s*(${unitNames(kind).join("|")})\\s*`;
  const quantity = kind === "duration" ? `(${single}|\\s*(${durationPart}\\s*)+)` : single;
  const looks =
    word === undefined
      ? { title: name, pattern: `^${quantity}$` }
      : { title: `${name} or ${word}`, pattern: `^(${quantity}|${word})$` };
  const described = field.meta({ ...looks, examples });
  notations.add(described, notation);
  return described;
}

function quantity(parse: (text: string) => number, written: string | 0, context: z.RefinementCtx): number {
  if (written === 0) return 0;
  try {
    return parse(written);
  } catch (error) {
    if (!(error instanceof QuantityError)) throw error;
    context.addIssue(error.message);
    return z.NEVER;
  }
}

/** A long description. The manual's reference shows its first paragraph, and the JSON Schema all of them. */
export function paragraphs(...texts: readonly string[]): string {
  return texts.join("\n\n");
}
