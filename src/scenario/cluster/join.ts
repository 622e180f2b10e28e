import { countOf } from "../../kernel/words.ts";
import { messageMarks } from "../message-marks.ts";
import type { ReadFileAt } from "../named-file.ts";
import type { Problems } from "../problems.ts";
import { indexOfName, nameFinder } from "../spelling.ts";
import { called, HeadedTable, type TableKind } from "../table/headed-table.ts";
import { failAt, type TableRow } from "../table/rows.ts";
import { show } from "../written.ts";
import { type NodeNames, nodeIdIn } from "./node-names.ts";
import type { DeclaredCluster } from "./schema.ts";
import type { Join, NodePlace } from "./settings.ts";

const path = ["cluster", "join"];

/** The nodes that each node knows at its start. */
export function resolveJoin(
  join: DeclaredCluster["join"],
  nodes: readonly NodePlace[],
  names: NodeNames,
  readFileAt: ReadFileAt,
  problems: Problems,
): Join {
  const count = nodes.length;
  if (join === "first") return { kind: "nodes", nodes: [1] };
  if (join === "ring" || join === "line") return { kind: join };
  if ("first" in join) {
    if (join.first > count) problems.add([...path, "first"], `there are ${count} nodes, found ${join.first}`);
    return { kind: "nodes", nodes: Array.from({ length: join.first }, (_, index) => index + 1) };
  }
  if ("dns" in join) {
    const dns = join.dns === "all" ? count : Math.min(join.dns, count);
    return { kind: "nodes", nodes: Array.from({ length: dns }, (_, index) => index + 1), dns };
  }
  if ("random" in join) {
    if (join.random >= count) {
      const most = `a node can know ${count - 1} others of ${count} nodes`;
      problems.add([...path, "random"], `${most}, found ${join.random}`);
    }
    return { kind: "random", count: join.random };
  }
  if ("nodes" in join) return knownToAll(join.nodes, count, problems);
  const lists = "lists" in join ? writtenLists(join.lists, names, problems) : listsInFile(readFileAt, names);
  problems.throwIfAny();
  const known = listsOfNodes(lists, nodes, names);
  problems.throwIfAny();
  checkNobodyIsAlone(known, "lists" in join ? "lists" : "file", problems);
  return { kind: "lists", lists: known };
}

function knownToAll(nodes: readonly number[], count: number, problems: Problems): Join {
  const seen = new Set<number>();
  for (const [index, id] of nodes.entries()) {
    if (id > count) problems.add([...path, "nodes", index], `${messageMarks.unknownNode} ${id}; ids are 1 to ${count}`);
    if (seen.has(id)) problems.add([...path, "nodes", index], `duplicate node ${id}`);
    seen.add(id);
  }
  return { kind: "nodes", nodes };
}

/** The list for the nodes of one name. */
interface List {
  readonly name: string | number;
  /** Node ids. */
  readonly who: readonly number[];
  readonly knows: readonly number[];
  /** Reports the mistake at the place of the list. */
  readonly fail: (problem: string) => void;
}

function writtenLists(
  lists: Readonly<Record<string, readonly (string | number)[]>>,
  names: NodeNames,
  problems: Problems,
): List[] {
  return Object.entries(lists).map(([key, knows]) => {
    const at = [...path, "lists", key];
    const name = asName(key);
    return {
      name,
      who: names.find(name, at),
      knows: names.findAll(knows, at),
      fail: (problem) => problems.add(at, problem),
    };
  });
}

const kind: TableKind<"node" | "knows"> = {
  what: "join lists",
  header: '"node,knows"',
  columns: {
    node: called(/^node$/, /^(?:nodes|node id|from|source)$/),
    knows: called(/^knows$/, /^(?:joins?|join list|seeds?|peers?|to|target)$/),
  },
};

/** Each row of the file is one node (or group, or site) and those that it knows; rows of the same name are one list. */
function listsInFile(readFileAt: ReadFileAt, names: NodeNames): List[] {
  const source = readFileAt([...path, "file"]);
  const table = new HeadedTable(source, kind);
  const find = nameFinder(names.known);
  const nameIn = (text: string) => (/^\d+$/.test(text) ? undefined : names.known[find(text)]) ?? nodeIdIn(text) ?? text;
  const idsOf = (row: TableRow, column: "node" | "knows", text: string) => {
    const ids = names.seek(nameIn(text));
    return typeof ids === "string" ? failAt(row, table.index(column), ids) : ids;
  };
  const found = new Map<string | number, List & { knows: number[] }>();
  for (const row of table.rows()) {
    table.checkLength(row);
    const [own, known] = [table.text(row, "node"), table.text(row, "knows")];
    const name = nameIn(own);
    const fail = (problem: string) => failAt(row, table.index("node"), problem);
    const list = found.getOrInsertComputed(name, () => ({ name, who: idsOf(row, "node", own), knows: [], fail }));
    const several = find(known) >= 0 ? [known] : known.split(/[\s,;]+/).filter((text) => !/^[-–—]?$/.test(text));
    list.knows = [...new Set([...list.knows, ...several.flatMap((text) => idsOf(row, "knows", text))])];
  }
  source.note(`${table.describe()}; ${countOf(found.size, "list")}`, table.remarks());
  return [...found.values()];
}

/** Keys are text; what looks like an id is one. */
export function asName(text: string): string | number {
  return /^\d{1,9}$/.test(text) ? Number(text) : text;
}

/** The most specific list for each node. A copy of a node has its original's, or else knows the original. */
function listsOfNodes(lists: readonly List[], nodes: readonly NodePlace[], names: NodeNames): (readonly number[])[] {
  const own: (List | undefined)[] = new Array(nodes.length).fill(undefined);
  const ranks = new Map(lists.map((list) => [list, precedence(list.name, names)]));
  const rankOf = (list: List | undefined) => (list === undefined ? -1 : (ranks.get(list) ?? -1));
  for (const list of lists) {
    for (const id of list.who) {
      const other = own[id - 1];
      if (rankOf(list) > rankOf(other)) own[id - 1] = list;
      else if (rankOf(list) === rankOf(other)) {
        list.fail(`node ${id} has a list already, that of ${show(other?.name)}`);
        break;
      }
    }
  }
  return nodes.map(({ copyOf }, index) => {
    const list = own[index];
    if (copyOf === undefined || list?.name === index + 1) return list?.knows ?? [];
    const { knows = [] } = own[copyOf - 1] ?? {};
    return knows.length === 0 ? [copyOf] : knows;
  });
}

/** A node before its group or site, these before its region, and that before all. */
function precedence(name: string | number, { known }: NodeNames): number {
  return typeof name === "number" ? 3 : name === "all" ? 0 : indexOfName(known, name) >= 0 ? 2 : 1;
}

/** A node that lists itself is meant to start a cluster; a node that no other one lists was probably forgotten. */
function checkNobodyIsAlone(known: readonly (readonly number[])[], key: string, problems: Problems): void {
  const heardOf = new Set<number>();
  for (const list of known) for (const id of list) heardOf.add(id);
  const alone = known.findIndex((list, index) => list.length === 0 && !heardOf.has(index + 1));
  if (alone >= 0 && known.length > 1) {
    problems.add([...path, key], `node ${alone + 1} knows nobody, and nobody knows it`);
  }
}
