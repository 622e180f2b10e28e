const kibibyte = 1024;
const mebibyte = 1024 * kibibyte;

/** What `addInfo` accepts. */
export const limits = {
  /** Of a key, as UTF-8. */
  keyBytes: kibibyte,
  /** Of a value, once it is encoded. */
  valueBytes: mebibyte,
  /** In the whole cluster, with those that were removed lately. */
  keys: 100_000,
  /** Of all infos of the cluster: a node that joins gets them in one message, which may have 64 MiB. */
  totalBytes: 48 * mebibyte,
} as const;
