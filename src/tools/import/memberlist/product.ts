import { ConfigurationError, productNames } from "./configuration.ts";
import { type ConfigurationDocument, kindOf, objectName } from "./documents.ts";
import type { ConfigEntry } from "./entry.ts";
import type { Findings } from "./findings.ts";
import type { ProductName } from "./recognise.ts";
import { expanded } from "./values.ts";

/** Keys that give a product away; the first line whose patterns all occur decides. */
const marks: readonly (readonly [ProductName, ...RegExp[]])[] = [
  [
    "tempo",
    /\b(?:storage\.trace|distributor\.receivers|metrics_generator|metricsGenerator|traces\.otlp|live_store|liveStore|backendWorker)\b/,
  ],
  [
    "loki",
    /\b(?:schema_config|limits_config|storage_config|common\.(?:ring|path_prefix)|deploymentMode|singleBinary|indexGateway|write\.replicas)\b/,
  ],
  ["mimir", /\bingester\.ring\b/],
  [
    "cortex",
    /\b(?:blocks_storage|store_gateway|limits\.ingestion\w+)\b|^config\.ingester/,
    /\b(?:lifecycler|auth_enabled|sharding_enabled)\b/,
  ],
  ["cortex", /^config\.blocks_storage\b/],
  ["mimir", /\b(?:blocks_storage|store_gateway|ingest_storage)\b/],
];

const consulKey =
  /\b(?:gossip_[lw]an|gossipEncryption|retry_join|bootstrap_expect|bootstrapExpect|(?:server|client)\.extraConfig)\b|^(?:global\.|data\..*\.(?:json|hcl)\.)?(?:datacenter|data_dir|encrypt|retry_interval|reconnect_timeout)$/;

/** Nomad shares many of Consul's keys, but has them in blocks. */
const nomadKey = /^(?:server\.(?:bootstrap_expect|encrypt)|client\.servers|(?:server|client)\.server_join)\b/;

/** Which product the files configure, and the part of them that does. "dskit" is any program built on it. */
export function chooseProduct(
  { documents, product: deployed }: { documents: readonly ConfigurationDocument[]; product: ProductName | undefined },
  asked: string | null,
  findings: Findings,
): { product: ProductName | "dskit"; documents: readonly ConfigurationDocument[] } {
  const entries = documents.flat();
  const found = productsIn(entries);
  const switches = entries.filter(({ path }) => path.length === wrapperDepth(path) + 2 && path.at(-1) === "enabled");
  const isOn = (name: ProductName) =>
    found.has(name) && switches.findLast((one) => sectionOf(one) === name)?.value !== "false";
  const [enabled, another] = productNames.filter(isOn);
  const onlyEnabled = found.size > 1 && !found.has("dskit") && another === undefined ? enabled : undefined;
  const chosen = productNames.find((name) => name === asked) ?? deployed ?? onlyEnabled;
  const nomad = found.has("consul") && chosen === undefined && entries.find(({ name }) => nomadKey.test(name));
  if (nomad)
    throw new ConfigurationError(nomad, "this looks like Nomad, which is not modelled; --as consul overrides that");
  const [first, second] = found;
  if (second === undefined) {
    if (asked && first && first[0] !== chosen && first[0] !== "dskit")
      findings.assumed.add(`the product is ${chosen}, as --as says, although the files look like ${first[0]}'s`);
    const own = first?.[0] === "dskit" ? undefined : first?.[0];
    return { product: chosen ?? own ?? guessed(entries, findings), documents };
  }
  if (chosen === undefined)
    throw new ConfigurationError(
      second[1],
      `found ${[...found.keys()].join(" and ")}: import one program at a time, or choose with --as`,
    );
  for (const [other, place] of found) if (other !== chosen) findings.skip({ ...place, name: other }, "another product");
  return { product: chosen, documents: documents.map((document) => partFor(chosen, document)) };
}

/** Each with the first entry that shows it. */
export function productsIn(entries: readonly ConfigEntry[]): Map<ProductName | "dskit", ConfigEntry> {
  const found = new Map<ProductName | "dskit", ConfigEntry>();
  for (const entry of entries) {
    const product =
      sectionOf(entry) ??
      imageOf(entry) ??
      productNamed(chartNameOf(entry) ?? "") ??
      (isOfConsul(entry) ? "consul" : undefined);
    if (product !== undefined) found.getOrInsert(product, entry);
  }
  if (found.size > Number(found.has("consul"))) return found;
  const first = (pattern: RegExp) => entries.find(({ name }) => pattern.test(name));
  const [product = "dskit", mark = /\bmemberlist\b/] = marks.find(([, ...patterns]) => patterns.every(first)) ?? [];
  const entry = first(mark);
  return entry === undefined ? found : found.set(product, entry);
}

function isOfConsul({ name, value }: ConfigEntry): boolean {
  return consulKey.test(name) || /^(?:global\.name=consul|server=(?:true|false))$/.test(`${name}=${value}`);
}

const otherNames = new Map([
  ["enterprise-metrics", "mimir"],
  ["enterprise-logs", "loki"],
  ["enterprise-traces", "tempo"],
  ["loki-stack", "loki"],
]);

/** The product of a key, chart, image or file with this name. */
export function productNamed(name: string): ProductName | undefined {
  const stem = otherNames.get(name) ?? name.replace(/[-_](?:distributed|enterprise)$|\.ya?ml$/, "");
  return productNames.find((product) => product === stem);
}

const wrapperKey = /^(?:data|stringData|spec|sources?|helm|values(?:Object|Content|Inline|\.ya?ml)?|\d+)$/;

/** How many steps of a path belong to the ConfigMap or release around the settings. */
export function wrapperDepth(path: readonly string[]): number {
  return path.findIndex((step) => !wrapperKey.test(step));
}

/** A chart's own section, a subchart, or a file in a ConfigMap. */
export function sectionOf({ path }: ConfigEntry): ProductName | undefined {
  return productNamed(path[wrapperDepth(path)] ?? "") ?? productNamed(path[path.indexOf("structuredConfig") - 1] ?? "");
}

/** Strips the repository and version from a reference. */
export const shortName = (reference: string | null): string =>
  expanded(reference ?? "", new Map())
    .split("/")
    .at(-1)
    ?.split(/[:@]/)[0] ?? "";

export function imageOf({ name, value }: ConfigEntry): ProductName | undefined {
  return /\bimage(?:\.repository)?$/.test(name) ? productNamed(shortName(value).replace(/^grafana-/, "")) : undefined;
}

export const chartKey =
  /^(?:(?:releases\.|spec\.(?:chart\.spec\.|(?:template\.spec\.)?sources?\.)?)?chart|helmCharts\.name)$/;

/** The product's chart that a release installs, or that an umbrella chart has values for. */
export function chartNameOf({ name, path: [key = ""], value }: ConfigEntry): string | undefined {
  const subchart = /(?:distributed|stack)$/.test(key) ? key.replace("_", "-") : "";
  const chart = chartKey.test(name) ? shortName(value) : subchart;
  return productNamed(chart) && chart;
}

function partFor(product: ProductName, document: ConfigurationDocument): ConfigurationDocument {
  const owners: string[] = [...productsIn(document).keys()].filter((owner) => owner !== "dskit");
  if (owners.length === 0 && kindOf(document) !== undefined) owners.push(...namedIn(objectName(document)));
  if (owners.length > 0 && !owners.includes(product)) return [];
  return document.filter((entry) => (sectionOf(entry) ?? product) === product);
}

export function namedIn(text: string): ProductName[] {
  const words = text.toLowerCase().split(/[^a-z]+/);
  return productNames.filter((name) => words.includes(name));
}

function guessed(entries: readonly ConfigEntry[], findings: Findings): ProductName | "dskit" {
  const files = new Set(entries.map(({ file }) => file.replace(/.*[/\\]/, "")));
  const addresses = entries.filter(({ name }) => name.endsWith("join_members")).map(({ value }) => value);
  const [product, rival] = namedIn([...files, ...addresses].join()).filter((name) => name !== "consul");
  if (product !== undefined && rival === undefined) {
    findings.assumed.add(`the product is ${product}, going by the name of a file or join address; --as overrides that`);
    return product;
  }
  findings.guess(
    "rings",
    "dskit's own defaults, since the files do not show the product; name it with --as mimir|loki|tempo|cortex",
  );
  return "dskit";
}
