version: 2
warmup: 2 s
duration: 22 s
seeds: 3
cluster: { nodes: 4, overlay: line }
network: { sites: { latency: 2 ms } }
workload: [{ module: ./padded.mjs }]
baseline: { threshold: 5 % }
