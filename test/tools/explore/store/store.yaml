name: store
duration: 60 s
protocol: { module: ./as-module.mjs, options: { bug: none } }
cluster: { nodes: 4 }
network: { sites: { latency: 10 ms } }
workload:
  - { key: "own:{node}", from: all, at: 1 s, size: 16 B, burst: { count: 6, spacing: 5 s } }
  - { key: shared, from: 1, at: 2 s, size: 16 B, burst: { count: 8, spacing: 4 s } }
  - { key: shared, from: 3, at: 4 s, size: 16 B, burst: { count: 8, spacing: 4 s } }
  - { key: "doc:{seq}", from: 2, at: 2.5 s, size: 16 B, burst: { count: 4, spacing: 1 s } }
  - { key: "delete:doc:{seq}", from: 2, at: 10.5 s, size: 16 B, burst: { count: 4, spacing: 5 s } }
measure: { gauges: { lost: { target: 0, absoluteTolerance: 0 } } }
expect:
  invariants: converge
  gauge: { lost: { max: { max: 0 } } }
  bytes.perSecond.max: { max: 30 KiB/s }
