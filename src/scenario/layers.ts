import { readDocument } from "./document.ts";
import { resolvePath } from "./file-path.ts";
import { isUnderOwnMetrics } from "./metrics/own-metrics.ts";
import { withMetricNames } from "./metrics/written-labels.ts";
import { readNamed } from "./named-file.ts";
import { layeredOverlay } from "./overlay/layering.ts";
import { overridePath } from "./override-path.ts";
import { readScenarioDocument } from "./scenario-document.ts";
import { ScenarioError, type SourcePosition } from "./scenario-error.ts";
import { inLongForm, isVarying, longPath } from "./short-forms.ts";
import { type Entry, mapEntry, mappingAt, show, type Written, type WrittenMapping, writtenAt } from "./written.ts";

export interface ScenarioSource {
  /** Path of the scenario file, as messages shall name it. */
  readonly file: string;
  readonly text: string;
  /**
   * Reads another file that the scenario names, given a path resolved against the naming file. Throws an `Error` on
   * failure, named `SystemError` when the operating system is to blame.
   */
  readonly read: (path: string) => string;
  /** `--set` assignments such as `protocol.maxHops=4`, the value being YAML; applied last, in order. */
  readonly overrides?: readonly string[];
}

/**
 * Lays a scenario file over the file it extends, and the overrides over both. Mappings merge key by key, lists and
 * scalars replace; a key with nothing after it (`nodes:` or `nodes: null`) takes away what the layers below say. Throws
 * `ScenarioError`.
 */
export function readLayers(source: ScenarioSource): WrittenMapping {
  return withOverrides(layOverBase(readMapping(source.file, source.text), source.read), source.overrides ?? []);
}

/** Applies `--set` assignments in order. Throws `ScenarioError`. */
export function withOverrides(tree: WrittenMapping, overrides: readonly string[]): WrittenMapping {
  return overrides.reduce(override, tree);
}

/**
 * Lays a mapping over the file that it extends, and that over the one below, if there is any. Throws `ScenarioError`.
 */
export function layOverBase(
  tree: WrittenMapping,
  read: (path: string) => string,
  chain: readonly string[] = [tree.place.file],
): WrittenMapping {
  const reference = tree.entries.get("extends")?.value;
  if (reference === undefined) return tree;
  const { place } = reference;
  if (reference.kind !== "scalar" || typeof reference.value !== "string" || reference.value === "") {
    throw new ScenarioError(place, "extends: expected the path of a scenario file");
  }
  // What is not written in a file means the folder in which the program runs.
  const base = resolvePath(place.line === 0 ? "" : place.file, reference.value);
  if (chain.some((earlier) => resolvePath("", earlier) === base)) {
    throw new ScenarioError(place, `extends: ${[...chain, base].join(" extends ")}, in a circle`);
  }
  const baseTree = layOverBase(readMapping(base, readNamed(read, base, place)), read, [...chain, base]);
  const entries = new Map(tree.entries);
  entries.delete("extends");
  return withOneForm(baseTree, mergeMappings(baseTree, { ...tree, entries }));
}

function readMapping(file: string, text: string): WrittenMapping {
  return asMapping(readScenarioDocument(file, text));
}

/** A scenario is a mapping. Throws `ScenarioError` for anything else. */
export function asMapping(tree: Written): WrittenMapping {
  if (tree.kind === "mapping") return withNestedMetrics(withMetricNames(inLongForm(tree) as WrittenMapping));
  // The file may be anything, even confidential, so its contents are not quoted.
  const found =
    tree.kind === "list"
      ? "a list"
      : tree.value === null
        ? "nothing"
        : `a ${typeof tree.value === "string" ? "text" : typeof tree.value}`;
  throw new ScenarioError(tree.place, `expected a scenario, a mapping with keys such as "name", found ${found}`);
}

/** Merging key by key would mix the forms of a field that has several. */
function withOneForm(before: WrittenMapping, after: WrittenMapping): WrittenMapping {
  return withOneJoin(before, withKeptNetwork(before, withOneOverlay(before, after)));
}

function withOneOverlay(before: WrittenMapping, after: WrittenMapping): WrittenMapping {
  const old = writtenAt(before, ["cluster", "overlay"]);
  return mapEntry(after, "cluster", (cluster) => mapEntry(cluster, "overlay", (merged) => layeredOverlay(old, merged)));
}

/** The forms of `cluster.join` exclude each other, so a later one replaces an earlier one. */
function withOneJoin(before: WrittenMapping, after: WrittenMapping): WrittenMapping {
  const path = ["cluster", "join"];
  const [old, join] = [writtenAt(before, path), writtenAt(after, path)];
  if (old?.kind !== "mapping" || join?.kind !== "mapping") return after;
  const added = [...join.entries].filter(([key]) => !old.entries.has(key));
  const empty = added.filter(([, { value }]) => isNothing(value));
  const stale = [...empty, ...(added.length > empty.length ? old.entries : [])].filter(([key]) =>
    join.entries.has(key),
  );
  const nothing: Written = { kind: "scalar", place: join.place, value: null };
  return stale.reduce((tree, [key]) => assignWithin(tree, [...path, key], nothing, "") as WrittenMapping, after);
}

/** Lets `expect` name every metric with dots, as reports do. */
function withNestedMetrics(tree: WrittenMapping): WrittenMapping {
  const expect = tree.entries.get("expect");
  if (expect?.value.kind !== "mapping") return tree;
  const all = [...expect.value.entries];
  const isDotted = ([name]: [string, Entry]) => isUnderOwnMetrics(name) && name.split(".").length <= maxSteps;
  let value: WrittenMapping = { ...expect.value, entries: new Map(all.filter((entry) => !isDotted(entry))) };
  for (const [name, entry] of all.filter(isDotted)) value = assign(value, name.split("."), entry.value);
  return { ...tree, entries: new Map(tree.entries).set("expect", { ...expect, value }) };
}

function merge(base: Written, over: Written): Written {
  return base.kind === "mapping" && over.kind === "mapping" ? mergeMappings(base, over) : over;
}

function mergeMappings(base: WrittenMapping, over: WrittenMapping): WrittenMapping {
  const entries = new Map(base.entries);
  for (const [key, entry] of over.entries) layEntry(entries, key, entry);
  return { ...over, entries };
}

function layEntry(entries: Map<string, Entry>, key: string, entry: Entry): void {
  const below = entries.get(key);
  if (below === undefined) entries.set(key, entry);
  else if (isNothing(entry.value)) entries.delete(key);
  else entries.set(key, { ...entry, value: merge(below.value, entry.value) });
}

function isNothing(node: Written): boolean {
  return node.kind === "scalar" && node.value === null;
}

/** Prevents a stack overflow for invalid paths. */
const maxSteps = 20;

function override(tree: WrittenMapping, assignment: string): WrittenMapping {
  const place: SourcePosition = { file: `--set ${assignment}`, line: 0, column: 0 };
  const equals = assignment.indexOf("=");
  const path = overridePath(assignment.slice(0, Math.max(0, equals)), tree);
  if (path.includes("")) throw new ScenarioError(place, 'expected an assignment such as "protocol.maxHops=4"');
  if (path.length > maxSteps) throw new ScenarioError(place, `expected a path of at most ${maxSteps} steps`);
  if (path[0] === "extends") throw new ScenarioError(place, "a file can extend another, an assignment cannot");
  const nothing: Written = { kind: "scalar", place, value: null };
  const text = assignment.slice(equals + 1);
  // A shell removes the quotes of the pattern "*" and of a colour, and neither an alias nor a comment makes sense here.
  const isText = text.startsWith("*") || (path[0] === "charts" && text.startsWith("#"));
  // `sweep.cluster.nodes=10,20,40` needs no brackets.
  const isList = isVarying(path.slice(0, -1)) && /^[^[{"']*,/.test(text);
  const value = readDocument(isText ? JSON.stringify(text) : isList ? `[${text}]` : text, () => place) ?? nothing;
  return withNestedMetrics(assign(tree, path, withMetricNames(value, path.join("."))));
}

/** The tree with another value at a path. Throws `ScenarioError` for an item that a list does not have. */
export function assign(tree: WrittenMapping, path: readonly string[], value: Written): WrittenMapping {
  const long = longPath(path, value);
  return withOneForm(tree, assignWithin(tree, long, inLongForm(value, long), "") as WrittenMapping);
}

/** `[a, b]` as `{ a: {}, b: {} }`. */
function namesAsKeys(names: Written): WrittenMapping {
  const empty = mappingAt(names.place);
  const entries = (names.kind === "list" ? names.items : [names]).flatMap((item): [string, Entry][] =>
    item.kind === "scalar" ? [[String(item.value), { keyPlace: item.place, value: empty }]] : [],
  );
  return { ...empty, entries: new Map(entries) };
}

/** `parent` names `node` in messages. */
function assignWithin(node: Written, path: readonly string[], value: Written, parent: string): Written {
  const [step, ...rest] = path;
  if (step === undefined) return merge(node, value);
  const name = parent === "" ? step : `${parent}.${step}`;
  if (parent === "charts.figures" && node.kind !== "mapping")
    return assignWithin(namesAsKeys(node), path, value, parent);
  if (node.kind === "list") {
    const item = /^\d+$/.test(step) ? node.items[Number(step)] : undefined;
    if (item === undefined) {
      const indices = node.items.length === 0 ? "it is empty" : `its items are 0 to ${node.items.length - 1}`;
      throw new ScenarioError(value.place, `${parent} is a list without an item ${show(step)}; ${indices}`);
    }
    return { ...node, items: node.items.with(Number(step), assignWithin(item, rest, value, name)) };
  }
  // As with layers, a mapping replaces a scalar: `cluster.join.random=3` over `join: first`.
  const entries = new Map(node.kind === "mapping" ? node.entries : []);
  const { place } = value;
  const below = entries.get(step);
  if (rest.length === 0) {
    layEntry(entries, step, { keyPlace: place, value });
  } else {
    const inner = assignWithin(below?.value ?? mappingAt(place), rest, value, name);
    entries.set(step, { keyPlace: below?.keyPlace ?? place, value: inner });
  }
  return { kind: "mapping", place: node.kind === "mapping" ? node.place : place, entries };
}

/**
 * A layer that replaces a graph by a shape, as `--set cluster.overlay=ring` does, changes only the connections: a graph
 * that supplied the network goes on doing so, until a layer gives other sites.
 */
function withKeptNetwork(before: WrittenMapping, after: WrittenMapping): WrittenMapping {
  const path = ["network", "sites"];
  const [old, sites] = [writtenAt(before, path), writtenAt(after, path)];
  if (old?.kind === "mapping" && old.entries.has("graph") && sites?.kind === "mapping") {
    const added = [...sites.entries].filter(([key, entry]) => entry !== old.entries.get(key));
    return added.some(([key]) => otherForms.includes(key)) ? withSites(after, sites, added) : after;
  }
  const overlay = writtenAt(before, ["cluster", "overlay"]);
  if (sites !== undefined || overlay?.kind !== "mapping" || !overlay.entries.has("file")) return after;
  if (writtenAt(after, ["cluster", "overlay", "file"]) !== undefined) return after;
  return withSites(
    after,
    overlay,
    [...overlay.entries].map(([key, entry]) => [key === "file" ? "graph" : key, entry]),
  );
}

const otherForms = ["latency", "rtt", "table", "graphml", "generate"];

function withSites(tree: WrittenMapping, { place }: WrittenMapping, entries: [string, Entry][]): WrittenMapping {
  const set = (parent: WrittenMapping, key: string, value: WrittenMapping): WrittenMapping => ({
    ...parent,
    entries: new Map(parent.entries).set(key, { keyPlace: place, value }),
  });
  const network = writtenAt(tree, ["network"]) ?? mappingAt(place);
  if (network.kind !== "mapping") return tree;
  return set(tree, "network", set(network, "sites", mappingAt(place, entries)));
}
