import { join } from "node:path";
import { API, type Checker, type Project, SignatureKind, SymbolFlags, type Type } from "typescript/unstable/sync";

/** The members of a union (any other type has one), and the indexes of its parts, such as `.verdict`. */
type TypeNode = [members: string[], parts: Record<string, number>];

/** The structure of a package's types, without their internal names. The parts of node 0 are the exports. */
export type TypeGraph = TypeNode[];

/** `entries` maps a prefix for the names of exports to a file. Paths are relative to `folder`. */
export function typeGraph(folder: string, entries: Record<string, string>): TypeGraph {
  const api = new API({ cwd: folder });
  try {
    const project = api.updateSnapshot({ openProjects: [join(folder, "tsconfig.json")] }).getProjects()[0]!;
    const graph: TypeGraph = [[[], {}]];
    const indexes = new Map<string, number>();
    const add = (types: Type[]): number => {
      const members = [...new Set(types.flatMap((type) => (type.isUnionType() ? type.getTypes() : [type])))];
      const id = String(members.map((type) => type.id).sort());
      if (!indexes.has(id)) {
        const node: TypeNode = [[...new Set(members.map((type) => nameOf(project.checker, type)))].sort(), {}];
        indexes.set(id, graph.push(node) - 1);
        // The variants of a union are merged, so a new variant shows as a new member of its discriminant.
        const parts = members.flatMap((type) => partsOf(project, type));
        for (const [name] of parts) node[1][name] ??= add(parts.filter(([n]) => n === name).map(([, type]) => type));
      }
      return indexes.get(id)!;
    };
    for (const [prefix, file] of Object.entries(entries))
      for (const [name, type] of exportsOf(project, join(folder, file))) graph[0]![1][prefix + name] = add([type]);
    return graph;
  } finally {
    api.close();
  }
}

type Part = [name: string, type: Type];

function* exportsOf({ checker, program }: Project, file: string): Generator<Part> {
  for (const named of checker.getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)!)!)) {
    const symbol = named.flags & SymbolFlags.Alias ? checker.getAliasedSymbol(named) : named;
    if (symbol.flags & SymbolFlags.Value) yield [named.name, checker.getTypeOfSymbol(symbol)!];
    if (symbol.flags & SymbolFlags.Type) yield [`type ${named.name}`, checker.getDeclaredTypeOfSymbol(symbol)];
  }
}

function nameOf(checker: Checker, type: Type): string {
  if (type.isStringLiteralType()) return `'${type.value}'`;
  if (type.isIntrinsicType() || type.isLiteralType() || type.isTemplateLiteralType()) return checker.typeToString(type);
  return type.isObjectType() || type.isIntersectionType() ? "object" : "generic";
}

function partsOf(project: Project, type: Type): Part[] {
  const { checker } = project;
  if (type.isIntersectionType() ? type.getTypes().some((one) => one.isIntrinsicType()) : !type.isObjectType())
    return [];
  const isBuiltIn = type.getSymbol()?.declarations[0]?.path.includes("/node_modules/") ?? true;
  if (isBuiltIn && type.isTypeReference()) return checker.getTypeArguments(type).map((inner, at) => [`<${at}>`, inner]);
  const properties = checker.getPropertiesOfType(type).filter(({ name }) => !/^(__)?[#@]/.test(name));
  const signatures = [SignatureKind.Call, SignatureKind.Construct].flatMap((kind) =>
    checker.getSignaturesOfType(type, kind),
  );
  return [
    ...checker.getTypeOfSymbol(properties).map((inner, at): Part => [`.${properties[at]!.name}`, inner!]),
    ...checker.getIndexInfosOfType(type).map(({ valueType }): Part => [".*", valueType]),
    ...signatures.flatMap((signature): Part[] => [
      ["()", checker.getReturnTypeOfSignature(signature)!],
      ...checker.getTypeOfSymbol(signature.getParameters()).map((inner, at): Part => [`(argument ${at + 1})`, inner!]),
    ]),
  ];
}

/**
 * What would stop a program of the release from compiling. No part or union member may go. A union that programs
 * receive may not grow either, since they switch over it. `implemented` names the exported types that programs pass in
 * through a module, so that no signature shows their direction.
 */
export function typeBreaks(released: TypeGraph, present: TypeGraph, implemented: readonly string[] = []): string[] {
  const breaks = new Map<string, string>();
  const seen = new Set<string>();
  // The direction is 1 towards the program, -1 from it, and 0 for a type's name alone.
  const queue = [{ path: "", before: 0, after: 0, direction: 1 }];
  for (const { path, before, after, direction } of queue) {
    if (seen.has(`${before} ${after} ${direction}`)) continue;
    seen.add(`${before} ${after} ${direction}`);
    const report = (what: string) => {
      if (!breaks.has(`${before} ${what}`)) breaks.set(`${before} ${what}`, `${path || "the package"} ${what}`);
    };
    const [[had, oldParts], [has, parts]] = [released[before]!, present[after]!];
    for (const member of had) if (!has.includes(member)) report(`lost ${member}`);
    for (const member of has) if (direction > 0 && !had.includes(member)) report(`gained ${member}`);
    for (const [name, part] of Object.entries(oldParts)) {
      const turn = name.startsWith("(argument") || implemented.includes(name) ? -1 : /\btype /.test(name) ? 0 : 1;
      if (parts[name] === undefined) report(`lost ${name}`);
      else queue.push({ path: path + name, before: part, after: parts[name], direction: direction * turn });
    }
  }
  return [...breaks.values()];
}
