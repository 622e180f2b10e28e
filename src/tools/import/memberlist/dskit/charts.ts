import type { ConfigurationDocument } from "../documents.ts";
import { type ConfigEntry, snakeCase } from "../entry.ts";
import { chartNameOf } from "../product.ts";
import { type DskitProduct, ringsOf, tempo3 } from "./products.ts";

/** The defaults of an official Helm chart, as of 2026. */
export interface HelmChart {
  readonly name: string;
  /** Default replica counts of the components that gossip. An unlisted one has a pod only if it is enabled. */
  readonly replicas: Readonly<Record<string, number>>;
  /** The `minReplicas` of its autoscalers, where that is not 1. */
  readonly autoscaled?: Readonly<Record<string, number>>;
  /** The components that it replicates over three zones. */
  readonly zonal?: readonly string[];
  /** The components that it deploys only with `enabled: true`, whatever their replicas. */
  readonly optional?: readonly string[];
  /** What its base configuration changes. */
  readonly base?: Pick<DskitProduct, "options" | "rings">;
}

const metricsBackend = { querier: 2, store_gateway: 1, compactor: 1, ruler: 1, alertmanager: 1 };
const tempoChartOptions = { tcpTimeout: "10 s", packetDialTimeout: "5 s" };

/** The known Helm charts. A product's first chart is its default. */
const charts: readonly HelmChart[] = [
  {
    name: "mimir-distributed",
    replicas: { ingester: 3, distributor: 1, ...metricsBackend, ruler_querier: 2 },
    zonal: ["ingester", "store_gateway"],
    base: {
      options: { compression: "false" },
      rings: {
        ingester: { tokens: 512, seconds: 120 },
        distributor: { tokens: 1, seconds: 60 },
        store_gateway: { tokens: 512, seconds: 60 },
        compactor: { tokens: 512, seconds: 60 },
      },
    },
  },
  {
    name: "loki",
    replicas: { write: 3, read: 3, backend: 3, single_binary: 1, ruler: 0 },
    autoscaled: { write: 2, read: 2, backend: 3 },
    zonal: ["ingester"],
  },
  { name: "loki-stack", replicas: { all: 1 } },
  { name: "loki-distributed", replicas: { ingester: 1, distributor: 1, querier: 1, query_frontend: 1 } },
  {
    name: "tempo-distributed",
    replicas: { ingester: 3, distributor: 1, querier: 1, compactor: 1 },
    autoscaled: { ingester: 2 },
    optional: ["metrics_generator"],
    base: {
      options: tempoChartOptions,
      rings: { compactor: { tokens: 512, seconds: 5 } },
    },
  },
  { name: "tempo", replicas: { all: 1 } },
  {
    name: "cortex",
    replicas: { ingester: 3, distributor: 2, ...metricsBackend },
    autoscaled: { ingester: 3, distributor: 2, querier: 2, ruler: 2, store_gateway: 3 },
  },
];

const tempo3Chart: HelmChart = {
  name: "tempo-distributed",
  replicas: { live_store: 3, block_builder: 3, distributor: 1, querier: 1, backend_worker: 1, backend_scheduler: 1 },
  optional: ["metrics_generator"],
  base: { options: tempoChartOptions, rings: { backend_worker: { tokens: 512, seconds: 5 } } },
};

export const isKnownChart = (chart: string): boolean => charts.some(({ name }) => name === chart);

const called = (chart: string) => charts.find(({ name }) => name === chart) ?? null;

const singleBinaryKey =
  /^(?:replicas|persistence|tempoQuery|(?:tempo|loki)\.resources|tempo\.(?:retention|storage|receivers))\b/;
const lokiChartKey =
  /^(?:deploymentMode|singleBinary|write|read|backend|ingester\.zoneAwareReplication|loki\.(?:commonConfig|storage))\b/;

/** The chart that the values are for. Null if they are the product's own configuration. */
export function chartOf(
  product: DskitProduct,
  values: readonly ConfigEntry[],
  documents: readonly ConfigurationDocument[],
): HelmChart | null {
  const own = product.name.toLowerCase();
  const candidates = [...(product === tempo3 ? [tempo3Chart] : []), ...charts].filter(({ name }) =>
    name.startsWith(own),
  );
  const names = new Set(documents.flat().map(chartNameOf));
  const named = candidates.find(({ name }) => names.has(name));
  if (named !== undefined) return named;
  const has = (pattern: RegExp) => values.some(({ path }) => pattern.test(path.join(".")));
  const hasComponents = values.some((entry) => describesPods(entry, product));
  const isStack =
    own === "loki" &&
    !hasComponents &&
    !has(lokiChartKey) &&
    has(/^(?:promtail|fluent-bit)\.|^loki\.(?:enabled|isDefault|persistence)\b/);
  if (isStack) return called("loki-stack");
  if (!hasComponents && has(singleBinaryKey)) return { name: "single-binary", replicas: { all: 1 } };
  // A bare configuration may be nested under the product's name too, but then its memberlist block is right there.
  const hasSection = values.some(({ path }) => path[0] === own) && !has(/^\w+\.memberlist\./);
  if (!hasComponents && !hasSection && !has(/\bstructuredConfig\b|^(?:deploymentMode|traces|config\.blocks_storage)\b/))
    return null;
  const isOlderLoki = own === "loki" && hasComponents && !has(lokiChartKey);
  return isOlderLoki ? called("loki-distributed") : (candidates[0] ?? { name: "unknown", replicas: {} });
}

/** The products' own keys are in snake case, and some have an `enabled` too, such as Loki's `pattern_ingester`. */
function describesPods({ path: [component = "", key = ""] }: ConfigEntry, product: DskitProduct): boolean {
  const isOfChart =
    key === "enabled" ? !component.includes("_") : /^(?:replicas|resources|persistence|autoscaling)$|[A-Z]/.test(key);
  return isOfChart && ringsOf(product, snakeCase(component)) !== undefined;
}

/** Values rest on their chart's base configuration, unless they replace it. */
export function withBase(product: DskitProduct, { base }: HelmChart, values: readonly ConfigEntry[]): DskitProduct {
  if (base === undefined || values.some(({ path }) => /^(?:(?:.*\.)?mimir\.)?config\./.test(path.join("."))))
    return product;
  return {
    ...product,
    name: `${product.name} with its chart`,
    options: { ...product.options, ...base.options },
    rings: { ...product.rings, ...base.rings },
  };
}
