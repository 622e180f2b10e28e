# The study of the stored files beside it. It must never change.
name: sizes
seeds: 2
duration: 2 s
cluster: { nodes: 2 }
network: { sites: { latency: 1 ms } }
workload: []
sweep:
  cluster.nodes: [2, 3]
