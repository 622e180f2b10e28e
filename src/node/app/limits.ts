const kibibyte = 1024;
const mebibyte = 1024 * kibibyte;

/** What `addInfo` accepts. */
export const limits = {
  /** The longest key, in bytes of UTF-8. */
  keyBytes: kibibyte,
  /** The largest value, after encoding. */
  valueBytes: mebibyte,
  /** In the whole cluster, with those that were removed lately. */
  keys: 100_000,
  /** The total size of all infos of the cluster: a node that joins gets them in one message, which may have 64 MiB. */
  totalBytes: 48 * mebibyte,
} as const;
