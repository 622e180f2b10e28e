name: application
duration: 20 s
cluster: { nodes: 16 }
network: { sites: { latency: 1 ms } }
protocol: { preset: cockroach-25.4, dialBreaker: false }
workload:
  - module: ./app.mjs
baseline: { threshold: 5 % }
