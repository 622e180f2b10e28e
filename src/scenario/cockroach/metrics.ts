/** The kinds of CockroachDB's messages. */
export const cockroachKinds = [
  "request-first",
  "request-delta",
  "response-first",
  "response-delta",
  "response-ack",
  "response-forward",
] as const;
