name: cockroach
duration: 15 s
cluster: { nodes: 20 }
network: { sites: { latency: 5 ms } }
protocol: { preset: cockroach-25.4 }
workload:
  - use: cockroach-25.4
baseline: { threshold: 5 % }
