import { isMapping } from "../fields.ts";
import type { FieldPath } from "../written.ts";

export function plainAt(whole: unknown, path: FieldPath): unknown {
  return path.reduce((inner, step) => (Object.hasOwn(Object(inner), step) ? Object(inner)[step] : undefined), whole);
}

/** A copy with `value` at the path, or without that key if it is undefined. */
export function replacedAt(whole: unknown, [step, ...rest]: FieldPath, value: unknown): unknown {
  if (step === undefined) return value;
  const inner = replacedAt(plainAt(whole, [step]), rest, value);
  if (Array.isArray(whole)) return whole.map((item, index) => (index === Number(step) ? inner : item));
  const entries = Object.entries({ ...(isMapping(whole) ? whole : {}), [step]: inner });
  return Object.fromEntries(entries.filter(([, each]) => each !== undefined));
}

/** A copy with the value moved, and merged into a mapping that is there. None if that would overwrite anything. */
export function moved(whole: unknown, from: FieldPath, to: FieldPath): unknown[] {
  const value = plainAt(whole, from);
  const rest = replacedAt(whole, from, undefined);
  const parents = to.map((_, length) => plainAt(rest, to.slice(0, length)));
  const canHold = (parent: unknown, depth: number) =>
    parent === undefined || isMapping(parent) || (Array.isArray(parent) && Number(to[depth]) < parent.length);
  if (!parents.every(canHold)) return [];
  const there = plainAt(rest, to);
  if (there === undefined) return [replacedAt(rest, to, value)];
  const canMerge = isMapping(there) && isMapping(value) && !Object.keys(value).some((key) => Object.hasOwn(there, key));
  return canMerge ? [replacedAt(rest, to, { ...there, ...value })] : [];
}
