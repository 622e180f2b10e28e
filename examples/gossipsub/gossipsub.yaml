name: gossipsub
description: What does the degree D of gossipsub's mesh cost in bytes, and save in time?
duration: 15 s
protocol: { program: ./node.mjs, options: { D: 3 } }
cluster: { nodes: 8 }
network: { sites: { latency: 20 ms } }
workload:
  - { key: news, size: 4 KiB, from: 1, at: 6.5 s, every: 1 s }
expect:
  dissemination.delivered: { min: 100 % }
