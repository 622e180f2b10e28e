/** Adds `count` infos, each at a random node, one every `pace` from `from` on (nanoseconds), as in the recordings. */
export function withSamples(scenario, { count, size, from, pace }, random) {
  const published = Array.from({ length: count }, (_, index) => ({
    infos: [{ key: `test:${index}`, size, ttl: Number.POSITIVE_INFINITY }],
    from: [1 + random.below(scenario.cluster.nodes.length)],
    of: null,
    at: Math.round(from + index * pace),
    phase: "fixed",
    every: null,
    jitter: 0,
  }));
  return { ...scenario, workload: [...scenario.workload, ...published] };
}
