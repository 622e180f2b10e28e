name: big-value
duration: 1 min
protocol: { preset: memberlist-lan }
cluster: { nodes: 3 }
workload:
  - { key: notice, size: 2 KiB, from: 1, at: 10 s }
network: { sites: { latency: 1 ms } }
