import { productNames } from "./configuration.ts";

export type ProductName = (typeof productNames)[number];

const keys = [
  ...productNames.map((name) => `${name}(?:[-_]distributed|\\.ya?ml)?`),
  "memberlist|memberlistConfig|extraMemberlistConfig|structuredConfig|deploymentMode|singleBinary|metricsGenerator",
  "liveStore|live_store|backendWorker",
  "ingester|distributor|store_gateway|blocks_storage|schema_config|metrics_generator|limits_config|auth_enabled|multitenancy_enabled",
  "gossip_[lw]an|gossipEncryption|retry_join|retry_interval|reconnect_timeout|bootstrap_expect|bootstrapExpect|encrypt|data_dir",
].join("|");

const signs = [
  new RegExp(`(?:^|[{,]|\\\\n)[ \\t]*\\\\?["']?(?:${keys})\\\\?["']?[ \\t]*(?::(?:[\\s{["\\d\\\\]|$)|=|\\{)`, "m"),
  // CockroachDB's localities have data centres too, but not at the start of a line.
  /^\{?[ \t]*"?datacenter"?[ \t]*(?:= *"|:)/m,
  /^storage:\s+trace:|-memberlist\.[a-z]|\b(?:grafana|cortexproject|hashicorp)\/(?:mimir|loki|tempo|cortex|consul)(?![\w/-])/m,
  new RegExp(`\\bchart"?: *["']?(?:[\\w.:/-]{1,200}[/-])?(?:${productNames.join("|")}|lgtm|pyroscope)\\b`),
  /\bname: *["']?(?:(?:mimir|loki|tempo|lgtm)-distributed|loki-stack)["']?\s*$/m,
  /\bimage"?: *["']?(?:\S{1,200}[/-])?(?:mimir|loki|tempo|cortex|consul|pyroscope|enterprise-(?:metrics|logs|traces))(?![\w/-])/,
  /^traces:\s+(?:\{ *)?otlp:/m,
  /^global: *\{[^{}]*\b(?:datacenter:|name: "?consul\b)/m,
  /^ +name: "?consul"?\s*$|^server *= *(?:true|false)|^write:\s+(?:\{ *)?replicas:/m,
];

/** A quick look for a key, flag or image that only these products have. */
export function isConfiguration(text: string): boolean {
  return signs.some((sign) => sign.test(text));
}
