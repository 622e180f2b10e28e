version: 2
duration: 30 s
seeds: 5
cluster: { nodes: 6, overlay: ring }
network: { latency: 1 ms }
workload: [{ key: "load:{node}", every: 1 s, size: 64 B }]
faults: [{ partition: [1-2, rest], at: 10 s, for: 3 s }]
baseline: { threshold: 5 % }
