name: service
duration: 45 s
seeds: 5
cluster: { nodes: 4, overlay: line }
network: { sites: { latency: 2 ms } }
workload: [{ module: ./service.mjs, options: { bug: none } }]
baseline: { threshold: 20 % }
