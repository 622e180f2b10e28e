name: core
duration: 25 s
protocol: { preset: cockroach-25.4 }
cluster: { nodes: 8 }
network: { sites: { latency: 5 ms } }
workload: [{ key: "load:{node}", from: all, at: 3 s, every: 1 s, phase: random, size: 64 B }]
baseline: { threshold: 5 % }
