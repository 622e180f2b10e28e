name: mimir-1000
description: 1,000 Mimir pods in three zones, 200 of them ingesters with 512 tokens and a heartbeat every 15 s.
duration: 1 min
protocol: { preset: dskit, compression: false, nameSize: 26 B, packetDialTimeout: 500 ms, maxConcurrentWrites: 5, acquireWriterTimeout: 1 s }
cluster:
  groups:
    - { name: ingester, nodes: 200, site: round-robin }
    - { name: distributor, nodes: 300, site: round-robin }
    - { name: querier, nodes: 500, site: round-robin }
  join: { first: 3 }
  start: { within: 5 s, order: ids }
network: { sites: { names: [a, b, c], latency: 0.5 ms, within: 0.1 ms } }
host: { processing: { message: 0 us, info: 0 us } }
workload:
  - { key: "ingester:{node}", size: 2650 B, from: ingester, at: 10 s, every: 15 s, phase: random }
  - { key: "distributor:{node}", size: 126 B, from: distributor, at: 10 s, every: 1 min, phase: random }
