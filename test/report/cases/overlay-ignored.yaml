name: overlay-ignored
protocol: { preset: memberlist-lan }
cluster: { nodes: 12, overlay: line }
network: { sites: { latency: 200 ms } }
workload: [{ key: k, from: 1, at: 20 s, size: 64 B }]
duration: 30 s
