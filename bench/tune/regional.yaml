name: regional
seeds: 5
duration: 6 s
protocol: { preset: cockroach-25.4, policy: regional }
cluster:
  groups:
    - { name: a, nodes: 8, site: a }
    - { name: b, nodes: 4, site: b }
    - { name: c, nodes: 2, site: c }
  start: { within: 100 ms }
  locality: "region={site}"
network: { sites: { names: [a, b, c], latency: 35 ms, within: 2 ms } }
workload:
  - { key: sentinel, size: 8 B, from: 1, at: 0 s }
  - { key: "k:{node}", size: 100 B, from: all, at: 2 s, every: 1 s, phase: random }
measure: { from: 3 s, to: 5 s }
expect:
  bytes.wire: { max: 150 KiB, over: mean }
tune:
  minimize: dissemination.t100.mean
  protocol.rootDelay: { from: 0 s, to: 200 ms, step: 10 ms }
  protocol.treeFanout: [2, 3, 4, 5, 6, 8]
  protocol.linkTimeout: [600 ms, 900 ms, 2 s, 3 s]
