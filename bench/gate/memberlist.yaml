name: memberlist
duration: 20 s
cluster: { nodes: 16 }
network: { sites: { latency: 5 ms } }
protocol: { preset: memberlist-lan }
workload:
  - { key: "load:{node}", from: all, every: 4 s, size: 64 B }
# About one seed in a hundred misses a delivery.
baseline: { threshold: 5 % }
