# Loses a few of its updates by chance.
version: 2
duration: 40 s
seeds: 20
protocol: { preset: memberlist-lan }
cluster: { nodes: 20 }
network: { latency: 1 ms }
workload: [{ key: "e:{seq}", every: 1000 ms, size: 100 B }]
baseline: { threshold: 5 % }
