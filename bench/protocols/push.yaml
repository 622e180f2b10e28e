name: push
description: 3 million messages of push gossip among 100,000 nodes.
duration: 12 s
protocol: { module: ./push.mjs }
cluster: { nodes: 100000, start: { within: 0 s } }
network: { sites: { latency: 20 ms } }
host: { processing: { message: 0 us, info: 0 us } } # as in the peer, which has no processors
workload:
  - { key: rumour, size: 100 B, from: 1, at: 1 ms }
