version: 2
name: entries
seeds: 3
duration: 20 s
protocol: { module: ./flood.mjs }
cluster: { nodes: 4, overlay: line }
network: { sites: { latency: 5 ms } }
workload:
  - { key: "load:{node}", from: all, every: 200 ms, size: 100 B }
  - { key: "load:{node}", from: 1, at: 2100 ms, every: 9 s, size: 300 B }
baseline: { threshold: 5 % }
