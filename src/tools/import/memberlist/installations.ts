import { addressesIn, type HostName, hostOf, shareHost } from "./addresses.ts";
import { productNames } from "./configuration.ts";
import { consulSettings } from "./consul.ts";
import { type ConfigurationDocument, kindOf, mayMatch, namespaceOf, objectName } from "./documents.ts";
import { isKnownChart } from "./dskit/charts.ts";
import { settingOf } from "./dskit/keys.ts";
import { type ConfigEntry, lookUp, valuesAt } from "./entry.ts";
import type { Findings } from "./findings.ts";
import { holdsFiles, mountedBy } from "./mounts.ts";
import { chartKey, namedIn, productNamed, productsIn, sectionOf, shortName } from "./product.ts";
import { expanded } from "./values.ts";
import { type DeployedWorkload, workloadsIn } from "./workloads.ts";

/** A workload, a Helm release or a ConfigMap, with the evidence of which cluster it belongs to. */
export interface Installation {
  readonly name: string;
  readonly namespace: string | undefined;
  readonly place: ConfigEntry;
  /** The product, or else the name of the image or chart. */
  readonly program: string;
  /** Why it cannot be imported. */
  readonly problem?: string | undefined;
  readonly release: string | undefined;
  /** dskit's cluster label, or Consul's data centre; undefined where the files do not show it. */
  readonly label?: string | undefined;
  /** Null where the files do not show them. */
  readonly joins: readonly HostName[] | null;
  readonly documents: readonly ConfigurationDocument[];
  readonly workload?: DeployedWorkload;
}

/** The most exact description that the files have of each program: its workloads, its release, or its ConfigMaps. */
export function installationsIn(documents: readonly ConfigurationDocument[], findings: Findings): Installation[] {
  const running = started(workloadsIn(documents), findings).map(ofWorkload).map(withProgram);
  const isRendered = ({ program, namespace }: Installation) =>
    running.some((one) => one.program === program && mayMatch(one.namespace, namespace));
  const releases = documents.filter(isRelease).flatMap((one) => ofRelease(one, documents));
  releases.push(...documents.flatMap(ofOperator));
  const found = [...running, ...releases.filter((one) => !isRendered(one))];
  return found.length > 0 ? found : documents.filter(holdsFiles).flatMap(ofConfigMap);
}

export function isRelease(document: ConfigurationDocument): boolean {
  return (
    /^(?:HelmRelease|Application)$/.test(kindOf(document) ?? "") || document.some(({ name }) => chartKey.test(name))
  );
}

/** Compose starts a service with a profile only on request. */
function started(workloads: readonly DeployedWorkload[], findings: Findings): DeployedWorkload[] {
  const profileOf = ({ objects }: DeployedWorkload) => lookUp(objects.flat(), "spec.profile");
  return workloads.filter((workload) => {
    const profile = profileOf(workload);
    if (profile === undefined || workloads.every((one) => one.program !== workload.program || profileOf(one)))
      return true;
    findings.skip(profile, "this service starts only with its profile");
    return false;
  });
}

function ofWorkload(workload: DeployedWorkload): Installation {
  const { name, namespace, place, release, configs, flags, environment, objects, mounts } = workload;
  const isOther = /pyroscope|phlare/.test(workload.program);
  const [configured] = [...productsIn(configs.flat()).keys()].filter((product) => product !== "dskit");
  const program = productNamed(workload.program) ?? ((!isOther && configured) || workload.program || "dskit");
  return {
    ...{ name, namespace, place, release, program, workload },
    ...joining(program, [...configs.flat(), ...flags], environment, namespace),
    problem: isOther ? `its image is ${program}, which is not modelled` : undefined,
    documents: [...objects, ...mounts],
  };
}

/** A service that is built in place has no image, and runs the program of those that join the same address. */
function withProgram(one: Installation, _: number, all: readonly Installation[]): Installation {
  if (one.program !== "dskit") return one;
  const peer = all.find(({ program, joins }) => productNamed(program) && shareHost(joins ?? [], one.joins ?? []));
  return { ...one, program: peer?.program ?? one.program };
}

function ofOperator(document: ConfigurationDocument): Installation[] {
  const place = lookUp(document, "kind");
  const [kind, product] = /^(Loki|Tempo)(?:Stack|Monolithic)$/.exec(place?.value ?? "") ?? [];
  if (place === undefined || product === undefined) return [];
  const problem = `an operator decides the pods of a ${kind}; import its workloads and ConfigMaps from \`kubectl get\``;
  const [name, namespace] = [objectName(document), namespaceOf(document)];
  const program = product.toLowerCase();
  return [{ name, namespace, place, problem, program, release: name, joins: null, documents: [document] }];
}

function joining(
  program: string,
  entries: readonly ConfigEntry[],
  environment: ReadonlyMap<string, string>,
  namespace: string | undefined,
): Pick<Installation, "label" | "joins"> {
  const settings = program === "consul" ? consulSettings(entries) : entries.flatMap(settingOf);
  const at = (keys: RegExp) => settings.filter(({ key }) => keys.test(key));
  const addresses = addressesIn(at(/^(?:memberlist\.join_members|(?:retry_|start_)?join)$/), environment);
  const hosts = addresses.flatMap((address) => hostOf(address, namespace));
  const isConfigured = entries.some(({ name }) => !name.startsWith("-"));
  const labels =
    program === "consul"
      ? entries.filter(({ name }) => /(?:^-?|\.(?:json|hcl)\.)datacenter$/.test(name))
      : at(/\.cluster_label$/);
  const label = labels.at(-1)?.value ?? (isConfigured && program !== "consul" ? "" : undefined);
  const isVerified = at(/\.cluster_label_verification_disabled$/).at(-1)?.value !== "true";
  const isAlone =
    addresses.length === 0 &&
    entries.some(({ name, value }) => name === "-dev" || (/ingester|common/.test(name) && value === "inmemory"));
  return {
    label: isVerified && label !== undefined ? expanded(label, environment) : undefined,
    joins: hosts.length > 0 || isAlone ? hosts : null,
  };
}

function ofRelease(document: ConfigurationDocument, documents: readonly ConfigurationDocument[]): Installation[] {
  const name = objectName(document) || (valuesAt(document, /^(?:name|releaseName)$/).at(-1) ?? "");
  const [namespace = namespaceOf(document)] = valuesAt(document, /^(?:spec\.(?:targetN|destination\.n)|n)amespace$/);
  const own = [document, ...mountedBy(document, documents)];
  const common = { name, namespace, release: name, joins: null, documents: own };
  const charts = document.filter((entry) => chartKey.test(entry.name));
  if (charts.length === 0) {
    const [named] = namedIn(name);
    const values = document.find(({ path }) => path.includes("values") || path.includes("helm"));
    if (named && values) return [{ ...common, program: named, place: values }];
    return [...productsIn(own.flat())].map(([program, place]) => ({ ...common, program, place }));
  }
  const isBitnami = valuesAt(document, /(?:\bchart|repoURL|^repo\w*|sourceRef\.name)$/).some((one) =>
    one.includes("bitnami"),
  );
  const hasComponents = document.some(
    (entry) => sectionOf(entry) || /\b(?:ingester|distributor|compactor)\./.test(entry.name),
  );
  return charts.flatMap((place): Installation | [] => {
    const chart = shortName(place.value);
    const product = !isBitnami && (chart === "consul" || isKnownChart(chart)) && productNamed(chart);
    if (product) return { ...common, place, program: product };
    if (!hasComponents && ![...productNames, "lgtm", "pyroscope"].some((word) => chart.includes(word))) return [];
    const problem = `${isBitnami ? "Bitnami's " : ""}${chart} is an unknown chart, whose pods cannot be told from its values; import the output of \`helm template\``;
    return { ...common, place, program: chart, problem };
  });
}

function ofConfigMap(document: ConfigurationDocument): Installation[] {
  const [name, namespace] = [objectName(document), namespaceOf(document)];
  return [...productsIn(document)].map(([program, place]) => ({
    ...{ name, namespace, program, place: { ...place, name: `${kindOf(document)} ${name}` } },
    ...joining(program, document, new Map(), namespace),
    release: undefined,
    documents: [document],
  }));
}
