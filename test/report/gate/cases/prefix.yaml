version: 2
name: prefix
seeds: 3
duration: 20 s
cluster: { nodes: 3, overlay: line }
network: { sites: { latency: 5 ms }, transport: { compression: none } }
workload: [{ module: ./prefix.mjs }]
baseline: { threshold: 5 % }
