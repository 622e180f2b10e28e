/** Whether a fault keeps running nodes from reaching each other over TCP. */
export function isCut({
  kind,
  only,
  loss,
}: {
  readonly kind: string;
  readonly only?: "udp" | undefined;
  readonly loss?: number;
}): boolean {
  return kind === "partition" || kind === "one-way" || (kind === "linkDown" && only === undefined) || loss === 1;
}

/** Whether the simulator decides who publishes the sentinel, rather than the workload or library nodes. */
export function hasFirstRange({
  cluster,
  workload,
}: {
  readonly cluster: { readonly autoSentinel?: true };
  readonly workload: readonly object[];
}): boolean {
  return cluster.autoSentinel === true || workload.some((item) => "use" in item);
}
