name: cockroach
seeds: 5
duration: 5 s
protocol: { preset: cockroach-25.4 }
cluster: { nodes: 12, start: { within: 100 ms } }
network: { sites: { names: [a, b, c], latency: 20 ms, within: 1 ms } }
workload:
  - { key: sentinel, size: 8 B, from: 1, at: 0 s }
  - { key: "k:{node}", size: 40 B, from: all, at: 1 s, every: 1500 ms, phase: random }
expect:
  dissemination.t100.p50: { max: 250 ms, over: mean }
  bytes.perNode.max: { max: 36 KiB, over: mean }   # or a star is best
tune:
  minimize: bytes.wire
  protocol.batchDelay: [0 s, 5 ms, 10 ms, 20 ms, 30 ms, 40 ms, 60 ms, 80 ms, 120 ms]
  protocol.minPeers: [1, 2, 3, 4, 6]
  protocol.maxHops: [2, 3, 5]
  protocol.incomingSlack: [0, 1, 3, 8]
