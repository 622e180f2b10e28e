import { type ConfigurationDocument, kindOf, objectName } from "./documents.ts";
import { type ConfigEntry, childrenOf, isIndex, lookUp, under } from "./entry.ts";
import { imageOf } from "./product.ts";

/** A set of identical pods that run the product. */
export interface KubernetesWorkload {
  readonly name: string;
  readonly place: ConfigEntry;
  readonly isDaemonSet: boolean;
  /** Its own count, or its autoscaler's minimum. */
  readonly replicas: ConfigEntry | undefined;
  readonly flags: readonly ConfigEntry[];
  readonly environment: ReadonlyMap<string, string>;
  /** The zone that it is scheduled in, or else the one of its label. */
  readonly zone: string | undefined;
  /** Labelled as a member of the gossip service. */
  readonly isLabelled: boolean;
}

const workloadKinds = ["Deployment", "StatefulSet", "DaemonSet", "Rollout"];
const pod = ["spec", "template", "spec"];

/** `isOwnFlag` tells the product's container from sidecars where its image has another name. */
export function workloadsIn(documents: readonly ConfigurationDocument[], isOwnFlag: RegExp): KubernetesWorkload[] {
  return documents.flatMap((document) => {
    const kind = lookUp(document, "kind");
    if (kind === undefined || !workloadKinds.includes(kind.value ?? "")) return [];
    const flagsOf = (container: ConfigEntry[]) =>
      flagsIn([...under(container, ["command"]), ...under(container, ["args"])]);
    const container = [...childrenOf(document, [...pod, "containers"]).values()].find(
      (one) => one.some(imageOf) || flagsOf(one).some(({ name }) => isOwnFlag.test(name)),
    );
    if (container === undefined) return [];
    const name = objectName(document);
    const labels = under(document, ["spec", "template", "metadata", "labels"]);
    return {
      name,
      place: { ...kind, name: `${kind.value} ${name}`.trim() },
      isDaemonSet: kind.value === "DaemonSet",
      replicas: lookUp(document, "spec.replicas") ?? autoscaledMinimum(documents, name),
      flags: flagsOf(container),
      environment: environmentIn(container, ["env"]),
      zone: scheduledZone(under(document, pod)) ?? lookUp(labels, "zone")?.value ?? undefined,
      isLabelled: labels.some(({ name, value }) => value === "memberlist" || name.endsWith("gossip_ring_member")),
    };
  });
}

function autoscaledMinimum(documents: readonly ConfigurationDocument[], name: string): ConfigEntry | undefined {
  const isScaler = (one: ConfigurationDocument) => /Autoscaler|ScaledObject/.test(kindOf(one) ?? "");
  const scaler =
    documents.find((one) => isScaler(one) && lookUp(one, "spec.scaleTargetRef.name")?.value === name) ?? [];
  return lookUp(scaler, "spec.minReplicas") ?? lookUp(scaler, "spec.minReplicaCount");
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
