// Guesses whose value has to change along with its key. Each yields whole scenarios, or none if it does not apply.

import { tablesIn } from "../sites/latencies/nested.ts";
import type { FieldPath } from "../written.ts";
import { moved, plainAt, replacedAt } from "./edit.ts";

/** Latencies by pair, in any shape that a JSON file of them may have. */
export function asLatencyTable(whole: unknown, path: FieldPath): unknown[] {
  const key = String(path.at(-1));
  const isOfSites = ["", "network", "network,sites"].includes(path.slice(0, -1).join());
  if (!isOfSites || !/^(?:latenc|delay|rtt|ping|matrix|table|pairs)/i.test(key)) return [];
  const rest = replacedAt(whole, path, undefined);
  const sites = plainAt(rest, ["network", "sites"]);
  const { names = [], ...others } = Array.isArray(sites) ? { names: sites } : Object(sites);
  const listed = [names].flat().filter((name) => typeof name === "string");
  const [found, another] = tablesIn(plainAt(whole, path), listed);
  if (found === undefined || another !== undefined || !listed.every((name) => found.cells.flat().includes(name)))
    return [];
  const table = found.cells.map((row) => `${row.join(", ")}\n`).join("");
  const values = /^(?:latenc|delay)/i.test(key) ? "one-way" : "round-trip";
  return [replacedAt(rest, ["network", "sites"], { values, ...others, table })];
}

/** `regions: [eu, us]` or `zones: 3`, in the cluster or the network. */
export function asSiteNames(whole: unknown, path: FieldPath): unknown[] {
  const [, word] = /^(?:cluster,|network,(?:sites,)?)?(region|zone|datacenter|dc|site)s$/.exec(path.join()) ?? [];
  const value = plainAt(whole, path);
  const isCount = typeof value === "number" && Number.isInteger(value) && value <= maxNamedSites;
  const names = isCount ? Array.from({ length: value }, (_, index) => `${word}-${index + 1}`) : value;
  if (word === undefined || !Array.isArray(names)) return [];
  return moved(replacedAt(whole, path, names), path, ["network", "sites", "names"]);
}

/** More names would not fit on a line. */
const maxNamedSites = 10;

/** `rate: 10/s` is `every: 100 ms`. */
export function asInterval(whole: unknown, path: FieldPath): unknown[] {
  const parent = path.slice(0, -1);
  if (!/^(?:rate|frequency|qps|rps)$/.test(`${path.at(-1)}`) || path[0] !== "workload") return [];
  const value = plainAt(whole, path);
  const written = typeof value === "object" ? "" : `${value}`;
  const [, count, perMinute] = /^([\d.]+) ?(?:hz|(?:\/|per) ?(?:s|sec|second|(min|minute)))?$/i.exec(written) ?? [];
  if (!(Number(count) > 0)) return [];
  const milliseconds = Number(((perMinute ? 60_000 : 1000) / Number(count)).toFixed(3));
  return moved(replacedAt(whole, path, `${milliseconds} ms`), path, [...parent, "every"]);
}

/** `size: 100` is in bytes, and `burst: 400` is that many updates at once. */
export function ofBareNumber(whole: unknown, path: FieldPath, count: number): unknown[] {
  if (path.at(-1) === "size") return [replacedAt(whole, path, `${count} B`)];
  return path.at(-1) === "burst" ? [replacedAt(whole, path, { count, spacing: "0 s" })] : [];
}
