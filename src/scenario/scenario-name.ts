/** The name of a scenario that is kept in this file or folder; `otherwise` if the path has no usable character. */
export function scenarioName(path: string, otherwise = "cluster"): string {
  const stem = (path.split(/[\\/]/).findLast(Boolean) ?? "")
    .replace(/(?<=.)\.[^.]*$/, "")
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^-|-$/g, "")
    .slice(0, 100);
  return stem === "" ? otherwise : stem;
}
