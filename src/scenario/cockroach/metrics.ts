/** The kinds of CockroachDB's messages. */
export const cockroachKinds = [
  "request-first",
  "request-delta",
  "response-first",
  "response-delta",
  "response-ack",
  "response-forward",
] as const;

/**
 * Metrics of the catalog that only its runs have, besides those of its kinds; a distribution stands for its statistics.
 */
export const cockroachMetrics = [
  "bytes.stamps",
  "bytes.identity",
  "infos.refused",
  "callbacks",
  "callbackQueue.wait",
  "callbackQueue.length",
  "detection.liveness",
  "wire.framing",
  "wire.tls",
  "wire.heartbeat",
] as const;
