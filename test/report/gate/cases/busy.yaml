# Frequent small reports dwarf both a rare large key and the heartbeats.
version: 2
warmup: 2 s
duration: 22 s
seeds: 3
protocol: { module: ./flood.mjs }
cluster: { nodes: 4, overlay: line }
network: { sites: { latency: 2 ms } }
workload:
  - { key: "load:{node}", from: all, every: 100 ms, size: 100 B }
  - { key: schema, from: 1, at: 3 s, every: 10 s, size: 2000 B }
baseline: { threshold: 5 % }
