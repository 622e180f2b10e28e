import { assertDefined } from "../kernel/assert.ts";
import { startDefaults } from "./cluster/cluster.ts";
import { libraryDefaultsAt } from "./cockroach/library-defaults.ts";
import { defaultsOf } from "./context.ts";
import { defaults } from "./defaults.ts";
import { writtenValue } from "./definition.ts";
import { resolvePath } from "./file-path.ts";
import { assign, readLayers, type ScenarioSource } from "./layers.ts";
import { listedTwin } from "./metrics/timed-shares.ts";
import { isPath, type Outline, outlinesAt, scenarioOutline } from "./outline.ts";
import { overridePath } from "./override-path.ts";
import { completeScenario } from "./parse.ts";
import { rulesOf } from "./protocol/choice.ts";
import { shippedIn } from "./protocol/registry.ts";
import { writtenOptions } from "./protocol/written-options.ts";
import type { Scenario } from "./scenario.ts";
import { impliedFields } from "./version-defaults.ts";
import { type Entry, plainValue, type Written, type WrittenMapping, writtenAt } from "./written.ts";
import { documentOf, type Printed } from "./yaml-text.ts";

/**
 * The complete scenario as one file: layers and overrides applied, every default and every option of the preset filled
 * in, each with a comment that says where it comes from. It is the very same scenario when it is read again in the
 * folder in which the program runs, to which its paths are relative. Throws `ScenarioError`.
 */
export function printScenario(source: ScenarioSource): string {
  const tree = readLayers(source);
  const scenario = completeScenario(tree, source.read);
  const { value } = fillAll({ tree, scenario });
  return documentOf(value as ReadonlyMap<string, Printed>, [`${source.file} with every default filled in`]);
}

/** What a valid scenario has at a path, written or by default; undefined unless that is a single value. */
export function effectiveValue(root: Root, path: readonly string[]): string | number | boolean | undefined {
  let value: Printed["value"] | undefined = fillAll(root).value;
  for (const step of path) {
    if (typeof value !== "object" || value === null) return undefined;
    value = ("get" in value ? value.get(step) : value[Number(step)])?.value;
  }
  return typeof value === "object" ? undefined : value;
}

/** The whole scenario, on which some defaults depend. */
interface Root {
  readonly tree: WrittenMapping;
  readonly scenario: Scenario;
}

const implied = { file: "default", line: 0, column: 0 };

function fillAll(root: Root): Printed {
  const whole = impliedFields(root.tree, root.scenario).reduce(
    (tree, [path, value]) => assign(tree, path, { kind: "scalar", place: implied, value }),
    root.tree,
  );
  return fill(whole, scenarioOutline(), "", null, root);
}

function fill(node: Written, outline: Outline, path: string, origin: string | null, root: Root): Printed {
  const { kind } = outline;
  if (kind.type === "forms") {
    const given = parts(node, path);
    const form = kind.pick(plainValue(given));
    return fill(given, assertDefined(kind.forms.get(form as string)), path, origin, root);
  }
  if (node.kind === "list") {
    const item = kind.type === "list" ? kind.item : outline;
    return { value: node.items.map((value) => fill(value, item, `${path}[]`, origin, root)), origin };
  }
  if (node.kind === "mapping") return { value: fillMapping(node, outline, path, origin, root), origin };
  // What is not written in a file means the folder in which the program runs already.
  const folder = node.place.line === 0 ? "" : node.place.file;
  return {
    value: isPath(outline) && typeof node.value === "string" ? resolvePath(folder, node.value) : node.value,
    origin: node.place === implied ? "default" : origin,
  };
}

function fillMapping(
  { entries }: Written & { kind: "mapping" },
  { kind }: Outline,
  path: string,
  origin: string | null,
  root: Root,
): ReadonlyMap<string, Printed> {
  const pathOf = (key: string) => (path === "" ? key : `${path}.${key}`);
  if (kind.type !== "mapping") {
    const value = kind.type === "any keys" ? kind.value : unknown;
    return new Map([...entries].map(([key, entry]) => [key, fill(entry.value, value, pathOf(key), origin, root)]));
  }
  const late = lateDefaults(path, entries, root);
  const filled = new Map<string, Printed>();
  for (const [key, field] of kind.fields) {
    const given = entries.get(key)?.value;
    const unsaid = late.get(key) ?? { value: field.default, origin: "default" };
    if (given !== undefined) {
      filled.set(key, fill(given, field, pathOf(key), origin, root));
    } else if (unsaid.value !== undefined) {
      filled.set(key, fill(writtenValue(unsaid.value), field, pathOf(key), unsaid.origin, root));
    }
  }
  for (const [key, { value }] of entries) {
    const more = kind.more ?? kind.fields.get(listedTwin(key));
    if (!more || kind.fields.has(key)) continue;
    // The values of a swept field are what that field takes.
    const [swept] = value.kind === "list" ? outlinesAt(overridePath(key)).filter(isPath) : [];
    filled.set(key, fill(value, swept ?? more, pathOf(key), origin, root));
  }
  return filled;
}

const unknown: Outline = {
  description: "",
  required: false,
  default: undefined,
  kind: { type: "value", notation: undefined, schema: {} },
};

type LateDefaults = ReadonlyMap<string, { readonly value: unknown; readonly origin: string }>;

function lateStart(given: ReadonlyMap<string, Entry>, overlay: Written | undefined): LateDefaults {
  const isFixed = overlay !== undefined && (overlay.kind !== "scalar" || overlay.value !== defaults.overlay);
  const { ids, listen } = startDefaults(isFixed || given.has("connections"));
  const as = given.get("as")?.value;
  const isNew = as?.kind !== "scalar" || as.value === "new";
  return new Map([
    ["ids", { value: isNew ? ids : undefined, origin: "default" }],
    ["listen", { value: listen, origin: "default" }],
  ]);
}

/** What is filled in only once it is known what else was written. */
function lateDefaults(path: string, given: ReadonlyMap<string, Entry>, { tree, scenario }: Root): LateDefaults {
  const byDefault = (key: string, value: unknown) => new Map([[key, { value, origin: "default" }]]);
  const rules = rulesOf(scenario);
  if (path === "") {
    const workload = byDefault("workload", rules.usualWorkload(scenario));
    return given.has("seeds") ? workload : new Map([...workload, ...byDefault("seed", defaults.seed)]);
  }
  if (path === "cluster" && !given.has("groups")) return byDefault("placement", defaults.placement);
  if (path === "cluster.overlay") return byDefault("seed", defaultsOf(tree).overlaySeed);
  const ofLibrary = libraryDefaultsAt(path, scenario);
  if (path === "cluster.start" && ofLibrary === null && rules.assignsIds)
    return lateStart(given, writtenAt(tree, ["cluster", "overlay"]));
  if (path === "network.sites" && !given.has("rtt") && !given.has("table"))
    return byDefault("names", [defaults.siteName]);
  const { preset } = scenario.protocol;
  const supplied =
    ofLibrary ??
    (path === "protocol"
      ? { preset, options: shippedIn(scenario)?.presets[preset]?.options ?? {} }
      : rules.supplied(path, scenario));
  if (supplied === null) return new Map();
  const options = writtenOptions(supplied.options, path.replace("[]", ".0").split("."));
  return new Map([...options].map(([key, value]) => [key, { value, origin: supplied.preset }]));
}

/** A transport or a release that is one word stands for its parts. */
function parts(node: Written, path: string): Written {
  if (node.kind !== "scalar") return node;
  if (path === "network.transport") return writtenValue({ kind: node.value });
  return path === "workload[].use" ? writtenValue({ version: node.value }) : node;
}
