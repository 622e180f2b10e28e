import { type ConfigEntry, childrenOf, isIndex, lookUp, under } from "./entry.ts";

export const composeKind = "service";

const pod = ["spec", "template", "spec"];
const container = [...pod, "containers", "0"];

/** Where Kubernetes has what a service has under these keys. Host names and profiles have no counterpart. */
const counterparts: readonly (readonly [RegExp, readonly string[]])[] = [
  [/^(?:deploy\.replicas|scale)$/, ["spec", "replicas"]],
  [/^deploy\.mode$/, ["spec", "mode"]],
  [/^profiles\./, ["spec", "profile"]],
  [/^(?:hostname|container_name|networks\..+\.(?:aliases\.\d+|ipv4_address))$/, ["spec", "serviceName"]],
  [/^image$/, [...container, "image"]],
  [/^entrypoint\b/, [...container, "command", "0"]],
  [/^command\b/, [...container, "args", "0"]],
  [/^volumes\.\d+(?:\.source)?$/, [...pod, "volumes", "bind"]],
  [/^(?:configs|secrets)\.\d+(?:\.source)?$/, [...pod, "volumes", "configMap", "name"]],
];

/**
 * A Compose file's services and inline configs in the shape of Kubernetes objects, so that one reader serves both.
 * Entries keep their names, and the file's folder is their namespace. Empty for any other document.
 */
export function composeObjects(document: readonly ConfigEntry[]): ConfigEntry[][] {
  const services = childrenOf(document, ["services"]);
  const isService = ({ path: [key = ""] }: ConfigEntry) => /^(?:image|build|extends|deploy|scale)$/.test(key);
  if (![...services].some(([name, own]) => !isIndex(name) && own.some(isService))) return [];
  const configs = [...childrenOf(document, ["configs"])].map(([name, own]) =>
    objectOf(
      "ConfigMap",
      name,
      under(own, ["content"]).map((entry) => ({ ...entry, name: `${entry.name}.config`, path: ["data", "config"] })),
    ),
  );
  const workloads = [...services].map(([name, own]) =>
    objectOf(
      composeKind,
      name,
      extended(own, services).flatMap((entry, index) => translated(entry, index, document)),
    ),
  );
  return [...configs, ...workloads, document.filter(({ path }) => path[0] === "include")];
}

function objectOf(kind: string, name: string, entries: readonly ConfigEntry[]): ConfigEntry[] {
  const last = entries.at(-1);
  if (last === undefined) return [];
  const head = { kind, "metadata.name": name, "metadata.namespace": last.file.replace(/[/\\]?[^/\\]*$/, "") };
  const { file, line } = last;
  return [
    ...Object.entries(head).map(([name, value]) => ({ file, line, name, path: name.split("."), value })),
    ...entries,
  ];
}

const maxExtensions = 10;

function extended(own: ConfigEntry[], services: ReadonlyMap<string, ConfigEntry[]>, depth = 0): ConfigEntry[] {
  const base = services.get((lookUp(own, "extends.service") ?? lookUp(own, "extends"))?.value ?? "");
  if (base === undefined || lookUp(own, "extends.file") || depth === maxExtensions) return own;
  const isReplaced = ({ path: [key = ""] }: ConfigEntry) =>
    /^(?:command|entrypoint|profiles)$/.test(key) && under(own, [key]).length > 0;
  return [...extended(base, services, depth + 1).filter((entry) => !isReplaced(entry)), ...own];
}

function translated(entry: ConfigEntry, index: number, document: readonly ConfigEntry[]): ConfigEntry[] {
  const [key, variable] = entry.path;
  if (key === "environment" && variable !== undefined) return variableOf(entry, variable, index);
  const [, path = ["spec", "other"]] = counterparts.find(([keys]) => keys.test(entry.path.join("."))) ?? [];
  const file = path.includes("configMap") && lookUp(document, `${key}.${entry.value}.file`);
  return [file ? { ...file, path: [...pod, "volumes", "bind"] } : { ...entry, path }];
}

function variableOf(entry: ConfigEntry, key: string, index: number): ConfigEntry[] {
  const [name = "", value = null] = isIndex(key)
    ? (entry.value ?? "").split(/=(.*)/s)
    : [key, entry.value ?? undefined];
  // Consul's image writes this variable to a configuration file.
  if (name === "CONSUL_LOCAL_CONFIG") return [{ ...entry, name, path: ["data", `${name}.json`], value }];
  const at = [...container, "env", String(index)];
  return [
    { ...entry, path: [...at, "name"], value: name },
    { ...entry, path: [...at, "value"], value },
  ];
}
