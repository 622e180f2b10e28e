import { isPath, outlinesAt } from "./outline.ts";
import type { Written, WrittenMapping } from "./written.ts";
import { documentOf, type Printed } from "./yaml-text.ts";

/**
 * The text of a scenario file with only the given fields, after these lines of comment. `pathOf` says how the file
 * names another one, given its path as it was written and the file that it was written in.
 */
export function writeScenario(
  tree: WrittenMapping,
  { comment, pathOf }: { readonly comment: readonly string[]; readonly pathOf: (path: string, file: string) => string },
): string {
  const printed = (node: Written, path: readonly string[]): Printed => {
    const origin = null;
    if (node.kind === "list")
      return { value: node.items.map((item, index) => printed(item, [...path, `${index}`])), origin };
    if (node.kind === "mapping") return { value: sections(node, path), origin };
    const { value, place } = node;
    const namesFile = typeof value === "string" && outlinesAt(path).some(isPath);
    return { value: namesFile ? pathOf(value, place.line === 0 ? "" : place.file) : value, origin };
  };
  const sections = ({ entries }: WrittenMapping, path: readonly string[]): ReadonlyMap<string, Printed> =>
    new Map([...entries].map(([key, { value }]) => [key, printed(value, [...path, key])]));
  return documentOf(sections(tree, []), comment);
}
