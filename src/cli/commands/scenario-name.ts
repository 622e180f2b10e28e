import { basename, extname } from "node:path";

/** The name of a scenario that is written to this file or folder. */
export function scenarioName(path: string): string {
  const stem = basename(path, extname(path))
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^-+|-+$/g, "")
    .slice(0, 100);
  return stem === "" ? "cluster" : stem;
}
