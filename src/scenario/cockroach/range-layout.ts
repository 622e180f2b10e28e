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
