import { composeObjects } from "./compose.ts";
import { ConfigurationError, type ConfigurationText } from "./configuration.ts";
import { type ConfigEntry, childrenOf, entryAt, isIndex, lookUp } from "./entry.ts";
import type { Findings } from "./findings.ts";
import { hclEntries } from "./hcl.ts";
import { isConfiguration } from "./recognise.ts";
import { type ChartValues, fillIn, renderPlainly } from "./template.ts";
import { type YamlEntry, yamlDocuments } from "./yaml.ts";

/** A configuration file, a chart's values, or one Kubernetes object. */
export type ConfigurationDocument = readonly ConfigEntry[];

declare function atob(base64: string): string;

const fileName = /\.(?:ya?ml|json|hcl)$/;
const maxNesting = 3;

/** Parses the files, and the files inside them: in ConfigMaps, Secrets and the strings of Helm values. */
export function documentsOf(files: readonly ConfigurationText[], findings: Findings): ConfigurationDocument[] {
  const documents = files
    .map(sifted)
    .flatMap(parse)
    .flatMap(objectsIn)
    .filter((one) => kindOf(one) !== "CustomResourceDefinition");
  const plain = documents.filter((one) => kindOf(one) === undefined).flat();
  return documents.map((document) => {
    const kind = kindOf(document);
    const entries =
      kind === "Secret" ? document.flatMap((entry) => decoded(entry, findings)) : withParameters(document);
    // Helm merges values files, and a later file's string replaces an earlier one's as a whole.
    return unpacked(entries, kind === undefined ? plain : entries, findings, 0);
  });
}

export function kindOf(document: ConfigurationDocument): string | undefined {
  return lookUp(document, "kind")?.value ?? undefined;
}

export function objectName(document: ConfigurationDocument): string {
  return lookUp(document, "metadata.name")?.value ?? "";
}

export function namespaceOf(document: ConfigurationDocument): string | undefined {
  return lookUp(document, "metadata.namespace")?.value || undefined;
}

/** A manifest without a namespace can be applied to any, and likewise for whatever else the files leave open. */
export function mayMatch(a: string | undefined, b: string | undefined): boolean {
  return a === undefined || b === undefined || a === b;
}

function parse({ name, text: written }: ConfigurationText): YamlEntry[][] {
  const text = written.replace(/\r\n?/g, "\n");
  const [first = ""] = /^[ \t]*[^#\s].{0,200}/m.exec(text) ?? [];
  const isCommentedJson = /^\s*\{/.test(first) && /^[ \t]*\/[/*]/m.test(text);
  const isHcl = name.endsWith(".hcl") || /^\s*(?:\/[/*]|"?\w[\w-]*"?\s*(?:=|(?:"[^"]*"\s*)*\{))/.test(first);
  return isHcl || isCommentedJson ? [hclEntries({ name, text })] : yamlDocuments({ name, text });
}

/** `kubectl get` wraps objects in a list, and Helmfile, Kustomize and umbrella charts list their releases. */
function objectsIn(document: YamlEntry[]): YamlEntry[][] {
  const services = composeObjects(document);
  if (services.length > 0) return services;
  if (document[0]?.file.endsWith("Chart.yaml")) return chartsIn(document);
  const releases = ["releases", "helmCharts"].flatMap((key) => [...childrenOf(document, [key]).values()]);
  if (releases.length > 0) return releases;
  if (!kindOf(document)?.endsWith("List")) return [document];
  const objects = [...childrenOf(document, ["items"]).values()];
  return objects.map((object) => object.map((entry) => ({ ...entry, ...entryAt(entry, entry.path, entry.value) })));
}

/** A Chart.yaml stands for a release of each product that it depends on, or else of the chart itself. */
function chartsIn(document: YamlEntry[]): YamlEntry[][] {
  const isOfProduct = (chart: readonly ConfigEntry[]) => isConfiguration(`chart: ${lookUp(chart, "name")?.value}`);
  const dependencies = [...childrenOf(document, ["dependencies"]).values()].filter(isOfProduct);
  return (dependencies.length > 0 ? dependencies : [document].filter(isOfProduct)).map((chart) =>
    ["name", "version", "repository"].flatMap((key) => {
      const entry = lookUp(chart, key);
      return entry ? entryAt(entry, [key === "name" ? "chart" : key], entry.value) : [];
    }),
  );
}

/** Argo CD's `parameters` are Helm's `--set`: they override the values beside them. */
function withParameters(document: readonly YamlEntry[]): YamlEntry[] {
  const key = document.some(({ path }) => path.includes("valuesObject")) ? "valuesObject" : "values";
  const parameters = document
    .filter(({ name }) => name.endsWith("helm.parameters.name"))
    .map((entry) => {
      const given = lookUp(document, [...entry.path.slice(0, -1), "value"].join("."));
      const steps = (entry.value ?? "").split(/\\?[.[\]]+/).filter(Boolean);
      return entryAt(entry, [...entry.path.slice(0, -3), key, ...steps], given?.value ?? null);
    });
  return [...document, ...parameters];
}

function decoded(entry: YamlEntry, findings: Findings): YamlEntry | [] {
  if (entry.path[0] !== "data" || !fileName.test(entry.name)) return entry;
  try {
    return { ...entry, value: atob(entry.value ?? ""), isBlock: false };
  } catch {
    findings.skip(entry, "not base64; if it is encrypted and configures gossip, decrypt it first");
    return [];
  }
}

function unpacked(
  entries: readonly YamlEntry[],
  scope: readonly ConfigEntry[],
  findings: Findings,
  depth: number,
): ConfigEntry[] {
  return entries.flatMap((entry) => {
    if (entry.replacedAt) findings.skip(entry, `the same key in line ${entry.replacedAt} replaces this whole block`);
    if (depth === maxNesting || !isEmbeddedFile(entry)) return withValuesFilledIn(entry, scope);
    const last = lookUp(scope, entry.path.join(".")) ?? entry;
    if (last.file !== entry.file) {
      findings.skip(entry, `overridden by ${last.file}:${last.line}`);
      return [];
    }
    const inner = embeddedIn(entry, valuesFor(entry, scope), findings);
    return unpacked(inner, inner, findings, depth + 1);
  });
}

const aboutGossip = /memberlist|gossip|heartbeat|num_tokens|retransmit|pull_push|rejoin|compression_enabled|\bstore:/i;

function withValuesFilledIn(entry: ConfigEntry, scope: readonly ConfigEntry[]): ConfigEntry {
  if (!entry.value?.includes(".Values.") || !aboutGossip.test(entry.name)) return entry;
  return { ...entry, value: fillIn(entry.value, valuesFor(entry, scope)) };
}

function isEmbeddedFile({ path, name, value }: ConfigEntry): boolean {
  if (value === null || isIndex(path.at(-1)) || path.includes("annotations")) return false;
  if (/\b(?:helm\.values|spec\.valuesContent)$/.test(name) && !value.includes("{{")) return true;
  if (fileName.test(name) || /(?:config|values|valuesContent)$/i.test(name)) return isConfiguration(value);
  return /^\{?[ \t]*"?(?:memberlist|gossip_lan)"? *[:={]/m.test(value);
}

/** A subchart's values begin at some ancestor of the template. */
function valuesFor({ path }: ConfigEntry, scope: readonly ConfigEntry[]): ChartValues {
  return (dotted) => {
    for (let depth = 0; depth < path.length; depth++) {
      const wanted = [...path.slice(0, depth).filter((step) => !isIndex(step)), dotted].join(".");
      const inside = `${wanted}.`;
      const found = scope.findLast(({ name }) => name === wanted || name.startsWith(inside));
      if (found !== undefined) return found.name === wanted ? (found.value ?? "") : "{{ … }}";
    }
    return undefined;
  };
}

function embeddedIn(outer: YamlEntry, values: ChartValues, findings: Findings): YamlEntry[] {
  const placeOf = (line: number) => ({ file: outer.file, line: outer.line + (outer.isBlock ? line : 0) });
  const written = outer.value ?? "";
  const isTemplate = written.includes("{{") && !/values\w*$/.test(outer.name);
  const { text, undecided } = isTemplate ? renderPlainly(written, values) : { text: written, undecided: [] };
  const advice = "import the output of `helm template` to be exact";
  try {
    const entries = parse({ name: outer.name, text }).flat();
    if (isTemplate) findings.skip(outer, `template: not read beyond its plain lines and simple values; ${advice}`);
    for (const [line, source] of undecided) {
      const [, name] = /^\s*(\w+):/.exec(source) ?? [];
      if (name !== undefined && aboutGossip.test(source))
        findings.skip({ ...placeOf(line), name }, "its template condition could not be evaluated");
    }
    return entries.map(({ line, path, value, isBlock, replacedAt }) => ({
      ...entryAt(placeOf(line), [...outer.path, ...path], value),
      isBlock: Boolean(isBlock && outer.isBlock),
      ...(replacedAt && { replacedAt: placeOf(replacedAt).line }),
    }));
  } catch (error) {
    if (!(error instanceof ConfigurationError)) throw error;
    if (!isTemplate) throw new ConfigurationError(placeOf(error.line), `in ${outer.name}: ${error.problem}`);
    findings.skip(outer, `template: not read, since it does not parse without its chart; ${advice}`);
    findings.guess("rings", `${outer.name}, which could not be read, changes nothing about gossip`);
    return [];
  }
}

const mebibyte = 1024 * 1024;
/** The parser needs about a hundred times a text's size in memory. */
const maxParsed = 8 * mebibyte;

const kindLine = /^(?:- | {2}| {12})?"?kind"?: *["']?(\w+)/gm;
const readKinds =
  /^(?:Deployment(?:Config)?|StatefulSet|DaemonSet|Rollout|Service|ConfigMap|Secret|Helm\w+|Application)$|Autoscaler|ScaledObject/;
const mention =
  /mimir|loki|tempo(?!ra)|cortex|consul|memberlist|gossip|-target=|scaleTargetRef|\.ya?ml"?: "?[\w+/]{20}/i;

/** Blanks what cannot matter in a large file, such as most of a cluster's objects. Lines keep their numbers. */
function sifted({ name, text: written }: ConfigurationText): ConfigurationText {
  if (written.length <= mebibyte) return { name, text: written };
  const plain = written.replace(/\r\n?/g, "\n").replace(/^#.*/gm, "");
  const hasControllers = /^(?: {2}| {12})?"?kind"?: "?(?:Deployment|StatefulSet)\b/m.test(plain);
  const text = plain
    .split(/^(?=---)/m)
    .flatMap(listItems)
    .map((object) => (matters(object, hasControllers) ? object : object.replace(/.+/g, "")))
    .join("");
  if (text.replace(/^\s+/gm, "").length > maxParsed)
    throw new ConfigurationError(
      { file: name, line: 1 },
      `more than the limit of ${maxParsed / mebibyte} MiB may be about gossip; import one namespace at a time`,
    );
  return { name, text };
}

/** Cuts a list at the indentation that `kubectl get` gives its items, in YAML or JSON. */
function listItems(document: string): string[] {
  if (/^items:\n- /m.test(document)) return document.split(/^(?=\S)/m);
  return /^ {4}"items": \[$/m.test(document) ? document.split(/^(?= {8}\{$| {4}\])/m) : [document];
}

function matters(object: string, hasControllers: boolean): boolean {
  const kinds = [...object.matchAll(kindLine)].map(([, kind = ""]) => kind);
  if (kinds.length === 0 || kinds.some((kind) => kind.endsWith("List"))) return true;
  const isRead = kinds.some((kind) => readKinds.test(kind) || (kind === "Pod" && !hasControllers));
  return isRead && (mention.test(object) || isConfiguration(object));
}
