name: application
duration: 20 s
cluster: { nodes: 16 }
network: { sites: { latency: 1 ms }, transport: { compression: none } }
workload:
  - module: ./app.mjs
baseline: { threshold: 5 % }
