name: memberlist
seeds: 5
duration: 4500 ms
protocol: { preset: memberlist-lan, compression: false }
cluster: { nodes: 10, start: { within: 300 ms, order: ids } }
network: { sites: { latency: 2 ms }, loss: 0.5 % }
workload:
  - { key: "k:{node}", size: 40 B, from: all, at: 2 s, every: 1500 ms, phase: random }
measure: { from: 2 s, to: 3500 ms }
expect:
  dissemination.t100: { max: 800 ms, share: 97 %, over: mean }
tune:
  minimize: bytes.wire
  protocol.gossipInterval: { from: 20 ms, to: 600 ms, scale: log, values: 12 }
  protocol.gossipNodes: [1, 2, 3, 4, 5, 6, 8]
  protocol.retransmitMult: [1, 2, 3, 4, 5, 6]
