/** The ways in which a node mends the cluster. README.md describes each. */
export const repairs = [
  "suspicion",
  "refutation",
  "indirect probe",
  "roll call",
  "reattachment",
  "takeover",
  "pruning",
  "shortcut",
  "adoption",
  "resend",
  "anti-entropy",
  "checkpoint",
  "retraction",
  "collection",
  "restoration",
] as const;

export type Repair = (typeof repairs)[number];

/** Coverage marks, as in TigerBeetle. One repair can hide the failure of another, so tests check that each is reached. */
export const coverage: { mark?: ((repair: Repair) => void) | undefined } = {};
