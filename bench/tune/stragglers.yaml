# The cheapest settings fail only in some seeds.
name: stragglers
seeds: 5
duration: 12 s
protocol: { preset: memberlist-lan, compression: false }
cluster: { nodes: 12, start: { within: 300 ms, order: ids } }
network: { sites: { latency: 5 ms }, loss: 1 % }
workload:
  - { key: "k:{node}", size: 80 B, from: all, at: 3 s, every: 3 s, phase: random }
expect:
  dissemination.t100.p90: { max: 3 s }
tune:
  minimize: bytes.wire
  protocol.gossipInterval: [50 ms, 75 ms, 100 ms, 150 ms, 200 ms, 300 ms, 400 ms, 500 ms, 750 ms, 1 s, 1500 ms]
  protocol.gossipNodes: [1, 2, 3, 4, 5, 6, 8]
  protocol.retransmitMult: [1, 2, 3, 4, 5, 6, 8]
