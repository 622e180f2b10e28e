import { createHash } from "node:crypto";
import { readLayers, type ScenarioSource } from "../../../scenario/layers.ts";
import { readStudy, type Study } from "../../../scenario/sweep/study.ts";
import { plainValue } from "../../../scenario/written.ts";

/**
 * Reads a study. The digest covers the values that are written, in any order, and the tables that they name. It is stored in journals, so its definition is part of
 * their format.
 */
export function readWithDigest(source: ScenarioSource): { readonly study: Study; readonly digest: string } {
  const texts = new Map<string, string>();
  const read = (path: string) => {
    const text = texts.get(path) ?? source.read(path);
    texts.set(path, text);
    return text;
  };
  const { entries } = readLayers({ ...source, read });
  const layers = new Set(texts.keys());
  const study = readStudy({ ...source, read });
  const settings = [...entries].filter(([key]) => !decidesNothing.includes(key));
  const tables = [...texts].filter(([path]) => !layers.has(path)).map(([, text]) => text.replaceAll("\r\n", "\n"));
  const written = [Object.fromEntries(settings.map(([key, { value }]) => [key, plainValue(value)])), tables.sort()];
  return { study, digest: createHash("sha256").update(JSON.stringify(written, sortedKeys)).digest("hex").slice(0, 16) };
}

/** For a run whose point and seed are given. */
const decidesNothing = ["name", "description", "seed", "seeds", "expect", "baseline", "sweep", "explore", "tune"];

function sortedKeys(_: string, value: unknown): unknown {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)));
}
