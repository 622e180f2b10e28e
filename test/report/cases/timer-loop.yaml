name: timer-loop
protocol: { module: ./timer-loop.mjs }
workload: [{ key: k, from: 2, at: 10 s, size: 64 B }]
network: { sites: { latency: 1 ms } }
duration: 30 s
cluster: { nodes: 6, start: { order: ids } }
