name: line
duration: 50 s
protocol: { preset: memberlist-lan }
cluster: { nodes: 12, overlay: line }
workload:
  - { key: news, size: 100 B, from: 1, at: 40 s }
faults:
  - { at: 30 s, crash: 2 }
network: { sites: { latency: 1 ms } }
