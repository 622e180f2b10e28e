// What a protocol has in the public list of metrics, under names without `protocol.`. Any other protocol's metrics follow from its declarations.

export { cockroachKinds as listedKinds, cockroachMetrics as listedOwnMetrics } from "./cockroach/metrics.ts";
