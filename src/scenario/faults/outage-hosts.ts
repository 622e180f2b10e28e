import { type NodeNames, nodeIdIn } from "../cluster/node-names.ts";
import { messageMarks } from "../message-marks.ts";
import { mayBeSlip, nearestName } from "../nearest-name.ts";
import { nodeNumberIn, nodeOrder } from "../overlay/file/node-ids.ts";
import { matchNames } from "../overlay/file/site-match.ts";
import { nameFinder, plainName } from "../spelling.ts";
import { show } from "../written.ts";

/**
 * The names in a cell, which may list several. A name may also have spaces or a comma of its own, as "Web server 1" and
 * "Paris, FR" do, so words are set apart only if each is a name: by its form, in the scenario, or in one of the `cells`.
 */
export function namesInCell(cell: string, cells: ReadonlySet<string>, names: NodeNames): string[] {
  const isKnown = (text: string) => typeof names.seek(text) !== "string";
  const isName = (word: string) =>
    /^[\w.:-]*[\d.-][\w.:-]*$/.test(word) || (word !== cell && cells.has(word)) || isKnown(word);
  if (!/[\s,;|]|^\[/.test(cell) || isKnown(cell)) return [cell];
  const split = (text: string, separator: RegExp) => text.split(separator).flatMap((each) => each.trim() || []);
  const list = cell.replace(/^\[(.*)\]$/, (_, inside) => inside.replace(/['"]/g, ""));
  return split(list, /[;|\n]/).flatMap((part) => {
    const [items, words] = [split(part, /,/), split(part, /[\s,]/)];
    if (items.every((item) => /^[^\s\p{Lu}[\]]+$/u.test(item) || isName(item))) return items;
    return words.every(isName) ? words : part;
  });
}

/**
 * Gives the hosts of a log to nodes as the names of a graph are: `node-3` is node 3, and other names take nodes in
 * alphabetical order, within their site or group if all are named after one. There are none if the scenario knows any
 * of the names, or names its nodes itself.
 */
export function nodesOfHosts(cells: readonly string[], names: NodeNames): Hosts {
  const spellings = [...new Set(cells)].filter((cell) => cell !== "");
  const known = names.known.filter((name) => name !== "all");
  const knownIndex = nameFinder(known);
  // A misspelt site is no host.
  const isHost = (name: string) =>
    nodeIdIn(name) === undefined &&
    knownIndex(name) < 0 &&
    `${names.seek(name)}`.startsWith(messageMarks.unknownName) &&
    nearestName(name, names.known, mayBeSlip) === undefined;
  if (names.ofGraph.some((name) => !/^\d+$/.test(name)) || !spellings.every(isHost)) return new Map();
  const numbers = spellings.map(nodeNumberIn);
  const first = numbers.includes(0) ? 0 : 1;
  if (!numbers.some(Number.isNaN)) return new Map(spellings.map((name) => [name, nodeNumberIn(name) + 1 - first]));
  const hosts = nodeOrder({ names: spellings, labels: new Map() }).map((index) => spellings[index] ?? "");
  const homes = matchNames(hosts, known);
  const taken = new Map<string, number>();
  const used = new Set<number>();
  return new Map<string, number | string>(
    hosts.map((host, index) => {
      const home = homes.includes(-1) ? "all" : (known[homes[index] ?? 0] ?? "all");
      const pool = names.seek(home);
      if (typeof pool === "string") return [host, pool];
      const node = taken.get(plainName(host)) ?? pool.find((id) => !used.has(id));
      const where = home === "all" ? "the cluster" : show(home);
      if (node === undefined) return [host, `no node is left for the host ${show(host)}: ${where} has ${pool.length}`];
      taken.set(plainName(host), node);
      used.add(node);
      return [host, node];
    }),
  );
}

/** Each spelling of a host, with its node or with what is wrong. */
type Hosts = ReadonlyMap<string, number | string>;

/** Finds the nodes of a host, an id or a name, or says what is wrong. */
export function nodeFinder(hosts: Hosts, names: NodeNames): (text: string) => readonly number[] | string {
  // Files are joined by name, so beside a graph that numbers its nodes in its own way, a number is no id.
  const hasNumberedGraph = names.ofGraph.some((name) => /^\d+$/.test(name));
  const knownIndex = nameFinder(names.known);
  return (written) => {
    // A log may spell a site or group in its own way, as "eu-west-1b" or "EU-A".
    const text = names.ofGraph.includes(written) ? written : (names.known[knownIndex(written)] ?? written);
    const [id, host] = [nodeIdIn(text), hosts.get(written)];
    const isName =
      id === undefined || names.ofGraph.includes(text) || (!/^\d/.test(text) && names.known.includes(text));
    return typeof host === "string" ? host : names.seek(host ?? (isName ? text : hasNumberedGraph ? String(id) : id));
  };
}
