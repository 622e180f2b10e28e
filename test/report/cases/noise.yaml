name: noise
protocol: { module: ./salt.mjs }
workload: [{ key: "k:{node}", from: all, at: 2 s, every: 2 s, size: 64 B }]
duration: 8 s
seeds: 5
network: { sites: { names: [eu, us], latency: 10 ms, within: 1 ms } }
cluster: { nodes: 6, start: { order: ids } }
