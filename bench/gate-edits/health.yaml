version: 2
seeds: 5
cluster: { nodes: 4 }
network: { latency: 1 ms }
workload: [{ module: ./health.mjs }]
baseline: { threshold: 5 % }
