version: 2
duration: 2 s
warmup: 1 s
seeds: 1
cluster: { nodes: 2 }
network: { sites: { rtt: rtt.csv } }
workload: [{ key: k, from: 1, size: 10 B }]
sweep: { cluster.nodes: [2, 3] }
