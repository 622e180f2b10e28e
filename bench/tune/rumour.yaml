name: rumour
seeds: 5
duration: 5 s
protocol: { module: ../../examples/protocols/rumour.mjs }
cluster: { nodes: 16 }
network: { sites: { latency: 15 ms }, loss: 2 % }
workload:
  - { key: "k:{node}", size: 40 B, from: [1, 2, 3, 4], at: 500 ms }
expect:
  dissemination.incomplete: { max: 0 }
  bytes.perSecond: { max: 12 KiB/s, over: mean }
tune:
  minimize: dissemination.t100.mean
  protocol.options.interval: { from: 20 ms, to: 400 ms, scale: log, values: 42 }
  protocol.options.k: { from: 1, to: 12, step: 1 }
