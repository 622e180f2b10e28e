import { shareHost } from "./addresses.ts";
import { ConfigurationError, type ReadOptions } from "./configuration.ts";
import { type ConfigurationDocument, kindOf, mayMatch, namespaceOf } from "./documents.ts";
import { refuse } from "./entry.ts";
import type { Findings } from "./findings.ts";
import { type Installation, installationsIn, isRelease } from "./installations.ts";
import { holdsFiles, mountedBy } from "./mounts.ts";
import { productNamed, productsIn } from "./product.ts";
import type { ProductName } from "./recognise.ts";
import { type DeployedWorkload, isWorkload } from "./workloads.ts";

type GossipCluster = readonly [Installation, ...Installation[]];

export interface ChosenCluster {
  /** Undefined unless an image, chart or ConfigMap shows it. */
  readonly product: ProductName | undefined;
  readonly workloads: readonly DeployedWorkload[];
  readonly documents: readonly ConfigurationDocument[];
}

/** The one gossip cluster that is meant, without the documents of any other. */
export function chooseCluster(
  documents: readonly ConfigurationDocument[],
  options: ReadOptions,
  findings: Findings,
): ChosenCluster {
  const all = clustersOf(installationsIn(documents, findings));
  const [chosen, rival] = candidates(all, options);
  if (rival !== undefined)
    throw new ConfigurationError(
      rival[0].place,
      `found ${all.length} separate clusters${options.cluster ? `, and ${options.cluster} fits several` : ""}; choose one with --cluster NAME:`,
      formatClusters(all),
    );
  if (chosen === undefined) {
    const product = productNamed(options.cluster ?? "");
    if (all.length === 0 && (!options.cluster || (product && productsIn(documents.flat()).has(product))))
      return { product, workloads: [], documents };
    const asked = options.cluster ? `--cluster ${options.cluster}` : `--as ${options.product}`;
    const found = all.length === 0 ? "the files have no workload or release" : "the files have:";
    throw new ConfigurationError(
      documents.flat()[0] ?? { file: "import", line: 1 },
      `nothing matches ${asked}; ${found}`,
      formatClusters(all),
    );
  }
  const [{ place, problem, program }] = chosen;
  if (problem !== undefined && options.product === null) refuse(place, problem);
  if (problem !== undefined)
    findings.guess("size", `the defaults of ${options.product}, as --as says, although ${problem}`);
  for (const other of all.filter((one) => one !== chosen))
    findings.skip(
      other[0].place,
      other[0].problem ?? `a separate cluster; import it with --cluster ${nameOf(other, all)}`,
    );
  const stranger = all
    .flat()
    .find(
      (other) =>
        other.program !== program && chosen.some((one) => mayMatch(one.label, other.label) && joins(one, other)),
    );
  if (stranger !== undefined)
    findings.guess(
      "size",
      `${stranger.place.name} stays apart, although it has the same join address; real ones merge unless cluster_label differs`,
    );
  return {
    product: productNamed(program),
    workloads: chosen.flatMap(({ workload }) => workload ?? []),
    documents: documentsFor(chosen, all, documents, findings),
  };
}

/**
 * Pods of one program and label belong together if their join addresses connect them. Those whose addresses the files
 * do not show go with the only cluster of their namespace and release.
 */
function clustersOf(installations: readonly Installation[]): GossipCluster[] {
  const areAlike = (a: Installation, b: Installation) => a.program === b.program && mayMatch(a.label, b.label);
  const areNeighbours = (a: Installation, b: Installation) =>
    areAlike(a, b) && mayMatch(a.namespace, b.namespace) && mayMatch(a.release, b.release);
  const joined = connected(installations, (a, b) => areAlike(a, b) && (joins(a, b) || joins(b, a)));
  const addressed = joined.filter((cluster) => cluster.some((one) => one.joins !== null));
  const rest = connected(joined.filter((cluster) => !addressed.includes(cluster)).flat(), areNeighbours);
  const apart = rest.filter((cluster) => {
    const [home, second] = addressed.filter((other) =>
      other.some((one) => one.joins?.length && areNeighbours(one, cluster[0])),
    );
    if (home === undefined || second !== undefined) return true;
    home.push(...cluster);
    return false;
  });
  const inFileOrder = (a: Installation, b: Installation) => installations.indexOf(a) - installations.indexOf(b);
  return [...addressed, ...apart].map((cluster) => cluster.sort(inFileOrder)).sort((a, b) => inFileOrder(a[0], b[0]));
}

function joins(from: Installation, { joins, workload, namespace }: Installation): boolean {
  const names = workload?.hostNames.map((name) => ({ name, namespace })) ?? [];
  return shareHost(from.joins ?? [], [...(joins ?? []), ...names]);
}

/** One without a label may be linked to two with different labels, and must not unite them. */
function connected(all: readonly Installation[], areLinked: (a: Installation, b: Installation) => boolean) {
  const left = new Set(all);
  const clusters: [Installation, ...Installation[]][] = [];
  for (const first of left) {
    const cluster: [Installation, ...Installation[]] = [first];
    left.delete(first);
    for (const member of cluster)
      for (const other of left) {
        if (!areLinked(member, other) || !cluster.every(({ label }) => mayMatch(label, other.label))) continue;
        left.delete(other);
        cluster.push(other);
      }
    clusters.push(cluster);
  }
  return clusters;
}

/** Other programs are candidates only where no modelled product is. */
function candidates(all: readonly GossipCluster[], { cluster, product }: ReadOptions): readonly GossipCluster[] {
  const named = cluster ? all.filter((one) => namesOf(one, all).includes(cluster)) : all;
  if (named.length < 2) return named;
  const isModelled = ([{ program, problem }]: GossipCluster) => productNamed(program) && problem === undefined;
  const mayBeMeant = ([{ program, problem }]: GossipCluster) =>
    problem === undefined || program.includes(product ?? "");
  const fitting = named.filter((one) => isModelled(one) && mayMatch(one[0].program, product ?? undefined));
  return fitting.length > 0 ? fitting : named.filter((one) => !isModelled(one) && mayBeMeant(one));
}

/** What `--cluster` accepts, the plainest first. */
function namesOf(cluster: GossipCluster, all: readonly GossipCluster[]): string[] {
  const [{ program, namespace, release, label, name }] = cluster;
  const names = [program, namespace, release, label, name, namespace && `${namespace}/${name}`];
  return [...names.flatMap((one) => (one && /^\w[\w./-]*$/.test(one) ? one : [])), String(all.indexOf(cluster) + 1)];
}

function nameOf(cluster: GossipCluster, all: readonly GossipCluster[]): string | undefined {
  const taken = new Set(all.flatMap((other) => (other === cluster ? [] : namesOf(other, all))));
  return namesOf(cluster, all).find((name) => !taken.has(name));
}

function formatClusters(all: readonly GossipCluster[]): string[] {
  return all.map((cluster) => {
    const [{ program, namespace, label, joins, place, problem }] = cluster;
    const facts = [
      problem === undefined ? program : "not modelled",
      namespace && `in ${namespace}`,
      label && `${program === "consul" ? "data centre" : "label"} ${label}`,
      joins?.[0] && `joins ${joins[0].name.replace(/\s.*/s, "")}`,
    ];
    return `${nameOf(cluster, all)} (${[...facts.filter(Boolean), `${place.file}:${place.line}`].join(", ")})`;
  });
}

/** The cluster's own documents, and those that nothing else claims. */
function documentsFor(
  chosen: GossipCluster,
  all: readonly GossipCluster[],
  documents: readonly ConfigurationDocument[],
  findings: Findings,
): ConfigurationDocument[] {
  const own = new Set(chosen.flatMap((one) => one.documents));
  const owners = documents.filter((one) => isWorkload(one) || isRelease(one));
  // A sidecar may mount a whole folder, so only ConfigMaps and Secrets are taken to be another program's.
  const mounted = owners.flatMap((one) => mountedBy(one, documents).filter(holdsFiles));
  const claimed = new Set([...owners, ...mounted, ...all.flat().flatMap((one) => one.documents)]);
  const isConfigured = chosen.every(({ workload }) => workload?.configs.length);
  return documents.filter((document) => {
    if (own.has(document) || claimed.has(document)) return own.has(document);
    if (!chosen.some(({ namespace }) => mayMatch(namespace, namespaceOf(document)))) return false;
    const isSpare =
      isConfigured &&
      (holdsFiles(document) ||
        (kindOf(document) === undefined && document[0]?.path[0] !== "include" && chosen[0].workload?.isCompose));
    const [setting] = isSpare ? productsIn(document).values() : [];
    if (setting !== undefined) findings.skip(setting, "no imported node mounts this configuration");
    return !isSpare;
  });
}
