import { composeKind } from "./compose.ts";
import { type ConfigurationDocument, kindOf, mayMatch, namespaceOf, objectName } from "./documents.ts";
import { type ConfigEntry, childrenOf, isIndex, listUnder, lookUp, under, valuesAt } from "./entry.ts";
import { configsAmong, mountedBy } from "./mounts.ts";
import { imageOf, namedIn, shortName } from "./product.ts";

/** A set of identical pods, or a Compose service, whose program may gossip. */
export interface DeployedWorkload {
  readonly name: string;
  readonly namespace: string | undefined;
  readonly place: ConfigEntry;
  /** The product, or else the image's name. */
  readonly program: string;
  readonly image: ConfigEntry | undefined;
  /** Its manifest, and any patches of it. */
  readonly objects: readonly ConfigurationDocument[];
  readonly mounts: readonly ConfigurationDocument[];
  /** What its program reads of the mounts. */
  readonly configs: readonly ConfigurationDocument[];
  /** The host names that lead to it. */
  readonly hostNames: readonly string[];
  /** The Helm release that its labels name. */
  readonly release: string | undefined;
  readonly isCompose: boolean;
  readonly keepsAddress: boolean;
  readonly isDaemonSet: boolean;
  /** Its own count, or its autoscaler's minimum. */
  readonly replicas: ConfigEntry | undefined;
  readonly flags: readonly ConfigEntry[];
  readonly environment: ReadonlyMap<string, string>;
  /** The zone that it is scheduled in, or else the one of its label. */
  readonly zone: string | undefined;
  /** The zones that its node affinity requires. */
  readonly allowedZones: readonly string[];
  /** Labelled as a member of the gossip service. */
  readonly isLabelled: boolean;
}

/** Anything with a pod template counts, except what ends by itself or repeats its Deployment. */
export function isWorkload(document: ConfigurationDocument): boolean {
  const kind = kindOf(document);
  if (kind === undefined || /^(?:Job|ReplicaSet)$/.test(kind)) return false;
  const isUsual = ["Deployment", "StatefulSet", "DaemonSet", "Pod", composeKind].includes(kind);
  return isUsual || document.some(({ name }) => name.startsWith("spec.template.spec.containers."));
}

export function workloadsIn(documents: readonly ConfigurationDocument[]): DeployedWorkload[] {
  const byName = Map.groupBy(documents.filter(isWorkload), (document, index) =>
    [kindOf(document), namespaceOf(document), objectName(document) || index].join(),
  );
  const others = documents.filter((document) => !isWorkload(document));
  const all = [...byName.values()].flatMap((objects) => workloadOf(objects, others) ?? []);
  // A dump may have both the pods and their controllers.
  const isOwnedPod = ({ place, objects }: DeployedWorkload) =>
    place.value === "Pod" && under(objects.flat(), ["metadata", "ownerReferences"]).length > 0;
  return all.every(({ place }) => place.value === "Pod") ? all : all.filter((one) => !isOwnedPod(one));
}

function workloadOf(
  objects: readonly ConfigurationDocument[],
  others: readonly ConfigurationDocument[],
): DeployedWorkload | undefined {
  const document = objects.flat();
  const kind = lookUp(document, "kind");
  const template = kind?.value === "Pod" ? document : under(document, ["spec", "template"]);
  const container = [...childrenOf(template, ["spec", "containers"]).values()].find(
    (one) => programOf(one) !== undefined,
  );
  if (kind === undefined || container === undefined) return undefined;
  const [name, namespace, isCompose] = [objectName(document), namespaceOf(document), kind.value === composeKind];
  const nearby = others.filter((other) => mayMatch(namespaceOf(other), namespace));
  const [replicas, minimum] = [lookUp(document, "spec.replicas"), autoscaledMinimum(nearby, name)];
  const labels = under(template, ["metadata", "labels"]);
  const [flags, mounts] = [flagsIn(commandOf(container)), mountedBy(document, others)];
  return {
    name,
    namespace,
    place: { ...kind, name: `${kind.value} ${name}`.trim() },
    program: programOf(container) ?? "",
    image: lookUp(container, "image"),
    objects,
    mounts,
    configs: configsAmong([...mounts, under(document, ["data"])], flags),
    hostNames: [name, ...valuesAt(document, /^spec\.serviceName$/), ...servicesFor(labels, nearby)],
    release: (lookUp(labels, "app.kubernetes.io/instance") ?? lookUp(labels, "release"))?.value ?? undefined,
    isCompose,
    keepsAddress: isCompose || lookUp(template, "spec.hostNetwork")?.value === "true",
    isDaemonSet: kind.value === "DaemonSet" || lookUp(document, "spec.mode")?.value === "global",
    replicas: Number(minimum?.value) > Number(replicas?.value) ? minimum : (replicas ?? minimum),
    flags,
    environment: environmentIn(container, ["env"]),
    zone: scheduledZone(under(template, ["spec"])) ?? lookUp(labels, "zone")?.value ?? undefined,
    allowedZones: allowedZones(
      under(template, ["spec", "affinity", "nodeAffinity", "requiredDuringSchedulingIgnoredDuringExecution"]),
    ),
    isLabelled: labels.some(({ name, value }) => value === "memberlist" || name.endsWith("gossip_ring_member")),
  };
}

function commandOf(container: readonly ConfigEntry[]): ConfigEntry[] {
  return [...listUnder(container, "command"), ...listUnder(container, "args")];
}

/** Undefined for a sidecar or a one-off command. An image with another name shows itself by its flags. */
function programOf(container: readonly ConfigEntry[]): string | undefined {
  const image = lookUp(container, "image");
  const product = image && imageOf(image);
  const command = commandOf(container);
  const line = command.map(({ value }) => value).join(" ");
  const has = (pattern: RegExp) => flagsIn(command).some(({ name, value }) => pattern.test(`${name}=${value}`));
  if (/\bagent\b/.test(line) && (product === "consul" || has(/^-(?:retry-join|config-dir)=/))) return "consul";
  const oneOff =
    /(?:^|\bconsul +)(?:acl|kv|connect|config|services|catalog|intention|members|monitor|operator|watch|tls|keygen|snapshot)\b|\bch(?:own|mod)\b/;
  if (oneOff.test(line) && !has(/^-config\.file=/)) return undefined;
  if (product !== undefined) return product;
  const name = shortName(image?.value ?? null);
  if (name !== "pyroscope" && !has(/^-(?:target=[a-z,-]+$|target=\$|memberlist\.)/)) return undefined;
  return namedIn(name)[0] ?? name;
}

function servicesFor(labels: readonly ConfigEntry[], documents: readonly ConfigurationDocument[]): string[] {
  const selects = (selector: readonly ConfigEntry[]) =>
    selector.length > 0 && selector.every(({ path, value }) => lookUp(labels, path.join("."))?.value === value);
  return documents
    .filter((one) => kindOf(one) === "Service" && selects(under(one, ["spec", "selector"])))
    .map(objectName);
}

function autoscaledMinimum(documents: readonly ConfigurationDocument[], name: string): ConfigEntry | undefined {
  const isScaler = (one: ConfigurationDocument) => /Autoscaler|ScaledObject/.test(kindOf(one) ?? "");
  const scaler =
    documents.find((one) => isScaler(one) && lookUp(one, "spec.scaleTargetRef.name")?.value === name) ?? [];
  return lookUp(scaler, "spec.minReplicas") ?? lookUp(scaler, "spec.minReplicaCount");
}

function allowedZones(affinity: readonly ConfigEntry[]): string[] {
  const terms = affinity.flatMap(({ path, value }) =>
    value === "topology.kubernetes.io/zone" ? [under(affinity, path.slice(0, -1))] : [],
  );
  return [
    ...new Set(terms.flatMap((term) => (lookUp(term, "operator")?.value === "In" ? valuesAt(term, /^values\./) : []))),
  ];
}

export function scheduledZone(spec: readonly ConfigEntry[]): string | undefined {
  return lookUp(spec, "nodeSelector.topology.kubernetes.io/zone")?.value ?? undefined;
}

/** A variable from a Secret or a field stays a placeholder, so that its default is not mistaken for its value. */
export function environmentIn(entries: readonly ConfigEntry[], list: readonly string[]): Map<string, string> {
  const variables = [...childrenOf(entries, list).values()];
  return new Map(variables.map((one) => [lookUp(one, "name")?.value ?? "", lookUp(one, "value")?.value ?? "{{ … }}"]));
}

/** The flags in a list of arguments, a shell command, or a chart's mapping of flags. Each is named `-flag`. */
export function flagsIn(entries: readonly ConfigEntry[]): ConfigEntry[] {
  const words = entries.flatMap((entry) => {
    const { path, value } = entry;
    if (path.length > 0 && !isIndex(path[0])) return [{ entry, word: `-${path.join(".")}=${value ?? "true"}` }];
    const found = value?.match(/(?:\{\{[^{}]*\}\}|"[^"]*"|'[^']*'|[^\s"'\\])+/g) ?? [];
    return found.map((word) => ({ entry, word }));
  });
  return words.flatMap(({ entry, word }, at) => {
    const [, flag, attached] = /^-+([a-z][\w.-]*)(?:=(.*))?$/s.exec(unquoted(word)) ?? [];
    if (flag === undefined) return [];
    const next = words[at + 1]?.word ?? "-";
    return {
      ...entry,
      name: `-${flag}`,
      path: [flag],
      value: unquoted(attached ?? (next.startsWith("-") ? "true" : next)),
    };
  });
}

function unquoted(word: string): string {
  return word.replace(/^(["'])(.*)\1$/s, "$2");
}
