/**
 * A value in flow YAML as a label: `{ kind: tree, children: 3 }` is "tree, children 3", and `{ file: a.gml }` "a.gml".
 * Unlike `valueTitle`, it names series in CSV files and in `charts`, and must not change.
 */
export function formatLevel(yaml: string): string {
  const [, fields] = /^\{ (?:kind|file): ([^{}[\]"']+) \}$/.exec(yaml) ?? [];
  return fields?.replaceAll(": ", " ") ?? yaml;
}
