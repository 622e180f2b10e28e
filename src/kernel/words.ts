import { formatCount } from "./units.ts";

/** "1 node", "195 nodes". */
export function countOf(count: number, one: string, many = `${one}s`): string {
  return `${formatCount(count)} ${count === 1 ? one : many}`;
}

/** The closing entry of a list cut to `limit` items, such as "and 3 more"; empty if nothing was cut. */
export function andMore({ length }: readonly unknown[], limit: number, suffix = ""): string[] {
  return length > limit ? [`and ${length - limit} more${suffix}`] : [];
}

/** Joins the first `limit` items and counts the rest: "a, b, c and 2 more". */
export function shortList(items: readonly string[], limit: number, suffix = ""): string {
  return [items.slice(0, limit).join(", "), ...andMore(items, limit, suffix)].join(" ");
}

/** Joins the first `limit` items and hints at the rest: "a, b, c, …". */
export function elidedList(items: readonly (string | number)[], limit: number, separator = ", "): string {
  return (items.length > limit ? [...items.slice(0, limit), "…"] : items).join(separator);
}

/** "a, b and c"; of many items, the first three. */
export function andList(items: readonly string[]): string {
  if (items.length > 4 || items.length < 2) return shortList(items, 3);
  return `${items.slice(0, -1).join(", ")} and ${items.at(-1)}`;
}
