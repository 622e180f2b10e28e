name: consul
seeds: 5
duration: 7 s
protocol: { preset: consul-lan, compression: false }
cluster: { nodes: 11, start: { within: 200 ms, order: ids } }
network: { sites: { names: [a, b], latency: 25 ms, within: 1 ms }, loss: 4 % }
workload:
  - { key: "event:{node}", size: 200 B, from: [1, 4, 7, 10], at: 3 s, every: 700 ms, phase: random }
measure: { from: 3 s, to: 5 s }
expect:
  dissemination.t100.max: { max: 1200 ms }
tune:
  minimize: bytes.wire
  protocol.gossipInterval: { from: 40 ms, to: 800 ms, scale: log, values: 7 }
  protocol.gossipNodes: [1, 2, 3, 5]
  protocol.retransmitMult: [1, 2, 3, 4, 5, 7]
  protocol.udpBufferSize: [512 B, 1400 B, 8000 B]
