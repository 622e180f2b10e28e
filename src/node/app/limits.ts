const kibibyte = 1024;
const mebibyte = 1024 * kibibyte;

/** What `addInfo` accepts. */
export const limits = {
  /** The longest key, in bytes of UTF-8. */
  keyBytes: kibibyte,
  /** The largest value, after encoding. */
  valueBytes: mebibyte,
  /** The most live keys in the whole cluster. */
  keys: 100_000,
  /** The total size of the cluster's live keys and values. */
  totalBytes: 48 * mebibyte,
} as const;
